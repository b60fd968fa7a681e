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

package convert

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const dollarsPolicy = "llm-cost-based-ratelimit"

// BudgetNote returns a warning if an LLM provider or proxy limits tokens or dollars, and leaves it to
// callers to choose the encoding of the answers. Otherwise it returns "".
func BudgetNote(policies gateway.LLMPolicies) string {
	all := slices.Clone(policies.GlobalPolicies)
	for _, p := range slices.Concat(policies.OperationPolicies, policies.Policies) {
		for _, on := range p.Paths {
			all = append(all, gateway.Policy{Name: p.Name, Params: on.Params})
		}
	}
	budget := slices.IndexFunc(all, func(p gateway.Policy) bool {
		return p.Name == "token-based-ratelimit" || p.Name == dollarsPolicy
	})
	if budget < 0 || slices.ContainsFunc(all, func(p gateway.Policy) bool {
		return (p.Name == "set-headers" || p.Name == "remove-headers") && bytes.Contains(bytes.ToLower(p.Params), []byte(`"accept-encoding"`))
	}) {
		return ""
	}
	return "callers can evade the policy " + all[budget].Name + " by asking for a compressed answer; add the policy set-headers with the request header Accept-Encoding: identity"
}

// HasDollarBudget reports whether an LLM provider or proxy limits the cost of any calls.
func HasDollarBudget(policies gateway.LLMPolicies) bool {
	return slices.ContainsFunc(policies.GlobalPolicies, func(p gateway.Policy) bool { return p.Name == dollarsPolicy }) ||
		slices.ContainsFunc(slices.Concat(policies.OperationPolicies, policies.Policies), func(p gateway.PathPolicy) bool { return p.Name == dollarsPolicy })
}

// CountsCost reports whether a template locates the model and priced tokens, for at least one path.
// The total alone has no price.
func CountsCost(t gateway.LLMProviderTemplateSpec) bool {
	counts := func(m gateway.ResourceMapping) bool {
		return cmp.Or(m.PromptTokens, m.CompletionTokens, t.PromptTokens, t.CompletionTokens) != nil &&
			cmp.Or(m.RequestModel, m.ResponseModel, t.RequestModel, t.ResponseModel) != nil
	}
	return counts(gateway.ResourceMapping{}) || t.ResourceMappings != nil && slices.ContainsFunc(t.ResourceMappings.Resources, counts)
}
