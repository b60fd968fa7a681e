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
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// openToAnybody finds a credential or a vendor's budget that anybody can spend.
func openToAnybody(spec gateway.AnySpec) []Note {
	n := Note{Field: "anybody who reaches the gateway", Correction: "add a policy such as api-key-auth for all of its paths"}
	switch kind := kindOf(spec); {
	case kind == gateway.KindLLMProvider:
		n.Effect = "can call the LLM provider, and spend its vendor's key"
	case kind == gateway.KindLLMProxy:
		n.Effect = "can call the LLM proxy"
	case kind == gateway.KindMCP && translate.SendsCredential(spec):
		n.Effect, n.Correction = "can call the MCP server with this credential", "add a policy such as mcp-auth to spec.forProvider.policies"
	case kind == gateway.KindAgent && translate.SendsCredential(spec):
		n.Effect, n.Correction = "can call the agent with this credential", "add a policy such as api-key-auth to spec.forProvider.a2a.operationConfigs.policies"
	default:
		return nil
	}
	if !routing.IsOpen(spec) {
		return nil
	}
	return []Note{n}
}

func hasPolicy(policies []gateway.Policy, name string) bool {
	return slices.ContainsFunc(policies, func(p gateway.Policy) bool { return p.Name == name })
}

// uncheckedSubscriptions finds plans that subscription-validation does not enforce. No other policy checks tokens.
func uncheckedSubscriptions(spec gateway.AnySpec) []Note {
	const policy = "the policy " + routing.PolicySubscription
	if s, _ := spec.(gateway.GraphQLAPISpec); hasPolicy(s.Policies, routing.PolicySubscription) {
		return []Note{{
			Field: policy, Effect: "refuses every call that it checks, because a GraphQL API takes no subscriptions",
			Correction: "replace the policy with api-key-auth, and give each caller an ApiKey",
		}}
	}
	everyOperation, everyCall := translate.ChecksSubscriptions(spec)
	offersPlans, public := len(gateway.OfferedPlans(spec)) > 0, translate.PublicOperations(spec)
	var n Note
	switch {
	case offersPlans && len(public) > 0:
		n = Note{
			Field: "these operations", Effect: "need no subscription, because they lack " + policy + ": " + strings.Join(public, ", "),
			Correction: "add it to any that is not meant to be public", Circumstantial: true,
		}
	case offersPlans && !everyOperation:
		n = Note{
			Field: "the gateway", Effect: "lets everybody call the API, or some of its operations, without a subscription, because " + policy + " is missing",
			Correction: "add that policy to spec.forProvider.policies",
		}
	case offersPlans && !everyCall:
		n = Note{Field: "calls that do not meet the executionCondition of " + policy, Effect: "need no subscription", Correction: "remove the condition to check every call"}
	default:
		return nil
	}
	n.OnSubscriptions = true
	return []Note{n}
}

// wideMutualTLS finds an mtls-auth that reaches beyond its API's CAs or host.
func wideMutualTLS(spec gateway.AnySpec) (notes []Note) {
	s, _ := spec.(gateway.RestAPISpec)
	used := false
	check := func(parent string, policies []gateway.Policy) {
		for i, p := range policies {
			if p.Name != translate.PolicyMutualTLS {
				continue
			}
			var params struct{ Accept *json.RawMessage }
			_ = json.Unmarshal(p.Params, &params) // A policy without params has no accept either.
			if used = true; params.Accept == nil {
				notes = append(notes, Note{
					Effect: "admits the callers of every client CA on the gateway, from any namespace", Correction: "name your CAs in params.accept",
				}.at(fmt.Sprintf("%spolicies[%d]: mtls-auth", parent, i)))
			}
		}
	}
	check("", s.Policies)
	for i, o := range s.Operations {
		check(fmt.Sprintf("operations[%d].", i), o.Policies)
	}
	if used && slices.Contains(s.Summary().Hosts(), "*") {
		notes = append(notes, Note{
			Field: "the API", Effect: "has mtls-auth and no host of its own, so the gateway asks every connection for a client certificate, also those to other APIs",
			Correction: "set spec.forProvider.vhosts.main to a host name that callers send as SNI",
		})
	}
	return notes
}
