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
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

const (
	// system is the provider's namespace in the manual, and ours the namespace of the test's Pods.
	system = "crossplane-system"
	ours   = "apiplatform-test"

	// gatewayInCluster is the URL at which the provider reaches the management API.
	gatewayInCluster = "http://gateway." + ours + ".svc:9090"
)

// patience is how long a step may take that takes seconds on an idle machine.
var patience = framework.Wait{Timeout: 5 * time.Minute, Interval: 200 * time.Millisecond}

// A world is a cluster, and a terminal in a clone of the repository.
type world struct {
	t      *testing.T
	kube   kubernetes.Interface
	pages  map[string]*page.Page
	reader page.Reader
	// router is the router's URL on this machine.
	router string
}

func newWorld(t *testing.T) *world {
	t.Helper()
	kubeconfig := os.Getenv("CLUSTER_KUBECONFIG")
	if kubeconfig == "" {
		t.Skip("needs a cluster: run make test-cluster")
	}
	w := &world{t: t}
	cfg, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	framework.Must(w.t, err)
	cfg.QPS = -1
	w.kube, err = kubernetes.NewForConfig(cfg)
	framework.Must(w.t, err)
	w.refuseUsedCluster()
	w.router = w.proxyRouter(cfg)

	root, err := controlplane.FindRoot()
	framework.Must(w.t, err)
	w.pages, err = page.All(root)
	framework.Must(w.t, err)
	clone, home := t.TempDir(), t.TempDir()
	framework.Must(w.t, page.Clone(root, clone))

	plugin, err := controlplane.BuildProgram(t.Context(), "kubectl-apiplatform")
	framework.Must(w.t, err)
	path := filepath.Dir(plugin) + string(os.PathListSeparator) + os.Getenv("PATH")
	for _, tool := range []string{"kubectl", "helm", "crane"} {
		path = filepath.Dir(w.tool(tool)) + string(os.PathListSeparator) + path
	}
	env := append(os.Environ(), "PATH="+path, "KUBECONFIG="+kubeconfig, "KUBERC=off", "ARCHITECTURES="+runtime.GOARCH,
		"GATEWAY="+gatewayInCluster, "ROUTER="+w.router)
	for _, name := range []string{"KUBECACHEDIR", "HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME", "DOCKER_CONFIG"} {
		env = append(env, name+"="+filepath.Join(home, name))
	}
	w.reader = page.Reader{Dir: clone, Env: append(env, w.registry()...), Patience: patience.Timeout, Longest: 20 * time.Minute}
	return w
}

// refuseUsedCluster protects a cluster that somebody uses: the test deletes the provider, Crossplane
// and the manual's namespaces.
func (w *world) refuseUsedCluster() {
	w.t.Helper()
	groups, err := w.kube.Discovery().ServerGroups()
	framework.Must(w.t, err)
	for _, g := range groups.Groups {
		if strings.HasSuffix(g.Name, ".crossplane.io") {
			w.t.Fatalf("the cluster has the API group %s; set CLUSTER_KUBECONFIG to a cluster without the provider and Crossplane", g.Name)
		}
	}
	namespaces, err := w.kube.CoreV1().Namespaces().List(w.t.Context(), metav1.ListOptions{})
	framework.Must(w.t, err)
	for _, n := range namespaces.Items {
		if slices.Contains(createdNamespaces, n.Name) {
			w.t.Fatalf("the cluster has the namespace %s, which the test would delete; set CLUSTER_KUBECONFIG to a cluster without it", n.Name)
		}
	}
}

// proxyRouter serves the gateway's router on this machine, through the API server.
func (w *world) proxyRouter(cfg *rest.Config) string {
	w.t.Helper()
	target, err := url.Parse(fmt.Sprintf("%s/api/v1/namespaces/%s/services/gateway:router/proxy", cfg.Host, ours))
	framework.Must(w.t, err)
	proxy := &httputil.ReverseProxy{
		Rewrite:      func(r *httputil.ProxyRequest) { r.SetURL(target) },
		ErrorHandler: func(rw http.ResponseWriter, _ *http.Request, _ error) { rw.WriteHeader(http.StatusBadGateway) },
	}
	proxy.Transport, err = rest.TransportFor(cfg)
	framework.Must(w.t, err)
	server := httptest.NewServer(proxy)
	w.t.Cleanup(server.Close)
	return server.URL
}

func (w *world) tool(name string) string {
	w.t.Helper()
	path, err := controlplane.FindBinary(w.t.Context(), name)
	framework.Must(w.t, err)
	return path
}

// then runs a step. The test ends at a step that fails, because the next ones build on it.
func (w *world) then(name string, step func(*world)) {
	w.t.Helper()
	if !w.t.Run(name, func(t *testing.T) {
		next := *w
		next.t = t
		defer next.describeFailure()
		step(&next)
	}) {
		w.t.FailNow()
	}
}

func (w *world) describeFailure() {
	if w.t.Failed() {
		out, _ := w.try(w.t.Context(), `kubectl get pods -A; kubectl get events -A --field-selector type=Warning | tail -n 20`)
		w.t.Log(out)
	}
}

// blocks returns a section's code blocks of one language.
func (w *world) blocks(link, language string) []page.Block {
	w.t.Helper()
	path, anchor, _ := strings.Cut(link, "#")
	blocks := slices.DeleteFunc(slices.Clone(w.pages[path].Blocks), func(b page.Block) bool { return b.Anchor != anchor || b.Info != language })
	if len(blocks) == 0 {
		w.t.Fatalf("%s has no %s block", link, language)
	}
	return blocks
}

// play types the commands of sections of the manual into one terminal.
func (w *world) play(links ...string) {
	w.t.Helper()
	var blocks []page.Block
	for _, link := range links {
		blocks = append(blocks, w.blocks(link, "console")...)
	}
	w.playBlocks(blocks...)
}

func (w *world) playBlocks(blocks ...page.Block) {
	w.t.Helper()
	if w.reader.Play(w.t, blocks); w.t.Failed() {
		w.t.FailNow()
	}
}

// try runs a shell script in the clone, and returns its output. The arguments are $1 and so on.
func (w *world) try(ctx context.Context, script string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "bash", append([]string{"-euo", "pipefail", "-c", script, "bash"}, args...)...)
	var stderr strings.Builder
	cmd.Dir, cmd.Env, cmd.Stderr = w.reader.Dir, w.reader.Env, &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%s: %w\n%s%s", script, err, out, &stderr)
	}
	return strings.TrimSpace(string(out)), err
}

func (w *world) sh(script string, args ...string) string {
	w.t.Helper()
	out, err := w.try(w.t.Context(), script, args...)
	framework.Must(w.t, err)
	return out
}

// succeeds repeats a shell script until it succeeds.
func (w *world) succeeds(script string, args ...string) (out string) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the script succeeds", func() (err error) {
		out, err = w.try(w.t.Context(), script, args...)
		return err
	})
	return out
}

// A caller is an application with a token.
type caller struct{ url, token string }

// caller returns the application that calls a path with the token in a connection Secret.
func (w *world) caller(path, namespace, secret string) caller {
	w.t.Helper()
	return caller{w.router + path, w.succeeds(`kubectl -n "$1" get secret "$2" -o jsonpath='{.data.token}' | base64 -d | grep .`, namespace, secret)}
}

// gets waits until the router answers the caller with a status code.
func (c caller) gets(ctx context.Context, status int) error {
	return patience.Until(ctx, func() error {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.url, http.NoBody)
		if err != nil {
			return err
		}
		req.Header.Set("Subscription-Key", c.token)
		rsp, err := http.DefaultClient.Do(req)
		if err != nil {
			return err
		}
		defer rsp.Body.Close()
		if body, _ := io.ReadAll(rsp.Body); rsp.StatusCode != status {
			return fmt.Errorf("GET %s: want %d, got %s: %s", c.url, status, rsp.Status, body)
		}
		return nil
	})
}

func (w *world) passes(c caller) {
	w.t.Helper()
	framework.Must(w.t, c.gets(w.t.Context(), http.StatusOK))
}

func (w *world) isRefused(c caller) {
	w.t.Helper()
	framework.Must(w.t, c.gets(w.t.Context(), http.StatusForbidden))
}
