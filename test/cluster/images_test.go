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
	"crypto/rand"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strconv"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// podImage is the image of test/cluster/pod, in a shell script.
const podImage = "$REGISTRY/pod:$RUN"

// registry returns the variables that describe a private registry. It starts one if none is given.
func (w *world) registry() []string {
	w.t.Helper()
	// A node must not run the test's image from an earlier run.
	run := "RUN=" + rand.Text()
	address := os.Getenv("SERVE_REGISTRY")
	if address == "" {
		for _, name := range []string{"REGISTRY", "REGISTRY_USER", "REGISTRY_PASSWORD"} {
			if os.Getenv(name) == "" {
				w.t.Fatalf("%s is not set; with CLUSTER_KUBECONFIG, set REGISTRY, REGISTRY_USER and REGISTRY_PASSWORD to a registry that the cluster can reach", name)
			}
		}
		// The test pushes the manual's tags, which must not replace real packages.
		return []string{run, "REGISTRY=" + os.Getenv("REGISTRY") + "/apiplatform-test"}
	}

	// crane's registry has no login, so a proxy asks for one.
	port, err := controlplane.FreePort(w.t.Context())
	framework.Must(w.t, err)
	open := &url.URL{Scheme: "http", Host: "127.0.0.1:" + strconv.Itoa(port)}
	crane, err := process.Start(w.t.Context(), process.Options{
		Name: "registry", Path: w.tool("crane"), Args: []string{"registry", "serve", "--address=" + open.Host}, LogPath: filepath.Join(w.t.TempDir(), "registry.log"),
	})
	framework.Must(w.t, err)
	w.t.Cleanup(func() { crane.Stop(0) })
	proxy, password := httputil.NewSingleHostReverseProxy(open), rand.Text()
	private := httptest.NewUnstartedServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if _, given, _ := r.BasicAuth(); given != password {
			rw.Header().Set("WWW-Authenticate", `Basic realm="registry"`)
			rw.WriteHeader(http.StatusUnauthorized)
			return
		}
		proxy.ServeHTTP(rw, r)
	}))
	framework.Must(w.t, private.Listener.Close())
	private.Listener, err = (&net.ListenConfig{}).Listen(w.t.Context(), "tcp", address)
	framework.Must(w.t, err)
	private.Start()
	w.t.Cleanup(private.Close)
	return []string{run, "REGISTRY=" + address + "/platform", "REGISTRY_USER=somebody", "REGISTRY_PASSWORD=" + password}
}

// pushImage pushes a folder as an image. The name may contain shell variables.
func (w *world) pushImage(name, folder, entrypoint string) {
	w.t.Helper()
	w.sh(`chmod -R a+rX "$1"; tar -C "$1" --owner 0 --group 0 -c . | gzip -1 >layer.tgz
		crane append --oci-empty-base --new_layer layer.tgz --new_tag `+name+`
		crane mutate --set-platform "linux/$ARCHITECTURES" --entrypoint "$2" `+name, folder, entrypoint)
}

func (w *world) createPullSecret(namespace, name string) {
	w.t.Helper()
	w.sh(`kubectl -n "$1" create secret docker-registry "$2" \
		--docker-server="${REGISTRY%%/*}" --docker-username="$REGISTRY_USER" --docker-password="$REGISTRY_PASSWORD"`, namespace, name)
}

func (w *world) startGateway() {
	w.t.Helper()
	folder := w.t.TempDir()
	w.sh(`CGO_ENABLED=0 GOOS=linux go -C test/cluster/pod build -ldflags '-s -w' -o "$1/pod"`, folder)
	w.pushImage(podImage, folder, "/pod")
	// The Pod that kills the leader needs the node's PID namespace.
	w.sh(`kubectl create namespace $1; kubectl label namespace $1 pod-security.kubernetes.io/enforce=privileged`, ours)
	w.createPullSecret(ours, "registry-login")
	// A Pod is refused until its namespace has a ServiceAccount.
	w.succeeds(`sed "s|IMAGE|`+podImage+`|" test/cluster/gateway.yaml | kubectl -n $1 apply -f -`, ours)
	w.sh(`kubectl -n $1 wait pod/gateway --for=condition=Ready --timeout=5m`, ours)
}

// installCrossplane installs Crossplane's own chart, with an image made from the binary that the
// other tests use, because the node may not reach a public registry.
func (w *world) installCrossplane() {
	w.t.Helper()
	built, folder := filepath.Dir(w.tool("crossplane-core")), w.t.TempDir()
	w.sh(`cp -R "$1"/crossplane-core "$1"/cluster/{crds,webhookconfigurations} "$2"`, built, folder)
	w.pushImage("$REGISTRY/crossplane:$RUN", folder, "/crossplane-core")
	w.createPullSecret(system, "crossplane-login")
	w.sh(`helm install crossplane "$1/cluster/charts/crossplane" --namespace $2 --values test/cluster/crossplane.yaml \
		--set image.repository=$REGISTRY/crossplane --set-string image.tag=$RUN --wait --timeout 5m`, built, system)
}
