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

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func mcpChecks() []check {
	return append(artifactChecks(func(_ *testing.T, g *gatewayUnderTest) artifacts { return g.mcps() }), []check{
		{fact: "an invalid POST lists its errors, and an invalid PUT is 404", run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.mcps()
			handle, other := a.create(t), a.create(t)
			for text, change := range map[string]func(obj){
				"spec.displayName":          with("displayName", "a/b"),
				"spec.version":              with("version", "one"),
				"spec.specVersion":          with("specVersion", "latest"),
				"spec.vhost":                with("context", nil),
				"spec.upstream.auth.header": withAuth(obj{"type": "api-key"}),
				"spec.policies[0].version":  with("policies", []any{obj{"name": "no-such-policy", "version": "v1"}}),
			} {
				g.refused(t, http.StatusBadRequest, "1. "+text, http.MethodPost, a.path, a.doc(g.name(), change))
				g.refused(t, http.StatusNotFound, "not found", http.MethodPut, a.path+"/"+handle, a.doc(handle, change))
			}
			g.refused(t, http.StatusNotFound, "not found", http.MethodPut, a.path+"/"+handle, a.doc(handle, with("displayName", other)))
		}},
		{fact: "auth of the type none with a header and a value replaces the credential", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			secret, path := g.secret(t, "value")
			a := g.mcps()
			handle := a.create(t, withAuth(keyAuth(secretExpression(secret))))
			a.put(t, handle, withAuth(obj{"type": "none", "header": "X-None", "value": "true"}))
			g.want(t, http.StatusOK, http.MethodDelete, path, nil)
			wantEqual[any](t, "auth", obj{"type": "none", "header": "X-None"}, field(a.put(t, handle), a.authPath))
		}},
		{fact: "an expression in a secret's value is not evaluated", run: func(t *testing.T, g *gatewayUnderTest) {
			secret, _ := g.secret(t, "{{ nosuch }}")
			g.mcps().create(t, withAuth(keyAuth(secretExpression(secret))))
		}},
		{fact: "the client reads back every field that it writes", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			const item = `"name":"n","title":"t","description":"d"`
			roundTrip(t, g.mcps(), specOf[gateway.MCPSpec](t, g, `{`+commonFields+`,`+upstreamFields+`,"specVersion":"2025-11-25","policies":`+policyList+`,
				"tools":[{`+item+`,"inputSchema":"{}","outputSchema":"{}"}],"resources":[{`+item+`,"uri":"file:///a","mimeType":"a/b","size":0}],
				"prompts":[{`+item+`,"arguments":[{`+item+`,"required":false}]}]}`))
		}},
		{fact: "a handle leads a subscription to the REST API, or else, since 2.0.0-alpha, to the MCP proxy", since120: true, run: subscriptionsToMCP},
		{fact: "the client does not take the 404 of an invalid PUT for absence", run: func(t *testing.T, g *gatewayUnderTest) {
			_, err := g.typed(t, g.admin).MCPs().Update(t.Context(), g.mcps().create(t), gateway.MCPWrite{})
			failed(t, err, gateway.ReasonInvalid, "")
		}},
	}...)
}

func subscriptionsToMCP(t *testing.T, g *gatewayUnderTest) {
	a := g.mcps()
	handle := a.create(t, with("subscriptionPlans", []string{"Offered"}))
	stored := field(g.want(t, http.StatusOK, http.MethodGet, a.path+"/"+handle, nil).body, "spec.subscriptionPlans")
	body := obj{"apiId": handle, "subscriptionToken": g.name()}
	if !g.since200 {
		wantEqual(t, "subscriptionPlans", nil, stored)
		g.refused(t, http.StatusNotFound, "RestAPI with identifier", http.MethodPost, "/subscriptions", body)
		return
	}
	wantEqual[any](t, "subscriptionPlans", []any{"Offered"}, stored)
	g.refused(t, http.StatusBadRequest, "not enabled for this API or MCP proxy", http.MethodPost, "/subscriptions",
		obj{"apiId": handle, "subscriptionToken": g.name(), "subscriptionPlanId": g.plan(t)["id"]})
	created := g.want(t, http.StatusCreated, http.MethodPost, "/subscriptions", body).body
	internalID, _ := created["apiId"].(string)
	id, _ := created["id"].(string)
	wantEqual(t, "subscriptions by handle", 1, len(g.subscriptions(t, "?apiId="+handle)))

	g.createAPI(t, g.apiDoc(handle, with("context", "/"+g.name())))
	wantEqual(t, "subscriptions by a handle that a REST API has too", 0, len(g.subscriptions(t, "?apiId="+handle)))
	wantEqual(t, "subscriptions by internal ID", 1, len(g.subscriptions(t, "?apiId="+internalID)))

	g.want(t, http.StatusOK, http.MethodDelete, a.path+"/"+handle, nil)
	g.want(t, http.StatusNotFound, http.MethodGet, "/subscriptions/"+id, nil)
}
