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
)

func oauth2Auth(clientSecret string) obj {
	return obj{"type": "oauth2", "policyParams": obj{"tokenEndpoint": "https://login.example.com/token", "clientId": "gateway", "clientSecret": clientSecret}}
}

// forEachAuth runs a check for each kind with an auth, on gateways that have auth policies or on the others.
func forEachAuth(withPolicies bool, check func(t *testing.T, g *gatewayUnderTest, a artifacts)) func(*testing.T, *gatewayUnderTest) {
	return func(t *testing.T, g *gatewayUnderTest) {
		if g.since20260924 != withPolicies {
			t.Skipf("the gateway has auth policies: %t", g.since20260924)
		}
		for _, a := range []artifacts{g.mcps(), g.providers(), g.proxies(t)} {
			t.Run(a.kind, func(t *testing.T) { check(t, g, a) })
		}
	}
}

func authPolicyChecks() []check {
	setsKey := obj{"request": obj{"headers": []any{obj{"name": "X-Key", "value": "literal"}}}}
	return []check{
		{fact: "1.2.0 refuses oauth2, and drops the policy of an api-key", since120: true, run: forEachAuth(false, func(t *testing.T, g *gatewayUnderTest, a artifacts) {
			refused := g.name()
			g.tidy(t, a.path+"/"+refused)
			g.refused(t, http.StatusBadRequest, a.authPath, http.MethodPost, a.path, a.doc(refused, withAuth(oauth2Auth("literal"))))
			auth := keyAuth("literal")
			auth["policyName"] = "set-headers"
			wantEqual(t, "policyName", nil, field(g.get(t, a.path+"/"+a.create(t, withAuth(auth))), a.authPath+".policyName"))
		})},
		{fact: "policyParams are hidden, a PUT without them keeps them, and the type none removes them", run: forEachAuth(true, func(t *testing.T, g *gatewayUnderTest, a artifacts) {
			secret, path := g.secret(t, "value")
			hidden, handle := obj{"type": "oauth2"}, a.create(t, withAuth(keyAuth("former")))
			wantEqual[any](t, "auth", hidden, field(a.put(t, handle, withAuth(oauth2Auth(secretExpression(secret)))), a.authPath))
			wantEqual[any](t, "auth after a PUT without auth", hidden, field(a.put(t, handle), a.authPath))
			g.want(t, http.StatusOK, http.MethodDelete, path, nil)
			g.refused(t, http.StatusBadRequest, "failed to resolve secret", http.MethodPut, a.path+"/"+handle, a.doc(handle, withAuth(hidden)))
			wantEqual[any](t, "auth", obj{"type": "none"}, field(a.put(t, handle, withAuth(obj{"type": "none"})), a.authPath))
		})},
		{fact: "a PUT merges policyParams into the stored ones, unless it has a value or another type", router: true, run: forEachAuth(true, func(t *testing.T, g *gatewayUnderTest, a artifacts) {
			static, client := obj{"bearerToken": "static"}, obj{"clientId": "gateway", "clientSecret": "literal"}
			handle, fetched := a.create(t), emulator.OAuth2Token("gateway", "literal")
			for _, tc := range []struct {
				what, token string
				auth        obj
			}{
				{"the same type", "static", obj{"type": "oauth2", "policyParams": client}},
				{"a value", fetched, obj{"type": "oauth2", "policyParams": client, "value": "unused"}},
				{"another type", fetched, obj{"type": "other", "policyName": "oauth2-generator", "policyParams": client}},
			} {
				a.put(t, handle, withAuth(obj{"type": "oauth2", "policyParams": static}))
				a.put(t, handle, withAuth(tc.auth))
				wantEqual(t, tc.what, "Bearer "+tc.token, g.call(t, emulator.Call{Method: http.MethodPost, Path: "/" + handle + "/mcp"}).UpstreamHeader.Get("Authorization"))
			}
		})},
		{fact: "other needs a policy, oauth2 its params, and api-key params or a header", run: forEachAuth(true, func(t *testing.T, g *gatewayUnderTest, a artifacts) {
			for _, auth := range []obj{
				{"type": "other"},
				{"type": "oauth2"},
				{"type": "oauth2", "policyParams": obj{}},
				{"type": "api-key", "value": "literal", "policyParams": setsKey},
				{"type": "api-key", "header": "X-Key", "value": "literal", "policyParams": setsKey},
			} {
				g.refused(t, http.StatusBadRequest, a.authPath+".policy", http.MethodPost, a.path, a.doc(g.name(), withAuth(auth)))
			}
			auth := obj{"type": "other", "policyName": "set-headers", "policyVersion": "v1", "policyParams": setsKey}
			handle := a.create(t, withAuth(auth))
			delete(auth, "policyParams")
			wantEqual[any](t, "auth", auth, field(g.get(t, a.path+"/"+handle), a.authPath))
		})},
		{fact: "an api-key moves between a header and policyParams in one PUT", router: true, run: forEachAuth(true, func(t *testing.T, g *gatewayUnderTest, a artifacts) {
			handle := a.create(t, withAuth(keyAuth("former")))
			sent := func() string {
				return g.call(t, emulator.Call{Method: http.MethodPost, Path: "/" + handle + "/mcp"}).UpstreamHeader.Get("X-Key")
			}
			wantEqual[any](t, "auth", obj{"type": "api-key"}, field(a.put(t, handle, withAuth(obj{"type": "api-key", "policyParams": setsKey})), a.authPath))
			wantEqual(t, "with policyParams", "literal", sent())
			a.put(t, handle, withAuth(keyAuth("again")))
			wantEqual(t, "with a header", "again", sent())
		})},
	}
}
