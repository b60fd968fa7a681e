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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// createSecond creates a subscription with the spec's token and plan beside the owned subscription.
// If that fails, the status is sent alone, as after a refused update.
func (e *external) createSecond(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	t, err := e.tokenToSend(ctx, cr, o, false)
	if err == nil {
		o.token = t
		o, err = e.prepareSecond(ctx, cr, o)
	}
	if err != nil {
		return e.sendStatusAlone(ctx, cr, o, err)
	}
	e.memory.tokens.unpublished = t.value
	s, err := e.postReplacement(ctx, o, o.attempt.PlanID)
	switch {
	case err == nil:
		return e.recordCreate(ctx, cr, o, s, nil)
	case gateway.IsConflict(err):
		return e.handleTakenToken(ctx, cr, o, err)
	case rejected(err) && t.state == tokenUnknown && o.attempt.PlanID == o.live.SubscriptionPlanID:
		// Probably only the Secret was restored, and the plan takes no new subscriptions.
		return e.giveUpOnSecond(ctx, cr, o)
	case !gateway.MayHaveBeenApplied(err):
		err = cmp.Or(e.forgetCreate(ctx, cr, o.baseline), err)
	}
	return e.sendStatusAlone(ctx, cr, o, err)
}

func (e *external) sendStatusAlone(ctx context.Context, cr *v1alpha1.Subscription, o observation, cause error) error {
	if rejected(cause) {
		cause = problemOf(cause)
	}
	if o.token.state == tokenApplied {
		// The ID that a restored plan gave is published here, as no reconcile compares while the new
		// plan is refused. Should that fail, the refusal matters more.
		if version, err := e.publishOwned(ctx, cr, o.baseline, o.token); err == nil {
			cr.Status.AtProvider.Token = version
		}
	}
	_, err := e.putStatus(ctx, cr, o, cause)
	return err
}

// prepareSecond records a create like that of any subscription, so that a lost response is
// recovered in the same way. It returns the observation with that create.
func (e *external) prepareSecond(ctx context.Context, cr *v1alpha1.Subscription, o observation) (_ observation, err error) {
	d := o.desired.withBaseline(o.baseline)
	if o.create.lockFreeAt, err = e.awaitLock(ctx, cr, d); err != nil {
		return o, err
	}
	a := record.Attempt{
		RequestedID: e.newSecondID(cr), AbsentBefore: true,
		Endpoint: e.target.Endpoint, Outcome: record.Pending,
		APIID: d.APIID, ApplicationID: d.ApplicationID, PlanID: d.Plan.ID,
		// An import's spec may lack the billing IDs.
		BillingCustomerID: o.live.BillingCustomerID, BillingSubscriptionID: o.live.BillingSubscriptionID,
		Replaces: &record.Replaces{ID: o.baseline.ID, Token: o.token.version, Rotation: cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]},
	}
	if !e.inPlace() {
		if a.Known, err = e.existingIDs(ctx, e.Read.Live(), d); err != nil {
			return o, err
		}
	}
	o.attempt = &a
	if err = e.reserveAndLock(cr, o); err != nil {
		return o, err
	}
	if err = e.storeCreate(ctx, cr, o); err != nil {
		// Nothing was sent. If the record stays all the same, the next create waits for it to settle.
		_ = e.forgetCreate(ctx, cr, o.baseline)
	}
	return o, err
}

// newSecondID returns an ID that no other client can guess, and so has not taken. It stays the same
// while a create keeps failing, because the gateway client's errors quote it.
func (e *external) newSecondID(cr *v1alpha1.Subscription) string {
	at := cr.Status.AtProvider
	sum := e.mac(gateway.Secret(fmt.Sprint(cr.GetUID(), at.ID, at.Token, secondID(cr))))
	return fmt.Sprintf("%x-%x-%x-%x-%x", sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16])
}

// storeCreate stores the observation's create as pending, in the annotations and then in status.
func (e *external) storeCreate(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	record.WriteAttempt(cr, *o.attempt)
	// Without status, recovery takes the time of a create from the runtime's annotation.
	meta.SetExternalCreatePending(cr, e.now())
	if err := e.storeRecords(ctx, cr, o.baseline); err != nil {
		return err
	}
	return persist.RecordCreateInStatus(ctx, e.Kube, cr, &cr.Status.CreateAttempt, e.now())
}

// endCreate removes the pending create in memory.
func (e *external) endCreate(cr *v1alpha1.Subscription) {
	e.locks.release(cr.GetUID(), e.now())
	meta.RemoveAnnotations(cr, v1alpha1.AnnotationCreateAttempt)
	meta.SetExternalCreateSucceeded(cr, meta.GetExternalCreatePending(cr))
	cr.Status.CreateAttempt = nil
}

// forgetCreate removes a create that made nothing, or whose result is recorded.
func (e *external) forgetCreate(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline) error {
	e.endCreate(cr)
	return e.storeRecords(ctx, cr, b)
}

func (e *external) postReplacement(ctx context.Context, o observation, planID string) (*gateway.Subscription, error) {
	a, status := o.attempt, o.replacement.status
	if !knownStatus(status) {
		status = gateway.SubscriptionInactive
	}
	return e.Gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{
		ExternalRefID: a.RequestedID, APIID: a.APIID, ApplicationID: a.ApplicationID,
		BillingCustomerID: a.BillingCustomerID, BillingSubscriptionID: a.BillingSubscriptionID,
		SubscriptionToken: o.token.value, SubscriptionPlanID: planID, Status: status,
	})
}

// handleTakenToken handles the 409 of createSecond: a subscription to the API has the token. The
// gateway checks the plan first, so the 409 also shows that the plan is active and offered.
func (e *external) handleTakenToken(ctx context.Context, cr *v1alpha1.Subscription, o observation, conflict error) error {
	switch {
	case !e.legacy():
		return e.giveUpOnSecond(ctx, cr, o)
	case o.token.state == tokenApplied:
		return e.deleteAndCreate(ctx, cr, o)
	case o.token.state == tokenChanged:
		if o.replacement.second != nil {
			conflict = rules.Problemf(v1alpha1.ReasonConflict, "the gateway refuses the token, because another subscription to the API has it; choose another token (if it is the previous token of this Subscription, it can return once its overlap has ended)")
		}
		return e.sendStatusAlone(ctx, cr, o, cmp.Or(e.forgetCreate(ctx, cr, o.baseline), conflict))
	}
	listed, err := e.listAPI(ctx, o.attempt.APIID)
	if err == nil && len(listed) > 1 && !generatesToken(cr) {
		return e.giveUpOnSecond(ctx, cr, o)
	}
	if err == nil {
		// No other subscription can have the token.
		e.memory.tokens.applied, cr.Status.AtProvider.Token = e.mac(o.token.value), o.token.version
	}
	return cmp.Or(e.forgetCreate(ctx, cr, o.baseline), err)
}

// giveUpOnSecond follows a refused create whose token may well be the owned subscription's. An
// in-place gateway gets a normal update. On a legacy gateway the token stays unknown, and the
// record of the create keeps it from being tried again.
func (e *external) giveUpOnSecond(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	if e.endCreate(cr); e.legacy() {
		record.WriteAttempt(cr, record.Attempt{Outcome: record.Refused, Replaces: o.attempt.Replaces})
	}
	if err := e.storeRecords(ctx, cr, o.baseline); err != nil || e.legacy() {
		return err
	}
	_, err := e.putAll(ctx, cr, o)
	return err
}

// deleteAndCreate applies a new plan under the same token. Nothing is stored between the two
// requests, because a router that polls between them refuses the token until its next poll.
func (e *external) deleteAndCreate(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	a, replaces := *o.attempt, *o.attempt.Replaces
	replaces.DeletesFirst, replaces.PlanID = true, o.live.SubscriptionPlanID
	a.Replaces, o.attempt = &replaces, &a
	if err := e.storeCreate(ctx, cr, o); err != nil {
		return err
	}
	if err := e.Gateway.DeleteSubscription(ctx, o.baseline.ID); err != nil && !gateway.IsNotFound(err) {
		if gateway.MayHaveBeenApplied(err) {
			reportTokenInDoubt(cr, err)
			return err
		}
		return cmp.Or(e.forgetCreate(ctx, cr, o.baseline), err)
	}
	return e.createOrRestore(ctx, cr, o, false)
}

// createAgain repeats the create of deleteAndCreate.
func (e *external) createAgain(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	o.token, o.create.lockFreeAt = o.replacement.sent, e.now()
	if err := e.reserveAndLock(cr, o); err != nil {
		return err
	}
	if err := e.storeCreate(ctx, cr, o); err != nil {
		return err
	}
	return e.createOrRestore(ctx, cr, o, true)
}

// createOrRestore creates the deleted subscription with the new plan, or else with its old plan.
// Gateways also answer 500 to invalid input, so a 500 counts as a refusal if the create is repeated.
func (e *external) createOrRestore(ctx context.Context, cr *v1alpha1.Subscription, o observation, repeated bool) error {
	refused := func(err error) bool { return rejected(err) && !gateway.IsConflict(err) }
	s, refusal := e.postReplacement(connection.ForRestore(ctx), o, o.attempt.PlanID)
	err := refusal
	if refused(refusal) || repeated && isInternalError(refusal) {
		s, err = e.postReplacement(connection.ForRestore(ctx), o, o.attempt.Replaces.PlanID)
	}
	switch {
	case err == nil:
		return e.recordCreate(ctx, cr, o, s, refusal)
	case refused(err):
		// The subscription now counts as deleted externally, and is recreated from the spec.
		return cmp.Or(e.forgetCreate(ctx, cr, o.baseline), refusal)
	}
	conditions.Set(cr, xpv2.Unavailable().WithMessage(beingCreatedAgain(o.baseline)))
	return err
}

func beingCreatedAgain(b *record.Baseline) string {
	return fmt.Sprintf("subscription %q was deleted, and is being created again", b.ID)
}

// recordCreate records the result of a replacement's create. refusal is the gateway's reason for
// refusing the new plan, if that is known.
func (e *external) recordCreate(ctx context.Context, cr *v1alpha1.Subscription, o observation, s *gateway.Subscription, refusal error) error {
	replaces := o.attempt.Replaces
	if !e.reservations.Reserve(cr.GetUID(), e.identify(s), e.now()) {
		return e.conflict(cr, o.attempt)
	}
	if !replaces.DeletesFirst {
		// The new token is accepted, so an earlier overlap ends.
		if err := e.deleteSecond(ctx, cr, o); err != nil {
			return err
		}
		e.endCreate(cr)
		return e.saveReplacement(ctx, cr, o.baseline, &v1alpha1.Replacement{
			SecondID: s.ID, Phase: v1alpha1.ReplacementPropagating, Since: *conditions.Microseconds(e.now()),
			RouterBacklog: e.routerBacklog(), Token: replaces.Token, Rotation: replaces.Rotation,
		})
	}

	e.endCreate(cr)
	e.lag.Start(cr.GetUID(), e.now())
	e.memory.tokens.unpublished = ""
	e.Recorder.Event(cr, replacedEvent(replaces.ID, s.ID))
	if s.SubscriptionPlanID != o.attempt.PlanID {
		e.memory.plans.noteRestored(cr.GetGeneration(), e.now())
		e.Recorder.Event(cr, event.Warning("PlanRestored", errors.Wrapf(cmp.Or(refusal, errors.New("the create failed")), "subscription %q has the old plan instead of plan %q", s.ID, o.attempt.PlanID)))
	}
	return e.saveReplacement(ctx, cr, e.own(ctx, cr, o.inputs, s), cr.Status.Replacement)
}
