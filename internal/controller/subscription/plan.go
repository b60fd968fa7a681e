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
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/replacement"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An observation is the decision of Observe. Create, Update and Delete carry it out, and Plan describes it.
type observation struct {
	// exists is true if the resource has a subscription at the gateway. It is also set without a subscription, to have
	// the runtime call Update or Delete in place of Create: for a token check, a clean-up or a step of a replacement.
	exists bool

	// At most one of the next seven fields is set, except that the check of an edited Secret can precede a change.
	create  *creation
	change  *update.Change
	replace *replacement.Step
	remove  *deletion
	// handover takes the place of a deletion.
	handover *writeplan.Handover
	// check has Update ask the gateway about a token, and then decide.
	check *tokenCheck
	// strays has Update end subscriptions that the resource made and does not own.
	strays *strays

	// resend is set after an unanswered write, also beside one of those fields.
	resend *resend

	// adopted is set if Observe has made the resource the owner of an existing subscription.
	adopted writeplan.Reason
	// lateInitialized is true if Observe has filled in fields of the spec.
	lateInitialized bool
}

// result tells the runtime whether to call Create, Update or Delete.
func (o *observation) result() managed.ExternalObservation {
	phase, why := o.choice()
	return managed.ExternalObservation{ResourceExists: o.exists, ResourceLateInitialized: o.lateInitialized, ResourceUpToDate: phase == "", Diff: why}
}

// choice names the phase that has chosen a write, and its reason, for the debug log. Both are empty if there is no write.
func (o *observation) choice() (phase, why string) {
	switch {
	case o.remove != nil:
		return "delete", "the resource is being deleted"
	case o.create != nil && o.create.recovered != nil:
		return "recover", "the result of an unanswered create was found"
	case o.create != nil:
		return "create", "the gateway has no subscription of this resource"
	case o.change != nil:
		return "update", "the gateway may differ in " + cmp.Or(strings.Join(o.change.Differences(), ", "), "a field that cannot be applied")
	case o.check != nil:
		return "token check", "it is unknown which subscription has the token"
	case o.strays != nil:
		return "clean-up", "the gateway has a subscription that this resource has made, and does not own"
	case o.replace != nil && !o.replace.Waits():
		return "replacement", o.replace.Why()
	case o.resend != nil:
		return "resend", "an earlier write got no response"
	}
	return "", ""
}

// Plan implements writeplan.Planner.
func (e *external) Plan(cr *v1alpha1.Subscription) writeplan.Plan {
	o, at := e.observation, cr.Status.AtProvider
	p := writeplan.Plan{ID: cmp.Or(at.ID, meta.GetExternalName(cr)), Subscription: &writeplan.Subscription{API: translate.APINameInStatus(cr)}}
	p.Phase, p.Cause = o.choice()
	if o.adopted != "" {
		p.Steps = []writeplan.Step{{Action: writeplan.Adopt, Reason: o.adopted}}
	}
	switch {
	case o.remove != nil:
		p.Steps = []writeplan.Step{{Action: writeplan.Delete, Reason: writeplan.ResourceDeleted, Notes: o.remove.nearMiss.Notes()}}
		p.Subscription.LeftAs = o.remove.leavesAs
	case o.create != nil && e.Policies.ShouldCreate():
		a := o.create.Attempt
		p.ID, p.Steps = a.RequestedID, []writeplan.Step{{Action: writeplan.Create, Reason: writeplan.Missing}}
		p.Subscription = &writeplan.Subscription{
			API: a.APIID, NewPlan: a.PlanID, Application: a.ApplicationID, Siblings: a.Known, IDTaken: !a.AbsentBefore,
			MayAdopt: e.owners.AdoptionPolicy() != v1alpha1.SubscriptionAdoptNever,
		}
		if id := o.create.lostID; id != "" {
			p.Steps[0].Notes = []string{"the provider reports TokenLost: " + e.describeTokenLost(id)}
		}
		p.Resumes = o.create.Baseline != nil && o.create.status == gateway.SubscriptionActive
		if refused := o.create.Immutable; refused != nil {
			p.Subscription.Immutable = &writeplan.Problem{Reason: refused.Reason, Message: refused.Message}
		}
	case o.check != nil && o.check.ofEdit:
		if o.change != nil {
			e.updater.Describe(&p, *o.change)
		}
		p.Steps = append(p.Steps, writeplan.Step{Action: writeplan.Update, Reason: writeplan.Unverified, Notes: []string{
			"the provider asks the gateway whether the token in the Secret is new; this legacy gateway takes a new token only with a new subscription, which spec.replacementPolicy would have to allow",
		}})
	case o.change != nil:
		e.updater.Describe(&p, *o.change)
	case o.check != nil && o.check.ofSpec != nil:
		update.Change{Inputs: o.check.in, Live: *o.check.Owned, Token: *o.check.ofSpec}.Describe(&p, writeplan.Step{Action: writeplan.Update}, true)
	case o.check != nil:
		p.Steps = append(p.Steps, writeplan.Step{Action: writeplan.Update, Reason: writeplan.Unverified, Notes: []string{"the provider first asks the gateway which token it has, and may then replace the token"}})
	case o.strays != nil:
		p.Steps, p.Leaves = append(p.Steps, o.strays.steps()...), o.strays.onFormerAPI
	case o.replace != nil && !o.replace.Waits():
		e.replacer.Describe(&p, *o.replace)
	case o.resend != nil:
		p.Steps = append(p.Steps, writeplan.Step{Action: writeplan.Update, Reason: writeplan.InProgress, Notes: []string{"an earlier write got no response, and a router may have missed it"}})
	}
	if len(p.Steps) > 0 {
		p.Resumes = p.Resumes || slices.ContainsFunc(p.Steps, activates) || slices.ContainsFunc(p.Steps, changesPlan) && e.resumesOnSpecPlan()
		e.describeLeaks(&p, cr)
	}
	return p
}

// steps describes the writes of deleteStrays.
func (s strays) steps() (steps []writeplan.Step) {
	add := func(action writeplan.Action, reason writeplan.Reason, note string) {
		steps = append(steps, writeplan.Step{Action: action, Reason: reason, Notes: []string{note}})
	}
	const isBack = "a replaced subscription is back at the gateway, and "
	switch {
	case len(s.former.ids) == 0:
	case s.former.leaked:
		add(writeplan.Update, writeplan.Leaked, isBack+"is suspended, because it may have a leaked token")
	default:
		add(writeplan.Update, writeplan.Differs, isBack+"gets the status "+s.former.status+" too")
	}
	if s.revived {
		add(writeplan.Delete, writeplan.Leaked, isBack+"may have a leaked token")
	}
	if len(s.leftovers) > 0 {
		add(writeplan.Delete, writeplan.InProgress, "a token check has left its subscription at the gateway")
	}
	if len(s.onFormerAPI) > 0 {
		add(writeplan.Update, writeplan.Differs, writeplan.FollowsNote)
	}
	return steps
}

func activates(s writeplan.Step) bool {
	return slices.ContainsFunc(s.Changes, func(c writeplan.Change) bool {
		return c.Path == writeplan.ForProvider+spec.FieldStatus && c.To == gateway.SubscriptionActive
	})
}

func changesPlan(s writeplan.Step) bool {
	return slices.ContainsFunc(s.Changes, func(c writeplan.Change) bool { return c.Path == writeplan.ForProvider+spec.FieldSubscriptionPlanID })
}

// resumesOnSpecPlan reports whether a product's veto ends with a change of plan. The product judges by the plan that
// the gateway has, so the activation is a later write than the planned one.
func (e *external) resumesOnSpecPlan() bool {
	return e.Veto.Cause != "" && e.CR.Status.AtProvider.Status != gateway.SubscriptionActive &&
		spec.Status(e.CR, e.Now(), e.Veto.OnSpecPlan()) == gateway.SubscriptionActive
}

// describeLeaks adds to a plan how the resource's leaks end.
func (e *external) describeLeaks(p *writeplan.Plan, cr *v1alpha1.Subscription) {
	leaks, status := e.leaks.State(), cr.Status.AtProvider.Status
	p.EndsLeak = leaks.Closing
	// A leak only postpones an activation. After a restore, that activation may undo a revocation.
	postponed := leaks.ClosesOwned || leaks.Undecided || e.observation.check != nil
	hasGoodToken := leaks.SpecIsGood || spec.GeneratesToken(cr)
	if postponed && hasGoodToken && leaks.Status == gateway.SubscriptionActive && status != gateway.SubscriptionActive {
		p.Subscription.ActivatesFrom = status
		// A subscription that is closed for a leak gets another token first.
		p.Resumes = p.Resumes || !leaks.ClosesOwned
	}
}

// RecallToken tells the plugin's diff command which token was applied last, as a running provider would
// remember. kube and cr show the cluster before the edit.
func (e *external) RecallToken(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) {
	e.tokens.Recall(ctx, kube, cr)
}
