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
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Version 1 of the policy subscription-validation checks a call's token, and counts the call against the plan's
// limit. Version 2 came with gateway 2.0.0-alpha. It checks the token, and leaves the counting to the limiters after
// it. A gateway gives a policy without a version the newest that it has, so its upgrade would end all limits.

// The versions of subscription-validation that are known.
const (
	SubscriptionV1 = "v1"
	SubscriptionV2 = "v2"
)

// The limiters, for a plan's conditions of the types request-count, tool-call-count and token-count.
const (
	PolicyRequestLimiter = "subscription-request-ratelimit"
	PolicyToolLimiter    = "subscription-tool-ratelimit"
	PolicyTokenLimiter   = "subscription-token-ratelimit"
)

// IsLimiter reports whether a policy enforces a plan's limits after subscription-validation v2.
func IsLimiter(p gateway.Policy) bool {
	return p.Name == PolicyRequestLimiter || p.Name == PolicyToolLimiter || p.Name == PolicyTokenLimiter
}

func lacksVersion(p gateway.Policy) bool { return p.Name == subscriptionPolicy && p.Version == "" }

// FollowsNewestValidation reports whether some operation has subscription-validation without a version.
func FollowsNewestValidation(spec gateway.AnySpec) bool {
	return slices.ContainsFunc(spec.Served(), func(o gateway.ServedOperation) bool { return slices.ContainsFunc(o.Policies, lacksVersion) })
}

// PinValidation gives each subscription-validation without a version the one that keeps the plans' limits enforced: v2
// if a limiter follows it in all of its calls, and else v1. Observed is nil before a create.
//
// A resource that may not update leaves the version out where its object does, or it would report drift for good.
func PinValidation[S gateway.ArtifactSpec[S]](w gateway.ArtifactWrite[S], observed *gateway.Artifact[S], mayUpdate bool) gateway.ArtifactWrite[S] {
	if !mayUpdate && observed != nil && FollowsNewestValidation(observed.Spec) {
		return w
	}
	// The other kinds take no subscriptions.
	switch s := any(&w.Spec).(type) {
	case *gateway.MCPSpec:
		s.Policies = pinned(s.Policies, false)
	case *gateway.RestAPISpec:
		eachHasLimiter := len(s.Operations) > 0
		s.Operations = slices.Clone(s.Operations)
		for i, o := range s.Operations {
			s.Operations[i].Policies = pinned(o.Policies, false)
			eachHasLimiter = eachHasLimiter && slices.ContainsFunc(o.Policies, IsLimiter)
		}
		s.Policies = pinned(s.Policies, eachHasLimiter)
	}
	return w
}

// pinned returns a copy of a list of policies. limiterFollows is true if a limiter runs after the whole list.
func pinned(policies []gateway.Policy, limiterFollows bool) []gateway.Policy {
	policies = slices.Clone(policies)
	for i, p := range slices.Backward(policies) {
		switch limiterFollows = limiterFollows || IsLimiter(p); {
		case !lacksVersion(p):
		case limiterFollows:
			policies[i].Version = SubscriptionV2
		default:
			policies[i].Version = SubscriptionV1
		}
	}
	return policies
}

// LackingLimiters returns the limiters that some operation which checks tokens needs in order to enforce all of a
// plan's limits, and lacks.
func LackingLimiters(spec gateway.AnySpec, plan *gateway.SubscriptionPlan) (lacking []string) {
	if !NeedsConditions(plan) {
		return nil // Version 1 enforces such a plan, and specnote.OfLimits judges version 2.
	}
	limiterOf := map[string]string{
		gateway.ConditionRequests: PolicyRequestLimiter, gateway.ConditionToolCalls: PolicyToolLimiter, gateway.ConditionTokens: PolicyTokenLimiter,
	}
	for _, o := range spec.Served() {
		at := slices.IndexFunc(o.Policies, func(p gateway.Policy) bool { return p.Name == subscriptionPolicy })
		if at < 0 {
			continue
		}
		for _, c := range plan.Conditions {
			limiter := limiterOf[c.Type]
			if limiter != "" && !slices.ContainsFunc(o.Policies[at:], func(p gateway.Policy) bool { return p.Name == limiter }) {
				lacking = append(lacking, limiter)
			}
		}
	}
	slices.Sort(lacking)
	return slices.Compact(lacking)
}
