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

package specnote

import (
	"bytes"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// evadableBudget finds a limit on tokens or dollars that leaves the encoding of the answers to callers.
func evadableBudget(spec gateway.AnySpec) []Note {
	var policies gateway.LLMPolicies
	switch s := spec.(type) {
	case gateway.LLMProviderSpec:
		policies = s.LLMPolicies
	case gateway.LLMProxySpec:
		policies = s.LLMPolicies
	}
	all := slices.Clone(policies.GlobalPolicies)
	for _, p := range slices.Concat(policies.OperationPolicies, policies.Policies) {
		for _, on := range p.Paths {
			all = append(all, gateway.Policy{Name: p.Name, Params: on.Params})
		}
	}
	budget := slices.IndexFunc(all, func(p gateway.Policy) bool {
		return p.Name == "token-based-ratelimit" || p.Name == translate.PolicyDollars
	})
	if budget < 0 || slices.ContainsFunc(all, func(p gateway.Policy) bool {
		return (p.Name == "set-headers" || p.Name == "remove-headers") && bytes.Contains(bytes.ToLower(p.Params), []byte(`"accept-encoding"`))
	}) {
		return nil
	}
	return []Note{{
		Field:      "the policy " + all[budget].Name,
		Effect:     "has a limit that callers can evade by asking for a compressed answer",
		Correction: "add the policy set-headers with the request header Accept-Encoding: identity",
		Lacks:      "headers",
	}}
}
