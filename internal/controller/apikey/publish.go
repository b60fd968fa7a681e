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
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// This file writes values to the connection Secret.

// ownChecksum is empty for a generated value, which never comes back.
func ownChecksum(cr apiKey, v value) string {
	if cr.Spec.ForProvider.APIKeySecretRef == nil {
		return ""
	}
	return translate.Checksum(v.secret)
}

// rememberValue keeps the checksum of a value whose lifetime must restart when the user changes it, and
// that of a placeholder or a short value, which isInUse and checkLength have to recognise without a key.
func (e *external) rememberValue(s step) {
	short := s.value.secret != "" && translate.CheckAPIKeyLength(s.value.secret.Reveal()) != nil
	needed := e.cr.Spec.ForProvider.ExpiresIn != nil || s.value.note != "" || short
	if at := &e.cr.Status.AtProvider; !needed || s.value.publishes {
		at.ValueChecksum = "" // A connection Secret has the last value itself.
	} else if s.keys.current() == s.keys.desired && s.value.secret != "" && s.action != watch {
		// An observed key may have another value than the Secret. Correcting the Secret must not count as a rotation.
		at.ValueChecksum = ownChecksum(e.cr, s.value)
	}
}

// valueToSend returns the desired value, which it first generates and stores if necessary.
func (e *external) valueToSend(ctx context.Context, s step) (gateway.Secret, error) {
	secret, change := s.value.secret, connectionsecret.Change{Data: map[string][]byte{}}
	if s.keys.isNew && !s.keys.onlyPrevious && s.value.stored(keyPrevious) != "" {
		change.Data[keyPrevious] = nil
	}
	if s.value.generate {
		secret, change.Annotations = e.Gateway.NewCredential(), map[string]string{v1alpha1.AnnotationRotateToken: e.cr.Annotations[v1alpha1.AnnotationRotateToken]}
		if change.Data[keyNext] = []byte(secret.Reveal()); recordedIssue(e.cr, s).IsZero() {
			change.Data[keyValue], change.Data[keyNext] = change.Data[keyNext], nil
			change.Annotations[v1alpha1.AnnotationAPISeenAt] = e.Now().UTC().Format(time.RFC3339)
		}
	}
	if len(change.Data) == 0 {
		return secret, nil
	}
	_, err := e.writeSecret(ctx, s, s.keys.name, change)
	replacesKey := len(s.keys.old) > 0 && !s.keys.onlyPrevious
	// After a leak, the provider itself has deleted the key, and has removed its value from the Secret.
	droppedLeak := len(e.cr.Status.Leaks) > 0 && s.value.connection != nil
	keyIsLostToo := len(s.keys.old) == 0 && s.baseline.ID != "" && !droppedLeak && !e.reportedTokenLost
	if err == nil && s.value.generate && s.value.stored(keyValue) == "" && !s.value.staged && (replacesKey || keyIsLostToo) {
		e.Recorder.Event(e.cr, event.Warning("TokenLost", errors.Errorf("connection Secret %q does not have the generated value, "+
			"as after its deletion; a new value replaces it", connectionsecret.Name(e.cr))))
	}
	return secret, err
}

// stage copies the user's value into the connection Secret while it waits for the router. If the user edits the
// source Secret again meanwhile, a leak of this value can still be matched with its key.
func (e *external) stage(ctx context.Context, s step) error {
	if s.value.stored(keyValue) == "" || s.value.edited || s.value.stored(keyNext) == s.value.secret {
		return nil
	}
	_, err := e.writeSecret(ctx, s, s.keys.name, connectionsecret.Change{Data: map[string][]byte{keyNext: []byte(s.value.secret.Reveal())}})
	return err
}

// publish makes a value that the gateway has the connection Secret's value, and returns the result.
func (e *external) publish(ctx context.Context, s step) (v value, err error) {
	if v = s.value; s.action == watch || v.secret == "" {
		return v, nil
	}
	if v.publishes {
		if v.connection, err = e.publishValue(ctx, s); err != nil {
			return v, err
		}
		v.staged, v.edited, e.refused = false, false, false
	}
	if v.joined {
		v.joined = false
		first := s.value.connection.Annotations[v1alpha1.AnnotationRotateToken]
		e.cr.Status.PastRotations = rules.WithPastRotation(rules.WithPastRotation(e.cr.Status.PastRotations, e.cr.Status.AtProvider.HandledRotation), first)
	}
	requested, at := e.cr.Annotations[v1alpha1.AnnotationRotateToken], &e.cr.Status.AtProvider
	if ref := e.cr.Spec.ForProvider.APIKeySecretRef; ref != nil && requested != "" && requested != at.HandledRotation {
		e.Recorder.Event(e.cr, event.Warning("RotationIgnored", errors.Errorf("the annotation rotate-token rotates only a generated key; edit Secret %q instead", ref.Name)))
	} else if ref == nil {
		published := v.connection.Annotations[v1alpha1.AnnotationRotateToken]
		if published != at.HandledRotation {
			e.cr.Status.PastRotations = rules.WithPastRotation(rules.WithPastRotation(e.cr.Status.PastRotations, at.HandledRotation), published)
		}
		if !slices.Contains(e.cr.Status.PastRotations, requested) {
			requested = published
		}
	}
	at.HandledRotation = requested
	return v, nil
}

func (e *external) publishValue(ctx context.Context, s step) (*corev1.Secret, error) {
	issuedAt := s.record.IssuedAt.UTC().Format(time.RFC3339)
	details, err := e.callDetails(ctx, s)
	if err != nil {
		return nil, err
	}
	c := connectionsecret.Change{Data: details, Annotations: map[string]string{v1alpha1.AnnotationTokenIssuedAt: issuedAt}}
	c.Data[keyValue], c.Data[keyNext], c.Data[keyPrevious] = []byte(s.value.secret.Reveal()), nil, nil
	if e.cr.Spec.ForProvider.APIKeySecretRef == nil {
		c.APISeenAt = s.keys.desired.CreatedAt
	}
	if s.value.joined {
		c.Annotations[v1alpha1.AnnotationRotateToken] = e.cr.Annotations[v1alpha1.AnnotationRotateToken]
	}
	previous := s.value.stored(keyPrevious)
	if s.keys.unpublished && !s.keys.onlyPrevious {
		// If the Secret was lost in an overlap, the overlap counts from the key's record.
		if previous = s.value.stored(keyValue); s.keys.isNew && len(s.keys.old) > 0 {
			c.Annotations[v1alpha1.AnnotationOverlapSince] = e.Now().UTC().Format(time.RFC3339Nano)
		}
	}
	if withValue(s.keys.old, previous) != nil {
		c.Data[keyPrevious] = []byte(previous.Reveal())
	}
	secret, err := e.writeSecret(ctx, s, s.keys.desired.Name, c)
	if err != nil && e.refused && !errors.As(err, new(*rules.Problem)) {
		// Callers are refused until this write succeeds, so it must not back off.
		return nil, scheduling.RetryAfter(err, time.Second)
	}
	annotated := s.value.annotatedTime(v1alpha1.AnnotationTokenIssuedAt)
	needsTime := e.cr.Spec.ForProvider.ExpiresIn != nil || e.cr.Spec.ForProvider.APIKeySecretRef == nil && !annotated.IsZero()
	if err != nil || !needsTime || s.keys.unpublished || annotated.Equal(s.record.IssuedAt) {
		return secret, err
	}
	// The first value, or an edited one, was stored before its time of issue was known. Add the time: expiresIn
	// needs it after a restore, and overwrittenKey after the next edit.
	return secret, e.annotateIssue(ctx, secret, s.record.IssuedAt)
}

// annotateIssue gives the connection Secret a time of issue, whichever value the Secret has by now.
func (e *external) annotateIssue(ctx context.Context, secret *corev1.Secret, at time.Time) error {
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, v1alpha1.AnnotationTokenIssuedAt, at.UTC().Format(time.RFC3339))
	return errors.Wrapf(e.Kube.Patch(ctx, secret, client.RawPatch(types.MergePatchType, patch)), "cannot annotate connection Secret %q", secret.Name)
}

func (e *external) writeSecret(ctx context.Context, s step, name string, c connectionsecret.Change) (*corev1.Secret, error) {
	c.Data[keyName], c.Data[keyParentID] = []byte(name), []byte(s.id.Parent.Handle)
	return connectionsecret.Write(ctx, e.Kube, e.cr, v1alpha1.ApiKeyGroupVersionKind, s.value.connection, c)
}
