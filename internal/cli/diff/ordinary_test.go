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
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// The commits in this file are ordinary ones, which the gate of the example workflow must judge correctly.

// contract: G1
func TestVariableInSecret(t *testing.T) {
	w := newLiveWorld(t, emulator.InPlace)
	for want, values := range map[Action][]string{
		Unknown: {"${KEY}", "$KEY", "$OPENAI_API_KEY", "Bearer $KEY_2\n", "$(KEY)", "{{ .Values.key }}", "${{ secrets.KEY }}", "<path:kv#key>", "ENC[PKCS7,abc]"},
		Refused: {"<no value>", "<nil>", "%!s(<nil>)", "null", "undefined", "Bearer "},
		Update:  {"$ECRET1", "a$KEY"},
	} {
		for _, value := range values {
			secret := strings.Replace(liveSecret, "SECRET-2", fmt.Sprintf("%q", value), 1)
			if r := w.predict(secret)["Mcp/tools"]; r.Action != want {
				t.Errorf("%q: want %s, got %+v", value, want, r)
			}
			if got := outcomes(w.predictPruning(secret, secret)); want == Unknown && len(got) > 0 {
				t.Errorf("%q is in the base too, and gives %v", value, got)
			}
		}
	}
}

// contract: O8
func TestBesideCatchAll(t *testing.T) {
	type lines = []string
	at := func(backend, line string) string { return strings.Replace(line, "http://b", backend, 1) }
	sandbox := func(backend, line string) string {
		return strings.Replace(line, "{main:", "{sandbox: {url: '"+backend+"'}, main:", 1)
	}
	api := apiAt("root", "/", checkedGet("/*"))
	provider := strings.Replace(artifactLine("LlmProvider", "root", vendor+"accessControl: {mode: allow_all}, globalPolicies: "+checksKey), "context: /root, ", "", 1)
	model := artifactLine("LlmProvider", "model", "template: openai, upstream: {url: 'http://vendor'}, accessControl: {mode: allow_all}")
	proxy := strings.Replace(artifactLine("LlmProxy", "root", "provider: {id: model}, globalPolicies: "+checksKey), "context: /root, ", "", 1)
	health, wide, admin := apiAt("own", "/own", openGet("/health")), apiAt("own", "/own", openGet("/*")), apiAt("admin", "/own/admin", checkedGet("/*"))
	for name, tc := range map[string]struct {
		before, after lines
		opens         bool
	}{
		"API":               {lines{api}, lines{api, at("http://c", health)}, false},
		"LlmProvider":       {lines{provider}, lines{provider, at("http://c", health)}, false},
		"LlmProxy":          {lines{model, proxy}, lines{model, proxy, at("http://c", health)}, false},
		"VendorOfLlmProxy":  {lines{model, proxy}, lines{model, proxy, at("http://vendor", health)}, true},
		"UnknownContext":    {lines{api}, lines{api, strings.Replace(at("http://c", health), "/own", "/${ENV}", 1)}, false},
		"SameBackend":       {lines{api}, lines{api, health}, true},
		"OwnSandbox":        {lines{api}, lines{api, sandbox("http://d", at("http://c", health))}, false},
		"BackendAsSandbox":  {lines{api}, lines{api, sandbox("http://b", at("http://c", health))}, true},
		"SandboxAsBackend":  {lines{sandbox("http://c", api)}, lines{sandbox("http://c", api), at("http://c", health)}, true},
		"BelowTheRoot":      {lines{apiAt("root", "/", checkedGet("/own/*"))}, lines{apiAt("root", "/", checkedGet("/own/*")), at("http://c", health)}, true},
		"AlsoFromPrunedAPI": {lines{api, at("http://c", admin)}, lines{api, at("http://c", wide)}, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Legacy)
			w.sync("", documents(tc.before))
			own := w.predictPruning(documents(tc.before), documents(tc.after))["RestApi/own"]
			if noted := strings.Contains(fmt.Sprint(own.Notes), "GET /"); own.Action != Create || own.Opens != tc.opens || noted == (name == "UnknownContext") {
				t.Errorf("got %+v", own)
			}
		})
	}
}

// contract: G5
func TestRequestForModelPlan(t *testing.T) {
	const namespaces = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: platform}}\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {api-consumer: 'true'}}}\n"
	offer := slices.Concat(comparedObjects(t, namespaces), readExample(t, "access/models/1-provider.yaml"), readExample(t, "access/models/2-product.yaml"))
	access := readExample(t, "access/models/3-access.yaml")
	all, w := asFile(slices.Concat(offer, access)), newWorld(t, emulator.InPlace)
	want := func(step, files string, action Action, reason string) {
		t.Helper()
		if r := w.predict(files)["APIAccess/assistant"]; r.Action != action || r.Reason != reason {
			t.Errorf("%s: got %+v", step, r)
		}
	}
	want("with a new product", all, Create, grant.ReasonApprovalPending)
	w.deployExample(offer)
	want("alone", asFile(access), Create, grant.ReasonApprovalPending)
	w.deployExample(access)
	want("while it waits", all, Unchanged, "")
	want("with its approval", strings.Replace(all, `"llm":`, `"approvals":[{"namespace":"shop","name":"assistant","plan":"trial"}],"llm":`, 1), Update, "")
}

// contract: G1
func TestTypoBesideVariable(t *testing.T) {
	const variable = "writeConnectionSecretToRef: {name: '${ENV}-own'}, "
	key := func(fields string) string {
		return resourceYAML("ApiKey", "own", "", variable+"forProvider: {"+fields+"}")
	}
	artifact := func(kind, fields string) string {
		return documents([]string{artifactLine(kind, "own", fields+", deploymentState: '${STATE}'")})
	}
	mcp := func(auth string) string {
		return artifact("Mcp", "upstream: {url: 'http://b', auth: {header: K, "+auth+"}}")
	}
	w := newLiveWorld(t, emulator.InPlace)
	for template, tc := range map[string]struct{ kind, reason string }{
		key("parent: {kind: RestApi, idRef: {name: NAME}}"):                                                                 {"ApiKey", string(v1alpha1.ReasonParentMissing)},
		key("parent: {kind: RestApi, id: NAME}"):                                                                            {"ApiKey", string(v1alpha1.ReasonParentMissing)},
		key("parent: {kind: RestApi, id: books}, apiKeySecretRef: {name: NAME}"):                                            {"ApiKey", string(v1alpha1.ReasonTokenSecretMissing)},
		resourceYAML("Subscription", "own", "", variable+"forProvider: {apiId: NAME}"):                                      {"Subscription", string(v1alpha1.ReasonAPIMissing)},
		mcp("valueSecretRef: {name: NAME, key: vendor}"):                                                                    {"Mcp", string(v1alpha1.ReasonValueSecretMissing)},
		mcp("valueSecretRef: {name: values, key: NAME}"):                                                                    {"Mcp", string(v1alpha1.ReasonValueSecretMissing)},
		mcp("valueManagedSecretRef: {name: NAME}"):                                                                          {"Mcp", string(v1alpha1.ReasonSecretMissing)},
		artifact("LlmProxy", "provider: {idRef: {name: NAME}}"):                                                             {"LlmProxy", string(v1alpha1.ReasonProviderMissing)},
		artifact("LlmProvider", "templateRef: {name: NAME}, upstream: {url: 'http://b'}, accessControl: {mode: allow_all}"): {"LlmProvider", string(v1alpha1.ReasonTemplateMissing)},
	} {
		typo := w.predict(strings.Replace(template, "NAME", "typo", 1))[tc.kind+"/own"]
		if typo.Action != Refused || typo.Reason != tc.reason || !strings.Contains(fmt.Sprint(typo.Notes), "typo") {
			t.Errorf("want %s for a typo in %sgot %+v", tc.reason, template, typo)
		}
		if unknown := w.predict(strings.Replace(template, "NAME", "'${NAME}'", 1))[tc.kind+"/own"]; unknown.Action != Unknown {
			t.Errorf("want no refusal for a variable in %sgot %+v", template, unknown)
		}
	}
}

// contract: G1
func TestVariableInTimeout(t *testing.T) {
	w := newWorld(t, emulator.Legacy)
	for timeout, noted := range map[string]bool{"${TIMEOUT:=30}s": false, "600s": true} {
		resilience := "resilience: {timeout: '" + timeout + "'}"
		results := w.predict(documents([]string{
			withField(apiAt("api", "/api", openGet("/")), resilience),
			apiAt("operation", "/operation", "{method: GET, path: /, "+resilience+"}"),
			artifactLine("LlmProvider", "vendor", vendor+"accessControl: {mode: allow_all}, "+resilience),
			artifactLine("LlmProxy", "proxy", "provider: {idRef: {name: vendor}}"),
		}))
		for name, r := range results {
			if r.Action != Create || strings.Contains(fmt.Sprint(r.Notes), "idleTimeout") != noted {
				t.Errorf("%s with %s: got %+v", name, timeout, r)
			}
		}
	}
}
