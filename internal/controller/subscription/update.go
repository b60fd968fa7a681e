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
	"fmt"
	"net/http"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// Update a Subscription as Observe decided.
func (e *external) Update(ctx context.Context, cr *v1alpha1.Subscription) (managed.ExternalUpdate, error) {
	defer e.reportLeak(cr)
	o := e.observation
	if o.checksToken {
		next, err := e.checkToken(ctx, cr, o)
		if err != nil || next.result.ResourceUpToDate {
			return managed.ExternalUpdate{}, e.reportError(cr, err, false)
		}
		o = *next
	}
	carryOut := e.updateInPlace
	if o.replacement.step != stepNone {
		carryOut = e.replace
	}
	err := carryOut(ctx, cr, o)
	if err == nil && e.leak.Replaces && o.replacement.step == stepNone {
		// The next reconcile lets the new token through.
		scheduling.ReconcileAt(ctx, e.now().Add(leakPause))
	}
	if gateway.IsNotFound(err) {
		err = scheduling.RetryAfter(errors.Errorf("the gateway did not find subscription %q to update; reading it again", o.baseline.ID), 0)
	}
	err = e.reportError(cr, err, false)
	e.noteTokenRivals(ctx, cr, o.baseline)
	return managed.ExternalUpdate{}, err
}

func (e *external) updateInPlace(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	after, err := e.apply(ctx, cr, o)
	if fields := differs(o.desired, after); err != nil && len(fields) > 0 {
		// Even if the gateway is unavailable now, these fields are known to differ.
		conditions.Set(cr, xpv2.Unavailable().WithMessage(describeDifferences(o.desired, after, fields)))
	}
	if p := (*rules.Problem)(nil); o.token.lost && errors.As(err, &p) && p.Reason == v1alpha1.ReasonLegacyGateway {
		return rules.Problemf(p.Reason, "connection Secret %q no longer has the generated token, and this legacy gateway cannot change the token of a subscription; %s, or restore the Secret", connectionSecretName(cr), allowReplacement)
	}
	return err
}

// apply carries out the update. Like putAll and putStatus, it returns the last known state of the
// subscription, also with an error.
func (e *external) apply(ctx context.Context, cr *v1alpha1.Subscription, o observation) (gateway.Subscription, error) {
	switch u := o.update; {
	case u.Action == actionFull:
		return e.putAll(ctx, cr, o)
	case u.Action == actionStatus:
		return e.putStatus(ctx, cr, o, u.Problem)
	case u.Problem == nil:
		return o.live, nil
	case u.Waiting && o.desired.revokes():
		return o.live, scheduling.RetryAfter(u.Problem, planPatience-e.now().Sub(e.memory.plans.pendingSince))
	case u.Contested:
		e.reportContested(cr, conditions.Contested(differs(o.desired, o.live)))
	}
	return o.live, o.update.Problem
}

func fullUpdate(d desiredState, t token) gateway.SubscriptionUpdate {
	return gateway.SubscriptionUpdate{Status: d.Status, Plan: gateway.SetPlan(d.Plan.ID), SubscriptionToken: t.value}
}

// putAll sends status, plan and token in one request. If the token cannot be read or published, or
// the gateway refuses plan or token, the status is sent alone.
func (e *external) putAll(ctx context.Context, cr *v1alpha1.Subscription, o observation) (gateway.Subscription, error) {
	t, err := e.tokenToSend(ctx, cr, o, e.legacy())
	if err != nil {
		return e.putStatus(ctx, cr, o, err)
	}
	after, err := e.put(ctx, o.baseline.ID, fullUpdate(o.desired, t))
	if err != nil {
		e.expectUpdatedAt(cr, &o.live, err)
		if !e.legacy() && (t.state == tokenChanged || t.state == tokenUnknown) {
			reportTokenInDoubt(cr, err)
		}
		if retryStatusAlone(err, o.desired) {
			return e.putStatus(ctx, cr, o, problemOf(err))
		}
		return o.live, err
	}
	// Deferred, so that an applied token is published first.
	defer e.recordUpdatedAt(ctx, cr, o, after)
	return *after, e.recordUpdated(ctx, cr, o, t, after)
}

// tokenToSend reads or generates the token, and checks that a generated token can be published.
// ignored is true if the gateway is known to ignore the token.
func (e *external) tokenToSend(ctx context.Context, cr *v1alpha1.Subscription, o observation, ignored bool) (token, error) {
	t, err := e.loadToken(ctx, cr, o.token)
	switch {
	case err != nil:
		return t, err
	case t.problem != nil:
		return t, t.problem
	case !t.rotate:
		return t, nil
	}
	// A token that cannot be published must not replace the token that clients have.
	if _, _, err := writeSecret(ctx, client.NewDryRunClient(e.Kube), cr, e.detailsWithToken(o.baseline, t), time.Time{}); err != nil {
		return t, err
	}
	if t.lost {
		outcome := "a new token replaces it"
		if ignored {
			outcome = "this legacy gateway cannot replace the token, so it stays valid until the subscription is replaced, revoked or deleted"
		}
		e.Recorder.Event(cr, event.Warning("TokenLost", errors.Errorf("connection Secret %q does not have the generated token, as after its deletion or a new name in spec.writeConnectionSecretToRef; %s", connectionSecretName(cr), outcome)))
	}
	return t, nil
}

// retryStatusAlone reports whether the status is sent alone after a full update failed: if plan or
// token was refused, or for a revocation may have been. Gateways also answer 500 to invalid input.
func retryStatusAlone(err error, d desiredState) bool {
	if rejected(err) {
		return gateway.SubjectOf(err) != gateway.SubjectStatus
	}
	return d.revokes() && isInternalError(err)
}

func isInternalError(err error) bool {
	failure := gateway.AsError(err)
	return failure != nil && failure.HTTPStatus == http.StatusInternalServerError
}

// recordUpdated records and reports a full update that the gateway accepted.
func (e *external) recordUpdated(ctx context.Context, cr *v1alpha1.Subscription, o observation, t token, after *gateway.Subscription) error {
	if fields := differs(o.desired, o.live); len(fields) > 0 {
		e.contests.Wrote(cr.GetUID(), cr.GetGeneration(), fields, e.now())
	}
	if e.memory.updates.noteFull(o.update.ExternalWrite, e.now()) {
		e.Recorder.Event(cr, event.Normal("Rewritten", "Another client updated the subscription on the gateway, so the spec was sent again"))
	}
	e.reportMutable(ctx, cr, o.desired, after)

	if !e.legacy() && t.state != tokenUnmanaged {
		if err := e.recordToken(ctx, cr, o.baseline, t); err != nil {
			return err
		}
	}
	if p := checkIgnored(e.legacy(), after.SubscriptionPlanID != o.desired.Plan.ID, t.state == tokenChanged); p != nil {
		if e.legacy() {
			cr.Status.AtProvider.IgnoredUpdate, e.memory.tokens.ignored = requestedChange(cr, o.desired, o.token), e.mac(t.value)
		}
		return p
	}
	cr.Status.AtProvider.IgnoredUpdate = nil
	conditions.Drop(&cr.Status.ConditionedStatus, v1alpha1.TypeContested)
	e.reportApplied(cr)
	return nil
}

// recordToken records that a token is applied, and publishes it.
func (e *external) recordToken(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline, t token) error {
	conditions.Set(cr, tokenIsApplied())
	if t.state == tokenChanged {
		e.Options.Metrics.Rotated()
		e.Recorder.Event(cr, event.Normal("TokenRotated", "The gateway accepts the new token and no longer the old token"))
	}
	if !generatesToken(cr) {
		e.memory.tokens.applied, cr.Status.AtProvider.Token = e.mac(t.value), t.version
	}
	if cr.GetWriteConnectionSecretToReference() == nil {
		return nil
	}
	_, version, err := e.publish(ctx, cr, e.detailsWithToken(b, t), t.issued(e.now()))
	switch {
	case !generatesToken(cr) && err != nil && t.state != tokenApplied:
		conditions.Set(cr, xpv2.Unavailable().WithMessage("the gateway has the spec's token, but that token could not be written to the connection Secret; see the condition Synced"))
	case !generatesToken(cr):
	case err != nil:
		const why = "the gateway accepted a generated token that could not be written to the connection Secret; another token is generated once the Secret is writable"
		conditions.Set(cr, xpv2.Unavailable().WithMessage(why), tokenUnsure(why))
	default:
		// A generated token counts only once it is published. Until then each retry generates anew.
		e.memory.tokens.applied, cr.Status.AtProvider.Token = e.mac(t.value), version
		cr.Status.AtProvider.HandledRotation = cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	}
	return err
}

// checkIgnored reports a change that the gateway accepted and did not make.
func checkIgnored(legacy, planKept, tokenChanges bool) *rules.Problem {
	switch {
	case legacy && (planKept || tokenChanges):
		return legacyProblem(planKept, tokenChanges)
	case planKept:
		return rules.Problemf(v1alpha1.ReasonRefused, "the gateway accepted the new subscriptionPlanId, but kept the old plan; check the gateway's log, or revert the plan")
	}
	return nil
}

const allowReplacement = "set spec.replacementPolicy to ZeroDowntime to have the subscription replaced"

func legacyProblem(plan, token bool) *rules.Problem {
	const undoPlan, undoToken = "restore the plan in the spec", "restore the earlier token, which stays valid, in its Secret (and undo any change of the annotation rotate-token or of spec.rotation.every)"
	what, allow, undo := "the token", allowReplacement, undoToken
	switch {
	case plan && token:
		what, undo = "the plan and the token", undoPlan+" and "+undoToken
	case plan:
		what, undo = "the plan", undoPlan
		allow = "set spec.replacementPolicy to AllowDowntime to have the subscription deleted and created again with the same token, or rotate the token as well, for which ZeroDowntime is enough"
	}
	return rules.Problemf(v1alpha1.ReasonLegacyGateway, "this legacy gateway cannot change %s of a subscription; %s, or %s", what, allow, undo)
}

// requestedChange identifies a change of plan and token, which a legacy gateway is sent only once.
func requestedChange(cr *v1alpha1.Subscription, d desiredState, t token) *v1alpha1.IgnoredUpdate {
	c := &v1alpha1.IgnoredUpdate{ObservedGeneration: cr.GetGeneration(), SubscriptionPlanID: d.Plan.ID}
	if t.state == tokenChanged {
		// A token that is yet to be generated has no version.
		c.Token = cmp.Or(t.version, &v1alpha1.TokenVersion{})
	}
	return c
}

// putStatus sends the status alone, if it differs, and returns the cause that blocked the rest. The
// new updatedAt is not accepted: it may hide a token that was replaced a moment before, so a full
// update has to follow.
func (e *external) putStatus(ctx context.Context, cr *v1alpha1.Subscription, o observation, cause error) (gateway.Subscription, error) {
	live, status := o.live, o.desired.Status
	if status == "" || status == live.Status {
		return live, cause
	}
	after, err := e.put(ctx, o.baseline.ID, gateway.SubscriptionUpdate{Status: status})
	// The resource's status must not show a copy of the subscription at another gateway.
	owned := !e.isCopy(cr, o.baseline, &live)
	if owned {
		e.expectUpdatedAt(cr, &live, err)
	}
	switch {
	case rejected(err):
		return live, cause
	case err != nil:
		return live, err
	}
	e.Options.Metrics.SentStatusOnly()
	if owned {
		e.reportMutable(ctx, cr, o.desired, after)
	}
	if owned && reportsTokenApplied(cr) && !e.legacy() {
		conditions.Set(cr, tokenWrittenOver())
	}
	why := "a request to the Kubernetes API server failed"
	if isProblem(cause) || gateway.ReasonOf(cause) != "" {
		why = cause.Error()
	}
	e.Recorder.Event(cr, event.Normal("StatusApplied", fmt.Sprintf("Set only the status to %s, because plan and token cannot be applied: %s", status, why)))
	live.Status = after.Status
	return live, cause
}

// expectUpdatedAt notes that an update may have changed updatedAt. The full update that follows is
// then not blamed on an external write, unless there was such a write before.
func (e *external) expectUpdatedAt(cr *v1alpha1.Subscription, before *gateway.Subscription, err error) {
	if err != nil && !gateway.MayHaveBeenApplied(err) || writtenSince(e.acceptedUpdatedAt(cr), *before) {
		return
	}
	e.acceptUpdatedAt(cr, before)
	e.memory.updates.mayHaveWritten = true
}

// recordUpdatedAt accepts the updatedAt of a full update, from its response. After a suspected
// external write it reads the subscription instead, and keeps doing so if the two times differ: a
// database without time zones would turn every update into the next suspicion.
func (e *external) recordUpdatedAt(ctx context.Context, cr *v1alpha1.Subscription, o observation, written *gateway.Subscription) {
	live := written
	if !o.update.ExternalWrite && !e.memory.updates.timesDiffer {
		e.Gateway.CacheSubscription(e.Read, written)
	} else if live = e.readBack(ctx, written); live == nil {
		return
	}
	e.memory.updates.stale = updatedAtInStatus(cr)
	e.acceptUpdatedAt(cr, live)
}

// readBack reads a subscription after a write. It returns nil if there was an external write already,
// which the old updatedAt reveals. If the read fails, the result is empty, and the next read counts.
func (e *external) readBack(ctx context.Context, written *gateway.Subscription) *gateway.Subscription {
	ctx, cancel := context.WithTimeout(ctx, scheduling.ConfirmTimeout)
	defer cancel()
	switch live, err := e.Gateway.ObserveSubscription(ctx, e.Read.Live(), written.ID); {
	case err != nil:
		return &gateway.Subscription{}
	case live.Status == written.Status && live.SubscriptionPlanID == written.SubscriptionPlanID:
		e.memory.updates.timesDiffer = !sameMillisecond(live.UpdatedAt, written.UpdatedAt)
		return live
	}
	return nil
}
