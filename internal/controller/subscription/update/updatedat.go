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
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// AcceptedUpdatedAt is the subscription's updatedAt when it last matched the spec, from status or,
// if that write was lost, from memory. Tokens cannot be read, so only updatedAt reveals a new token.
func (u *Updater) AcceptedUpdatedAt() time.Time {
	return u.memory.updates.acceptedGiven(updatedAtInStatus(u.CR))
}

// AcceptUpdatedAt records that a subscription's updatedAt hides no other client's write.
func (u *Updater) AcceptUpdatedAt(s *gateway.Subscription) {
	reportUpdatedAt(u.CR, s.UpdatedAt)
	u.memory.updates.accepted = updatedAtInStatus(u.CR)
}

// ForgetUpdatedAt drops the updatedAt of a subscription that the resource no longer owns.
func (u *Updater) ForgetUpdatedAt() { u.memory.updates.accepted = time.Time{} }

// ExpectUpdatedAt notes that the provider's own update may have changed updatedAt, so that the change is not blamed
// on another client. It does nothing if another client had already updated the subscription.
func (u *Updater) ExpectUpdatedAt(before *gateway.Subscription, err error) {
	if err != nil && !gateway.MayHaveBeenApplied(err) || verdict.HistoryOf(u.AcceptedUpdatedAt(), before, false).Changed() {
		return
	}
	u.AcceptUpdatedAt(before)
	u.memory.updates.mayHaveWritten = true
}

// recordUpdatedAt accepts the updatedAt in the response to a full update. After a suspected external write it reads
// the subscription instead, and keeps doing so while the two times differ. A database without time zones stores
// another time than the response has, and every update would then look like another client's.
func (u *Updater) recordUpdatedAt(ctx context.Context, c Change, written *gateway.Subscription) {
	live := written
	if !c.decision.ExternalWrite && !u.memory.updates.timesDiffer {
		u.Gateway.CacheSubscription(u.Read, written)
	} else if live = u.readBack(ctx, written); live == nil {
		return
	}
	u.memory.updates.stale = updatedAtInStatus(u.CR)
	u.AcceptUpdatedAt(live)
}

// readBack reads a subscription after an update. It returns nil if another client has changed it again, so that the
// old updatedAt stays and reveals that change. After a failed read it returns an empty subscription, so that the
// next read's updatedAt is accepted.
func (u *Updater) readBack(ctx context.Context, written *gateway.Subscription) *gateway.Subscription {
	ctx, cancel := context.WithTimeout(ctx, scheduling.ConfirmTimeout)
	defer cancel()
	switch live, err := u.Gateway.ObserveSubscription(ctx, u.Read.Live(), written.ID); {
	case err != nil:
		return &gateway.Subscription{}
	case spec.SameFields(written, live):
		u.memory.updates.timesDiffer = !spec.SameMillisecond(live.UpdatedAt, written.UpdatedAt)
		return live
	}
	return nil
}

// reportUpdatedAt sets updatedAt in status. It ignores a rounding difference, which would cost a write of status.
func reportUpdatedAt(cr *v1alpha1.Subscription, t time.Time) {
	if !spec.SameMillisecond(updatedAtInStatus(cr), t) {
		cr.Status.AtProvider.UpdatedAt = conditions.Microseconds(t)
	}
}

func updatedAtInStatus(cr *v1alpha1.Subscription) time.Time {
	return ptr.Deref(cr.Status.AtProvider.UpdatedAt, metav1.MicroTime{}).Time
}

// MayHaveLostToken reports whether a subscription that an in-place gateway has served may have another token now, while
// a legacy gateway answers. HistoryOf takes a legacy gateway's tokens for fixed, and no update can repair them.
func (u *Updater) MayHaveLostToken(live *gateway.Subscription) bool {
	wasInPlace := u.CR.Status.AtProvider.ExternalRefID != "" || live.FromInPlace()
	isLegacy := u.Gateway.UpdatesOnlyStatus() || !live.FromInPlace()
	return wasInPlace && isLegacy && verdict.HistoryOf(u.AcceptedUpdatedAt(), live, false).Changed()
}

// HistoryOf compares the owned subscription with the updatedAt that the provider has accepted.
func (u *Updater) HistoryOf(live *gateway.Subscription) verdict.History {
	return verdict.HistoryOf(u.AcceptedUpdatedAt(), live, u.Gateway.UpdatesOnlyStatus())
}
