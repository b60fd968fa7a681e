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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A legacy gateway takes a new token only with a new subscription. Without spec.replacementPolicy, the provider
// replaces a subscription only if it has created that subscription, and a user has asked for a rotation. Callers of any
// other subscription may not read the connection Secret, and a lost or overwritten Secret is usually an accident.

// MayRotate reports whether a requested rotation replaces the subscription on a legacy gateway.
func MayRotate(cr *v1alpha1.Subscription) bool {
	return spec.Replaceable(cr) || cr.Spec.ReplacementPolicy == "" && createdByProvider(cr)
}

// createdByProvider reports whether this resource or its predecessor has created the subscription. It asks status and
// the annotations, because a restore loses the former and kubectl replace the latter.
func createdByProvider(cr *v1alpha1.Subscription) bool {
	if cr.Status.AtProvider.Origin == v1alpha1.OriginCreated {
		return true
	}
	if !(Ledger{cr: cr}).SentByProvider() {
		return false
	}
	b, err := kubestore.LoadBaseline(cr)
	return err == nil && !kubestore.Imported(b)
}

// MayReplace reports whether a new token in the spec may replace the subscription on a legacy gateway.
func (k *Keeper) MayReplace(ctx context.Context, in spec.Inputs, live *gateway.Subscription) bool {
	switch {
	case spec.Replaceable(k.CR):
		return true
	case spec.GeneratesToken(k.CR):
		return asksForGenerated(k.CR, in) && MayRotate(k.CR)
	}
	return k.mayBeEdited(ctx, in, live) && MayRotate(k.CR)
}

func asksForGenerated(cr *v1alpha1.Subscription, in spec.Inputs) bool {
	return RotationRequested(cr) || in.RotationDue
}

// mayBeEdited reports whether a user's Secret may have a new token. It reads only the cache, so that an idle poll
// and a new label cost no request.
func (k *Keeper) mayBeEdited(ctx context.Context, in spec.Inputs, live *gateway.Subscription) bool {
	at, cached := k.CR.Status.AtProvider, k.cachedSource(ctx)
	if at.IgnoredUpdate != nil && at.IgnoredUpdate.Token != nil {
		// The token was edited under the policy Never.
		return true
	}
	foundUnchanged := at.SeenToken != nil && at.SeenToken.TokenVersion == *cached && at.SeenToken.Check == ""
	return !foundUnchanged && !token.SameVersion(k.LastApplied(in, live), cached)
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

// AdviseReplacement says how to have a new token applied on a legacy gateway.
func AdviseReplacement(cr *v1alpha1.Subscription, in spec.Inputs) string {
	const overlap = " to have the subscription replaced, and set spec.rotation.overlap to the time that callers need to switch (without an overlap, the old token ends within seconds)"
	const request = "give the annotation rotate-token a new value"
	switch requested := !spec.GeneratesToken(cr) || asksForGenerated(cr, in); {
	case requested || !createdByProvider(cr):
		return AllowRotation(cr) + overlap
	case MayRotate(cr):
		return request + overlap
	}
	return AllowRotation(cr) + " and " + request + overlap
}

// AllowRotation says which edit of spec.replacementPolicy makes MayRotate true.
func AllowRotation(cr *v1alpha1.Subscription) string {
	if cr.Spec.ReplacementPolicy != v1alpha1.ReplaceNever || !createdByProvider(cr) {
		return "set spec.replacementPolicy to ZeroDowntime"
	}
	// Earlier releases stored Never as a default. No manifest has that value, so applying a manifest cannot remove it.
	return fmt.Sprintf(`remove replacementPolicy: Never from the spec (if no manifest has it: kubectl patch gwsub %s -n %s --type merge -p '{"spec":{"replacementPolicy":null}}')`, cr.Name, cr.Namespace)
}
