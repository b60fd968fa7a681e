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
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// endAccess reports a suspended or expired key. The gateway has no suspension, and accepts no expiry
// in the past, so the keys that are still valid there have to be deleted.
func (e *external) endAccess(ctx context.Context, s step, expiry *time.Time) step {
	p, reason, remedy := rules.Problemf(v1alpha1.ReasonSuspended, "the key is suspended"), writeplan.Suspended, "remove spec.suspended"
	if e.Veto.Cause != "" {
		p, remedy = rules.Problemf(v1alpha1.ReasonWithdrawn, "the key is suspended, because %s", e.Veto.Cause), ""
	} else if !e.cr.Spec.Suspended {
		p, reason = rules.Problemf(v1alpha1.ReasonExpired, "the key expired at %s", expiry.UTC().Format(time.RFC3339)), writeplan.Expired
		remedy = "rotate the key, or else set a longer spec.forProvider.expiresIn, which revives the old value"
		if e.cr.Spec.ForProvider.ExpiresIn == nil {
			remedy = "rotate the key and then set a later spec.forProvider.expiresAt; a later time alone revives the old value"
		}
		if s.value.lost && e.cr.Spec.ForProvider.ExpiresIn != nil {
			remedy = "change the annotation " + v1alpha1.AnnotationRotateToken + ", which generates a new value"
		}
	}
	remove, valid := s.keys.old, slices.ContainsFunc(s.keys.all(), worksAt(e.Now()))
	if valid {
		remove = s.keys.all()
	}
	if len(remove) > 0 && e.mayEndAccess() {
		s.remove, s.reason = names(remove), reason
	}
	s, _ = e.planRepair(ctx, s)
	e.found.problem = p
	switch {
	case valid:
		p.Message += ", but is valid until it is deleted at the gateway; " + e.howToEnd(s.location, s.keys.all())
	case e.found.stale.mayPass():
		p.Message += ", but the router may still accept it; see the condition StaleAtRouter"
	default:
		if s.spec.note != "" {
			p.Message += ", but " + s.spec.note
		}
		if remedy != "" {
			p.Message += "; to restore access, " + remedy
		}
		e.found.ended = true
	}
	s.exists = true // So that Crossplane creates no key.
	return s
}

// shortenExpiry returns a step for a key that the gateway would accept for longer than the spec says. It handles
// the keys that no other write corrects: old keys, and the published key while the next value is unusable.
// The gateway then ends those values on time, even if the provider is down.
func (e *external) shortenExpiry(s step) (_ step, needed bool) {
	keys := s.keys.old
	if s.value.problem != nil {
		keys = s.keys.all()
	} else if e.cr.Spec.Rotation == nil && s.keys.desired == nil {
		return s, false // The new value replaces all keys at once.
	}
	for _, k := range keys {
		expiry, outlives := e.outlivesSpec(k)
		secret, passed := valueOf(k, s.value.stored(keyValue), s.value.stored(keyPrevious)), outlives && !expiry.After(e.Now())
		switch {
		case !outlives:
			continue
		case passed && len(s.keys.all()) == 1:
			continue // prepareWrite ends the only key.
		case !passed && secret == "":
			continue // retire deletes a key whose value is unknown.
		case !passed:
			s.name, s.inPlace, s.record = k.Name, &k, recordOf(k)
			s.value.secret, s.value.generate, s.keys.isNew = secret, false, false
		}
		// If the new expiry has passed, s.name is empty, and the key is only deleted.
		s.remove, s.reason, s.shortens = []string{k.Name}, writeplan.Differs, true
		return s, true
	}
	return s, false
}

// outlivesSpec returns the expiry that the spec gives a key's value, and whether the key is valid beyond it.
func (e *external) outlivesSpec(k gateway.APIKey) (expiry *time.Time, outlives bool) {
	expiry = translate.APIKeyExpiry(e.cr.Spec.ForProvider, issueOf(k))
	return expiry, expiry != nil && worksAt(e.Now())(k) && worksAt(*expiry)(k)
}

func (e *external) mayEndAccess() bool { return e.Policies.ShouldDelete() && e.Policies.ShouldUpdate() }

// suspended reports whether the spec or a veto suspends the key.
func (e *external) suspended() bool { return e.cr.Spec.Suspended || e.Veto.Cause != "" }

// suspends reports whether the keys are to be deleted, whatever else is wrong with the spec.
func (e *external) suspends() bool { return e.suspended() && e.mayEndAccess() }

// mustEnd is suspends, and also true for a key that still works after the spec's expiry.
func (e *external) mustEnd(l location) bool {
	return e.suspends() || e.mayEndAccess() && withdrawal.IsEndedBySpec(e.cr, e.Now()) && len(e.validKeys(l)) > 0
}

// expiryNotices are the times before an expiry at which it is announced, shortest first.
var expiryNotices = []time.Duration{24 * time.Hour, 7 * 24 * time.Hour}

// announceExpiry warns of an expiry, unless a scheduled rotation renews the key first.
func (e *external) announceExpiry() {
	at, remedy := e.cr.Status.AtProvider, "rotate the key, or set spec.rotation.every so that the overlap ends at least five minutes before the expiry"
	switch p := e.cr.Spec.ForProvider; {
	case at.ExpiresAt == nil, translate.APIKeyIsRenewed(e.cr):
		return
	case p.ExpiresIn == nil:
		remedy = "set a later spec.forProvider.expiresAt"
	case p.APIKeySecretRef != nil:
		remedy = fmt.Sprintf("put a new value into Secret %q", p.APIKeySecretRef.Name)
	}
	for _, notice := range expiryNotices {
		if due := at.ExpiresAt.Add(-notice); !e.Now().Before(due) {
			if !e.announced.Equal(due) {
				e.announced = due
				e.Recorder.Event(e.cr, event.Warning("ExpiresSoon", errors.Errorf("the key expires at %s; to keep access, %s", at.ExpiresAt.UTC().Format(time.RFC3339), remedy)))
			}
			return
		}
	}
}
