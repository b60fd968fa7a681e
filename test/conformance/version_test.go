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

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// versionChecks are about gateway 1.1.0, and how the client tells it from later ones.
func versionChecks() []check {
	return []check{
		{fact: "1.1.0 takes only the apiVersion v1alpha1", only110: true, run: func(t *testing.T, g *gatewayUnderTest) {
			handle := g.api(t)
			doc := g.apiDoc(handle)
			doc["apiVersion"] = "gateway.api-platform.wso2.com/v1"
			hasFieldError(t, g.want(t, http.StatusBadRequest, http.MethodPut, "/rest-apis/"+handle, doc), "version")
			doc["metadata"], doc["spec"].(obj)["displayName"] = obj{"name": g.name()}, g.name()
			hasFieldError(t, g.want(t, http.StatusBadRequest, http.MethodPost, "/rest-apis", doc), "version")
		}},
		{fact: "1.1.0 silently drops resilience and match", only110: true, run: func(t *testing.T, g *gatewayUnderTest) {
			timeout, match := obj{"timeout": "5s"}, obj{"method": "GET", "path": obj{"value": "/m"}}
			handle := g.api(t, with("resilience", timeout), with("operations", []any{obj{"method": "GET", "path": "/", "match": match, "resilience": timeout}}))
			if raw := g.want(t, http.StatusOK, http.MethodGet, "/rest-apis/"+handle, nil).raw; strings.Contains(raw, "resilience") || strings.Contains(raw, "match") {
				t.Errorf("want neither field, got %s", raw)
			}
		}},
		{fact: "1.1.0 takes upstream definitions that later versions refuse", only110: true, run: func(t *testing.T, g *gatewayUnderTest) {
			g.api(t, with("upstreamDefinitions", []any{obj{
				"name": "a b", "basePath": "/", "timeout": obj{"connect": "1m30s"}, "upstreams": []any{obj{"url": "http://a/b?c"}},
			}}))
		}},
		{fact: "the client finds the management API from either base path, even with a write", run: func(t *testing.T, g *gatewayUnderTest) {
			for _, path := range []string{"", currentPath, pathOf110} {
				c, handle := g.typedAt(t, g.url+path, g.admin), g.name()
				g.tidy(t, "/rest-apis/"+handle)
				if _, err := c.CreateRestAPI(t.Context(), g.write(handle)); err != nil {
					t.Errorf("%q: %v", path, err)
				}
				if got := c.Location().String(); !strings.HasSuffix(got, g.basePath) {
					t.Errorf("%q: want the management API found under %s, got %s", path, g.basePath, got)
				}
			}
		}},
		{fact: "the client sends no field that 1.1.0 would drop", only110: true, run: func(t *testing.T, g *gatewayUnderTest) {
			w := g.write(g.name())
			w.Spec.Resilience = &gateway.Resilience{Timeout: "5s"}
			g.tidy(t, "/rest-apis/"+w.Name)
			_, err := g.typed(t, g.admin).CreateRestAPI(t.Context(), w)
			failed(t, err, gateway.ReasonInvalid, "")
			g.want(t, http.StatusNotFound, http.MethodGet, "/rest-apis/"+w.Name, nil)
		}},
	}
}
