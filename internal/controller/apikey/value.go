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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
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

// ownChecksum is empty for a generated value, which never comes back.
func ownChecksum(cr apiKey, v value) string {
	if cr.Spec.ForProvider.APIKeySecretRef == nil {
		return ""
	}
	return translate.Checksum(v.secret)
}

// rememberValue keeps the checksum of a value whose lifetime must restart when the user changes it, and
// that of a placeholder, which isInUse has to recognise without a key.
func (e *external) rememberValue(s step) {
	needed := e.cr.Spec.ForProvider.ExpiresIn != nil || s.value.note != ""
	if at := &e.cr.Status.AtProvider; !needed || s.value.publishes {
		at.ValueChecksum = "" // A connection Secret has the last value itself.
	} else if s.keys.current() == s.keys.desired && s.value.secret != "" && s.action != watch {
		// An observed key may have another value than the Secret. Correcting the Secret must not count as a rotation.
		at.ValueChecksum = ownChecksum(e.cr, s.value)
	}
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
		return value{problem: connectionsecret.Foreign(s.Name)}, nil
	case ref != nil:
		s, key = &corev1.Secret{}, cmp.Or(ref.Key, keyValue)
		if err := e.Kube.Get(ctx, client.ObjectKey{Namespace: e.cr.Namespace, Name: ref.Name}, s); client.IgnoreNotFound(err) != nil {
			return v, errors.Wrapf(err, "cannot read Secret %q", ref.Name)
		}
		if _, ok := s.Data[key]; !ok {
			v.problem = rules.Problemf(unusable, "spec.forProvider.apiKeySecretRef names key %q of Secret %q, which does not exist in namespace %q; create it with a value of 36 to 128 characters", key, ref.Name, e.cr.Namespace)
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
	switch err = cmp.Or(err, translate.CheckAPIKeyValue(text)); {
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
