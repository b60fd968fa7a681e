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

package secrets

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// RotationRequested reports whether the rotate-token annotation has a value that was not handled.
func RotationRequested(cr *v1alpha1.Subscription) bool {
	requested := cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	return requested != "" && requested != cr.Status.AtProvider.HandledRotation
}

// SkipPastRotation adds the handled value of rotate-token to status.pastRotations when the annotation changes. A
// return to a past value counts as handled, so that a revert in Git does not rotate the token.
func SkipPastRotation(cr *v1alpha1.Subscription) {
	at, requested := &cr.Status.AtProvider, cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	if requested == at.HandledRotation || at.ID == "" {
		return
	}
	isPast := slices.Contains(cr.Status.PastRotations, requested)
	if cr.Status.PastRotations = rules.WithPastRotation(cr.Status.PastRotations, at.HandledRotation); isPast {
		at.HandledRotation = requested
	}
}

// RestoreHandledRotation fills in handledRotation while status is empty, and reports whether a rotation is requested.
// The connection Secret records the value of rotate-token under which its token was generated. Without that
// record, the present value counts as handled, so that an import or a restore does not rotate the token.
func (k *Keeper) RestoreHandledRotation(ctx context.Context) (open bool, err error) {
	at := &k.CR.Status.AtProvider
	if at.ID != "" {
		return false, nil
	}
	if at.HandledRotation = k.CR.GetAnnotations()[v1alpha1.AnnotationRotateToken]; at.HandledRotation == "" || !spec.GeneratesToken(k.CR) {
		return false, nil
	}
	s, err := connectionsecret.Read(ctx, k.Kube, k.CR)
	if s == nil || !kubestore.IsConnectionSecretOf(s, k.CR) {
		return false, err
	}
	if handled, ok := s.GetAnnotations()[v1alpha1.AnnotationRotateToken]; ok {
		at.HandledRotation = handled
	}
	return RotationRequested(k.CR), nil
}

// JoinRotation has a replacement's generated token handle another value of rotate-token too.
func JoinRotation(cr *v1alpha1.Subscription, request string) {
	if state := cr.Status.Replacement; state.Token == nil && request != "" && request != state.Rotation {
		cr.Status.PastRotations = rules.WithPastRotation(cr.Status.PastRotations, state.Rotation)
		state.Rotation = request
	}
}

// MarkRotated records the request and the time under which a replacement generated its token.
func MarkRotated(cr *v1alpha1.Subscription, state *v1alpha1.Replacement) {
	cr.Status.AtProvider.HandledRotation, cr.Status.AtProvider.TokenIssuedAt = state.Rotation, conditions.Seconds(state.Since.Time)
}

// ReopenRotation has an abandoned rotation start again, even if a restore without status has marked it as handled.
func ReopenRotation(cr *v1alpha1.Subscription) { cr.Status.AtProvider.HandledRotation = "" }

// ReportIgnoredRotation warns, once for each request, that rotate-token cannot rotate a user's token.
func (k *Keeper) ReportIgnoredRotation() {
	ref, requested := k.CR.Spec.ForProvider.SubscriptionTokenSecretRef, k.CR.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	if ref != nil && RotationRequested(k.CR) && requested != k.memory.ignoredRotation {
		k.memory.ignoredRotation = requested
		k.Recorder.Event(k.CR, event.Warning("RotationIgnored", errors.Errorf("the annotation rotate-token rotates only generated tokens; to rotate this token, edit Secret %q", ref.Name)))
	}
}

// ScheduleRotation is the phase that sets the time of the next rotation, and reports whether to
// rotate now.
func (k *Keeper) ScheduleRotation(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (bool, error) {
	at, r, now := &k.CR.Status.AtProvider, k.CR.Spec.Rotation, k.Now()
	if r == nil || r.Every == nil || !spec.GeneratesToken(k.CR) || !k.Policies.ShouldUpdate() || cmp.Or(in.Desired.Status, live.Status) != gateway.SubscriptionActive {
		at.NextRotationAt = nil
		k.showIssueTime(ctx, live)
		return false, nil
	}
	due := func() bool { return !now.Before(at.TokenIssuedAt.Add(r.Every.Duration)) }
	turn := at.TokenIssuedAt != nil && due() && k.mayRotateNow(ctx, now)
	if at.TokenIssuedAt == nil || turn {
		// The Secret has the time beside the token, and so also knows a rotation that status missed.
		t, err := ReadToken(ctx, k.Kube, k.CR)
		if err != nil {
			return false, err
		}
		at.TokenIssuedAt = conditions.Seconds(issueTime(t.IssuedAt, at.TokenIssuedAt, cmp.Or(live.CreatedAt, now)))
	}
	at.NextRotationAt = conditions.Seconds(at.TokenIssuedAt.Add(r.Every.Duration))
	if !due() {
		k.memory.turn.Drop()
		return false, nil
	}
	return k.mayRotateNow(ctx, now), nil
}

// showIssueTime fills in tokenIssuedAt for a token without a schedule. Status loses that time at a create.
func (k *Keeper) showIssueTime(ctx context.Context, live *gateway.Subscription) {
	at := &k.CR.Status.AtProvider
	if at.TokenIssuedAt != nil || !spec.GeneratesToken(k.CR) {
		return
	}
	if k.memory.issuedAt.IsZero() && !k.memory.issueTimeRead {
		// An unreadable Secret must not delay a revocation, so the next reconcile tries again.
		t, err := ReadToken(ctx, k.Kube, k.CR)
		if k.memory.issueTimeRead = err == nil; err == nil && t.Value != "" {
			k.memory.issuedAt = cmp.Or(t.IssuedAt, live.CreatedAt)
		}
	}
	at.TokenIssuedAt = conditions.Seconds(k.memory.issuedAt)
}

// mayRotateNow reports whether a rotation that is due may start, and otherwise has the resource
// reconciled when it may.
func (k *Keeper) mayRotateNow(ctx context.Context, now time.Time) bool {
	if turn := k.memory.turn.Take(k.pacer, now); now.Before(turn) {
		scheduling.ReconcileAt(ctx, turn)
		return false
	}
	return true
}
