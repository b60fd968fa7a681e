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

	"sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func artifactLine(kind, name, fields string) string {
	return fmt.Sprintf("{kind: %s, metadata: {name: %s}, spec: {forProvider: {displayName: %[2]s, version: v1.0, context: /%[2]s, %s}}}", kind, name, fields)
}

func apiCalling(name, address, more string) string {
	return artifactLine("RestApi", name, `operations: [{method: GET, path: /}], upstream: {main: {url: "`+address+`"}}`+more)
}

func (w *world) exitCode(files string, args ...string) int {
	return clitest.Run[Command](w.t, clitest.Options{Cluster: w.Kube, Stdin: files}, append(args, "-f", "-")...).Code
}

// contract: O7
func TestSpecNotes(t *testing.T) {
	slowProvider := artifactLine("LlmProvider", "other", `template: openai, upstream: {url: "http://b"}, accessControl: {mode: allow_all}, resilience: {timeout: 2m}`)
	for name, tc := range map[string]struct {
		kind, own, other, want string
		// inApplied is true if the provider has the note too, and stays if diff repeats it for an unchanged spec.
		inApplied, stays bool
	}{
		"URL":       {"RestApi", apiCalling("own", "http://b/v1?key=SECRET", ""), slowProvider, "has a query", true, true},
		"Proxy":     {"LlmProxy", artifactLine("LlmProxy", "own", "provider: {idRef: {name: other}}"), slowProvider, "does not inherit", true, true},
		"Condition": {"RestApi", apiCalling("own", "http://b", ", policies: [{name: cors, version: v1, executionCondition: a}]"), slowProvider, "does not compile", false, true},
		"Cluster":   {"RestApi", apiCalling("own", "https://b:80", ""), slowProvider, "without TLS", false, true},
		"TakesHost": {"RestApi", apiCalling("own", "http://b", ", vhosts: {main: api.test}"), slowProvider, "covers the host", false, true},
		"LosesHost": {"RestApi", apiCalling("own", "http://b", ""), apiCalling("other", "http://b", ", vhosts: {main: api.test}"), "names no host", false, false},
		"Restart":   {"RestApi", apiCalling("own", "http://b", ", vhosts: {main: a;b}"), slowProvider, "restarts", false, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, files := newWorld(t, emulator.Legacy), documents([]string{tc.other, tc.own})
			w.EditConfig(func(c *configs.ClusterProviderConfig) { c.Spec.Gateway.InvocationURL = "https://api.test" })
			notes := w.predict(files)[tc.kind+"/own"].Notes
			i := slices.IndexFunc(notes, func(note string) bool { return strings.Contains(note, tc.want) })
			if i < 0 {
				t.Fatalf("want %q before the create, got %q", tc.want, notes)
			}
			w.sync("", files)
			own := w.get(tc.kind, "own")
			w.WantKStatus(own, status.CurrentStatus)
			if applied := own.GetCondition(v1alpha1.TypeApplied).Message; strings.Contains(applied, notes[i]) != tc.inApplied {
				t.Errorf("Applied says %q", applied)
			}
			alone := documents([]string{tc.own})
			if r := w.predict(alone)[tc.kind+"/own"]; slices.Contains(r.Notes, notes[i]) != tc.stays || r.Opens || w.exitCode(alone) != 0 {
				t.Errorf("the applied spec gives %+v", r)
			}
		})
	}
}

func TestNoteEndsWithItsCause(t *testing.T) {
	w, own := newWorld(t, emulator.Legacy), apiCalling("own", "https://b:1", "")
	base := documents([]string{own, apiCalling("other", "http://b:1", "")})
	w.sync("", base)
	for name, files := range map[string][]string{"Pruned": {own}, "Corrected": {own, apiCalling("other", "https://b:1", "")}} {
		if r := w.predictPruning(base, documents(files))["RestApi/own"]; r.Action != Unchanged || len(r.Notes) > 0 {
			t.Errorf("%s: got %+v", name, r)
		}
	}
}

// --fail-on open fails exactly if the router lets a call of the protected path in.
//
// contract: O7
func TestProtectedPathThatIsOpen(t *testing.T) {
	const (
		key   = "policies: [{name: api-key-auth, version: v1, params: {key: K, in: header}}]"
		admin = `{method: GET, path: "/tenants/{id}/admin/*", ` + key + "}"
	)
	api := func(operations string) string {
		return artifactLine("RestApi", "own", `upstream: {main: {url: "http://b"}}, operations: [`+operations+"]")
	}
	for name, tc := range map[string]struct {
		line string
		open bool
	}{
		"BesideOpen":  {api(admin + ", {method: GET, path: /*}"), true},
		"Prefix":      {api("{match: {method: GET, path: {type: PathPrefix, value: /tenants}}, " + key + "}, {method: GET, path: /*}"), true},
		"Alone":       {api(admin), false},
		"OtherMethod": {api(admin + ", {method: POST, path: /*}"), false},
		"Covered":     {api(admin + ", {method: GET, path: /*}, {method: GET, path: /tenants/*, " + key + "}"), false},
		"Exception":   {api(admin + `, {method: GET, path: "/tenants/{id}/admin/health"}`), false},
		"Denied": {artifactLine("LlmProvider", "own",
			`template: openai, upstream: {url: "http://b"}, accessControl: {mode: allow_all, exceptions: [{path: "/tenants/{id}/*", methods: [GET]}]}`), true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, files := newWorld(t, emulator.Legacy), documents([]string{tc.line})
			before := w.exitCode(files, "--fail-on", "open")
			w.sync("", files)
			after, passes := w.exitCode(files, "--fail-on", "open"), w.Gateway.Call(emulator.Call{Path: "/own/tenants/7/admin/users"}).Status == http.StatusOK
			if passes != tc.open || (before != 0) != tc.open || after != before {
				t.Errorf("the call passes: %t, and diff exits with %d before the apply and %d after it", passes, before, after)
			}
		})
	}
}

func TestUnknownValueGetsNoNote(t *testing.T) {
	results := newWorld(t, emulator.Legacy).predict(documents([]string{
		artifactLine("RestApi", "api", `upstream: {main: {url: "http://${HOST}/v1/", hostRewrite: "${REWRITE}"}}, operations: [{method: GET, path: "/${BASE}/*"}], `+
			`policies: [{name: host-rewrite, version: v1, executionCondition: "${WHEN}"}], resilience: {timeout: 1h, idleTimeout: "${IDLE}"}`),
		artifactLine("LlmProvider", "vendor", `globalPolicies: [{name: jwt-auth, version: v1}], template: openai, upstream: {url: "${URL}/"}, accessControl: {mode: allow_all}, resilience: {timeout: 2m}`),
		artifactLine("LlmProxy", "chat", `globalPolicies: [{name: jwt-auth, version: v1}], provider: {idRef: {name: vendor}}, resilience: {timeout: "${TIMEOUT}"}`),
	}))
	// The slash is wrong whatever the host.
	for name, want := range map[string]string{"RestApi/api": "two slashes", "LlmProvider/vendor": "", "LlmProxy/chat": ""} {
		notes := slices.DeleteFunc(results[name].Notes, func(note string) bool {
			return strings.Contains(note, notReplaced) || strings.HasPrefix(note, "no object at the gateway uses")
		})
		if results[name].Action != Create || len(notes) != min(len(want), 1) || !strings.Contains(fmt.Sprint(notes), want) {
			t.Errorf("%s: want a create with %q, got %s with %q", name, want, results[name].Action, notes)
		}
	}
}
