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

package subscription

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// leaksFor returns the leaks whose tokens a Subscription may get from a deleted Subscription: from the same Secret,
// or with the subscription, if that is orphaned. It must get no other leak, because a report suspends a subscription
// whose token is unknown.
func leaksFor(ctx context.Context, kube client.Reader, deleted, o *v1alpha1.Subscription, all leak.Record, succeeds bool) leak.Record {
	name, key := spec.TokenSource(deleted)
	theirName, theirKey := spec.TokenSource(o)
	isNew, named := !o.Status.Deployed, meta.GetExternalName(o)

	// A user's token may serve several APIs, whose Subscriptions are no successors.
	bySecret := name != "" && theirName == name && theirKey == key && (isNew || sameAPIAndApplication(deleted, o))
	owned, _ := kubestore.LoadBaseline(deleted)
	byImport := named != "" && (named == meta.GetExternalName(deleted) || owned.HasID(named)) && scheduling.ConfigOf(o) == scheduling.ConfigOf(deleted)
	byTakeover := isNew && named == "" && o.Spec.ForProvider.ApplicationID != nil && sameAPIAndApplication(deleted, o)
	switch {
	case bySecret, succeeds && !byImport && !spec.GeneratesToken(o):
		return leaksOfSecret(ctx, kube, deleted, all)
	case byImport, byTakeover:
		// The gateway has shown that the subscription no longer has the other tokens.
		return all.Unconfirmed()
	}
	return nil
}

// leaksOfSecret returns the leaks whose tokens may still work for a successor with the same Secret: those that have
// not ended, and that of the Secret's own token, which the successor would send again.
func leaksOfSecret(ctx context.Context, kube client.Reader, deleted *v1alpha1.Subscription, all leak.Record) leak.Record {
	t, err := secrets.ReadAnyToken(ctx, kube, deleted)
	if err != nil || t.Unreadable || t.Problem != nil && !spec.GeneratesToken(deleted) {
		// The Secret may have any token, now or once its user has mended it.
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(l v1alpha1.Leak) bool { return l.State == v1alpha1.LeakRemoved && !t.Is(l) })
}

func sameAPIAndApplication(a, b *v1alpha1.Subscription) bool {
	access := func(cr *v1alpha1.Subscription) v1alpha1.SubscriptionParameters {
		p := cr.Spec.ForProvider
		return v1alpha1.SubscriptionParameters{APIID: p.APIID, APIIDRef: p.APIIDRef, APIIDSelector: p.APIIDSelector, ApplicationID: p.ApplicationID}
	}
	return scheduling.ConfigOf(a) == scheduling.ConfigOf(b) && translate.APIKindOf(a) == translate.APIKindOf(b) && equality.Semantic.DeepEqual(access(a), access(b))
}
