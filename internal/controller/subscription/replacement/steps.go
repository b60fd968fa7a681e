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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/update"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// updatePause separates an update of both subscriptions from the next step, so that a gateway
// that ignores the update is not flooded.
const updatePause = time.Second

// Take takes the step that Observe chose, and asks for the reconcile that takes the next step.
func (r *Replacer) Take(ctx context.Context, step Step) (err error) {
	var pause time.Duration
	switch step.kind { //nolint:exhaustive // Observe handles the other steps.
	case stepStatus:
		pause, err = updatePause, r.putStatuses(ctx, step)
	case stepPlan:
		pause, err = updatePause, r.putPlans(ctx, step)
	case stepCreate:
		err = r.createSecond(ctx, step)
	case stepRecreate:
		err = r.createAgain(ctx, step)
	case stepRecordCreate:
		err = r.recordCreate(ctx, step, step.found, nil)
	case stepAwaitCreate:
		err = rules.WaitFor(r.records.UntilSettled(), fmt.Sprintf("the gateway did not answer a request that replaces subscription %q, and may still carry it out; the replacement waits until that request has expired", step.Baseline.ID))
	case stepPublish:
		err = r.publishSent(ctx, step)
	case stepRotateOwned:
		err = r.rotateOwned(ctx, step)
	case stepReplaceCurrent:
		err = r.replaceCurrent(ctx, step)
	case stepDeleteSecond:
		err = r.endReplacement(ctx, step)
	case stepFallBack:
		err = r.fallBack(ctx, step)
	case stepMoveToken:
		err = r.moveTokenToOwned(ctx, step)
	case stepEndOldToken:
		err = r.endOldToken(ctx, step)
	}
	if err == nil {
		scheduling.ReconcileAt(ctx, r.Now().Add(pause))
	}
	return err
}

// putStatuses sends the status to each subscription that lacks it, even if the other request fails.
func (r *Replacer) putStatuses(ctx context.Context, step Step) error {
	var ownedErr, secondErr error
	if step.Live.ID != "" && step.Live.Status != step.status {
		var after *gateway.Subscription
		after, ownedErr = r.updater.Put(ctx, step.Live.ID, gateway.SubscriptionUpdate{Status: step.status})
		if r.updater.ExpectUpdatedAt(&step.Live, ownedErr); ownedErr == nil {
			r.records.ReportMutable(ctx, step.Desired, after)
		}
	}
	if step.second != nil && step.second.Status != step.secondStatus {
		var after *gateway.Subscription
		after, secondErr = r.updater.Put(ctx, step.second.ID, gateway.SubscriptionUpdate{Status: step.secondStatus})
		// A request without a response may have been applied, so a failure makes the status unknown.
		r.CR.Status.Replacement.SecondStatus = cmp.Or(after, &gateway.Subscription{}).Status
	}
	return cmp.Or(ownedErr, resource.Ignore(gateway.IsNotFound, secondErr), step.secondErr)
}

// putPlans sends the plan to both subscriptions of an in-place overlap.
func (r *Replacer) putPlans(ctx context.Context, step Step) error {
	for _, s := range []*gateway.Subscription{step.second, &step.Live} {
		if !spec.DiffersBeyondStatus(step.Desired, s) {
			continue
		}
		after, err := r.updater.Put(ctx, s.ID, update.Request(step.Desired, "", ""))
		if s.ID == step.Live.ID {
			r.updater.ExpectUpdatedAt(s, err)
		}
		if err := remote.CheckInPlace(after, err); err != nil {
			return err
		}
		if p := update.CheckIgnored(false, spec.DiffersBeyondStatus(step.Desired, after), token.Applied, ""); p != nil {
			return p
		}
		r.records.ReportMutable(ctx, step.Desired, after)
	}
	return nil
}

// publishSent hands the new token to consumers, which begins the overlap.
func (r *Replacer) publishSent(ctx context.Context, step Step) error {
	state, second, t := r.CR.Status.Replacement, step.second, step.sent
	next := &v1alpha1.Replacement{SecondID: state.SecondID, SecondCreationStamp: state.SecondCreationStamp, Phase: v1alpha1.ReplacementRetiring, Since: *conditions.Microseconds(r.Now())}
	b, ownedID := step.Baseline, step.Baseline.ID
	next.SecondStatus = state.SecondStatus
	switch {
	case state.Phase == v1alpha1.ReplacementRotating:
	case r.Gateway.UpdatesToken() && second.FromInPlace():
		next.Phase = v1alpha1.ReplacementBridging
	default:
		ownedID, next.SecondID, next.SecondCreationStamp = second.ID, b.ID, r.CR.Status.AtProvider.CreationStamp
		next.SecondStatus = r.CR.Status.AtProvider.Status
	}
	overlaps := spec.Overlaps(r.CR)
	if r.tokens.WasPublished(ctx, t) {
		// Callers have switched before, so a token that a rollback has brought back gets no second overlap.
		overlaps, next.Since = false, r.sinceOfEndedOverlap()
	}
	if next.Phase == v1alpha1.ReplacementRetiring && overlaps {
		next.SecondChecksum = r.tokens.ChecksumBefore(ctx, t)
	}

	if t.Rotate {
		// No caller has the new token yet, so it also serves a request that came after it was generated. Another
		// rotation would end the callers' token, and give the overlap to a token that nobody uses.
		secrets.JoinRotation(r.CR, r.CR.GetAnnotations()[v1alpha1.AnnotationRotateToken])
	}
	version, err := r.tokens.PublishReplacement(ctx, b.Fields[spec.FieldAPIID], ownedID, t, state.Since.Time)
	if err != nil {
		return err
	}
	if ownedID != b.ID {
		r.Recorder.Event(r.CR, replacedEvent(b.ID, ownedID))
		b = r.own(ctx, step.Inputs, second)
		r.tokens.Ledger.Replaced(version)
	}
	r.tokens.Ledger.Accepted(t.Value, version)
	r.memory.sentToken = ""
	if state.Token == nil {
		secrets.MarkRotated(r.CR, state)
	}
	r.Options.Metrics.Rotated()
	r.Recorder.Event(r.CR, events.Rotated("token", overlaps && !r.leaks.State().PublishedLeaked))
	return r.save(ctx, b, next)
}

// rotateOwned replaces the oldest token by a new token, which ends the first overlap. The second
// subscription keeps the published token for the next overlap.
func (r *Replacer) rotateOwned(ctx context.Context, step Step) error {
	t, err := r.tokens.ToSend(ctx, step.Baseline, step.Token, false)
	if err != nil {
		return err
	}
	err = remote.CheckInPlace(r.updater.Put(ctx, step.Baseline.ID, gateway.SubscriptionUpdate{SubscriptionToken: t.Value}))
	if gateway.IsConflict(err) && t.State == token.Unknown {
		// If the Secret was edited but has the same token, the 409 comes from the second subscription.
		switch v, traceErr := r.tokens.Trace(ctx, t.Value, step.second); {
		case v == verdict.Has:
			r.tokens.Ledger.Accepted(t.Value, t.Version)
			return nil
		case traceErr != nil:
			return traceErr
		}
	}
	if (gateway.IsConflict(err) || gateway.ReasonOf(err) == gateway.ReasonInvalid) && r.oldTokenIsOverdue(step) {
		return cmp.Or(r.endOldToken(ctx, step), err)
	}
	if err != nil {
		return err
	}
	r.memory.sentToken = t.Value
	next := *r.CR.Status.Replacement
	next.Phase, next.Since, next.RouterBacklog = v1alpha1.ReplacementRotating, *conditions.Microseconds(r.Now()), r.routerBacklog()
	next.Token, next.Rotation = t.Version, r.CR.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	return r.save(ctx, step.Baseline, &next)
}

// oldTokenIsOverdue reports whether the owned subscription is known to have the old token of an in-place overlap that
// is over. The phase alone does not show that: after a restore, either subscription may have the callers' token.
func (r *Replacer) oldTokenIsOverdue(step Step) bool {
	if leaks := r.leaks.State(); leaks.EndsPhase || leaks.Undecided {
		return false // The leak guard needs the subscriptions' tokens as they are.
	}
	unchanged := step.second != nil && !step.Live.UpdatedAt.After(step.second.CreatedAt)
	return unchanged && token.PublishedInSecond(r.CR.Status.Replacement.Phase) && r.PhaseIsOver()
}

// endOldToken ends the old token of an in-place overlap on time, although the spec's token is missing or refused.
// Callers keep the second subscription, and the phase stays until the Secret has a usable token.
func (r *Replacer) endOldToken(ctx context.Context, step Step) error {
	err := remote.CheckInPlace(r.updater.Put(ctx, step.Baseline.ID, gateway.SubscriptionUpdate{SubscriptionToken: r.Gateway.NewCredential()}))
	if err == nil {
		r.Recorder.Event(r.CR, overlapEnded())
	}
	return err
}

// replaceCurrent gives the current token's subscription a new generated token during an overlap, whose old
// token goes on working. Until the new token is published the Secret has the leaked token or none, so after a
// crash the step is repeated.
func (r *Replacer) replaceCurrent(ctx context.Context, step Step) (err error) {
	inSecond := token.PublishedInSecond(r.CR.Status.Replacement.Phase)
	if !r.Gateway.UpdatesOnlyStatus() && !inSecond {
		_, err = r.updater.PutAll(ctx, step.Change)
		return err
	}
	if step.Token, err = r.tokens.ToSend(ctx, step.Baseline, step.Token, false); err != nil {
		return err
	}
	if inSecond {
		if err := remote.CheckInPlace(r.updater.Put(ctx, step.second.ID, gateway.SubscriptionUpdate{SubscriptionToken: step.Token.Value})); err != nil {
			return err
		}
		return r.tokens.PublishAfterUpdate(ctx, step.Baseline, step.Token)
	}
	// A resource has at most two subscriptions, so delete the current token's subscription before the create.
	step.Desired.Plan = spec.Plan{ID: step.Live.SubscriptionPlanID}
	if step, err = r.prepareSecond(ctx, step); err != nil {
		return err
	}
	if err := r.deleteAndCreate(ctx, step); err != nil {
		return err
	}
	b, err := kubestore.LoadBaseline(r.CR)
	if err != nil {
		return err
	}
	if err := r.tokens.PublishAfterUpdate(ctx, b, step.Token); err != nil {
		return err
	}
	r.tokens.Ledger.Replaced(r.CR.Status.AtProvider.Token)
	return r.save(ctx, b, r.CR.Status.Replacement)
}

func (r *Replacer) deleteSecond(ctx context.Context, step Step) error {
	second := step.second
	if second == nil {
		return nil
	}
	if err := r.records.DeleteSubscription(ctx, second.ID); err != nil && !gateway.IsNotFound(err) {
		return err
	}
	if r.CR.Status.Replacement.Phase == v1alpha1.ReplacementRetiring {
		r.Recorder.Event(r.CR, overlapEnded())
	}
	return nil
}

func lacksNewToken(b *record.Baseline) string {
	return fmt.Sprintf("the overlap has ended, and subscription %q does not have the new token yet", b.ID)
}

func overlapEnded() event.Event {
	return event.Normal("OverlapEnded", "The gateway no longer accepts the old token")
}

// lostOverlap reports whether an overlap ends early, because the gateway has lost the subscription
// with the old token.
func (r *Replacer) lostOverlap(step Step) bool {
	phase := r.CR.Status.Replacement.Phase
	return phase == v1alpha1.ReplacementBridging || phase == v1alpha1.ReplacementRetiring && step.second == nil && r.Now().Before(r.phaseEnd())
}

func (r *Replacer) endReplacement(ctx context.Context, step Step) error {
	if token.Unpublished(r.CR.Status.Replacement.Phase) && step.second != nil {
		// A stale cache may hide that the token was published. This write then fails, and prevents the delete.
		if err := r.records.StoreAnnotations(ctx, step.Baseline); err != nil {
			return err
		}
	}
	if err := r.deleteSecond(ctx, step); err != nil {
		return err
	}
	if r.lostOverlap(step) {
		r.Recorder.Event(r.CR, event.Warning("OverlapEnded", errors.New("the gateway has lost the subscription with the old token, so the overlap has ended early; give the current token to all consumers")))
	}
	if state := r.CR.Status.Replacement; token.Unpublished(state.Phase) && state.Token == nil {
		secrets.ReopenRotation(r.CR)
	}
	r.memory.sentToken = ""
	r.tokens.CheckAgain()
	return r.save(ctx, step.Baseline, nil)
}

// moveTokenToOwned ends an overlap on an in-place gateway. A token is unique on its API, so the second
// subscription has to go first, and nothing is read or stored between the two requests.
func (r *Replacer) moveTokenToOwned(ctx context.Context, step Step) (err error) {
	if step.second != nil {
		observed := step.Token.Version
		if step.Token, err = r.tokens.ToSend(ctx, step.Baseline, step.Token, false); err != nil {
			return err
		}
		if !token.SameVersion(observed, step.Token.Version) {
			// The next reconcile sees the edit of the Secret.
			return nil
		}
	}
	if err := r.deleteSecond(ctx, step); err != nil {
		r.tokens.NoteInDoubt(err)
		return err
	}
	// Keep the present plan: if the gateway refused a new plan, the published token would not be applied either.
	step.Desired.Plan, step.Desired.Status = spec.Plan{ID: step.Live.SubscriptionPlanID}, step.status
	if _, err := r.updater.PutAll(connection.ForRestore(ctx), step.Change); err != nil {
		r.Found.Unready = lacksNewToken(step.Baseline)
		return err
	}
	if r.leaks.State().ClosesOwned && !r.leaks.State().ClosesSecond && step.secondStatus != step.status {
		// The subscription was suspended for the token that it has now lost. In one update with the new token, a
		// legacy replica would apply only the status, and let the leaked token pass again.
		after, err := r.updater.Put(connection.ForRestore(ctx), step.Baseline.ID, gateway.SubscriptionUpdate{Status: step.secondStatus})
		if err != nil {
			return err
		}
		r.updater.AcceptUpdatedAt(after)
		r.records.ReportMutable(ctx, step.Desired, after)
	}
	r.Recorder.Event(r.CR, overlapEnded())
	return r.save(ctx, step.Baseline, nil)
}
