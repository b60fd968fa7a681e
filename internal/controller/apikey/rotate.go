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

package apikey

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

// Under spec.rotation, a new value gets a second key:
//
//	create (prepareWrite) -> awaitRouter -> publish -> overlap, then awaitProxies -> delete the old (retire)

// dueTimes returns when an ApiKey has work that only the clock triggers.
func dueTimes(cr apiKey) (due []time.Time) {
	at := cr.Status.AtProvider
	if at.NextRotationAt != nil {
		due = append(due, at.NextRotationAt.Time)
	}
	if at.Retiring != nil {
		due = append(due, at.Retiring.Until.Add(time.Second)) // Status has whole seconds.
	}
	if at.IssuedAt != nil && at.CreationStamp != nil && !accessEnded(cr) {
		if expiry := translate.APIKeyExpiry(cr.Spec.ForProvider, at.IssuedAt.Time); expiry != nil {
			due = append(due, *expiry)
			for _, notice := range expiryNotices {
				due = append(due, expiry.Add(-notice))
			}
		}
	}
	return due
}

// schedule sets the time of the next rotation, and reports whether to rotate now.
func (e *external) schedule(ctx context.Context, s step) bool {
	at, p, r := &e.cr.Status.AtProvider, e.cr.Spec.ForProvider, e.cr.Spec.Rotation
	at.NextRotationAt = nil
	if r == nil || r.Every == nil || p.APIKeySecretRef != nil || e.suspended() || !s.exists || !e.Policies.ShouldUpdate() {
		return false
	}
	// A rotation that an outage delayed still happens. But a value that expires before it is due is not renewed.
	due := at.IssuedAt.Add(r.Every.Duration)
	if expiry := translate.APIKeyExpiry(p, at.IssuedAt.Time); expiry != nil && (expiry.Before(due) || p.ExpiresAt != nil && !expiry.After(e.Now())) {
		return false
	}
	at.NextRotationAt = conditions.Seconds(due)
	if e.Now().Before(due) || s.keys.isNew || s.value.problem != nil {
		e.turn.Drop()
		return false
	}
	return !e.waitUntil(ctx, e.turn.Take(e.pacer, e.Now()))
}

// nameFor returns the name for the desired value. Only a new value gets a new name, because the
// router must never have one value under two names: see gateway.Client.PostAPIKey.
func (e *external) nameFor(s step) string {
	if s.keys.desired != nil {
		return s.keys.desired.Name
	}
	for _, stale := range e.cr.Status.AtProvider.Stale {
		if !stale.Ended && stale.ValueChecksum != "" && stale.ValueChecksum == ownChecksum(e.cr, s.value) {
			return stale.ID
		}
	}
	stale := staleEntry(e.cr, s.keys.name)
	hadOther := stale != nil && stale.ValueChecksum != "" && stale.ValueChecksum != ownChecksum(e.cr, s.value)
	if hadOther || s.keys.isNew && (e.cr.Spec.Rotation != nil && len(s.keys.old) > 0 || stale != nil) {
		return e.newName(s, s.keys.name)
	}
	return s.keys.name
}

// newName returns a name with a rotation's suffix that differs from after.
func (e *external) newName(s step, after string) string {
	return gateway.APIKeySuccessor(s.id.Name, fmt.Sprint(s.record.Owner, e.Now().UnixNano(), after, names(s.location.keys)))
}

// prepareWrite chooses the name to post, and the keys to delete before.
func (e *external) prepareWrite(ctx context.Context, s step) (_ step, err error) {
	s.name = e.nameFor(s)
	switch {
	case named(s.family, s.name) != nil && named(s.location.keys, s.name) == nil:
		scheduling.KeepPolling(ctx)
		return s, rules.Problemf(v1alpha1.ReasonConflict, "another client has created the key %q%s, and this ApiKey needs that name for its value; delete that key", s.name, e.nameHolder(s.id, s.family))
	case s.keys.desired != nil:
		if slices.Equal(s.differences, []string{translate.APIKeyFieldExpiry}) {
			s.inPlace = s.keys.desired
		}
	case e.cr.Spec.Rotation == nil:
		s.remove = names(s.keys.old)
		// Another key may have a user's value. Under a stale name, the router may have that value already.
		mayBeTaken := e.cr.Spec.ForProvider.APIKeySecretRef != nil && staleEntry(e.cr, s.name) == nil
		// An earlier expiry must not wait for a value that the gateway keeps refusing.
		mustEnd := slices.ContainsFunc(s.keys.old, func(k gateway.APIKey) bool { _, outlives := e.outlivesSpec(k); return outlives })
		s.sendsValueFirst = mayBeTaken && !mustEnd && slices.ContainsFunc(s.keys.old, worksAt(e.Now()))
	case s.keys.isNew:
		if s.remove = s.keys.superseded(); len(s.remove) == 0 {
			s.remove = e.pastOverlap(ctx, s)
		}
		if len(s.remove) == 0 {
			if len(s.keys.old) == 1 {
				if expiry, outlives := e.outlivesSpec(s.keys.old[0]); outlives && !expiry.After(e.Now()) {
					s.remove = names(s.keys.old) // Its access ends even if the gateway refuses the new value.
				}
			}
			break
		}
		if held, why, err := e.awaitProxies(ctx, s); held || err != nil {
			e.found.replacing = "the next rotation waits until the previous rotation has ended" + why
			return step{exists: true}, err
		}
	}
	if named(s.location.keys, s.name) != nil && !slices.Contains(s.remove, s.name) {
		s.remove = append(s.remove, s.name)
	}
	return s, nil
}

// awaitRouter reports whether to delay publishing the desired value until the router has it. It waits only while
// an old value works, and counts from when it first sees the key, so a lost response or status cannot cut the wait.
func (e *external) awaitRouter(ctx context.Context, s step) bool {
	at := &e.cr.Status.AtProvider
	if s.keys.unpublished && !s.keys.onlyPrevious && slices.ContainsFunc(s.keys.old, worksAt(e.Now())) {
		if key := s.keys.desired; at.Pending == nil || !hasStamp(*key, at.Pending.CreationStamp) {
			at.Pending = secondKey(*key, e.atRouter())
		}
		if e.waitUntil(ctx, at.Pending.Until.Time) {
			e.found.replacing = "the new value is published once the gateway's router has it; the old value works meanwhile"
			return true
		}
	}
	at.Pending = nil
	return false
}

// retire returns the old keys that are to be deleted now, or else a note if one has to stay.
func (e *external) retire(ctx context.Context, s step) (remove []string, note string, err error) {
	at, poll := &e.cr.Status.AtProvider, e.Target.EventPoll()
	if len(s.keys.old) == 0 || s.keys.desired == nil && !s.keys.onlyPrevious {
		return nil, "", nil
	}
	since := cmp.Or(s.value.annotatedTime(v1alpha1.AnnotationOverlapSince), timing.AtRouter(s.record.IssuedAt, poll, 0))
	end := e.overlapEnd(since)
	next, nextEnd := e.nextToRetire(s.keys.old, end)
	until := nextEnd
	for _, k := range s.keys.old {
		// If a key still outlives the spec, shortenExpiry lacked its value. Only deleting the key ends it in time.
		expiry, outlives := e.outlivesSpec(k)
		// After an edit back to the previous value, the Secret lacks the value that callers have.
		wasPublished := recordOf(k).IsOf(s.value.stored(keyPrevious)) || issueOf(k).Before(s.value.annotatedTime(v1alpha1.AnnotationOverlapSince).Truncate(time.Second))
		neverPublished := !s.keys.onlyPrevious && k.CreatedAt.After(s.keys.desired.CreatedAt) && !wasPublished
		if neverPublished || s.value.isReplacedIn(k) || !worksAt(e.Now())(k) || outlives && expiry.Before(end) || expiry != nil && !e.waitUntil(ctx, *expiry) {
			remove = append(remove, k.Name)
		} else if expiry != nil && expiry.Before(until) {
			until = *expiry
		}
	}
	at.Retiring = secondKey(next[len(next)-1], until)
	if len(remove) > 0 || e.waitUntil(ctx, nextEnd) {
		return remove, "", nil
	}
	held, why, err := e.awaitProxies(ctx, s)
	if why != "" {
		note = "the old value still works" + why
	}
	if held || err != nil {
		return nil, note, err
	}
	return names(next), "", nil
}

// nextToRetire returns the old keys whose overlap ends first, and that time. end is the end of the newest overlap.
// If a lost value was replaced during the overlap that status shows, that overlap keeps its own end. Otherwise a
// client that keeps emptying the connection Secret would keep the oldest value alive for ever.
func (e *external) nextToRetire(old []gateway.APIKey, end time.Time) ([]gateway.APIKey, time.Time) {
	running, oldest := e.cr.Status.AtProvider.Retiring, len(old)-1
	if oldest == 0 || running == nil || running.ID != old[oldest].Name {
		return old, end
	}
	if own := e.runningOverlapEnd(old[oldest-1]); own.Before(end) && e.Now().Before(end) {
		return old[oldest:], own
	}
	return old, end
}

// pastOverlap returns the old key whose overlap has ended while the gateway lacks the new value. The gateway may
// keep refusing that value, and then retire is never reached.
func (e *external) pastOverlap(ctx context.Context, s step) []string {
	running := e.cr.Status.AtProvider.Retiring
	i := slices.IndexFunc(s.keys.old, func(k gateway.APIKey) bool { return running != nil && k.Name == running.ID })
	// The newest key stays, because callers may have no other.
	if i < 1 || e.waitUntil(ctx, e.runningOverlapEnd(s.keys.old[i-1])) {
		return nil
	}
	return []string{running.ID}
}

// runningOverlapEnd returns the end of the overlap that status shows. Status has the exact time, and the next key's
// time of issue lets a longer spec.rotation.overlap count.
func (e *external) runningOverlapEnd(next gateway.APIKey) time.Time {
	bySpec := e.overlapEnd(timing.AtRouter(issueOf(next), e.Target.EventPoll(), 0))
	return slices.MaxFunc([]time.Time{e.cr.Status.AtProvider.Retiring.Until.Time, bySpec}, time.Time.Compare)
}

func (e *external) overlapEnd(published time.Time) time.Time {
	return timing.OverlapEnd(published, ptr.Deref(e.cr.Spec.Rotation, v1alpha1.APIKeyRotation{}).Overlap, e.Target.EventPoll())
}

// forgetSecondKeys removes a pending or retiring key from status once the gateway no longer has two keys.
func (e *external) forgetSecondKeys(s step) {
	for _, second := range []**v1alpha1.SecondAPIKey{&e.cr.Status.AtProvider.Pending, &e.cr.Status.AtProvider.Retiring} {
		if *second != nil && (len(s.keys.old) == 0 || named(s.location.keys, (*second).ID) == nil) {
			*second = nil
		}
	}
}

// awaitProxies reports whether the router may still send an old value for an LLM proxy.
func (e *external) awaitProxies(ctx context.Context, s step) (held bool, why string, err error) {
	published, poll := s.value.stored(keyValue), e.Target.EventPoll()
	if s.id.Parent.Kind != gateway.KindLLMProvider || published == "" {
		return false, "", nil
	}
	outdated, updated, err := gatewaysecrets.ProxyKey{
		ClusterID: e.Options.ClusterID, Namespace: e.cr.Namespace, Provider: s.id.Parent.Handle,
		Secret: v1alpha1.SecretKeyReference{Name: connectionsecret.Name(e.cr), Key: keyValue}, Value: published,
	}.Users(ctx, e.Gateway.Client)
	if err != nil || len(outdated) == 0 {
		// Do not wait for an update time far in the future, which comes from a wrong clock. The router gets the
		// proxy's update before the key's deletion anyway.
		return updated.Before(e.Now().Add(poll)) && e.waitUntil(ctx, timing.AtRouter(updated, poll, 0)), "", rules.Unavailable(err)
	}
	// Back off: wait as long again as the value has been published.
	age := e.Now().Sub(s.value.annotatedTime(v1alpha1.AnnotationOverlapSince))
	scheduling.ReconcileAt(ctx, e.Now().Add(min(max(age, poll), e.Options.PollInterval)))
	return true, fmt.Sprintf(", because the LLM proxies %q lack the value in Secret %q; see the conditions of their LlmProxies, or set spec.suspended to end both values", outdated, connectionsecret.Name(e.cr)), nil
}

// atRouter returns when the router has the last write, rounded up to the whole seconds of status.
func (e *external) atRouter() time.Time {
	poll := e.Target.EventPoll()
	return timing.AtRouter(e.Now(), poll, e.Gateway.RouterBacklog(poll)).Add(time.Second - 1).Truncate(time.Second)
}

// waitUntil reports whether a time is yet to come, and then has the resource reconciled at that time.
func (e *external) waitUntil(ctx context.Context, t time.Time) bool {
	if !e.Now().Before(t) {
		return false
	}
	scheduling.ReconcileAt(ctx, t)
	return true
}

func secondKey(k gateway.APIKey, until time.Time) *v1alpha1.SecondAPIKey {
	return &v1alpha1.SecondAPIKey{ID: k.Name, CreationStamp: conditions.Microseconds(k.CreatedAt), Until: *conditions.Seconds(until)}
}

func hasStamp(k gateway.APIKey, stamp *metav1.MicroTime) bool {
	return stamp != nil && stamp.Equal(conditions.Microseconds(k.CreatedAt))
}
