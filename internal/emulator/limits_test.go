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
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

const (
	bearerAuth   = `{name: api-key-auth, version: v1, params: {key: Authorization, in: header, valuePrefix: "Bearer "}}`
	twoRequests  = `{name: advanced-ratelimit, version: v1, params: {quotas: [{name: requests, limits: [{limit: 2, duration: 1h}], keyExtraction: [{type: apiname}, {type: constant, key: requests}]}]}}`
	fiftyTokens  = `{name: token-based-ratelimit, version: v1, params: {totalTokenLimits: [{count: 50, duration: 1h}]}}`
	twoChatsCost = `{name: llm-cost-based-ratelimit, version: v1, params: {budgetLimits: [{amount: 0.0004, duration: 1h}]}}`
	pricing      = `{name: llm-cost, version: v1}`
)

// budgets is a gateway with a guarded LLM provider, and a clock that stands still.
type budgets struct {
	*Gateway

	t   *testing.T
	now time.Time
}

func newBudgets(t *testing.T) *budgets {
	t.Helper()
	b := &budgets{t: t, now: time.Date(2026, time.March, 1, 12, 30, 0, 0, time.UTC)}
	b.Gateway = New(Options{Now: func() time.Time { return b.now }})
	b.AddSecret("vendor", "sk-1")
	apply(t, b.Gateway, LLMProviders, "llm", "context: /llm, "+openLLM+", globalPolicies: ["+keyAuth+"]")
	b.AddAPIKey("/llm-providers/llm", "proxies", "llm-key")
	return b
}

// give creates or replaces a team's proxy, whose key is the team's name and -key.
func (b *budgets) give(team, policies string) {
	b.t.Helper()
	_, exists := b.Artifact(LLMProxies, team)
	apply(b.t, b.Gateway, LLMProxies, team, fmt.Sprintf(
		"context: /%s, provider: {id: llm, auth: {type: api-key, header: X-API-Key, value: llm-key}}, globalPolicies: [%s, %s]", team, bearerAuth, policies))
	if !exists {
		b.AddAPIKey("/llm-proxies/"+team, "team", team+"-key")
	}
}

// want makes one call for each word, which is 200 or the name of the quota that refuses it.
func (b *budgets) want(when string, c Call, want string) {
	b.t.Helper()
	var got []string
	for range strings.Fields(want) {
		if a := b.Call(c); a.Status == http.StatusTooManyRequests {
			got = append(got, a.Header.Get(QuotaHeader))
		} else {
			got = append(got, fmt.Sprint(a.Status))
		}
	}
	if diff := cmp.Diff(strings.Fields(want), got); diff != "" {
		b.t.Errorf("%s: -want, +got:\n%s", when, diff)
	}
}

func TestBudgets(t *testing.T) {
	for quota, policies := range map[string]string{
		"default":        `{name: basic-ratelimit, version: v1, params: {limits: [{requests: 9, duration: 24h}, {requests: 2, duration: 1h}]}}`,
		"requests":       twoRequests,
		"total_tokens":   fiftyTokens,
		"llm_cost_quota": twoChatsCost + ", " + pricing,
	} {
		t.Run(quota, func(t *testing.T) {
			b, red := newBudgets(t), Chat("/red", "red-key")
			b.give("red", policies)
			b.give("blue", policies)
			b.want("with another team's key", Chat("/red", "blue-key"), "401 401 401")
			b.want("at first", red, "200 200 "+quota)
			b.want("on another path", Chat("/red/beta", "red-key"), quota)
			b.want("for another team", Chat("/blue", "blue-key"), "200 200 "+quota)
			b.give("red", policies)
			b.Restart()
			b.want("after an update and a restart of the controller", red, quota)
			b.now = b.now.Add(2 * time.Hour)
			b.want("in a later period", red, "200 200 "+quota)
			b.give("red", pricing)
			b.give("red", policies)
			b.want("after other limits and back", red, "200 200 "+quota)
		})
	}
}

func TestWindowsAndBuckets(t *testing.T) {
	b := newBudgets(t)
	b.give("window", fiftyTokens)
	b.give("bucket", twoChatsCost+", "+pricing)
	window, bucket := Chat("/window", "window-key"), Chat("/bucket", "bucket-key")
	b.want("tokens", window, "200 200 total_tokens")
	b.want("dollars", bucket, "200 200 llm_cost_quota")
	b.now = b.now.Add(29 * time.Minute)
	b.want("tokens before the full hour", window, "total_tokens")
	b.want("dollars that have trickled in", bucket, "200 llm_cost_quota")
	b.now = b.now.Add(time.Minute)
	b.want("tokens at the full hour", window, "200 200 total_tokens")
}

func TestWhatBudgetsMiss(t *testing.T) {
	dollars := twoChatsCost + ", " + pricing
	cases := map[string]struct{ reason, policies, body, want string }{
		"UnknownModel": {"A model without a price is free.", dollars, `{"model": "other"}`, "200 200 200"},
		"Order":        {"Responses run in reverse, so a price before the limit comes too late.", pricing + ", " + twoChatsCost, `{"model": "gpt-4o"}`, "200 200 200"},
		"Stream":       {"A stream reports no tokens.", fiftyTokens + ", " + dollars, `{"model": "gpt-4o", "stream": true}`, "200 200 200"},
		"OneToken":     {"It counts as one token.", strings.Replace(fiftyTokens, "50", "3", 1), `{"stream": true}`, "200 200 200 total_tokens"},
		"StreamUsage":  {"A stream that reports them counts.", fiftyTokens, `{"stream": true, "stream_options": {"include_usage": true}}`, "200 200 total_tokens"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			b, c := newBudgets(t), Chat("/red", "red-key")
			b.give("red", tc.policies)
			c.Body = []byte(tc.body)
			b.want(tc.reason, c, tc.want)
		})
	}
}

func TestBudgetsAndCompression(t *testing.T) {
	const identity = `{name: set-headers, version: v1, params: {request: {headers: [{name: Accept-Encoding, value: identity}]}}}`
	for quota, limit := range map[string]string{"total_tokens": fiftyTokens, "llm_cost_quota": twoChatsCost + ", " + pricing} {
		for name, tc := range map[string]struct {
			policies, accepted, want string
			corrupt                  bool
		}{
			"Gzip":     {limit, "gzip, deflate", "200 " + quota, true},
			"Deflate":  {limit, "deflate", "200 200", false},
			"Identity": {limit + ", " + identity, "deflate, gzip", "200 " + quota, false},
		} {
			t.Run(quota+"/"+name, func(t *testing.T) {
				b, c := newBudgets(t), Chat("/red", "red-key")
				b.give("red", tc.policies)
				c.Header.Set("Accept-Encoding", tc.accepted)
				if got := b.Call(c).Corrupt; got != tc.corrupt {
					t.Errorf("the answer is corrupt: %t, want %t", got, tc.corrupt)
				}
				b.want("after the first call", c, tc.want)
			})
		}
	}
}

func TestBudgetSplitsGzip(t *testing.T) {
	for policies, whole := range map[string]bool{twoRequests: true, fiftyTokens: false} {
		b, c, w := newBudgets(t), Chat("/red", "red-key"), httptest.NewRecorder()
		b.give("red", policies)
		r := httptest.NewRequestWithContext(t.Context(), c.Method, c.Path, bytes.NewReader(c.Body))
		r.Header = c.Header
		r.Header.Set("Accept-Encoding", "gzip")
		b.Router().ServeHTTP(w, r)
		first, err := gzip.NewReader(w.Body)
		if err != nil {
			t.Fatal(err)
		}
		first.Multistream(false)
		if body, err := io.ReadAll(first); err != nil || json.Valid(body) != whole {
			t.Errorf("behind %s, the first gzip stream has %s; error: %v", policies, body, err)
		}
	}
}

func TestOneDisplayNameIsOneBudget(t *testing.T) {
	b := newBudgets(t)
	b.give("red", twoRequests)
	doc := map[string]any{}
	if err := fromYAML([]byte(`{apiVersion: `+apiVersion+`, kind: LlmProxy, metadata: {name: twin},
		spec: {displayName: red, version: v2.0, context: /twin, provider: {id: llm}, globalPolicies: [`+twoRequests+`]}}`), &doc); err != nil {
		t.Fatal(err)
	}
	b.Do(http.MethodPost, "/llm-proxies", doc)
	b.want("the first proxy", Chat("/red", "red-key"), "200 200")
	b.want("another version of its display name", Chat("/twin", ""), "requests")
}

func TestVendorGetsOnlyItsOwnKey(t *testing.T) {
	b := newBudgets(t)
	apply(t, b.Gateway, LLMProviders, "llm", `context: /llm, template: anthropic, accessControl: {mode: allow_all}, globalPolicies: [`+keyAuth+`],
		upstream: {url: "https://vendor/v1", auth: {type: api-key, header: Vendor-Key, value: sk-1}}`)
	b.give("red", twoRequests)
	if diff := cmp.Diff(http.Header{"Vendor-Key": {"sk-1"}}, b.Call(Chat("/red", "red-key")).UpstreamHeader); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

func TestMissingPolicies(t *testing.T) {
	g := New(Options{MissingPolicies: []string{"token-based-ratelimit", "llm-cost"}})
	g.AddSecret("vendor", "sk-1")
	apply(t, g, LLMProviders, "llm", openLLM)
	status, body := send(t, g, http.MethodPost, LLMProxies, "red", "provider: {id: llm}, globalPolicies: ["+bearerAuth+", "+fiftyTokens+", {name: llm-cost}]")
	want := "2 policy error(s): 1. spec.globalPolicies[1].version: policy 'token-based-ratelimit' major version 'v1' not found in loaded policy definitions; " +
		"2. spec.globalPolicies[2].version: policy 'llm-cost' not found in loaded policy definitions"
	if status != http.StatusBadRequest || !strings.Contains(fmt.Sprint(body), want) {
		t.Errorf("want 400 with %q, got %d %v", want, status, body)
	}
}

func TestResponseHeaders(t *testing.T) {
	set := func(mode, name, value string) string {
		return fmt.Sprintf("{name: set-headers, version: v1, params: {mode: %s, response: {headers: [{name: %s, value: %s}]}}}", mode, name, value)
	}
	cases := map[string]struct {
		reason         string
		version        Version
		api, operation string
		want           http.Header
	}{
		"Two":       {"Every entry runs.", Version120, set("set", "A", "a") + ", " + set("set", "B", "b"), "", http.Header{"A": {"a"}, "B": {"b"}}},
		"Replace":   {"The API's entry runs last.", Version120, set("set", "Link", "api"), set("set", "Link", "op"), http.Header{"Link": {"api"}}},
		"Append":    {"An entry may append.", Version120, set("append", "Link", "api"), set("set", "Link", "op"), http.Header{"Link": {"op", "api"}}},
		"Refused":   {"A policy's own answer gets no headers.", Version120, set("set", "A", "a") + ", " + keyAuth, "", http.Header{}},
		"OnePerAPI": {"Gateway 1.1.0 runs only the API's last entry.", Version110, set("set", "A", "a") + ", " + set("set", "B", "b"), set("set", "C", "c"), http.Header{"B": {"b"}, "C": {"c"}}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			g := New(Options{})
			apply(t, g, RestAPIs, "api", fmt.Sprintf(`context: /api, upstream: {main: {url: "http://backend"}}, policies: [%s], operations: [{method: GET, path: /, policies: [%s]}]`, tc.api, tc.operation))
			g.SetVersion(tc.version)
			g.Restart()
			if diff := cmp.Diff(tc.want, g.Call(Call{Path: "/api"}).Header); diff != "" {
				t.Errorf("\n%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}
