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

package docs

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// overlay copies examples/environments, adds a folder with these files, and returns that folder.
func overlay(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "overlay")
	if err := os.CopyFS(filepath.Dir(dir), os.DirFS(filepath.Join(root(t), "examples", "environments"))); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func kustomize(t *testing.T, dir string) (string, error) {
	t.Helper()
	kubectl, err := controlplane.FindBinary(t.Context(), "kubectl")
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.CommandContext(t.Context(), kubectl, "kustomize", dir).CombinedOutput()
	return string(out), err
}

func TestKustomizeFollowsReferences(t *testing.T) {
	manifests, err := os.ReadFile(filepath.Join("testdata", "references.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	built, err := kustomize(t, overlay(t, map[string]string{
		"manifests.yaml":  string(manifests),
		"references.yaml": exampleText(t, "environments/base/references.yaml"),
		"kustomization.yaml": `{namespace: team, namePrefix: eu-, resources: [manifests.yaml], configurations: [references.yaml],
  secretGenerator: [{name: ref-secret, literals: [a=b]}], configMapGenerator: [{name: ref-map, literals: [a=b]}]}`,
	}))
	if err != nil {
		t.Fatalf("%v: %s", err, built)
	}
	objects, err := yamlfile.Parse([]byte(built))
	if err != nil {
		t.Fatal(err)
	}
	exists := map[string]bool{}
	for _, o := range objects {
		exists[o.GetName()] = true
	}
	names := regexp.MustCompile(`[a-z-]*(ref|fixed)-[a-z0-9-]+`).FindAllStringSubmatch(built, -1)
	if len(names) <= len(objects) {
		t.Fatalf("the references are missing:\n%s", built)
	}
	for _, name := range names {
		switch {
		case name[1] == "ref" && !exists[name[0]]:
			t.Errorf("a reference to %s did not follow its object", name[0])
		case name[1] == "fixed" && !strings.HasPrefix(name[0], "fixed-"):
			t.Errorf("%s was renamed", name[0])
		}
	}
	if t.Failed() {
		t.Log(built)
	}
}

// Without providerConfigRef, a resource would go to the gateway of the ClusterProviderConfig default.
func TestOverlayCannotForgetItsGateway(t *testing.T) {
	const object = "---\n{apiVersion: %s/v1alpha1, kind: %s, metadata: {name: %s}, spec: %s}\n"
	added := fmt.Sprintf(object, "access."+configGroup, "APIProduct", "forgetful", "{plans: []}") +
		fmt.Sprintf(object, group, "RestApi", "copied", "{providerConfigRef: {kind: ClusterProviderConfig, name: default}}")
	for _, kind := range managedKinds() {
		added += fmt.Sprintf(object, group, kind, "forgetful", "{forProvider: {}}")
	}
	built, err := kustomize(t, overlay(t, map[string]string{"added.yaml": added, "kustomization.yaml": "{namespace: qa, components: [../base], resources: [added.yaml]}"}))
	if err != nil {
		t.Fatalf("%v: %s", err, built)
	}
	objects, err := yamlfile.Parse([]byte(built))
	if err != nil || len(objects) <= len(managedKinds()) {
		t.Fatalf("%v: %s", err, built)
	}
	for _, o := range objects {
		got, _, _ := unstructured.NestedStringMap(o.Object, "spec", "providerConfigRef")
		if diff := cmp.Diff(map[string]string{"kind": "ProviderConfig", "name": "gateway"}, got); diff != "" {
			t.Errorf("providerConfigRef of %s %s: -want, +got:\n%s", o.GetKind(), o.GetName(), diff)
		}
	}

	built, err = kustomize(t, overlay(t, map[string]string{"kustomization.yaml": `{namespace: qa, components: [../base],
  patches: [{target: {kind: RestApi}, patch: "- {op: replace, path: /spec/providerConfigRef/name, value: on-purpose}"}]}`}))
	if err != nil || !strings.Contains(built, "on-purpose") {
		t.Errorf("an overlay's patch cannot name another provider config: %v\n%s", err, built)
	}

	// As a resource, the base could not patch what the overlay adds.
	built, err = kustomize(t, overlay(t, map[string]string{"added.yaml": added, "kustomization.yaml": "{namespace: qa, resources: [../base, added.yaml]}"}))
	if err == nil || !strings.Contains(built, "Component") {
		t.Errorf("kustomize takes the base as a resource: %v\n%s", err, built)
	}
}

// prefixedOverlay checks what docs/environments.md says and does not show. The overlay is first applied
// without its ProviderConfig. Its gateway is a legacy one, where a new token gives the subscription a new ID.
const prefixedOverlay = `$ cp ../staging/* . && sed -i.bak 's/staging/prefixed/; s/replace-me/admin/' *.yaml
$ sed -i.bak "s#http://gateway.prefixed.example.org:9090#$LEGACY#" gateway.yaml
$ echo 'namePrefix: eu-' >> kustomization.yaml
$ kubectl create --dry-run=client -k . -o json | jq 'select(.kind != "ProviderConfig")' | kubectl apply -f -
$ kubectl -n prefixed get gwapi,gwplan,gwsub -o jsonpath='{.items[*].status.conditions[?(@.type=="Synced")].status}'
False False False False
$ kubectl apply -k .
$ kubectl -n prefixed wait gwapi,gwplan,gwsub --all --for=condition=Ready
$ curl -s -u admin:admin "$LEGACY/rest-apis/eu-orders" | jq -r '.spec | .displayName, .context, .subscriptionPlans[]'
Orders
/orders
Standard
$ id() { kubectl -n prefixed get gwsub eu-load-test -o jsonpath='{.status.atProvider.id}'; }; first=$(id)
$ sed -i.bak 's/load-test-token/renamed-token/' *.yaml && kubectl apply -k .
$ kubectl -n prefixed wait gwsub/eu-load-test --for=condition=Applied
$ test "$(id)" = "$first"
$ sed -i.bak 's/the-first-token/the-second-token/' kustomization.yaml && kubectl apply -k .
$ kubectl -n prefixed get secret load-test-connection -o jsonpath='{.data.token}' | base64 --decode
the-second-token
$ test "$(id)" != "$first"
$ kubectl -n prefixed wait gwsub/eu-load-test --for=condition=Applied
$ sed -i.bak 's/the-second-token/the-first-token/' kustomization.yaml && kubectl apply -k .
$ kubectl -n prefixed get secret load-test-connection -o jsonpath='{.data.token}' | base64 --decode
the-first-token`

func TestPrefixedOverlay(t *testing.T) {
	w := theWorld(t)
	if err := w.clean(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := w.quickstart(t.Context()); err != nil {
		t.Fatal(err)
	}
	w.box.Emulator.ResetJournal()
	legacy := another(t, emulator.Options{
		Generation: emulator.Legacy, GatewayID: "prefixed",
		Users: []emulator.User{{Name: "admin", Password: "admin", Roles: []emulator.Role{emulator.RoleAdmin}}},
	})
	reader := page.Reader{Dir: overlay(t, nil), Patience: settles, Longest: time.Minute, Env: []string{
		"HOME=" + t.TempDir(), "PATH=" + filepath.Dir(w.kubectl) + string(os.PathListSeparator) + os.Getenv("PATH"),
		"KUBECONFIG=" + w.box.ControlPlane.Kubeconfig(), "LEGACY=" + legacy.Endpoint(),
	}}
	reader.Play(t, []page.Block{{Path: "prefixedOverlay", Lines: strings.Split(prefixedOverlay, "\n")}})
	if n := w.box.Emulator.Writes(); n != 0 {
		t.Errorf("the gateway of the ClusterProviderConfig default got %d writes", n)
	}
	if err := w.clean(t.Context()); err != nil {
		t.Error(err)
	}
}
