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
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: G7
func TestFailOnOpen(t *testing.T) {
	const (
		key      = "policies: [{name: api-key-auth, version: v1}]"
		backend  = `{url: "http://backend.example.com"}`
		health   = "{method: GET, path: /health}"
		remove   = `{method: DELETE, path: "/items/{id}"}`
		guarded  = `{method: DELETE, path: "/items/{id}", ` + key + "}"
		anything = `{method: GET, path: "/*"}`
	)
	type object struct {
		kind   gateway.Kind
		fields string
	}
	api := func(more string, operations ...string) object {
		return object{gateway.KindRestAPI, "upstream: {main: " + backend + "}, operations: [" + strings.Join(operations, ", ") + "], " + more}
	}
	get := func(path, more string) string { return fmt.Sprintf("{method: GET, path: %q, %s}", path, more) }
	match := func(path, headers, more string) string {
		return fmt.Sprintf("{match: {method: GET, path: {value: %q}, headers: [%s]}, %s}", path, headers, more)
	}
	when := func(condition string) string {
		return "policies: [{name: jwt-auth, version: v1, executionCondition: " + condition + "}]"
	}
	provider := func(access, more string) object {
		return object{gateway.KindLLMProvider, "template: openai, upstream: " + backend + ", accessControl: {" + access + "}, " + more}
	}
	proxy := func(more string) object { return object{gateway.KindLLMProxy, "provider: {id: vendor}, " + more} }
	keyOn := func(path, methods string) string {
		return fmt.Sprintf("operationPolicies: [{name: api-key-auth, version: v1, paths: [{path: %q, methods: [%s]}]}]", path, methods)
	}
	mcp := func(more string) object { return object{gateway.KindMCP, "upstream: " + backend + ", " + more} }
	agent := func(configs, card string) object {
		return object{gateway.KindAgent, "upstream: " + backend + `, a2a: {protocolVersion: "1.0", agentCard: {public: {` + card +
			"}}, operationConfigs: {transports: [{protocolBinding: JSONRPC}], " + configs + "}}"}
	}
	const models, chat = "{path: /models, methods: [GET]}", "{path: /chat, methods: [POST]}"

	gw := startGateway(t, emulator.Options{Version: emulator.Version20260924})
	gw.AddLLMProvider("vendor", "openai")
	for name, tc := range map[string]struct {
		before, after object
		// opened is the list in the note, or "" if the update opens nothing.
		opened string
	}{
		"OperationLosesItsPolicy": {api("", health, guarded), api("", health, remove), "DELETE /items/{id}"},
		"APILosesItsPolicy":       {api(key, health, remove), api("", health, guarded), "GET /health"},
		"PolicyMovesToOperations": {api(key, remove), api("", guarded), ""},
		"OneOpensAndOneCloses":    {api("", health, guarded), api("", get("/health", key), remove), "DELETE /items/{id}"},
		"AnotherPolicy":           {api(key, health), api("policies: [{name: subscription-validation, version: v1}]", health), ""},
		"NewOpenOperation":        {api("", health, guarded), api("", health, guarded, get("/items", "")), "GET /items"},
		"NewGuardedOperation":     {api("", health, guarded), api("", health, guarded, get("/items", key)), ""},
		"PublicAPIGrows":          {api("", health), api("", health, remove), ""},
		"GuardedOperationGoes":    {api("", health, guarded), api("", health), ""},
		"RenamedParameter":        {api("", get("/a/{id}.json", ""), guarded), api("", get("/a/{name}.json", ""), guarded), ""},
		"AnotherHost":             {api("", health, guarded), api("vhosts: {main: a.example.org}", health, guarded), ""},
		"AnotherForm":             {api("", match("/health", "", ""), guarded), api("", health, guarded), ""},
		"FallsToAWildcard":        {api("", anything, get("/admin", key)), api("", anything), "GET /admin"},
		"TrailingSlashFalls":      {api("", anything, get("/admin", key)), api("", anything, match("/admin", "", key)), "GET /admin"},
		"FallsWhereTwoCross":      {api("", get("/a/{x}", key), get("/{y}/b", "")), api("", get("/{y}/b", "")), "GET /a/{x}"},
		"CarvedOutOfAGuardedOne":  {api("", anything, get("/a/{id}", key)), api("", anything, get("/a/{id}", key), get("/a/new", "")), "GET /a/new"},
		"CarvedOutOfAnOpenOne":    {api("", anything, guarded), api("", anything, guarded, health), ""},
		"HeaderBypassesThePolicy": {api("", health, get("/a", key)), api("", health, get("/a", key), match("/a", "{name: X-V, value: b}", "")), "GET /a"},
		"HeaderMatchIsDropped":    {api("", health, match("/health", "{name: X-V, value: b}", key)), api("", health), "GET /health"},
		"LastDuplicateCounts":     {api("", remove, guarded), api("", guarded, remove), "DELETE /items/{id}"},
		"ConditionIsAdded":        {api(key, health), api(when("a"), health), "GET /health"},
		"ConditionChanges":        {api(when("a"), health), api(when("b"), health), "GET /health"},
		"ConditionalPolicyGoes":   {api(when("a"), health), api("", health), "GET /health"},
		"ConditionStays":          {api(when("a"), health), api(when("a"), health, remove), ""},
		"ConditionGoes":           {api(when("a"), health), api(key, health), ""},
		"Deployed":                {api("deploymentState: undeployed", health, guarded), api("", health, guarded), "GET /health"},
		"Undeployed":              {api(key, health), api("deploymentState: undeployed", health), ""},

		"ProviderPathLosesItsPolicy": {provider("mode: allow_all", keyOn("/chat", "POST")), provider("mode: allow_all", ""), "POST /chat"},
		"ProviderPolicyNarrows":      {provider("mode: allow_all", keyOn("/chat/*", "GET, POST")), provider("mode: allow_all", keyOn("/chat/*", "POST")), "GET /chat/*"},
		"ProviderPolicyWidens":       {provider("mode: allow_all", keyOn("/chat", "POST")), provider("mode: allow_all", keyOn("/*", "POST")), ""},
		"DenialGoes":                 {provider("mode: allow_all, exceptions: ["+models+"]", ""), provider("mode: allow_all", ""), "GET /models"},
		"DenialComes":                {provider("mode: allow_all", ""), provider("mode: allow_all, exceptions: ["+models+"]", ""), ""},
		"AllowlistGrows":             {provider("mode: deny_all, exceptions: ["+models+"]", ""), provider("mode: deny_all, exceptions: ["+models+", "+chat+"]", ""), "POST /chat"},
		"GuardedAllowlistGoes":       {provider("mode: deny_all", keyOn("/*", `"*"`)), provider("mode: allow_all", keyOn("/*", `"*"`)), ""},
		"ProxyPathLosesItsPolicy":    {proxy(keyOn("/chat", "POST")), proxy(""), "POST /chat"},
		"McpWithoutACredential":      {mcp("policies: [{name: mcp-auth, version: v1}]"), mcp(""), "DELETE /mcp, GET /.well-known/oauth-protected-resource, GET /mcp, POST /mcp"},
		"AgentOperation":             {agent("operations: [{name: CancelTask, "+key+"}]", ""), agent("", ""), "CancelTask"},
		"AgentCardLosesItsPolicy":    {agent(key, key), agent(key, ""), "the public card"},
		"AgentCardMoves":             {agent(key, ""), agent(key, "path: /card"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			handle, kind := strings.ToLower(name), tc.before.kind
			spec := func(o object) string {
				return fmt.Sprintf("{displayName: %s, version: v1.0, context: /%[1]s, %s}", handle, o.fields)
			}
			for doc, err := range input.Parse(name, fmt.Sprintf("{apiVersion: gateway.api-platform.wso2.com/v1, kind: %s, metadata: {name: %s}, spec: %s}", kind, handle, spec(tc.before))) {
				if err != nil {
					t.Fatal(err)
				}
				// Only a PUT undeploys.
				gw.Do(http.MethodPost, "/"+kind.ArtifactPath(), doc.Object())
				if status, answer := gw.Do(http.MethodPut, "/"+kind.ArtifactPath()+"/"+handle, doc.Object()); status != http.StatusOK {
					t.Fatal(status, answer)
				}
			}
			manifest := resourceYAML(string(kind), "a", handle, "forProvider: "+spec(tc.after))
			got := clitest.Run[Command](t, clitest.Options{Stdin: manifest}, "-f", "-", "--endpoint", gw.URL(), "--fail-on", "open")
			_, note, _ := strings.Cut(got.Stdout, "OPEN TO EVERYBODY")
			note, _, _ = strings.Cut(note, "\n")
			if !strings.Contains(got.Stdout, "default/a: update") || got.Code != min(len(tc.opened), 1) ||
				(note == "") != (tc.opened == "") || note != "" && !strings.HasSuffix(note, ": "+tc.opened) {
				t.Errorf("want %q opened, got %+v", tc.opened, got)
			}
		})
	}
}

// An update opens an API if the router then lets a call in that it checked, and only if it lets a new one in.
//
// contract: G7
func TestOpenedAgreesWithTheRouter(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	gw.AddAPI("api")
	var calls []emulator.Call
	for _, path := range strings.Fields("/api /api/ /api/a /api/a/ /api/b /api/z /api/z.x /api/a/b /api/a/b/ /api/a/z /api/z/b /api/z/z /api/a/z/z /api/z/z/z") {
		calls = append(calls, emulator.Call{Path: path}, emulator.Call{Path: path, Header: http.Header{"X-V": {"1"}}})
	}
	operation := rapid.Custom(func(t *rapid.T) (o gateway.Operation) {
		path := rapid.SampledFrom(strings.Fields("/ /* /a /a/ /a/* /a/b /{p} /{p}.x /a/{p} /{p}/b /{p}/{q}")).Draw(t, "path")
		o.Match = &gateway.OperationMatch{Method: "GET", Path: gateway.PathMatch{Value: path, Type: rapid.SampledFrom([]string{"PathPrefix", "Exact"}).Draw(t, "type")}}
		if rapid.IntRange(0, 3).Draw(t, "header") == 3 {
			o.Match.Headers = []gateway.HeaderMatch{{Name: "X-V", Value: "1"}}
		}
		if rapid.Bool().Draw(t, "guarded") {
			o.Policies = []gateway.Policy{{Name: "api-key-auth", Version: "v1"}}
		}
		return o
	})
	deploy := func(t *rapid.T, operations []gateway.Operation) (spec gateway.RestAPISpec, statuses []int) {
		spec = gateway.RestAPISpec{DisplayName: "api", Version: "v1.0", Context: "/api", Operations: operations}
		spec.Upstream.Main.URL = "http://backend.example.com"
		doc := gateway.RestAPI{APIVersion: "gateway.api-platform.wso2.com/v1", Kind: "RestApi", Metadata: gateway.Metadata{Name: "api"}, Spec: spec}
		if status, answer := gw.Do(http.MethodPut, "/rest-apis/api", doc); status != http.StatusOK {
			t.Fatal(status, answer)
		}
		for _, c := range calls {
			statuses = append(statuses, gw.Call(c).Status)
		}
		return spec, statuses
	}
	rapid.Check(t, func(t *rapid.T) {
		operations := rapid.SliceOfN(operation, 2, 6).Draw(t, "operations")
		before, was := deploy(t, operations[:rapid.IntRange(1, len(operations)).Draw(t, "end of before")])
		after, is := deploy(t, operations[rapid.IntRange(0, len(operations)-1).Draw(t, "start of after"):])
		opened, letsIn := translate.Opened(before, after), false
		for i, c := range calls {
			letsIn = letsIn || is[i] == http.StatusOK && was[i] != http.StatusOK
			if is[i] == http.StatusOK && was[i] == http.StatusUnauthorized && len(opened) == 0 {
				t.Fatalf("%s %v needs no key any more, and nothing is opened", c.Path, c.Header)
			}
		}
		if len(opened) > 0 && !letsIn {
			t.Fatalf("%v is opened, and no further call gets in", opened)
		}
	})
}
