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
)

func oauth2Auth(clientSecret string) obj {
	return obj{"type": "oauth2", "policyParams": obj{"tokenEndpoint": "https://login.example.com/token", "clientId": "gateway", "clientSecret": clientSecret}}
}

// hasAuthPolicies finds out whether the gateway has the auth of 2026.09.24. No gateway tells its version.
func (g *gatewayUnderTest) hasAuthPolicies(t *testing.T) bool {
	t.Helper()
	handle := g.name()
	g.tidy(t, providersPath+"/"+handle)
	a := g.do(t, request{method: http.MethodPost, url: providersPath, body: g.providers().doc(handle, withAuth(oauth2Auth("literal")))})
	if a.status == http.StatusCreated {
		return true
	}
	isError(t, a, "spec.upstream.auth.type")
	return false
}

// forEachAuth runs a check for each kind with an auth, on gateways that have auth policies or on the others.
func forEachAuth(withPolicies bool, check func(t *testing.T, g *gatewayUnderTest, a artifacts)) func(*testing.T, *gatewayUnderTest) {
	return func(t *testing.T, g *gatewayUnderTest) {
		if has := g.hasAuthPolicies(t); has != withPolicies {
			t.Skipf("the gateway has auth policies: %t", has)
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
		{fact: "policyParams are shown with their expressions, and the type none removes them", run: forEachAuth(true, func(t *testing.T, g *gatewayUnderTest, a artifacts) {
			secret, path := g.secret(t, "value")
			auth, handle := oauth2Auth(secretExpression(secret)), a.create(t, withAuth(keyAuth("former")))
			wantEqual[any](t, "auth", auth, field(a.put(t, handle, withAuth(auth)), a.authPath))
			g.want(t, http.StatusOK, http.MethodDelete, path, nil)
			wantEqual[any](t, "auth", obj{"type": "none"}, field(a.put(t, handle, withAuth(obj{"type": "none"})), a.authPath))
		})},
		{fact: "other needs a policy, oauth2 its params, and api-key params or a header", run: forEachAuth(true, func(t *testing.T, g *gatewayUnderTest, a artifacts) {
			for _, auth := range []obj{
				{"type": "other"},
				{"type": "oauth2"},
				{"type": "api-key", "header": "X-Key", "value": "literal", "policyParams": setsKey},
			} {
				g.refused(t, http.StatusBadRequest, a.authPath+".policy", http.MethodPost, a.path, a.doc(g.name(), withAuth(auth)))
			}
			auth := obj{"type": "other", "policyName": "set-headers", "policyVersion": "v1", "policyParams": setsKey}
			wantEqual[any](t, "auth", auth, field(g.get(t, a.path+"/"+a.create(t, withAuth(auth))), a.authPath))
		})},
		{fact: "an api-key inherits its value, and so moves to policyParams only by way of the type none", run: forEachAuth(true, func(t *testing.T, g *gatewayUnderTest, a artifacts) {
			auth, handle := obj{"type": "api-key", "policyParams": setsKey}, a.create(t, withAuth(keyAuth("former")))
			isError(t, g.do(t, request{method: http.MethodPut, url: a.path + "/" + handle, body: a.doc(handle, withAuth(auth))}), "")
			a.put(t, handle, withAuth(obj{"type": "none"}))
			wantEqual[any](t, "auth", auth, field(a.put(t, handle, withAuth(auth)), a.authPath))
		})},
	}
}
