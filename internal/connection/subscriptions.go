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
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// sameSubscription reports whether two copies of a subscription are equal, from a read or from the
// response to a write.
func sameSubscription(a, b *gateway.Subscription) bool {
	x, y := *a, *b
	y.CreatedAt, y.UpdatedAt = x.CreatedAt, x.UpdatedAt
	return reflect.DeepEqual(x, y) && gateway.SameTime(a.CreatedAt, b.CreatedAt) && gateway.SameTime(a.UpdatedAt, b.UpdatedAt)
}

// CreateSubscription creates a subscription, and learns the gateway's time from the response.
func (g *Gateway) CreateSubscription(ctx context.Context, s gateway.SubscriptionCreate) (*gateway.Subscription, error) {
	sent := g.gate.pool.o.Now()
	created, err := g.Client.CreateSubscription(ctx, s)
	if err == nil {
		g.gate.endpoint.clock.record(*created, sent, g.gate.pool.o.Now())
	}
	return created, err
}

// ListSubscriptions lists subscriptions. Every import reads the list of its API, so a snapshot
// keeps the decoded lists.
func (g *Gateway) ListSubscriptions(ctx context.Context, f gateway.SubscriptionFilter) ([]gateway.Subscription, error) {
	kept, _ := g.gate.listed.Load(f)
	if listed, ok := kept.([]gateway.Subscription); ok {
		return slices.Clone(listed), nil
	}
	listed, err := g.Client.ListSubscriptions(ctx, f)
	g.gate.endpoint.clock.noteListed(listed)
	if err == nil && g.gate.pool.o.Snapshot {
		g.gate.listed.Store(f, slices.Clone(listed))
	}
	return listed, err
}

// CacheSubscription caches the response to a write as a read would, and subscribes the managed
// resource to its changes.
func (g *Gateway) CacheSubscription(l ReadOptions, written *gateway.Subscription) {
	if shared := subscriptions.cacheAt(g); shared != nil {
		shared.Put(subscriptions.subscribe(g, l), written)
	}
}

// HasShownSubscription reports whether a cached read or a list has shown a subscription.
func (g *Gateway) HasShownSubscription(id string) bool {
	shared := subscriptions.cacheAt(g)
	return shared != nil && shared.Shown(id)
}

// SharedSubscriptionExists reports whether a burst's shared list has a subscription. ok is false if
// there is no such list.
func (g *Gateway) SharedSubscriptionExists(ctx context.Context, l ReadOptions, id string) (exists, ok bool) {
	shared := subscriptions.cacheAt(g)
	if shared == nil {
		return false, false
	}
	endWait := beginWait(ctx)
	defer endWait()
	return shared.Listed(ctx, l.Since, id)
}

func subscriptionKeys(s *gateway.Subscription) []string {
	return []string{"application/" + strings.TrimSpace(s.ApplicationID), "api/" + s.APIID, allKey}
}

// SubscribedAPIs returns the internal IDs of the APIs that have subscriptions, from a burst's shared list that is at
// most a few seconds old. ok is false if there is no such list.
func (g *Gateway) SubscribedAPIs(ctx context.Context, l ReadOptions) (_ sets.Set[string], ok bool) {
	if l.Since.IsZero() {
		return nil, false
	}
	l.Since = latest(l.Since, g.gate.pool.o.Now().Add(-maxSharedAge))
	listed, ok := subscriptions.selectShared(ctx, g, l, allKey)
	ids := sets.New[string]()
	for _, s := range listed {
		ids.Insert(s.APIID)
	}
	return ids, ok
}

// SharedSubscriptions returns an application's subscriptions on an API, from a burst's shared list.
// ok is false if there is no such list, or it does not tell which subscriptions are on the API.
func (g *Gateway) SharedSubscriptions(ctx context.Context, l ReadOptions, api, application string) (found []gateway.Subscription, ok bool) {
	onAnyAPI, ok := subscriptions.selectShared(ctx, g, l, "application/"+application)
	if len(onAnyAPI) == 0 {
		return nil, ok
	}
	// Subscriptions name their API by an internal ID, which changes if the API is recreated. They are
	// deleted with their API, so any subscription with the last known ID shows that it is current.
	internalID := g.InternalID(api)
	if onAPI, _ := subscriptions.selectShared(ctx, g, l, "api/"+internalID); len(onAPI) == 0 {
		return nil, false
	}
	for _, s := range onAnyAPI {
		if s.APIID == internalID {
			found = append(found, *s)
		}
	}
	return found, true
}
