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

// proxyFormChecks are about the fields that gateway 2026.09.24 adds to an LLM proxy.
func proxyFormChecks() []check {
	// An older gateway drops inboundTemplate.
	needNewer := func(t *testing.T, g *gatewayUnderTest) artifacts {
		t.Helper()
		a := g.proxies(t)
		if field(g.get(t, a.path+"/"+a.create(t, with("inboundTemplate", "anthropic"))), "spec.inboundTemplate") == nil {
			t.Skip("about gateway 2026.09.24 and later")
		}
		return a
	}
	return []check{
		{fact: "inboundTemplate must name a template, which can still be deleted", run: func(t *testing.T, g *gatewayUnderTest) {
			a, template := needNewer(t, g), g.name()
			handle := a.create(t)
			if got := g.do(t, request{method: http.MethodPut, url: a.path + "/" + handle, body: a.doc(handle, with("inboundTemplate", template))}); got.status < http.StatusBadRequest {
				t.Errorf("a missing template is accepted: %s", got.raw)
			}
			g.tidy(t, templatesPath+"/"+template)
			g.want(t, http.StatusCreated, http.MethodPost, templatesPath, obj{
				"apiVersion": g.apiVersion(), "kind": "LlmProviderTemplate", "metadata": obj{"name": template}, "spec": obj{"displayName": template},
			})
			a.put(t, handle, with("inboundTemplate", template))
			g.want(t, http.StatusOK, http.MethodDelete, templatesPath+"/"+template, nil)
		}},
		{fact: "the client reads providers as provider and additionalProviders, and may send that form back", run: func(t *testing.T, g *gatewayUnderTest) {
			a := needNewer(t, g)
			first, second := g.providers().create(t), g.providers().create(t)
			handle := a.create(t, with("provider", nil), with("providers", []obj{{"id": first, "alias": "spare", "isPrimary": false}, {"id": second, "isPrimary": true}}))
			proxies := g.typed(t, g.admin).LLMProxies()
			read, err := proxies.Get(t.Context(), handle)
			succeeded(t, err)
			wantEqual(t, "providers", []string{second, first}, read.Spec.ProviderIDs())
			wantEqual(t, "as", "spare", read.Spec.AdditionalProviders[0].As)
			wantEqual(t, "unknown fields", 0, len(read.Unknown))

			_, err = proxies.Update(t.Context(), handle, read.AsWrite())
			succeeded(t, err)
			wantEqual(t, "providers after the update", nil, field(g.get(t, a.path+"/"+handle), "spec.providers"))
		}},
	}
}
