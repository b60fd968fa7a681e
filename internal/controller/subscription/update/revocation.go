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

package update

import (
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// revocationFacts describe a subscription's status before it is read.
type revocationFacts struct {
	// Desired is empty if the spec sets no status. Observed is from the resource's status.
	Desired, Observed string

	// ObservedSinceEdit is false if the gateway was not read since the spec changed, so that Observed may be stale.
	ObservedSinceEdit bool

	// MayBeUndone is true if an update that grants access failed, and may take effect late.
	MayBeUndone bool

	// HasSecond is true during a replacement: status does not show the second subscription's status.
	HasSecond bool

	// Unanswered is true if a router may have missed the last write.
	Unanswered bool
}

// revocationPending reports whether access may still have to be revoked.
func revocationPending(f revocationFacts) bool {
	return spec.Desired{Status: f.Desired}.Revokes() && (f.Desired != f.Observed || !f.ObservedSinceEdit || f.MayBeUndone || f.HasSecond || f.Unanswered)
}

// Revoking reports whether this reconcile may have to revoke access, and so must not wait for lists.
func (u *Updater) Revoking(b *record.Baseline) bool {
	return b != nil && u.Policies.ShouldUpdate() && revocationPending(revocationFacts{
		Desired:           spec.Status(u.CR, u.Now(), u.Veto),
		Observed:          u.CR.Status.AtProvider.Status,
		ObservedSinceEdit: u.Previous.ReadSinceEdit,
		MayBeUndone:       u.memory.statuses.mayBeUndone(),
		HasSecond:         u.CR.Status.Replacement != nil,
		Unanswered:        u.CR.Status.UnansweredWrite,
	})
}

// ReadOwned reads the owned subscription. During a revocation it waits only briefly for the shared list, and
// does not fail if that list fails.
func (u *Updater) ReadOwned(ctx context.Context, b *record.Baseline, opts connection.ReadOptions) (*gateway.Subscription, error) {
	if !u.Revoking(b) {
		return u.Gateway.ObserveSubscription(ctx, opts, b.ID)
	}
	opts.Urgent = true
	if u.memory.statuses.mayBeUndone() {
		opts = opts.Live()
		// While lists fail, nothing would enqueue the resource when the late update arrives.
		scheduling.KeepPolling(ctx)
	}
	began := u.Now()
	live, err := u.Gateway.ObserveSubscription(connection.ForRevocation(ctx), opts, b.ID)
	if err == nil && live.Status == spec.Status(u.CR, u.Now(), u.Veto) {
		u.memory.statuses.noteRevoked(began)
	}
	return live, err
}

// Put sends an update. An unanswered update that grants access may take effect after a later
// revocation, so that time is remembered.
func (u *Updater) Put(ctx context.Context, id string, body gateway.SubscriptionUpdate) (*gateway.Subscription, error) {
	if (spec.Desired{Status: body.Status}).Revokes() {
		ctx = connection.ForRevocation(ctx)
	}
	activates := body.Status == gateway.SubscriptionActive
	u.beforeStatus(id, body.Status)
	u.memory.statuses.noteSent(body.Status)
	after, err := u.Gateway.UpdateSubscription(ctx, id, body)
	u.records.NoteWrite(ctx, err)
	if err == nil && activates && id == u.memory.withdrawal.id {
		u.memory.withdrawal = withdrawalMemory{}
	}
	if err != nil && gateway.MayHaveBeenApplied(err) && activates {
		u.memory.statuses.noteLostGrant(u.Target.WriteDeadline(u.Now()))
	}
	return after, err
}

// NeedsRevoking reports whether the desired status denies access, and still has to be sent.
func (u *Updater) NeedsRevoking(d spec.Desired, live *gateway.Subscription) bool {
	return u.Policies.ShouldUpdate() && d.Revokes() && d.Status != live.Status
}

// RevokeOnly is the change that sends the status alone to an unverified subscription, and reports p.
func RevokeOnly(in spec.Inputs, live *gateway.Subscription, p *rules.Problem) *Change {
	return &Change{Inputs: in, Live: *live, decision: decision{Action: actionStatus, Problem: p}}
}

// assumeFacts describe an owned subscription before it is read.
type assumeFacts struct {
	// Current is true if status describes the recorded subscription, at this gateway.
	Current bool
	// Healthy is true if the resource is Ready and Synced.
	Healthy bool
	// Busy is true during a replacement, or while a create, a token check or an unanswered write is pending.
	Busy bool

	// GatewayChoseID is true if the gateway chose the ID, and IDIsUID if the ID is the resource's UID.
	GatewayChoseID, IDIsUID bool
	// RecreateSent is true if another gateway may have a copy with the same requested ID.
	RecreateSent bool
}

// decideAssume reports whether the provider may write to the recorded ID without reading the subscription first.
// That is safe if the gateway chose the ID, or the ID is the resource's UID: no other subscription can get such
// an ID, whereas anybody can reuse an ID that a user chose. If the write fails, the next reconcile reads first.
func decideAssume(f assumeFacts) bool {
	return f.Current && f.Healthy && !f.Busy && (f.GatewayChoseID || f.IDIsUID && !f.RecreateSent)
}

// Assume returns the owned subscription as status describes it, if a revocation or a deletion may
// be sent without a read. Otherwise it returns nil.
func (u *Updater) Assume(in spec.Inputs) *gateway.Subscription {
	at, b := u.CR.Status.AtProvider, in.Baseline
	if b == nil || at.CreationStamp == nil || u.Gateway.Generation() == connection.GenerationUnknown {
		return nil
	}
	if u.Gateway.UpdatesOnlyStatus() && at.ExternalRefID != "" {
		// The write would overwrite the updatedAt that reveals a rollback: see MayHaveLostToken.
		return nil
	}
	s := kubestore.InStatus(u.CR)
	s.UpdatedAt = u.AcceptedUpdatedAt()
	if !decideAssume(assumeFacts{
		Current: u.CR.Status.Deployed && at.ID == b.ID && u.records.AsRecorded(b, s) && u.Target.Matches(at.Endpoint, at.GatewayID) &&
			u.memory.statuses.agreesWith(at.Status),
		Healthy: u.Previous.Ready && u.Previous.Synced,
		Busy:    in.Busy(u.CR),

		// Only an in-place gateway reports an externalRefId, and accepts IDs.
		GatewayChoseID: at.ExternalRefID == "" && u.Gateway.ChoosesIDs(),
		IDIsUID:        at.ID == string(u.CR.GetUID()),
		RecreateSent:   b.RecreateSent,
	}) {
		return nil
	}
	return s
}
