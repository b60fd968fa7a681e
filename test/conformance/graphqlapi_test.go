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
	"strings"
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
		{fact: "a write stores undeployed without effect, keeps $version, drops a host, and cannot rename", run: func(t *testing.T, g *gatewayUnderTest) {
			a, undeployed := g.graphQLAPIs(t), with("deploymentState", "undeployed")
			handle := a.create(t, undeployed)
			wantEqual(t, "the state after a POST", "deployed", field(g.get(t, a.path+"/"+handle), "status.state"))
			versioned := with("context", "/"+handle+"/$version")
			got := a.put(t, handle, versioned, undeployed, with("vhost", "example.com"))
			wantEqual(t, "the state after a PUT", "deployed", field(got, "status.state"))
			wantEqual(t, "spec", a.doc(handle, versioned, undeployed)["spec"], got["spec"])
			g.want(t, http.StatusBadRequest, http.MethodPut, a.path+"/"+handle, a.doc(g.name()))
		}},
		{fact: "an API that says undeployed is served, but not after the client's undeploy, and it returns with its keys", router: true, run: graphQLUndeployCheck},
		{fact: "a bad context or version, a ref, mtls-auth and a policy's full version are 400", run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.graphQLAPIs(t)
			handle := a.create(t)
			for _, change := range []func(obj){
				with("context", nil), with("context", "/a/"), with("context", "/"+strings.Repeat("a", 200)), with("version", "latest"),
				with("upstream", obj{"main": obj{"ref": "backend"}}),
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
		{fact: "a key opens POST on exactly the context, for both backends, until it is deleted", router: true, run: func(t *testing.T, g *gatewayUnderTest) {
			a, key := g.graphQLAPIs(t), token()
			handle := a.create(t, with("policies", []any{obj{"name": "api-key-auth", "version": "v1", "params": obj{"key": "X-Key", "in": "header"}}}))
			call := func(method, host, below string) emulator.Answer {
				return g.call(t, emulator.Call{Method: method, Host: host, Path: "/" + handle + below, Header: http.Header{"X-Key": {key}}})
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

func graphQLUndeployCheck(t *testing.T, g *gatewayUnderTest) {
	a, key := g.graphQLAPIs(t), token()
	context := "/" + g.name()
	context += strings.Repeat("a", 200-len(context))
	handle := a.create(t, with("context", context), with("policies", []obj{checksKeys()}), with("deploymentState", "undeployed"))
	g.want(t, http.StatusCreated, http.MethodPost, a.path+"/"+handle+"/api-keys", obj{"name": "one", "apiKey": key})
	query := func(host, path string) emulator.Call {
		return emulator.Call{Method: http.MethodPost, Host: host, Path: path, Header: http.Header{keyHeader: {key}}}
	}
	g.wantCall(t, "a query before the client's undeploy", http.StatusOK, query("", context))

	calls := gateway.ArtifactsOf[gateway.GraphQLAPISpec](g.typed(t, g.admin))
	served, err := calls.Get(t.Context(), handle)
	succeeded(t, err)
	wantEqual(t, "deployed", true, served.Routed().Deployed)
	_, err = calls.Update(t.Context(), handle, served.AsWrite())
	succeeded(t, err)
	stored := g.do(t, request{method: http.MethodGet, url: a.path + "/" + handle})
	g.snapshots.Store(nil)
	storedContext, _ := field(stored.body, "spec.context").(string)
	for _, c := range []emulator.Call{query("", context), query("sandbox-a", context), query("", storedContext), query("sandbox-a", storedContext)} {
		g.wantCall(t, "a query to "+c.Host+c.Path, http.StatusNotFound, c)
	}
	wantEqual(t, "the stored backends", any(obj{"main": obj{"url": "http://undeployed.invalid."}}), field(stored.body, "spec.upstream"))

	parked, err := calls.Get(t.Context(), handle)
	succeeded(t, err)
	wantEqual(t, "deployed", false, parked.Routed().Deployed)
	wantEqual(t, "the spec that the client reads", served.Spec, parked.Spec)

	g.awaitNextMillisecond(t, stored)
	parked.Spec.DeploymentState = gateway.StateDeployed
	_, err = calls.Update(t.Context(), handle, parked.AsWrite())
	succeeded(t, err)
	g.snapshots.Store(nil)
	wantEqual(t, "the backend", "http://backend.example.com/graphql", g.call(t, query("", context)).UpstreamURL)
}
