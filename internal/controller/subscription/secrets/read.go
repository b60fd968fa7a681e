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

package secrets

import (
	"context"
	"crypto/hmac"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// Observe compares the spec's token with the last applied token, and reads the Secret only if
// its version differs. live is nil before a create.
func (k *Keeper) Observe(ctx context.Context, in spec.Inputs, live *gateway.Subscription, keepToken bool) (token.Token, error) {
	t, err := k.compare(ctx, in, live, keepToken)
	t.HoldsResumption = err == nil && in.Desired.Resumes(live) && k.isNew(ctx, in, t, k.LastApplied(in, live))
	return t, err
}

// isNew reports whether a user has asked for a token that is not applied yet.
func (k *Keeper) isNew(ctx context.Context, in spec.Inputs, t token.Token, last *v1alpha1.TokenVersion) bool {
	switch {
	case spec.GeneratesToken(k.CR):
		// Only a requested rotation counts. A lost token or a schedule does not mean that the old token must end.
		return (t.State == token.Changed || t.State == token.Missing) && RotationRequested(k.CR)
	case t.State == token.Changed:
		return true
	case t.State == token.Missing:
		// No record has the name of the last Secret, so one that is missing or unfilled may be a new one that is late.
		isLate := t.Problem != in.TokenInDoubt && t.Problem.Reason == v1alpha1.ReasonTokenSecretMissing
		return isLate && !token.SameVersion(last, k.cachedSource(ctx))
	case t.State == token.Unknown:
		published, _ := k.readCopy(ctx) // CheckPublished reports the error.
		return published != "" && published != t.Value
	}
	return false
}

func (k *Keeper) compare(ctx context.Context, in spec.Inputs, live *gateway.Subscription, keepToken bool) (token.Token, error) {
	name, key := spec.TokenSource(k.CR)
	if name == "" {
		return token.Token{State: token.Unmanaged}, nil
	}
	last := k.LastApplied(in, live)
	requested := spec.GeneratesToken(k.CR) && (RotationRequested(k.CR) || in.RotationDue) && !keepToken
	if in.TokenInDoubt != nil && !requested {
		return token.Token{State: token.Missing, Problem: in.TokenInDoubt}, nil
	}
	ignored := k.CR.Status.AtProvider.IgnoredUpdate != nil && k.CR.Status.AtProvider.IgnoredUpdate.Token != nil
	// A gateway that was wrongly taken for a legacy gateway may have applied the ignored token.
	unsure := ignored && !k.Gateway.UpdatesOnlyStatus()

	cached, err := k.records.CachedVersion(ctx, name, key)
	// ReadToken turns a denied read into a problem, which blocks no revocation.
	if err != nil && !secretaccess.IsDenied(err) {
		return token.Token{}, err
	}
	if live != nil && !requested && !unsure && !in.TokenLeaked && token.SameVersion(last, cached) {
		k.checkApplied(ctx, in, live, last)
		return token.Token{State: token.Applied, Version: last}, nil
	}

	applied := last
	if in.Baseline == nil {
		applied = nil // The version is that of a create which the gateway may have refused.
	}
	t, err := k.readUsable(ctx, applied)
	if err != nil {
		return token.Token{}, err
	}
	state, rotate := decideToken(tokenFacts{
		Deployed: live != nil, Generated: spec.GeneratesToken(k.CR), RotationRequested: requested,
		Missing:    t.Problem != nil,
		Unreadable: t.Unreadable,
		Known:      last != nil || k.memory.withdrawn || in.Baseline != nil && !kubestore.Imported(in.Baseline),
		Comparable: k.Ledger.hasMAC() && !unsure,
		Equal:      t.Problem == nil && k.Ledger.matches(t.Value),
		Ignored:    k.wasIgnored(t),
	})
	if rotate || state == token.Unmanaged {
		return k.holdWhileDeleting(token.Token{State: state, Rotate: rotate, Lost: rotate && isLost(t, requested, live != nil), NoSecret: t.NoSecret, Foreign: t.Foreign}), nil
	}
	if state == token.Unknown && k.isAbsent(t) {
		state = token.Changed
	}
	t.State = state
	t.SentBefore = ignored && state == token.Changed && hmac.Equal(k.memory.ignored, k.key.MAC(t.Value))
	return t, nil
}

// holdWhileDeleting keeps a lost token from being replaced while the resource's deletion waits.
func (k *Keeper) holdWhileDeleting(t token.Token) token.Token {
	state, retiring := k.CR.Status.Replacement, k.CR.Status.AtProvider.Retiring
	// On an in-place gateway, an overlap ends when the owned subscription gets another token. So a new token is
	// needed even now, or the old token would stay valid.
	endsOverlap := state != nil && token.PublishedInSecond(state.Phase) && (retiring == nil || !k.Now().Before(retiring.Until.Time))
	if !t.Lost || !k.DeletionWaits || endsOverlap {
		return t
	}
	return token.Token{State: token.Missing, Problem: connectionsecret.LostWhileDeleting(connectionsecret.Name(k.CR))}
}

// isLost reports whether a token is generated because no Secret has the token that callers use. read is the Secret's token.
func isLost(read token.Token, rotationRequested, deployed bool) bool {
	if read.Problem == nil || read.Problem.Reason == v1alpha1.ReasonCredentialLeaked {
		return false
	}
	// A requested rotation explains a new token only while a subscription has the old one, for an overlap.
	return !rotationRequested || !deployed
}

// ToSend reads or generates the token, and checks that a generated token can be published.
// ignored is true if the gateway is known to ignore the token.
func (k *Keeper) ToSend(ctx context.Context, b *record.Baseline, observed token.Token, ignored bool) (token.Token, error) {
	t, err := k.Load(ctx, observed)
	switch {
	case err != nil:
		return t, err
	case t.Problem != nil:
		return t, t.Problem
	case !t.Rotate:
		return t, nil
	}
	// A token that cannot be published must not replace the token that clients have.
	if err := k.records.CheckSecretWritable(ctx, k.detailsWithToken(b, t)); err != nil {
		return t, err
	}
	if t.Lost {
		outcome := "a new token replaces it"
		if ignored {
			outcome = "this legacy gateway cannot replace the token, so it stays valid until the subscription is replaced, revoked or deleted"
		}
		k.Recorder.Event(k.CR, event.Warning("TokenLost", errors.Errorf("connection Secret %q does not have the generated token, as after its deletion; %s", connectionsecret.Name(k.CR), outcome)))
	}
	return t, nil
}

// Load returns a token with its value, which it reads or generates if necessary.
func (k *Keeper) Load(ctx context.Context, t token.Token) (token.Token, error) {
	if t.Value != "" || t.State == token.Unmanaged || t.State == token.Missing {
		return t, nil
	}
	if t.Rotate {
		t.Value = k.Gateway.NewCredential()
		return t, nil
	}
	read, err := k.readUsable(ctx, t.Version)
	if read.Problem == nil {
		read.State = t.State
	}
	return read, err
}

// ReadToken reads the token from the API server. A missing, unusable or leaked token is a problem in the
// result and no error, so that it cannot block a revocation.
func ReadToken(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) (token.Token, error) {
	t, err := ReadAnyToken(ctx, kube, cr)
	if slices.ContainsFunc(cr.Status.Leaks, t.Is) {
		return token.Token{State: token.Missing, Problem: LeakProblem(cr)}, nil
	}
	return t, err
}

// ReadAnyToken also returns a leaked token.
func ReadAnyToken(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) (token.Token, error) {
	name, key := spec.TokenSource(cr)
	missing := func(p *rules.Problem) (token.Token, error) { return token.Token{State: token.Missing, Problem: p}, nil }
	const reason = v1alpha1.ReasonTokenSecretMissing

	s := &corev1.Secret{}
	err := kube.Get(ctx, types.NamespacedName{Namespace: cr.GetNamespace(), Name: name}, s)
	raw, ok := s.Data[key]
	switch {
	case kerrors.IsNotFound(err):
		p := rules.Problemf(reason, "Secret %q, which should hold the token under key %q, does not exist in namespace %q; create the Secret", name, key, cr.GetNamespace())
		return token.Token{State: token.Missing, NoSecret: true, Problem: p}, nil
	case secretaccess.IsDenied(err):
		return token.Token{State: token.Missing, Unreadable: true, Problem: rules.Denied(errors.Wrapf(err, "cannot read Secret %q", name))}, nil
	case err != nil && ctx.Err() != nil:
		return token.Token{}, errors.Wrapf(err, "cannot read Secret %q", name)
	case err != nil:
		return token.Token{State: token.Missing, Unreadable: true, Problem: rules.Problemf(reason, "Secret %q in namespace %q cannot be read: %v; if this lasts, check the API server and the provider's permissions", name, cr.GetNamespace(), err)}, nil
	case !ok:
		return missing(rules.Problemf(reason, "Secret %q in namespace %q has no key %q, which should hold the token; add the key, or name another key in spec.forProvider.subscriptionTokenSecretRef.key", name, cr.GetNamespace(), key))
	case spec.GeneratesToken(cr) && !kubestore.IsConnectionSecretOf(s, cr):
		// Another resource's token must not be sent.
		return token.Token{State: token.Missing, Foreign: true, Problem: kubestore.ForeignSecret(cr, name)}, nil
	}
	value, err := savedtext.Token(string(raw))
	switch {
	case errors.Is(err, savedtext.ErrBlank):
		return missing(rules.Problemf(reason, "key %q of Secret %q in namespace %q is blank; put the token there", key, name, cr.GetNamespace()))
	case err != nil:
		return unusable(cr, err), nil
	}
	return token.Token{
		Value: gateway.Secret(value), Uncleaned: gateway.Secret(strings.TrimSpace(string(raw))), Version: kubestore.VersionOf(s, key),
		IssuedAt: kubestore.IssuedAtOf(s), SecondID: s.Annotations[v1alpha1.AnnotationSecondSubscription],
	}, nil
}

func unusable(cr *v1alpha1.Subscription, why error) token.Token {
	name, key := spec.TokenSource(cr)
	p := rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "key %q of Secret %q in namespace %q holds no usable token: %v", key, name, cr.GetNamespace(), why)
	return token.Token{State: token.Missing, Problem: p}
}

// LeakProblem says that the token has leaked, and how it gets replaced.
func LeakProblem(cr *v1alpha1.Subscription) *rules.Problem {
	const reason = v1alpha1.ReasonCredentialLeaked
	switch name, _ := spec.TokenSource(cr); {
	case spec.GeneratesToken(cr):
		return rules.Problemf(reason, "the token has leaked, and is being replaced in Secret %q; if this lasts, see the events", name)
	case name == "":
		return rules.Problemf(reason, "the token has leaked, so the subscription stays suspended; name a Secret with another token in spec.forProvider.subscriptionTokenSecretRef, or set spec.writeConnectionSecretToRef to have one generated")
	default:
		return rules.Problemf(reason, "the token has leaked, and the provider never sends it again; put a new token into Secret %q", name)
	}
}
