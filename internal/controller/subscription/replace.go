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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/flapping"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// A replacement gives a Subscription a new token or plan by way of a new subscription. It serves a
// legacy gateway, which changes neither in place, and an overlap, which needs two subscriptions.
//
//	legacy, new token:   create -> Propagating -> publish, own the new ID -> Retiring -> delete the old
//	legacy, same token:  create (409) -> delete -> create -> own the new ID
//	in-place, overlap:   create -> Propagating -> publish -> Bridging -> delete the new, update the old
//	  and a new token:   Bridging -> update the old -> Rotating -> publish -> Retiring -> delete the new
//
// The write of the connection Secret commits a replacement. From then on consumers have the new token,
// so the step that publishes is only ever finished, whatever status or the spec says.
//
// Each reconcile takes one step. This file gathers the facts, replace_decide.go chooses the step,
// replace_create.go and replace_steps.go take it, and replace_records.go stores the state.
//
// The struct holds the part of an observation that the steps read.
type replacement struct {
	step step

	// status is the status that the owned subscription should have, and a new one. secondStatus differs
	// only if the product refuses the second subscription's plan, or one of the two tokens has leaked.
	status, secondStatus string

	// second is nil if there is no second subscription. If unreadable is set, only its ID is known.
	second     *gateway.Subscription
	unreadable error

	// found is the result of a create whose response was lost.
	found *gateway.Subscription

	// sent is the token that the replacement sent. Its value is empty if that token is lost.
	sent token
}

// observeReplacement is the phase that starts or continues a replacement. live is nil if the gateway
// lacks the owned subscription. If the reconcile needs no step of a replacement, it returns no
// observation, and the inputs for the next phases.
func (e *external) observeReplacement(ctx context.Context, cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription) (inputs, *observation, error) {
	e.reportOverlap(cr)
	active := cr.Status.Replacement != nil || pendingReplacement(in) != nil
	if !e.Policies.ShouldUpdate() || !active && (!e.wantsReplacements(cr) || live == nil) {
		return in, nil, nil
	}
	o, f, err := e.gatherFacts(ctx, cr, in, live)
	if err != nil {
		return in, nil, err
	}
	next := decideReplacement(f)
	if next == stepForgetCreate {
		// This is no Update, whose success would reset the back-off of a create that keeps failing.
		if err := e.forgetCreate(ctx, cr, in.baseline); err != nil {
			return in, nil, err
		}
		in.attempt, f.Create, f.DeletesFirst = nil, createNone, false
		next = decideReplacement(f)
	}
	if f.bridging() && live != nil {
		// An external write is not answered now: the end of the overlap sends the token anyway.
		e.acceptUpdatedAt(cr, live)
	}
	if in.refusal = refusalOf(next); in.refusal != nil || next == stepNone {
		return in, nil, nil //nolint:nilerr // compare reports the refusal, and still sends the status.
	}

	o.inputs, o.replacement.step = in, next
	o.result = managed.ExternalObservation{ResourceExists: true, ResourceUpToDate: next == stepAwaitRouter, Diff: "replacement"}
	if next == stepAwaitRouter {
		scheduling.ReconcileAt(ctx, e.phaseEnd(cr))
	}
	e.reportStep(ctx, cr, o, live)
	return in, &o, nil
}

func (e *external) wantsReplacements(cr *v1alpha1.Subscription) bool {
	return e.legacy() && (replaceable(cr) || e.leak.Replaces) || e.inPlace() && overlaps(cr) && !e.leak.ClosesCurrent
}

// gatherFacts reads the token, the second subscription and the result of a pending create.
func (e *external) gatherFacts(ctx context.Context, cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription) (o observation, f replacementFacts, err error) {
	d, b := in.desired, in.baseline
	o = observation{inputs: in, replacement: replacement{status: statusForCreate(cr, in)}}
	f = replacementFacts{
		Legacy: e.legacy(), Gone: live == nil,
		Wanted: e.wantsReplacements(cr), AllowDowntime: cr.Spec.ReplacementPolicy == v1alpha1.ReplaceAllowDowntime,
		Allowed: e.Policies.ShouldCreate() && e.Policies.ShouldDelete(),

		LeakSparesOldToken: generatesToken(cr) && e.leak.ClosesCurrent && !e.leak.ClosesOther,

		PlanRestoredRecently: e.memory.plans.restoredRecently(cr.GetGeneration(), e.now()),
	}
	if live == nil {
		if err := e.confirmGone(ctx, b); err != nil {
			return o, f, err
		}
	} else {
		if o.token, err = e.observeToken(ctx, cr, in, live, false); err != nil {
			return o, f, err
		}
		e.rememberToken(ctx, cr, o.token)
		u := updateFacts{Desired: d, Renamed: checkExternalName(b, cr), Immutable: checkImmutable(b, d, live), Token: o.token.state, TokenProblem: o.token.problem}
		o.live, o.replacement.status = *live, statusForBoth(u, live)
		f.Blocked = u.blocker() != nil || d.Plan.Pending
		f.Token, f.TokenUnverifiable = o.token.state, tokenUnverifiable(in, o.token)
		f.StatusDiffers = o.replacement.status != live.Status
		f.MustRevoke = f.StatusDiffers && d.revokes()
		f.PlanDiffers = d.Plan.ID != live.SubscriptionPlanID
	}

	r := &o.replacement
	if state := cr.Status.Replacement; state != nil {
		if r.second, r.unreadable = e.readSecond(ctx, cr, b, d.revokes()); r.unreadable != nil {
			if !d.revokes() {
				return o, f, r.unreadable
			}
			r.second = &gateway.Subscription{ID: state.SecondID}
		}
		f.Phase, f.Due, f.SecondGone = state.Phase, !e.now().Before(e.phaseEnd(cr)), r.second == nil
		r.secondStatus = e.statusForSecond(r.status, r.second, o.live)
		e.leak.secondRefuses = r.unreadable == nil && (r.second == nil || r.second.Status != gateway.SubscriptionActive)
		f.SecondStatusDiffers = r.second != nil && r.second.Status != r.secondStatus
		f.SecondPlanDiffers = r.second != nil && r.second.SubscriptionPlanID != d.Plan.ID
	}

	pending := pendingReplacement(in)
	if pending != nil {
		f.Create, f.DeletesFirst = createUnanswered, pending.DeletesFirst
	}
	if f.MustRevoke || f.SecondStatusDiffers && (d.revokes() || r.secondStatus != r.status) {
		// A revocation must not wait for a list or a Secret, nor fail with them. The sent token is
		// assumed to be published, so that the second subscription is not deleted unseen.
		f.HasSentToken, f.Published = true, unpublished(f.Phase)
		return o, f, nil
	}
	if pending != nil {
		if f.Create, r.found, err = e.findCreate(ctx, cr, in); err != nil {
			return o, f, err
		}
	}
	if r.sent, f.Published, err = e.publishedToken(ctx, cr); !f.Published && err == nil {
		r.sent, err = e.sentToken(ctx, cr, pending)
	}
	f.HasSentToken = r.sent.value != ""
	return o, f, err
}

// statusForBoth is the spec's status. If that is unset or may not be granted, the second
// subscription follows the owned subscription.
func statusForBoth(u updateFacts, live *gateway.Subscription) string {
	if u.Desired.Status == "" || u.Renamed != nil && !u.Desired.revokes() {
		return live.Status
	}
	return u.Desired.Status
}

// readSecond reads the second subscription. It returns nil if there is none.
func (e *external) readSecond(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline, urgent bool) (*gateway.Subscription, error) {
	state, opts := cr.Status.Replacement, e.Read
	if state == nil {
		return nil, nil
	}
	if opts.Second = true; urgent {
		ctx, opts = connection.ForRevocation(ctx), opts.Live()
	}
	s, err := e.Gateway.ObserveSubscription(ctx, opts, state.SecondID)
	switch {
	case gateway.IsAbsent(err) && state.SecondCreationStamp == nil && !e.apiWentSince(state.Since.Time):
		// No read has shown the subscription yet, so the 404 may be read lag.
		return nil, rules.AwaitFirstRead(state.Since.Time, e.now())
	case err != nil:
		return nil, resource.Ignore(gateway.IsAbsent, err)
	}
	if fits, err := e.fitsBaseline(ctx, b, s); err != nil || !fits {
		return nil, err
	}
	state.SecondCreationStamp = conditions.Microseconds(s.CreatedAt)
	return s, nil
}

// findCreate looks for the result of a replacement's pending create.
func (e *external) findCreate(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (createState, *gateway.Subscription, error) {
	state := cr.Status.Replacement
	if in.attempt.Replaces.ID != in.baseline.ID || state != nil && state.Phase == v1alpha1.ReplacementPropagating {
		// Status has the result, and the annotations were not written after it.
		return createOver, nil, nil
	}
	// The create may take effect and settle during the list.
	settled := e.untilSettled(cr) <= 0
	found, ambiguous, err := e.findResult(ctx, cr, in)
	switch {
	case err != nil:
		return createNone, nil, err
	case ambiguous != nil:
		return createNone, nil, ambiguous
	case found != nil && matchesBaseline(in.baseline, found):
		return createFound, found, nil
	case settled:
		return createOver, nil, nil
	}
	return createUnanswered, nil, nil
}

// sentToken returns the token that the replacement sent and has yet to publish. The value is empty
// if the spec names another token now, or a restart lost a generated token.
func (e *external) sentToken(ctx context.Context, cr *v1alpha1.Subscription, pending *record.Replaces) (token, error) {
	var version *v1alpha1.TokenVersion
	state := cr.Status.Replacement
	switch {
	case state != nil && unpublished(state.Phase):
		version = state.Token
	case pending != nil && pending.DeletesFirst && pending.Token != nil:
		version = pending.Token
	default:
		return token{}, nil
	}
	t, err := readToken(ctx, e.Kube, cr)
	switch {
	case err != nil:
		return token{}, err
	case t.unreadable:
		return token{}, t.problem
	case version != nil && (sameVersion(version, t.version) || t.value == e.memory.tokens.unpublished):
		return t, nil
	case version != nil || !generatesToken(cr):
		return token{}, nil
	}
	return token{value: e.memory.tokens.unpublished, rotate: true}, nil
}

// publishedToken returns the replacement's token if the connection Secret has it already, although
// status does not say so yet.
func (e *external) publishedToken(ctx context.Context, cr *v1alpha1.Subscription) (t token, published bool, err error) {
	state := cr.Status.Replacement
	if state == nil || !unpublished(state.Phase) || connectionSecretName(cr) == "" {
		return token{}, false, nil
	}
	s, err := connectionsecret.Read(ctx, e.Kube, cr)
	// Earlier releases gave only a generated token its time, but on a legacy gateway the ID tells too.
	if s == nil || len(s.Data[keyToken]) == 0 || !issuedAtOf(s).Equal(state.Since.Time) && string(s.Data[keySubscriptionID]) != state.SecondID {
		return token{}, false, err
	}
	if leak.Record(cr.Status.Leaks).Has(string(s.Data[keyToken])) {
		// Nobody may use that token, so there is nothing to finish.
		return token{}, false, nil
	}
	return token{value: gateway.Secret(s.Data[keyToken]), version: state.Token}, true, nil
}

// rememberToken learns the MAC of an applied token after a restart. Without the MAC, the next edit
// of its Secret could not be told from a new token but by a create.
func (e *external) rememberToken(ctx context.Context, cr *v1alpha1.Subscription, t token) {
	if e.memory.tokens.applied != nil || t.state != tokenApplied || generatesToken(cr) {
		return
	}
	if read, err := e.loadToken(ctx, cr, t); err == nil && sameVersion(read.version, t.version) && read.uncleaned == read.value {
		e.memory.tokens.applied = e.mac(read.value)
	}
}

// refusalOf returns the problem of a step that refuses a replacement, and nil for other steps.
func refusalOf(s step) *rules.Problem {
	switch s { //nolint:exhaustive // The other steps refuse nothing.
	case stepNotAllowed:
		return rules.Problemf(v1alpha1.ReasonRefused, "the new token or plan needs a new subscription, but spec.managementPolicies lacks Create or Delete; add both, or undo the change, or on an in-place gateway remove spec.rotation.overlap")
	case stepUnknownToken:
		return rules.Problemf(v1alpha1.ReasonLegacyGateway, "this legacy gateway cannot change the plan of a subscription, and the provider cannot create it again because it does not know the subscription's token for certain; rotate the token, which also applies the plan, or restore the plan in the spec")
	case stepRestoredRecently:
		return retryWithin(flapping.Pause, rules.Problemf(v1alpha1.ReasonPlanMissing, "the gateway refused to create the subscription with the new plan, so the old plan was restored; the event PlanRestored has the gateway's reason, and the provider tries again after ten minutes or an edit of the spec"))
	}
	return nil
}

// reportStep writes status for a reconcile that takes a step.
func (e *external) reportStep(ctx context.Context, cr *v1alpha1.Subscription, o observation, live *gateway.Subscription) {
	if live == nil {
		conditions.Set(cr, xpv2.Unavailable().WithMessage(beingCreatedAgain(o.baseline)))
		return
	}
	pending := cr.Status.CreateAttempt
	e.reportLive(ctx, cr, o.inputs, live)
	cr.Status.Deployed = true
	if pendingReplacement(o.inputs) != nil {
		cr.Status.CreateAttempt = pending
	}
	if slices.Contains([]step{stepCreate, stepRecordCreate, stepAwaitCreate, stepAwaitRouter, stepRotateOwned}, o.replacement.step) {
		conditions.Set(cr, xpv2.Available(), conditions.NotApplied(v1alpha1.ReasonReplacing, "the new token or plan is being applied; the old token works meanwhile"))
		if o.token.state == tokenChanged {
			conditions.Set(cr, tokenNotApplied())
		}
	}
}
