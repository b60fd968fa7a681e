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
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkPlans reports the active subscriptions that the gateway would refuse to create again.
func checkPlans(out findings, f *facts) {
	// The check owners says if the subscriptions cannot be read.
	if len(f.Subscriptions) == 0 || !out.needs(f, "the plans of subscriptions", gateway.KindSubscriptionPlan) {
		return
	}
	offers := planOffers(f)
	var stranded []Object
	for _, s := range f.Subscriptions {
		why := offers(s).WhyClosed()
		if why == "" || s.Status != gateway.SubscriptionActive {
			continue
		}
		o := Object{Kind: gateway.KindSubscription, Name: s.ID, Detail: why}
		if owner := f.cluster.Owner(gateway.KindSubscription, s.ID, s.CreatedAt); owner != nil {
			if owner.ID != s.ID {
				continue // The second subscription of an overlap ends by itself.
			}
			o.Namespace, o.Name = owner.GetNamespace(), owner.GetName()
		}
		stranded = append(stranded, o)
	}
	out.group(Note, "active subscriptions whose plan takes no new subscriptions",
		"Move them to another plan, or open their plan again. Until then, "+translate.ClosedPlanEffects+".", stranded)
}

// planOffers returns a function that says how a subscription's API offers its plan.
func planOffers(f *facts) func(inventory.Subscription) translate.PlanOffer {
	plans, offered := map[string]gateway.SubscriptionPlan{}, map[string][]string{}
	for _, p := range f.Plans {
		plans[p.ID] = p
	}
	for _, a := range f.Artifacts {
		offered[gateway.APIKeyParent{Kind: a.Kind(), Handle: a.Metadata.Name}.APIName()] = gateway.OfferedPlans(a.Spec)
	}
	return func(s inventory.Subscription) translate.PlanOffer {
		plan := plans[s.SubscriptionPlanID]
		return translate.PlanOffer{PlanName: plan.PlanName, PlanStatus: plan.Status, API: s.API, Offered: offered[s.API]}
	}
}
