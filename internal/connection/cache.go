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
	"errors"
	"reflect"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/capacity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// ReadOptions describes a cached read: the managed resource that reads, and how fresh the result must
// be.
type ReadOptions struct {
	// Subscriber is the managed resource. It is enqueued whenever the object changes afterwards.
	Subscriber types.NamespacedName
	gatewaycache.Freshness

	// Second subscribes the resource to this object in addition to its own, until ForgetSecond.
	Second bool

	// byReferrer is true if the resource is of the collection's referrer kind.
	byReferrer bool
}

// secondSuffix makes a second subscriber of a resource's name, which cannot contain a slash.
const secondSuffix = "/second"

func secondOf(name types.NamespacedName) types.NamespacedName {
	name.Name += secondSuffix
	return name
}

// referrerSuffix keeps a resource of the referrer kind apart from an owner with the same name.
const referrerSuffix = "/referrer"

func referrerOf(name types.NamespacedName) types.NamespacedName {
	name.Name += referrerSuffix
	return name
}

// ForgetSecond ends a managed resource's subscription to a second object.
func (g *Gateway) ForgetSecond(subscriber Subscriber) {
	g.gate.caches.forget(Subscriber{subscriber.Kind, secondOf(subscriber.Name)})
}

// Live turns any read into a live read, which makes its own request.
func (l ReadOptions) Live() ReadOptions {
	l.Since = time.Time{}
	return l.Fresh()
}

// Fresh turns a cached read into a live read, except in a burst, where it shares a list that began
// after the need for the read arose.
func (l ReadOptions) Fresh() ReadOptions {
	l.Urgent, l.MaxAge = true, time.Nanosecond
	return l
}

// IsFresh reports whether a read is fresh or live.
func (l ReadOptions) IsFresh() bool { return l == l.Fresh() }

// EnqueueFunc enqueues managed resources whose gateway objects changed.
type EnqueueFunc func(of gateway.Kind, cause gatewaycache.Cause, who []types.NamespacedName)

// A collection declares a list of gateway objects that managed resources share.
type collection[T any] struct {
	// subscriber is the kind of the managed resources that read the collection.
	subscriber gateway.Kind
	// referrer is a kind that reads objects of the collection beside its own. Optional.
	referrer gateway.Kind

	// source needs List and ID. Same defaults to deep equality.
	source func(*gateway.Client) gatewaycache.Source[T]
	// size is nil if the objects take no room in the router.
	size func(*T) capacity.Size
	// recording wraps the list function, to pass its results on. Optional.
	recording func(notifier, listFunc[T]) listFunc[T]
}

// A listFunc lists all objects of a kind.
type listFunc[T any] = func(context.Context) ([]T, error)

// A cacheable is a collection of any type of object.
type cacheable interface {
	newCache(c *gateway.Client, o gatewaycache.Options, notify notifier) cache
}

// A notifier passes on the changes that the caches of one gateway find.
type notifier struct {
	enqueue EnqueueFunc
	// parentChanged is told that a parent went or came. byChild is true if a list of its children showed that.
	parentChanged func(p Parent, change gatewaycache.Existence, byChild bool)
	// gate gets the lists of subscriptions, for its census.
	gate *gate
}

// A cache is one collection at one gateway.
type cache struct {
	sharedList
	size *listSize

	subscriber, referrer gateway.Kind
}

// A sharedList is an gatewaycache.Cache of any type of object.
type sharedList interface {
	Writing(id string) (done func())
	Invalidate(who types.NamespacedName)
	Forget(who types.NamespacedName)
	Refresh(ctx context.Context)
	Age() (age time.Duration, ok bool)
	Subscribers() int
}

func (c *collection[T]) newCache(client *gateway.Client, o gatewaycache.Options, notify notifier) cache {
	source := c.source(client)
	source.SameFailure = sameFailure
	if source.Get != nil {
		source.Absent = gateway.IsNotFound
	}
	if source.Same == nil {
		source.Same = func(a, b *T) bool { return reflect.DeepEqual(a, b) }
	}
	o.Notify = func(cause gatewaycache.Cause, names []types.NamespacedName) {
		byKind := map[gateway.Kind][]types.NamespacedName{}
		for _, name := range names {
			kind := c.subscriber
			if strings.HasSuffix(name.Name, referrerSuffix) {
				kind = c.referrer
			}
			name.Name = strings.TrimSuffix(strings.TrimSuffix(name.Name, referrerSuffix), secondSuffix)
			byKind[kind] = append(byKind[kind], name)
		}
		for kind, who := range byKind {
			notify.enqueue(kind, cause, who)
		}
	}
	if c.subscriber.HasCredentials() {
		o.Existence = func(handle string, change gatewaycache.Existence) {
			notify.parentChanged(Parent{Kind: c.subscriber, Handle: handle}, change, false)
		}
	}
	if c.recording != nil {
		source.List = c.recording(notify, source.List)
	}
	var size *listSize
	if c.size != nil {
		size = &listSize{}
		source.List = measured(source.List, c.size, size)
	}
	return cache{sharedList: gatewaycache.New(source, o), size: size, subscriber: c.subscriber, referrer: c.referrer}
}

// get returns an object and subscribes the managed resource to its changes. A collection that
// has no cache is read live.
func (c *collection[T]) get(ctx context.Context, g *Gateway, l ReadOptions, key string) (*T, error) {
	if c.subscriber.IsRouted() {
		ctx = gateway.WithAbsenceProof(ctx, g.absenceProof(l.Since))
	}
	shared := c.cacheAt(g)
	if shared == nil {
		return c.getLive(ctx, g.Client, key)
	}
	endWait := beginWait(ctx)
	defer endWait()
	value, err := shared.Get(ctx, c.subscribe(g, l), key, l.Freshness)
	if errors.Is(err, gatewaycache.ErrNotListed) {
		return nil, &gateway.Error{Kind: c.subscriber, Verb: gateway.VerbGet, ID: key, Endpoint: g.Endpoint().String(), Reason: gateway.ReasonNotFound, Message: err.Error()}
	}
	return value, err
}

// cacheAt returns the collection's cache at a gateway, or nil if caching is off.
func (c *collection[T]) cacheAt(g *Gateway) *gatewaycache.Cache[T] {
	shared, _ := g.gate.caches.all()[c].sharedList.(*gatewaycache.Cache[T])
	return shared
}

// subscribe assigns a managed resource to a gateway's caches, and returns its name in the cache.
func (c *collection[T]) subscribe(g *Gateway, l ReadOptions) types.NamespacedName {
	o, subscriber := g.gate.caches, Subscriber{c.subscriber, l.Subscriber}
	switch {
	case l.byReferrer:
		g.gate.pool.subscribers.move(Subscriber{c.referrer, l.Subscriber}, o)
		return referrerOf(l.Subscriber)
	case l.Second:
		g.gate.pool.subscribers.move(subscriber, o)
		return secondOf(l.Subscriber)
	}
	g.gate.pool.subscribers.subscribe(subscriber, o)
	return l.Subscriber
}

// allKey selects every object of a collection once.
const allKey = "all"

// selectShared is gatewaycache.Cache.Select, and returns false if caching is off.
func (c *collection[T]) selectShared(ctx context.Context, g *Gateway, l ReadOptions, key string) ([]*T, bool) {
	shared := c.cacheAt(g)
	if shared == nil {
		return nil, false
	}
	endWait := beginWait(ctx)
	defer endWait()
	return shared.Select(ctx, l.Since, key)
}

func (c *collection[T]) getLive(ctx context.Context, client *gateway.Client, key string) (*T, error) {
	source := c.source(client)
	if source.Get != nil && (source.OnlyListed == nil || !source.OnlyListed(key)) {
		return source.Get(ctx, key)
	}
	listed, err := source.List(ctx)
	for i := range listed {
		if source.ID(&listed[i]) == key {
			return &listed[i], nil
		}
	}
	return nil, err
}

// cacheSet contains the caches of one gateway. It is nil if caching is off.
type cacheSet struct {
	caches map[cacheable]cache
	notify notifier
	// settlesAt is when every managed resource has had the time to subscribe.
	settlesAt time.Time
	routes    *routeReader
	// obstaclesDue is when checkObstacles reads again.
	obstaclesDue time.Time
}

// newCacheSet creates all caches at once, since a cache that was created later would miss a write
// in flight. A cache reads nothing until it has a subscriber.
func (p *Pool) newCacheSet(c *gateway.Client, l *gate) *cacheSet {
	o := &cacheSet{caches: map[cacheable]cache{}, settlesAt: p.o.Now().Add(p.o.DriftInterval)}
	o.notify = notifier{enqueue: p.o.Enqueue, gate: l, parentChanged: func(parent Parent, change gatewaycache.Existence, byChild bool) {
		var listed *cacheSet
		if byChild {
			listed = o
		}
		p.parentChanged(parentKey{c.Endpoint(), parent}, change, byChild, listed)
	}}
	for _, declared := range collections() {
		o.caches[declared] = declared.newCache(c, gatewaycache.Options{Interval: p.o.DriftInterval, Clock: passiveClock(p.o.Now), Random: p.o.Random}, o.notify)
	}
	return o
}

func (o *cacheSet) all() map[cacheable]cache {
	if o == nil {
		return nil
	}
	return o.caches
}

// writing marks an object's cached copy as stale, from now until done is called.
func (o *cacheSet) writing(call gateway.Call) (done func()) {
	if call.ID != "" && call.Verb.Writes() {
		for _, c := range o.all() {
			if c.subscriber == call.Kind {
				return o.afterWrite(call, c.Writing(call.ID))
			}
		}
	}
	return func() {}
}

// afterWrite adds the report of a parent's deletion, which no read follows. A failed deletion counts
// too: its response may be lost, and the gateway deletes an LLM provider's keys before it refuses.
func (o *cacheSet) afterWrite(call gateway.Call, done func()) func() {
	if call.Verb != gateway.VerbDelete || !call.Kind.HasCredentials() {
		return done
	}
	return func() {
		done()
		o.notify.parentChanged(Parent{Kind: call.Kind, Handle: call.ID}, gatewaycache.Lost, false)
	}
}

// invalidate makes the cached copies of a managed resource's own objects stale.
func (o *cacheSet) invalidate(subscriber Subscriber) {
	for _, c := range o.all() {
		if c.subscriber == subscriber.Kind {
			c.Invalidate(subscriber.Name)
			c.Invalidate(secondOf(subscriber.Name))
		}
	}
}

func (o *cacheSet) refresh(ctx context.Context) {
	var wg sync.WaitGroup
	for _, c := range o.all() {
		wg.Go(func() { c.Refresh(ctx) })
	}
	wg.Wait()
	o.routes.refresh(ctx)
	o.notify.gate.dropOldSearch()
	o.notify.gate.dropOldArtifacts()
}

// ages returns the age of each kind's cache, if the cache has subscribers.
func (o *cacheSet) ages() map[gateway.Kind]time.Duration {
	out := map[gateway.Kind]time.Duration{}
	for _, c := range o.all() {
		if age, ok := c.Age(); ok {
			out[c.subscriber] = age
		}
	}
	return out
}

// forget ends all subscriptions of a managed resource.
func (o *cacheSet) forget(subscriber Subscriber) {
	if o != nil {
		o.routes.table.Forget(routeWatcher{subscriber, o.routes})
	}
	for _, c := range o.all() {
		if c.subscriber == subscriber.Kind {
			c.Forget(subscriber.Name)
			c.Forget(secondOf(subscriber.Name))
		} else if c.referrer == subscriber.Kind {
			c.Forget(referrerOf(subscriber.Name))
		}
	}
}

// CachesReads reports whether reads from the gateway are cached and shared.
func (g *Gateway) CachesReads() bool { return g.gate.caches != nil }

// A passiveClock adapts a function to clock.PassiveClock.
type passiveClock func() time.Time

// Now returns the current time.
func (c passiveClock) Now() time.Time { return c() }

// Since returns the time elapsed since t.
func (c passiveClock) Since(t time.Time) time.Duration { return c().Sub(t) }

// sameFailure reports whether two calls failed with the same HTTP status, or both without a
// response. Messages are not compared, since they name the object that was called.
func sameFailure(a, b error) bool {
	x, y := gateway.AsError(a), gateway.AsError(b)
	return x == nil || y == nil || x.HTTPStatus == y.HTTPStatus
}
