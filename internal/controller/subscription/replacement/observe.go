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

package replacement

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Observe is the phase that starts or continues a replacement. live is nil if the gateway
// lacks the owned subscription. If the reconcile needs no step of a replacement, it returns no
// step, and the inputs for the next phases.
func (r *Replacer) Observe(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (spec.Inputs, *Step, error) {
	r.ReportOverlap()
	if !r.Policies.ShouldUpdate() {
		// Status must still show whether the second subscription is active. After an error, it keeps the last answer.
		_, _ = r.ReadSecond(ctx, in.Baseline, false)
		return in, nil, nil
	}
	active := r.CR.Status.Replacement != nil || kubestore.PendingReplacement(in) != nil
	if !active && (live == nil || !r.Wanted(ctx, in, live)) {
		return in, nil, nil
	}
	if state := r.CR.Status.Replacement; state != nil && token.PublishedInSecond(state.Phase) {
		// The upgraded gateway has accepted the token that it once ignored. While status.atProvider.ignoredUpdate names
		// that token, the token counts as new, and its 409 keeps the overlap from ending.
		r.updater.ForgetIgnored()
	}
	step, f, err := r.gatherFacts(ctx, in, live)
	if err != nil {
		return in, nil, err
	}
	next := decideReplacement(f)
	if next == stepForgetCreate {
		// Do this in Observe: a successful Update would reset the back-off of a create that keeps failing.
		// A conflict ends the reconcile here, before another create is sent for an outdated spec.
		r.endCreate()
		if err := r.records.StoreAnnotations(ctx, in.Baseline); err != nil {
			return in, nil, err
		}
		in.Attempt, f.Create, f.DeletesFirst = nil, createNone, false
		next = decideReplacement(f)
	}
	if f.bridging() && live != nil && in.TokenInDoubt == nil {
		// Do not resend the token after another client's update: the end of the overlap sends it anyway.
		r.updater.AcceptUpdatedAt(live)
	}
	r.oldPlanLasts = f.keepsOldPlan() && step.second.Status == gateway.SubscriptionActive
	switch in.Refusal = refusalOf(next); next {
	case stepAwaitOverlap:
		in.Refusal = r.awaitOverlap(ctx)
	case stepKeepsID:
		in.Refusal = r.keepsID()
	case stepCreate:
		// An in-place gateway keeps the owned subscription, and the end of a leaked token waits for nothing.
		if leaks := r.leaks.State(); f.UpdatesOnlyStatus && !leaks.Replaces && !leaks.PublishedLeaked {
			in.Refusal = spec.Erasure(r.CR, &step.Live).Check()
		}
	default:
	}
	if next == stepCreate && in.Refusal == nil && r.expectsConflict(ctx, step) {
		if err := r.tokens.RefusePasted(ctx, step.Token, step.Baseline); err != nil && !errors.As(err, &in.Refusal) {
			return in, nil, err
		}
	}
	if in.Refusal != nil || next == stepNone {
		return in, nil, nil //nolint:nilerr // Updater.Compare reports the refusal, and still sends the status.
	}

	step.Inputs, step.kind, step.wanted = in, next, f.Wanted
	if next == stepAwaitRouter {
		scheduling.ReconcileAt(ctx, r.phaseEnd())
	}
	r.reportStep(ctx, step, live)
	return in, &step, nil
}

// Wanted reports whether a new token gets a new subscription.
func (r *Replacer) Wanted(ctx context.Context, in spec.Inputs, live *gateway.Subscription) bool {
	if r.Gateway.UpdatesOnlyStatus() {
		return r.leaks.State().Replaces || r.tokens.MayReplace(ctx, in, live)
	}
	// A leaked token gets no overlap.
	return r.Gateway.UpdatesToken() && spec.Overlaps(r.CR) && !r.leaks.State().PublishedLeaked
}

// Note warns of an old token that a new plan has not reached, or returns "".
func (r *Replacer) Note() string {
	if !r.oldPlanLasts {
		return ""
	}
	return oldPlanNote
}

const oldPlanNote = "the old token keeps its former plan until the overlap ends, because this legacy gateway cannot change a plan; to end the old token now, set spec.rotation.overlap to 0s"

// gatherFacts reads the token, the second subscription and the result of a pending create.
func (r *Replacer) gatherFacts(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (step Step, f replacementFacts, err error) {
	d, b := in.Desired, in.Baseline
	step = Step{Change: update.Change{Inputs: in}, status: spec.StatusForCreate(r.CR, in)}
	f = replacementFacts{
		UpdatesOnlyStatus: r.Gateway.UpdatesOnlyStatus(), Gone: live == nil,
		Wanted: r.Wanted(ctx, in, live), AllowDowntime: r.CR.Spec.ReplacementPolicy == v1alpha1.ReplaceAllowDowntime,
		Allowed: r.Policies.ShouldCreate() && r.Policies.ShouldDelete(),

		MayChangeID: replaceable.OnRequest(r.CR) || r.leaks.State().Replaces || r.leaks.State().EndsPhase,

		LeakSparesOldToken: spec.GeneratesToken(r.CR) && r.leaks.State().PublishedLeaked && !r.leaks.State().EndsPhase,

		PlanRestoredRecently: r.memory.restoredRecently(r.CR.GetGeneration(), r.Now()),
	}
	if live == nil {
		if err := r.ConfirmGone(ctx, b); err != nil {
			return step, f, err
		}
		if f.LeakSparesOldToken {
			if err := r.standInForDeleted(ctx, &step); err != nil {
				return step, f, err
			}
		}
	} else {
		if step.Token, err = r.tokens.Observe(ctx, in, live, false); err != nil {
			return step, f, err
		}
		r.tokens.Remember(ctx, step.Token)
		step.Live, step.status = *live, statusForBoth(r.CR, in, live)
		f.Blocked = step.Blocked(r.CR)
		f.StatusDiffers = step.status != live.Status
		f.MustRevoke = f.StatusDiffers && d.Revokes()
		f.PlanDiffers = spec.DiffersBeyondStatus(d, live)
		step.recreates = f.recreates()
		f.HoldsResumption = step.Token.HoldsResumption
		f.Token, f.TokenUnverifiable = step.Token.State, r.isTokenUnverifiable(ctx, step)
	}

	if state := r.CR.Status.Replacement; state != nil {
		if step.second, step.secondErr = r.ReadSecond(ctx, b, d.Revokes()); step.secondErr != nil {
			if !d.Revokes() {
				return step, f, step.secondErr
			}
			step.second = &gateway.Subscription{ID: state.SecondID}
		}
		f.Phase, f.Due, f.SecondGone = state.Phase, !r.Now().Before(r.phaseEnd()), step.second == nil
		f.OldTokenOverdue = r.oldTokenIsOverdue(step)
		step.secondStatus = r.statusForSecond(step.status, step.second, step.Live)
		f.SecondStatusDiffers = step.second != nil && step.second.Status != step.secondStatus
		f.SecondPlanDiffers, f.PlanUnresolved = spec.DiffersBeyondStatus(d, step.second), d.Plan.Problem != nil
		if err := r.gatherLoss(ctx, &step, &f); err != nil {
			return step, f, err
		}
	}

	pending := kubestore.PendingReplacement(in)
	if pending != nil {
		f.Create, f.DeletesFirst = createUnanswered, pending.DeletesFirst
	}
	if f.MustRevoke || f.SecondStatusDiffers && (d.Revokes() || step.secondStatus != step.status) {
		// A revocation must not wait for a list or a Secret, nor fail with them. Without that read, assume that the new
		// token is published, so that a second subscription that consumers use is not deleted.
		f.HasSentToken, f.Published = true, token.Unpublished(f.Phase)
		return step, f, nil
	}
	if pending != nil {
		if f.Create, step.found, err = r.findCreate(ctx, in); err != nil {
			return step, f, err
		}
	}
	if step.sent, f.Published, err = r.publishedToken(ctx); !f.Published && err == nil {
		step.sent, err = r.sentToken(ctx, pending)
	}
	f.HasSentToken = step.sent.Value != ""
	return step, f, err
}

// standInForDeleted describes the owned subscription that replaceCurrent has deleted, so that the step goes on from it.
func (r *Replacer) standInForDeleted(ctx context.Context, step *Step) (err error) {
	step.Live = *kubestore.InStatus(r.CR)
	if step.Live.Status = step.status; step.Desired.Plan.Problem == nil {
		// The old plan may take no new subscriptions, so a corrected spec has to count.
		step.Live.SubscriptionPlanID = step.Desired.Plan.ID
	}
	step.Token, err = r.tokens.Observe(ctx, step.Inputs, &step.Live, false)
	return err
}

// findCreate looks for the result of a replacement's pending create.
func (r *Replacer) findCreate(ctx context.Context, in spec.Inputs) (createState, *gateway.Subscription, error) {
	state := r.CR.Status.Replacement
	if in.Attempt.Replaces.ID != in.Baseline.ID || state != nil && state.Phase == v1alpha1.ReplacementPropagating {
		// Status has the result, and the annotations were not written after it.
		return createOver, nil, nil
	}
	// The create may take effect and settle during the list.
	settled := r.records.UntilSettled() <= 0 || r.memory.madeNothing(in.Attempt)
	found, ambiguous, err := r.owners.FindResult(ctx, in)
	switch {
	case err != nil:
		return createNone, nil, err
	case ambiguous != nil:
		return createNone, nil, ambiguous
	case found != nil && kubestore.MatchesBaseline(in.Baseline, found):
		return createFound, found, nil
	case settled:
		return createOver, nil, nil
	}
	return createUnanswered, nil, nil
}

// sentToken returns the token that the replacement sent and has yet to publish. The value is empty
// if the spec names another token now, or a restart lost a generated token.
func (r *Replacer) sentToken(ctx context.Context, pending *record.Replaces) (token.Token, error) {
	var version *v1alpha1.TokenVersion
	state := r.CR.Status.Replacement
	switch {
	case state != nil && token.Unpublished(state.Phase):
		version = state.Token
	case pending != nil && pending.DeletesFirst && pending.Token != nil:
		version = pending.Token
	default:
		return token.Token{}, nil
	}
	t, err := secrets.ReadToken(ctx, r.Kube, r.CR)
	switch {
	case err != nil:
		return token.Token{}, err
	case t.Unreadable:
		return token.Token{}, t.Problem
	case version != nil && (token.SameVersion(version, t.Version) || t.Value == r.memory.sentToken):
		return t, nil
	case version != nil || !spec.GeneratesToken(r.CR):
		return token.Token{}, nil
	}
	return token.Token{Value: r.memory.sentToken, Rotate: true}, nil
}

// publishedToken returns the replacement's token if the connection Secret has it already, although
// status does not say so yet.
func (r *Replacer) publishedToken(ctx context.Context) (t token.Token, published bool, err error) {
	state := r.CR.Status.Replacement
	if state == nil || !token.Unpublished(state.Phase) || connectionsecret.Name(r.CR) == "" {
		return token.Token{}, false, nil
	}
	s, err := connectionsecret.Read(ctx, r.Kube, r.CR)
	if s == nil || !kubestore.Commits(s, state) {
		return token.Token{}, false, err
	}
	if leak.Record(r.CR.Status.Leaks).Has(string(s.Data[kubestore.KeyToken])) {
		// The published token has leaked, so the replacement is not finished with it.
		return token.Token{}, false, nil
	}
	// The token has handled the requests up to its publication. A later request needs another token.
	secrets.JoinRotation(r.CR, s.GetAnnotations()[v1alpha1.AnnotationRotateToken])
	value := string(s.Data[kubestore.KeyToken])
	return token.Token{Value: gateway.Secret(value), Uncleaned: gateway.Secret(strings.TrimSpace(value)), Version: state.Token}, true, nil
}

// expectsConflict reports whether the create of a change of plan is going to get a 409. Any other token may be new
// to the gateway, so diff has to predict a replacement for it.
func (r *Replacer) expectsConflict(ctx context.Context, step Step) bool {
	asImported := step.Token.State == token.Unknown && r.tokens.NeedsConfirmation() && r.tokens.IsUnedited(ctx)
	return step.recreates && (step.Token.State == token.Applied || asImported || step.wasRefused()) && !r.leaks.State().PublishedLeaked
}

// wasRefused reports whether a create with this version of the token's Secret was refused.
func (s Step) wasRefused() bool {
	a := s.Attempt
	return a != nil && a.Outcome == record.Refused && a.Replaces != nil && a.Replaces.ID == s.Baseline.ID && token.SameVersion(a.Replaces.Token, s.Token.Version)
}

// isTokenUnverifiable reports whether a create with this version of the token's Secret was refused, and another
// such create would lead no further.
func (r *Replacer) isTokenUnverifiable(ctx context.Context, step Step) bool {
	if !step.wasRefused() || r.leaks.State().PublishedLeaked || r.tokens.IsCorrected(ctx, step.Token, step.Baseline) {
		return false
	}
	// A new plan is worth the create if its 409 would count, as it does once the user has confirmed the token.
	return !step.recreates || r.ownedHas(ctx, step, verdict.Untraceable) == secrets.Unproven
}

// refusalOf returns the problem of a step that refuses a replacement, and nil for other steps.
func refusalOf(s stepKind) *rules.Problem {
	switch s { //nolint:exhaustive // The other steps refuse nothing.
	case stepNotAllowed:
		return rules.Problemf(v1alpha1.ReasonRefused, "the new token or plan needs a new subscription, but spec.managementPolicies lacks Create or Delete, or the resource is being deleted; add both policies, or undo the change; on an in-place gateway, you can remove spec.rotation.overlap instead")
	case stepUnknownToken:
		return update.PlanNeedsToken()
	case stepRestoredRecently:
		return rules.Problemf(v1alpha1.ReasonPlanMissing, "the gateway refused to create the subscription with the new plan, so the old plan was restored; the provider tries again after ten minutes or an edit of the spec; see the event PlanRestored for the gateway's reason")
	}
	return nil
}

// reportStep writes status for a reconcile that takes a step.
func (r *Replacer) reportStep(ctx context.Context, step Step, live *gateway.Subscription) {
	if live == nil {
		r.Found.Unready = beingCreatedAgain(step.Baseline)
		return
	}
	r.records.ReportReplacing(ctx, step.Inputs, live)
	if slices.Contains([]stepKind{stepCreate, stepRecordCreate, stepAwaitCreate, stepAwaitRouter, stepRotateOwned}, step.kind) {
		r.Found.Outcome = spec.Replacing
		// An unreadable Secret is reported when the new token is published.
		if doubt, _ := r.tokens.CheckPublished(ctx, step.Inputs, live, step.Token); doubt != nil || r.tokens.IsOverwritten(ctx, step.Inputs, live) {
			r.Found.Unready = "the gateway may refuse the token in the connection Secret, until the new token is published"
		}
		if step.Token.State == token.Changed {
			r.Found.Token = &spec.TokenFinding{State: token.Changed, Replaces: true}
		}
	}
}
