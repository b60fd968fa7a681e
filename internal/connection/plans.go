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

package connection

import (
	"context"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A keyedPlan is a plan under one of its three keys: its ID, and its name after each prefix.
type keyedPlan struct {
	key  string
	plan gateway.SubscriptionPlan
}

// Prefixes of the keys by name. No ID that can be requested has a slash.
const (
	// planByName serves SubscriptionPlans that only observe and name no ID.
	planByName = "name/"
	// planIDByName serves Subscriptions. It has only the ID, so that an edit of a plan enqueues none.
	planIDByName = "id/"
)

func isPlanName(key string) bool { return strings.Contains(key, "/") }

var plans = &collection[keyedPlan]{
	subscriber: gateway.KindSubscriptionPlan,
	referrer:   gateway.KindSubscription,
	source: func(c *gateway.Client) gatewaycache.Source[keyedPlan] {
		return gatewaycache.Source[keyedPlan]{
			List: func(ctx context.Context) ([]keyedPlan, error) {
				listed, err := c.ListSubscriptionPlans(ctx)
				out := make([]keyedPlan, 0, 3*len(listed))
				for _, p := range listed {
					out = append(out, keyedPlan{p.ID, p}, keyedPlan{planByName + p.PlanName, p},
						keyedPlan{planIDByName + p.PlanName, gateway.SubscriptionPlan{ID: p.ID}})
				}
				return out, err
			},
			Get: func(ctx context.Context, id string) (*keyedPlan, error) {
				p, err := c.GetSubscriptionPlan(ctx, id)
				if err != nil {
					return nil, err
				}
				return &keyedPlan{id, *p}, nil
			},
			OnlyListed: isPlanName,
			ID:         func(p *keyedPlan) string { return p.key },
			Keys: func(p *keyedPlan) []string {
				if isPlanName(p.key) {
					return nil
				}
				return []string{allKey}
			},
		}
	},
}

// ObserveSubscriptionPlan returns the plan with an ID, from the cache if that is recent enough.
func (g *Gateway) ObserveSubscriptionPlan(ctx context.Context, l ReadOptions, id string) (*gateway.SubscriptionPlan, error) {
	if isPlanName(id) {
		return g.GetSubscriptionPlan(ctx, id) // The client refuses the ID.
	}
	return g.observePlan(ctx, l, id)
}

// ObserveSubscriptionPlanByName returns the plan with a name in the same way, or nil if the
// gateway has none.
func (g *Gateway) ObserveSubscriptionPlanByName(ctx context.Context, l ReadOptions, name string) (*gateway.SubscriptionPlan, error) {
	return g.observePlan(ctx, l, planByName+name)
}

// ObservePlanID returns the ID of the plan with a name, or "" if there is none, for a
// Subscription. The Subscription is enqueued when the name moves to another plan or disappears.
func (g *Gateway) ObservePlanID(ctx context.Context, l ReadOptions, name string) (string, error) {
	if g.gate.pool.o.Snapshot {
		// Without a cache, each Subscription would decode and index all plans.
		listed, err := g.ListSubscriptionPlans(ctx)
		if i := slices.IndexFunc(listed, func(p gateway.SubscriptionPlan) bool { return p.PlanName == name }); i >= 0 {
			return listed[i].ID, nil
		}
		return "", err
	}
	l.byReferrer = true
	p, err := g.observePlan(ctx, l, planIDByName+name)
	if p == nil {
		return "", err
	}
	return p.ID, nil
}

// ObservePlanIDForCreate is ObservePlanID for a new subscription. In a burst of creates, a match in a list of the last
// few seconds will do, unless the provider has written a plan since. Otherwise each create would list the plans.
func (g *Gateway) ObservePlanIDForCreate(ctx context.Context, l ReadOptions, name string) (string, error) {
	endpoint, now := g.gate.endpoint, g.gate.pool.o.Now()
	oldest := latest(now.Add(-maxSharedAge), endpoint.lastWrite(gateway.KindSubscriptionPlan))
	// The list can miss another client's rename of a plan, and a legacy gateway could not correct the plan later.
	if sharesMore := l.Since.IsZero() || oldest.Before(l.Since); sharesMore && g.UpdatesToken() && endpoint.clock.inBurst(now) {
		recent := l
		recent.Since = oldest
		if id, err := g.ObservePlanID(ctx, recent, name); id != "" || err != nil {
			return id, err
		}
	}
	return g.ObservePlanID(ctx, l, name)
}

// ListSubscriptionPlans lists the plans. Each Subscription may read that list, so a snapshot keeps it decoded.
func (g *Gateway) ListSubscriptionPlans(ctx context.Context) ([]gateway.SubscriptionPlan, error) {
	kept, _ := g.gate.listed.Load(plans)
	if listed, ok := kept.([]gateway.SubscriptionPlan); ok {
		return slices.Clone(listed), nil
	}
	listed, err := g.Client.ListSubscriptionPlans(ctx)
	if err == nil && g.gate.pool.o.Snapshot {
		g.gate.listed.Store(plans, slices.Clone(listed))
	}
	return listed, err
}

func (g *Gateway) observePlan(ctx context.Context, l ReadOptions, key string) (*gateway.SubscriptionPlan, error) {
	p, err := plans.get(ctx, g, l, key)
	if p == nil {
		return nil, err
	}
	return &p.plan, err
}

// SharedPlans lists the plans, or takes them from a burst's shared list.
func (g *Gateway) SharedPlans(ctx context.Context, l ReadOptions) ([]gateway.SubscriptionPlan, error) {
	shared, ok := plans.selectShared(ctx, g, l, allKey)
	if !ok {
		return g.ListSubscriptionPlans(ctx)
	}
	found := make([]gateway.SubscriptionPlan, len(shared))
	for i, p := range shared {
		found[i] = p.plan
	}
	return found, nil
}
