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
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/capacity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// ObserveAPIKeys returns a parent's keys of the gateway.APIKeyFamily of a name, from the cache if that
// is recent enough. The caller must not modify them. It returns an error with
// gateway.ReasonMissingDependency if the parent does not exist.
func (g *Gateway) ObserveAPIKeys(ctx context.Context, l ReadOptions, parent gateway.APIKeyParent, name string) ([]gateway.APIKey, error) {
	name = gateway.APIKeyFamily(name)
	lists, ok := g.gate.caches.all()[apiKeyCollections{}].sharedList.(*apiKeyLists)
	if !ok {
		list := newAPIKeyList(parent, func(gatewaycache.Existence) {})
		return list.result(list.collection.getLive(ctx, g.Client, name))
	}
	endWait := beginWait(ctx)
	defer endWait()
	subscriber := Subscriber{gateway.KindAPIKey, l.Subscriber}
	g.gate.pool.subscribers.subscribe(subscriber, g.gate.caches)
	g.SetParents(subscriber, parent)
	list, release := lists.acquire(l.Subscriber, parent)
	defer release()
	// A list from earlier in a burst may lack a key that a POST would overwrite.
	l.Since = time.Time{}
	return list.result(list.cache.Get(ctx, l.Subscriber, name, l.Freshness))
}

// An apiKeyFamily is the keys that one ApiKey may have, so that it learns of a change to any of them.
type apiKeyFamily struct {
	name string
	keys []gateway.APIKey
}

func familiesOf(keys []gateway.APIKey) (families []apiKeyFamily) {
	index := map[string]int{}
	for _, k := range keys {
		name := gateway.APIKeyFamily(k.Name)
		i, ok := index[name]
		if !ok {
			i, index[name], families = len(families), len(families), append(families, apiKeyFamily{name: name})
		}
		families[i].keys = append(families[i].keys, k)
	}
	return families
}

func (f *apiKeyFamily) size() capacity.Size { return capacity.Sum(f.keys, capacity.OfAPIKey) }

// An apiKeyList is the collection of one parent's keys.
type apiKeyList struct {
	collection collection[apiKeyFamily]
	cache      *gatewaycache.Cache[apiKeyFamily]
	size       *listSize

	// parentMissing is the last list's 404, or nil. The cache takes a missing parent for an empty
	// list, since a failed list would count as an outage.
	parentMissing atomic.Pointer[gateway.Error]

	// readers counts the reads in progress, under the lock of apiKeyLists.
	readers int
}

// newAPIKeyList returns a collection that calls report when a list shows that the parent went or came.
func newAPIKeyList(parent gateway.APIKeyParent, report func(gatewaycache.Existence)) *apiKeyList {
	l := &apiKeyList{}
	var listed atomic.Bool
	l.collection = collection[apiKeyFamily]{subscriber: gateway.KindAPIKey, size: (*apiKeyFamily).size, source: func(c *gateway.Client) gatewaycache.Source[apiKeyFamily] {
		return gatewaycache.Source[apiKeyFamily]{
			List: func(ctx context.Context) ([]apiKeyFamily, error) {
				keys, err := c.ListAPIKeys(ctx, parent)
				if r := gateway.ReasonOf(err); err != nil && r != gateway.ReasonMissingDependency && r != gateway.ReasonUnsafeID {
					return nil, err
				}
				wasMissing := l.parentMissing.Swap(gateway.AsError(err)) != nil
				switch first := !listed.Swap(true); {
				case wasMissing && err == nil:
					report(gatewaycache.Appeared)
				case !wasMissing && err != nil && !first:
					report(gatewaycache.Lost)
				}
				return familiesOf(keys), nil //nolint:nilerr // A missing parent has no keys.
			},
			ID: func(f *apiKeyFamily) string { return f.name },
		}
	}}
	return l
}

// result explains the absence of a key by the absence of its parent.
func (l *apiKeyList) result(f *apiKeyFamily, err error) ([]gateway.APIKey, error) {
	if f != nil {
		return f.keys, err
	}
	if missing := l.parentMissing.Load(); missing != nil && err == nil {
		failure := *missing
		failure.Reason = gateway.ReasonMissingDependency
		return nil, &failure
	}
	return nil, err
}

// apiKeyCollections declares one collection for each parent, because a gateway lists keys only by
// parent.
type apiKeyCollections struct{}

func (apiKeyCollections) newCache(c *gateway.Client, o gatewaycache.Options, notify notifier) cache {
	// Steps of the golden ratio spread any number of parents evenly over the poll.
	phase := 0.0
	return cache{subscriber: gateway.KindAPIKey, sharedList: &apiKeyLists{
		byParent: map[gateway.APIKeyParent]*apiKeyList{},
		parents:  map[types.NamespacedName]gateway.APIKeyParent{},
		newList: func(parent gateway.APIKeyParent) *apiKeyList {
			l := newAPIKeyList(parent, func(change gatewaycache.Existence) { notify.parentChanged(parent, change, true) })
			phase = math.Mod(phase+math.Phi, 1)
			o.Phase = new(phase)
			created := l.collection.newCache(c, o, notify)
			l.cache, _ = created.sharedList.(*gatewaycache.Cache[apiKeyFamily])
			l.size = created.size
			return l
		},
	}}
}

// apiKeyLists are the caches of the parents that have subscribers at one gateway.
type apiKeyLists struct {
	newList func(gateway.APIKeyParent) *apiKeyList

	mu       sync.Mutex
	byParent map[gateway.APIKeyParent]*apiKeyList
	// parents has the parent that each managed resource subscribes to.
	parents map[types.NamespacedName]gateway.APIKeyParent
}

// acquire returns a parent's cache for a read, and ends the resource's subscription to any other.
func (a *apiKeyLists) acquire(who types.NamespacedName, parent gateway.APIKeyParent) (l *apiKeyList, release func()) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.parents[who] != parent {
		a.forget(who)
	}
	if l = a.byParent[parent]; l == nil {
		l = a.newList(parent)
	}
	a.byParent[parent], a.parents[who] = l, parent
	l.readers++
	return l, func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		l.readers--
	}
}

// Invalidate makes the earlier reads of a managed resource's key stale.
func (a *apiKeyLists) Invalidate(who types.NamespacedName) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if l := a.byParent[a.parents[who]]; l != nil {
		l.cache.Invalidate(who)
	}
}

// Forget unsubscribes a managed resource.
func (a *apiKeyLists) Forget(who types.NamespacedName) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.forget(who)
}

func (a *apiKeyLists) forget(who types.NamespacedName) {
	if l := a.byParent[a.parents[who]]; l != nil {
		l.cache.Forget(who)
	}
	delete(a.parents, who)
}

// inUse returns the caches that have subscribers or readers, and drops the others.
func (a *apiKeyLists) inUse() []*apiKeyList {
	a.mu.Lock()
	defer a.mu.Unlock()
	maps.DeleteFunc(a.byParent, func(_ gateway.APIKeyParent, l *apiKeyList) bool { return l.readers == 0 && l.cache.Subscribers() == 0 })
	return slices.Collect(maps.Values(a.byParent))
}

// Writing marks the keys with a name as stale under every parent, since a call does not name its
// parent. The writer has read the key before, so its parent's cache exists.
func (a *apiKeyLists) Writing(name string) (done func()) {
	var ends []func()
	for _, l := range a.inUse() {
		ends = append(ends, l.cache.Writing(gateway.APIKeyFamily(name)))
	}
	return func() {
		for _, end := range ends {
			end()
		}
	}
}

// Refresh lists the parents that are due, one after another.
func (a *apiKeyLists) Refresh(ctx context.Context) {
	for _, l := range a.inUse() {
		l.cache.Refresh(ctx)
	}
}

// Age returns the age of the oldest list.
func (a *apiKeyLists) Age() (oldest time.Duration, ok bool) {
	for _, l := range a.inUse() {
		age, read := l.cache.Age()
		oldest, ok = max(oldest, age), ok || read
	}
	return oldest, ok
}

// Subscribers returns the number of subscribers.
func (a *apiKeyLists) Subscribers() int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return len(a.parents)
}
