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
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const modelsPath, modelEndpointsPath = "/models", "/model-endpoints"

// since200 restricts a check to gateway 2.0.0-alpha and later.
func since200(run func(*testing.T, *gatewayUnderTest)) func(*testing.T, *gatewayUnderTest) {
	return func(t *testing.T, g *gatewayUnderTest) {
		if !g.since200 {
			t.Skip("about gateway 2.0.0-alpha and later")
		}
		run(t, g)
	}
}

// createNamed creates an object of a kind with a handle, which is deleted after the test, and returns the handle.
func (g *gatewayUnderTest) createNamed(t *testing.T, path, kind string, spec obj) string {
	t.Helper()
	handle := g.name()
	spec["displayName"], spec["version"] = handle, "v1.0"
	g.tidy(t, path+"/"+handle)
	g.want(t, http.StatusCreated, http.MethodPost, path, obj{"apiVersion": g.apiVersion(), "kind": kind, "metadata": obj{"name": handle}, "spec": spec})
	return handle
}

func alphaChecks() []check {
	return []check{
		{fact: "/health and /ready need no login from 2.0.0-alpha on, and are 404 before", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			for _, path := range []string{"/health", "/ready"} {
				a := g.do(t, request{method: http.MethodGet, url: path, as: &login{}})
				if g.since200 && (a.status != http.StatusOK || a.body["status"] != "healthy") || !g.since200 && a.status != http.StatusNotFound {
					t.Errorf("GET %s: got %d %s", path, a.status, a.raw)
				}
			}
		}},
		{fact: "the client lists models from 2.0.0-alpha on, and takes budgets that are off for none", run: func(t *testing.T, g *gatewayUnderTest) {
			c := g.typed(t, g.admin)
			_, endpointsErr := c.ListRouted(t.Context(), gateway.KindModelEndpoint)
			_, modelsErr := c.ListModels(t.Context())
			_, budgetsErr := c.ListBudgets(t.Context())
			for _, err := range []error{endpointsErr, modelsErr, budgetsErr} {
				if g.since200 && err != nil || !g.since200 && !gateway.LacksKind(err) {
					t.Errorf("got %v", err)
				}
			}
		}},
		{fact: "a developer may list Models and model endpoints, and no budgets", run: since200(func(t *testing.T, g *gatewayUnderTest) {
			developer, ok := g.others["developer"]
			if !ok {
				t.Skip("needs GATEWAY_DEVELOPER")
			}
			for path, status := range map[string]int{modelsPath: http.StatusOK, modelEndpointsPath: http.StatusOK, "/budgets": http.StatusForbidden} {
				wantEqual(t, path, status, g.do(t, request{method: http.MethodGet, url: path, as: &developer}).status)
			}
		})},
		{fact: "the gateway provisions a model endpoint, and accepts an API with its routes", run: since200(func(t *testing.T, g *gatewayUnderTest) {
			wantEqual(t, "endpoints", []string{"/openai/v1"}, values(g.list(t, modelEndpointsPath, "modelEndpoints"), "spec.context"))
			g.api(t, with("context", "/openai/v1"), with("operations", []obj{{"method": "GET", "path": "/models"}}))
		})},
		{fact: "a model endpoint has exactly the routes that the client derives", router: true, run: since200(checkEndpointRoutes)},
		{fact: "an LLM provider with the exposure none has no route, and a Model keeps it deployed", router: true, run: since200(checkProviderForModels)},
		{fact: "the client takes the exposure route for the default", run: since200(func(t *testing.T, g *gatewayUnderTest) {
			provider, err := g.typed(t, g.admin).LLMProviders().Get(t.Context(), g.providers().create(t, with("exposure", "route")))
			if err != nil || provider.Spec.Exposure != "" || len(provider.Unknown) > 0 {
				t.Errorf("got %+v and %v", provider, err)
			}
		})},
		{fact: "a Model shows the secrets of its policies, and hides those of its targets", run: since200(func(t *testing.T, g *gatewayUnderTest) {
			secret := g.createNamed(t, secretsPath, "Secret", obj{"value": token()})
			uses := `{{ secret "` + secret + `" }}`
			provider := g.providers().create(t, with("template", "openai"), with("globalPolicies", []obj{checksKeys()}))
			target := obj{"name": "gpt-4o", "provider": provider, "auth": obj{"type": "api-key", "header": keyHeader, "value": uses}}
			g.createNamed(t, modelsPath, "Model", obj{"modelName": g.name(), "endpoints": []string{"openai"}, "targets": []obj{target}, "policies": []obj{setsHeader("X-Key", uses)}})
			wantEqual(t, "mentions of the secret", 1, strings.Count(g.want(t, http.StatusOK, http.MethodGet, modelsPath, nil).raw, secret))
		})},
		{fact: "subscription-validation without a version is v2 from 2.0.0-alpha on, which needs a limiter after it", router: true, run: checkValidationVersions},
	}
}

func checkEndpointRoutes(t *testing.T, g *gatewayUnderTest) {
	for _, template := range []string{"openai", "anthropic", "gemini"} {
		g.createNamed(t, modelEndpointsPath, "ModelEndpoint", obj{"context": "/" + g.name(), "inboundTemplate": template, "policies": []obj{}})
	}
	endpoints, err := g.typed(t, g.admin).ListArtifacts(t.Context(), gateway.KindModelEndpoint)
	if err != nil {
		t.Fatal(err)
	}
	specs, taken := map[routing.ID]gateway.AnySpec{}, 0
	for _, e := range endpoints {
		specs[routing.IDOf(e.Routed())] = e.Spec
	}
	paths := strings.Fields(`/ /chat/completions /chat/completions/ /models /models/ /models/a /v1/messages /v1/models /v1beta/models
		/v1/models/a:generateContent /v1beta/models/a:generateContent /v1/models/a:streamGenerateContent /v1beta/models/a:streamGenerateContent /v1/models/a:countTokens`)
	for _, e := range endpoints {
		for _, path := range paths {
			for _, method := range []string{http.MethodGet, http.MethodPost, http.MethodOptions} {
				c := emulator.Call{Method: method, Path: e.Spec.Summary().Context + path}
				takers, _ := routing.RouterOf(specs).Takers(method, "localhost", c.Path, http.Header{})
				wantEqual(t, method+" "+c.Path+" has a route", g.call(t, c).ChainHandle == e.Metadata.Name, len(takers) > 0)
				taken += len(takers)
			}
		}
	}
	wantEqual(t, "calls with a route", 2+2+2+6, taken)
}

func checkProviderForModels(t *testing.T, g *gatewayUnderTest) {
	spec := obj{"template": "openai", "exposure": "none", "upstream": obj{"url": "http://backend.example.com"}}
	handle, calls := g.createNamed(t, providersPath, "LlmProvider", spec), g.typed(t, g.admin).LLMProviders()
	g.wantCall(t, "a call", http.StatusNotFound, emulator.Call{Method: http.MethodPost, Path: "/chat/completions"})
	provider, err := calls.Get(t.Context(), handle)
	if err != nil {
		t.Fatal(err)
	}
	wantEqual(t, "routes", 0, len(provider.Routed().Routes))

	model := g.createNamed(t, modelsPath, "Model", obj{"modelName": g.name(), "endpoints": []string{"openai"}, "targets": []obj{{"name": "gpt-4o", "provider": handle}}})
	undeploy := provider.AsWrite()
	undeploy.Spec = undeploy.Spec.WithVhost("private.example.com").Undeployed()
	_, err = calls.Update(t.Context(), handle, undeploy)
	failed(t, err, gateway.ReasonInUse, "")
	failed(t, calls.Delete(t.Context(), handle), gateway.ReasonInUse, "")

	g.want(t, http.StatusOK, http.MethodDelete, modelsPath+"/"+model, nil)
	if provider, err = calls.Update(t.Context(), handle, undeploy); err != nil || !gateway.ServesOnlyModels(provider.Spec) || provider.Routed().Deployed {
		t.Errorf("the undeploy gives %+v and %v", provider, err)
	}
}

func checkValidationVersions(t *testing.T, g *gatewayUnderTest) {
	versionless, v2 := obj{"name": "subscription-validation"}, obj{"name": "subscription-validation", "version": "v2"}
	limiter := obj{"name": "subscription-request-ratelimit", "version": "v1"}
	type chain struct {
		policies []obj
		counts   bool
	}
	chains := []chain{{[]obj{checksTokens()}, true}, {[]obj{versionless}, !g.since200}}
	newer := []chain{{[]obj{v2}, false}, {[]obj{v2, limiter}, true}, {[]obj{versionless, limiter}, true}, {[]obj{limiter, v2}, false}}
	if g.since200 {
		chains = slices.Concat(chains, newer)
	} else {
		g.want(t, http.StatusBadRequest, http.MethodPost, "/rest-apis", g.apiDoc(g.name(), with("policies", []obj{v2})))
	}
	for _, c := range chains {
		handle, value := g.api(t, with("policies", c.policies)), token()
		g.subscribe(t, obj{"apiId": handle, "subscriptionToken": value})
		if a := g.call(t, emulator.Call{Path: "/" + handle, Header: http.Header{tokenHeader: {value}}}); a.Status != http.StatusOK || a.CountedForPlan != c.counts {
			t.Errorf("with %v, a call gets %d, and counts for its plan: %t", c.policies, a.Status, a.CountedForPlan)
		}
	}
}
