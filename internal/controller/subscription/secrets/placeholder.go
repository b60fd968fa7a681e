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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// A placeholder that a tool has left in the token's Secret counts as a blank token. The exception is a placeholder
// that an earlier release has applied: callers may depend on it, so it stays, with a note.

func isPlaceholder(t token.Token) bool { return savedtext.IsPlaceholder(t.Value.Reveal()) }

// readUsable is ReadToken without new placeholders. applied is the version of the last applied token, or nil.
func (k *Keeper) readUsable(ctx context.Context, applied *v1alpha1.TokenVersion) (token.Token, error) {
	t, err := ReadToken(ctx, k.Kube, k.CR)
	if err != nil {
		return t, err
	}
	t = k.refuseNewPlaceholder(ctx, t, applied)
	k.memory.checked, k.memory.usesPlaceholder = t.Version, isPlaceholder(t)
	k.reportChecked()
	if isPlaceholder(t) && token.SameVersion(applied, t.Version) && t.Uncleaned == t.Value {
		// Without the MAC, the next edit of the Secret's labels would make the placeholder look new.
		k.Ledger.Learnt(t.Value)
	}
	return t, nil
}

func (k *Keeper) refuseNewPlaceholder(ctx context.Context, t token.Token, applied *v1alpha1.TokenVersion) token.Token {
	if !isPlaceholder(t) || k.isInUse(ctx, t, applied) {
		return t
	}
	return unusable(k.CR, savedtext.ErrPlaceholder)
}

// isInUse reports whether a record shows that the token was applied last.
func (k *Keeper) isInUse(ctx context.Context, t token.Token, applied *v1alpha1.TokenVersion) bool {
	source, _ := spec.TokenSource(k.CR)
	switch published := connectionsecret.Name(k.CR); {
	case token.SameVersion(applied, t.Version):
		return true
	case k.Ledger.hasMAC():
		return k.Ledger.matches(t.Value)
	case published == "", published == source:
		return false
	}
	// A user's token is published only once the gateway has it. A failed read must not block a revocation.
	s, _ := connectionsecret.Read(ctx, k.Kube, k.CR)
	return s != nil && kubestore.IsConnectionSecretOf(s, k.CR) && gateway.Secret(s.Data[kubestore.KeyToken]) == t.Value
}

// checkApplied looks for a placeholder in a user's Secret that has not changed since an earlier release applied it.
func (k *Keeper) checkApplied(ctx context.Context, in spec.Inputs, live *gateway.Subscription, applied *v1alpha1.TokenVersion) {
	revocationFirst := in.Desired.Revokes() && live.Status != in.Desired.Status
	switch {
	case token.SameVersion(k.memory.checked, applied):
		k.reportChecked() // The status from before a create is lost.
	case !k.CR.Status.TokenFilledIn && !spec.GeneratesToken(k.CR) && !revocationFirst:
		_, _ = k.readUsable(ctx, applied) // A failed read only delays the note.
	}
}

func (k *Keeper) reportChecked() {
	if k.memory.checked != nil {
		k.CR.Status.TokenFilledIn = !k.memory.usesPlaceholder && !spec.GeneratesToken(k.CR)
	}
}

// Note returns a warning if the user's token is a placeholder that is in use, or "".
func (k *Keeper) Note() string {
	if !k.memory.usesPlaceholder || k.CR.Spec.ForProvider.SubscriptionTokenSecretRef == nil {
		return ""
	}
	return savedtext.PlaceholderInUse(spec.TokenSource(k.CR))
}
