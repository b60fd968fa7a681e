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
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// OfLimits finds the operations whose policies check tokens, and may leave the limits of plans unenforced.
func OfLimits(spec gateway.AnySpec) (notes []Note) {
	if kind := kindOf(spec); kind != gateway.KindRestAPI && kind != gateway.KindMCP {
		return nil // The other kinds take no subscriptions.
	}
	for _, o := range spec.Served() {
		if n := OfLimitsIn(o.Policies); n != (Note{}) && !slices.Contains(notes, n) {
			notes = append(notes, n)
		}
	}
	return notes
}

// OfLimitsIn is OfLimits for the policies of one operation. It returns the zero Note if all is well.
func OfLimitsIn(policies []gateway.Policy) Note {
	const policy = "the policy " + routing.PolicySubscription
	at := slices.IndexFunc(policies, func(p gateway.Policy) bool { return p.Name == routing.PolicySubscription })
	if at < 0 {
		return Note{}
	}
	version, limiter := policies[at].Version, slices.IndexFunc(policies, translate.IsLimiter)
	n := Note{Lacks: "version", OnSubscriptions: true}
	switch limiterFollows := slices.ContainsFunc(policies[at:], translate.IsLimiter); {
	case strings.Contains(version, translate.ExpressionStart), limiterFollows && (version == "" || version == translate.SubscriptionV2):
		return Note{}
	case version == "":
		n.Field, n.Effect = policy, "has no version, so from gateway 2.0.0-alpha on it is v2, which enforces no limits of plans by itself"
		n.Correction = "set version: v1"
	case version == translate.SubscriptionV2:
		n.Field, n.Effect = policy+" v2", "enforces no limits of plans by itself, and some or all operations have no limiter after it"
		n.Correction = "add " + translate.PolicyRequestLimiter + " after it, and for tool calls or tokens " + translate.PolicyToolLimiter + " or " + translate.PolicyTokenLimiter + ", or use v1"
	case version != translate.SubscriptionV1 && version != "v0":
		n.Field, n.Effect = policy+" "+version, "is not known to enforce the limits of plans"
		n.Correction = "use v1, or check that a call over the limit fails"
	case limiter >= 0:
		n.Field, n.Effect = "the policy "+policies[limiter].Name, "counts calls only after "+routing.PolicySubscription+" v2"
		n.Correction = "set version: v2 there, and put a limiter after it in every operation"
	default:
		return Note{}
	}
	return n
}
