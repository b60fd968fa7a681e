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

package gateway

import (
	"regexp"
	"slices"
	"strings"
)

// A policyID names a policy of a gateway's image. An empty version stands for the latest.
type policyID struct{ Name, Version string }

func (p policyID) String() string { return strings.TrimSpace(p.Name + " " + p.Version) }

// missingPolicy matches the errors of ResolvePolicyVersion, in the controller's pkg/config/policy_validator.go.
var missingPolicy = regexp.MustCompile(`policy '([^']+)'(?: major version '(v\d+)')? not found in loaded policy definitions`)

// missingPolicies reads both forms of a refusal: a RestApi's has field errors, and the other kinds list
// their errors in the message.
func missingPolicies(message string, fields []FieldError) map[policyID]bool {
	var missing map[policyID]bool
	for _, f := range append([]FieldError{{Message: message}}, fields...) {
		for _, match := range missingPolicy.FindAllStringSubmatch(f.Message, -1) {
			if missing == nil {
				missing = map[policyID]bool{}
			}
			missing[policyID{Name: match[1], Version: match[2]}] = true
		}
	}
	return missing
}

// SkippedPolicies returns the policies of a deployed artifact that the gateway's image lacks, going by the
// refusal of a write. The gateway serves the routes without them, and no read shows that. It does not serve
// such a GraphQL API at all.
func (a *Artifact[S]) SkippedPolicies(refusal error) (skipped []string) {
	e := AsError(refusal)
	if e == nil || len(e.missingPolicies) == 0 || !a.Routed().Deployed || KindOf[S]() == KindGraphQLAPI {
		return nil
	}
	for _, o := range a.Spec.Served() {
		for _, p := range o.Policies {
			// A refusal that names no version says that the image has none.
			if id := (policyID{Name: p.Name, Version: p.Version}); e.missingPolicies[id] || e.missingPolicies[policyID{Name: p.Name}] {
				skipped = append(skipped, id.String())
			}
		}
	}
	slices.Sort(skipped)
	return slices.Compact(skipped)
}

// WithoutPolicies returns a copy that lists no policy.
func (s RestAPISpec) WithoutPolicies() RestAPISpec {
	s.Policies, s.FaultPolicies, s.Operations = nil, nil, slices.Clone(s.Operations)
	for i := range s.Operations {
		s.Operations[i].Policies, s.Operations[i].FaultPolicies = nil, nil
	}
	return s
}

// WithoutPolicies returns a copy that lists no policy.
func (s MCPSpec) WithoutPolicies() MCPSpec {
	s.Policies, s.FaultPolicies = nil, nil
	return s
}

// WithoutPolicies returns a copy that lists no policy.
func (s LLMProviderSpec) WithoutPolicies() LLMProviderSpec {
	s.LLMPolicies = LLMPolicies{}
	return s
}

// WithoutPolicies returns a copy that lists no policy.
func (s LLMProxySpec) WithoutPolicies() LLMProxySpec {
	s.LLMPolicies, s.Provider.Transformer, s.AdditionalProviders = LLMPolicies{}, nil, slices.Clone(s.AdditionalProviders)
	for i := range s.AdditionalProviders {
		s.AdditionalProviders[i].Transformer = nil
	}
	return s
}

// WithoutPolicies returns a copy that lists no policy.
func (s GraphQLAPISpec) WithoutPolicies() GraphQLAPISpec {
	s.Policies = nil
	return s
}

// WithoutPolicies returns a copy that lists no policy. It has no settings of operations and cards either.
func (s AgentSpec) WithoutPolicies() AgentSpec {
	s.A2A.OperationConfigs, s.A2A.AgentCard = A2AOperationConfigs{Transports: s.A2A.OperationConfigs.Transports}, nil
	return s
}
