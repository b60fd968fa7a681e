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

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A creation holds the values that Observe passes to Create.
type creation struct {
	spec.Inputs

	// recovered is the result of an earlier create. If it is set, the fields below are empty.
	recovered *gateway.Subscription

	// toSend is the token to send. Its value is empty if Observe did not need to read the Secret.
	toSend token.Token
	status string

	// lostID is the subscription that is gone with its callers' token, if this create sends a new token in its place.
	lostID string

	// keepToken is true if a requested rotation is postponed; see checkRecreate.
	keepToken bool

	// earlierPending is true if an earlier create's outcome is unknown, and earlierInFlight if that
	// create may still take effect.
	earlierPending, earlierInFlight bool

	// lockFreeAt is when the create lock was seen free, before the API's subscriptions were listed.
	lockFreeAt time.Time
}

// prepareCreate is the last phase. It checks that a create can be sent, and records it in the
// annotations, which the runtime stores before it calls Create.
func (e *external) prepareCreate(ctx context.Context, in spec.Inputs, keepToken bool) (*observation, error) {
	c := creation{
		status:         spec.StatusForCreate(e.CR, in),
		keepToken:      keepToken,
		earlierPending: e.records.PendingHere(in) || e.records.PendingElsewhere(),
		// The annotation alone does not show that a create was sent, so status has to confirm the create.
		earlierInFlight: e.records.PendingHere(in) && kubestore.ConfirmedCreate(e.CR) != nil && e.Now().Before(e.Target.WriteDeadline(kubestore.SentAt(e.CR))),
	}
	if p := cmp.Or(in.Desired.APIProblem, in.Desired.Plan.Problem); p != nil {
		return nil, p
	}
	err := e.CheckAPI(ctx, in.Desired)
	if err != nil {
		return nil, err
	}
	if c.lockFreeAt, err = e.owners.AwaitLock(ctx, in.Desired); err != nil {
		return nil, err
	}
	// A pending first create may still take effect with the published token, so that token must not be rotated.
	t, err := e.tokens.PublishBeforeCreate(ctx, in, keepToken || in.Baseline == nil && c.earlierPending)
	if err != nil {
		return nil, cmp.Or(e.refuseRenameOnClosedPlan(ctx, in), err)
	}
	c.lostID = e.noteTokenLost(ctx, in, t)
	id, preset, p := requestedID(e.CR, in.Baseline)
	if p != nil {
		return nil, p
	}
	if name := e.CR.Spec.ForProvider.SubscriptionPlanName; name != nil && !e.Read.IsFresh() {
		// A legacy gateway cannot correct the plan later, so do not take the plan's ID from a stale cache.
		if in.Desired.Plan = e.references.PlanNamed(ctx, e.Read.Fresh(), *name); in.Desired.Plan.Problem != nil {
			return nil, in.Desired.Plan.Problem
		}
	}
	a, err := e.newAttempt(ctx, in, c, t, record.Attempt{RequestedID: id, Preset: preset})
	if err != nil {
		return nil, err
	}

	if e.records.PendingElsewhere() {
		e.Recorder.Event(e.CR, events.LeftElsewhere(events.BecauseGatewayChanged, "subscription", in.Attempt))
	}
	e.tokens.Ledger.Sending(t.Version)
	c.Inputs, c.toSend = kubestore.SetAttempt(e.CR, in, a), t
	return &observation{create: &c}, nil
}

// newAttempt completes the record of a create. The caller has set the requested ID.
func (e *external) newAttempt(ctx context.Context, in spec.Inputs, c creation, t token.Token, a record.Attempt) (*record.Attempt, error) {
	d, earlier := in.Desired, in.Attempt
	a.Endpoint, a.Outcome = e.Target.Endpoint, record.Pending
	a.APIID, a.ApplicationID, a.PlanID = d.APIID, d.ApplicationID, d.Plan.ID
	a.BillingCustomerID, a.BillingSubscriptionID = d.BillingCustomerID, d.BillingSubscriptionID
	if earlier != nil && earlier.Outcome == record.Refused {
		a.Conflict = earlier.Conflict
	}
	if earlier != nil && earlier.RequestedID == a.RequestedID {
		a.TokenLostAt = earlier.TokenLostAt
	}
	if c.lostID != "" && in.Baseline == nil {
		a.TokenLostAt = conditions.Seconds(e.Now())
	}
	if c.earlierPending {
		same := sameRequest(*earlier, a) && (e.Gateway.UpdatesToken() || token.SameVersion(e.tokens.Ledger.SentVersion(), t.Version))
		if same && c.earlierInFlight {
			return earlier, nil
		}
		// On an in-place gateway, two creates of the same ID make one subscription.
		if wait := e.records.UntilSettled(); wait > 0 && !(same && e.Gateway.AcceptsIDs()) {
			return nil, scheduling.RetryAfter(errors.Errorf("the gateway did not answer the create of subscription %q, and may still carry it out; the next create waits until that create has expired", earlier.RequestedID), wait)
		}
	}
	read := e.Read
	afterUnanswered := c.earlierPending || e.owners.LockExpiredSince(&a, read.Since)
	if afterUnanswered {
		// A shared list may lack the late result of an unanswered create.
		read = read.Live()
	}
	// No subscription has the resource's UID as its ID before the resource's first create.
	a.AbsentBefore = a.RequestedID == string(e.CR.GetUID()) && earlier == nil && in.Baseline == nil
	if !a.AbsentBefore {
		exists, err := e.ExistsShared(ctx, read, a.RequestedID)
		if err != nil {
			return nil, err
		}
		a.AbsentBefore = !exists
	}
	var err error
	switch now, inBurst := e.Gateway.TimeInBurst(d.ApplicationID); {
	case e.Gateway.AcceptsIDs():
	case inBurst && !afterUnanswered:
		// Record the gateway's time in place of a list, which would grow with every create. A subscription that
		// was created well before then is not this create's result.
		a.Known, a.ByClock = owner.CreatedBefore(now), true
	default:
		a.Known, err = e.owners.ExistingIDs(ctx, read, d)
	}
	return &a, err
}

// sameRequest reports whether two creates request the same subscription, at any endpoint.
func sameRequest(a, b record.Attempt) bool {
	return a.RequestedID == b.RequestedID && a.Preset == b.Preset &&
		a.APIID == b.APIID && a.ApplicationID == b.ApplicationID && a.PlanID == b.PlanID &&
		a.BillingCustomerID == b.BillingCustomerID && a.BillingSubscriptionID == b.BillingSubscriptionID
}

// beforePost reserves the requested ID, reads the token, and confirms the create in status. It
// returns the token, and the fingerprint to remember should the create get a 409.
func (e *external) beforePost(ctx context.Context, c creation) (t token.Token, fingerprint string, err error) {
	if taken, err := e.owners.Loses(ctx, c.Inputs, owner.Requested, nil); err != nil {
		return t, "", err
	} else if taken || !e.owners.ReserveID(c.Attempt) {
		return t, "", e.owners.Conflict(c.Attempt)
	}
	if t, err = e.tokens.Load(ctx, c.toSend); err != nil {
		return t, "", err
	}
	if t.Problem != nil {
		return t, "", t.Problem
	}
	if fingerprint, err = e.checkKnownConflict(ctx, c, t); err != nil {
		return t, "", err
	}
	if err := e.owners.ReserveAndLock(c.Attempt, c.lockFreeAt); err != nil {
		return t, "", err
	}
	// Write the pending create into status only now that no check can stop the POST. While status shows a
	// pending create, other resources may not adopt a subscription that could be its result.
	if err := e.records.ConfirmCreate(ctx); err != nil {
		return t, "", err
	}
	// Writing status took time. Renew the reservation and the lock, so that they outlast the create.
	return t, fingerprint, e.owners.ReserveAndLock(c.Attempt, c.lockFreeAt)
}

// rollBack deletes a subscription that was recreated on an unexpected gateway, as the response has revealed.
// The resource keeps its baseline, or the subscription on the original gateway could never be revoked.
func (e *external) rollBack(ctx context.Context, c creation, s *gateway.Subscription) error {
	if e.Policies.ShouldDelete() && e.Gateway.DeleteSubscription(ctx, s.ID) == nil {
		e.closeAttempt(c)
	} else {
		// The create stays pending, to be recovered if a user accepts this gateway.
		e.Recorder.Event(e.CR, events.LeftAtUnexpectedGateway("subscription", s.ID, s.GatewayID))
	}
	return remote.GatewayChanged(c.Baseline, e.Target.Endpoint, s.GatewayID)
}

func describeRecreated(oldID, newID string) string {
	if oldID == newID {
		return fmt.Sprintf("subscription %q", oldID)
	}
	return fmt.Sprintf("subscription %q (now %q)", oldID, newID)
}

// closeAttempt records that a create made nothing, and frees its reservations. It does neither while an
// earlier, unanswered create may still take effect.
func (e *external) closeAttempt(c creation) {
	if c.earlierInFlight {
		return
	}
	e.owners.ReleaseAll()
	kubestore.SetRefused(e.CR)
	if c.Baseline != nil {
		// A restore of the gateway can bring the recorded subscription back, which never got this create's token.
		e.tokens.Ledger.NotSent()
	}
}
