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
	"cmp"
	"context"
	"crypto/hmac"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// After an import or a restart, the provider has no MAC of the gateway's token. A new token in the Secret then looks
// like a new label on that Secret. An in-place gateway simply gets the token again. A legacy gateway would ignore that
// update, so each new version of the Secret gets a token check. status.atProvider.seenToken records the version and
// the result, so that no restart hides an edit or repeats a check.

// ObserveEdit keeps status.atProvider.seenToken up to date. It returns the spec's token if that needs a token check.
func (k *Keeper) ObserveEdit(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (*token.Token, error) {
	at, applied := &k.CR.Status.AtProvider, k.LastApplied(in, live)
	if !k.Gateway.UpdatesOnlyStatus() || k.Ledger.hasMAC() {
		// No check is needed. The record of an absent token stays for the next process.
		if at.SeenToken != nil && at.SeenToken.Check != v1alpha1.SeenTokenAbsent {
			at.SeenToken = nil
		}
		return nil, nil
	}
	cached := k.cachedSource(ctx)
	switch seen := at.SeenToken; {
	case token.SameVersion(applied, cached):
		at.SeenToken = nil
		return nil, nil
	case seen != nil && seen.TokenVersion == *cached && seen.Check != v1alpha1.SeenTokenPending:
		return nil, nil
	}

	t, err := k.Observe(ctx, in, live, false)
	switch {
	case err != nil || t.Unreadable || t.Rotate || t.State == token.Applied:
		return nil, err
	case t.Value == "":
		// With this record, a token that appears later counts as an edit, and not as the token of an import.
		next := &v1alpha1.SeenToken{TokenVersion: *cached}
		if at.SeenToken != nil && at.SeenToken.Check == v1alpha1.SeenTokenAbsent {
			next.Check = v1alpha1.SeenTokenAbsent // A deletion must still know that the Secret's last token was not the gateway's.
		}
		at.SeenToken = next
		return nil, nil
	}
	at.SeenToken = decideSeen(*t.Version, at.SeenToken, applied, at.IgnoredUpdate)
	if at.SeenToken.Check == v1alpha1.SeenTokenPending && k.needsEditCheck(ctx, t, live) {
		return &t, nil
	}
	return nil, nil
}

// NoteObserved records the first version of an observe-only resource's Secret. The import then checks a token that
// was edited meanwhile, where it would otherwise take that token for the gateway's.
func (k *Keeper) NoteObserved(ctx context.Context) {
	at := &k.CR.Status.AtProvider
	if at.SeenToken != nil || !k.Gateway.UpdatesOnlyStatus() || k.CR.Spec.ForProvider.SubscriptionTokenSecretRef == nil {
		return
	}
	if cached := k.cachedSource(ctx); cached.UID != "" {
		at.SeenToken = &v1alpha1.SeenToken{TokenVersion: *cached}
	}
}

// cachedSource returns the version of the token's Secret, which is empty if the cache has no such Secret.
func (k *Keeper) cachedSource(ctx context.Context) (version *v1alpha1.TokenVersion) {
	if name, key := spec.TokenSource(k.CR); name != "" {
		version, _ = k.records.CachedVersion(ctx, name, key) // Observe reports the error.
	}
	return cmp.Or(version, &v1alpha1.TokenVersion{})
}

// decideSeen returns the record for the version of a Secret that was just read.
func decideSeen(read v1alpha1.TokenVersion, seen *v1alpha1.SeenToken, applied *v1alpha1.TokenVersion, ignored *v1alpha1.IgnoredUpdate) *v1alpha1.SeenToken {
	recorded := applied
	switch {
	case seen != nil && seen.TokenVersion == read:
		return seen
	case seen != nil:
		recorded = &seen.TokenVersion
	case ignored != nil && ignored.Token != nil:
		recorded = ignored.Token
	}
	if recorded == nil || *recorded == read {
		// An import sends nothing, and a token that the gateway has ignored is reported already.
		return &v1alpha1.SeenToken{TokenVersion: read}
	}
	return &v1alpha1.SeenToken{TokenVersion: read, Check: v1alpha1.SeenTokenPending}
}

// needsEditCheck reports whether the gateway has to be asked about the token of an edited Secret. It records the
// result in status, once there is one.
func (k *Keeper) needsEditCheck(ctx context.Context, t token.Token, live *gateway.Subscription) bool {
	answer := k.memory.asked.answers[string(k.key.MAC(t.Value))].Answer
	switch v := k.OursHave(t.Value); {
	case v == verdict.Lacks:
		k.NoteAbsent(t)
	case v == verdict.Has && k.CR.Status.Replacement == nil && k.OwnedHas(ctx, t, live, answer) == Proven:
		k.EndEditCheck()
		k.Ledger.Accepted(t.Value, t.Version)
	case v == verdict.Has:
		k.EndEditCheck()
	case k.isRecalled(t):
		// This is a preview by diff, and the cluster's Secret has this token already. So the commit causes no check.
	case t.State == token.Unknown && !k.Ledger.IsUnconfirmed():
		// A published copy of the former token saves the request. If the copy differs, CheckPublished reports that
		// for an active subscription. It also reports a failed read.
		published, _ := k.readCopy(ctx)
		if published == t.Value || published == t.Uncleaned {
			k.endEditCheck()
			return false
		}
		return v == verdict.Ask && (published == "" || live.Status != gateway.SubscriptionActive)
	default:
		return v == verdict.Ask
	}
	return false
}

func (k *Keeper) isRecalled(t token.Token) bool {
	return hmac.Equal(k.memory.recalled, k.key.MAC(t.Value))
}

// wasIgnored reports whether a token that cannot be compared counts as the token that the gateway has ignored.
func (k *Keeper) wasIgnored(t token.Token) bool {
	ignored := k.CR.Status.AtProvider.IgnoredUpdate
	if ignored == nil || ignored.Token == nil {
		return false
	}
	// A later version of the Secret may have the earlier token again, which only a token check shows.
	getsCheck := k.Gateway.UpdatesOnlyStatus() && k.MayAsk() && !token.SameVersion(ignored.Token, t.Version) && !k.isRecalled(t)
	return !getsCheck
}

// EndEditCheck follows a 409 for the token of an edited Secret. Without proof the token stays unknown and
// unpublished, because another subscription to the API may have caused the 409.
func (k *Keeper) EndEditCheck() {
	// The old token of an overlap causes a 409 too, so the check is repeated after the overlap.
	if k.CR.Status.AtProvider.SeenToken != nil && k.CR.Status.Replacement == nil {
		k.endEditCheck()
	}
}

func (k *Keeper) endEditCheck() {
	at := &k.CR.Status.AtProvider
	at.SeenToken.Check = ""
	if at.IgnoredUpdate != nil {
		// The user has put the earlier token back.
		at.IgnoredUpdate.Token = nil
	}
}

// NoteAbsent records a token that the owned subscription lacks. If another subscription has that token, its 409 would
// look like that of an unchanged token after a restart.
func (k *Keeper) NoteAbsent(t token.Token) {
	if t.Version != nil {
		k.CR.Status.AtProvider.SeenToken = &v1alpha1.SeenToken{TokenVersion: *t.Version, Check: v1alpha1.SeenTokenAbsent}
	}
}

// isAbsent reports whether the owned subscription is known to lack a token.
func (k *Keeper) isAbsent(t token.Token) bool {
	return k.isAbsentInStatus(t) || k.OursHave(t.Value) == verdict.Lacks
}

func (k *Keeper) isAbsentInStatus(t token.Token) bool {
	seen := k.CR.Status.AtProvider.SeenToken
	return seen != nil && seen.Check == v1alpha1.SeenTokenAbsent && token.SameVersion(&seen.TokenVersion, t.Version)
}
