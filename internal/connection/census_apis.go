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
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An APIReport is what a RestApi's status says about the unowned subscriptions of its API.
type APIReport struct {
	Resource types.NamespacedName
	Handle   string
	Unowned  int64
}

// APIReports returns the reports of the RestApis that use a provider config and have an API.
type APIReports func(Ref) []APIReport

// SetAPIReports makes CountUnowned count for each RestApi too.
func (p *Pool) SetAPIReports(r APIReports) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.apiReports = r
}

// UnownedOnAPI returns the number of an API's ACTIVE subscriptions that had no owner at the last count.
// It returns stored, the number in the RestApi's status, while nothing is known.
func (g *Gateway) UnownedOnAPI(handle string, stored int64) int64 {
	if counts := g.gate.apiCensus.counts.Load(); counts != nil {
		if n, known := (*counts)[handle]; known {
			return n
		}
	}
	return stored
}

// ownerLag is how long the cache of resources may take to show who has created a subscription.
const ownerLag = 10 * time.Second

// An apiCensus divides the unowned subscriptions of a census among the APIs.
type apiCensus struct {
	// counts is by handle. A reader must not wait for mu, which is held during requests.
	counts atomic.Pointer[map[string]int64]

	mu sync.Mutex
	// since has, by ID, when a count first found each unowned subscription.
	since map[string]time.Time
	// ruledOut has, by handle, the internal IDs that are known to be of other APIs.
	ruledOut map[string]sets.Set[string]
}

// countByAPI counts for each RestApi, and enqueues those that have to report a change.
func (g *Gateway) countByAPI(ctx context.Context, reports []APIReport, unowned []ActiveSubscription) {
	c := &g.gate.apiCensus
	c.mu.Lock()
	defer c.mu.Unlock()
	byInternalID := c.tally(unowned, g.gate.pool.o.Now())
	unsure := c.identify(ctx, g, reports, sets.KeySet(byInternalID))

	counts := make(map[string]int64, len(reports))
	var outdated []types.NamespacedName
	for _, r := range reports {
		if unsure.Has(r.Handle) {
			continue
		}
		if counts[r.Handle] = byInternalID[g.InternalID(r.Handle)]; counts[r.Handle] != r.Unowned {
			outdated = append(outdated, r.Resource)
		}
	}
	c.counts.Store(&counts)
	if len(outdated) > 0 {
		g.gate.pool.o.Enqueue(gateway.KindRestAPI, gatewaycache.Changed, outdated)
	}
}

// tally counts by internal ID. It leaves out brand-new subscriptions, so that a burst of creates
// changes no count. One of the two times is the provider's, because the gateway's clock may be ahead.
func (c *apiCensus) tally(unowned []ActiveSubscription, now time.Time) map[string]int64 {
	since, counts := make(map[string]time.Time, len(unowned)), map[string]int64{}
	for _, s := range unowned {
		since[s.ID] = cmp.Or(c.since[s.ID], now)
		if now.Sub(s.CreatedAt) >= ownerLag || now.Sub(since[s.ID]) >= ownerLag {
			counts[s.APIID]++
		}
	}
	c.since = since
	return counts
}

// identify finds the handles of internal IDs, and returns the handles that a failure has left open. Only
// the list of an API's subscriptions shows its internal ID, so an API is listed once for a new ID.
func (c *apiCensus) identify(ctx context.Context, g *Gateway, reports []APIReport, internalIDs sets.Set[string]) (unsure sets.Set[string]) {
	unknown := internalIDs.Clone()
	for _, r := range reports {
		unknown.Delete(g.InternalID(r.Handle))
	}
	ruledOut, unsure := map[string]sets.Set[string]{}, sets.New[string]()
	for _, r := range reports {
		if !internalIDs.Has(g.InternalID(r.Handle)) && !c.ruledOut[r.Handle].IsSuperset(unknown) {
			// After one failure no API is listed, so that an outage costs one timeout.
			if len(unsure) > 0 || !g.learnInternalID(ctx, r.Handle) {
				unsure.Insert(r.Handle)
				continue
			}
			unknown.Delete(g.InternalID(r.Handle))
		}
		// All share the set, which at the end has only the IDs that no listed API has.
		ruledOut[r.Handle] = unknown
	}
	c.ruledOut = ruledOut
	return unsure
}

// learnInternalID reports whether the gateway answered. An API without subscriptions shows no ID.
func (g *Gateway) learnInternalID(ctx context.Context, handle string) bool {
	_, err := g.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: handle})
	return err == nil || gateway.IsAPIMissing(err)
}
