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

package emulator

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

var kindNames = map[Kind]string{RestAPIs: "RestApi", MCPProxies: "Mcp", LLMProviders: "LlmProvider", LLMProxies: "LlmProxy"}

// send writes an artifact whose spec has these fields, in YAML, beside its name and version.
func send(t *testing.T, g *Gateway, method string, kind Kind, handle, fields string) (int, map[string]any) {
	t.Helper()
	var doc map[string]any
	text := fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {displayName: %[3]s, version: v1.0, %s}}", apiVersion, kindNames[kind], handle, fields)
	if err := fromYAML([]byte(text), &doc); err != nil {
		t.Fatal(err)
	}
	path := "/" + string(kind)
	if method == http.MethodPut {
		path += "/" + handle
	}
	return g.Do(method, path, doc)
}

// apply creates or replaces an artifact.
func apply(t *testing.T, g *Gateway, kind Kind, handle, fields string) {
	t.Helper()
	method := http.MethodPost
	if _, exists := g.Artifact(kind, handle); exists {
		method = http.MethodPut
	}
	if status, body := send(t, g, method, kind, handle, fields); status >= http.StatusBadRequest {
		t.Fatalf("%s %s: %d %v", method, handle, status, body)
	}
}

const (
	keyAuth   = `{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}`
	tokenAuth = `{name: subscription-validation, version: v1}`
	oneRoute  = `upstream: {main: {url: "http://backend"}}, operations: [{method: GET, path: /}]`
	keyedAPI  = `context: /api, policies: [` + keyAuth + `], ` + oneRoute
	vendor    = `template: openai, upstream: {url: "https://vendor/v1", auth: {type: api-key, header: Authorization, value: '{{ secret "vendor" }}'}}`
	openLLM   = vendor + `, accessControl: {mode: allow_all}`
)

func TestCall(t *testing.T) {
	now := time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)
	g := New(Options{Now: func() time.Time { return now }})
	g.AddSecret("vendor", "sk-1")
	apply(t, g, RestAPIs, "books", `context: /books/$version, upstream: {main: {url: "http://books/base"}, sandbox: {ref: test}},
		upstreamDefinitions: [{name: test, basePath: /t, upstreams: [{url: "http://test"}]}],
		operations: [{method: GET, path: "/*"}, {method: GET, path: "/{id}", policies: [`+tokenAuth+`]}, {method: GET, path: /new},
		{match: {method: GET, path: {value: /new}, headers: [{name: Beta, value: "on"}]}, policies: [`+tokenAuth+`]},
		{method: POST, path: /, policies: [{name: subscription-validation, version: v1, params: {subscriptionKeyHeader: Token}}]},
		{method: PUT, path: /, policies: [{name: api-key-auth, version: v1, params: {key: k, in: query}}]},
		{method: PATCH, path: /, policies: [{name: api-key-auth, version: v1, params: {key: K, in: header, issuer: portal}}]}]`)
	apply(t, g, RestAPIs, "hosted", `context: /hosted, vhosts: {main: "a.example; b.example"}, deploymentState: undeployed, `+oneRoute)
	apply(t, g, MCPProxies, "tools", `context: /tools, upstream: {url: "http://tools/rpc", auth: {type: api-key, header: Authorization, value: mcp-key}}`)
	apply(t, g, LLMProviders, "llm", `context: /llm, `+vendor+`, accessControl: {mode: deny_all, exceptions: [{path: /chat, methods: [POST]}]},
		globalPolicies: [{name: api-key-auth, version: v1, params: {key: Authorization, in: header, valuePrefix: Bearer}}]`)
	apply(t, g, LLMProviders, "open", `context: /open, `+vendor+`, accessControl: {mode: allow_all, exceptions: [{path: "/admin/*", methods: ["*"]}]},
		operationPolicies: [{name: api-key-auth, version: v1, paths: [{path: "/paid/*", methods: [GET], params: {key: K, in: header}}]}]`)
	apply(t, g, LLMProviders, "private", `context: /private, vhost: llm.internal, `+openLLM)
	apply(t, g, LLMProxies, "chat", `context: /chat, provider: {id: llm, auth: {type: api-key, header: Authorization, value: llm-key}}, additionalProviders: [{id: open, as: other}, {id: private}]`)
	apply(t, g, LLMProxies, "keyless", `context: /keyless, provider: {id: llm}`)
	apply(t, g, LLMProxies, "inside", `context: /inside, provider: {id: private}`)
	g.AddSubscription(Subscription{APIHandle: "books"}, "token")
	g.AddAPIKey("/llm-providers/llm", "proxy", "llm-key")
	g.AddAPIKey("/rest-apis/books", "plain", "books-key")
	g.Do(http.MethodPost, "/rest-apis/books/api-keys", keyRequest{Name: "portal", APIKey: "portal-key", Issuer: "portal"})
	g.Do(http.MethodPost, "/rest-apis/books/api-keys", keyRequest{Name: "short", APIKey: "short-key", ExpiresAt: ptr(now.Add(time.Hour))})
	now = now.Add(2 * time.Hour)

	with := func(name, value string) http.Header { return http.Header{name: {value}} }
	// want is the status, the upstream's URL and its Authorization header.
	cases := map[string]struct {
		reason string
		args   Call
		want   string
	}{
		"Wildcard":      {"The upstream's path takes the place of the context.", Call{Path: "/books/v1.0/a/b?c=d"}, "200 http://books/base/a/b?c=d"},
		"Parameter":     {"A parameter goes before a wildcard.", Call{Path: "/books/v1.0/7"}, "403"},
		"Literal":       {"A literal segment goes before a parameter.", Call{Path: "/books/v1.0/new"}, "200 http://books/base/new"},
		"HeaderMatch":   {"A header selects another operation.", Call{Path: "/books/v1.0/new", Header: with("beta", "on")}, "403"},
		"Token":         {"An ACTIVE subscription's token passes.", Call{Path: "/books/v1.0/7", Header: with("Subscription-Key", "token")}, "200 http://books/base/7"},
		"TokenHeader":   {"The policy may name the header.", Call{Method: "POST", Path: "/books/v1.0", Header: with("Token", "token")}, "200 http://books/base/"},
		"Method":        {"A route has one method.", Call{Method: "DELETE", Path: "/books/v1.0"}, "404"},
		"Sandbox":       {"The sandbox has its own host, on any port.", Call{Host: "sandbox-1:8080", Path: "/books/v1.0/new"}, "200 http://test/t/new"},
		"KeyInQuery":    {"A key may be in the query.", Call{Method: "PUT", Path: "/books/v1.0?k=books-key"}, "200 http://books/base/?k=books-key"},
		"ExpiredKey":    {"A key ends at its expiry.", Call{Method: "PUT", Path: "/books/v1.0?k=short-key"}, "401"},
		"ForeignKey":    {"A key opens only its parent.", Call{Method: "PUT", Path: "/books/v1.0?k=llm-key"}, "401"},
		"Issuer":        {"The policy may require an issuer.", Call{Method: "PATCH", Path: "/books/v1.0", Header: with("K", "portal-key")}, "200 http://books/base/"},
		"OtherIssuer":   {"A key of no issuer is refused then.", Call{Method: "PATCH", Path: "/books/v1.0", Header: with("K", "books-key")}, "401"},
		"Vhost":         {"A POST deploys, under each of the hosts.", Call{Host: "B.example", Path: "/hosted"}, "200 http://backend/"},
		"OtherHost":     {"An API with hosts is under no other.", Call{Path: "/hosted"}, "404"},
		"HostHides":     {"A virtual host hides the routes of the default one.", Call{Host: "a.example", Path: "/books/v1.0/new"}, "404"},
		"Mcp":           {"The path /mcp leads to the upstream's URL itself.", Call{Method: "POST", Path: "/tools/mcp"}, "200 http://tools/rpc mcp-key"},
		"LLMKey":        {"The vendor's key replaces the caller's.", Call{Method: "POST", Path: "/llm/chat", Header: with("Authorization", "Bearer llm-key")}, "200 https://vendor/v1/chat sk-1"},
		"DenyAll":       {"Only the exceptions have routes.", Call{Path: "/llm/models", Header: with("Authorization", "Bearer llm-key")}, "404"},
		"AllowAll":      {"Every path has a route.", Call{Path: "/open/models"}, "200 https://vendor/v1/models sk-1"},
		"Denied":        {"An exception is answered by the router.", Call{Path: "/open/admin/keys"}, "404"},
		"PathPolicy":    {"A policy covers its paths.", Call{Path: "/open/paid/x"}, "401"},
		"Proxy":         {"A proxy sends its key, with the provider's prefix.", Call{Method: "POST", Path: "/chat/chat"}, "200 https://vendor/v1/chat sk-1"},
		"ProxyNoKey":    {"The provider's policies apply to a proxy.", Call{Method: "POST", Path: "/keyless/chat"}, "401"},
		"ProviderVhost": {"A proxy sets the default provider's host.", Call{Path: "/inside/models"}, "200 https://vendor/v1/models sk-1"},
		"Additional":    {"A policy may select another provider.", Call{Path: "/chat/models", Provider: "other"}, "200 https://vendor/v1/models sk-1"},
		"Unreachable":   {"An additional provider's host is not set.", Call{Path: "/chat/models", Provider: "private"}, "404"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, summary(g.Call(tc.args))); diff != "" {
				t.Errorf("\n%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

func summary(a Answer) string {
	return strings.TrimSpace(fmt.Sprint(a.Status, " ", a.UpstreamURL, " ", a.UpstreamHeader.Get("Authorization")))
}

func TestUndeployedTwinTakesTurns(t *testing.T) {
	for writes := 1; writes <= 4; writes++ {
		g := New(Options{})
		for range 2 {
			apply(t, g, RestAPIs, "old", "context: /api, deploymentState: undeployed, "+oneRoute)
		}
		apply(t, g, RestAPIs, "live", keyedAPI)
		got := map[string]int{}
		for range 4 {
			for range writes {
				apply(t, g, RestAPIs, "unrelated", "context: /other, "+oneRoute)
			}
			a := g.Call(Call{Path: "/api"})
			got[a.Handle+" with the chain of "+a.ChainHandle] = a.Status
		}
		want := map[string]int{"live with the chain of live": http.StatusUnauthorized, "live with the chain of old": http.StatusOK}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("a call after every %d writes: -want, +got:\n%s", writes, diff)
		}
	}
}

func TestRestartRendersSecretsOfRefusedEdit(t *testing.T) {
	g := New(Options{})
	g.AddSecret("vendor", "sk-1")
	apply(t, g, LLMProviders, "llm", openLLM)
	g.Do(http.MethodPut, "/secrets/vendor", secretDoc{Kind: "Secret", Metadata: metadata{Name: "vendor"}, Spec: secretSpec{DisplayName: "vendor", Value: "sk-2"}})
	status, body := send(t, g, http.MethodPut, LLMProviders, "llm", openLLM+", globalPolicies: [{name: basic-ratelimit, version: v9}]")
	if status != http.StatusBadRequest || !strings.Contains(fmt.Sprint(body), "major version 'v9' not found") {
		t.Fatalf("want the edit refused, got %d %v", status, body)
	}
	before := summary(g.Call(Call{Path: "/models"}))
	g.Restart()
	got := []string{before, summary(g.Call(Call{Path: "/models"}))}
	if diff := cmp.Diff([]string{"200 https://vendor/v1/models sk-1", "200 https://vendor/v1/models sk-2"}, got); diff != "" {
		t.Errorf("before and after the restart: -want, +got:\n%s", diff)
	}
}

func TestProxyThatCallsItself(t *testing.T) {
	g := New(Options{})
	g.AddSecret("vendor", "sk-1")
	for range 2 {
		apply(t, g, LLMProviders, "llm", openLLM+", deploymentState: undeployed")
	}
	apply(t, g, LLMProxies, "proxy", "provider: {id: llm}")
	if got := g.Call(Call{Path: "/chat"}).Status; got != http.StatusLoopDetected {
		t.Errorf("want 508, got %d", got)
	}
}

func TestRouterAnswersWithoutSecrets(t *testing.T) {
	g := New(Options{})
	g.AddSecret("vendor", "sk-1")
	apply(t, g, LLMProviders, "llm", "context: /llm, "+openLLM+", globalPolicies: [{name: api-key-auth, version: v1, params: {key: k, in: query}}]")
	g.AddAPIKey("/llm-providers/llm", "app", "app-key")
	for path, want := range map[string]string{
		"/llm/models?k=app-key": `200 {"api":"llm","method":"GET","path":"/llm/models"}`,
		"/llm/models":           `401 {"error":"Unauthorized"}`,
		"/other":                `404 {"error":"Not Found"}`,
	} {
		w := httptest.NewRecorder()
		g.Router().ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil))
		if got := strings.TrimSpace(fmt.Sprint(w.Code, " ", w.Body)); got != want {
			t.Errorf("%s: want %s, got %s", path, want, got)
		}
	}
}
