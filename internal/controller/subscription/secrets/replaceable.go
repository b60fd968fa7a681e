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
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// MayReplace reports whether a new token in the spec may replace the subscription on a legacy gateway. Without
// spec.replacementPolicy that takes a request, because a lost or overwritten connection Secret is usually an accident.
func (k *Keeper) MayReplace(ctx context.Context, in spec.Inputs, live *gateway.Subscription) bool {
	switch {
	case replaceable.Always(k.CR):
		return true
	case k.Ledger.IsUnconfirmed() && k.cachedSource(ctx).UID == k.CR.Status.AtProvider.Token.UID:
		// If the gateway lacks this Secret's token, it has lost a rotation that was requested.
		return replaceable.OnRequest(k.CR)
	case spec.GeneratesToken(k.CR):
		return asksForGenerated(k.CR, in) && replaceable.OnRequest(k.CR)
	}
	return k.mayBeEdited(ctx, in, live) && replaceable.OnRequest(k.CR)
}

func asksForGenerated(cr *v1alpha1.Subscription, in spec.Inputs) bool {
	return RotationRequested(cr) || in.RotationDue
}

// mayBeEdited reports whether a user's Secret may have a new token. It reads only the cache, so that an idle poll
// and a new label cost no request.
func (k *Keeper) mayBeEdited(ctx context.Context, in spec.Inputs, live *gateway.Subscription) bool {
	if at := k.CR.Status.AtProvider; at.IgnoredUpdate != nil && at.IgnoredUpdate.Token != nil {
		// The token was edited under the policy Never.
		return true
	}
	return !k.IsUnedited(ctx) && !token.SameVersion(k.LastApplied(in, live), k.cachedSource(ctx))
}

// IsUnedited reports whether a user's Secret has the version that the provider saw at the import, or has checked since.
func (k *Keeper) IsUnedited(ctx context.Context) bool {
	seen := k.CR.Status.AtProvider.SeenToken
	return seen != nil && seen.Check == "" && seen.TokenVersion == *k.cachedSource(ctx)
}

// IsOverwritten reports whether the connection Secret is known to have another value than the generated token that
// the gateway has.
func (k *Keeper) IsOverwritten(ctx context.Context, in spec.Inputs, live *gateway.Subscription) bool {
	if !spec.GeneratesToken(k.CR) {
		return false
	}
	t, err := k.Observe(ctx, in, live, true)
	return err == nil && t.State == token.Changed && !t.Rotate
}

// WasPublished reports whether the connection Secret has a token that the gateway had, and has lost.
func (k *Keeper) WasPublished(ctx context.Context, t token.Token) bool {
	if !k.Ledger.IsUnconfirmed() || t.Rotate {
		return false
	}
	published, _ := k.readCopy(ctx) // The publication reports the error.
	return spec.GeneratesToken(k.CR) || published == t.Value
}

// AdviseReplacement says how to have a new token applied on a legacy gateway.
func AdviseReplacement(cr *v1alpha1.Subscription, in spec.Inputs) string {
	const overlap = " to have the subscription replaced, and set spec.rotation.overlap to the time that callers need to switch (without an overlap, the old token ends within seconds)"
	const request = "give the annotation rotate-token a new value"
	switch requested := !spec.GeneratesToken(cr) || asksForGenerated(cr, in); {
	case requested || !replaceable.CreatedByProvider(cr):
		return replaceable.Advice(cr) + overlap
	case replaceable.OnRequest(cr):
		return request + overlap
	}
	return replaceable.Advice(cr) + " and " + request + overlap
}
