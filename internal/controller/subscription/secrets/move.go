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
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

func (k *Keeper) mover(ctx context.Context) connectionsecret.Mover {
	m := connectionsecret.Mover{
		Kube: k.Kube, Resource: k.CR, Kind: v1alpha1.SubscriptionGroupVersionKind, Keys: []string{kubestore.KeyToken, kubestore.KeyPreviousToken}, Preview: k.Preview,
		Belongs:  func(s *corev1.Secret) bool { return kubestore.IsConnectionSecretOf(s, k.CR) },
		Reserved: func(name string) error { return kubestore.LeaveToItsWriter(ctx, k.Kube, k.CR, name) },
	}
	if ref := k.CR.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
		m.Source = ref.Name
	}
	return m
}

// MoveSecret takes the tokens to a connection Secret with a new name. After an error, the resource goes on with
// the old Secret.
func (k *Keeper) MoveSecret(ctx context.Context) error {
	if k.Policies.ShouldOnlyObserve() {
		return nil
	}
	from, to, err := k.mover(ctx).Move(ctx)
	if connectionsecret.Name(k.CR) != connectionsecret.NameInSpec(k.CR) {
		scheduling.KeepPolling(ctx)
	}
	if to != nil && spec.GeneratesToken(k.CR) {
		k.noteCopy(from, to)
	}
	return err
}

// noteCopy makes what status says about a Secret's token hold for its copy. The copy would otherwise count as an
// edit, and cost an update or a token check.
func (k *Keeper) noteCopy(from, to *corev1.Secret) {
	at, was, is := &k.CR.Status.AtProvider, kubestore.VersionOf(from, kubestore.KeyToken), kubestore.VersionOf(to, kubestore.KeyToken)
	if token.SameVersion(at.Token, was) {
		k.Ledger.Republished(is)
		if !k.Ledger.hasMAC() {
			// Until the cache shows the copy, only the value can be compared.
			k.Ledger.Learnt(gateway.Secret(strings.TrimSpace(string(to.Data[kubestore.KeyToken]))))
		}
	}
	noteNewVersion(k.CR, was, is)
}

// noteNewVersion updates the versions in status that are not the ledger's.
func noteNewVersion(cr *v1alpha1.Subscription, was, is *v1alpha1.TokenVersion) {
	at := &cr.Status.AtProvider
	if seen := at.SeenToken; seen != nil && seen.TokenVersion == *was {
		seen.TokenVersion = *is
	}
	if ignored := at.IgnoredUpdate; ignored != nil && token.SameVersion(ignored.Token, was) {
		ignored.Token = is
	}
	if state := cr.Status.Replacement; state != nil && token.SameVersion(state.Token, was) {
		state.Token = is
	}
}

// ClearFormerSecrets removes the tokens that have been replaced from the resource's former connection Secrets.
func (k *Keeper) ClearFormerSecrets(ctx context.Context) {
	if !k.Policies.ShouldOnlyObserve() && k.mover(ctx).ClearFormer(ctx, k.CR.Status.Leaks) != nil {
		scheduling.KeepPolling(ctx) // An error would hold up a withdrawal.
	}
}
