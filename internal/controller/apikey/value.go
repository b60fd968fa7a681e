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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// Keys of a connection Secret. They must never change. A new value is staged under keyNext until the
// router has it, so that keyValue still works if the gateway refuses the rotation.
const (
	keyValue, keyNext, keyPrevious       = v1alpha1.DefaultAPIKeyKey, "nextApiKey", "previousApiKey"
	keyName, keyParentID                 = "name", "parentId"
	keyAPIURL, keyHeader, keyValuePrefix = "apiUrl", "header", "valuePrefix"
)

// A value is the desired value of a key.
type value struct {
	// secret is empty if the value is unknown, unusable as problem says, or still to be generated.
	secret           gateway.Secret
	problem          *rules.Problem
	generate, staged bool
	// note is set if the value is a placeholder that a tool has not filled in, and that is in use already.
	note string
	// leaked is an own value that is unusable because it has leaked.
	leaked gateway.Secret
	// lost is true if a generated value is not in the connection Secret any more.
	lost bool
	// foreign is true if the connection Secret is not known to be this resource's.
	foreign bool
	// joined is true if rotate-token has changed again since this value was staged.
	joined bool
	// edited is true if a user has put this value into the connection Secret, in place of a generated value.
	edited bool
	// publishes is true if the resource writes a connection Secret. connection is nil until it exists.
	publishes  bool
	connection *corev1.Secret
}

func (v value) stored(key string) gateway.Secret {
	if v.connection == nil {
		return ""
	}
	text, _ := savedtext.Token(string(v.connection.Data[key])) // Empty if unusable.
	return gateway.Secret(text)
}

func (v value) annotatedTime(key string) time.Time {
	if v.connection == nil {
		return time.Time{}
	}
	return parseTime(v.connection.Annotations[key])
}

// isReplacedIn reports whether another client has changed the value of a key, as far as that shows.
func (v value) isReplacedIn(k gateway.APIKey) bool {
	return !hasRecord(k) || slices.ContainsFunc([]gateway.Secret{v.secret, v.stored(keyValue), v.stored(keyPrevious)}, func(s gateway.Secret) bool {
		return recordOf(k).IsOf(s) && !translate.EndsLikeAPIKey(s, &k)
	})
}

// isRefused reports whether the connection Secret has a value that none of the valid keys has.
func (v value) isRefused(keys []gateway.APIKey, now time.Time) bool {
	published := v.stored(keyValue)
	return published != "" && !slices.ContainsFunc(keys, func(k gateway.APIKey) bool {
		return worksAt(now)(k) && translate.EndsLikeAPIKey(published, &k) && (!hasRecord(k) || recordOf(k).IsOf(published))
	})
}

// overwrittenKey returns the key whose value the connection Secret had until a user replaced that value, or nil. An
// edit leaves the Secret's time of issue as it is, which a restore of the Secret or of the gateway does not.
func (v value) overwrittenKey(keys []gateway.APIKey) *gateway.APIKey {
	published, issued := v.stored(keyValue), v.annotatedTime(v1alpha1.AnnotationTokenIssuedAt)
	isDescribed := func(k gateway.APIKey) bool { return hasRecord(k) && recordOf(k).IssuedAt.Equal(issued) }
	if own := withValue(keys, published); published == "" || own != nil && isDescribed(*own) {
		return nil
	}
	return find(keys, isDescribed)
}

// isWithdrawn reports whether a rotation has replaced the connection Secret's value, as when the Secret is
// restored from a backup. If the gateway has no newer key, the time of issue in status shows that rotation.
func (v value) isWithdrawn(cr apiKey, keys []gateway.APIKey) bool {
	issued, last := v.annotatedTime(v1alpha1.AnnotationTokenIssuedAt), cr.Status.AtProvider.IssuedAt
	newer := slices.ContainsFunc(keys, func(k gateway.APIKey) bool { return !recordOf(k).IsPlaceholder() && recordOf(k).IssuedAt.After(issued) })
	return !v.staged && withValue(keys, v.stored(keyValue)) == nil && v.overwrittenKey(keys) == nil && (newer || !issued.IsZero() && last != nil && last.After(issued))
}

// comesBackFirst reports whether to create the published value's key again before the staged value's key. That is
// right if both keys were deleted during a scheduled rotation, as by a suspension. It is wrong for a requested
// rotation, which may be meant to end a leaked value.
func (v value) comesBackFirst(cr apiKey, keys []gateway.APIKey, now time.Time) bool {
	expiry := translate.APIKeyExpiry(cr.Spec.ForProvider, ptr.Deref(cr.Status.AtProvider.IssuedAt, metav1.Time{}).Time)
	return v.stored(keyValue) != "" && withValue(keys, v.stored(keyValue)) == nil && withValue(keys, v.stored(keyNext)) == nil &&
		v.connection.Annotations[v1alpha1.AnnotationRotateToken] == cr.Status.AtProvider.HandledRotation &&
		!v.isWithdrawn(cr, keys) && (expiry == nil || expiry.After(now))
}

// isRotationRequested reports whether rotate-token asks for a newer value than the connection Secret has. The Secret
// records which request its value answers, so a crash neither repeats nor loses a rotation. A request that was
// handled before, as after a revert in Git, counts again only if restoring the Secret has undone its rotation.
func (v value) isRotationRequested(cr apiKey, keys []gateway.APIKey) bool {
	requested := cr.Annotations[v1alpha1.AnnotationRotateToken]
	if requested == "" || requested == v.connection.Annotations[v1alpha1.AnnotationRotateToken] {
		return false
	}
	published := withValue(keys, v.stored(keyValue))
	restored := !v.staged && published != nil && slices.ContainsFunc(keys, func(k gateway.APIKey) bool { return issueOf(k).After(issueOf(*published)) })
	return restored || !slices.Contains(cr.Status.PastRotations, requested)
}

// readValue returns the value that the spec and the annotation rotate-token ask for.
func (e *external) readValue(ctx context.Context, l location) (v value, err error) {
	const unusable = v1alpha1.ReasonTokenSecretMissing
	if v.publishes = connectionsecret.Name(e.cr) != "" && l.action != watch; v.publishes {
		if v.connection, err = connectionsecret.Read(ctx, e.Kube, e.cr); err != nil {
			return v, err
		}
		e.cr.Status.ConnectionSecretName = connectionsecret.Name(e.cr)
	}
	s, key := cmp.Or(v.connection, &corev1.Secret{}), keyValue
	switch ref := e.cr.Spec.ForProvider.APIKeySecretRef; {
	case v.connection != nil && !isSecretOf(s, e.cr, l.id):
		return value{problem: connectionsecret.Foreign(s.Name), foreign: true}, nil
	case ref != nil:
		s, key = &corev1.Secret{}, cmp.Or(ref.Key, keyValue)
		if err := e.Kube.Get(ctx, client.ObjectKey{Namespace: e.cr.Namespace, Name: ref.Name}, s); client.IgnoreNotFound(err) != nil {
			return v, errors.Wrapf(err, "cannot read Secret %q", ref.Name)
		}
		if _, ok := s.Data[key]; !ok {
			v.problem = rules.Problemf(unusable, "spec.forProvider.apiKeySecretRef names key %q of Secret %q, which does not exist in namespace %q; create it with the key's value, which for a new key has 36 to 128 characters", key, ref.Name, e.cr.Namespace)
			return v, nil
		}
	case !v.publishes:
		return v, nil
	default:
		v.staged = len(s.Data[keyNext]) > 0 && !v.comesBackFirst(e.cr, l.keys, e.Now())
		if v.staged {
			key = keyNext
		}
		v.lost = len(s.Data[key]) == 0 || v.isWithdrawn(e.cr, l.keys)
		if v.lost && e.DeletionWaits {
			v.problem = connectionsecret.LostWhileDeleting(connectionsecret.Name(e.cr))
			return v, nil
		}
		v.generate = (v.lost || v.isRotationRequested(e.cr, l.keys)) && (len(l.keys) == 0 || e.Policies.ShouldUpdate())
		if v.generate && v.staged && withValue(l.keys, v.stored(keyNext)) != nil {
			// No caller has the staged value yet, so it answers this request too. A second rotation would end the
			// callers' value, and give the overlap to one that was published for seconds.
			v.generate, v.joined = false, true
		}
		v.edited = !v.staged && !v.generate && v.overwrittenKey(l.keys) != nil
		if v.generate {
			return v, nil
		} else if v.lost {
			v.problem = rules.Problemf(unusable, "connection Secret %q has lost the key's value; add Update to spec.managementPolicies to get a new value", connectionsecret.Name(e.cr))
			return v, nil
		}
	}
	return e.withValueOf(s, key, l, v), nil
}

// withValueOf gives v the text under a key of a Secret, or the problem that makes the text unusable.
func (e *external) withValueOf(s *corev1.Secret, key string, l location, v value) value {
	text, err := savedtext.Token(string(s.Data[key]))
	secret := gateway.Secret(text)
	leaked := e.cr.Spec.ForProvider.APIKeySecretRef != nil && hasLeaked(e.cr, secret)
	if savedtext.IsPlaceholder(text) && !leaked {
		if e.isInUse(secret, s.Name, l, v) {
			v.note = savedtext.PlaceholderInUse(s.Name, key)
		} else {
			err = savedtext.ErrPlaceholder
		}
	}
	if err = cmp.Or(err, translate.CheckAPIKeyValue(text)); err == nil && !leaked {
		err = e.checkLength(secret, l, v)
	}
	switch {
	case err != nil:
		v.problem = rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "key %q of Secret %q (spec.forProvider.apiKeySecretRef, or the connection Secret) holds no usable API key: %s",
			key, s.Name, remedy.Or(err.Error(), "put the key there"))
	case leaked:
		v.leaked, v.problem = secret, e.ownValueLeaked(s.Name, l.keys)
	default:
		v.secret = secret
	}
	return v
}

// checkLength refuses a new value that is easy to guess or was cut off. A value that a customer has already may have
// any length, or nothing could end it.
func (e *external) checkLength(secret gateway.Secret, l location, v value) error {
	err := translate.CheckAPIKeyLength(secret.Reveal())
	if err == nil {
		return nil
	}
	v.secret = secret
	checksum := cmp.Or(e.cr.Status.AtProvider.ValueChecksum, l.baseline.Fields[fieldChecksum])
	suspendedWithIt := slices.ContainsFunc(e.cr.Status.AtProvider.Stale, func(s v1alpha1.StaleAPIKey) bool { return s.ValueChecksum == translate.Checksum(secret) })
	switch keys := decideKeys(l, v, checksum); {
	case keys.desired != nil, l.action == adopt: // mayImport compares the value with the key.
		return nil
	case keys.isNew, len(keys.old) > 0:
		return err
	case checksum == translate.Checksum(secret), suspendedWithIt, v.stored(keyValue) == secret:
		// The gateway has no key during a suspension, after half of an update, or after it has lost its data. An
		// external name alone proves nothing: with it, a placeholder such as "changeme" would become a key.
		return nil
	}
	return errors.Errorf("%s, or, to import a key that the gateway has, set the annotation crossplane.io/external-name to the key's name", err)
}

// isInUse reports whether a value from the Secret source is the one that consumers have. The old key of an
// overlap does not count, or a placeholder could come back and end the value that has replaced it.
func (e *external) isInUse(secret gateway.Secret, source string, l location, v value) bool {
	if current := decideKeys(l, v, "").current(); current != nil && mayHave(*current, secret, nil) {
		return true
	}
	// The gateway has no key during a suspension, or after half of an update.
	published := source != connectionsecret.Name(e.cr) && v.stored(keyValue) == secret
	return published || cmp.Or(e.cr.Status.AtProvider.ValueChecksum, l.baseline.Fields[fieldChecksum]) == translate.Checksum(secret)
}
