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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// AdviseConfirmation says how to show that a subscription has a token, which the message must have named before.
const AdviseConfirmation = "check that a call with that token passes, and that it fails once you set spec.forProvider.status to INACTIVE; undo that edit, " +
	"and set the annotation " + v1alpha1.AnnotationTokenBelongsTo + ` to status.atProvider.id, a slash, and the output of: printf %s "$TOKEN" | sha256sum | cut -c1-4`

// Unconfirmed is the problem of a change of plan, if the gateway has the token, but maybe for another subscription.
func (k *Keeper) Unconfirmed() *rules.Problem {
	name, _ := spec.TokenSource(k.CR)
	return rules.Problemf(v1alpha1.ReasonLegacyGateway, "the plan stays, because this legacy gateway cannot show that the token in Secret %q is not another customer's; %s; or restore the plan in the spec",
		name, AdviseConfirmation)
}

// NeedsConfirmation reports whether the records of a user's token may rest on a 409 that another subscription has caused.
func (k *Keeper) NeedsConfirmation() bool {
	return !spec.GeneratesToken(k.CR) && !k.Ledger.SentByProvider()
}

// IsConfirmed reports whether the user has confirmed that the owned subscription has a token. That overrules the
// provider's records, unless they show that the provider has sent another token itself.
func (k *Keeper) IsConfirmed(ctx context.Context, t token.Token, owned *record.Baseline) bool {
	// The annotation may stay in Git, so its checksum keeps it from confirming a token that is pasted later.
	confirmation := owned.ID + "/" + leak.Fingerprint(t.Value.Reveal())[:4]
	if k.CR.GetAnnotations()[v1alpha1.AnnotationTokenBelongsTo] != confirmation || k.CR.Status.Replacement != nil {
		return false
	}
	if k.NeedsConfirmation() {
		return true
	}
	published, err := k.readCopy(ctx)
	return err == nil && t.State != token.Changed && (published == "" || published == t.Value)
}

// IsCorrected reports whether a confirmed token takes the place of a token that was recorded only for its 409.
func (k *Keeper) IsCorrected(ctx context.Context, t token.Token, owned *record.Baseline) bool {
	return k.IsPresumed() && k.IsConfirmed(ctx, t, owned)
}

// RefusePasted returns a problem if the owned subscription must not be deleted for a change of plan, because a token
// that the gateway has may be another subscription's. Such a token would not bring the subscription back.
func (k *Keeper) RefusePasted(ctx context.Context, t token.Token, owned *record.Baseline) error {
	// kubectl replace drops the annotation that SentByProvider reads, and leaves status.
	sent := k.Ledger.SentByProvider() || k.CR.Status.AtProvider.Origin == v1alpha1.OriginCreated
	if spec.GeneratesToken(k.CR) || t.State == token.Applied && sent {
		return nil
	}
	t, err := k.Load(ctx, t)
	if err != nil {
		return err
	}
	others, err := k.readOtherTokens(ctx, owned)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(others, func(o otherToken) bool { return o.value == t.Value })
	switch {
	case i < 0 && k.IsConfirmed(ctx, t, owned):
		return nil
	case i < 0:
		return k.refuseIfOtherTokensUnknown(ctx, owned, others)
	case others[i].applied && others[i].sentByProvider && !k.Preview:
		// The token is surely the other subscription's, so it must not stay published.
		k.Ledger.Unknown()
		k.NoteAbsent(t)
		if err := k.unpublishStale(ctx); err != nil {
			return err
		}
	}
	// The other Subscription may be another tenant's, and is not named.
	return rules.Problemf(v1alpha1.ReasonConflict, "the plan stays, because another Subscription to the API has the same token in its Secret; give each Subscription its own customer's token")
}

// refuseIfOtherTokensUnknown returns a problem if the API has another subscription whose token no Secret has. The
// gateway answers alike for that token and the right one, so only a call to the router tells them apart.
func (k *Keeper) refuseIfOtherTokensUnknown(ctx context.Context, owned *record.Baseline, others []otherToken) error {
	known := map[string]bool{owned.ID: true}
	for _, o := range others {
		known[o.subscriptionID] = o.applied
	}
	listed, err := k.ListAPI(ctx, owned.Fields[spec.FieldAPIID])
	if slices.ContainsFunc(listed, func(s gateway.Subscription) bool { return !known[s.ID] }) {
		return k.Unconfirmed()
	}
	return err
}

// An otherToken is in the Secret of another Subscription to the resource's API.
type otherToken struct {
	subscriptionID string
	value          gateway.Secret
	// applied is true if the gateway has accepted or confirmed that version of the Secret.
	applied, sentByProvider bool
}

// readOtherTokens leaves out a Secret that it cannot read, whose token is thus unknown.
func (k *Keeper) readOtherTokens(ctx context.Context, owned *record.Baseline) (others []otherToken, err error) {
	all := &v1alpha1.SubscriptionList{}
	if err := k.Kube.List(ctx, all, client.UnsafeDisableDeepCopy); err != nil {
		return nil, errors.Wrap(err, "cannot list Subscriptions")
	}
	for i := range all.Items {
		o := &all.Items[i]
		at := o.Status.AtProvider
		if name, _ := spec.TokenSource(o); name == "" || !o.Status.Deployed || at.ID == owned.ID || translate.APINameInStatus(o) != owned.Fields[spec.FieldAPIID] || at.Endpoint != owned.Endpoint {
			continue
		}
		if read, err := ReadAnyToken(ctx, k.Kube, o); err == nil && read.Value != "" {
			others = append(others, otherToken{at.ID, read.Value, token.SameVersion(at.Token, read.Version), Ledger{cr: o}.SentByProvider()})
		}
	}
	return others, nil
}
