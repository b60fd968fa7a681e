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

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// A deletion holds the values that Observe passes to Delete.
type deletion struct {
	spec.Inputs

	// id names the owned subscription, a replacement's second subscription, or a pending create's result.
	id string
	// leavesAs and nearMiss are set only for the owned subscription. leavesAs is the result of statusToLeave.
	leavesAs string
	nearMiss successor.NearMiss
}

// observeDeleted is the phase for a resource that is being deleted.
func (e *external) observeDeleted(ctx context.Context, in spec.Inputs) (*observation, error) {
	if o, err := e.observeHandover(ctx); o != nil || err != nil {
		return o, err
	}
	if o := e.askAboutLostCreate(ctx, in); o != nil {
		if _, ambiguous, _ := e.owners.FindResult(ctx, in); ambiguous != nil {
			return o, nil //nolint:nilerr // The answer may resolve the ambiguity.
		}
	}
	live, err := e.findToDelete(ctx, in)
	if b := in.Baseline; err == nil && live != nil && b != nil && live.ID == b.ID && kubestore.MatchesBaseline(b, live) && !e.CR.Status.Deployed {
		// A hand-over passes status, which a restore or a crash has left without the subscription.
		was := *e.CR.Status.DeepCopy()
		e.records.ReportOwned(ctx, in, live)
		if o, err := e.observeHandover(ctx); o != nil || err != nil {
			return o, err
		}
		e.CR.Status = was
	}
	if live == nil && err == nil {
		if ids := e.tokens.FindLeftovers(ctx); len(ids) > 0 {
			return &observation{exists: true, strays: &strays{leftovers: ids}}, nil
		}
		if e.CR.Status.UnansweredWrite {
			return &observation{exists: true, resend: &resend{in: in}}, nil
		}
		if e.CR.Status.TokenCheck != nil {
			return nil, rules.WaitFor(max(e.tokens.UntilCheckExpires(), remote.ListPatience), "waiting until the gateway shows that a failed token check has left no subscription")
		}
		if !e.memory.deleted {
			e.owners.ReportLeftBehind()
		}
	}
	if live == nil || err != nil {
		return &observation{}, err
	}
	d := &deletion{Inputs: in, id: live.ID}
	if in.Baseline != nil && live.ID == in.Baseline.ID {
		d.leavesAs, d.nearMiss = e.statusToLeave(ctx, in, live), e.rename.FindNearMiss(ctx, e.Kube, e.CR)
	}
	return &observation{exists: true, remove: d}, nil
}

// findToDelete returns the next subscription to delete: a replacement's second subscription, then the owned
// subscription. The owned subscription is deleted even if the second cannot be read.
func (e *external) findToDelete(ctx context.Context, in spec.Inputs) (*gateway.Subscription, error) {
	if in.Baseline == nil {
		return e.findPendingToDelete(ctx, in)
	}
	second, secondErr := e.replacer.ReadSecond(ctx, in.Baseline, true)
	if second != nil {
		return second, nil
	}
	live, err := e.findOwnedToDelete(ctx, in)
	if live == nil && err == nil {
		return nil, secondErr
	}
	return live, err
}

// outlastEarlierCreate suspends a subscription, and has its delete wait, while an unanswered create may still arrive.
// That create gets a 409 only as long as the subscription exists, and would otherwise bring the token back.
func (e *external) outlastEarlierCreate(ctx context.Context, d deletion) error {
	if d.Baseline == nil || d.Baseline.RepeatedAt == nil || d.id != d.Baseline.ID || !e.Policies.ShouldUpdate() {
		return nil
	}
	wait := e.Target.WriteDeadline(d.Baseline.RepeatedAt.Time).Sub(e.Now())
	if wait <= 0 {
		return nil
	}
	if _, err := e.updater.Put(ctx, d.id, gateway.SubscriptionUpdate{Status: spec.Suspended(e.CR.Status.AtProvider.Status)}); err != nil {
		return nil //nolint:nilerr // The delete has to end access then.
	}
	return scheduling.RetryAfter(errors.Errorf("subscription %q is suspended; its delete waits until an earlier create has expired, which the gateway did not answer and may still carry out", d.id), wait)
}

// findOwnedToDelete returns the recorded subscription, or nil if it is gone or another resource's.
func (e *external) findOwnedToDelete(ctx context.Context, in spec.Inputs) (*gateway.Subscription, error) {
	b := in.Baseline
	if e.memory.left {
		return e.findPendingToDelete(ctx, in)
	}
	if stored, err := record.ReadBaseline(e.CR); err == nil && stored != nil && stored.ID != b.ID {
		// Repair the edited annotation first. After the delete, the subscription that it names could be deleted too.
		if err := e.records.StoreBaseline(ctx, b); err != nil {
			return nil, err
		}
	}
	if lost, err := e.owners.Loses(ctx, in, owner.Recorded, nil); err != nil || lost {
		return nil, err
	}
	live, err := e.readToDelete(ctx, in)
	switch {
	case gateway.IsAbsent(err):
		if err := e.confirmDeleted(ctx, b); err != nil {
			return nil, err
		}
		if e.ReadLag(b) != nil {
			return &gateway.Subscription{ID: b.ID}, nil //nolint:nilerr // Reads may lag behind the create, but a DELETE does not.
		}
		// A recreate may be pending.
		return e.findPendingToDelete(ctx, in)
	case err != nil:
		return nil, err
	}
	if e.owners.IsCopy(b, live) {
		return nil, e.refuseGateway(in, live.GatewayID)
	}
	if lost, err := e.owners.LosesRecorded(ctx, in, live); err != nil || lost {
		return nil, err
	}
	if fits, err := e.owners.FitsBaseline(ctx, b, live); err != nil {
		return nil, err
	} else if !fits {
		// Another gateway may well have another subscription with this ID.
		if err := remote.CheckGateway(b, e.Target); err != nil {
			return nil, err
		}
		e.Recorder.Event(e.CR, event.Warning("NotHeld", fmt.Errorf("subscription %q is not deleted, because it now belongs to another API or application than the one that this Subscription recorded; if nobody uses it, delete it at the gateway", live.ID)))
		return nil, nil
	}
	if b.Endpoint != e.Target.Endpoint || b.GatewayID != live.GatewayID {
		// Record the new location first: after the delete, only a 404 from the recorded gateway counts as gone.
		return live, e.records.StoreBaseline(ctx, e.records.WithLocation(*b, live))
	}
	return live, nil
}

// confirmDeleted checks that a 404 comes from the recorded gateway. After an acknowledged delete, it sends no request.
func (e *external) confirmDeleted(ctx context.Context, b *record.Baseline) error {
	if e.memory.deleted {
		return remote.CheckGateway(b, e.Target)
	}
	return e.ConfirmGone(ctx, b)
}

// readToDelete reads the owned subscription, unless the delete needs no read.
func (e *external) readToDelete(ctx context.Context, in spec.Inputs) (*gateway.Subscription, error) {
	if in.Assumed != nil {
		return in.Assumed, nil
	}
	live, err := e.Gateway.ObserveSubscription(ctx, e.Read, in.Baseline.ID)
	if err == nil {
		e.noteRead()
	}
	return live, err
}

// findPendingToDelete returns the subscription that a pending create made, or nil. While that create may still
// take effect, it has the deletion wait, so that no subscription is left behind.
func (e *external) findPendingToDelete(ctx context.Context, in spec.Inputs) (*gateway.Subscription, error) {
	a := in.Attempt
	if a == nil || a.Outcome != record.Pending {
		return nil, nil
	}
	if a.Endpoint != e.Target.Endpoint {
		// Both endpoints may lead to one gateway. A subscription whose ID is this resource's UID is safe to delete.
		if e.records.PendingElsewhere() && a.RequestedID == string(e.CR.GetUID()) {
			if found, _, err := e.owners.FindResult(ctx, in); err != nil || found != nil && found.ID == a.RequestedID {
				return found, err
			}
		}
		e.Recorder.Event(e.CR, events.LeftElsewhere(events.BecauseDeleted, "subscription", a))
		return nil, nil
	}
	// List twice: the create may take effect, and then expire, while the first list is under way.
	for range 2 {
		switch found, ambiguous, err := e.owners.FindResult(ctx, in); {
		case ambiguous != nil:
			e.Recorder.Event(e.CR, events.LeftBehind(errors.Wrap(ambiguous, events.BecauseDeleted+", and")))
			return nil, nil
		case found != nil && e.Target.Unconfirmed(in.Baseline, found.GatewayID):
			return nil, e.refuseGateway(in, found.GatewayID)
		case found != nil || err != nil:
			return found, err
		}
		if wait := e.records.UntilSettled(); wait > 0 {
			return nil, scheduling.RetryAfter(errors.Errorf("the gateway did not answer the create of subscription %q, and may still carry it out; the deletion waits until that create has expired", a.RequestedID), wait)
		}
	}
	return nil, nil
}
