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

package commits

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/kinds"
)

const repository = "../.."

// A build is today's code, or a release.
type build struct {
	// release is empty for today's code.
	release string
	// source is the folder with the build's CRDs and chart.
	source           string
	provider, plugin string
}

func today(t *testing.T) build {
	t.Helper()
	provider, err := controlplane.BuildProgram(t.Context(), "provider")
	framework.Must(t, err)
	plugin, err := controlplane.BuildProgram(t.Context(), "kubectl-apiplatform")
	framework.Must(t, err)
	return build{source: repository, provider: provider, plugin: plugin}
}

// earlier returns the release that make test-upgrade-commits has built, and false in any other run.
func earlier() (build, bool) {
	programs := os.Getenv("OLD_PROGRAMS")
	return build{
		release: os.Getenv("OLD_VERSION"), source: filepath.Dir(programs),
		provider: filepath.Join(programs, "provider"), plugin: filepath.Join(programs, "kubectl-apiplatform"),
	}, programs != ""
}

func (b build) crds() string { return filepath.Join(b.source, "package", "crds") }

// A cluster is an API server with a provider.
type cluster struct {
	// owner is the test at whose end the cluster and its gateways stop.
	owner    *testing.T
	plane    *controlplane.ControlPlane
	kube     client.Client
	build    build
	provider *process.Process
	// path is the PATH of the commands that tests run.
	path string

	mu     sync.Mutex
	latest map[types.UID]*unstructured.Unstructured
	// failures has the message of a status that was Failed for kstatus, however briefly.
	failures map[types.UID]string
}

func newCluster(t *testing.T, crds ...string) *cluster {
	t.Helper()
	log.SetLogger(logr.Discard())
	plane, err := controlplane.Start(t.Context(), controlplane.Options{CRDs: crds})
	framework.Must(t, err)
	t.Cleanup(plane.Stop)
	kube, err := client.New(plane.RESTConfig(), client.Options{})
	framework.Must(t, err)
	c := &cluster{owner: t, plane: plane, kube: kube, path: os.Getenv("PATH"), latest: map[types.UID]*unstructured.Unstructured{}, failures: map[types.UID]string{}}
	t.Cleanup(func() { c.provider.Stop(0) })
	return c
}

// start replaces the running provider by that of a build.
func (c *cluster) start(b build) {
	c.owner.Helper()
	c.provider.Stop(10 * time.Second)
	provider, err := framework.Provider{Binary: b.provider, Kubeconfig: c.plane.Kubeconfig(), Dir: c.plane.Dir()}.Start(c.owner.Context())
	framework.Must(c.owner, err)
	c.build, c.provider = b, provider
}

// watch reads every status that is stored from now on. Helm and Flux give up at the first that is Failed,
// which a poll would miss.
func (c *cluster) watch() {
	c.owner.Helper()
	resources := []schema.GroupVersionResource{
		v1alpha1.SchemeGroupVersion.WithResource("providerconfigs"), v1alpha1.SchemeGroupVersion.WithResource("clusterproviderconfigs"),
	}
	for _, plural := range kinds.Managed() {
		resources = append(resources, gatewayv1alpha1.SchemeGroupVersion.WithResource(plural))
	}
	informers := dynamicinformer.NewDynamicSharedInformerFactory(dynamic.NewForConfigOrDie(c.plane.RESTConfig()), 0)
	for _, r := range resources {
		if _, err := c.kube.RESTMapper().KindFor(r); err != nil && c.build.release != "" {
			continue // The kind is newer than the release.
		}
		_, err := informers.ForResource(r).Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
			AddFunc: c.record, UpdateFunc: func(_, o any) { c.record(o) },
		})
		framework.Must(c.owner, err)
	}
	informers.Start(c.owner.Context().Done())
	informers.WaitForCacheSync(c.owner.Context().Done())
}

func (c *cluster) record(object any) {
	o, _ := object.(*unstructured.Unstructured)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.latest[o.GetUID()] = o
	if r := kstatus(o); r.Status == status.FailedStatus {
		c.failures[o.GetUID()] = r.Message
	}
}

// seen returns the latest version of an applied object.
func (c *cluster) seen(applied *unstructured.Unstructured) *unstructured.Unstructured {
	c.mu.Lock()
	defer c.mu.Unlock()
	if o := c.latest[applied.GetUID()]; o != nil && o.GetGeneration() >= applied.GetGeneration() {
		return o
	}
	return applied
}

// takeFailure reports whether an object was Failed since the last call.
func (c *cluster) takeFailure(o *unstructured.Unstructured) (message string, failed bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	message, failed = c.failures[o.GetUID()]
	delete(c.failures, o.GetUID())
	return message, failed
}

func kstatus(o *unstructured.Unstructured) status.Result {
	r, err := status.Compute(o)
	if err != nil {
		return status.Result{Status: status.UnknownStatus, Message: err.Error()}
	}
	return *r
}

// run returns the exit code and the output of a program.
func (c *cluster) run(t *testing.T, stdin, program string, args ...string) (int, string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Env = []string{"HOME=" + c.plane.Dir(), "KUBECONFIG=" + c.plane.Kubeconfig(), "PATH=" + c.path, "GOGC=400"}
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.CombinedOutput()
	if exit := (*exec.ExitError)(nil); !errors.As(err, &exit) {
		framework.Must(t, err)
	}
	return cmd.ProcessState.ExitCode(), string(out)
}

// patience is the minute within which a commit must fail, and some more for a busy machine.
const patience = 90 * time.Second

// await returns nil once check does, or else the last error of check.
func (c *cluster) await(ctx context.Context, check func() error) error {
	running := func() error { return errors.Join(c.plane.Failed(), c.provider.Err()) }
	return framework.Wait{Timeout: patience, Interval: 250 * time.Millisecond, Invariant: running}.Until(ctx, check)
}
