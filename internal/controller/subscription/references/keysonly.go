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

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

var keysOnly = KeysOnlyAPIs()

// KeysOnlyAPIs describes apiIdRef and apiIdSelector as references to the kinds of API that take no
// subscriptions, such as GraphQLApi. They are followed only to explain the mistake.
func KeysOnlyAPIs() (all []rules.Reference[*v1alpha1.Subscription]) {
	for _, kind := range rules.KindsThatAre[v1alpha1.KeyParent]() {
		if gateway.Kind(kind.Kind).IsSingleEndpoint() {
			all = append(all, rules.Reference[*v1alpha1.Subscription]{
				GroupVersionKind: kind.GroupVersionKind, New: kind.New, NewList: kind.NewList,
				NameOrSelector: API().NameOrSelector,
			})
		}
	}
	return all
}

// explainKeysOnly returns the message for a Subscription that names or selects one of those APIs, or "".
func (r Resolver) explainKeysOnly(ctx context.Context, cr *v1alpha1.Subscription) string {
	for _, ref := range keysOnly {
		// After a failed read, the message for a missing RestApi is still true.
		if api, _ := rules.Resolve(ctx, r.Kube, ref, cr, func(client.Object) bool { return false }); api != nil {
			return fmt.Sprintf("%s %q in namespace %q takes no subscriptions; use an ApiKey whose spec.forProvider.parent.kind is %[1]s, or refer to a RestApi",
				ref.GroupVersionKind.Kind, api.GetName(), api.GetNamespace())
		}
	}
	return ""
}
