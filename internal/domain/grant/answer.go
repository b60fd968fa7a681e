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

package grant

import (
	"fmt"
	"slices"
	"time"
)

// Reasons why a product refuses a request, or withholds an access. An APIAccess reports them in its
// condition Accepted.
const (
	ReasonNamespaceNotAllowed = "NamespaceNotAllowed"
	ReasonApprovalPending     = "ApprovalPending"
	ReasonApprovalWithdrawn   = "ApprovalWithdrawn"
	ReasonApprovalExpired     = "ApprovalExpired"
	ReasonDenied              = "Denied"
	ReasonSunset              = "Sunset"
	ReasonRemoved             = "Removed"
)

// ModelApproval returns the approval of an access to a model. An access has one proxy, with one
// budget, so only its last entry counts: CEL cannot refuse a second one within its cost limit.
func (s Rules) ModelApproval(namespace, name string) (Approval, bool) {
	for _, a := range slices.Backward(s.Approvals) {
		if s.LLM != nil && a.Namespace == namespace && a.Name == name {
			return a, true
		}
	}
	return Approval{}, false
}

// IsSuperseded reports whether a later approval gives an access to a model another plan.
func (s Rules) IsSuperseded(r Request) bool {
	a, ok := s.ModelApproval(r.Namespace, r.Name)
	return ok && a.Plan != r.Plan
}

// An Answer is what a product says to a request.
type Answer struct {
	Request Request
	// Refusal is empty, or the reason ApprovalPending, ApprovalExpired or Denied.
	Refusal string
	// Until is when the approval expires.
	Until Instant
	// OwnersReason is the reason of a denial, and DeniedUntil is when the denial expires.
	OwnersReason string
	DeniedUntil  Instant
}

// Answer returns the answer to a request for a plan that the product offers.
func (s Rules) Answer(r Request, now time.Time) Answer {
	plan, _ := s.plan(r.Plan)
	return s.answer(r, plan.Approval == ApprovalManual, now)
}

// answer honours a denial or an expiry even if the plan needs no approval, since the owner wrote
// them to keep an access out. For the same reason, a denial wins over an approval.
func (s Rules) answer(r Request, manual bool, now time.Time) Answer {
	a := Answer{Request: r}
	if d, denied := s.Denial(r, now); denied {
		a.Refusal, a.OwnersReason, a.DeniedUntil = ReasonDenied, d.Reason, ParseInstant(d.ExpiresAt)
		return a
	}
	if i := slices.IndexFunc(s.Approvals, func(a Approval) bool { return a.Request == r }); i >= 0 && !s.IsSuperseded(r) {
		if a.Until = ParseInstant(s.Approvals[i].ExpiresAt); a.Until.HasPassed(now) {
			a.Refusal = ReasonApprovalExpired
		}
	} else if manual {
		a.Refusal = ReasonApprovalPending
	}
	return a
}

// Waits reports whether the request is on the owner's list.
func (a Answer) Waits() bool {
	return a.Refusal == ReasonApprovalPending || a.Refusal == ReasonApprovalExpired
}

// Explain says why a request is refused, and who has to do what.
func (a Answer) Explain(ref Ref, s Rules) string {
	switch a.Refusal {
	case ReasonDenied:
		terms := ""
		if a.DeniedUntil != "" {
			terms = " until " + string(a.DeniedUntil)
		}
		if a.OwnersReason != "" {
			terms += fmt.Sprintf(", with the reason %q", a.OwnersReason)
		}
		return fmt.Sprintf("the owner of APIProduct %s has denied plan %q%s; choose another plan, or ask the owner to remove the entry in spec.denials", ref, a.Request.Plan, terms)
	case ReasonApprovalExpired:
		return fmt.Sprintf("the approval for plan %q expired at %s; the owner of APIProduct %s has to set a later expiresAt in spec.approvals, or the access has to move to another plan", a.Request.Plan, a.Until, ref)
	default:
		return fmt.Sprintf("plan %q needs approval: %s", a.Request.Plan, a.howToApprove(ref, s))
	}
}

func (a Answer) howToApprove(ref Ref, s Rules) string {
	if other, ok := s.ModelApproval(a.Request.Namespace, a.Request.Name); ok {
		change := fmt.Sprintf("the owner of APIProduct %s has to change %s in its spec.approvals to plan %s", ref, other.Request, a.Request.Plan)
		if slices.ContainsFunc(s.Denials, func(d Denial) bool { return d.Request == other.Request }) {
			return change
		}
		return change + ", or this access has to set spec.plan to " + other.Plan
	}
	return fmt.Sprintf("the owner of APIProduct %s has to add %s to its spec.approvals", ref, a.Request)
}
