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

// graphQLAPIs skips the test if the gateway lacks the kind.
func (g *gatewayUnderTest) graphQLAPIs(t *testing.T) artifacts {
	t.Helper()
	if g.do(t, request{method: http.MethodGet, url: "/graphql-apis"}).status == http.StatusNotFound {
		t.Skip("the gateway has no GraphQL APIs")
	}
	return artifacts{g, "GraphQLApi", "/graphql-apis", "graphqlApis", "", func(spec obj) {
		spec["upstream"] = obj{"main": obj{"url": "http://backend.example.com/graphql"}, "sandbox": obj{"url": "http://trial.example.com/graphql"}}
	}, http.StatusConflict}
}

func graphQLChecks() []check {
	return []check{
		{fact: "a gateway either lists GraphQL APIs, or the client finds that it lacks the kind", run: func(t *testing.T, g *gatewayUnderTest) {
			_, err := gateway.ArtifactsOf[gateway.GraphQLAPISpec](g.typed(t, g.admin)).List(t.Context())
			if g.do(t, request{method: http.MethodGet, url: "/graphql-apis"}).status == http.StatusOK {
				succeeded(t, err)
				return
			}
			failed(t, err, gateway.ReasonKindUnsupported, "")
		}},
		{fact: "a PUT undeploys under a private context, keeps $version, drops a host, and cannot rename", run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.graphQLAPIs(t)
			handle := a.create(t)
			private, undeployed := with("context", "/abcdefghijklmnopqrstuvwxyz.invalid/"+handle+"/$version"), with("deploymentState", "undeployed")
			got := a.put(t, handle, private, undeployed, with("vhost", "example.com"))
			wantEqual(t, "the state", "undeployed", field(got, "status.state"))
			wantEqual(t, "spec", a.doc(handle, private, undeployed)["spec"], got["spec"])
			g.want(t, http.StatusBadRequest, http.MethodPut, a.path+"/"+handle, a.doc(g.name()))
		}},
		{fact: "a bad context, a ref, mtls-auth and a policy's full version are 400", run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.graphQLAPIs(t)
			handle := a.create(t)
			for _, change := range []func(obj){
				with("context", nil), with("context", "/a/"), with("upstream", obj{"main": obj{"ref": "backend"}}),
				with("policies", []any{obj{"name": "mtls-auth"}}), with("policies", []any{obj{"name": "cors", "version": "v1.0.0"}}),
			} {
				g.want(t, http.StatusBadRequest, http.MethodPost, a.path, a.doc(g.name(), change))
				g.want(t, http.StatusBadRequest, http.MethodPut, a.path+"/"+handle, a.doc(handle, change))
			}
		}},
		{fact: "a subscription cannot name a GraphQL API", run: func(t *testing.T, g *gatewayUnderTest) {
			g.want(t, http.StatusNotFound, http.MethodPost, "/subscriptions", obj{"apiId": g.graphQLAPIs(t).create(t), "subscriptionToken": token()})
		}},
		{fact: "the client reads back every field that it writes", run: func(t *testing.T, g *gatewayUnderTest) {
			roundTrip(t, g.graphQLAPIs(t), specOf[gateway.GraphQLAPISpec](t, g, `{"displayName":"NAME","version":"v1","context":"/NAME/$version",
				"upstream":{"main":{"url":"http://a.example.com","hostRewrite":"manual"},"sandbox":{"url":"http://b.example.com"}},
				"policies":`+policyList+`,"subscriptionPlans":["Gold"],"deploymentState":"deployed"}`))
		}},
		{fact: "a key opens POST on exactly the context, for both backends, until it is deleted", emulator: true, run: func(t *testing.T, g *gatewayUnderTest) {
			a, key := g.graphQLAPIs(t), token()
			handle := a.create(t, with("policies", []any{obj{"name": "api-key-auth", "version": "v1", "params": obj{"key": "X-Key", "in": "header"}}}))
			call := func(method, host, below string) emulator.Answer {
				return g.emulator.Call(emulator.Call{Method: method, Host: host, Path: "/" + handle + below, Header: http.Header{"X-Key": {key}}})
			}
			keys := a.path + "/" + handle + "/api-keys"
			g.want(t, http.StatusCreated, http.MethodPost, keys, obj{"name": "one", "apiKey": key})
			wantEqual(t, "the backend", "http://backend.example.com/graphql", call(http.MethodPost, "", "").UpstreamURL)
			wantEqual(t, "the sandbox", "http://trial.example.com/graphql", call(http.MethodPost, "sandbox-a", "").UpstreamURL)
			wantEqual(t, "other calls", []int{404, 404, 404}, []int{call(http.MethodGet, "", "").Status, call(http.MethodOptions, "", "").Status, call(http.MethodPost, "", "/a").Status})
			g.want(t, http.StatusOK, http.MethodDelete, keys+"/one", nil)
			wantEqual(t, "after its deletion", http.StatusUnauthorized, call(http.MethodPost, "", "").Status)
		}},
	}
}
