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
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

// save stores a new state of a replacement, which may be nil.
func (r *Replacer) save(ctx context.Context, b *record.Baseline, state *v1alpha1.Replacement) error {
	if was := r.CR.Status.Replacement; was != nil && was.Phase != v1alpha1.ReplacementPropagating && (state == nil || state.SecondID != was.SecondID) && !b.HasID(was.SecondID) {
		// Record the ended subscription's ID: a restore of the gateway's database can bring it back, with a leaked token.
		ended := *b
		ended.FormerIDs = record.WithFormerID(b.FormerIDs, was.SecondID, meta.GetExternalName(r.CR))
		b = &ended
	}
	r.CR.Status.Replacement = state
	r.ReportOverlap()
	if state == nil {
		r.Gateway.ForgetSecond(r.Subscriber())
	}
	return r.records.StoreReplacement(ctx, b)
}

// Restore copies the state of a replacement from the baseline to a status that was lost.
// Any user can write a baseline, so the second subscription is checked like an import.
func (r *Replacer) Restore(ctx context.Context, in spec.Inputs) error {
	state := kubestore.ReplacementOf(r.CR)
	if state == nil || r.CR.Status.Replacement != nil {
		return nil
	}
	s, err := r.Gateway.GetSubscription(ctx, state.SecondID)
	if err != nil && !gateway.IsAbsent(err) {
		return err
	}
	if err == nil && s.ID != in.Baseline.ID && kubestore.MatchesBaseline(in.Baseline, s) {
		taken, err := r.owners.Loses(ctx, in, owner.Candidate, s)
		if err != nil {
			return err
		}
		if !taken {
			state.SecondCreationStamp = conditions.Microseconds(s.CreatedAt)
			r.CR.Status.Replacement = state
			return nil
		}
	}
	r.Recorder.Event(r.CR, event.Warning("NotHeld", fmt.Errorf("the second subscription %q in the annotation %s is gone or is not this Subscription's, so it is left alone", state.SecondID, v1alpha1.AnnotationBaseline)))
	return nil
}

// Inherit continues any overlap that a restored Secret shows.
func (r *Replacer) Inherit(v owner.Verdict, secret kubestore.RestoredSecret) {
	if v.Second == nil {
		Drop(r.CR)
		return
	}
	sent := slices.MaxFunc([]time.Time{v.Ours.CreatedAt, v.Second.CreatedAt, secret.IssuedAt()}, time.Time.Compare)
	since := timing.AtRouter(sent, r.Target.EventPoll(), 0)
	if since.After(r.Now()) {
		since = r.Now()
	}
	state := &v1alpha1.Replacement{
		SecondID: v.Second.ID, SecondCreationStamp: conditions.Microseconds(v.Second.CreatedAt),
		Phase: v1alpha1.ReplacementRetiring, Since: *conditions.Microseconds(since),
	}
	if r.Gateway.UpdatesToken() {
		// Either subscription may have the published token. Bridging ends by sending it to the owned subscription.
		state.Phase = v1alpha1.ReplacementBridging
	}
	r.CR.Status.Replacement = state
}

// Drop removes the state of a replacement whose subscriptions the resource does not own after all.
func Drop(cr *v1alpha1.Subscription) { cr.Status.Replacement = nil }

// ReportOverlap derives status.atProvider.retiring from the state of the replacement.
func (r *Replacer) ReportOverlap() {
	r.CR.Status.AtProvider.Retiring = nil
	if state := r.CR.Status.Replacement; state != nil && !token.Unpublished(state.Phase) {
		r.CR.Status.AtProvider.Retiring = &v1alpha1.Retiring{ID: state.SecondID, Until: metav1.NewTime(r.phaseEnd().UTC().Truncate(time.Second))}
	}
}

// PhaseIsOver reports whether the planned end of a replacement's phase has passed. It ignores leaks.
func (r *Replacer) PhaseIsOver() bool {
	return r.CR.Status.Replacement != nil && !r.Now().Before(r.plannedPhaseEnd())
}

// phaseEnd returns when the phase of a replacement is over. A leak ends it at once.
func (r *Replacer) phaseEnd() time.Time {
	if r.leaks.State().EndsPhase {
		return r.CR.Status.Replacement.Since.Time
	}
	return r.plannedPhaseEnd()
}

// plannedPhaseEnd reads spec.rotation.overlap each time, so that an edit changes an overlap that is running.
func (r *Replacer) plannedPhaseEnd() time.Time {
	state, rotation := r.CR.Status.Replacement, r.CR.Spec.Rotation
	if token.Unpublished(state.Phase) {
		return timing.AtRouter(state.Since.Time, r.Target.EventPoll(), ptr.Deref(state.RouterBacklog, metav1.Duration{}).Duration)
	}
	return timing.OverlapEnd(state.Since.Time, ptr.Deref(rotation, v1alpha1.Rotation{}).Overlap, r.Target.EventPoll())
}

// routerBacklog returns how long the router needs for the writes ahead of a token that was just sent, or nil. The
// value is stored in status, so that a restart cannot shorten the wait, nor later writes lengthen it.
func (r *Replacer) routerBacklog() *metav1.Duration {
	backlog := r.Gateway.RouterBacklog(r.Target.EventPoll()).Round(time.Millisecond)
	if backlog == 0 {
		return nil
	}
	return &metav1.Duration{Duration: backlog}
}

// own makes a new subscription the owned subscription, in memory, and returns the new baseline.
func (r *Replacer) own(ctx context.Context, in spec.Inputs, s *gateway.Subscription) *record.Baseline {
	in.Baseline = r.records.WithLocation(in.Baseline.PassTo(s.ID, meta.GetExternalName(r.CR)), s)
	r.records.ReportOwned(ctx, in, s)
	r.updater.AcceptUpdatedAt(s)
	r.updater.ForgetIgnored()
	r.owners.NoteOwner(in.Baseline)
	return in.Baseline
}

func replacedEvent(oldID, newID string) event.Event {
	return event.Normal("Replaced", fmt.Sprintf("Replaced subscription %q by subscription %q", oldID, newID))
}
