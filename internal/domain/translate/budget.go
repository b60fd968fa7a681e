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

package translate

import (
	"cmp"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// PolicyDollars limits the cost of calls to an LLM.
const PolicyDollars = "llm-cost-based-ratelimit"

// HasDollarBudget reports whether an LLM provider or proxy limits the cost of any calls.
func HasDollarBudget(policies gateway.LLMPolicies) bool {
	return slices.ContainsFunc(policies.GlobalPolicies, func(p gateway.Policy) bool { return p.Name == PolicyDollars }) ||
		slices.ContainsFunc(slices.Concat(policies.OperationPolicies, policies.Policies), func(p gateway.PathPolicy) bool { return p.Name == PolicyDollars })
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
