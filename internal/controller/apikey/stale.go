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
	"context"
	"net/url"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// After a POST over an existing key, the router ignores every write under that name until the gateway's
// controller restarts. Such a name is stale, and a new value gets another name. To repair a stale name, the
// provider updates the REST API, which sends all its keys to the router but removes none. So to end a value there,
// it first stores a placeholder under the name: a key whose value nobody knows.

// staleNames are the names under which the router may still accept an earlier value.
type staleNames struct {
	parent                gateway.APIKeyParent
	unrepaired, repairing []string
	// deletedEarly are the keys that were deleted just after their creation, and have no placeholder yet.
	deletedEarly []string
}

func (n *staleNames) mayPass() bool {
	return len(n.unrepaired)+len(n.repairing)+len(n.deletedEarly) > 0
}

// trackStale brings the stale names in status up to date.
func (e *external) trackStale(s step) {
	e.trackUnanswered(s)
	at := &e.cr.Status.AtProvider
	add := func(name string, since time.Time) {
		if staleEntry(e.cr, name) == nil && s.id.Covers(name) && !since.IsZero() {
			at.Stale = append(at.Stale, v1alpha1.StaleAPIKey{ID: name, Since: *conditions.Seconds(since), RestartNeeded: s.id.Parent.Kind != gateway.KindRestAPI})
		}
	}
	recorded, _ := url.ParseQuery(s.baseline.Fields[fieldStale]) // What is unreadable is left out.
	for name := range recorded {
		add(name, parseTime(recorded.Get(name)))
	}
	for _, k := range s.location.keys {
		if r := recordOf(k); r.Stale || r.IsPlaceholder() && r.KeepUntil.IsZero() {
			add(k.Name, k.CreatedAt)
		}
	}
	if restart := parseTime(e.cr.Annotations[v1alpha1.AnnotationGatewayRestartedAt]); !restart.After(e.Now().Add(time.Minute)) {
		at.Stale = slices.DeleteFunc(at.Stale, func(n v1alpha1.StaleAPIKey) bool { return !n.Since.After(restart) })
	}
	for _, k := range s.keys.all() {
		if s.action == adopt && !hasRecord(k) || e.Policies.ShouldUpdate() && wasOverwritten(e.cr, k, s.value) {
			add(k.Name, e.Now())
		}
		if n := staleEntry(e.cr, k.Name); n != nil {
			n.Ended = false
			if s.keys.desired != nil && s.keys.desired.Name == k.Name && s.value.secret != "" {
				n.ValueChecksum = ownChecksum(e.cr, s.value)
			}
		}
	}
}

// forgetEndedNames removes the stale names that have neither a value at the router nor a key.
func (e *external) forgetEndedNames(s step) {
	e.cr.Status.AtProvider.Stale = slices.DeleteFunc(e.cr.Status.AtProvider.Stale, func(n v1alpha1.StaleAPIKey) bool { return n.Ended && named(s.family, n.ID) == nil })
}

// wasOverwritten reports whether another client may have sent a POST over a key. Another client's PUT does
// not count, because the router follows it. A PUT shows in an empty externalRefId.
func wasOverwritten(cr apiKey, k gateway.APIKey, v value) bool {
	if !hasRecord(k) {
		return k.ExternalRefID != ""
	}
	at := cr.Status.AtProvider
	inSpec := statusTime(translate.APIKeyExpiry(cr.Spec.ForProvider, recordOf(k).IssuedAt))
	ownPut := k.Holder != "" && (at.ExpiryChanging || statusTime(k.ExpiresAt).Equal(inSpec))
	if k.Holder != "" && !recordOf(k).IsOf(v.secret) && translate.EndsLikeAPIKey(v.secret, &k) {
		return false // This is the PUT of tryValue, and the holder still has the old value's record.
	}
	return v.isReplacedIn(k) || hasStamp(k, at.CreationStamp) && !accessEnded(cr) && !ownPut && !at.ExpiresAt.Equal(statusTime(k.ExpiresAt))
}

// planRepair adds the next write of a repair to a step that has no other write, and notes the stale names in
// the findings. It returns the time that a repair waits for, if any.
func (e *external) planRepair(ctx context.Context, s step) (_ step, until time.Time) {
	found := &staleNames{parent: s.id.Parent}
	for i := range e.cr.Status.AtProvider.Stale {
		n := &e.cr.Status.AtProvider.Stale[i]
		switch key := named(s.family, n.ID); {
		case n.Ended, s.parentMissing:
			n.Ended = true // The router drops the keys of a deleted parent.
		case n.RestartNeeded, !e.Policies.ShouldUpdate():
			found.unrepaired = append(found.unrepaired, n.ID)
		case key == nil || !hasStamp(*key, n.RepairedStamp):
			found.repairing = append(found.repairing, n.ID)
			if s.reason == "" {
				s.repair, s.reason = n.ID, writeplan.InProgress
			}
		case n.RepairedAt != nil && e.waitUntil(ctx, n.RepairedAt.Time):
			found.repairing, until = append(found.repairing, n.ID), n.RepairedAt.Time
		default:
			n.Ended = recordOf(*key).IsPlaceholder()
		}
	}
	for _, deleted := range e.cr.Status.AtProvider.DeletedEarly {
		if found.deletedEarly = append(found.deletedEarly, deleted.ID); s.reason == "" {
			s.placeholders, s.reason = true, writeplan.InProgress
		}
	}
	for _, k := range s.location.keys {
		switch r := recordOf(k); {
		case !r.IsPlaceholder(), slices.Contains(found.repairing, k.Name):
		case e.waitUntil(ctx, r.KeepUntil):
			until = r.KeepUntil
		case s.reason == "":
			s.remove, s.reason = []string{k.Name}, writeplan.InProgress
		}
	}
	for _, k := range s.family {
		// A holder is listed only once its key is gone.
		if e.isOwner(heldOwner(k)) && s.reason == "" {
			s.remove, s.reason = []string{k.Name}, writeplan.InProgress
		}
	}
	e.found.stale = found
	return s, until
}

// hasOnlyStaleNames reports whether the resource's keys are gone, and one of their names was stale.
func (e *external) hasOnlyStaleNames(l location) bool {
	at := &e.cr.Status.AtProvider
	hasNoKey := (l.action == create || l.action == manage) && len(translate.WithoutPlaceholders(l.keys)) == 0
	return hasNoKey && e.cr.Status.Deployed && len(at.Stale)+len(at.DeletedEarly)+len(at.UnansweredDeletes) > 0
}

// planOnlyRepair is for a resource that may not create its key again. Clearing its status would drop the stale
// names, while the router may still accept their values.
func (e *external) planOnlyRepair(ctx context.Context, l location) step {
	s := step{location: l, exists: true}
	e.trackStale(s)
	e.showNoKey()
	if e.suspended() {
		return e.endAccess(ctx, s, nil)
	}
	e.found.problem = e.keyMissing(l.id)
	s, _ = e.planRepair(ctx, s)
	return s
}

// repair makes the gateway send the key under a stale name to the router. If there is no such key, it posts
// a placeholder instead, which the next step sends.
func (e *external) repair(ctx context.Context, s step) (err error) {
	n, key := staleEntry(e.cr, s.repair), named(s.family, s.repair)
	if key == nil {
		err = e.Gateway.PostAPIKey(ctx, s.id.Parent, translate.APIKeyPlaceholder(s.repair, e.owner(), time.Time{}))
	} else if err = e.Gateway.ResendAPIKeys(ctx, s.id.Parent.Handle); err == nil {
		n.RepairedStamp, n.RepairedAt = conditions.Microseconds(key.CreatedAt), conditions.Seconds(e.atRouter())
	}
	if err == nil {
		return nil
	}
	explained, reason := e.explain(ctx, s, err), gateway.ReasonOf(err)
	lasts := reason == gateway.ReasonInvalid || reason == gateway.ReasonForbidden
	// A refusal that may pass, such as a full quota, must not block a deletion.
	if lasts || meta.WasDeleted(e.cr) && errors.As(explained, new(*rules.Problem)) {
		n.RestartNeeded = true
		return nil
	}
	return explained
}

// routerMayBeStale reports whether the router may still accept an earlier value under a stale or deleted name.
func (e *external) routerMayBeStale(l location) bool {
	if len(e.cr.Status.AtProvider.DeletedEarly) > 0 {
		return true
	}
	return !l.parentMissing && slices.ContainsFunc(e.cr.Status.AtProvider.Stale, func(n v1alpha1.StaleAPIKey) bool {
		key := named(l.family, n.ID)
		return !n.Ended && (n.RestartNeeded || key == nil || !hasStamp(*key, n.RepairedStamp) || n.RepairedAt != nil && e.Now().Before(n.RepairedAt.Time))
	})
}

// routerLacks reports whether the router may still have a placeholder under the name of a key.
func (e *external) routerLacks(key gateway.APIKey) bool {
	n := staleEntry(e.cr, key.Name)
	return n != nil && n.RepairedAt != nil && (!hasStamp(key, n.RepairedStamp) || e.Now().Before(n.RepairedAt.Time))
}

func staleEntry(cr apiKey, name string) *v1alpha1.StaleAPIKey {
	return find(cr.Status.AtProvider.Stale, func(n v1alpha1.StaleAPIKey) bool { return n.ID == name })
}

// encodeStale returns the stale names for the baseline. They are stored there before the provider corrects
// an overwritten key, because the gateway no longer shows the overwrite afterwards.
func encodeStale(cr apiKey) string {
	since := url.Values{}
	for _, n := range cr.Status.AtProvider.Stale {
		since.Set(n.ID, n.Since.UTC().Format(time.RFC3339))
	}
	return since.Encode()
}
