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
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Subscriber is a managed resource that is enqueued when a gateway object changes.
type Subscriber struct {
	Kind gateway.Kind
	Name types.NamespacedName
}

// subscribers records whose caches each managed resource subscribes to, so that it subscribes
// through only one client.
type subscribers struct {
	mu     sync.Mutex
	caches map[Subscriber]*cacheSet
	// pending are the resources that are about to read their own object again, and have not yet.
	pending sets.Set[Subscriber]
}

// subscribe records that a resource read its own object from a set of caches. Nil unsubscribes the
// resource.
func (l *subscribers) subscribe(subscriber Subscriber, caches *cacheSet) {
	l.move(subscriber, caches)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pending.Delete(subscriber)
}

// move assigns a resource to a set of caches, or to none if nil, and unsubscribes it from the
// previous set.
func (l *subscribers) move(subscriber Subscriber, to *cacheSet) {
	l.mu.Lock()
	previous := l.caches[subscriber]
	if l.caches == nil {
		l.caches = map[Subscriber]*cacheSet{}
	}
	if l.caches[subscriber] = to; to == nil {
		delete(l.caches, subscriber)
	}
	l.mu.Unlock()
	if previous != nil && previous != to {
		previous.forget(subscriber)
	}
}

// cachesOf returns the caches that a resource subscribes to, or nil.
func (l *subscribers) cachesOf(subscriber Subscriber) *cacheSet {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.caches[subscriber]
}

// byKind returns the subscribers of a set of caches.
func (l *subscribers) byKind(o *cacheSet) map[gateway.Kind][]types.NamespacedName {
	l.mu.Lock()
	defer l.mu.Unlock()
	out := map[gateway.Kind][]types.NamespacedName{}
	for subscriber, at := range l.caches {
		if at == o {
			out[subscriber.Kind] = append(out[subscriber.Kind], subscriber.Name)
		}
	}
	return out
}

// BeginRead records that a managed resource is about to read its object again. Its earlier
// subscription may be for an object that it no longer uses.
func (p *Pool) BeginRead(subscriber Subscriber) {
	p.subscribers.mu.Lock()
	defer p.subscribers.mu.Unlock()
	if p.subscribers.pending == nil {
		p.subscribers.pending = sets.New[Subscriber]()
	}
	p.subscribers.pending.Insert(subscriber)
	if o := p.subscribers.caches[subscriber]; o != nil {
		o.routes.table.StopWaiting(routeWatcher{subscriber, o.routes})
	}
}

// IsSubscribed reports whether a managed resource has subscribed to its own object since the last
// BeginRead, and so will be enqueued when that object changes.
func (p *Pool) IsSubscribed(subscriber Subscriber) bool {
	p.subscribers.mu.Lock()
	defer p.subscribers.mu.Unlock()
	return p.subscribers.caches[subscriber] != nil && !p.subscribers.pending.Has(subscriber)
}

// Unsubscribe unsubscribes a managed resource that was deleted.
func (p *Pool) Unsubscribe(subscriber Subscriber) {
	p.subscribers.subscribe(subscriber, nil)
	p.families.set(subscriber)
	p.Await(subscriber)
}
