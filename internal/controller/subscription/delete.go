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
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// mayOwn reports whether a Subscription may own a subscription on any gateway.
func mayOwn(cr *v1alpha1.Subscription) bool {
	b, err := loadBaseline(cr)
	return err != nil || b != nil || record.MayOwn(cr, cr.Status.CreateAttempt)
}

// observeDeleted is the phase for a resource that is being deleted.
func (e *external) observeDeleted(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (*observation, error) {
	conditions.Set(cr, xpv2.Deleting())
	find := e.findBothToDelete
	if in.baseline == nil {
		find = e.findPendingToDelete
	}
	live, err := find(ctx, cr, in)
	if live == nil && err == nil && !e.memory.existence.deleted {
		e.reportLeftBehind(cr)
	}
	if live == nil || err != nil {
		return &observation{}, err
	}
	return &observation{inputs: in, live: *live, result: managed.ExternalObservation{ResourceExists: true}}, nil
}

// findBothToDelete returns the second subscription of a replacement, and then the owned subscription.
// A failure to read the second subscription does not keep the owned subscription alive.
func (e *external) findBothToDelete(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (*gateway.Subscription, error) {
	second, secondErr := e.readSecond(ctx, cr, in.baseline, true)
	if second != nil {
		return second, nil
	}
	live, err := e.findOwnedToDelete(ctx, cr, in)
	if live == nil && err == nil {
		return nil, secondErr
	}
	return live, err
}

// findOwnedToDelete returns the recorded subscription, or nil if it is gone or another resource's.
func (e *external) findOwnedToDelete(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (*gateway.Subscription, error) {
	b := in.baseline
	if stored, err := record.ReadBaseline(cr); err == nil && stored != nil && stored.ID != b.ID {
		// Once the subscription in status is gone, an edited annotation would be believed.
		if err := e.storeBaseline(ctx, cr, b); err != nil {
			return nil, err
		}
	}
	if lost, err := e.losesRecorded(ctx, cr, b); err != nil || lost {
		return nil, err
	}
	live, err := e.readToDelete(ctx, cr, in)
	switch {
	case gateway.IsAbsent(err):
		if err := e.confirmGone(ctx, b); err != nil {
			return nil, err
		}
		if e.readLag(cr, b) != nil {
			return &gateway.Subscription{ID: b.ID}, nil //nolint:nilerr // Reads may lag behind the create, but a DELETE does not.
		}
		// A recreate may be pending.
		return e.findPendingToDelete(ctx, cr, in)
	case err != nil:
		return nil, err
	}
	if e.isCopy(cr, b, live) {
		return nil, e.refuseGateway(cr, in, live.GatewayID)
	}
	if lost, err := e.losesFound(ctx, cr, in, live); err != nil || lost {
		return nil, err
	}
	if fits, err := e.fitsBaseline(ctx, b, live); err != nil {
		return nil, err
	} else if !fits {
		// Another gateway may well have another subscription with this ID.
		if err := checkGateway(b, e.target); err != nil {
			return nil, err
		}
		e.Recorder.Event(cr, event.Warning("NotHeld", fmt.Errorf("subscription %q has another API or application than this Subscription recorded, so it is not deleted", live.ID)))
		return nil, nil
	}
	if b.Endpoint != e.target.Endpoint || b.GatewayID != live.GatewayID {
		// After the delete, its absence counts only on the recorded gateway.
		return live, e.storeBaseline(ctx, cr, e.withLocation(*b, live))
	}
	return live, nil
}

// readToDelete reads the owned subscription, unless the delete needs no read.
func (e *external) readToDelete(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (*gateway.Subscription, error) {
	if in.assumed != nil {
		return in.assumed, nil
	}
	live, err := e.Gateway.ObserveSubscription(ctx, e.Read, in.baseline.ID)
	if err == nil {
		e.noteRead(cr)
	}
	return live, err
}

// confirmGone checks that a 404 comes from the recorded gateway.
func (e *external) confirmGone(ctx context.Context, b *record.Baseline) error {
	at := e.target
	if !e.memory.existence.deleted {
		if err := at.Identify(ctx, sharedPlans{e.Gateway, e.Read}, b.GatewayID); err != nil {
			return err
		}
	}
	return checkGateway(b, at)
}

// sharedPlans lets the deletions of a burst share the list that identifies the gateway, as after the
// deletion of their API.
type sharedPlans struct {
	gateway *connection.Gateway
	read    connection.ReadOptions
}

func (p sharedPlans) ListSubscriptionPlans(ctx context.Context) ([]gateway.SubscriptionPlan, error) {
	return p.gateway.SharedPlans(ctx, p.read)
}

// findPendingToDelete returns the result of a pending create, or nil. Until that create has settled,
// finding nothing proves nothing.
func (e *external) findPendingToDelete(ctx context.Context, cr *v1alpha1.Subscription, in inputs) (*gateway.Subscription, error) {
	a := in.attempt
	if a == nil || a.Outcome != record.Pending {
		return nil, nil
	}
	if a.Endpoint != e.target.Endpoint {
		// This endpoint may be an alias. An ID that is this resource's UID can be no other resource's.
		if e.pendingElsewhere(cr) && a.RequestedID == string(cr.GetUID()) {
			if found, _, err := e.findResult(ctx, cr, in); err != nil || found != nil && found.ID == a.RequestedID {
				return found, err
			}
		}
		e.Recorder.Event(cr, events.LeftElsewhere(events.BecauseDeleted, "subscription", a))
		return nil, nil
	}
	// Twice, as the create may take effect and settle during the first list.
	for range 2 {
		switch found, ambiguous, err := e.findResult(ctx, cr, in); {
		case ambiguous != nil:
			e.Recorder.Event(cr, events.LeftBehind(errors.Wrap(ambiguous, events.BecauseDeleted+", and")))
			return nil, nil
		case found != nil && e.target.Unconfirmed(in.baseline, found.GatewayID):
			return nil, e.refuseGateway(cr, in, found.GatewayID)
		case found != nil || err != nil:
			return found, err
		}
		if wait := e.untilSettled(cr); wait > 0 {
			return nil, scheduling.RetryAfter(errors.Errorf("the gateway did not answer the create of subscription %q, and may still carry it out; the deletion waits until that create has expired", a.RequestedID), wait)
		}
	}
	return nil, nil
}

// Delete the subscription that Observe found.
func (e *external) Delete(ctx context.Context, cr *v1alpha1.Subscription) (managed.ExternalDelete, error) {
	o := e.observation
	conditions.Set(cr, xpv2.Deleting())
	err := e.Gateway.DeleteSubscription(ctx, o.live.ID)
	if err != nil && !gateway.IsNotFound(err) {
		return managed.ExternalDelete{}, err
	}
	if o.baseline == nil {
		e.closeAttempt(cr, o)
		return managed.ExternalDelete{}, persist.RecordDeleted(ctx, e.Kube, cr)
	}
	e.memory.existence.deleted = err == nil && o.live.ID != secondID(cr)
	if o.live.ID == o.baseline.ID {
		e.reportLeftBehind(cr)
		e.lag.End(cr.GetUID())
	}
	if o.busy(cr) {
		// The next reconcile looks for a second subscription, or the result of a pending create.
		return managed.ExternalDelete{}, nil
	}
	if err != nil {
		if err := e.confirmGone(ctx, o.baseline); err != nil {
			return managed.ExternalDelete{}, e.reportError(cr, err, false)
		}
	}
	scheduling.Deleted(ctx)
	return managed.ExternalDelete{}, nil
}
