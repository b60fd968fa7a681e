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
	"slices"
	"time"
)

// approvalManual is the approval of a plan that the product's owner grants to each access.
const approvalManual = "Manual"

// plan returns the plan of this name, if the product offers it.
func (s productSpec) plan(name string) (productPlan, bool) {
	if i := slices.IndexFunc(s.Plans, func(p productPlan) bool { return p.Name == name }); i >= 0 {
		return s.Plans[i], true
	}
	return productPlan{}, false
}

func (s productSpec) hasManualPlan() bool {
	return slices.ContainsFunc(s.Plans, func(p productPlan) bool { return p.Approval == approvalManual })
}

// requestFor returns this access's request for a plan.
func (c accessFacts) requestFor(plan string) planRequest {
	return planRequest{Namespace: c.Namespace, Name: c.Name, Plan: plan}
}

// String formats a request as an entry of spec.approvals.
func (r planRequest) String() string {
	return fmt.Sprintf("{namespace: %s, name: %s, plan: %s}", r.Namespace, r.Name, r.Plan)
}

// fields returns a request as an entry of a product's status.
func (r planRequest) fields() map[string]any {
	return map[string]any{"namespace": r.Namespace, "name": r.Name, "plan": r.Plan}
}

// modelApproval returns the approval of an access to a model. An access has one proxy, with one
// budget, so only its last entry counts: CEL cannot refuse a second one within its cost limit.
func (s productSpec) modelApproval(namespace, name string) (approval, bool) {
	for _, a := range slices.Backward(s.Approvals) {
		if s.LLM != nil && a.Namespace == namespace && a.Name == name {
			return a, true
		}
	}
	return approval{}, false
}

func (s productSpec) isSuperseded(r planRequest) bool {
	a, ok := s.modelApproval(r.Namespace, r.Name)
	return ok && a.Plan != r.Plan
}

// An answer is what a product's spec says to a request.
type answer struct {
	Request planRequest
	// Refusal is empty, or the reason ApprovalPending, ApprovalExpired or Denied.
	Refusal string
	// Until is when the approval expires.
	Until instant
	// OwnersReason is the reason of a denial.
	OwnersReason string
}

// answer returns the answer to a request for a plan that the product offers.
func (s productSpec) answer(r planRequest, now time.Time) answer {
	plan, _ := s.plan(r.Plan)
	return s.answerTo(r, plan.Approval == approvalManual, now)
}

// answerTo honours a denial or an expiry even if the plan needs no approval, since the owner wrote
// them to keep an access out.
func (s productSpec) answerTo(r planRequest, manual bool, now time.Time) answer {
	a := answer{Request: r}
	if i := slices.IndexFunc(s.Denials, func(d denial) bool { return d.planRequest == r }); i >= 0 {
		a.Refusal, a.OwnersReason = reasonDenied, s.Denials[i].Reason
		return a
	}
	if i := slices.IndexFunc(s.Approvals, func(a approval) bool { return a.planRequest == r }); i >= 0 && !s.isSuperseded(r) {
		if a.Until = parseInstant(s.Approvals[i].ExpiresAt); a.Until.hasPassed(now) {
			a.Refusal = reasonApprovalExpired
		}
	} else if manual {
		a.Refusal = reasonApprovalPending
	}
	return a
}

// waits reports whether the request is on the owner's list.
func (a answer) waits() bool {
	return a.Refusal == reasonApprovalPending || a.Refusal == reasonApprovalExpired
}

// explain says why a request is refused, and who has to do what.
func (a answer) explain(ref productRef, s productSpec) string {
	switch a.Refusal {
	case reasonDenied:
		reason := ""
		if a.OwnersReason != "" {
			reason = fmt.Sprintf(", with the reason %q", a.OwnersReason)
		}
		return fmt.Sprintf("the owner of APIProduct %s has denied plan %q%s; choose another plan, or ask the owner to remove the entry in spec.denials", ref, a.Request.Plan, reason)
	case reasonApprovalExpired:
		return fmt.Sprintf("the approval for plan %q expired at %s; the owner of APIProduct %s has to set a later expiresAt in spec.approvals, or the access has to move to another plan", a.Request.Plan, a.Until, ref)
	default:
		return fmt.Sprintf("plan %q needs approval: %s", a.Request.Plan, a.howToApprove(ref, s))
	}
}

func (a answer) howToApprove(ref productRef, s productSpec) string {
	if other, ok := s.modelApproval(a.Request.Namespace, a.Request.Name); ok {
		return fmt.Sprintf("the owner of APIProduct %s has to change %s in its spec.approvals to plan %s, or this access has to set spec.plan to %s", ref, other.planRequest, a.Request.Plan, other.Plan)
	}
	return fmt.Sprintf("the owner of APIProduct %s has to add %s to its spec.approvals", ref, a.Request)
}
