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
	"fmt"
	"maps"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// This file has every write of a token to the connection Secret. "After a crash" below means a crash right
// after that write.
//
//	PublishBeforeCreate   in Observe, before the gateway has the token; only a generated token
//	PublishAfterUpdate    in Update, right after the gateway has swapped the token
//	PublishReplacement    in Update, once the router accepts the old and the new token
//	PublishApplied        whenever the Secret lacks a user's token that the gateway has
//	unpublishStale        in Update, when a restored token turns out to be withdrawn

// PublishBeforeCreate returns the token that a create sends. It publishes a generated token first, so that
// the token cannot be lost once the gateway has it. An unwritable connection Secret stops the create.
//
// After a crash, the next reconcile reads the token from the Secret, and creates the subscription with it.
// Until then the resource is not Ready.
func (k *Keeper) PublishBeforeCreate(ctx context.Context, in spec.Inputs, keepToken bool) (token.Token, error) {
	if p := connectionsecret.CheckName(k.CR); p != nil {
		return token.Token{}, p
	}
	t, err := k.Observe(ctx, in, nil, keepToken)
	switch {
	case err != nil:
		return token.Token{}, err
	case t.Problem != nil:
		return token.Token{}, t.Problem
	case t.Foreign:
		// Do not leave this refusal to the write, which reads the Secret again. A renamed Subscription may have
		// passed the Secret on by then, and a new token would overwrite the token that consumers have.
		return token.Token{}, kubestore.ForeignSecret(k.CR, connectionsecret.Name(k.CR))
	case t.State == token.Unmanaged:
		return token.Token{}, rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "a subscription needs a token; name a Secret in spec.forProvider.subscriptionTokenSecretRef, or set spec.writeConnectionSecretToRef to have a token generated")
	case k.CR.GetWriteConnectionSecretToReference() == nil:
		return t, nil
	}
	details := k.details(in.Desired.APIID, "")
	if t.Rotate {
		t.Value = k.Gateway.NewCredential()
		details[kubestore.KeyToken] = []byte(t.Value.Reveal())
	}
	write := k.records.StoreSecret
	if t.Rotate && t.NoSecret {
		// Do not read the Secret again. If it has appeared meanwhile, the API server refuses this write, and the
		// next reconcile uses that Secret's token.
		write = k.records.CreateSecret
	}
	issuedAt := t.Issued(k.Now())
	_, after, err := write(ctx, details, issuedAt)
	if err != nil {
		return token.Token{}, err
	}
	k.noteIssued(issuedAt)
	if spec.GeneratesToken(k.CR) {
		t.Version = after
	}
	if t.Rotate && RotationRequested(k.CR) {
		// The next create sends this token, so no further token is to be generated.
		k.CR.Status.AtProvider.HandledRotation = k.CR.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	}
	t.Rotate = false
	return t, nil
}

// PublishAfterUpdate publishes a token that the gateway has just accepted in place of the old token.
//
// After a crash that follows the write, status still names the old version of the Secret. The next reconcile
// sends the Secret's token again, or rotates once more if rotate-token asked for this token. A crash
// before the write loses a generated token: callers are refused until the next reconcile generates another.
func (k *Keeper) PublishAfterUpdate(ctx context.Context, b *record.Baseline, t token.Token) error {
	k.Found.Token, k.Found.TokenDoubt = &spec.TokenFinding{State: token.Applied}, ""
	if t.State == token.Changed {
		k.Options.Metrics.Rotated()
		k.Recorder.Event(k.CR, event.Normal("TokenRotated", "The gateway accepts the new token and no longer the old token"))
	}
	if !spec.GeneratesToken(k.CR) {
		k.Ledger.Accepted(t.Value, t.Version)
	}
	if k.CR.GetWriteConnectionSecretToReference() == nil {
		return nil
	}
	var version *v1alpha1.TokenVersion
	err := kubestore.Insist(ctx, func() (err error) {
		version, err = k.publishUpdated(ctx, b, t)
		return err
	})
	switch {
	case errors.Is(err, kubestore.ErrTokenGone):
		// The Secret's event starts the reconcile that replaces the token.
		k.Ledger.Accepted(t.Value, t.Version)
		k.Found.Unready = err.Error() + ", so the provider replaces the token"
		return nil
	case !spec.GeneratesToken(k.CR) && err != nil && t.State != token.Applied:
		k.Found.Unready = "the gateway has the spec's token, but that token could not be written to the connection Secret; see the condition Synced"
	case !spec.GeneratesToken(k.CR):
	case err != nil:
		const why = "the gateway accepted a generated token that could not be written to the connection Secret; another token is generated once the Secret is writable"
		k.Found.Unready, k.Found.TokenDoubt = why, why
		// The write may have succeeded. Remember the token, so that the next reconcile does not take it for a new token.
		k.Ledger.Learnt(t.Value)
	default:
		// A generated token counts only once it is published. Until then each retry generates anew.
		k.Ledger.Accepted(t.Value, version)
		k.CR.Status.AtProvider.HandledRotation = k.CR.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	}
	return err
}

func (k *Keeper) publishUpdated(ctx context.Context, b *record.Baseline, t token.Token) (*v1alpha1.TokenVersion, error) {
	if spec.GeneratesToken(k.CR) && !t.Rotate {
		return k.records.RewriteSecret(ctx, k.detailsWithToken(b, t), t)
	}
	// A user's token gets a time too, because Inherit needs to know that it is not the create's token.
	_, version, err := k.publish(ctx, k.detailsWithToken(b, t), k.Now())
	return version, err
}

// PublishReplacement publishes the token of a replacement, once the router has had time to learn it. It returns
// the version of the token's Secret.
//
// This write commits the replacement. After a crash, both tokens work and status still calls the new token
// unpublished. The next reconcile recognises the token by issuedAt, and finishes the step. A crash before the
// write loses a generated token that no caller has, and the replacement starts again.
func (k *Keeper) PublishReplacement(ctx context.Context, apiID, id string, t token.Token, issuedAt time.Time) (*v1alpha1.TokenVersion, error) {
	if k.CR.GetWriteConnectionSecretToReference() == nil {
		return t.Version, nil
	}
	details := k.details(apiID, id)
	details[kubestore.KeyToken] = []byte(t.Value.Reveal())
	if t.Rotate {
		previous, err := k.readUsable(ctx, k.CR.Status.AtProvider.Token)
		if err != nil {
			return nil, err
		}
		// A user may have put a token into the Secret that the gateway has never got.
		neverSent := k.Ledger.hasMAC() && !k.Ledger.matches(previous.Value) && !token.SameVersion(k.CR.Status.AtProvider.Token, previous.Version)
		if details[kubestore.KeyPreviousToken] = nil; spec.Overlaps(k.CR) && !neverSent {
			details[kubestore.KeyPreviousToken] = []byte(previous.Value.Reveal())
		}
	} else if k.CR.Status.Replacement.Token != nil {
		// The new token is a user's. The Secret's previous token is that of an earlier overlap, which has ended.
		if details[kubestore.KeyPreviousToken] = nil; spec.GeneratesToken(k.CR) {
			// The user has put the token into the connection Secret, and may have put another there since.
			return k.records.RewriteSecret(ctx, details, t)
		}
	}
	_, after, err := k.publish(ctx, details, issuedAt)
	if spec.GeneratesToken(k.CR) {
		return after, err
	}
	return t.Version, err
}

// ChecksumBefore returns the checksum of the user's token that t is about to replace, or "" if that token is unknown.
func (k *Keeper) ChecksumBefore(ctx context.Context, t token.Token) string {
	checksum := k.Ledger.checksum()
	if checksum == "" && connectionsecret.Name(k.CR) != "" {
		// After a restart, only the connection Secret has the token. A failed read must not hold up the rotation.
		if s, _ := connectionsecret.Read(ctx, k.Kube, k.CR); s != nil && kubestore.IsConnectionSecretOf(s, k.CR) {
			checksum = translate.Checksum(gateway.Secret(s.Data[kubestore.KeyToken]))
		}
	}
	// A presumed token may be a stranger's. A crash after the publication leaves the new token in the Secret.
	if spec.GeneratesToken(k.CR) || k.IsPresumed() || checksum == translate.Checksum(t.Value) {
		return ""
	}
	return checksum
}

// PublishApplied keeps the connection Secret of an owned subscription up to date. It copies a user's token
// only once the gateway has that token, and never changes a generated token. It reads nothing while the cache
// shows the Secret as it was left. It returns the token's version, which the write changes for a generated token.
//
// After a crash, callers have the right token. At worst the next reconcile sends that token once more.
func (k *Keeper) PublishApplied(ctx context.Context, b *record.Baseline, t token.Token) (*v1alpha1.TokenVersion, error) {
	if k.CR.GetWriteConnectionSecretToReference() == nil {
		return t.Version, nil
	}
	overlapping := k.CR.Status.Replacement != nil
	invocation := k.records.Invocation(ctx, b.Fields[spec.FieldAPIID])
	state := func(source, secret *v1alpha1.TokenVersion) string {
		return fmt.Sprintf("%q %q %v %q %v %v %q %v %v %t %q", b.Fields[spec.FieldAPIID], b.ID, kubestore.CreatedAt(k.CR).Unix(), k.Gateway.InvocationURL(), k.CR.Spec.Invocation, invocation, connectionsecret.Metadata(k.CR), source, secret, overlapping, k.CR.Status.APIAddress)
	}
	cached, err := k.records.CachedVersion(ctx, connectionsecret.Name(k.CR), kubestore.KeyToken)
	if err != nil {
		return nil, err
	}
	if cached == nil && k.DeletionWaits {
		// The garbage collector has taken the Secret, and would take a new Secret too.
		return t.Version, nil
	}
	if cached != nil && k.memory.secretState == state(t.Version, cached) {
		// Set status.connectionSecretName again, in case the last write of status failed.
		kubestore.ReportSecretWritten(k.CR)
		return t.Version, nil
	}

	details, generated := k.details(b.Fields[spec.FieldAPIID], b.ID), spec.GeneratesToken(k.CR)
	staysUnchecked := t.State == token.Unknown && !k.Policies.ShouldUpdate()
	if (t.State == token.Changed && !t.Rotate || staysUnchecked) && cached != nil {
		// After a takeover or a restore, the Secret's token may be another subscription's. If the Secret named this
		// ID, a rebuild would take its token as applied.
		delete(details, kubestore.KeySubscriptionID)
	}
	if !overlapping {
		details[kubestore.KeyPreviousToken] = nil
	}
	if t.State == token.Applied && !generated {
		read, err := k.Load(ctx, t)
		if err == nil && token.SameVersion(read.Version, t.Version) {
			details[kubestore.KeyToken], err = k.tokenToPublish(ctx, read)
		}
		if err != nil {
			return nil, err
		}
	}
	before, after, err := k.publish(ctx, details, time.Time{})
	if err != nil {
		return nil, err
	}
	if generated && token.SameVersion(before, t.Version) {
		// Only the keys beside the token changed.
		t.Version = after
	}
	if _, hasToken := details[kubestore.KeyToken]; hasToken || t.State == token.Unmanaged || generated && t.State == token.Applied {
		// Skip later reads only if no token is left to publish.
		k.memory.secretState = state(t.Version, after)
	}
	return t.Version, nil
}

// unpublishStale removes a token that a rotation has withdrawn from a restored connection Secret.
//
// A crash makes no difference: the next reconcile finds no token and generates a new token.
func (k *Keeper) unpublishStale(ctx context.Context) error {
	_, _, err := k.publish(ctx, map[string][]byte{kubestore.KeyToken: nil, kubestore.KeyPreviousToken: nil}, time.Time{})
	return err
}

// publish writes the connection Secret.
func (k *Keeper) publish(ctx context.Context, details map[string][]byte, issuedAt time.Time) (before, after *v1alpha1.TokenVersion, err error) {
	if before, after, err = k.records.StoreSecret(ctx, details, issuedAt); err == nil {
		k.noteIssued(issuedAt)
	}
	return before, after, err
}

// noteIssued starts the next period of the schedule, if a newly generated token was published.
func (k *Keeper) noteIssued(issuedAt time.Time) {
	if !issuedAt.IsZero() && spec.GeneratesToken(k.CR) {
		k.CR.Status.AtProvider.TokenIssuedAt = conditions.Seconds(issuedAt)
		k.memory.issuedAt = issuedAt
		k.memory.turn.Drop()
	}
}

// tokenToPublish returns the bytes of an applied token for the connection Secret. Earlier releases sent a token with
// its byte order mark. If that form is published, it stays, because the gateway accepts no other.
func (k *Keeper) tokenToPublish(ctx context.Context, t token.Token) ([]byte, error) {
	if sentByThisProcess := k.Ledger.hasMAC(); sentByThisProcess || t.Uncleaned == t.Value {
		return []byte(t.Value.Reveal()), nil
	}
	s, name := &corev1.Secret{}, connectionsecret.Name(k.CR)
	if err := k.Kube.Get(ctx, types.NamespacedName{Namespace: k.CR.GetNamespace(), Name: name}, s); client.IgnoreNotFound(err) != nil {
		return nil, errors.Wrapf(err, "cannot read connection Secret %q", name)
	}
	if published := s.Data[kubestore.KeyToken]; gateway.Secret(published) == t.Uncleaned {
		return published, nil
	}
	return []byte(t.Value.Reveal()), nil
}

// details returns the content of a connection Secret, without the token.
func (k *Keeper) details(apiID, id string) map[string][]byte {
	d := map[string][]byte{kubestore.KeySubscriptionID: []byte(id), kubestore.KeyAPIID: []byte(apiID), kubestore.KeyURL: []byte(k.Gateway.InvocationURL())}
	maps.DeleteFunc(d, func(_ string, v []byte) bool { return len(v) == 0 })
	return d
}

func (k *Keeper) detailsWithToken(b *record.Baseline, t token.Token) map[string][]byte {
	d := k.details(b.Fields[spec.FieldAPIID], b.ID)
	d[kubestore.KeyToken] = []byte(t.Value.Reveal())
	return d
}
