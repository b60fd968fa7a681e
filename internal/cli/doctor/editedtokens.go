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

package doctor

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkEditedTokens lists the Subscriptions that look applied, although their Secrets may have a new token.
func checkEditedTokens(out findings, f *facts) {
	var unchecked []Object
	for _, s := range f.Subscriptions {
		owner := f.cluster.Owner(gateway.KindSubscription, s.ID, s.CreatedAt)
		if owner == nil || s.Status != gateway.SubscriptionActive {
			continue
		}
		mg, ok := owner.Managed.(*v1alpha1.Subscription)
		if !ok || mg.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionFalse || mg.Status.Replacement != nil {
			continue
		}
		if seen := mg.Status.AtProvider.SeenToken; seen != nil && seen.Check == v1alpha1.SeenTokenPending {
			unchecked = append(unchecked, Object{Kind: gateway.KindSubscription, Namespace: mg.Namespace, Name: mg.Name, Parent: s.API})
		}
	}
	out.group(Note, "Subscriptions whose token's Secret was edited, and not checked; if the token is new, the gateway refuses it and still accepts the old token",
		"Allow Create and Update in spec.managementPolicies, so that the provider can check the token, or try a call with the token.", unchecked)
}
