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
	"cmp"
	"context"
	"crypto/hmac"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/savedtext"
)

// A tokenState says how the spec's token relates to the last applied token.
type tokenState int

const (
	tokenUnmanaged tokenState = iota // There is no token to apply, and none is missing.
	tokenApplied                     // It is the last applied token.
	tokenChanged                     // It is known to differ.
	tokenUnknown                     // The last applied token is unknown.
	tokenMissing                     // The spec names a token that cannot be had.
)

// A token is the spec's token, as far as it was read.
type token struct {
	state   tokenState
	problem *rules.Problem

	// value is empty unless the Secret had to be read. uncleaned is the value with its byte order
	// mark and the like, as earlier releases sent it.
	value, uncleaned gateway.Secret

	// version of the Secret that holds the token.
	version *v1alpha1.TokenVersion

	// issuedAt is the time that a connection Secret gives for its generated token, or zero.
	issuedAt time.Time

	// rotate is true if a new token is to be generated, and lost if no rotation was asked for.
	rotate, lost bool

	// unreadable is true if reading the Secret failed, so that the token may well exist.
	unreadable bool

	// sentBefore is true if this is the token that a legacy gateway last ignored.
	sentBefore bool
}

// issued returns the time to publish a token with, which is zero unless the token is newly generated.
func (t token) issued(at time.Time) time.Time {
	if t.rotate {
		return at
	}
	return time.Time{}
}

// tokenSource returns the Secret and key that hold the token. The name is empty if there is none.
func tokenSource(cr *v1alpha1.Subscription) (name, key string) {
	if ref := cr.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
		return ref.Name, cmp.Or(ref.Key, v1alpha1.DefaultTokenKey)
	}
	return connectionSecretName(cr), v1alpha1.DefaultTokenKey
}

// generatesToken reports whether the provider generates the token, into the connection Secret.
func generatesToken(cr *v1alpha1.Subscription) bool {
	return cr.Spec.ForProvider.SubscriptionTokenSecretRef == nil && cr.GetWriteConnectionSecretToReference() != nil
}

// createToken returns the version of the Secret whose token the last create sent, or nil.
func createToken(cr *v1alpha1.Subscription) *v1alpha1.TokenVersion {
	v := &v1alpha1.TokenVersion{}
	if json.Unmarshal([]byte(cr.GetAnnotations()[v1alpha1.AnnotationTokenMemory]), v) != nil || v.UID == "" {
		return nil
	}
	return v
}

// setCreateToken sets the annotation that createToken reads, in memory.
func setCreateToken(cr *v1alpha1.Subscription, v *v1alpha1.TokenVersion) {
	if v != nil {
		raw, _ := json.Marshal(v) // A struct of strings always encodes.
		meta.AddAnnotations(cr, map[string]string{v1alpha1.AnnotationTokenMemory: string(raw)})
	}
}

// lastAppliedToken returns the version of the Secret whose token was last applied, or nil.
func (e *external) lastAppliedToken(cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription) *v1alpha1.TokenVersion {
	switch {
	case cr.Status.AtProvider.Token != nil:
		return cr.Status.AtProvider.Token
	case live != nil && e.pendingHere(in):
		// It is unknown which of several creates took effect.
		return nil
	case live != nil && !e.legacy() && !sameMillisecond(live.CreatedAt, live.UpdatedAt):
		// An update may have replaced the create's token, and a restore have lost that status.
		return nil
	}
	return createToken(cr)
}

// observeToken compares the spec's token with the last applied token, and reads the Secret only if
// its version differs. live is nil before a create.
func (e *external) observeToken(ctx context.Context, cr *v1alpha1.Subscription, in inputs, live *gateway.Subscription, keepToken bool) (token, error) {
	name, key := tokenSource(cr)
	if name == "" {
		return token{state: tokenUnmanaged}, nil
	}
	last := e.lastAppliedToken(cr, in, live)
	requested := generatesToken(cr) && (rotationRequested(cr) || in.rotationDue) && !keepToken
	ignored := cr.Status.AtProvider.IgnoredUpdate != nil && cr.Status.AtProvider.IgnoredUpdate.Token != nil
	// A gateway that was wrongly taken for a legacy gateway may have applied the ignored token.
	unsure := ignored && !e.legacy()

	cached, err := e.cachedVersion(ctx, cr, name, key)
	if err != nil {
		return token{}, err
	}
	if live != nil && !requested && !unsure && !e.leak.specLeaked && sameVersion(last, cached) {
		return token{state: tokenApplied, version: last}, nil
	}

	t, err := readToken(ctx, e.Kube, cr)
	if err != nil {
		return token{}, err
	}
	state, rotate := decideToken(tokenFacts{
		Deployed: live != nil, Generated: generatesToken(cr), RotationRequested: requested,
		Missing:    t.problem != nil,
		Unreadable: t.unreadable,
		Known:      last != nil || in.baseline != nil && !imported(in.baseline),
		Comparable: e.memory.tokens.applied != nil && !unsure,
		Equal:      t.problem == nil && hmac.Equal(e.memory.tokens.applied, e.mac(t.value)),
		Ignored:    ignored,
	})
	if rotate || state == tokenUnmanaged {
		return token{state: state, rotate: rotate, lost: rotate && !requested}, nil
	}
	if c := e.memory.tokens.checked; state == tokenUnknown && c.absent && hmac.Equal(c.mac, e.mac(t.value)) {
		state = tokenChanged
	}
	t.state = state
	t.sentBefore = ignored && state == tokenChanged && hmac.Equal(e.memory.tokens.ignored, e.mac(t.value))
	return t, nil
}

// tokenFacts are known of a token whose Secret is not the last applied version.
type tokenFacts struct {
	// Deployed is true if the subscription exists, and Generated if the provider generates its token.
	Deployed, Generated, RotationRequested bool

	// Missing is true if no token was read, and Unreadable if the reason is a failed read.
	Missing, Unreadable bool

	// Known is true if the provider ever applied a token. An import's token was set externally.
	Known bool

	// Comparable is true if this process applied a token, and Equal if it was this token.
	Comparable, Equal bool

	// Ignored is true if the gateway ignored another token before.
	Ignored bool
}

// decideToken returns the state of a token, and whether to generate a new token.
func decideToken(f tokenFacts) (s tokenState, rotate bool) {
	switch {
	case f.Unreadable:
		return tokenMissing, false
	case f.RotationRequested && f.Deployed:
		return tokenChanged, true
	case f.RotationRequested:
		return tokenUnknown, true
	case f.Missing && !f.Generated:
		return tokenMissing, false
	case f.Missing && !f.Deployed:
		return tokenUnknown, true
	case f.Missing && !f.Known:
		// An import keeps its token until a rotation is requested.
		return tokenUnmanaged, false
	case f.Missing:
		return tokenChanged, true
	case !f.Comparable && f.Ignored:
		return tokenChanged, false
	case !f.Comparable:
		return tokenUnknown, false
	case f.Equal:
		return tokenApplied, false
	}
	return tokenChanged, false
}

// loadToken returns a token with its value, which it reads or generates if necessary.
func (e *external) loadToken(ctx context.Context, cr *v1alpha1.Subscription, t token) (token, error) {
	if t.value != "" || t.state == tokenUnmanaged || t.state == tokenMissing {
		return t, nil
	}
	if t.rotate {
		t.value = e.Gateway.NewCredential()
		return t, nil
	}
	read, err := readToken(ctx, e.Kube, cr)
	if read.problem == nil {
		read.state = t.state
	}
	return read, err
}

// readToken reads the token from the API server. A missing, unusable or leaked token is a problem in the
// result and no error, so that it cannot block a revocation.
func readToken(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) (token, error) {
	t, err := readAnyToken(ctx, kube, cr)
	if slices.ContainsFunc(cr.Status.Leaks, t.is) {
		return token{state: tokenMissing, problem: leakProblem(cr)}, nil
	}
	return t, err
}

// readAnyToken also returns a leaked token.
func readAnyToken(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) (token, error) {
	name, key := tokenSource(cr)
	missing := func(p *rules.Problem) (token, error) { return token{state: tokenMissing, problem: p}, nil }
	const reason = v1alpha1.ReasonTokenSecretMissing

	s := &corev1.Secret{}
	err := kube.Get(ctx, types.NamespacedName{Namespace: cr.GetNamespace(), Name: name}, s)
	raw, ok := s.Data[key]
	switch {
	case kerrors.IsNotFound(err):
		return missing(rules.Problemf(reason, "Secret %q, which should hold the token under key %q, does not exist in namespace %q; create the Secret", name, key, cr.GetNamespace()))
	case err != nil && ctx.Err() != nil:
		return token{}, errors.Wrapf(err, "cannot read Secret %q", name)
	case err != nil:
		return token{state: tokenMissing, unreadable: true, problem: rules.Problemf(reason, "Secret %q in namespace %q cannot be read: %v", name, cr.GetNamespace(), err)}, nil
	case !ok:
		return missing(rules.Problemf(reason, "Secret %q in namespace %q has no key %q, which should hold the token; add the key, or name another key in spec.forProvider.subscriptionTokenSecretRef.key", name, cr.GetNamespace(), key))
	case generatesToken(cr) && !isConnectionSecretOf(s, cr):
		// Another resource's token must not be sent.
		return missing(foreignSecret(cr, name))
	}
	value, err := savedtext.Token(string(raw))
	switch {
	case errors.Is(err, savedtext.ErrBlank):
		return missing(rules.Problemf(reason, "key %q of Secret %q in namespace %q is blank; put the token there", key, name, cr.GetNamespace()))
	case err != nil:
		return missing(rules.Problemf(reason, "key %q of Secret %q in namespace %q holds no usable token: %v", key, name, cr.GetNamespace(), err))
	}
	return token{value: gateway.Secret(value), issuedAt: issuedAtOf(s), uncleaned: gateway.Secret(strings.TrimSpace(string(raw))), version: versionOf(s, key)}, nil
}

// issuedAtOf returns the time that a connection Secret gives for its token, or zero.
func issuedAtOf(s *corev1.Secret) time.Time {
	t, _ := time.Parse(time.RFC3339Nano, s.GetAnnotations()[v1alpha1.AnnotationTokenIssuedAt])
	return t
}

// cachedVersion returns the version of a Secret in the metadata cache, or nil.
func (e *external) cachedVersion(ctx context.Context, cr *v1alpha1.Subscription, name, key string) (*v1alpha1.TokenVersion, error) {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	if err := e.Cache.Get(ctx, types.NamespacedName{Namespace: cr.GetNamespace(), Name: name}, m); err != nil {
		return nil, errors.Wrapf(client.IgnoreNotFound(err), "cannot read the metadata of Secret %q", name)
	}
	return versionOf(m, key), nil
}

func versionOf(secret metav1.Object, key string) *v1alpha1.TokenVersion {
	return &v1alpha1.TokenVersion{UID: string(secret.GetUID()), Key: key, ResourceVersion: secret.GetResourceVersion()}
}

func sameVersion(a, b *v1alpha1.TokenVersion) bool { return a != nil && b != nil && *a == *b }
