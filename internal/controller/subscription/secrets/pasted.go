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
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// RefusePasted returns an error if the owned subscription must not be deleted for a change of plan, because the token
// may be that of another subscription to the API. Such a token would not bring the subscription back.
// taken is the error of a token that the gateway has refused.
func (k *Keeper) RefusePasted(ctx context.Context, t token.Token, owned *record.Baseline, taken error) error {
	if spec.GeneratesToken(k.CR) || t.State == token.Applied && k.Ledger.SentByProvider() {
		return nil
	}
	others, err := k.readOthers(ctx, owned)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(others, func(o other) bool { return o.token.Value == t.Value })
	switch {
	case i < 0 && k.IsConfirmed(t, owned):
		return nil
	case i < 0:
		return k.refuseBesideUnknown(ctx, owned, others)
	case !others[i].sentByProvider:
		// Either Secret may be the wrong one. The other Subscription may be another tenant's, and is not named.
		return rules.Problemf(v1alpha1.ReasonConflict, "the plan stays, because another Subscription to the API has the same token in its Secret; give each Subscription its own customer's token")
	}
	k.Ledger.Unknown()
	k.NoteAbsent(t)
	return cmp.Or(k.unpublishStale(ctx), taken)
}

// IsConfirmed reports whether the user has confirmed that the owned subscription has a token. That overrules the
// provider's records, which may rest on a 409 for a wrong token, unless it has sent another token itself.
func (k *Keeper) IsConfirmed(t token.Token, owned *record.Baseline) bool {
	sentAnother := t.State == token.Changed && (k.Ledger.SentByProvider() || spec.GeneratesToken(k.CR))
	return k.CR.GetAnnotations()[v1alpha1.AnnotationTokenBelongsTo] == owned.ID && !sentAnother && k.CR.Status.Replacement == nil
}

// refuseBesideUnknown returns a problem if the API has another subscription whose token no Secret has. The gateway
// answers alike for that token and the right one, so only a call to the router tells them apart.
func (k *Keeper) refuseBesideUnknown(ctx context.Context, owned *record.Baseline, others []other) error {
	known := sets.New(owned.ID)
	for _, o := range others {
		known.Insert(o.id)
	}
	listed, err := k.ListAPI(ctx, owned.Fields[spec.FieldAPIID])
	if err != nil || !slices.ContainsFunc(listed, func(s gateway.Subscription) bool { return !known.Has(s.ID) }) {
		return err
	}
	name, _ := spec.TokenSource(k.CR)
	return rules.Problemf(v1alpha1.ReasonLegacyGateway, "the plan stays, because this legacy gateway cannot show that the token in Secret %q is not another customer's; %s; or restore the plan in the spec", name, AdviseConfirmation)
}

// AdviseConfirmation says how to show that a subscription has the token in its Secret.
const AdviseConfirmation = "check that a call with that token passes, and fails while spec.forProvider.status is INACTIVE, and then set the annotation " +
	v1alpha1.AnnotationTokenBelongsTo + " to the value of status.atProvider.id"

// An other is another Subscription to the resource's API, whose Secret has a token.
type other struct {
	id    string
	token token.Token
	// sentByProvider is true if the provider has given that token to the subscription.
	sentByProvider bool
}

func (k *Keeper) readOthers(ctx context.Context, owned *record.Baseline) (others []other, err error) {
	all := &v1alpha1.SubscriptionList{}
	if err := k.Kube.List(ctx, all, client.UnsafeDisableDeepCopy); err != nil {
		return nil, errors.Wrap(err, "cannot list Subscriptions")
	}
	for i := range all.Items {
		o := &all.Items[i]
		at := o.Status.AtProvider
		if name, _ := spec.TokenSource(o); name == "" || !o.Status.Deployed || at.ID == owned.ID || at.APIID != owned.Fields[spec.FieldAPIID] || at.Endpoint != owned.Endpoint {
			continue
		}
		switch read, err := ReadAnyToken(ctx, k.Kube, o); {
		case err != nil, read.Unreadable && read.Problem.Reason == v1alpha1.ReasonTokenSecretMissing:
			// The error would name a Secret that may be another tenant's.
			return nil, errors.New("cannot read the Secret of another Subscription to the API, to compare the tokens; the plan stays until that succeeds")
		case read.Value != "":
			others = append(others, other{at.ID, read, Ledger{cr: o}.SentByProvider() && token.SameVersion(at.Token, read.Version)})
		}
	}
	return others, nil
}
