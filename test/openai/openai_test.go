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

package openai

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const (
	provider = `
apiVersion: gateway.api-platform.wso2.com/v1
kind: LlmProvider
metadata: {name: openai}
spec:
  displayName: OpenAI
  version: v1.0
  context: /openai
  template: openai
  upstream: {url: "https://vendor.example/v1"}
  accessControl: {mode: deny_all, exceptions: [{path: /chat/completions, methods: [POST]}]}
  globalPolicies:
  - {name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}
`
	proxy = `
apiVersion: gateway.api-platform.wso2.com/v1
kind: LlmProxy
metadata: {name: team}
spec:
  displayName: Team
  version: v1.0
  context: /llm/team
  provider: {id: openai, auth: {type: api-key, header: X-API-Key, value: provider-key}}
  globalPolicies:
  - {name: api-key-auth, version: v1, params: {key: Authorization, in: header, valuePrefix: "Bearer "}}
  - {name: token-based-ratelimit, version: v1, params: {totalTokenLimits: [{count: 50, duration: 1h}]}}
`
)

func TestClientSpendsABudget(t *testing.T) {
	now := time.Now()
	g := emulator.New(emulator.Options{Now: func() time.Time { return now }})
	create := func(path, manifest string) {
		var doc map[string]any
		if err := yaml.Unmarshal([]byte(manifest), &doc); err != nil {
			t.Fatal(err)
		}
		if status, body := g.Do(http.MethodPost, path, doc); status != http.StatusCreated {
			t.Fatalf("POST %s: %d %v", path, status, body)
		}
	}
	create("/llm-providers", provider)
	create("/llm-proxies", proxy)
	g.AddAPIKey("/llm-providers/openai", "proxy", "provider-key")
	g.AddAPIKey("/llm-proxies/team", "team", "team-key")
	router := httptest.NewServer(g.Router())
	defer router.Close()

	base := router.URL + "/llm/team"
	got := []Outcome{
		Chat(t, base, "provider-key"),
		Chat(t, router.URL+"/openai", "team-key"),
		Chat(t, base, "team-key"),
		run(t, base+"/", "team-key", "gpt-4o", "stream"),
		Chat(t, base, "team-key"),
	}
	answered, stranger := Outcome{http.StatusOK, emulator.ChatReply, emulator.ChatTokens}, Outcome{Status: http.StatusUnauthorized}
	want := []Outcome{stranger, stranger, answered, answered, {Status: http.StatusTooManyRequests}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}
