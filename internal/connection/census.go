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
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An ActiveSubscription is a subscription whose token worked at the time of the last list.
type ActiveSubscription struct {
	ID string
	Consumer
	CreatedAt time.Time
}

// A Consumer is an application on an API, which is named by its internal ID.
type Consumer struct{ APIID, ApplicationID string }

// ConsumerOf returns the consumer of a subscription.
func ConsumerOf(s *gateway.Subscription) Consumer {
	return Consumer{APIID: s.APIID, ApplicationID: strings.TrimSpace(s.ApplicationID)}
}

// SubscriptionOwners knows the Subscriptions in the cluster.
type SubscriptionOwners interface {
	// Unowned returns the subscriptions that no Subscription owns.
	Unowned(g *Gateway, active []ActiveSubscription) []ActiveSubscription
	// Outdated returns the Subscriptions whose status disagrees with Gateway.UnownedSubscriptions.
	Outdated(g *Gateway) []types.NamespacedName
}

// A census keeps the ACTIVE subscriptions of one client's last list, so that finding those without
// an owner costs no request.
type census struct {
	mu sync.Mutex
	// active is nil before the first list.
	active map[string]ActiveSubscription
	// deleted has, for each list in flight, the IDs that were deleted since that list began.
	deleted map[*sets.Set[string]]struct{}
	// unowned has sorted IDs. It is nil before the first count.
	unowned map[Consumer][]string
	count   int64
	// pausedUntil is when the census may list again, after the credentials lacked the role.
	pausedUntil time.Time
}

// forbiddenPause keeps a gateway's log from getting a 403 in every poll.
const forbiddenPause = time.Hour

// censusKey marks the context of a list that no managed resource needs.
type censusKey struct{}

func isCensus(ctx context.Context) bool { return ctx.Value(censusKey{}) != nil }

// refused reports whether a call is the census's own list, and lacked the role. That is no fault of the
// provider config: the role developer is enough for APIs, but may not list subscriptions.
func (c *census) refused(ctx context.Context, err error, now time.Time) bool {
	if gateway.ReasonOf(err) != gateway.ReasonForbidden || !isCensus(ctx) {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pausedUntil = now.Add(forbiddenPause)
	return true
}

func (c *census) paused(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return now.Before(c.pausedUntil)
}

// recording returns a list function that records its results, and calls changed if they are news.
func (c *census) recording(list listFunc[gateway.Subscription], changed func()) listFunc[gateway.Subscription] {
	return func(ctx context.Context) ([]gateway.Subscription, error) {
		deleted := sets.New[string]()
		c.mu.Lock()
		if c.deleted == nil {
			c.deleted = map[*sets.Set[string]]struct{}{}
		}
		c.deleted[&deleted] = struct{}{}
		c.mu.Unlock()

		listed, err := list(ctx)

		c.mu.Lock()
		delete(c.deleted, &deleted)
		news := err == nil && c.store(listed, deleted)
		c.mu.Unlock()
		if news {
			changed()
		}
		return listed, err
	}
}

// store replaces the subscriptions, and reports whether their IDs changed. The caller must hold mu.
func (c *census) store(listed []gateway.Subscription, deleted sets.Set[string]) (changed bool) {
	active := make(map[string]ActiveSubscription, len(listed))
	for i := range listed {
		s := &listed[i]
		if s.Status != gateway.SubscriptionActive || deleted.Has(s.ID) {
			continue
		}
		_, known := c.active[s.ID]
		changed = changed || !known
		active[s.ID] = ActiveSubscription{ID: s.ID, Consumer: ConsumerOf(s), CreatedAt: s.CreatedAt}
	}
	changed = changed || c.active == nil || len(active) != len(c.active)
	c.active = active
	return changed
}

// drop forgets a subscription that is gone, which would look unowned once its resource is gone too.
func (c *census) drop(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.active, id)
	for deleted := range c.deleted {
		deleted.Insert(id)
	}
}

// recount finds the unowned subscriptions. It returns false before the first list.
func (c *census) recount(unownedOf func([]ActiveSubscription) []ActiveSubscription) ([]ActiveSubscription, bool) {
	c.mu.Lock()
	active, listed := slices.Collect(maps.Values(c.active)), c.active != nil
	c.mu.Unlock()
	if !listed {
		return nil, false
	}
	unowned, byConsumer := unownedOf(active), map[Consumer][]string{}

	c.mu.Lock()
	defer c.mu.Unlock()
	// A resource may have deleted its subscription and gone while the owners were read.
	unowned = slices.DeleteFunc(unowned, func(s ActiveSubscription) bool { _, ok := c.active[s.ID]; return !ok })
	slices.SortFunc(unowned, func(a, b ActiveSubscription) int { return strings.Compare(a.ID, b.ID) })
	for _, s := range unowned {
		byConsumer[s.Consumer] = append(byConsumer[s.Consumer], s.ID)
	}
	c.unowned, c.count = byConsumer, int64(len(unowned))
	return unowned, true
}

// lastCount returns nil before the first count.
func (c *census) lastCount() *int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.unowned == nil {
		return nil
	}
	return new(c.count)
}

// noteGone tells every census of the endpoint about a subscription that a call deleted or missed.
func (l *gate) noteGone(c gateway.Call, err error) {
	if c.Kind != gateway.KindSubscription || c.ID == "" || c.Verb != gateway.VerbDelete && !gateway.IsNotFound(err) {
		return
	}
	for _, other := range l.pool.gatesFor(l.endpoint) {
		other.census.drop(c.ID)
	}
}

// UnownedSubscriptions returns the sorted IDs of a consumer's ACTIVE subscriptions that had no owner
// at the last count. The caller must not modify them. known is false before the first count.
func (g *Gateway) UnownedSubscriptions(of Consumer) (ids []string, known bool) {
	c := &g.gate.census
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.unowned[of], c.unowned != nil
}

// MayHaveUnowned is false if the last count found no unowned subscription of an application, on any API.
func (g *Gateway) MayHaveUnowned(application string) bool {
	c := &g.gate.census
	c.mu.Lock()
	defer c.mu.Unlock()
	for of := range c.unowned {
		if of.ApplicationID == application {
			return true
		}
	}
	return c.unowned == nil
}

// SetSubscriptionOwners makes CountUnowned work.
func (p *Pool) SetSubscriptionOwners(o SubscriptionOwners) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.owners = o
}

// CountUnowned counts the ACTIVE subscriptions without an owner at a provider config's gateway, and
// enqueues the Subscriptions and RestApis that have to report a change. It returns stored, the count in
// the provider config's status, while nothing is known.
//
// If no Subscription causes lists, it lists for the RestApis, or while the count is above zero, which
// would otherwise last for ever.
func (p *Pool) CountUnowned(ctx context.Context, ref Ref, stored *int64) *int64 {
	p.mu.Lock()
	e, owners, apiReports := p.entries[ref], p.owners, p.apiReports
	var g *Gateway
	if e != nil {
		g = e.gateway
	}
	p.mu.Unlock()
	if g == nil || owners == nil || !g.CachesReads() {
		return stored
	}
	var apis []APIReport
	if apiReports != nil {
		apis = apiReports(ref)
	}
	var unowned []ActiveSubscription
	var known bool
	recount := func() {
		if unowned, known = g.gate.census.recount(func(active []ActiveSubscription) []ActiveSubscription { return owners.Unowned(g, active) }); known {
			stored = new(int64(len(unowned)))
		}
	}
	recount()
	wanted := len(apis) > 0 || stored != nil && *stored > 0
	if shared := subscriptions.cacheAt(g); wanted && shared.Subscribers() == 0 && !g.gate.census.paused(p.o.Now()) {
		shared.ListIfDue(context.WithValue(ctx, censusKey{}, true))
		recount()
	}
	if outdated := owners.Outdated(g); len(outdated) > 0 {
		p.o.Enqueue(gateway.KindSubscription, gatewaycache.Changed, outdated)
	}
	if known {
		g.countByAPI(ctx, apis, unowned)
	}
	return stored
}
