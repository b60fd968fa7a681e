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

package diff

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func offerOf(plan gateway.SubscriptionPlan, api string, offered map[string][]string) translate.PlanOffer {
	return translate.PlanOffer{PlanName: plan.PlanName, PlanStatus: plan.Status, API: api, Offered: offered[api]}
}

// noteClosedPlans warns of the updates after which a plan takes no new subscriptions. They stay updates, because
// every token keeps working.
func (p *preview) noteClosedPlans(ctx context.Context) {
	for _, it := range p.items {
		if it.action() != Update || it.result == nil || it.retracted || it.unknowns.hasField("subscriptionPlan") || it.unknowns.hasField("planName") {
			continue
		}
		switch it.Kind {
		case v1alpha1.SubscriptionPlanKind:
			p.noteClosedByPlan(ctx, it)
		case v1alpha1.RestApiKind, v1alpha1.McpKind:
			p.noteClosedByAPI(ctx, it)
		}
	}
}

func (p *preview) noteClosedByPlan(ctx context.Context, it *item) {
	s, id := it.site, it.plan.ID
	before, after := planWithID(s.plansBefore, id), planWithID(s.plans, id)
	if s.closes(id, "") {
		it.noteSubscribers(p.subscribersOfClosed(ctx, it, "", id))
		return
	}
	if before.PlanName == after.PlanName {
		return
	}
	s.readOffers(ctx, it.connection.Client)
	var apis, subscribers []string
	for api := range s.offered {
		if offerOf(before, api, s.offered).WhyClosed() == "" && offerOf(after, api, s.offered).WhyClosed() != "" {
			apis, subscribers = append(apis, api), append(subscribers, p.subscribersOfClosed(ctx, it, api, id)...)
		}
	}
	if len(apis) > 0 {
		it.note("these APIs will refuse new subscriptions with this plan, because their subscriptionPlans have only its former name: " +
			firstOf(apis) + "; add the new name there")
	}
	it.noteSubscribers(subscribers)
}

func (p *preview) noteClosedByAPI(ctx context.Context, it *item) {
	s, api := it.site, gateway.APIKeyParent{Kind: gateway.Kind(it.Kind), Handle: it.plan.ID}.APIName()
	// A user who may not read plans gets no warning.
	if slices.Equal(s.offeredBefore[api], s.offered[api]) || s.readPlans(ctx, it.connection.Client) != nil {
		return
	}
	var closed []string
	for _, plan := range s.plans {
		if s.closes(plan.ID, api) {
			closed = append(closed, plan.ID)
		}
	}
	if len(closed) > 0 {
		it.noteSubscribers(p.subscribersOfClosed(ctx, it, api, closed...))
	}
}

func planWithID(plans []gateway.SubscriptionPlan, id string) gateway.SubscriptionPlan {
	if i := slices.IndexFunc(plans, func(plan gateway.SubscriptionPlan) bool { return plan.ID == id }); i >= 0 {
		return plans[i]
	}
	return gateway.SubscriptionPlan{}
}

// closes reports whether the predicted writes close a plan for an API, or for all APIs if api is empty.
func (s *site) closes(planID, api string) bool {
	before, after := offerOf(planWithID(s.plansBefore, planID), api, s.offeredBefore), offerOf(planWithID(s.plans, planID), api, s.offered)
	return before.WhyClosed() == "" && after.WhyClosed() != ""
}

// subscribersOfClosed names the active subscriptions that stay on some plans, for one API or for all.
func (p *preview) subscribersOfClosed(ctx context.Context, it *item, api string, planIDs ...string) (names []string) {
	leaving := p.leavingTheirPlans(it.site)
	listed, err := it.connection.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: api})
	if err != nil {
		return []string{"(the gateway did not list them)"}
	}
	for _, s := range listed {
		if s.Status != gateway.SubscriptionActive || !slices.Contains(planIDs, s.SubscriptionPlanID) || leaving.Has(s.ID) {
			continue
		}
		name := s.ID
		for _, r := range p.stored.WithID(gateway.KindSubscription, s.ID) {
			if r.Owns && it.site.has(r) {
				name = r.GetNamespace() + "/" + r.GetName()
			}
		}
		names = append(names, name)
	}
	return names
}

// leavingTheirPlans returns the IDs of a gateway's subscriptions that get another plan, or whose access ends.
func (p *preview) leavingTheirPlans(s *site) sets.Set[string] {
	if s.leaving != nil {
		return s.leaving
	}
	s.leaving = sets.New[string]()
	for _, it := range p.items {
		moves := (it.action() == Update || it.action() == Replace) && slices.ContainsFunc(it.Changes, func(c Change) bool { return c.Path == pathPlanID })
		if it.Kind == v1alpha1.SubscriptionKind && it.site == s && (moves || it.endsAccess(p.deleted) && !it.endsLeak) {
			s.leaving.Insert(it.plan.ID)
		}
	}
	return s.leaving
}

func (it *item) noteSubscribers(names []string) {
	if len(names) > 0 {
		it.note("this closes the plan of these subscriptions, so move them to another plan first: " + firstOf(names))
		it.note("their tokens keep working, but " + translate.ClosedPlanEffects)
	}
}
