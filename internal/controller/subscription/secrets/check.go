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
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// The spec's token needs a verdict before it is sent or published in two cases: after a takeover, which has no proof
// of the token, and for a restored Secret, which may have a withdrawn token.

// Unproven returns the token of a subscription that was taken over without proof of that token, or nil.
// Without a check, the resource could be Ready and publish a token that the gateway never got.
func (k *Keeper) Unproven(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (*token.Token, error) {
	state := k.CR.Status.Replacement
	allowed := k.Gateway.Exclusive() && k.MayAsk()
	known := k.Ledger.hasMAC() || k.LastApplied(in, live) != nil
	// The new subscription of a replacement would cause the 409 itself.
	replacing := kubestore.PendingReplacement(in) != nil || state != nil && token.Unpublished(state.Phase)
	revocationFirst := in.Desired.Revokes() && (live.Status != in.Desired.Status || state != nil)
	if !allowed || known || replacing || revocationFirst {
		return nil, nil
	}
	t, err := k.Observe(ctx, in, live, false)
	if err != nil || t.Value == "" || k.isAbsentInStatus(t) {
		return nil, err
	}
	if ignored := k.CR.Status.AtProvider.IgnoredUpdate; ignored != nil && token.SameVersion(ignored.Token, t.Version) {
		return nil, nil
	}
	t.MayBeWithdrawn = spec.GeneratesToken(k.CR) && !t.IssuedAt.After(verdict.LastChange(live, k.Gateway.UpdatesOnlyStatus()))
	return &t, nil
}

// MayDoubt reports whether Doubted needs the second subscription.
func (k *Keeper) MayDoubt() bool { return k.sendsGenerated() && !k.Ledger.isTrusted() }

// sendsGenerated reports whether an update can replace the gateway's token by the generated token in the Secret.
func (k *Keeper) sendsGenerated() bool {
	return k.Gateway.UpdatesToken() && spec.GeneratesToken(k.CR) && k.Policies.ShouldUpdate()
}

// Doubted returns a generated token that a later token may have replaced, or nil. After a restore, the
// connection Secret can be older than the gateway, and an update would bring back a leaked token and end its
// replacement.
func (k *Keeper) Doubted(ctx context.Context, in spec.Inputs, seen Seen) (*token.Token, error) {
	if !k.sendsGenerated() {
		return nil, nil
	}
	t, err := k.Observe(ctx, in, seen.Owned, false)
	if err != nil || t.Rotate {
		return nil, err
	}
	applied := t.State == token.Applied
	f := doubtFacts{Trusted: k.Ledger.isTrusted(), History: seen.History}
	if applied && f.History == verdict.Unrecorded {
		f.History = verdict.Untouched // LastApplied has compared updatedAt with the create.
	}
	// The usual case, also after a restart, needs no read of the Secret.
	if applied && (f.Trusted || f.History == verdict.Untouched && seen.Second == nil) {
		k.Ledger.Verified()
		return nil, nil
	}
	if t, err = k.Load(ctx, t); err != nil || t.Value == "" {
		return nil, err
	}
	at, holder := k.CR.Status.AtProvider, seen.Owned
	f.Restored = !applied && (at.Token == nil || at.Token.UID != t.Version.UID)
	f.OlderThanStatus = OlderThanStatus(k.CR, t.IssuedAt)
	if state := k.CR.Status.Replacement; state != nil && token.PublishedInSecond(state.Phase) && seen.Second != nil {
		// The second subscription has the published token, and its ID is new in each overlap.
		holder = seen.Second
		f.History = verdict.HistoryOf(holder.CreatedAt, holder, false)
		f.Restored = f.Restored && (t.SecondID != holder.ID || f.History != verdict.Untouched)
	}
	f.IssuedSince = t.IssuedAt.After(verdict.LastChange(holder, false))
	if t.MayBeWithdrawn = decideDoubt(f); t.MayBeWithdrawn {
		return &t, nil
	}
	k.Ledger.Verified()
	return nil, nil
}

// OlderThanStatus reports whether status knows of a generated token that was issued after the time in a
// connection Secret.
func OlderThanStatus(cr *v1alpha1.Subscription, inSecret time.Time) bool {
	inStatus := cr.Status.AtProvider.TokenIssuedAt
	return inStatus != nil && !inSecret.IsZero() && inSecret.Before(inStatus.Time)
}

// HoldBack returns the problem that keeps a token from Doubted from being sent until there is a verdict.
func (k *Keeper) HoldBack(ctx context.Context) *rules.Problem {
	name, _ := spec.TokenSource(k.CR)
	if k.MayAsk() {
		scheduling.ReconcileAt(ctx, k.Now().Add(time.Second))
		return rules.Problemf(v1alpha1.ReasonReplacing, "the provider asks the gateway whether the token in Secret %q is still current", name)
	}
	return rules.Problemf(v1alpha1.ReasonRefused, "the token in Secret %q is not sent, because the gateway may have a later token, as after a restore; "+
		"add Create to spec.managementPolicies to have the token checked, or change the annotation %s to get a new token", name, v1alpha1.AnnotationRotateToken)
}

// Check acts on the verdict on a token from Unproven or Doubted, and returns that verdict.
func (k *Keeper) Check(ctx context.Context, t token.Token, owned *gateway.Subscription) (verdict.Verdict, error) {
	v := k.OursHave(t.Value)
	if v == verdict.Has && k.Gateway.UpdatesOnlyStatus() {
		// A legacy gateway never changes a subscription's token. If one is published already, another subscription has
		// probably caused the 409, and its token must not replace the one that works.
		if other, err := k.publishesAnother(ctx, t, owned); other || err != nil {
			return verdict.Unknown, err
		}
	}
	switch {
	case v == verdict.Has:
		k.Ledger.Accepted(t.Value, t.Version)
	case v == verdict.Lacks && t.MayBeWithdrawn:
		// The Secret is from before a rotation, and a withdrawn token must not be sent again. The
		// current token counts as lost.
		k.memory.withdrawn = true
		return v, k.unpublishStale(ctx)
	}
	return v, nil
}

// publishesAnother reports whether the connection Secret has another token for a subscription, which the gateway may have.
func (k *Keeper) publishesAnother(ctx context.Context, t token.Token, s *gateway.Subscription) (bool, error) {
	data, err := k.readCopies(ctx)
	published := gateway.Secret(data[kubestore.KeyToken])
	differs := published != "" && published != t.Value && published != t.Uncleaned
	return differs && string(data[kubestore.KeySubscriptionID]) == s.ID && k.OursHave(published) != verdict.Lacks, err
}

// CheckPublished returns a problem if the connection Secret has another token than the spec, and the provider
// cannot compare the spec's token with the applied one. After a restore or a restart, the user has changed the token.
// After an adoption, the published token is probably a former subscription's. It is not removed, because a legacy
// gateway cannot prove that.
func (k *Keeper) CheckPublished(ctx context.Context, in spec.Inputs, live *gateway.Subscription, t token.Token) (*rules.Problem, error) {
	if !k.Gateway.UpdatesOnlyStatus() || t.State != token.Unknown || live.Status != gateway.SubscriptionActive {
		return nil, nil
	}
	if published, err := k.readCopy(ctx); published == "" || published == t.Value || published == t.Uncleaned {
		return nil, err
	}
	source, _ := spec.TokenSource(k.CR)
	if k.LastApplied(in, live) != nil && !replaceable.OnRequest(k.CR) {
		return rules.Problemf(v1alpha1.ReasonLegacyGateway, "Secret %q has a new token, and this legacy gateway cannot change the token of a subscription; "+
			"%s, or restore the earlier token, which stays valid, from connection Secret %q", source, AdviseReplacement(k.CR, in), connectionsecret.Name(k.CR)), nil
	}
	advice := fmt.Sprintf("put a new token into Secret %q", source)
	if !replaceable.OnRequest(k.CR) {
		advice = replaceable.Advice(k.CR) + ", and " + advice
	} else if k.IsPresumed() {
		advice += ", which ends the callers' token, or, if that Secret now has the customer's own token, " + AdviseConfirmation
	}
	return rules.Problemf(v1alpha1.ReasonLegacyGateway, "connection Secret %q has another token than Secret %q, and this legacy gateway cannot show which token subscription %q has; %s",
		connectionsecret.Name(k.CR), source, live.ID, advice), nil
}

// readCopy returns the copy of a user's token that the connection Secret has, or "".
func (k *Keeper) readCopy(ctx context.Context) (gateway.Secret, error) {
	data, err := k.readCopies(ctx)
	return gateway.Secret(data[kubestore.KeyToken]), err
}

// readCopies returns the data of the connection Secret, or nil unless the token is a user's.
func (k *Keeper) readCopies(ctx context.Context) (map[string][]byte, error) {
	if spec.GeneratesToken(k.CR) || connectionsecret.Name(k.CR) == "" {
		return nil, nil
	}
	s, err := connectionsecret.Read(ctx, k.Kube, k.CR)
	if s == nil || !kubestore.IsConnectionSecretOf(s, k.CR) {
		return nil, err
	}
	return s.Data, nil
}

// CheckAgain has the token checked again after a second or unowned subscription is gone, because that subscription
// may have caused the check's 409. A token that this resource's create sent needs no check.
func (k *Keeper) CheckAgain() {
	if k.Gateway.Exclusive() && !k.Ledger.SentByProvider() {
		k.Ledger.Unknown()
	}
}
