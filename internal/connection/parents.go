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
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Parent is an artifact with subscriptions or keys. The gateway deletes them with it.
type Parent = gateway.APIKeyParent

// AnyAPI is the parent of a subscription that names its API by the internal ID. The gateway does not
// show an API's internal ID, so the loss of any API may be the loss of that parent.
func AnyAPI() Parent { return Parent{Kind: gateway.KindRestAPI} }

// A ParentHistory says when the provider last learnt that a parent went or came.
type ParentHistory struct{ Went, Came time.Time }

// A parentKey has no provider config, since a child may use another than its parent.
type parentKey struct {
	endpoint gateway.Endpoint
	Parent
}

// A family is a parent that has children.
type family struct {
	ParentHistory
	missing, softDeleted bool
	children             sets.Set[Subscriber]
	call                 keyCall
}

// A child is a managed resource whose gateway object goes with a parent.
type child struct {
	parents []parentKey
	// orphaned is true if the provider saw the parent itself go, until TakeOrphaned.
	orphaned bool
}

// families records which managed resources to enqueue when a parent goes or comes. A parent without
// children costs nothing.
type families struct {
	mu       sync.Mutex
	byParent map[parentKey]*family
	byChild  map[Subscriber]*child
}

// set replaces the parents of a managed resource. None removes the resource.
func (f *families) set(who Subscriber, parents ...parentKey) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.byChild == nil {
		f.byParent, f.byChild = map[parentKey]*family{}, map[Subscriber]*child{}
	}
	if was := f.byChild[who]; was != nil {
		if slices.Equal(was.parents, parents) {
			return
		}
		for _, key := range was.parents {
			if f.byParent[key].children.Delete(who).Len() == 0 {
				delete(f.byParent, key)
			}
		}
		delete(f.byChild, who)
	}
	for _, key := range parents {
		if f.byParent[key] == nil {
			f.byParent[key] = &family{children: sets.New[Subscriber]()}
		}
		f.byParent[key].children.Insert(who)
		f.byChild[who] = &child{parents: parents}
	}
}

// record notes that a parent went or came, and returns its children. Every child of a missing parent
// finds it missing, and every start finds parents present, so those reports count only if they are news.
func (f *families) record(key parentKey, change gatewaycache.Existence, byChild bool, now time.Time) []Subscriber {
	f.mu.Lock()
	defer f.mu.Unlock()
	p, missing := f.byParent[key], change == gatewaycache.Absent || change == gatewaycache.Lost
	if p == nil || (byChild || change == gatewaycache.Present) && p.missing == missing {
		return nil
	}
	p.missing = missing
	p.call.outdate()
	went := missing || change == gatewaycache.Replaced
	if went {
		p.Went = now
	}
	if !missing {
		p.Came = now
	}
	if key.Parent != AnyAPI() {
		for who := range p.children {
			c := f.byChild[who]
			c.orphaned = c.orphaned || went && !byChild && change != gatewaycache.Absent
		}
	}
	return p.children.UnsortedList()
}

// parentChanged has the children of a parent read again. The lock of the parent's cache may be held.
// If a list of keys showed the change, listed are the caches of that list.
func (p *Pool) parentChanged(key parentKey, change gatewaycache.Existence, byChild bool, listed *cacheSet) {
	children := p.families.record(key, change, byChild, p.o.Now())
	names := map[gateway.Kind][]types.NamespacedName{}
	for _, who := range children {
		if caches := p.subscribers.cachesOf(who); listed == nil || caches != listed || who.Kind != gateway.KindAPIKey {
			caches.invalidate(who)
		} else if change == gatewaycache.Lost {
			continue // The list is current, and enqueues the keys that it lacks.
		}
		names[who.Kind] = append(names[who.Kind], who.Name)
	}
	for kind := range names {
		p.o.Enqueue(kind, gatewaycache.ExistenceChanged, names[kind])
	}

	// A child's report that is no news has no children here.
	lost := change == gatewaycache.Lost || change == gatewaycache.Replaced
	if key.Kind != gateway.KindRestAPI || !lost || byChild && len(children) == 0 {
		return
	}
	// One list finds the subscriptions that were on this API.
	for _, who := range p.families.record(parentKey{key.endpoint, AnyAPI()}, gatewaycache.Lost, false, p.o.Now()) {
		if c, ok := p.subscribers.cachesOf(who).all()[subscriptions].sharedList.(*gatewaycache.Cache[gateway.Subscription]); ok {
			c.Expire()
		}
	}
}

// SetParents has a managed resource enqueued, and its object read again, as soon as the provider
// learns that a parent went or came. Call it before the read.
func (g *Gateway) SetParents(who Subscriber, parents ...Parent) {
	if !g.CachesReads() {
		return
	}
	keys := make([]parentKey, len(parents))
	for i, p := range parents {
		keys[i] = parentKey{g.Endpoint(), p}
	}
	g.gate.pool.families.set(who, keys...)
}

// ReportParent tells a parent's children what a request for one of them showed of the parent.
func (g *Gateway) ReportParent(p Parent, change gatewaycache.Existence) {
	g.gate.pool.parentChanged(parentKey{g.Endpoint(), p}, change, true, nil)
}

// ParentHistory returns what the provider has learnt of a parent since the parent has children.
func (g *Gateway) ParentHistory(p Parent) ParentHistory {
	f := &g.gate.pool.families
	f.mu.Lock()
	defer f.mu.Unlock()
	if known := f.byParent[parentKey{g.Endpoint(), p}]; known != nil {
		return known.ParentHistory
	}
	return ParentHistory{}
}

// TakeOrphaned reports whether the provider has deleted a resource's parent, or a resource of that
// parent has seen it go, since the last call.
func (g *Gateway) TakeOrphaned(who Subscriber) (orphaned bool) {
	f := &g.gate.pool.families
	f.mu.Lock()
	defer f.mu.Unlock()
	if c := f.byChild[who]; c != nil {
		orphaned, c.orphaned = c.orphaned, false
	}
	return orphaned
}

// replaced reports whether two reads of a handle show different objects.
func replaced(a, b *gateway.ResourceStatus) bool {
	return a != nil && b != nil && !gateway.SameTime(a.CreatedAt, b.CreatedAt)
}
