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
	"cmp"
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// createSecond creates a subscription with the spec's token and plan beside the owned subscription.
// If that fails, the status is sent alone, as after a refused update.
func (r *Replacer) createSecond(ctx context.Context, step Step) error {
	t, err := r.tokens.ToSend(ctx, step.Baseline, step.Token, false)
	if err == nil {
		step.Token = t
		step, err = r.prepareSecond(ctx, step)
	}
	if err != nil {
		return r.sendStatusAlone(ctx, step, err)
	}
	r.memory.sentToken = t.Value
	if r.Gateway.UpdatesOnlyStatus() {
		spec.Erasure(r.CR, &step.Live).Warn(r.Recorder, r.CR)
	}
	// A subscription that is suspended for a leak needs this create, even if its token and plan are the same.
	mayBeNeedless := t.State == token.Unknown && step.Attempt.PlanID == step.Live.SubscriptionPlanID && !r.leaks.State().PublishedLeaked
	s, err := r.postReplacement(ctx, step, step.Attempt.PlanID)
	switch {
	case err == nil:
		return r.recordCreate(ctx, step, s, nil)
	case gateway.IsConflict(err) && r.isRevert(step):
		return r.revert(ctx, step)
	case gateway.IsConflict(err):
		return r.handleTakenToken(ctx, step, err)
	case remote.Rejected(err) && mayBeNeedless && !r.tokens.IsCorrected(ctx, step.Token, step.Baseline):
		// Probably only the Secret was restored, and the plan takes no new subscriptions. A corrected token is sent again
		// despite a recorded refusal, so it needs the back-off of an error.
		return r.giveUpOnSecond(ctx, step)
	case !gateway.MayHaveBeenApplied(err):
		err = cmp.Or(r.forgetCreate(ctx, step), err)
	}
	return r.sendStatusAlone(ctx, step, err)
}

func (r *Replacer) sendStatusAlone(ctx context.Context, step Step, cause error) error {
	if remote.Rejected(cause) {
		cause = r.updater.ExplainRefusal(step.Change, cause)
	}
	if step.Token.State == token.Applied {
		// Restoring the old plan gave the subscription a new ID. Publish that ID here, because Updater.Compare does not
		// run while the new plan is refused. If this write fails, report the refusal instead.
		if version, err := r.tokens.PublishApplied(ctx, step.Baseline, step.Token); err == nil {
			r.tokens.Ledger.Republished(version)
		}
	}
	_, err := r.updater.PutStatus(ctx, step.Change, cause)
	return err
}

// prepareSecond records a create like that of any subscription, so that a lost response is
// recovered in the same way. It returns the step with that create.
func (r *Replacer) prepareSecond(ctx context.Context, step Step) (Step, error) {
	d := step.Desired.WithBaseline(step.Baseline)
	freeAt, err := r.owners.AwaitLock(ctx, d)
	if err != nil {
		return step, err
	}
	a := record.Attempt{
		RequestedID: r.newSecondID(), AbsentBefore: true,
		Endpoint: r.Target.Endpoint, Outcome: record.Pending,
		APIID: d.APIID, ApplicationID: d.ApplicationID, PlanID: d.Plan.ID,
		// An import's spec may lack the billing IDs.
		BillingCustomerID: step.Live.BillingCustomerID, BillingSubscriptionID: step.Live.BillingSubscriptionID,
		Replaces: &record.Replaces{ID: step.Baseline.ID, Token: step.Token.Version, Rotation: r.CR.GetAnnotations()[v1alpha1.AnnotationRotateToken]},
	}
	if !r.Gateway.AcceptsIDs() {
		if a.Known, err = r.owners.ExistingIDs(ctx, r.Read.Live(), d); err != nil {
			return step, err
		}
	}
	step.Attempt = &a
	if err = r.owners.ReserveAndLock(&a, freeAt); err != nil {
		return step, err
	}
	if err = r.storeCreate(ctx, step); err != nil {
		// Nothing was sent. If the record cannot be removed now, the next reconcile removes it.
		_ = r.forgetCreate(ctx, step)
	}
	return step, err
}

// storeCreate records a create that is about to be sent. It may ask for the same ID as an earlier create.
func (r *Replacer) storeCreate(ctx context.Context, step Step) error {
	r.memory.fruitless = ""
	return r.records.StoreCreate(ctx, step.Inputs)
}

// newSecondID returns an ID that no other client can guess or have taken. The ID stays the same while a create
// keeps failing, because a gateway's error may quote the ID, and the conditions must not change at every retry.
func (r *Replacer) newSecondID() string {
	at := r.CR.Status.AtProvider
	sum := r.key.MAC(gateway.Secret(fmt.Sprint(r.CR.GetUID(), at.ID, at.Token, kubestore.SecondID(r.CR))))
	return fmt.Sprintf("%x-%x-%x-%x-%x", sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16])
}

// endCreate removes the pending create in memory.
func (r *Replacer) endCreate() {
	r.owners.Unlock()
	kubestore.RemoveAttempt(r.CR)
}

// forgetCreate removes a create that made nothing.
func (r *Replacer) forgetCreate(ctx context.Context, step Step) error {
	r.endCreate()
	return r.storeEndOfCreate(ctx, step)
}

// storeEndOfCreate outlasts an edit. A create that stayed pending would hold up the next one until it has expired.
func (r *Replacer) storeEndOfCreate(ctx context.Context, step Step) error {
	r.memory.fruitless = step.Attempt.RequestedID
	err := r.records.StoreAnnotations(ctx, step.Baseline)
	if kerrors.IsConflict(err) {
		// The write of status shows that no other replica has a create under way.
		return r.records.StoreReplacement(ctx, step.Baseline)
	}
	return err
}

func (r *Replacer) postReplacement(ctx context.Context, step Step, planID string) (*gateway.Subscription, error) {
	a, status := step.Attempt, step.status
	if !spec.KnownStatus(status) {
		status = gateway.SubscriptionInactive
	}
	return r.Gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{
		ExternalRefID: a.RequestedID, APIID: a.APIID, ApplicationID: a.ApplicationID,
		BillingCustomerID: a.BillingCustomerID, BillingSubscriptionID: a.BillingSubscriptionID,
		SubscriptionToken: step.Token.Value, SubscriptionPlanID: planID, Status: status,
	})
}

// handleTakenToken handles the 409 of createSecond: a subscription to the API has the token. The
// gateway checks the plan first, so the 409 also shows that the plan is active and offered.
func (r *Replacer) handleTakenToken(ctx context.Context, step Step, conflict error) error {
	if !r.Gateway.UpdatesOnlyStatus() {
		return r.giveUpOnSecond(ctx, step)
	}
	if step.Token.State == token.Unknown && r.leaks.State().PublishedLeaked {
		// The suspended subscription has either this token or a leaked token, and only its deletion shows which.
		// If the create then gets another 409, the token is another subscription's.
		return r.deleteAndCreate(ctx, step)
	}
	answer, err := r.traceConflict(ctx, step.Token, step.Attempt.APIID)
	if err != nil {
		return cmp.Or(r.forgetCreate(ctx, step), err)
	}
	switch found := r.ownedHas(ctx, step, answer); {
	case found == secrets.Absent:
		r.tokens.NoteAbsent(step.Token)
		switch {
		case step.second != nil:
			conflict = rules.Problemf(v1alpha1.ReasonConflict, "the gateway refuses the token, because another subscription to the API has it; choose another token, or, if it is the previous token of this Subscription, set spec.rotation.overlap to 0s")
		case step.recreates && r.tokens.NeedsConfirmation():
			// The user may have corrected a wrong token, which the provider had recorded as applied.
			conflict = cmp.Or(r.tokens.RefusePasted(ctx, step.Token, step.Baseline), error(r.tokens.Unconfirmed()))
		case r.tokens.IsPresumed():
			conflict = rules.Problemf(v1alpha1.ReasonConflict, "the gateway refuses the token, because a subscription to the API has it; choose another token, or, if the Secret now has the customer's own token, %s", secrets.AdviseConfirmation)
		}
		return r.sendStatusAlone(ctx, step, cmp.Or(r.forgetCreate(ctx, step), conflict))
	case step.Token.State == token.Applied:
		return r.deleteAndCreate(ctx, step) // Observe has ruled out a pasted token.
	case found == secrets.Presumed && step.recreates:
		if err := r.tokens.RefusePasted(ctx, step.Token, step.Baseline); err != nil {
			// Record the refusal, or a retry would bring the token back once the other customer's subscription is deleted.
			r.endCreate()
			kubestore.SetReplacementRefused(r.CR, step.Attempt.Replaces)
			return r.sendStatusAlone(ctx, step, cmp.Or(r.storeEndOfCreate(ctx, step), err))
		}
		return r.deleteAndCreate(ctx, step)
	case found == secrets.Proven:
		r.tokens.EndEditCheck()
		r.tokens.Ledger.Accepted(step.Token.Value, step.Token.Version)
		return r.forgetCreate(ctx, step)
	}
	r.tokens.EndEditCheck()
	return r.giveUpOnSecond(ctx, step)
}

// ownedHas says whether the owned subscription has the token that has got a 409.
func (r *Replacer) ownedHas(ctx context.Context, step Step, answer verdict.Answer) secrets.Finding {
	switch {
	case step.recreates && r.tokens.IsConfirmed(ctx, step.Token, step.Baseline):
		return secrets.Presumed
	case r.tokens.IsCorrected(ctx, step.Token, step.Baseline):
		return secrets.Proven
	}
	return r.tokens.OwnedHas(ctx, step.Token, &step.Live, answer)
}

// traceConflict says which subscription has caused the 409 for an unknown token. A legacy gateway shows that only
// if the API has no other subscription.
func (r *Replacer) traceConflict(ctx context.Context, t token.Token, api string) (verdict.Answer, error) {
	// Outside an overlap, OwnedHas attributes every 409 for a generated token to the owned subscription. A list would
	// not change that result, and a rebuild would send one for each Subscription.
	if t.State != token.Unknown || spec.GeneratesToken(r.CR) && r.CR.Status.Replacement == nil {
		return verdict.Taken, nil
	}
	listed, err := r.ListAPI(ctx, api)
	if len(listed) > 1 {
		return verdict.Untraceable, err
	}
	return verdict.Here, err
}

// giveUpOnSecond handles a refused create whose token the owned subscription may already have. An in-place
// gateway gets a normal update instead. On a legacy gateway the token stays unknown, and the refusal is
// recorded so that the create is not repeated.
func (r *Replacer) giveUpOnSecond(ctx context.Context, step Step) error {
	if r.endCreate(); r.Gateway.UpdatesOnlyStatus() {
		kubestore.SetReplacementRefused(r.CR, step.Attempt.Replaces)
	}
	if err := r.storeEndOfCreate(ctx, step); err != nil || r.Gateway.UpdatesOnlyStatus() {
		return err
	}
	_, err := r.updater.PutAll(ctx, step.Change)
	return err
}

// deleteAndCreate applies a new plan under the same token. Nothing is stored between the two
// requests, because a router that polls between them refuses the token until its next poll.
func (r *Replacer) deleteAndCreate(ctx context.Context, step Step) error {
	a, replaces := *step.Attempt, *step.Attempt.Replaces
	replaces.DeletesFirst, replaces.PlanID = true, step.Live.SubscriptionPlanID
	a.Replaces, step.Attempt = &replaces, &a
	if err := r.storeCreate(ctx, step); err != nil {
		_ = r.forgetCreate(ctx, step) // Nothing was deleted. If this write fails, the next reconcile removes the record.
		return err
	}
	if err := r.records.DeleteSubscription(ctx, step.Baseline.ID); err != nil && !gateway.IsNotFound(err) {
		if gateway.MayHaveBeenApplied(err) {
			r.tokens.NoteInDoubt(err)
			return err
		}
		return cmp.Or(r.forgetCreate(ctx, step), err)
	}
	return r.createOrRestore(ctx, step, false)
}

// createAgain repeats the create of deleteAndCreate.
func (r *Replacer) createAgain(ctx context.Context, step Step) error {
	step.Token = step.sent
	if err := r.owners.ReserveAndLock(step.Attempt, r.Now()); err != nil {
		return err
	}
	if err := r.storeCreate(ctx, step); err != nil {
		return err
	}
	return r.createOrRestore(ctx, step, true)
}

// createOrRestore creates the deleted subscription with the new plan, or else with its old plan.
// Gateways also answer 500 to invalid input, so a 500 counts as a refusal if the create is repeated.
func (r *Replacer) createOrRestore(ctx context.Context, step Step, repeated bool) error {
	refused := func(err error) bool { return remote.Rejected(err) && !gateway.IsConflict(err) }
	s, refusal := r.postReplacement(connection.ForRestore(ctx), step, step.Attempt.PlanID)
	err := refusal
	if refused(refusal) || repeated && remote.IsInternalError(refusal) {
		s, err = r.postReplacement(connection.ForRestore(ctx), step, step.Attempt.Replaces.PlanID)
	}
	switch {
	case err == nil:
		return r.recordCreate(ctx, step, s, refusal)
	case refused(err):
		// The subscription now counts as deleted externally, and is recreated from the spec. During an overlap,
		// replaceCurrent is repeated instead.
		return cmp.Or(r.forgetCreate(ctx, step), refusal)
	case gateway.IsConflict(err) && r.isStrangersToken(ctx, step):
		err = cmp.Or(r.forgetCreate(ctx, step), err)
	}
	r.Found.Unready = beingCreatedAgain(step.Baseline)
	return err
}

// isStrangersToken reports whether the 409 of a create was not caused by the late result of an earlier create.
func (r *Replacer) isStrangersToken(ctx context.Context, step Step) bool {
	found, ambiguous, err := r.owners.FindResult(ctx, step.Inputs)
	return found == nil && ambiguous == nil && err == nil
}

func beingCreatedAgain(b *record.Baseline) string {
	return fmt.Sprintf("subscription %q was deleted, and is being created again", b.ID)
}

// recordCreate records the result of a replacement's create. refusal is the gateway's reason for
// refusing the new plan, if that is known.
func (r *Replacer) recordCreate(ctx context.Context, step Step, s *gateway.Subscription, refusal error) error {
	replaces := step.Attempt.Replaces
	if !r.owners.Reserve(s) {
		return r.owners.Conflict(step.Attempt)
	}
	if !replaces.DeletesFirst {
		// The new token is accepted, so an earlier overlap ends.
		if err := r.deleteSecond(ctx, step); err != nil {
			return err
		}
		r.endCreate()
		return r.save(ctx, step.Baseline, r.propagating(step, s))
	}

	r.endCreate()
	r.StartReadLag()
	if replaces.Token != nil {
		r.tokens.Ledger.Replaced(replaces.Token)
	}
	if step.Token.Value != "" && token.SameVersion(step.Token.Version, replaces.Token) {
		r.tokens.Ledger.Learnt(step.Token.Value) // A confirmed token may differ from the recorded one.
	}
	r.memory.sentToken = ""
	r.Recorder.Event(r.CR, replacedEvent(replaces.ID, s.ID))
	if s.SubscriptionPlanID != step.Attempt.PlanID {
		r.memory.noteRestored(r.CR.GetGeneration(), r.Now())
		r.Recorder.Event(r.CR, event.Warning("PlanRestored", errors.Wrapf(cmp.Or(refusal, errors.New("the create failed")), "subscription %q has the old plan instead of plan %q", s.ID, step.Attempt.PlanID)))
	}
	return r.save(ctx, r.own(ctx, step.Inputs, s), r.CR.Status.Replacement)
}

// propagating returns the state in which a second subscription has the token of a step's create.
func (r *Replacer) propagating(step Step, second *gateway.Subscription) *v1alpha1.Replacement {
	return &v1alpha1.Replacement{
		SecondID: second.ID, SecondStatus: second.Status, Phase: v1alpha1.ReplacementPropagating, Since: *conditions.Microseconds(r.Now()),
		RouterBacklog: r.routerBacklog(), Token: step.Attempt.Replaces.Token, Rotation: step.Attempt.Replaces.Rotation,
	}
}
