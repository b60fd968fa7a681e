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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// This file keeps a leaked, withdrawn or expired value from coming back.

// dropLeaked removes leaked values from the connection Secret, and returns the desired value after that.
func (e *external) dropLeaked(ctx context.Context, l location, v value) (value, error) {
	at, c := &e.cr.Status.AtProvider, connectionsecret.Change{Data: map[string][]byte{}}
	for _, key := range []string{keyValue, keyNext, keyPrevious} {
		if hasLeaked(e.cr, v.stored(key)) {
			c.Data[key] = nil
		}
	}
	if last := cmp.Or(v.stored(keyValue), v.leaked); hasLeaked(e.cr, last) && at.ValueChecksum == "" {
		// Once the key and the published value are gone, only the checksum shows that the user's next value is new.
		at.ValueChecksum = ownChecksum(e.cr, value{secret: last})
	}
	if len(c.Data) == 0 {
		return v, nil
	}
	if _, ok := c.Data[keyNext]; ok && e.cr.Spec.ForProvider.APIKeySecretRef == nil {
		c.Annotations = map[string]string{v1alpha1.AnnotationRotateToken: at.HandledRotation} // The rotation starts again.
	}
	if _, err := connectionsecret.Write(ctx, e.Kube, e.cr, v1alpha1.ApiKeyGroupVersionKind, v.connection, c); err != nil {
		return v, err
	}
	return e.readValue(ctx, l)
}

// dropWithdrawn removes generated values that no key has from a restored connection Secret, because they may have
// been rotated away after a leak. It keeps them if the gateway has lost the whole parent, which explains the
// missing keys. It returns the desired value after that.
func (e *external) dropWithdrawn(ctx context.Context, l location, v value) (value, error) {
	restored := v.connection != nil && metav1.GetControllerOf(v.connection) == nil
	generated := v.secret != "" && e.cr.Spec.ForProvider.APIKeySecretRef == nil
	hasKey := slices.ContainsFunc(l.keys, func(k gateway.APIKey) bool { return mayHave(k, v.secret, nil) })
	if !restored || !generated || hasKey || !e.Policies.ShouldCreate() {
		return v, nil
	}
	// A staged value is the one case in which the published value may still have a key.
	c := connectionsecret.Change{Data: map[string][]byte{keyNext: nil}}
	if withValue(l.keys, v.stored(keyValue)) == nil {
		c.Data[keyValue], c.Data[keyPrevious] = nil, nil
	} else {
		c.Annotations = map[string]string{v1alpha1.AnnotationRotateToken: e.cr.Status.AtProvider.HandledRotation} // The rotation starts again.
	}
	if lost, err := e.lostWithParent(ctx, l, v); err != nil || lost {
		return v, rules.Unavailable(err)
	}
	if _, err := connectionsecret.Write(ctx, e.Kube, e.cr, v1alpha1.ApiKeyGroupVersionKind, v.connection, c); err != nil {
		return v, err
	}
	e.reportedTokenLost = true
	e.Recorder.Event(e.cr, event.Warning("TokenLost", errors.Errorf("the gateway no longer has the value in the restored Secret %q, which may have leaked since the backup; a new value replaces it", connectionsecret.Name(e.cr))))
	return e.readValue(ctx, l)
}

// lostWithParent reports whether the loss of the whole parent explains why no key has a restored value.
func (e *external) lostWithParent(ctx context.Context, l location, v value) (bool, error) {
	expiresAt := e.cr.Spec.ForProvider.ExpiresAt
	if e.cr.Spec.Suspended || expiresAt != nil && !expiresAt.After(e.Now()) {
		// The value had no key at the time of the backup, so its Secret may not show a rebuild of the gateway from
		// before that time. No caller uses the value.
		return false, nil
	}
	seenAt := slices.MaxFunc([]time.Time{recordedIssue(e.cr, step{location: l, value: v}), connectionsecret.APISeenAt(v.connection)}, time.Time.Compare)
	survived, err := e.Gateway.ParentPredates(ctx, l.id.Parent, seenAt)
	return !survived, err
}

// staysExpired reports whether a generated value has expired, and is edited or lost, as after a rebuild from Git.
// Replacing the value would renew the access, so only a new rotate-token request may do that. To recognise
// a new request, staysExpired updates handledRotation, because publish does not run for an expired key.
func (e *external) staysExpired(s step) bool {
	at, p := &e.cr.Status.AtProvider, e.cr.Spec.ForProvider
	issuedAt := e.issuedAt(s, s.keys.current())
	if !s.exists && at.IssuedAt != nil {
		issuedAt = at.IssuedAt.Time // A restored Secret has the time of an earlier value.
	}
	if p.ExpiresIn == nil || p.APIKeySecretRef != nil || s.value.staged || s.keys.onlyPrevious || translate.APIKeyExpiry(p, issuedAt).After(e.Now()) {
		return false
	}
	// If both the Secret and status are lost, the annotation may be an old request. Count it as handled, so
	// that only its next change rotates the key.
	requested := e.cr.Annotations[v1alpha1.AnnotationRotateToken]
	if s.value.lost && !e.cr.Status.Deployed && !accessEnded(e.cr) {
		at.HandledRotation = requested
	} else if !s.value.lost && s.value.connection != nil {
		at.HandledRotation = s.value.connection.Annotations[v1alpha1.AnnotationRotateToken]
	}
	return s.value.edited || s.value.lost && (requested == "" || requested == at.HandledRotation || slices.Contains(e.cr.Status.PastRotations, requested))
}
