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
	"slices"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// llmChecks hold for LLM providers and LLM proxies alike.
func llmChecks(of func(t *testing.T, g *gatewayUnderTest) artifacts) []check {
	return slices.Concat(artifactChecks(of), []check{
		{fact: "validation errors are listed in the message", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			a, unknown := of(t, g), []any{obj{"name": "no-such-policy", "version": "v1"}}
			handle := a.create(t)
			for text, change := range map[string]func(obj){
				"spec.version":                      with("version", "one"),
				a.authPath + ".header":              withAuth(obj{"type": "api-key"}),
				a.authPath + ".type":                withAuth(obj{"type": "bearer"}),
				"spec.globalPolicies[0].version":    with("globalPolicies", unknown),
				"spec.operationPolicies[0].version": with("operationPolicies", unknown),
				"spec.policies: ":                   func(spec obj) { spec["policies"], spec["globalPolicies"] = unknown, unknown },
			} {
				g.refused(t, http.StatusBadRequest, "1. "+text, http.MethodPut, a.path+"/"+handle, a.doc(handle, change))
			}
			g.refused(t, http.StatusBadRequest, "lowercase", http.MethodPost, a.path, a.doc(g.name()+"X"))
		}},
		{fact: "auth of the type none removes the credential", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			secret, path := g.secret(t, "value")
			a := of(t, g)
			handle := a.create(t, withAuth(keyAuth(secretExpression(secret))))
			g.want(t, http.StatusOK, http.MethodDelete, path, nil)
			wantEqual[any](t, "auth", obj{"type": "none"}, field(a.put(t, handle, withAuth(obj{"type": "none"})), a.authPath))
		}},
		{fact: "an expression in a secret's value is evaluated", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			secret, _ := g.secret(t, "{{ nosuch }}")
			a := of(t, g)
			g.refused(t, http.StatusBadRequest, `function "nosuch" not defined`, http.MethodPost, a.path, a.doc(g.name(), withAuth(keyAuth(secretExpression(secret)))))
		}},
	})
}

const plainProvider = `{"displayName":"NAME","version":"v1.0","template":"openai","upstream":{"url":"http://a.example.com"},"accessControl":{"mode":"deny_all"}}`

func providerChecks() []check {
	return append(llmChecks(func(_ *testing.T, g *gatewayUnderTest) artifacts { return g.providers() }), []check{
		{fact: "a PUT of an unknown LLM provider is 400", run: func(t *testing.T, g *gatewayUnderTest) {
			handle := g.name()
			g.refused(t, http.StatusBadRequest, "configuration not found", http.MethodPut, providersPath+"/"+handle, g.providers().doc(handle))
		}},
		{fact: "a developer cannot write LLM providers", run: func(t *testing.T, g *gatewayUnderTest) {
			g.wantStatusAs(t, "developer", http.MethodDelete, providersPath+"/"+g.name(), http.StatusForbidden)
		}},
		{fact: "the client reads back every field that it writes", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			roundTrip(t, g.providers(), specOf[gateway.LLMProviderSpec](t, g, `{`+commonFields+`,`+upstreamFields+`,`+llmPolicyFields+`,"template":"openai",
				"accessControl":{"mode":"deny_all","exceptions":[{"path":"/a","methods":["GET"]}]}}`))
		}},
		{fact: "the client reads back the older policies, and never a credential", run: func(t *testing.T, g *gatewayUnderTest) {
			roundTrip(t, g.providers(), specOf[gateway.LLMProviderSpec](t, g, `{"displayName":"NAME","version":"v1.0","template":"openai","accessControl":{"mode":"allow_all"},
				"upstream":{"url":"http://a.example.com",`+authField+`},"policies":[{"name":"POLICY","version":"v1","paths":`+pathList+`}]}`))
		}},
		{fact: "no credential follows the client's update without auth to another URL", run: func(t *testing.T, g *gatewayUnderTest) {
			handle := g.providers().create(t, withAuth(keyAuth("literal")))
			got, err := g.typed(t, g.admin).LLMProviders().Update(t.Context(), handle, gateway.LLMProviderWrite{Spec: specOf[gateway.LLMProviderSpec](t, g, plainProvider)})
			succeeded(t, err)
			if a := got.Spec.Upstream.Auth; a != nil && a.Type != gateway.AuthNone {
				t.Errorf("want no credential, got %+v", a)
			}
		}},
		{fact: "the client takes an unknown template for a missing dependency", run: func(t *testing.T, g *gatewayUnderTest) {
			w := gateway.LLMProviderWrite{Name: g.name(), Spec: specOf[gateway.LLMProviderSpec](t, g, plainProvider)}
			w.Spec.Template = g.name()
			_, err := g.typed(t, g.admin).LLMProviders().Create(t.Context(), w)
			failed(t, err, gateway.ReasonMissingDependency, gateway.SubjectTemplate)
		}},
		{fact: "the client sends no policy that 1.1.0 would drop", only110: true, run: func(t *testing.T, g *gatewayUnderTest) {
			w := gateway.LLMProviderWrite{Name: g.name(), Spec: specOf[gateway.LLMProviderSpec](t, g, plainProvider)}
			w.Spec.GlobalPolicies = []gateway.Policy{{Name: "api-key-auth"}}
			_, err := g.typed(t, g.admin).LLMProviders().Create(t.Context(), w)
			failed(t, err, gateway.ReasonInvalid, "")
			g.want(t, http.StatusNotFound, http.MethodGet, providersPath+"/"+w.Name, nil)
		}},
	}...)
}

func proxyChecks() []check {
	return slices.Concat(llmChecks(func(t *testing.T, g *gatewayUnderTest) artifacts { return g.proxies(t) }), proxyFormChecks(), []check{
		{fact: "an unknown LLM provider is 404, also for a PUT, which the client sees through", run: func(t *testing.T, g *gatewayUnderTest) {
			a, unknown := g.proxies(t), with("provider", obj{"id": g.name()})
			handle := a.create(t)
			g.refused(t, http.StatusNotFound, "LLM proxy configuration not found", http.MethodPost, a.path, a.doc(g.name(), unknown))
			g.refused(t, http.StatusNotFound, "with handle '"+handle+"' not found", http.MethodPut, a.path+"/"+handle, a.doc(handle, unknown))
			calls := g.typed(t, g.admin).LLMProxies()
			w := gateway.LLMProxyWrite{Name: g.name(), Spec: specOf[gateway.LLMProxySpec](t, g, `{"displayName":"NAME","provider":{"id":"NAME"}}`)}
			_, err := calls.Create(t.Context(), w)
			failed(t, err, gateway.ReasonMissingDependency, gateway.SubjectProvider)
			_, err = calls.Update(t.Context(), handle, w)
			failed(t, err, gateway.ReasonMissingDependency, gateway.SubjectProvider)
		}},
		{fact: "a PUT with a taken displayName and version is 500", run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.proxies(t)
			handle, other := a.create(t), a.create(t)
			g.refused(t, http.StatusInternalServerError, "Failed to update", http.MethodPut, a.path+"/"+handle, a.doc(handle, with("displayName", other)))
		}},
		{fact: "a proxy protects its provider from deletion, but not its additional providers, nor that provider's keys before 2.0.0-alpha", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			a, additional := g.proxies(t), g.providers().create(t)
			handle := a.create(t, with("additionalProviders", []any{obj{"id": additional}}))
			provider := field(g.get(t, a.path+"/"+handle), "spec.provider.id").(string)
			keys := providersPath + "/" + provider + "/api-keys"
			g.want(t, http.StatusCreated, http.MethodPost, keys, obj{"name": "key", "apiKey": token()})
			failed(t, g.typed(t, g.admin).LLMProviders().Delete(t.Context(), provider), gateway.ReasonInUse, "")
			wantEqual(t, "the provider has keys", g.since200, g.get(t, keys)["apiKeys"] != nil)
			g.want(t, http.StatusOK, http.MethodDelete, providersPath+"/"+additional, nil)
		}},
		{fact: "a changed template reaches a provider and a proxy at their next PUT, and a missing provider prevents a start", since120: true, emulator: true, run: func(t *testing.T, g *gatewayUnderTest) {
			template, path := g.template(t, nil)
			provider, additional := g.provider(t, template), g.providers().create(t)
			a, providers := g.proxies(t), func(spec obj) {
				spec["provider"], spec["additionalProviders"] = obj{"id": provider}, []any{obj{"id": additional}}
			}
			proxy := a.create(t, providers)
			wantOutdated := func(want ...bool) {
				t.Helper()
				first, _ := g.emulator.Artifact(emulator.LLMProviders, provider)
				second, _ := g.emulator.Artifact(emulator.LLMProxies, proxy)
				wantEqual(t, "outdated", want, []bool{first.Outdated, second.Outdated})
			}
			g.want(t, http.StatusOK, http.MethodPut, path, g.templateDoc(template, obj{"totalTokens": inPayload("$.all")}))
			wantOutdated(true, true)
			g.providers().put(t, provider, with("template", template))
			wantOutdated(false, true)
			a.put(t, proxy, providers)
			wantOutdated(false, false)
			g.breaksRestart(t, providersPath+"/"+additional)
		}},
		{fact: "the client reads back every field that it writes", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			a, provider := g.proxies(t), g.providers().create(t)
			roundTrip(t, a, specOf[gateway.LLMProxySpec](t, g, `{`+commonFields+`,`+llmPolicyFields+`,"provider":{"id":"`+provider+`",`+authField+`},
				"additionalProviders":[{"id":"`+provider+`","as":"again",`+authField+`,"transformer":{"type":"POLICY","version":"v1","params":{"a":1}}}]}`))
		}},
	})
}
