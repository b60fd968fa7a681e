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

package conformance

import (
	"maps"
	"net/http"
	"strings"
	"testing"
)

// faultPoliciesIn checks each place where a kind has fault policies. Each function sets a list in one place.
func faultPoliciesIn(t *testing.T, a artifacts, places ...func(policies []any) func(obj)) {
	t.Helper()
	// The marker shows how many policies were stored.
	marker := token()
	policy := func(name string) obj {
		return obj{"name": name, "version": "v1", "params": obj{"response": obj{"headers": []any{obj{"name": "X-Fault", "value": marker}}}}}
	}
	stored, unknownPolicy := 0, http.StatusCreated
	if a.g.is2026100 {
		stored, unknownPolicy = 2, http.StatusBadRequest
	}
	for _, set := range places {
		handle := a.create(t, set([]any{policy("set-headers"), policy("set-headers")}))
		count := func() int {
			return strings.Count(a.g.want(t, http.StatusOK, http.MethodGet, a.path+"/"+handle, nil).raw, marker)
		}
		wantEqual(t, a.kind+": stored fault policies", stored, count())
		a.put(t, handle)
		wantEqual(t, a.kind+": fault policies after a PUT without them", 0, count())
		other := a.g.name()
		a.g.tidy(t, a.path+"/"+other)
		a.g.want(t, unknownPolicy, http.MethodPost, a.path, a.doc(other, set([]any{policy("no-such-policy")})))
	}
}

func inSpec(name string) func([]any) func(obj) {
	return func(policies []any) func(obj) { return with(name, policies) }
}

func onPaths(policies []any) func(obj) {
	for _, p := range objects(policies) {
		p["paths"] = []any{obj{"path": "/chat/completions", "methods": []any{"POST"}, "params": p["params"]}}
		delete(p, "params")
	}
	return with("operationFaultPolicies", policies)
}

// newFieldChecks are about the additions since gateway 1.2.0 other than agents, auth policies, mutual TLS and GraphQL.
func newFieldChecks() []check {
	return []check{
		{fact: "fault policies are stored and validated since 2026.10.0, and dropped before", run: func(t *testing.T, g *gatewayUnderTest) {
			apis := artifacts{g: g, kind: "RestApi", path: "/rest-apis", required: func(spec obj) {
				maps.Copy(spec, g.apiDoc(spec["displayName"].(string))["spec"].(obj))
			}}
			faultPoliciesIn(t, apis, inSpec("faultPolicies"), func(policies []any) func(obj) {
				return with("operations", []any{obj{"method": "GET", "path": "/", "faultPolicies": policies}})
			})
			faultPoliciesIn(t, g.mcps(), inSpec("faultPolicies"))
			faultPoliciesIn(t, g.providers(), inSpec("globalFaultPolicies"), onPaths)
			faultPoliciesIn(t, g.proxies(t), inSpec("globalFaultPolicies"), onPaths)
		}},
		{fact: "an agent has fault policies in three places since 2026.10.0", run: func(t *testing.T, g *gatewayUnderTest) {
			set := func(parent, name string, value any) func(obj) {
				return func(spec obj) { field(spec, parent).(obj)[name] = value }
			}
			faultPoliciesIn(t, g.agents(t),
				func(p []any) func(obj) { return set("a2a.operationConfigs", "faultPolicies", p) },
				func(p []any) func(obj) {
					return set("a2a.operationConfigs", "operations", []any{obj{"name": "GetTask", "faultPolicies": p}})
				},
				func(p []any) func(obj) { return set("a2a", "agentCard", obj{"public": obj{"faultPolicies": p}}) },
			)
		}},
		{fact: "a template has fields for prices since 2026.09.24, and 1.2.0 drops them", run: func(t *testing.T, g *gatewayUnderTest) {
			sent := obj{"cacheAccounting": "additive", "promptTokens": obj{"location": "payload", "identifier": "$.a", "fallbackIdentifiers": []any{"$.b"}, "valueMap": obj{"c": ""}}}
			for name := range strings.FieldsSeq("cachedTokens cacheWriteTokens cacheWrite1hTokens reasoningTokens audioInputTokens audioOutputTokens serviceTier") {
				sent[name] = inPayload("$." + name)
			}
			old := obj{"promptTokens": inPayload("$.a")}
			for _, spec := range []obj{sent, old} {
				mapping := maps.Clone(spec)
				mapping["resource"], spec["resourceMappings"] = "/responses", obj{"resources": []any{mapping}}
			}
			sent["providerFields"] = obj{"speed": inPayload("$.speed")}
			_, path := g.template(t, sent)
			want, got := old, g.get(t, path)
			if g.since20260924 {
				want = sent
			}
			for name := range sent {
				wantEqual(t, name, want[name], field(got, "spec."+name))
			}
		}},
		{fact: "an invalid field for prices is 400", run: func(t *testing.T, g *gatewayUnderTest) {
			if !g.since20260924 {
				t.Skip("about gateway 2026.09.24 and later")
			}
			handle, path := g.template(t, nil)
			for name, value := range (obj{
				"cacheAccounting": "both",
				"providerFields":  obj{"": inPayload("$.a")},
				"reasoningTokens": inPayload(""),
				"cachedTokens":    obj{"location": "payload", "identifier": "$.a", "fallbackIdentifiers": []any{""}},
				"serviceTier":     obj{"location": "payload", "identifier": "$.a", "valueMap": obj{"": "a"}},
			}) {
				g.refused(t, http.StatusBadRequest, name, http.MethodPut, path, g.templateDoc(handle, obj{name: value}))
			}
		}},
		{fact: "the route of the gateway's public keys is reserved on every host since 2026.10.0", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, want := g.name(), http.StatusCreated
			if g.is2026100 {
				want = http.StatusBadRequest
			}
			g.tidy(t, "/rest-apis/"+handle)
			g.want(t, want, http.MethodPost, "/rest-apis", g.apiDoc(handle,
				with("vhosts", obj{"main": handle + ".example.com"}), with("context", "/.well-known"), with("operations", []any{obj{"method": "GET", "path": "/jwks"}})))
		}},
	}
}
