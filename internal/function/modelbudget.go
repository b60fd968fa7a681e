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

package function

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
)

// Policies that are named in several places.
const (
	keyPolicy     = "api-key-auth"
	headersPolicy = "set-headers"
	tokensPolicy  = "token-based-ratelimit"
	dollarsPolicy = "llm-cost-based-ratelimit"
)

// policies returns the globalPolicies of a proxy with this budget. api-key-auth comes first, so that calls
// without a valid key do not use up the budget.
func (b budget) policies() []any {
	limits := func(all []allowance, field string) []any {
		var entries []any
		for _, a := range all {
			entries = append(entries, map[string]any{field: a.Count + a.Amount, "duration": a.Per})
		}
		return entries
	}
	all := []any{policy(keyPolicy, map[string]any{"key": "Authorization", "in": "header", "valuePrefix": "Bearer "})}
	if len(b.Requests) > 0 {
		// Use advanced-ratelimit with a constant key and an explicit status code. Otherwise this limit
		// would share its counter in Redis, and its entry in the router's cache, with the limit on tokens.
		all = append(all, policy("advanced-ratelimit", map[string]any{
			"quotas": []any{map[string]any{
				"name":          "requests",
				"limits":        limits(b.Requests, "limit"),
				"keyExtraction": []any{map[string]any{"type": "apiname"}, map[string]any{"type": "constant", "key": "requests"}},
			}},
			"onRateLimitExceeded": map[string]any{"statusCode": int64(http.StatusTooManyRequests)},
		}))
	}
	if len(b.Tokens) > 0 {
		all = append(all, policy(tokensPolicy, map[string]any{"totalTokenLimits": limits(b.Tokens, "count")}))
	}
	if len(b.USD) > 0 {
		// Responses pass the policies in reverse, so llm-cost has priced a call before the limit counts it.
		all = append(all, policy(dollarsPolicy, map[string]any{"budgetLimits": limits(b.USD, "amount")}), policy("llm-cost", nil))
	}
	return all
}

// uncompressed adds a policy that asks the LLM for uncompressed responses, if the policies limit tokens or
// dollars. These limits do not count a response in deflate or zstd, and can corrupt a response in gzip.
func uncompressed(policies []any) []any {
	has := func(name string) bool {
		return slices.ContainsFunc(policies, func(p any) bool {
			entry, _ := p.(map[string]any)
			return text(entry, "name") == name
		})
	}
	if has(headersPolicy) || !has(tokensPolicy) && !has(dollarsPolicy) {
		return policies
	}
	return append(slices.Clip(policies), policy(headersPolicy, map[string]any{"request": map[string]any{"headers": []any{header("Accept-Encoding", "identity")}}}))
}

// String describes a budget for the catalogue.
func (b budget) String() string {
	var terms []string
	for _, of := range []struct {
		format string
		all    []allowance
	}{{"%s requests/%s", b.Requests}, {"%s tokens/%s", b.Tokens}, {"$%s/%s", b.USD}} {
		for _, a := range of.all {
			terms = append(terms, fmt.Sprintf(of.format, strconv.FormatFloat(a.Count+a.Amount, 'f', -1, 64), a.Per))
		}
	}
	return list(terms)
}

// warning returns a message if callers can evade the budget, or "".
func (b budget) warning() string {
	if len(b.Requests) > 0 {
		return ""
	}
	return "a streamed answer that reports no token usage does not count against the budget, so nothing limits such calls; add budget.requests"
}
