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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// RefusePasted returns an error if the owned subscription must not be deleted for a change of plan, because another
// Subscription to the API has the same token in its Secret. That token would not bring the subscription back.
// taken is the error of a token that the gateway has refused.
func (k *Keeper) RefusePasted(ctx context.Context, t token.Token, taken error) error {
	if spec.GeneratesToken(k.CR) || t.State == token.Applied && k.Ledger.SentByProvider() {
		return nil
	}
	holder, read, err := k.findHolder(ctx, t)
	if holder == nil {
		return err
	}
	if at := holder.Status.AtProvider; !(Ledger{cr: holder}).SentByProvider() || !token.SameVersion(at.Token, read.Version) {
		// Either Secret may be the wrong one. The other Subscription may be another tenant's, and is not named.
		return rules.Problemf(v1alpha1.ReasonConflict, "the plan stays, because another Subscription to the API has the same token in its Secret; give each Subscription its own customer's token")
	}
	k.Ledger.Unknown()
	k.NoteAbsent(t)
	return cmp.Or(k.unpublishStale(ctx), taken)
}

// findHolder returns another Subscription to the resource's API whose Secret has a token, or nil.
func (k *Keeper) findHolder(ctx context.Context, t token.Token) (*v1alpha1.Subscription, token.Token, error) {
	all, own := &v1alpha1.SubscriptionList{}, k.CR.Status.AtProvider
	if err := k.Kube.List(ctx, all, client.UnsafeDisableDeepCopy); err != nil {
		return nil, token.Token{}, errors.Wrap(err, "cannot list Subscriptions")
	}
	for i := range all.Items {
		o := &all.Items[i]
		at := o.Status.AtProvider
		if name, _ := spec.TokenSource(o); name == "" || !o.Status.Deployed || at.ID == own.ID || at.APIID != own.APIID || at.Endpoint != own.Endpoint {
			continue
		}
		switch read, err := ReadAnyToken(ctx, k.Kube, o); {
		case err != nil, read.Unreadable && read.Problem.Reason == v1alpha1.ReasonTokenSecretMissing:
			// The error would name a Secret that may be another tenant's.
			return nil, read, errors.New("cannot read the Secret of another Subscription to the API, to compare the tokens; the plan stays until that succeeds")
		case read.Value == t.Value:
			return o, read, nil
		}
	}
	return nil, token.Token{}, nil
}
