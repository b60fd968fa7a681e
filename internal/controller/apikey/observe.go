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
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// A step is the input of Create, Update and Delete.
type step struct {
	location
	value value
	keys  keySet
	// record is to be written together with the value.
	record translate.APIKeyRecord

	exists bool
	// reason says why an existing resource needs a write. It is empty if the resource is up to date.
	reason writeplan.Reason
	// differences are the fields that differ from the spec.
	differences []string
	// The keys in remove are deleted. Then the value is posted under name, or a stale name is repaired.
	remove       []string
	name, repair string
	// placeholders is true if the step only posts the placeholders for early deletions. createFollows is true if
	// the next step's key makes a placeholder needless.
	placeholders, createFollows bool
	// sendsValueFirst is true if a user's value is sent before the keys in remove are deleted.
	sendsValueFirst bool
	// inPlace is set if only the expiry of that key changes. One PUT can then replace the DELETE and the POST.
	inPlace *gateway.APIKey
	// rewrites is set if the step only puts the resource's own record on that key.
	rewrites *gateway.APIKey
	// handover takes the place of a deletion.
	handover *writeplan.Handover
	nearMiss successor.NearMiss
	// shortens is true for a result of shortenExpiry, which other steps may follow.
	shortens bool
}

// Observe reads the gateway, and tells Crossplane whether to create, update or delete.
func (e *external) Observe(ctx context.Context, _ apiKey) (managed.ExternalObservation, error) {
	if e.NewLeak && !e.Confirming {
		// Store the report before acting on it, because the user may remove the annotation at any time.
		if err := persist.StoreLeaks(ctx, e.Kube, e.cr, e.cr.Status.Leaks); err != nil {
			return managed.ExternalObservation{}, err
		}
	}
	e.cr.Status.SuspendedByRename = e.cr.Status.SuspendedByRename && e.cr.Spec.Suspended
	unmoved := e.moveSecret(ctx)
	err := e.planNext(ctx)
	if err == nil && e.found.applied && e.next.reason == "" {
		// The key works from the old Secret, so a failed move counts only if it holds nothing up.
		err = unmoved
	}
	err = e.finish(ctx, err)
	return managed.ExternalObservation{ResourceExists: e.next.exists, ResourceUpToDate: e.next.reason == "", Diff: strings.Join(e.next.differences, ", ")}, err
}

// planNext reads the keys, and puts the next step into e.next.
func (e *external) planNext(ctx context.Context) error {
	e.hasEnded = false
	if meta.WasDeleted(e.cr) {
		if s, found, err := e.planHandover(ctx); found || err != nil {
			e.next = s
			return err
		}
	}
	l, err := e.locate(ctx)
	if len(e.cr.Status.Leaks) > 0 && l.action != elsewhere && !meta.WasDeleted(e.cr) {
		e.next, err = e.planWithLeaks(ctx, l, err)
	} else if err == nil {
		e.next, err = e.planAction(ctx, l)
	}
	if secretaccess.IsDenied(err) {
		e.next, err = e.planWithoutSecrets(ctx, l, err)
	}
	e.checkAccess(ctx, l)
	if !e.next.sendsValueFirst {
		e.waiters.forget(e.cr.UID)
	}
	return err
}

// planAction returns the step for the action that locate chose. It may write Secrets, but never to the gateway.
func (e *external) planAction(ctx context.Context, l location) (step, error) {
	switch {
	case l.action == elsewhere:
		scheduling.KeepPolling(ctx)
		return step{}, rules.Problemf(v1alpha1.ReasonGatewayChanged, "%s", rules.GatewayChanged(noun).Message)
	case meta.WasDeleted(e.cr):
		return e.planDeletion(ctx, l)
	case l.leaving:
		return e.planLeaving(ctx, l)
	case l.action == conflict, l.action == ignore && len(e.validKeys(l)) > 0 && e.withdraws():
		return step{}, e.refuseKey(l, value{})
	case e.hasOnlyStaleNames(l) && !e.Policies.ShouldCreate():
		return e.planOnlyRepair(ctx, l), nil
	case l.action == ignore, l.action == create && !e.Policies.ShouldCreate():
		parent := e.cr.Status.AtProvider.ParentID
		if e.clearStatus(); e.cr.Status.APIAddress != "" {
			e.cr.Status.AtProvider.ParentID = parent // The selector must know the API again after an edit of its context.
		}
		e.found.problem = e.keyMissing(l.id)
		return step{}, nil
	}
	v, err := e.readValue(ctx, l)
	if err == nil {
		v, err = e.dropLeaked(ctx, l, v)
	}
	if err == nil {
		v, err = e.dropWithdrawn(ctx, l, v)
	}
	if err != nil {
		return step{}, err
	}
	known := v.secret
	if known == "" && e.cr.Status.Deployed && e.suspends() {
		// A suspension must not wait for the user's Secret, if another client has posted the published value again.
		known = v.stored(keyValue)
	}
	if l.action == adopt {
		if !e.mayImport(l, known) {
			return step{}, e.refuseKey(l, v)
		}
		e.noteFormerOwners(l.keys)
	}
	if l.action == create && v.foreign && l.baseline.ID == "" && !l.parentMissing {
		// A restored Secret may name the key of a rename.
		keys, _ := e.Gateway.ListAPIKeys(ctx, l.id.Parent) // The problem of the Secret is reported otherwise.
		if err := e.findInheritedName(ctx, l, keys); err != nil {
			return step{}, err
		}
	}
	return e.planFor(ctx, l, v)
}

// planFor returns the step that brings the keys closer to the desired value and the spec.
func (e *external) planFor(ctx context.Context, l location, v value) (s step, err error) {
	at := &e.cr.Status.AtProvider
	s = step{location: l, value: v, keys: decideKeys(l, v, cmp.Or(at.ValueChecksum, l.baseline.Fields[fieldChecksum]))}
	s.exists, e.refused = s.keys.current() != nil, v.isRefused(l.keys, e.Now())
	if l.action == watch && connectionsecret.Name(e.cr) != "" {
		// The Secret is from the time when the resource managed the key, and consumers still read it.
		if v.connection, err = connectionsecret.Read(ctx, e.Kube, e.cr); err != nil {
			return s, err
		}
		e.refused = v.connection != nil && metav1.IsControlledBy(v.connection, e.cr) && v.isRefused(l.keys, e.Now())
	}
	if e.staysExpired(s) {
		s.value.generate, s.keys = false, s.keys.withoutNewValue()
	}
	e.trackStale(s)
	if err := e.show(ctx, s); err != nil {
		return s, err
	}
	if e.schedule(ctx, s) {
		s.value.secret, s.value.generate = "", true
		s.keys = decideKeys(l, s.value, "")
	}
	s.record = translate.APIKeyRecord{Owner: e.owner(), IssuedAt: e.issuedAt(s, s.keys.desired)}
	if s.keys.desired == nil && s.keys.isNew {
		s.record.IssuedAt = e.Now().Truncate(time.Second)
	}
	expiry := translate.APIKeyExpiry(e.cr.Spec.ForProvider, s.record.IssuedAt)
	if s.exists && !e.Policies.ShouldUpdate() {
		expiry = s.keys.current().ExpiresAt
	}
	switch {
	case e.suspended(), expiry != nil && !e.waitUntil(ctx, *expiry):
		if !s.exists && !e.suspended() {
			at.ExpiresAt = statusTime(expiry)
		}
		return e.endAccess(ctx, s, expiry), nil
	case !s.exists:
		s.name = e.nameFor(s)
		return s, e.prepareCreate(ctx, s)
	}
	if s, err = e.compare(ctx, s); err != nil {
		return s, err
	}
	if s.reason == "" && at.Pending == nil {
		e.announceExpiry()
	}
	s, _ = e.planRepair(ctx, s)
	return e.planRecord(ctx, s), nil
}

// planDeletion deletes all keys, and then repairs the stale names, so that the router drops their values too.
func (e *external) planDeletion(ctx context.Context, l location) (step, error) {
	e.found.deleting = true
	if err := e.awaitCreate(l); err != nil || e.ObserveOnly() {
		return step{}, err
	}
	v, _ := e.readValue(ctx, l) // The value can only add a stale name, and must not block a deletion.
	s := step{location: l, value: v, keys: decideKeys(l, v, "")}
	s.remove = names(s.keys.all())
	if len(s.remove) > 0 {
		s.reason, s.nearMiss = writeplan.ResourceDeleted, e.rename.FindNearMiss(ctx, e.Kube, e.cr)
	}
	e.trackStale(s)
	if !e.cr.Status.Deployed && l.action == manage && s.keys.current() != nil {
		// A hand-over passes status, which a restore or a crash has left without the key.
		was := *e.cr.Status.DeepCopy()
		e.showKey(s)
		if passes, found, err := e.planHandover(ctx); found || err != nil {
			return passes, err
		}
		e.cr.Status = was
	}
	s, until := e.planRepair(ctx, s)
	s.exists = s.reason != ""
	switch lost := e.lostPost; {
	case s.exists:
	case e.Now().Before(lost):
		return s, rules.WaitFor(lost.Sub(e.Now()), "waiting for an earlier update: its response was lost, and it may still take effect")
	case e.Now().Before(until):
		e.cr.Status.AtProvider.CreationStamp = nil // Only a placeholder is left, which is no pending withdrawal.
		return s, rules.WaitFor(until.Sub(e.Now()), "the key is deleted, and a placeholder replaces it at the gateway's router; this wait ends by itself, usually within 30 seconds")
	case len(e.cr.Status.AtProvider.Stale) > 0:
		effect := "refuse a new key with the name"
		if e.found.stale.mayPass() {
			effect = "accept earlier values"
		}
		e.Recorder.Event(e.cr, event.Warning(event.Reason(v1alpha1.TypeStaleAtRouter), errors.Errorf("the router may %s of the %s until the gateway's controller restarts; %s", effect, l.id, specnote.AfterRestart)))
	}
	return s, nil
}

// compare finds out whether the desired value has to be posted.
func (e *external) compare(ctx context.Context, s step) (step, error) {
	mayUpdate := e.Policies.ShouldUpdate()
	differences := translate.DiffAPIKey(translate.APIKey(s.id.Name, e.cr.Spec.ForProvider, s.value.secret, s.record), cmp.Or(s.keys.desired, s.keys.current()), mayUpdate)
	if s.keys.desired == nil && !slices.Contains(differences, translate.APIKeyFieldValue) {
		differences = slices.Insert(differences, 0, translate.APIKeyFieldValue)
	}
	e.found.compared = true
	if first, needed := e.shortenExpiry(s); needed && mayUpdate {
		if first.differences = differences; !slices.Contains(differences, translate.APIKeyFieldExpiry) {
			first.differences = append(first.differences, translate.APIKeyFieldExpiry)
		}
		return first, nil
	}
	if s.value.problem != nil || len(differences) > 0 {
		e.followParent(ctx, s)
	}
	if s.value.problem != nil {
		return e.settle(ctx, s)
	}
	if mayUpdate && e.Contests.FieldsPaused(e.cr.Generation, differences, e.Now()) {
		return s, rules.Contested(conditions.Contested(differences))
	}
	e.found.driftKnown, e.found.differences = true, differences
	if len(differences) > 0 {
		if !mayUpdate {
			return s, nil
		}
		if p := e.checkErasure(s.keys.all()); p != nil {
			return s, p
		}
		s.reason, s.differences = writeplan.Differs, differences
		return e.prepareWrite(ctx, s)
	}
	e.Contests.Settled()
	if e.awaitRouter(ctx, s) {
		return s, e.stage(ctx, s)
	}
	v, err := e.publish(ctx, s)
	if err != nil {
		return s, err
	}
	e.StoreArrival(ctx, e.cr, e.cr.Spec.ForProvider.APIKeySecretRef == nil)
	if s.keys.unpublished && len(s.keys.old) > 0 {
		e.Options.Metrics.Rotated()
		overlap := ptr.Deref(e.cr.Spec.Rotation, v1alpha1.APIKeyRotation{}).Overlap
		// An LLM provider's old value stays for as long as a proxy sends it, also without spec.rotation.overlap.
		e.Recorder.Event(e.cr, events.Rotated("value", overlap != nil && overlap.Duration > 0 || s.id.Parent.Kind == gateway.KindLLMProvider))
		return e.planFor(ctx, s.location, v)
	}
	return e.settle(ctx, s)
}

// settle handles keys that need no POST. It ends an overlap on time, even if the next value is unusable.
func (e *external) settle(ctx context.Context, s step) (step, error) {
	remove, note, err := e.retire(ctx, s)
	if err != nil {
		return s, err
	}
	if len(remove) > 0 && e.Policies.ShouldUpdate() {
		s.remove, s.reason = remove, writeplan.OverlapEnded
	} else if s.value.problem != nil {
		return s, s.value.problem
	}
	if p := connectionsecret.CheckName(e.cr); p != nil {
		note = cmp.Or(note, p.Message) // The key works, so this is only a warning.
	}
	if s.spec.problem != nil {
		e.found.problem = s.spec.problem
	} else {
		e.found.applied, e.found.note, e.found.routerLacksKey = true, conditions.JoinNotes(cmp.Or(s.spec.note, note), s.value.note, rules.NoteUnknown(s.keys.current().Unknown)), e.routerLacks(*s.keys.current())
	}
	return s, nil
}
