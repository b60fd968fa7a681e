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

package selfservice

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// Observed is what a Subscription or ApiKey says, beyond its labels and annotations.
type Observed struct {
	// Grant is the last answer, or nil.
	Grant *v1alpha1.ProductGrant
	// PlanID is the plan that the gateway has, or empty.
	PlanID string
	// SpecPlanID or SpecPlanObject is the plan in the spec, by its ID or by the name of its SubscriptionPlan.
	SpecPlanID, SpecPlanObject string
	// Replacing is true while there is a second subscription, whose plan status does not show.
	Replacing bool
}

// ObservedOf returns what a Subscription or ApiKey says, and the zero value for other kinds.
func ObservedOf(o metav1.Object) Observed {
	switch o := o.(type) {
	case *v1alpha1.Subscription:
		p := &o.Spec.ForProvider
		return Observed{
			Grant: o.Status.Grant, PlanID: o.Status.AtProvider.SubscriptionPlanID, Replacing: o.Status.Replacement != nil,
			SpecPlanID: ptr.Deref(p.SubscriptionPlanID, ""), SpecPlanObject: ptr.Deref(p.SubscriptionPlanIDRef, v1alpha1.Reference{}).Name,
		}
	case *v1alpha1.ApiKey:
		return Observed{Grant: o.Status.Grant}
	}
	return Observed{}
}

// A Veto is the answer of a product and a team about a Subscription or ApiKey. The zero value objects to nothing.
type Veto struct {
	// Veto is the withdrawal that the provider enforces. Its Cause is empty if the product grants the plan that
	// the gateway has, and the team has ended nothing that the spec does not end.
	withdrawal.Veto

	// Paused is the team's withdrawal that a pause of its access holds back.
	Paused withdrawal.Veto
	// PlanCause says why the spec's plan, which the gateway does not have yet, must not be applied.
	PlanCause string

	// Grant is the value for status.grant, and Outdated is true if status has another.
	Grant    *v1alpha1.ProductGrant
	Outdated bool
	// NeedsReconcile is Outdated, unless status only lacks the digest, as that of every new resource does.
	NeedsReconcile bool
	// Changed is true if the answer has just closed the resource, or stopped doing so.
	Changed bool

	// of is nil for a resource that no access composed.
	of *facts
}

// facts are the input of decideVeto.
type facts struct {
	Observed

	Access grant.Access
	// Plan is the plan in the spec.
	Plan string
	// Recorded is the function's last permission.
	Recorded grant.Permission
	// Product is nil if the product is unknown. LabelsUnknown is true if the labels that it selects by are.
	Product       *product
	LabelsUnknown bool
	Team          teamFacts
	Now           time.Time
}

// decideVeto prefers the product's cause to the team's, because the team cannot undo it.
func decideVeto(f facts) Veto {
	last := ptr.Deref(f.Grant, v1alpha1.ProductGrant{})
	v, g := decideProductVeto(f, last)
	team, paused := decideTeamVeto(f, last)
	if g.Withdrawn == "" {
		g.Withdrawn, g.Reason = team.Cause, team.Reason
	}
	v.Veto, v.Paused = withdrawal.Veto{Reason: g.Reason, Cause: g.Withdrawn, Leaked: team.Leaked}, paused
	return v.withGrant(g, last)
}

// decideProductVeto judges an access by the plan that the gateway has: a change of plan that has not taken
// effect neither ends a suspension nor causes one. It returns the product's part of status.grant too.
func decideProductVeto(f facts, last v1alpha1.ProductGrant) (Veto, v1alpha1.ProductGrant) {
	if grant.IsTeamReason(last.Reason) {
		last.Withdrawn, last.Reason = "", ""
	}
	if f.Product == nil {
		// Without the digest, the access watches its product again.
		last.DecisionsDigest = ""
		return Veto{of: &f}, last
	}
	if f.LabelsUnknown {
		// A namespace that was closed stays closed, and the product's other rules still count.
		f.Access.Excluded = withdrawal.IsExclusion(&last)
	}
	if a, ok := f.Product.Spec.ModelApproval(f.Access.Namespace, f.Access.Name); ok {
		// The proxy has the budget of the approved plan, whichever plan the access asks for.
		f.Plan = a.Plan
	}
	// The function's record is out of date while Crossplane does not reconcile the access.
	f.Recorded.Sunset = cmp.Or(grant.ParseInstant(last.Sunset), f.Recorded.Sunset)
	f.Recorded.ManualPlans = slices.Compact(slices.Sorted(slices.Values(slices.Concat(last.ManualPlans, f.Recorded.ManualPlans))))

	applied := f.planWithID(f.PlanID)
	held, both := f.permit(applied), f.permit(applied, f.Plan)
	v := Veto{of: &f}
	if applied != f.Plan && !f.Access.Excluded {
		if asked := f.permit(f.Plan); asked.Withheld != grant.ReasonSunset {
			v.PlanCause = asked.Cause
		}
	}
	g := v1alpha1.ProductGrant{
		Withdrawn: held.Cause, Reason: held.Withheld, ApprovedUntil: string(held.ApprovedUntil), Sunset: string(both.Sunset), ManualPlans: both.ManualPlans,
	}
	if !f.LabelsUnknown {
		g.DecisionsDigest = f.Product.Spec.DecisionsDigest(f.Access.Namespace, f.Access.Name)
	}
	return v, g
}

func (v Veto) withGrant(g, last v1alpha1.ProductGrant) Veto {
	if !reflect.ValueOf(g).IsZero() {
		v.Grant = &g
	}
	v.Outdated, v.Changed = !reflect.DeepEqual(g, last), (g.Withdrawn == "") != (last.Withdrawn == "")
	last.DecisionsDigest = cmp.Or(last.DecisionsDigest, g.DecisionsDigest)
	v.NeedsReconcile = !reflect.DeepEqual(g, last)
	return v
}

func (f facts) permit(plans ...string) grant.Permission {
	return f.Product.Spec.Permit(f.Access, f.Recorded, f.Now, plans...)
}

// planWithID returns the name under which the access has a plan at the gateway. A product can rename a
// shared plan, or offer it under several names, so its names count only for another plan than the spec's.
func (f facts) planWithID(id string) string {
	var names []string
	inSpec := id == "" || id == f.SpecPlanID
	for _, p := range f.Product.Status.Plans {
		if p.ID == id {
			names, inSpec = append(names, p.Name), inSpec || f.SpecPlanObject != "" && p.Object == f.SpecPlanObject
		}
	}
	if inSpec || len(names) == 0 {
		return f.Plan
	}
	return f.Product.Spec.NameFor(f.Access, f.Now, names)
}

// PendingEvenIfPaused describes a withdrawal that the gateway may not have yet, or returns "". Unlike Judge, it
// includes the withdrawal of a paused access, which the provider reports and does not enforce.
func (v Veto) PendingEvenIfPaused(mg v1alpha1.Managed, now time.Time) string {
	pending := v.Judge(mg, now).Pending
	if pending != "" || v.Paused == (withdrawal.Veto{}) {
		return pending
	}
	if pending = v.Paused.Judge(mg, now).Pending; pending != "" {
		pending += "; remove the annotation " + meta.AnnotationKeyReconciliationPaused + " from the APIAccess"
	}
	return pending
}

// IsUnanswered reports whether the provider enforces the product, and status.grant is its answer to an earlier
// decision. Unlike Outdated it compares no text, which another release may word differently.
func (v Veto) IsUnanswered() bool {
	f := v.of
	if f == nil || f.Product == nil || f.Grant == nil || f.Grant.DecisionsDigest == "" {
		return false
	}
	byTeam := grant.IsTeamReason(v.Reason) || grant.IsTeamReason(f.Grant.Reason)
	return v.Changed && !byTeam || f.Grant.DecisionsDigest != f.Product.Spec.DecisionsDigest(f.Access.Namespace, f.Access.Name)
}

// OnSpecPlan returns the veto as it will be once the gateway has the plan in the spec.
func (v Veto) OnSpecPlan() Veto {
	if v.of == nil {
		return v
	}
	f := *v.of
	f.PlanID = ""
	return decideVeto(f)
}

// RefusesPlan reports whether the product refuses the access a subscription on this plan, if that is known.
func (v Veto) RefusesPlan(id string) (refused, known bool) {
	switch {
	case v.of == nil:
		return false, true
	case v.of.Product == nil:
		return false, false
	}
	return v.of.permit(v.of.planWithID(id)).Withheld != "", true
}
