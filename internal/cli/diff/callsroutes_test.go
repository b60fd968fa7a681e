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
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const (
	checksKey = "[{name: api-key-auth, version: v1, params: {key: K, in: header}}]"
	vendor    = `template: openai, upstream: {url: "http://b"}, `
)

func openGet(path string) string { return fmt.Sprintf("{method: GET, path: %q}", path) }

func checkedGet(path string) string {
	return fmt.Sprintf("{method: GET, path: %q, policies: %s}", path, checksKey)
}

func apiAt(name, context string, operations ...string) string {
	line := artifactLine("RestApi", name, `upstream: {main: {url: "http://b"}}, operations: [`+strings.Join(operations, ", ")+"]")
	return strings.Replace(line, "context: /"+name, fmt.Sprintf("context: %q", context), 1)
}

func withField(line, field string) string {
	return strings.Replace(line, "displayName:", field+", displayName:", 1)
}

// contract: O8
func TestMisreadPathFailsOnlyItsCommit(t *testing.T) {
	denial := artifactLine("LlmProvider", "own", vendor+`accessControl: {mode: allow_all, exceptions: [{path: "/files*", methods: [GET]}]}`)
	for name, line := range map[string]string{
		"TwoStars":       apiAt("own", "/own", checkedGet("/admin/**"), openGet("/*")),
		"NoSlash":        apiAt("own", "/own", checkedGet("/admin*"), openGet("/*")),
		"InnerStar":      apiAt("own", "/own", checkedGet("/tenants/*/admin"), openGet("/*")),
		"Greedy":         apiAt("own", "/own", checkedGet("/admin/{rest+}"), openGet("/*")),
		"Denial":         denial,
		"DenialAfterKey": withField(denial, "globalPolicies: "+checksKey),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Legacy)
			want := func(commit, line string, code int) {
				t.Helper()
				if got := w.exitCode(documents([]string{line}), "--fail-on", "open"); got != code {
					t.Errorf("%s exits with %d", commit, got)
				}
			}
			want("the create", line, 1)
			w.sync("", documents([]string{line}))
			want("no change", line, 0)
			want("another backend", strings.Replace(line, "http://b", "http://c", 1), 0)
			want("another context", strings.Replace(line, "/own", "/moved", 1), 1)
		})
	}
}

// contract: O8
func TestHandover(t *testing.T) {
	type lines = []string
	shop, public := apiAt("tenant", "/shop", checkedGet("/*")), apiAt("tenant", "/shop", openGet("/*"))
	below, checked := apiAt("own", "/shop/orders", openGet("/*")), apiAt("own", "/shop/orders", checkedGet("/*"))
	elsewhere := strings.Replace(public, "http://b", "http://c", 1)
	for name, tc := range map[string]struct {
		before, after lines
		noted, opens  bool
	}{
		"Moves":               {lines{shop, apiAt("own", "/orders", openGet("/*"))}, lines{shop, below}, true, true},
		"Created":             {lines{shop}, lines{shop, below}, true, true},
		"NarrowerHost":        {lines{withField(shop, `vhosts: {main: "*.test"}`)}, lines{withField(shop, `vhosts: {main: "*.test"}`), withField(below, "vhosts: {main: a.test}")}, true, true},
		"Replaces":            {lines{shop}, lines{below}, true, true},
		"ChecksToo":           {lines{shop}, lines{shop, checked}, false, false},
		"OwnHost":             {lines{shop}, lines{shop, withField(below, "vhosts: {main: a.test}")}, false, false},
		"Wider":               {lines{shop}, lines{shop, apiAt("own", "/", openGet("/*"))}, false, false},
		"OtherEdit":           {lines{shop, below}, lines{shop, withField(below, "labels: {a: b}")}, false, false},
		"Renamed":             {lines{shop, strings.ReplaceAll(below, "own", "former")}, lines{shop, below}, false, false},
		"Variable":            {lines{shop, below}, lines{shop, strings.Replace(below, "orders", "${NAME}", 1)}, false, false},
		"RenamedWithVariable": {lines{public, checked}, lines{public, withField(strings.ReplaceAll(checked, "own", "next"), `vhosts: {main: "${HOST}"}`)}, false, false},
		"LosesOperation":      {lines{public, checked}, lines{public, apiAt("own", "/shop/orders", checkedGet("/a"))}, true, true},
		"Pruned":              {lines{public, checked}, lines{public}, true, true},
		"OtherBackend":        {lines{elsewhere, checked}, lines{elsewhere, withField(checked, "deploymentState: undeployed")}, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Legacy)
			w.sync("", documents(tc.before))
			got := w.predictPruning(documents(tc.before), documents(tc.after))
			own, notes := got["RestApi/own"], fmt.Sprint(got["RestApi/own"].Notes)
			if own.Opens != tc.opens || strings.Contains(notes, "another API") != tc.noted || strings.Contains(notes, "tenant") || got["RestApi/tenant"].Opens {
				t.Errorf("got %+v", got)
			}
		})
	}
}

// contract: O7
func TestThreeReadersAgree(t *testing.T) {
	provider := artifactLine("LlmProvider", "own", vendor+"accessControl: {mode: allow_all}")
	guarded, api := withField(strings.ReplaceAll(provider, "own", "other"), "globalPolicies: "+checksKey), apiAt("own", "/own", openGet("/"))
	for want, tc := range map[string]struct{ kind, line string }{
		"spend its vendor's key":  {"LlmProvider", provider},
		"can call the LLM proxy":  {"LlmProxy", artifactLine("LlmProxy", "own", "provider: {idRef: {name: other}, auth: {type: none}}")},
		"subscription-validation": {"RestApi", withField(api, "subscriptionPlans: [Gold]")},
		"is taken as text":        {"RestApi", apiAt("own", "/own", openGet("/:id"))},
		"lies below":              {"RestApi", apiAt("own", "/own", checkedGet("/admin/{id}"), openGet("/*"))},
		"preflight":               {"RestApi", withField(apiAt("own", "/own", "{method: PUT, path: /}"), "policies: [{name: cors, version: v1}]")},
		"has capitals":            {"RestApi", withField(api, "vhosts: {main: A.test}")},
		"resource mapping":        {"LlmProviderTemplate", "{kind: LlmProviderTemplate, metadata: {name: own}, spec: {forProvider: {displayName: own, resourceMappings: {resources: [{resource: /a/*/b}]}}}}"},
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			w, files := newWorld(t, emulator.Legacy), documents([]string{guarded, tc.line})
			created := w.predict(files)[tc.kind+"/own"]
			w.sync("", files)
			applied := w.get(tc.kind, "own").GetCondition(v1alpha1.TypeApplied).Message
			for _, r := range []Result{created, w.predict(files)[tc.kind+"/own"]} {
				if r.Opens || !slices.ContainsFunc(r.Notes, func(note string) bool { return strings.Contains(note, want) && strings.Contains(applied, note) }) {
					t.Errorf("Applied says %q, and diff %+v", applied, r)
				}
			}
			if got := clitest.Run[doctor.Command](t, clitest.Options{Cluster: w.Kube}, "--strict"); got.Code != 1 || !strings.Contains(got.Stdout, want) {
				t.Errorf("doctor says %+v", got)
			}
		})
	}
}

// Each protected path crosses each open one, and the update renames all of them. Ten times the operations should
// take at most 15 times the CPU of a whole process with -benchtime 1x. Without that process's fixed costs, the
// time for /a1/{id} against /{id}/b1 grows faster, with the number of crossing pairs.
func BenchmarkCrossingPaths(b *testing.B) {
	for name, paths := range map[string][2]string{
		"Wildcards":  {"/a%d/{id}/*", "/{id}/b%d/*"},
		"Mixed":      {"/a%d/{id}/*", "/{id}/b%d/c"},
		"Exceptions": {"/{id}/a%d/*", "/b%d/*"},
		"Parameters": {"/a%d/{id}", "/{id}/b%d"},
	} {
		for _, n := range []int{200, 2000} {
			b.Run(fmt.Sprint(name, "/", n), func(b *testing.B) {
				spec := func(first int) string {
					var operations []string
					for i := range n / 2 {
						operations = append(operations, checkedGet(fmt.Sprintf(paths[0], first+i)), openGet(fmt.Sprintf(paths[1], first+i)))
					}
					return `{displayName: api, version: v1.0, context: /api, upstream: {main: {url: "http://b"}}, operations: [` + strings.Join(operations, ", ") + "]}"
				}
				gw := startGateway(b, emulator.Options{})
				for doc, err := range input.Parse(name, "{apiVersion: gateway.api-platform.wso2.com/v1, kind: RestApi, metadata: {name: api}, spec: "+spec(0)+"}") {
					if err != nil {
						b.Fatal(err)
					}
					gw.Do(http.MethodPost, "/rest-apis", doc.Object())
				}
				manifest := resourceYAML("RestApi", "a", "api", "forProvider: "+spec(n))
				for b.Loop() {
					if r := clitest.Run[Command](b, clitest.Options{Stdin: manifest}, "-f", "-", "--endpoint", gw.URL()); !strings.Contains(r.Stdout, "a: update") {
						b.Fatalf("%.300s %.300s", r.Stdout, r.Stderr)
					}
				}
			})
		}
	}
}

// contract: O9, O10
func TestRefusedByRouter(t *testing.T) {
	type lines = []string
	mcp := func(url string) string { return artifactLine("Mcp", "own", `upstream: {url: "`+url+`"}`) }
	onHost := func(name, host string) string {
		return withField(apiAt(name, "/"+name, openGet("/")), "vhosts: {main: "+host+"}")
	}
	for name, tc := range map[string]struct {
		before, after lines
		kind, want    string
	}{
		"Port":           {nil, lines{apiCalling("own", "http://b:80800", "")}, "RestApi", "port above 65535"},
		"PortOfMcp":      {lines{mcp("http://b")}, lines{mcp("http://b:80800")}, "Mcp", "port above 65535"},
		"Undeploy":       {lines{mcp("http://b")}, lines{withField(mcp("http://b:80800"), "deploymentState: undeployed")}, "Mcp", ""},
		"SecondSpelling": {lines{onHost("other", "A.test")}, lines{onHost("other", "A.test"), onHost("own", "a.test")}, "RestApi", "in the spelling A.test"},
		"BothNew":        {nil, lines{onHost("other", "A.test"), onHost("own", "a.test")}, "RestApi", "in the spelling A.test"},
		"OneRespells":    {lines{onHost("other", "A.test"), onHost("own", "A.test")}, lines{onHost("other", "A.test"), onHost("own", "a.test")}, "RestApi", "in the spelling A.test"},
		"AllRespell":     {lines{onHost("other", "A.test"), onHost("own", "A.test")}, lines{onHost("other", "a.test"), onHost("own", "a.test")}, "RestApi", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Legacy)
			w.sync("", documents(tc.before))
			predicted := w.predict(documents(tc.after))[tc.kind+"/own"]
			w.sync("", documents(tc.after))
			applied := w.get(tc.kind, "own").GetCondition(v1alpha1.TypeApplied)
			if tc.want == "" {
				if predicted.Action != Update || applied.Status != "True" {
					t.Errorf("Applied is %+v, and diff says %+v", applied, predicted)
				}
			} else if predicted.Reason != string(applied.Reason) || !strings.Contains(fmt.Sprint(predicted), tc.want) || !strings.Contains(applied.Message, tc.want) {
				t.Errorf("Applied is %+v, and diff says %+v", applied, predicted)
			}
		})
	}
}
