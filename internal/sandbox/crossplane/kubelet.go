/*
Copyright 2026 The Crossplane Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package crossplane

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

// Labels that Crossplane gives to the pods of packages.
const (
	labelProvider = "pkg.crossplane.io/provider"
	labelFunction = "pkg.crossplane.io/function"
)

// portGRPC is the name that Crossplane gives to the port of functions.
const portGRPC = "grpc"

const (
	// The restart back-off of an exited process doubles from firstRestart up to lastRestart.
	firstRestart = 250 * time.Millisecond
	lastRestart  = 10 * time.Second
)

// A kubelet runs one process for each Deployment in Namespace, with the Deployment's image,
// arguments, environment, Secrets and service account, and writes the Deployment's status.
// Processes share the host's network and file system, so the kubelet substitutes ports and
// paths.
type kubelet struct {
	c            *Crossplane
	providerArgs []string

	mu     sync.Mutex
	pods   map[string]*pod
	cancel context.CancelFunc
	done   chan struct{}
}

// A pod is the process of a Deployment.
type pod struct {
	name     string
	template string
	log      string
	labels   map[string]string
	ports    map[string]string
	// probe checks readiness. It is not called while the process cannot be started.
	probe func(context.Context) error

	process   *process.Process
	problem   error
	restarts  int
	restartAt time.Time
}

// start the kubelet. It ends with stop, not with the context.
func (k *kubelet) start(ctx context.Context) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	k.cancel, k.done, k.pods = cancel, make(chan struct{}), map[string]*pod{}
	go func() {
		defer close(k.done)
		wait.UntilWithContext(ctx, k.sync, pollInterval)
	}()
}

func (k *kubelet) stop() {
	if k.cancel == nil {
		return
	}
	k.cancel()
	<-k.done
	var wg sync.WaitGroup
	for _, p := range k.pods {
		wg.Go(func() { p.process.Stop(stopGrace) })
	}
	wg.Wait()
}

// sync starts and stops processes to match the Deployments.
func (k *kubelet) sync(ctx context.Context) {
	deployments, err := k.c.clients.AppsV1().Deployments(Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return // The next sync retries.
	}
	desired := map[string]*appsv1.Deployment{}
	for i := range deployments.Items {
		d := &deployments.Items[i]
		if d.DeletionTimestamp == nil && (d.Spec.Replicas == nil || *d.Spec.Replicas > 0) {
			desired[d.Name] = d
			continue
		}
		k.updateStatus(ctx, d, nil, "")
	}
	for name, p := range k.snapshot() {
		if d, ok := desired[name]; !ok || hash(d) != p.template {
			p.process.Stop(stopGrace)
			k.set(name, nil)
		}
	}
	for name, d := range desired {
		p := k.pod(name)
		if p == nil {
			// A recreated Deployment may reuse a name, so the log's name includes the UID.
			log := filepath.Join(k.c.logs, fmt.Sprintf("%s-%s.log", name, d.UID))
			p = &pod{name: name, template: hash(d), log: log, labels: d.Spec.Template.Labels}
			k.set(name, p)
		}
		k.ensureRunning(ctx, d, p)
		problem := p.ready(ctx)
		k.updateStatus(ctx, d, p, problem)
	}
}

// ensureRunning starts the pod's process, or restarts it after the back-off.
func (k *kubelet) ensureRunning(ctx context.Context, d *appsv1.Deployment, p *pod) {
	if p.process != nil && p.process.Err() == nil {
		return
	}
	if p.process != nil && p.problem == nil {
		p.problem = p.process.Err()
		p.restartAt = time.Now().Add(min(firstRestart<<min(p.restarts, 10), lastRestart))
		_, _ = fmt.Fprintf(k.c.log, "%s: %v\n", p.name, p.problem)
	}
	if time.Now().Before(p.restartAt) {
		return
	}
	if p.process != nil {
		k.mu.Lock()
		p.restarts++
		k.mu.Unlock()
	}
	started, err := k.run(ctx, d, p)
	k.mu.Lock()
	defer k.mu.Unlock()
	if err != nil {
		p.problem, p.restartAt = err, time.Now().Add(time.Second)
		return
	}
	p.process, p.problem = started, nil
}

// ready returns why the pod is not ready, or "".
func (p *pod) ready(ctx context.Context) string {
	if p.problem != nil {
		return p.problem.Error()
	}
	if err := p.probe(ctx); err != nil {
		return err.Error()
	}
	return ""
}

// updateStatus reports in a Deployment's status whether its pod is available.
func (k *kubelet) updateStatus(ctx context.Context, d *appsv1.Deployment, p *pod, problem string) {
	status := appsv1.DeploymentStatus{ObservedGeneration: d.Generation}
	available := appsv1.DeploymentCondition{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue, Reason: "MinimumReplicasAvailable", Message: "Deployment has minimum availability."}
	switch {
	case p == nil:
	case problem == "":
		status.Replicas, status.UpdatedReplicas, status.ReadyReplicas, status.AvailableReplicas = 1, 1, 1, 1
	default:
		status.Replicas, status.UpdatedReplicas, status.UnavailableReplicas = 1, 1, 1
		available.Status, available.Reason, available.Message = corev1.ConditionFalse, "MinimumReplicasUnavailable", problem
	}
	for _, was := range d.Status.Conditions {
		if was.Type == available.Type && was.Status == available.Status && was.Message == available.Message && d.Status.ObservedGeneration == d.Generation {
			return
		}
	}
	available.LastUpdateTime = metav1.Now()
	available.LastTransitionTime = available.LastUpdateTime
	status.Conditions = []appsv1.DeploymentCondition{available}
	// The next sync retries a failed update.
	_ = retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		now, err := k.c.clients.AppsV1().Deployments(d.Namespace).Get(ctx, d.Name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		now.Status = status
		_, err = k.c.clients.AppsV1().Deployments(d.Namespace).UpdateStatus(ctx, now, metav1.UpdateOptions{})
		return err
	})
}

// resolve returns the local address of a Service's pod, or "".
func (k *kubelet) resolve(ctx context.Context, host, port string) string {
	name, namespace, _ := strings.Cut(host, ".")
	namespace, _, _ = strings.Cut(namespace, ".")
	if namespace != Namespace {
		return ""
	}
	s, err := k.c.clients.CoreV1().Services(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil || len(s.Spec.Selector) == 0 {
		return ""
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		if !labels.SelectorFromSet(s.Spec.Selector).Matches(labels.Set(p.labels)) {
			continue
		}
		for _, sp := range s.Spec.Ports {
			if strconv.Itoa(int(sp.Port)) == port {
				return p.ports[sp.TargetPort.String()]
			}
		}
	}
	return ""
}

// A Pod describes the process of a package.
type Pod struct {
	// Name of the Deployment.
	Name string
	// LogPath is the file it writes to.
	LogPath string
	// PID of the process. 0 before it was first started.
	PID int
	// Restarts counts the restarts after the process exited.
	Restarts int
}

// Pods returns the pods by package name.
func (c *Crossplane) Pods() map[string]Pod {
	c.kubelet.mu.Lock()
	defer c.kubelet.mu.Unlock()
	pods := map[string]Pod{}
	for _, p := range c.kubelet.pods {
		out := Pod{Name: p.name, LogPath: p.log, Restarts: p.restarts}
		if p.process != nil {
			out.PID = p.process.PID()
		}
		pods[p.labels[labelProvider]+p.labels[labelFunction]] = out
	}
	return pods
}

func (k *kubelet) snapshot() map[string]*pod {
	k.mu.Lock()
	defer k.mu.Unlock()
	pods := make(map[string]*pod, len(k.pods))
	for name, p := range k.pods {
		pods[name] = p
	}
	return pods
}

func (k *kubelet) pod(name string) *pod {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.pods[name]
}

func (k *kubelet) set(name string, p *pod) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if p == nil {
		delete(k.pods, name)
		return
	}
	k.pods[name] = p
}

// hash identifies a Deployment's pod template.
func hash(d *appsv1.Deployment) string {
	content, err := json.Marshal(d.Spec.Template)
	if err != nil {
		return err.Error()
	}
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}
