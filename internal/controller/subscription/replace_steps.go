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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// updatePause separates an update of both subscriptions from the next step, so that a gateway
// that ignores the update is not flooded.
const updatePause = time.Second

// replace takes the step that Observe chose, and asks for the reconcile that takes the next step.
func (e *external) replace(ctx context.Context, cr *v1alpha1.Subscription, o observation) (err error) {
	var pause time.Duration
	switch o.replacement.step { //nolint:exhaustive // Observe handles the other steps.
	case stepStatus:
		pause, err = updatePause, e.putStatuses(ctx, cr, o)
	case stepPlan:
		pause, err = updatePause, e.putPlans(ctx, cr, o)
	case stepCreate:
		err = e.createSecond(ctx, cr, o)
	case stepRecreate:
		err = e.createAgain(ctx, cr, o)
	case stepRecordCreate:
		err = e.recordCreate(ctx, cr, o, o.replacement.found, nil)
	case stepAwaitCreate:
		err = rules.WaitFor(e.untilSettled(cr), fmt.Sprintf("the gateway did not answer a request that replaces subscription %q, and may still carry it out; the replacement waits until that request has expired", o.baseline.ID))
	case stepPublish:
		err = e.publishSent(ctx, cr, o)
	case stepRotateOwned:
		err = e.rotateOwned(ctx, cr, o)
	case stepReplaceLeaked:
		err = e.replaceLeaked(ctx, cr, o)
	case stepDeleteSecond:
		err = e.endReplacement(ctx, cr, o)
	case stepMoveToken:
		err = e.moveTokenToOwned(ctx, cr, o)
	}
	if err == nil {
		scheduling.ReconcileAt(ctx, e.now().Add(pause))
	}
	return err
}

// putStatuses sends the status to each subscription that lacks it, even if the other request fails.
func (e *external) putStatuses(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	r := o.replacement
	var ownedErr, secondErr error
	if o.live.ID != "" && o.live.Status != r.status {
		var after *gateway.Subscription
		after, ownedErr = e.put(ctx, o.live.ID, gateway.SubscriptionUpdate{Status: r.status})
		if e.expectUpdatedAt(cr, &o.live, ownedErr); ownedErr == nil {
			e.reportMutable(ctx, cr, o.desired, after)
		}
	}
	if r.second != nil && r.second.Status != r.secondStatus {
		_, secondErr = e.put(ctx, r.second.ID, gateway.SubscriptionUpdate{Status: r.secondStatus})
	}
	return cmp.Or(ownedErr, resource.Ignore(gateway.IsNotFound, secondErr), r.unreadable)
}

// putPlans sends the plan to both subscriptions of an in-place overlap.
func (e *external) putPlans(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	for _, s := range []*gateway.Subscription{o.replacement.second, &o.live} {
		if s.SubscriptionPlanID == o.desired.Plan.ID {
			continue
		}
		after, err := e.put(ctx, s.ID, gateway.SubscriptionUpdate{Plan: gateway.SetPlan(o.desired.Plan.ID)})
		if err != nil {
			return err
		}
		if p := checkIgnored(false, after.SubscriptionPlanID != o.desired.Plan.ID, false); p != nil {
			return p
		}
		e.reportMutable(ctx, cr, o.desired, after)
	}
	return nil
}

// publishSent hands the new token to consumers, which begins the overlap.
func (e *external) publishSent(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	state, second, t := cr.Status.Replacement, o.replacement.second, o.replacement.sent
	next := &v1alpha1.Replacement{SecondID: state.SecondID, SecondCreationStamp: state.SecondCreationStamp, Phase: v1alpha1.ReplacementRetiring, Since: *conditions.Microseconds(e.now())}
	b, ownedID := o.baseline, o.baseline.ID
	switch {
	case state.Phase == v1alpha1.ReplacementRotating:
	case e.inPlace() && second.ExternalRefID != "":
		// A provider config can declare a generation that the gateway does not have.
		next.Phase = v1alpha1.ReplacementBridging
	default:
		ownedID, next.SecondID, next.SecondCreationStamp = second.ID, b.ID, cr.Status.AtProvider.CreationStamp
	}

	version, err := e.publishRotated(ctx, cr, e.details(b.Fields[fieldAPIID], ownedID), t, state.Since.Time)
	if err != nil {
		return err
	}
	if ownedID != b.ID {
		e.Recorder.Event(cr, replacedEvent(b.ID, ownedID))
		b = e.own(ctx, cr, o.inputs, second)
		setCreateToken(cr, version)
	}
	e.memory.tokens.applied, e.memory.tokens.unpublished, cr.Status.AtProvider.Token = e.mac(t.value), "", version
	if state.Token == nil {
		cr.Status.AtProvider.HandledRotation, cr.Status.AtProvider.TokenIssuedAt = state.Rotation, conditions.Seconds(state.Since.Time)
	}
	e.Options.Metrics.Rotated()
	e.Recorder.Event(cr, event.Normal("TokenRotated", "The gateway accepts the new token, and the old token until the overlap ends"))
	return e.saveReplacement(ctx, cr, b, next)
}

// publishRotated writes a new token to the connection Secret, if there is one, and returns the
// version of the token's Secret. The time marks the token as this replacement's; see publishedToken.
func (e *external) publishRotated(ctx context.Context, cr *v1alpha1.Subscription, details map[string][]byte, t token, issuedAt time.Time) (*v1alpha1.TokenVersion, error) {
	if cr.GetWriteConnectionSecretToReference() == nil {
		return t.version, nil
	}
	details[keyToken] = []byte(t.value.Reveal())
	if t.rotate {
		previous, err := readToken(ctx, e.Kube, cr)
		if err != nil {
			return nil, err
		}
		if details[keyPreviousToken] = nil; overlaps(cr) {
			details[keyPreviousToken] = []byte(previous.value.Reveal())
		}
	}
	_, after, err := e.publish(ctx, cr, details, issuedAt)
	if generatesToken(cr) {
		return after, err
	}
	return t.version, err
}

// rotateOwned replaces the oldest token by a new token, which ends the first overlap. The second
// subscription keeps the published token for the next overlap.
func (e *external) rotateOwned(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	t, err := e.tokenToSend(ctx, cr, o, false)
	if err != nil {
		return err
	}
	_, err = e.put(ctx, o.baseline.ID, gateway.SubscriptionUpdate{SubscriptionToken: t.value})
	if gateway.IsConflict(err) && t.state == tokenUnknown {
		// The Secret changed while its token did not: the second subscription has that token.
		e.memory.tokens.applied, cr.Status.AtProvider.Token = e.mac(t.value), t.version
		return nil
	}
	if err != nil {
		return err
	}
	e.memory.tokens.unpublished = t.value
	next := *cr.Status.Replacement
	next.Phase, next.Since, next.RouterBacklog = v1alpha1.ReplacementRotating, *conditions.Microseconds(e.now()), e.routerBacklog()
	next.Token, next.Rotation = t.version, cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	return e.saveReplacement(ctx, cr, o.baseline, &next)
}

// deleteSecond deletes the second subscription, if it exists.
func (e *external) deleteSecond(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	second := o.replacement.second
	if second == nil {
		return nil
	}
	if err := e.Gateway.DeleteSubscription(ctx, second.ID); err != nil && !gateway.IsNotFound(err) {
		return err
	}
	if cr.Status.Replacement.Phase == v1alpha1.ReplacementRetiring {
		e.Recorder.Event(cr, overlapEnded())
	}
	return nil
}

func overlapEnded() event.Event {
	return event.Normal("OverlapEnded", "The gateway no longer accepts the old token")
}

// lostOverlap reports whether an overlap ends early, because the gateway has lost the subscription
// with the old token.
func (e *external) lostOverlap(cr *v1alpha1.Subscription, o observation) bool {
	phase := cr.Status.Replacement.Phase
	return phase == v1alpha1.ReplacementBridging || phase == v1alpha1.ReplacementRetiring && o.replacement.second == nil && e.now().Before(e.phaseEnd(cr))
}

// endReplacement deletes the second subscription, and removes the state.
func (e *external) endReplacement(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	if unpublished(cr.Status.Replacement.Phase) && o.replacement.second != nil {
		// This write fails if the cache is stale, and so may hide that the token was published.
		if err := e.storeRecords(ctx, cr, o.baseline); err != nil {
			return err
		}
	}
	if err := e.deleteSecond(ctx, cr, o); err != nil {
		return err
	}
	if e.lostOverlap(cr, o) {
		e.Recorder.Event(cr, event.Warning("OverlapEnded", errors.New("the gateway has lost the subscription with the old token, so the overlap has ended early; give the current token to all consumers")))
	}
	if state := cr.Status.Replacement; unpublished(state.Phase) && state.Token == nil {
		// The rotation starts again, even if a restore without status has marked it as handled.
		cr.Status.AtProvider.HandledRotation = ""
	}
	e.memory.tokens.unpublished = ""
	e.recheckToken(cr)
	return e.saveReplacement(ctx, cr, o.baseline, nil)
}

// moveTokenToOwned ends an overlap on an in-place gateway. A token is unique on its API, so the second
// subscription has to go first, and nothing is read or stored between the two requests.
func (e *external) moveTokenToOwned(ctx context.Context, cr *v1alpha1.Subscription, o observation) (err error) {
	if o.replacement.second != nil {
		observed := o.token.version
		if o.token, err = e.tokenToSend(ctx, cr, o, false); err != nil {
			return err
		}
		if !sameVersion(observed, o.token.version) {
			// The next reconcile sees the edit of the Secret.
			return nil
		}
	}
	if err := e.deleteSecond(ctx, cr, o); err != nil {
		reportTokenInDoubt(cr, err)
		return err
	}
	// A plan that the gateway refuses must not take the token with it.
	o.desired.Plan, o.desired.Status = desiredPlan{ID: o.live.SubscriptionPlanID}, o.replacement.status
	if e.leak.closesOwned && !e.leak.closesSecond {
		// The subscription was suspended for the token that it now loses.
		o.desired.Status = o.replacement.secondStatus
	}
	if _, err := e.putAll(connection.ForRestore(ctx), cr, o); err != nil {
		conditions.Set(cr, xpv2.Unavailable().WithMessage(fmt.Sprintf("the overlap has ended, and subscription %q does not have the new token yet", o.baseline.ID)))
		return err
	}
	e.Recorder.Event(cr, overlapEnded())
	return e.saveReplacement(ctx, cr, o.baseline, nil)
}
