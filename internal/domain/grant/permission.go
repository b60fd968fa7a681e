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

// An Access is an APIAccess or a claim that has a Subscription or ApiKey.
type Access struct {
	Product         Ref
	Namespace, Name string
	// API is the API's name in the product. It is empty for a model.
	API string
	// Excluded is true if the product does not allow the namespace.
	Excluded bool
}

// A Permission is a product's decision about an access.
type Permission struct {
	// Withheld is the reason why the product suspends the access, or empty.
	Withheld string
	// Cause explains Withheld, and names a way out. It is empty in a recorded permission.
	Cause string
	// ManualPlans are the access's plans that need approval.
	ManualPlans []string
	// ApprovedUntil and Sunset end the access.
	ApprovedUntil, Sunset Instant
}

// Ends returns when the product ends the access.
func (p Permission) Ends() Instant { return Earliest(p.ApprovedUntil, p.Sunset) }

// withhold suspends an access, unless there already is a reason.
func (p *Permission) withhold(reason, cause string) {
	if p.Withheld == "" {
		p.Withheld, p.Cause = reason, cause
	}
}

// Permit decides whether, and until when, the product grants an access that has all these plans.
// Removing an API, or a plan that needed approval, must not end a suspension. So their terms are
// taken from the earlier permission.
func (s Rules) Permit(a Access, earlier Permission, now time.Time, plans ...string) Permission {
	if a.Excluded {
		earlier.Withheld = ""
		earlier.withhold(ReasonNamespaceNotAllowed, fmt.Sprintf("APIProduct %s no longer allows namespace %q; "+
			"it comes back with the same token once the administrator allows the namespace in spec.allowedNamespaces", a.Product, a.Namespace))
		return earlier
	}

	p := Permission{Sunset: earlier.Sunset}
	api, offered := s.API(a.API)
	if offered {
		p.Sunset = api.Deprecation.End()
	}
	if p.Sunset.HasPassed(now) {
		p.withhold(ReasonSunset, s.Retirement(a.API, p.Sunset, now))
	}
	if !offered && a.API != "" && s.RemovalPolicy == RemovalSuspend {
		p.withhold(ReasonRemoved, fmt.Sprintf("APIProduct %s no longer has API %q; create an access to another API, or ask the administrator to put it back", a.Product, a.API))
	}
	for _, name := range slices.Compact(plans) {
		plan, offered := s.plan(name)
		manual := plan.Approval == ApprovalManual || !offered && slices.Contains(earlier.ManualPlans, name)
		if manual {
			p.ManualPlans = append(p.ManualPlans, name)
		}
		if !offered && s.RemovalPolicy == RemovalSuspend {
			p.withhold(ReasonRemoved, fmt.Sprintf("APIProduct %s no longer has plan %q; move the access to another plan, or ask the administrator to put it back", a.Product, name))
		}
		answer := s.answer(Request{Namespace: a.Namespace, Name: a.Name, Plan: name}, manual, now)
		p.ApprovedUntil = Earliest(p.ApprovedUntil, answer.Until)
		switch answer.Refusal {
		case ReasonApprovalPending:
			p.withhold(ReasonApprovalWithdrawn, fmt.Sprintf("it has no approval for plan %q; %s, or the access has to move to another plan", name, answer.howToApprove(a.Product, s)))
		case ReasonApprovalExpired, ReasonDenied:
			p.withhold(answer.Refusal, answer.Explain(a.Product, s))
		}
	}
	return p
}

// NameFor returns the name by which an access is judged, of the names that the product has for one plan at
// the gateway. The gateway does not say under which name the access got the plan. A name that the product
// grants goes first, because the access could move to that name and keep the plan. There must be a name.
func (s Rules) NameFor(a Access, now time.Time, names []string) string {
	for _, name := range names {
		if _, offered := s.plan(name); offered && s.Answer(Request{Namespace: a.Namespace, Name: a.Name, Plan: name}, now).Refusal == "" {
			return name
		}
	}
	return names[0]
}

// Retirement tells a team when an API ends, and where to go.
func (s Rules) Retirement(name string, sunset Instant, now time.Time) string {
	message := fmt.Sprintf("API %q is deprecated", name)
	if sunset.HasPassed(now) {
		message = fmt.Sprintf("API %q reached its sunset at %s", name, sunset)
	} else if sunset != "" {
		message += fmt.Sprintf(", and access ends at %s", sunset)
	}
	var d Deprecation
	if api, _ := s.API(name); api.Deprecation != nil {
		d = *api.Deprecation
	}
	if d.Successor != "" {
		message += fmt.Sprintf("; create an access to its successor, API %q", d.Successor)
	} else {
		message += "; ask the product's owner which API to use"
	}
	if d.Link != "" {
		message += "; see " + d.Link
	}
	return message
}
