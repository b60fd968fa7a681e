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

package selfservice

import (
	"context"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// A Key names a product or an access in a Cache.
type Key struct{ group, kind, namespace, name string }

// String returns the key as a value of a field index.
func (k Key) String() string { return k.kind + "." + k.group + "/" + k.namespace + "/" + k.name }

// KeysOf returns the product and the access that decide about a resource. It returns none for a resource
// that no access composed.
func KeysOf(o metav1.Object) []Key {
	name, composed := ProductOf(o)
	if !composed {
		return nil
	}
	return append(accessKeysOf(o), productKey(name))
}

// A Cache has the products and accesses of the cluster. A nil *Cache has none.
type Cache struct {
	// namespaces is nil if the provider may not read Namespaces.
	namespaces client.Reader
	clock      clock.PassiveClock

	// listed is closed once the first list of each kind has arrived, or will not arrive soon.
	listed chan struct{}

	mu        sync.RWMutex
	products  map[Key]product
	accesses  map[Key]access
	timers    map[Key]*time.Timer
	listeners []func(Key)
}

// NewCache returns an empty cache. namespaces reads the metadata of Namespaces, and may be nil.
func NewCache(namespaces client.Reader, c clock.PassiveClock) *Cache {
	listed := make(chan struct{})
	close(listed)
	return &Cache{
		namespaces: namespaces, clock: c, listed: listed,
		products: map[Key]product{}, accesses: map[Key]access{}, timers: map[Key]*time.Timer{},
	}
}

// OnChange has a function called whenever a product or an access may give another veto: after an edit, when
// an access, an approval or a denial expires, and when an API reaches its sunset.
func (c *Cache) OnChange(changed func(Key)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.listeners = append(c.listeners, changed)
}

// announce calls the listeners, and again at the next expiry or sunset.
func (c *Cache) announce(key Key) {
	c.mu.Lock()
	if t := c.timers[key]; t != nil {
		t.Stop()
		delete(c.timers, key)
	}
	now, listeners := c.clock.Now(), c.listeners
	if end := grant.Next(now, c.products[key].Spec.NextEnd(now), c.accesses[key].ExpiresAt); end != "" {
		c.timers[key] = time.AfterFunc(end.Time().Sub(now), func() { c.announce(key) })
	}
	c.mu.Unlock()
	for _, changed := range listeners {
		changed(key)
	}
}

// Remove a product or an access. That opens and closes nothing, but the resources of a product stop showing
// that the provider enforces it.
func (c *Cache) Remove(o client.Object) {
	key := keyOf(o)
	c.mu.Lock()
	delete(c.products, key)
	delete(c.accesses, key)
	c.mu.Unlock()
	c.announce(key)
}

func keyOf(o client.Object) Key {
	kind := o.GetObjectKind().GroupVersionKind()
	return Key{kind.Group, kind.Kind, o.GetNamespace(), o.GetName()}
}

// AwaitList waits for the first lists after a start, if an access composed a resource. The provider may have
// stopped after it closed an access and before it recorded that.
func (c *Cache) AwaitList(ctx context.Context, o metav1.Object) {
	if _, composed := ProductOf(o); composed && c != nil {
		select {
		case <-c.listed:
		case <-ctx.Done():
		}
	}
}

// Judge returns the veto on a managed resource. It reads only caches.
func (c *Cache) Judge(ctx context.Context, mg v1alpha1.Managed) Veto {
	at := ObservedOf(mg)
	access, plan, composed := grant.AccessOf(mg)
	if !composed {
		// A resource that has left its product drops the last answer.
		return Veto{Outdated: at.Grant != nil, NeedsReconcile: at.Grant != nil}
	}
	if c == nil {
		return Veto{}
	}
	f := facts{Observed: at, Access: access, Plan: plan, Recorded: grant.Recorded(mg.GetAnnotations()), Now: c.clock.Now()}
	c.addProduct(ctx, &f)
	f.Team = c.teamFactsOf(mg, f.Now)
	return decideVeto(f)
}
