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

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// dueTimes returns when a Subscription has work that only the clock triggers.
func dueTimes(cr *v1alpha1.Subscription) (due []time.Time) {
	at := cr.Status.AtProvider
	if t := cr.Spec.ExpiresAt; t != nil && (at.Status == gateway.SubscriptionActive || appliedReason(cr) == v1alpha1.ReasonApplied) {
		due = append(due, t.Time)
	}
	if at.NextRotationAt != nil {
		due = append(due, at.NextRotationAt.Time)
	}
	if at.Retiring != nil {
		// Status has whole seconds.
		due = append(due, at.Retiring.Until.Add(time.Second))
	} else if state := cr.Status.Replacement; state != nil {
		due = append(due, state.Since.Time)
	}
	return due
}

func expired(cr *v1alpha1.Subscription, now time.Time) bool {
	return cr.Spec.ExpiresAt != nil && !now.Before(cr.Spec.ExpiresAt.Time)
}

// specStatus is the status that the spec asks for now, or "" if the spec sets none. An expiry and the
// product's veto suspend like the spec itself.
func (e *external) specStatus(cr *v1alpha1.Subscription) string {
	status := value(cr.Spec.ForProvider.Status)
	if (expired(cr, e.now()) || e.Veto.Cause != "") && status != gateway.SubscriptionRevoked {
		return gateway.SubscriptionInactive
	}
	return status
}

// reportApplied reports that the gateway has all of the spec.
func (e *external) reportApplied(cr *v1alpha1.Subscription) {
	applied := conditions.Applied("")
	switch {
	case expired(cr, e.now()) && cr.Status.AtProvider.Status != gateway.SubscriptionActive:
		applied.Reason = v1alpha1.ReasonExpired
		applied.Message = fmt.Sprintf("access expired at %s; to restore access, set a later spec.expiresAt or remove the field", cr.Spec.ExpiresAt.UTC().Format(time.RFC3339))
		if cr.Spec.ForProvider.Status == nil && cr.Status.AtProvider.Origin == v1alpha1.OriginImported {
			applied.Message += ", and set spec.forProvider.status to ACTIVE"
		}
		if appliedReason(cr) != v1alpha1.ReasonExpired {
			e.Recorder.Event(cr, event.Normal("Expired", "Suspended the subscription, because spec.expiresAt has passed"))
		}
	case e.Veto.Cause != "" && cr.Status.AtProvider.Status != gateway.SubscriptionActive:
		applied.Reason, applied.Message = v1alpha1.ReasonWithdrawn, "the access is suspended, because "+e.Veto.Cause
		if appliedReason(cr) != v1alpha1.ReasonWithdrawn {
			e.Recorder.Event(cr, event.Normal("Withdrawn", "Suspended the subscription, because "+e.Veto.Cause))
		}
	case cr.Spec.Rotation != nil && e.legacy() && !replaceable(cr):
		applied.Message = "spec.rotation cannot work on this legacy gateway unless spec.replacementPolicy is ZeroDowntime or AllowDowntime"
	}
	applied.Message = e.withUnowned(cr, applied.Message)
	conditions.Set(cr, applied, xpv2.Available())
}

// scheduleRotation is the phase that sets the time of the next rotation, and reports whether to
// rotate now.
func (e *external) scheduleRotation(ctx context.Context, cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription) (bool, error) {
	at, r, now := &cr.Status.AtProvider, cr.Spec.Rotation, e.now()
	if r == nil || r.Every == nil || !generatesToken(cr) || !e.Policies.ShouldUpdate() || cmp.Or(in.desired.Status, live.Status) != gateway.SubscriptionActive {
		at.NextRotationAt = nil
		return false, nil
	}
	due := func() bool { return !now.Before(at.TokenIssuedAt.Add(r.Every.Duration)) }
	turn := at.TokenIssuedAt != nil && due() && e.mayRotateNow(ctx, now)
	if at.TokenIssuedAt == nil || turn {
		// The Secret has the time beside the token, and so also knows a rotation that status missed.
		t, err := readToken(ctx, e.Kube, cr)
		if err != nil {
			return false, err
		}
		at.TokenIssuedAt = conditions.Seconds(issueTime(t.issuedAt, at.TokenIssuedAt, cmp.Or(live.CreatedAt, now)))
	}
	at.NextRotationAt = conditions.Seconds(at.TokenIssuedAt.Add(r.Every.Duration))
	if !due() {
		e.memory.rotation.turn = time.Time{}
		return false, nil
	}
	return e.mayRotateNow(ctx, now), nil
}

// issueTime is the later of the times in the Secret and in status. A token that has neither is as
// old as its subscription.
func issueTime(inSecret time.Time, inStatus *metav1.Time, created time.Time) time.Time {
	switch {
	case inStatus != nil && inStatus.After(inSecret):
		return inStatus.Time
	case inSecret.IsZero():
		return created
	}
	return inSecret
}

// mayRotateNow reports whether a rotation that is due may start, and otherwise has the resource
// reconciled when it may.
func (e *external) mayRotateNow(ctx context.Context, now time.Time) bool {
	if e.memory.rotation.turn.IsZero() {
		e.memory.rotation.turn = e.rotations.Turn(now)
	}
	if now.Before(e.memory.rotation.turn) {
		scheduling.ReconcileAt(ctx, e.memory.rotation.turn)
		return false
	}
	return true
}
