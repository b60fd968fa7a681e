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

package monitoring

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// system is the namespace of the provider's ServiceAccount, its Lease and the login Secret.
const system = "crossplane-system"

// patience is generous, because other suites share the machine.
var patience = framework.Wait{Timeout: 2 * time.Minute, Interval: 500 * time.Millisecond}

// A world is a control plane, a gateway and the provider's replicas.
type world struct {
	kube     client.Client
	gateway  *emulator.Server
	replicas []*replica

	dir, binary, kubeconfig string
}

type replica struct {
	*process.Process

	// metrics and probes are addresses. The first is also the replica's instance label.
	metrics, probes string
}

// newWorld starts all but the replicas, which get the permissions of examples/cluster/rbac.yaml.
func newWorld(t *testing.T) *world {
	t.Helper()
	// Without a logger, controller-runtime prints a stack trace.
	log.SetLogger(logr.Discard())
	w := &world{dir: t.TempDir()}
	root, err := controlplane.FindRoot()
	framework.Must(t, err)
	w.binary, err = controlplane.BuildProgram(t.Context(), "provider")
	framework.Must(t, err)
	plane, err := controlplane.Start(t.Context(), controlplane.Options{CRDs: []string{filepath.Join(root, "package", "crds")}, NoControllers: true})
	framework.Must(t, err)
	t.Cleanup(plane.Stop)

	scheme := runtime.NewScheme()
	framework.Must(t, errors.Join(clientgoscheme.AddToScheme(scheme), apis.AddToScheme(scheme)))
	w.kube, err = client.New(plane.RESTConfig(), client.Options{Scheme: scheme})
	framework.Must(t, err)
	framework.Must(t, w.kube.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: system}}))
	w.apply(t, read(t, "examples", "cluster", "rbac.yaml"))

	account, err := plane.ConfigFor("system:serviceaccount:" + system + ":provider-apiplatform")
	framework.Must(t, err)
	w.kubeconfig = filepath.Join(w.dir, "kubeconfig")
	framework.Must(t, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"test": {Server: account.Host, CertificateAuthorityData: account.CAData}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"test": {ClientCertificateData: account.CertData, ClientKeyData: account.KeyData}},
		Contexts:       map[string]*clientcmdapi.Context{"test": {Cluster: "test", AuthInfo: "test"}},
		CurrentContext: "test",
	}, w.kubeconfig))

	w.gateway, err = emulator.Start(t.Context(), emulator.Options{Version: emulator.Version2026100, Users: admin("admin")})
	framework.Must(t, err)
	t.Cleanup(func() {
		for _, r := range w.replicas {
			if t.Failed() {
				t.Logf("the log of %s ends with:\n%s", r.metrics, r.Tail(15))
			}
			r.Stop(0)
		}
		w.gateway.Close()
	})
	return w
}

func admin(password string) []emulator.User {
	return []emulator.User{{Name: "admin", Password: password, Roles: []emulator.Role{emulator.RoleAdmin}}}
}

func (w *world) apply(t *testing.T, manifests string) {
	t.Helper()
	objects, err := yamlfile.Parse([]byte(manifests))
	framework.Must(t, err)
	for _, o := range objects {
		framework.Must(t, w.kube.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("test"), client.ForceOwnership))
	}
}

func (w *world) patch(t *testing.T, o client.Object, patch string) {
	t.Helper()
	framework.Must(t, w.kube.Patch(t.Context(), o, client.RawPatch(types.MergePatchType, []byte(patch))))
}

// startReplica returns once the replica is ready.
func (w *world) startReplica(t *testing.T, args ...string) {
	t.Helper()
	address := func() string {
		port, err := controlplane.FreePort(t.Context())
		framework.Must(t, err)
		return net.JoinHostPort("127.0.0.1", strconv.Itoa(port))
	}
	r := &replica{metrics: address(), probes: address()}
	dir, err := os.MkdirTemp(w.dir, "replica-")
	framework.Must(t, err)
	r.Process, err = framework.Provider{
		Binary: w.binary, Kubeconfig: w.kubeconfig, Dir: dir,
		Args: append([]string{"--poll=1s", "--metrics-bind-address=" + r.metrics, "--health-probe-bind-address=" + r.probes}, args...),
	}.Start(t.Context())
	framework.Must(t, err)
	w.replicas = append(w.replicas, r)
	framework.Eventually(t, patience, "the replica is ready", func() error {
		framework.Must(t, r.Err())
		return r.ready(t.Context())
	})
}

func (r *replica) ready(ctx context.Context) error {
	_, err := get(ctx, "http://"+r.probes+"/readyz")
	return err
}

// kill ends a replica as a crash does, so that it keeps the Lease.
func (w *world) kill(r *replica) {
	r.Stop(0)
	w.replicas = slices.DeleteFunc(w.replicas, func(other *replica) bool { return other == r })
}

// scrape leaves out a replica that does not answer, as Prometheus does.
func (w *world) scrape(t *testing.T) scrapes {
	t.Helper()
	out := scrapes{}
	for _, r := range w.replicas {
		if text, err := get(t.Context(), "http://"+r.metrics+"/metrics"); err == nil {
			out[r.metrics] = text
		}
	}
	return out
}

// leaderAndStandby returns the two replicas of a pair.
func (w *world) leaderAndStandby(t *testing.T) (leader, standby *replica) {
	t.Helper()
	framework.Eventually(t, patience, "one of two replicas leads", func() error {
		s := w.scrape(t)
		leads := func(r *replica) bool { return total(s[r.metrics], "leader_election_master_status") == 1 }
		if leader, standby = w.replicas[0], w.replicas[1]; leads(standby) {
			leader, standby = standby, leader
		}
		if !leads(leader) || leads(standby) {
			return errors.New("none does, or both do")
		}
		return nil
	})
	return leader, standby
}

// total adds up the samples whose lines begin with a pattern.
func total(metrics, pattern string) (sum float64) {
	for _, m := range regexp.MustCompile(`(?m)^`+pattern+`.* (\S+)$`).FindAllStringSubmatch(metrics, -1) {
		v, _ := strconv.ParseFloat(m[1], 64)
		sum += v
	}
	return sum
}

func get(ctx context.Context, url string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return "", err
	}
	rsp, err := http.DefaultClient.Do(req)
	if err != nil {
		return "", err
	}
	defer rsp.Body.Close()
	body, err := io.ReadAll(rsp.Body)
	if rsp.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s answered %s: %s", url, rsp.Status, strings.TrimSpace(string(body)))
	}
	return string(body), err
}
