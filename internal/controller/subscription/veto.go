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
	"cmp"

	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/products"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// composable lets an APIProduct veto the Subscription of an access. specStatus then suspends the
// subscription, resolve holds back a refused plan, and statusForSecond closes an old token.
func composable() *scheduling.Composable[*v1alpha1.Subscription] {
	return &scheduling.Composable[*v1alpha1.Subscription]{
		Observed: func(cr *v1alpha1.Subscription) products.Observed {
			p := &cr.Spec.ForProvider
			return products.Observed{
				Grant: cr.Status.Grant, PlanID: cr.Status.AtProvider.SubscriptionPlanID, Replacing: cr.Status.Replacement != nil,
				SpecPlanID: value(p.SubscriptionPlanID), SpecPlanObject: ptr.Deref(p.SubscriptionPlanIDRef, v1alpha1.Reference{}).Name,
			}
		},
		SetGrant: func(cr *v1alpha1.Subscription, g *v1alpha1.ProductGrant) { cr.Status.Grant = g },
	}
}

// statusForSecond returns the status of the second subscription, given that of the owned one. On a legacy
// gateway the old token of an overlap keeps its plan, which the product may refuse. A leak closes one
// token, and not the other.
func (e *external) statusForSecond(status string, second *gateway.Subscription, owned gateway.Subscription) string {
	if e.leak.closesSecond {
		return suspended(status)
	}
	if e.leak.closesOwned && second != nil {
		status = cmp.Or(e.leak.status, second.Status)
	}
	if status != gateway.SubscriptionActive || second == nil || second.SubscriptionPlanID == owned.SubscriptionPlanID {
		return status
	}
	switch refused, known := e.Veto.RefusesPlan(second.SubscriptionPlanID); {
	case !known:
		return second.Status
	case refused:
		return gateway.SubscriptionInactive
	}
	return status
}
