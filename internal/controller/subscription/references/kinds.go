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

package references

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// subscribedKinds are the kinds that apiKind can name.
var subscribedKinds = rules.KindsThatAre[v1alpha1.SubscribedAPI]()

var (
	apis     = APIs()
	keysOnly = KeysOnlyAPIs()
)

// referenceTo describes apiIdRef and apiIdSelector as references to a kind, whatever apiKind says.
func referenceTo(kind rules.OtherKind) rules.Reference[*v1alpha1.Subscription] {
	return rules.Reference[*v1alpha1.Subscription]{
		GroupVersionKind: kind.GroupVersionKind, New: kind.New, NewList: kind.NewList,
		NameOrSelector: func(cr *v1alpha1.Subscription) (*v1alpha1.Reference, *v1alpha1.Selector) {
			return cr.Spec.ForProvider.APIIDRef, cr.Spec.ForProvider.APIIDSelector
		},
	}
}

// APIs describes those fields for each kind that takes subscriptions.
func APIs() (all []rules.Reference[*v1alpha1.Subscription]) {
	for _, kind := range subscribedKinds {
		all = append(all, referenceTo(kind))
	}
	return all
}

// APIOf describes those fields for the kind that a Subscription's spec names.
func APIOf(cr *v1alpha1.Subscription) rules.Reference[*v1alpha1.Subscription] {
	for _, ref := range apis {
		if gateway.Kind(ref.GroupVersionKind.Kind) == translate.APIKindOf(cr) {
			return ref
		}
	}
	return apis[0] // The API server accepts no other kind.
}

// KeysOnlyAPIs describes those fields for the kinds of API that take no subscriptions, such as GraphQLApi. They are
// followed only to explain the mistake.
func KeysOnlyAPIs() (all []rules.Reference[*v1alpha1.Subscription]) {
	for _, kind := range rules.KindsThatAre[v1alpha1.KeyParent]() {
		if gateway.Kind(kind.Kind).IsSingleEndpoint() {
			all = append(all, referenceTo(kind))
		}
	}
	return all
}

// explainOtherKind returns the message for a Subscription that names or selects an API of another kind than apiKind, or "".
func (r Resolver) explainOtherKind(ctx context.Context, cr *v1alpha1.Subscription) string {
	for _, ref := range slices.Concat(apis, keysOnly) {
		// After a failed read, the message for a missing API is still true.
		api, _ := rules.Resolve(ctx, r.Kube, ref, cr, func(client.Object) bool { return false })
		switch kind := gateway.Kind(ref.GroupVersionKind.Kind); {
		case api == nil:
		case !kind.TakesSubscriptions():
			return fmt.Sprintf("%s %q in namespace %q takes no subscriptions; use an ApiKey whose spec.forProvider.parent.kind is %[1]s, or refer to a RestApi",
				kind, api.GetName(), api.GetNamespace())
		case !cr.Status.Deployed:
			return fmt.Sprintf("%s leads to no %s in namespace %q; if you mean %s %q, set spec.forProvider.apiKind to %[4]s, and otherwise create the %[2]s",
				spec.APIField(cr), translate.APIKindOf(cr), cr.GetNamespace(), kind, api.GetName())
		}
	}
	return ""
}
