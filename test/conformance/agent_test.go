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
	"net/http"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// agents skips the test if the gateway lacks the kind.
func (g *gatewayUnderTest) agents(t *testing.T) artifacts {
	t.Helper()
	if !g.since20260924 {
		t.Skip("the gateway has no Agents")
	}
	return artifacts{g, "Agent", "/agents", "agents", "spec.upstream.auth", func(spec obj) {
		spec["upstream"] = obj{"url": "http://backend.example.com"}
		spec["a2a"] = obj{"protocolVersion": "1.0", "operationConfigs": obj{"transports": []any{
			obj{"protocolBinding": "JSONRPC"}, obj{"protocolBinding": "HTTP+JSON", "pathPrefix": "/v1"},
		}}}
	}, http.StatusConflict}
}

func agentChecks() []check {
	return []check{
		{fact: "a gateway either lists agents, or the client finds that it lacks the kind", run: func(t *testing.T, g *gatewayUnderTest) {
			c := g.typed(t, g.admin)
			_, err := gateway.ArtifactsOf[gateway.AgentSpec](c).List(t.Context())
			_, keysErr := c.ListAPIKeys(t.Context(), gateway.APIKeyParent{Kind: gateway.KindAgent, Handle: g.name()})
			if g.do(t, request{method: http.MethodGet, url: "/agents"}).status == http.StatusOK {
				succeeded(t, err)
				failed(t, keysErr, gateway.ReasonMissingDependency, "")
				return
			}
			failed(t, err, gateway.ReasonKindUnsupported, "")
			failed(t, keysErr, gateway.ReasonKindUnsupported, "")
		}},
		{fact: "a POST honours undeployed, responses resolve $version and add no defaults, and a PUT cannot rename", run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.agents(t)
			handle := a.create(t, with("deploymentState", "undeployed"))
			wantEqual(t, "the state", "undeployed", field(g.get(t, a.path+"/"+handle), "status.state"))
			wantEqual(t, "spec", a.doc(handle, with("context", "/"+handle+"/v1.0"))["spec"], a.put(t, handle, with("context", "/"+handle+"/$version"))["spec"])
			g.want(t, http.StatusBadRequest, http.MethodPut, a.path+"/"+handle, a.doc(g.name()))
		}},
		{fact: "an invalid POST or PUT is 400", run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.agents(t)
			handle := a.create(t)
			card := func(public obj) func(obj) {
				return func(spec obj) { spec["a2a"].(obj)["agentCard"] = obj{"public": public} }
			}
			for _, change := range []func(obj){
				with("version", "v1"), with("a2a", nil), card(obj{"mode": "managed"}), card(obj{"mode": "passthrough", "content": obj{"name": "n"}}),
			} {
				g.want(t, http.StatusBadRequest, http.MethodPost, a.path, a.doc(g.name(), change))
				g.want(t, http.StatusBadRequest, http.MethodPut, a.path+"/"+handle, a.doc(handle, change))
			}
		}},
		{fact: "the value of auth is hidden, a PUT without the value keeps it, and a PUT without auth removes it", run: func(t *testing.T, g *gatewayUnderTest) {
			a, hidden := g.agents(t), obj{"type": "api-key", "header": "X-Key"}
			secret, path := g.secret(t, "value")
			handle := a.create(t, withAuth(keyAuth(secretExpression(secret))))
			wantEqual[any](t, "auth", hidden, field(a.put(t, handle, withAuth(hidden)), a.authPath))
			g.want(t, http.StatusOK, http.MethodDelete, path, nil)
			g.refused(t, http.StatusBadRequest, "failed to resolve secret", http.MethodPut, a.path+"/"+handle, a.doc(handle, withAuth(hidden)))
			wantEqual(t, "auth", nil, field(a.put(t, handle), a.authPath))
		}},
		{fact: "a PUT without the value of auth sends the credential to another backend only before 2026.10.0", router: true, run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.agents(t)
			handle := a.create(t, withAuth(keyAuth("former")))
			sent := func() string {
				return g.call(t, emulator.Call{Path: "/" + handle + "/v1/tasks"}).UpstreamHeader.Get("X-Key")
			}
			wantEqual(t, "at first", "former", sent())
			a.put(t, handle, with("upstream", obj{"url": "http://other.example.com"}), withAuth(obj{"type": "api-key", "header": "X-Key"}))
			wantEqual(t, "the other backend gets the credential", !g.is2026100, sent() != "")
		}},
		{fact: "the client reads back every field that it writes", run: func(t *testing.T, g *gatewayUnderTest) {
			roundTrip(t, g.agents(t), specOf[gateway.AgentSpec](t, g, `{`+commonFields+`,`+upstreamFields+`,"a2a":{"protocolVersion":"1.0",
				"operationConfigs":{"transports":[{"protocolBinding":"JSONRPC","pathPrefix":"/rpc"}],"policies":`+policyList+`,
					"operations":[{"name":"GetTask","policies":`+policyList+`,"resilience":{"timeout":"1s"}}]},
				"agentCard":{"public":{"mode":"passthrough","path":"/card","rewriteUrls":false,"policies":`+policyList+`},
					"protected":{"mode":"managed","signing":{"enabled":false},
						"content":{"name":"n","supportedInterfaces":[{"protocolBinding":"JSONRPC","protocolVersion":"1.0","url":"https://ai.example.com/NAME/rpc"}]}}}}}`))
		}},
		{fact: "a key opens the operations in both bindings until it is deleted, and the public card needs none", router: true, run: func(t *testing.T, g *gatewayUnderTest) {
			a, key := g.agents(t), token()
			handle := a.create(t, func(spec obj) {
				field(spec, "a2a.operationConfigs").(obj)["policies"] = []any{obj{"name": "api-key-auth", "version": "v1", "params": obj{"key": "X-Key", "in": "header"}}}
			})
			statuses := func() (all []int) {
				for _, c := range []emulator.Call{{Method: http.MethodPost}, {Path: "/v1/tasks/1"}, {Path: "/.well-known/agent-card.json"}} {
					c.Path, c.Header = "/"+handle+c.Path, http.Header{"X-Key": {key}}
					all = append(all, g.call(t, c).Status)
				}
				return all
			}
			keys := a.path + "/" + handle + "/api-keys"
			g.want(t, http.StatusCreated, http.MethodPost, keys, obj{"name": "one", "apiKey": key})
			wantEqual(t, "with the key", []int{200, 200, 200}, statuses())
			g.want(t, http.StatusOK, http.MethodDelete, keys+"/one", nil)
			wantEqual(t, "after its deletion", []int{401, 401, 200}, statuses())
		}},
	}
}
