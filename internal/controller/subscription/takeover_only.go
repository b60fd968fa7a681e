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

package subscription

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// onlyTakesOver reports whether a Subscription may take over its predecessor's subscription, but not
// create one. That is how an access that is refused in a rebuilt cluster ends its former token.
func onlyTakesOver(cr *v1alpha1.Subscription, p managed.ManagementPoliciesChecker) bool {
	return cr.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptIfExclusive && !p.ShouldCreate() && p.ShouldUpdate()
}

// ruledOutByPlan reports whether another Subscription only takes over, and names a plan that a
// subscription is not on. A plan that is not deployed yet, or that only the gateway can resolve, may be any.
func (e *external) ruledOutByPlan(ctx context.Context, other *v1alpha1.Subscription, s gateway.Subscription) (bool, error) {
	if !onlyTakesOver(other, managed.NewManagementPoliciesResolver(true, other.GetManagementPolicies())) || other.Spec.ForProvider.SubscriptionPlanName != nil {
		return false, nil
	}
	plan, err := e.resolvePlan(ctx, other, nil, e.Read)
	return !plan.Pending && !plan.has(s), err
}

// has reports whether a subscription is known to be on the plan.
func (p desiredPlan) has(s gateway.Subscription) bool {
	return p.Problem == nil && p.ID == s.SubscriptionPlanID
}

// nothingToTakeOver is the message of a Subscription that only takes over, and has no candidate.
func (e *external) nothingToTakeOver(d desiredState) string {
	why := "the provider config's spec.ownership is not Exclusive"
	if e.Gateway.Exclusive() {
		why = fmt.Sprintf("API %q has no unowned subscription for %s on the spec's plan", d.APIID, describeApplication(d.ApplicationID))
	}
	return "there is nothing to take over, because " + why + "; to create a subscription, add Create to spec.managementPolicies"
}

// stillNothingToTakeOver spares a list per poll for each waiting request for access. After the first
// look, the count of unowned subscriptions shows when another is worthwhile.
func (e *external) stillNothingToTakeOver(cr *v1alpha1.Subscription, d desiredState) bool {
	return !e.namesImport(cr) && conditions.GenerationObserved(cr) &&
		cr.GetCondition(v1alpha1.TypeApplied).Message == e.nothingToTakeOver(d) && !e.Gateway.MayHaveUnowned(d.ApplicationID)
}

// keepsInheritedToken reports whether a subscription that was taken over keeps its token for now. Without
// a create, the token can neither be checked nor get its overlap.
func (e *external) keepsInheritedToken(cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription) bool {
	source, _ := tokenSource(cr)
	return onlyTakesOver(cr, e.Policies) && source != "" && !imported(in.baseline) && e.lastAppliedToken(cr, in, live) == nil
}

func inheritedTokenKept(id string) *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonRefused, "subscription %q was taken over and gets the spec's status, but keeps its former token; to have that token checked or replaced, add Create to spec.managementPolicies", id)
}
