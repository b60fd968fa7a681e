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
	"cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// requestFor returns this access's request for a plan.
func (c accessFacts) requestFor(plan string) grant.Request {
	return grant.Request{Namespace: c.Namespace, Name: c.Name, Plan: plan}
}

// answer returns the requested product's answer to the plan in the spec.
func (c accessFacts) answer() grant.Answer {
	return c.Product.Spec.rules().Answer(c.requestFor(c.Spec.Plan), c.Now)
}

// decidePermission decides whether, and until when, the target's product grants this access the given plans. If the
// product is missing, it returns the last permission, which the annotations of the Subscription or ApiKey record.
func (c accessFacts) decidePermission(t target, granted *resource, plans ...string) grant.Permission {
	var earlier grant.Permission
	if granted != nil {
		earlier = grant.Recorded(granted.Object.GetAnnotations())
	}
	of := c.productOf(t)
	if of == nil {
		return earlier
	}
	access := grant.Access{Product: t.Product, Namespace: c.Namespace, Name: c.Name, API: t.API, Excluded: of.Excluded}
	return of.Spec.rules().Permit(access, earlier, c.Now, plans...)
}

// teamReason returns why the spec ends the access, or "". Crossplane calls no function for a deleted access.
func (c accessFacts) teamReason() string {
	return grant.TeamWithdrawal{Suspended: c.Spec.Suspended, ExpiresAt: grant.ParseInstant(c.Spec.ExpiresAt)}.Reason(c.Now)
}

// suspends reports whether the team or the product suspends the access. The provider enforces an expiry by its time.
func (c accessFacts) suspends(p grant.Permission) bool {
	return c.teamReason() == grant.ReasonSuspended || p.Withheld != ""
}

// undoRefusedMove reverts a change of plan that has not reached the gateway, if the product now refuses the
// new plan and still grants the old plan. Otherwise it returns the target unchanged.
func (c accessFacts) undoRefusedMove(t *target, sub *resource, accepted condition) (*target, condition) {
	applied := c.appliedPlan(sub)
	if t == nil || applied.Object == "" || applied.Name == t.Plan {
		return t, accepted
	}
	asked := c.decidePermission(*t, sub, t.Plan)
	if asked.Cause == "" || c.decidePermission(*t, sub, applied.Name).Withheld != "" {
		return t, accepted
	}
	back := *t
	back.Plan, back.PlanObject = applied.Name, applied.Object
	if back.PlanID != "" {
		back.PlanID = sub.subscription().Status.AtProvider.SubscriptionPlanID
	}
	refused := notAccepted(asked.Withheld, asked.Cause)
	if accepted.Status != isTrue {
		refused = accepted
	}
	return &back, refused
}

// withPermission returns the condition Accepted. If the product suspends the access, the cause of the
// suspension replaces the given condition.
func (c accessFacts) withPermission(accepted condition, t target, p grant.Permission) condition {
	if p.Cause == "" {
		return accepted
	}
	message := "this access is suspended, because " + p.Cause
	if isAboutPlan := p.Withheld != grant.ReasonNamespaceNotAllowed && p.Withheld != grant.ReasonSunset; isAboutPlan && accepted.Status != isTrue && c.Spec.Plan != t.Plan {
		// The team has tried to move to another plan, and needs to know why that failed.
		message += "; the change of plan has not been made: " + accepted.Message
	}
	return notAccepted(p.Withheld, message)
}

// nextChange returns when the decision about this access changes without an edit: at end, or when one of its
// denials expires.
func (c accessFacts) nextChange(end grant.Instant) grant.Instant {
	times := []grant.Instant{end}
	if of := cmp.Or(c.CurrentProduct, c.Product); of != nil && !of.Excluded {
		for _, d := range of.Spec.Denials {
			if d.Request == c.requestFor(d.Plan) {
				times = append(times, grant.ParseInstant(d.ExpiresAt))
			}
		}
	}
	return grant.Next(c.Now, times...)
}

// expiry returns when an access ends: at spec.expiresAt, or when the product's permission ends if that is earlier.
func (c accessFacts) expiry(p grant.Permission) grant.Instant {
	return grant.Earliest(grant.ParseInstant(c.Spec.ExpiresAt), p.Ends())
}
