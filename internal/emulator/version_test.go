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

package emulator

import (
	"net/http"
	"testing"
)

func TestUpgradeShadowsTheJWKSRoute(t *testing.T) {
	const spec = `context: /.well-known, upstream: {main: {url: "http://backend"}}, operations: [{method: GET, path: /jwks}]`
	g := New(Options{})
	apply(t, g, RestAPIs, "a", spec)
	if a := g.Call(Call{Path: jwksPath}); a.Handle != "a" {
		t.Errorf("on 1.2.0: want the API to answer, got %+v", a)
	}
	g.SetVersion(Version2026100)
	if a := g.Call(Call{Path: jwksPath}); !a.JWKS || a.UpstreamURL != "" {
		t.Errorf("on 2026.10.0: want the router to answer, got %+v", a)
	}
	if status, _ := send(t, g, http.MethodPut, RestAPIs, "a", spec); status != http.StatusBadRequest {
		t.Errorf("PUT: want 400, got %d", status)
	}
}

func TestTemplateWithoutLocationsCostsNothing(t *testing.T) {
	somewhere := &extraction{Location: "payload", Identifier: "$.a"}
	for name, tc := range map[string]struct {
		version   Version
		locations extractions
		want      string
	}{
		"OlderGateway":   {Version120, extractions{}, "200 200 llm_cost_quota"},
		"NoLocations":    {Version2026100, extractions{}, "200 200 200"},
		"NoModel":        {Version2026100, extractions{PromptTokens: somewhere}, "200 200 200"},
		"TokensAndModel": {Version2026100, extractions{PromptTokens: somewhere, ResponseModel: somewhere}, "200 200 llm_cost_quota"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBudgets(t)
			b.SetVersion(tc.version)
			b.Do(http.MethodPost, "/llm-provider-templates", llmTemplate{Kind: kindTemplate, Metadata: metadata{Name: "own"}, Spec: templateSpec{DisplayName: "Own", extractions: tc.locations}})
			apply(t, b.Gateway, LLMProviders, "llm", `context: /llm, template: own, upstream: {url: "https://vendor"}, accessControl: {mode: allow_all}`)
			b.give("team", twoChatsCost+", "+pricing)
			b.want("three chats", Chat("/team", "team-key"), tc.want)
		})
	}
}
