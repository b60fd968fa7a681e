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

package cluster

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// outage is long enough for every back-off of client-go to reach its limit.
const outage = 105 * time.Second

// webShop is the application of the quickstart.
func (w *world) webShop() caller { return w.caller("/books/books", "default", "web-shop-connection") }

// suspendAndResume suspends the quickstart's Subscription and resumes it. It returns the longer of
// the two times from the first attempt to edit until the router has the change.
func (w *world) suspendAndResume(ctx context.Context, c caller) (longest time.Duration, _ error) {
	for _, change := range []struct {
		status string
		want   int
	}{{"INACTIVE", http.StatusForbidden}, {"ACTIVE", http.StatusOK}} {
		began := time.Now()
		if err := patience.Until(ctx, func() error {
			return w.kube.CoreV1().RESTClient().Patch(types.MergePatchType).
				AbsPath("/apis/gateway.apiplatform.crossplane.io/v1alpha1/namespaces/default/subscriptions/web-shop").
				Body(fmt.Appendf(nil, `{"spec":{"forProvider":{"status":%q}}}`, change.status)).Do(ctx).Error()
		}); err != nil {
			return 0, err
		}
		if err := c.gets(ctx, change.want); err != nil {
			return 0, err
		}
		longest = max(longest, time.Since(began))
	}
	return longest, nil
}

// reconciles fails unless a provider applies edits.
func (w *world) reconciles() {
	w.t.Helper()
	_, err := w.suspendAndResume(w.t.Context(), w.webShop())
	framework.Must(w.t, err)
}

// measure suspends and resumes a Subscription all through an event and once after it, and prints
// the longest wait. It does not judge that time, which depends on the machine's load.
func (w *world) measure(c caller, event func()) {
	w.t.Helper()
	var longest time.Duration
	over, ended := make(chan struct{}), make(chan error, 1)
	go func() {
		for last := false; !last; {
			select {
			case <-over:
				last = true
			case <-time.After(200 * time.Millisecond):
			}
			waited, err := w.suspendAndResume(w.t.Context(), c)
			if err != nil {
				ended <- err
				return
			}
			longest = max(longest, waited)
		}
		ended <- nil
	}()
	event()
	close(over)
	framework.Must(w.t, <-ended)
	w.t.Logf("MEASURED: an edit waited %.1f s at most", longest.Seconds())
}

// providers returns the provider's Pods, of Helm or of Crossplane.
func (w *world) providers(ctx context.Context) ([]corev1.Pod, error) {
	pods, err := w.kube.CoreV1().Pods(system).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(pods.Items, func(p corev1.Pod) bool { return !strings.Contains(p.Name, "provider-apiplatform") }), nil
}

func isReady(p corev1.Pod) bool {
	return p.DeletionTimestamp == nil && slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

// runs waits until the provider has exactly this many Pods, all ready and of one version.
func (w *world) runs(replicas int, version string) (pods []corev1.Pod) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the provider's Pods are ready", func() (err error) {
		if pods, err = w.providers(w.t.Context()); err != nil {
			return err
		}
		if len(pods) != replicas {
			return fmt.Errorf("the provider has %d Pods, want %d", len(pods), replicas)
		}
		for _, p := range pods {
			if image := p.Spec.Containers[0].Image; !isReady(p) || !strings.HasSuffix(image, ":"+version) {
				return fmt.Errorf("the Pod %s with the image %s is no ready provider %s", p.Name, image, version)
			}
		}
		return nil
	})
	return pods
}

// restarts returns how often the kubelet has restarted the containers of the provider.
func (w *world) restarts() (n int32) {
	w.t.Helper()
	pods, err := w.providers(w.t.Context())
	framework.Must(w.t, err)
	for _, p := range pods {
		for _, c := range p.Status.ContainerStatuses {
			n += c.RestartCount
		}
	}
	return n
}

func killLeader(w *world) {
	holder := w.sh(`kubectl -n $1 get lease provider-apiplatform -o jsonpath='{.spec.holderIdentity}'`, system)
	leader, _, _ := strings.Cut(holder, "_")
	w.measure(w.webShop(), func() {
		w.sh(`node=$(kubectl -n $1 get pod $3 -o jsonpath='{.spec.nodeName}')
			sed "s|IMAGE|`+podImage+`|; s|NODE|$node|; s|POD|$3|" test/cluster/kill.yaml | kubectl -n $2 apply -f -
			kubectl -n $2 wait pod/kill --for=jsonpath='{.status.phase}'=Succeeded --timeout=5m`, system, ours, leader)
	})
	w.sh(`kubectl -n $1 wait pod/$2 --for=jsonpath='{.status.containerStatuses[0].lastState.terminated.exitCode}'=137 --timeout=5m`, system, leader)
}

func stopAPIServer(w *world) {
	if os.Getenv("STOP_API_SERVER") == "" {
		w.t.Skip("STOP_API_SERVER is not set")
	}
	shop, restarts := w.webShop(), w.restarts()
	w.sh(`eval "$STOP_API_SERVER"`)
	w.succeeds(`! kubectl get --raw /livez --request-timeout=2s`)
	time.Sleep(outage) // The length of the outage is the test's input.
	w.measure(shop, func() { w.sh(`eval "$START_API_SERVER"`) })
	w.runs(2, version)
	if n := w.restarts() - restarts; n != 0 {
		w.t.Errorf("the provider exited %d times, so the kubelet backs off", n)
	}
}
