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

package diff

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func writeFolder(t testing.TB, files map[string]string) string {
	t.Helper()
	folder := t.TempDir()
	for name, text := range files {
		path := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

func TestRepositories(t *testing.T) {
	type files = map[string]string
	remote := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { t.Errorf("%s was fetched", r.URL) }))
	defer remote.Close()
	api := resourceYAML("RestApi", "lamps", "", apiSpec("lamps", ""))
	with := func(kustomization string) files {
		return files{"api.yaml": api, "kustomization.yaml": "resources: [api.yaml]\n" + strings.ReplaceAll(kustomization, "REMOTE", remote.URL+"/a/b")}
	}
	under := func(apiVersion string) files {
		return files{"api.yaml": strings.Replace(api, "gateway.apiplatform.crossplane.io/v1alpha1", apiVersion, 1)}
	}
	const created = "RestApi default/lamps: create\n"
	for name, tc := range map[string]struct {
		files          files
		flag           string
		code           int
		stdout, stderr string
	}{
		"Namespace":       {files: with("namespace: shop"), flag: "-k", code: 1, stdout: "RestApi shop/lamps: create\n"},
		"NoKustomization": {files: files{"api.yaml": api}, flag: "-k", code: 2, stderr: "name plain manifests with -f"},
		"Patch": {
			files: with(`patches: [{target: {kind: RestApi}, patch: "- {op: replace, path: /spec/forProvider/context, value: /books}"}]`),
			code:  1, stdout: "RestApi default/lamps: conflict\n",
		},
		"OverlaysWithoutTheirBase": {
			files: files{
				"base/api.yaml": api, "base/kustomization.yaml": "resources: [api.yaml]", "prod/kustomization.yaml": "namespace: prod\nresources: [../base]",
				"part/kustomization.yaml": "kind: Component\nresources: [api.yaml]", "part/api.yaml": api,
			},
			code: 1, stdout: "RestApi prod/lamps: create\n", stderr: "1 create",
		},
		"NotIncluded":  {files: files{"api.yaml": api, "new.yaml": api, "kustomization.yaml": "resources: [api.yaml]"}, code: 1, stdout: created, stderr: "new.yaml: skipped"},
		"WrongKind":    {files: with("kind: KUSTOMIZATION"), code: 2, stderr: "kind should be Kustomization"},
		"MissingFile":  {files: files{"kustomization.yaml": "resources: [api.yaml]"}, code: 2, stderr: `it includes "api.yaml"`},
		"Cycle":        {files: files{"a/api.yaml": api, "a/kustomization.yaml": "resources: [../b]", "b/kustomization.yaml": "resources: [../a]"}, code: 2, stderr: "cycle"},
		"BadResource":  {files: files{"api.yaml": api + "\tx: SECRET", "kustomization.yaml": "resources: [api.yaml]"}, code: 2, stderr: "api.yaml:"},
		"NotAdmitted":  {files: with(`patches: [{target: {kind: RestApi}, patch: "- {op: add, path: /spec/typo, value: SECRET}"}]`), code: 2, stderr: "api.yaml (built by "},
		"BadLiteral":   {files: with("secretGenerator: [{name: s, literals: [SECRET]}]"), code: 2, stderr: "cannot build"},
		"BadPatch":     {files: with("patches: [{patch: SECRET}]"), code: 2, stderr: "cannot build"},
		"RemoteBase":   {files: with("components: [REMOTE]"), code: 2, stderr: "not fetched"},
		"RemotePatch":  {files: with("patches: [{path: REMOTE}]"), code: 2, stderr: "not fetched"},
		"RemoteValue":  {files: with("secretGenerator: [{name: s, files: [key=REMOTE]}]"), code: 2, stderr: "not fetched"},
		"RemoteInline": {files: with(`transformers: ["{apiVersion: builtin, kind: PatchTransformer, metadata: {name: p}, path: 'REMOTE'}"]`), code: 2, stderr: "not fetched"},
		"Plugin":       {files: with(`generators: ["{apiVersion: viaduct.ai/v1, kind: ksops, metadata: {name: p}}"]`), code: 2, stderr: "plugins are not run"},
		"Helm":         {files: with("helmCharts: [{name: chart}]"), code: 2, stderr: "Helm is not run"},
		"ForeignRemoteBase": {
			files: files{"api.yaml": api, "infra/kustomization.yaml": "resources: [" + remote.URL + "/a/b]"}, code: 1, stdout: created, stderr: "skipped",
		},
		"ForeignFiles": {
			files: files{
				"api.yaml": api, "package.json": `{"name": "x"}`, "tsconfig.json": "{\n// comment\n}", "list.yml": "- a\n- b", "latin1.yaml": "a: \xe9",
				"chart/Chart.yaml": "apiVersion: v2\nname: c", "chart/templates/s.yaml": "apiVersion: v1\nkind: Secret\nmetadata:\n  name: {{ .Release.Name }}",
				"tls.yaml":     "{apiVersion: cert-manager.io/v1, kind: Certificate, spec: {secretName: a}}",
				"sns.yaml":     "{apiVersion: sns.aws.upbound.io/v1beta1, kind: Subscription, metadata: {name: a}, spec: {forProvider: {region: a}}}",
				"gateway.yaml": "{apiVersion: gateway.api-platform.wso2.com/v1, kind: APIGateway}",
			},
			code: 1, stdout: created,
		},
		"OurBrokenFile":  {files: files{"api.yaml": api + "\tx: y"}, code: 2, stderr: "invalid YAML"},
		"OurFileNoKind":  {files: files{"api.yaml": strings.Replace(api, "kind: RestApi\n", "", 1)}, code: 2, stderr: "lacks apiVersion or kind"},
		"ConfigsGroup":   {files: under("apiplatform.crossplane.io/v1alpha1"), code: 2, stderr: "set apiVersion to gateway.apiplatform.crossplane.io/v1alpha1"},
		"UnrelatedGroup": {files: under("example.org/v1"), code: 2, stderr: "set apiVersion"},
		"NoGroup":        {files: under("v1alpha1"), code: 2, stderr: "set apiVersion"},
		"ProductsGroup":  {files: files{"p.yaml": "{apiVersion: gateway.apiplatform.crossplane.io/v1alpha1, kind: APIProduct}"}, code: 2, stderr: "set apiVersion to access."},
	} {
		t.Run(name, func(t *testing.T) {
			gw := startGateway(t, emulator.Options{})
			gw.AddAPI("books")
			if tc.flag == "" {
				tc.flag = "-f"
			}
			got := clitest.Run[Command](t, clitest.Options{}, tc.flag, writeFolder(t, tc.files), "--endpoint", gw.URL())
			if got.Code != tc.code || !strings.HasPrefix(got.Stdout, tc.stdout) || !strings.Contains(got.Stderr, tc.stderr) || strings.Contains(got.Stdout+got.Stderr, "SECRET") {
				t.Errorf("exit %d with\n%s%swant exit %d with %q and %q", got.Code, got.Stdout, got.Stderr, tc.code, tc.stdout, tc.stderr)
			}
		})
	}
}

// YAML 1.2 and kubectl disagree on these texts.
func TestAManifestThatKubectlCannotRead(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	manifest := documents([]string{apiLine("books", `"\/books"`, "")})
	plain := strings.ReplaceAll(manifest, `\/`, "/")
	for name, tc := range map[string]struct {
		files map[string]string
		code  int
	}{
		"Manifest":  {map[string]string{"a.yaml": manifest}, 2},
		"Tab":       {map[string]string{"a.yaml": "apiVersion: v1\n\t\nkind: Secret\nmetadata: {name: b}\n" + plain}, 2},
		"Query":     {map[string]string{"a.yaml": strings.Replace(plain, "name: books", "name: books, annotations: {docs: https://h/p?id=1}", 1)}, 2},
		"Comment":   {map[string]string{"a.yaml": "apiVersion: v1\nkind: \"Secret\"# note\nmetadata: {name: b}\n" + plain}, 0},
		"Backslash": {map[string]string{"a.yaml": "# \\/\n" + strings.ReplaceAll(manifest, `\/`, "/")}, 0},
		"JSON":      {map[string]string{"a.yaml": strings.ReplaceAll(manifest, `\/`, "/"), "b.json": `{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "b"}, "stringData": {"a": "x\/y"}}`}, 0},
		"OtherFile": {map[string]string{"a.yaml": strings.ReplaceAll(manifest, `\/`, "/"), "openapi.yaml": `pattern: "a\/b"`}, 0},
	} {
		r := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube}, "-f", writeFolder(t, tc.files), "--fail-on", "refused")
		if r.Code != tc.code || strings.Contains(r.Stderr, "kubectl cannot read") != (tc.code == 2) {
			t.Errorf("%s: want exit code %d, got %+v", name, tc.code, r)
		}
	}
}
