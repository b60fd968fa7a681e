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
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// maxFormerIDs limits the record of replaced IDs, which a schedule would grow for ever.
const maxFormerIDs = 5

// replaceable reports whether the spec allows a replacement on a legacy gateway.
func replaceable(cr *v1alpha1.Subscription) bool {
	p := cr.Spec.ReplacementPolicy
	return p == v1alpha1.ReplaceZeroDowntime || p == v1alpha1.ReplaceAllowDowntime
}

// overlaps reports whether the spec asks for the old token to go on working after a rotation.
func overlaps(cr *v1alpha1.Subscription) bool {
	r := cr.Spec.Rotation
	return r != nil && r.Overlap != nil && r.Overlap.Duration > 0
}

// phaseEnd returns when the phase of a replacement is over. A leak ends it at once.
func (e *external) phaseEnd(cr *v1alpha1.Subscription) time.Time {
	if e.leak.ClosesOther {
		return cr.Status.Replacement.Since.Time
	}
	return e.plannedPhaseEnd(cr)
}

// plannedPhaseEnd follows edits of the overlap.
func (e *external) plannedPhaseEnd(cr *v1alpha1.Subscription) time.Time {
	state, r := cr.Status.Replacement, cr.Spec.Rotation
	if unpublished(state.Phase) {
		return timing.AtRouter(state.Since.Time, e.target.EventPoll(), ptr.Deref(state.RouterBacklog, metav1.Duration{}).Duration)
	}
	return timing.OverlapEnd(state.Since.Time, ptr.Deref(r, v1alpha1.Rotation{}).Overlap, e.target.EventPoll())
}

// routerBacklog returns the backlog ahead of a token that was just sent, or nil if there is none. It is
// stored, so that neither a restart shortens the wait nor later writes lengthen it.
func (e *external) routerBacklog() *metav1.Duration {
	backlog := e.Gateway.RouterBacklog(e.target.EventPoll()).Round(time.Millisecond)
	if backlog == 0 {
		return nil
	}
	return &metav1.Duration{Duration: backlog}
}

// reportOverlap derives status.atProvider.retiring from the state of the replacement.
func (e *external) reportOverlap(cr *v1alpha1.Subscription) {
	cr.Status.AtProvider.Retiring = nil
	if state := cr.Status.Replacement; state != nil && !unpublished(state.Phase) {
		cr.Status.AtProvider.Retiring = &v1alpha1.Retiring{ID: state.SecondID, Until: metav1.NewTime(e.phaseEnd(cr).UTC().Truncate(time.Second))}
	}
}

// pendingReplacement returns the part of a pending create that belongs to a replacement, or nil.
func pendingReplacement(in inputs) *record.Replaces {
	if in.attempt == nil || in.attempt.Outcome != record.Pending {
		return nil
	}
	return in.attempt.Replaces
}

// tokenUnverifiable reports whether a create with this version of the token's Secret was refused.
func tokenUnverifiable(in inputs, t token) bool {
	a := in.attempt
	return a != nil && a.Outcome == record.Refused && a.Replaces != nil && a.Replaces.ID == in.baseline.ID && sameVersion(a.Replaces.Token, t.version)
}

// replacementOf returns the state of a replacement from status or, after a restore without status,
// from the baseline. It returns nil if there is no second subscription.
func replacementOf(cr *v1alpha1.Subscription) *v1alpha1.Replacement {
	if cr.Status.Replacement != nil || cr.Status.Deployed {
		return cr.Status.Replacement
	}
	if b, _ := loadBaseline(cr); b != nil {
		return b.Replacement
	}
	return nil
}

// secondID returns the ID of a resource's second subscription, or "".
func secondID(cr *v1alpha1.Subscription) string {
	return ptr.Deref(replacementOf(cr), v1alpha1.Replacement{}).SecondID
}

// replacementForBaseline returns the copy of status.replacement that the baseline keeps. It has no
// creation time, which proves ownership only in status.
func replacementForBaseline(cr *v1alpha1.Subscription) *v1alpha1.Replacement {
	state := cr.Status.Replacement.DeepCopy()
	if state != nil {
		state.SecondCreationStamp = nil
	}
	return state
}

// restoreReplacement copies the state of a replacement from the baseline to a status that was lost.
// Any user can write a baseline, so the second subscription is checked like an import.
func (e *external) restoreReplacement(ctx context.Context, cr *v1alpha1.Subscription, in inputs) error {
	state := replacementOf(cr)
	if state == nil || cr.Status.Replacement != nil {
		return nil
	}
	s, err := e.Gateway.GetSubscription(ctx, state.SecondID)
	if err != nil && !gateway.IsAbsent(err) {
		return err
	}
	if err == nil && s.ID != in.baseline.ID && matchesBaseline(in.baseline, s) {
		taken, err := e.takenByOther(ctx, cr, in, s)
		if err != nil {
			return err
		}
		if !taken {
			state.SecondCreationStamp = conditions.Microseconds(s.CreatedAt)
			cr.Status.Replacement = state
			return nil
		}
	}
	e.Recorder.Event(cr, event.Warning("NotHeld", fmt.Errorf("the second subscription %q in the annotation %s is gone or is not this Subscription's, so it is left alone", state.SecondID, v1alpha1.AnnotationBaseline)))
	return nil
}

// saveReplacement stores a new state of a replacement, which may be nil. Status goes first, as it
// is preferred to the annotations should their write be lost.
func (e *external) saveReplacement(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline, state *v1alpha1.Replacement) error {
	cr.Status.Replacement = state
	e.reportOverlap(cr)
	if state == nil {
		e.Gateway.ForgetSecond(connection.Subscriber{Kind: gateway.KindSubscription, Name: e.Read.Subscriber})
	}
	// The response would overwrite the annotations that are yet to be stored.
	stored := cr.DeepCopy()
	if err := e.Kube.Status().Update(ctx, stored); err != nil {
		return errors.Wrap(err, "cannot record the replacement in status")
	}
	cr.SetResourceVersion(stored.GetResourceVersion())
	return e.storeRecords(ctx, cr, b)
}

// storeRecords stores the baseline and the last create. An external-name that the user edited stays,
// for compare to report.
func (e *external) storeRecords(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline) error {
	name, renamed := meta.GetExternalName(cr), checkExternalName(b, cr) != nil
	if setBaseline(cr, b); renamed {
		meta.SetExternalName(cr, name)
	}
	return persist.StoreAnnotations(ctx, e.Kube, cr)
}

// own makes a new subscription the owned subscription, in memory, and returns the new baseline.
func (e *external) own(ctx context.Context, cr *v1alpha1.Subscription, in inputs, s *gateway.Subscription) *record.Baseline {
	was := in.baseline
	in.baseline = e.withLocation(*was, s)
	in.baseline.FormerIDs = withFormerID(was.FormerIDs, was.ID, meta.GetExternalName(cr))
	e.reportLive(ctx, cr, in, s)
	e.acceptUpdatedAt(cr, s)
	cr.Status.Deployed, cr.Status.AtProvider.IgnoredUpdate = true, nil
	e.lastOwners.Set(cr.GetUID(), identifyBaseline(in.baseline))
	return in.baseline
}

func replacedEvent(oldID, newID string) event.Event {
	return event.Normal("Replaced", fmt.Sprintf("Replaced subscription %q by subscription %q", oldID, newID))
}

// withFormerID adds a replaced ID. It drops the oldest ID that is neither the first, which an
// import's manifest has, nor the external-name.
func withFormerID(ids []string, id, externalName string) []string {
	ids = append(slices.Clone(ids), id)
	if len(ids) <= maxFormerIDs {
		return ids
	}
	drop := 1
	if ids[drop] == externalName {
		drop++
	}
	return slices.Delete(ids, drop, drop+1)
}

// pinsFormerID reports whether a manifest has set the external-name back to a replaced ID. The name
// then stays, or the provider and a GitOps tool would overwrite each other.
func pinsFormerID(cr *v1alpha1.Subscription, b *record.Baseline) bool {
	name := meta.GetExternalName(cr)
	stored, _ := record.ReadBaseline(cr)
	return slices.Contains(b.FormerIDs, name) && (stored == nil || stored.ID != name)
}
