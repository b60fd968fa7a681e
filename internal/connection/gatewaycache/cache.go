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

// Package gatewaycache caches the objects of one kind at one gateway for all managed resources that
// subscribe to them.
//
// A gateway has up to ten thousand objects of a kind. If each managed resource polled its own
// object, those reads would be most of the gateway's traffic and would rarely show a change.
// Instead, one list per interval serves all subscribers, and notifies those whose object changed.
package gatewaycache

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
)

// A Source reads the objects of one kind at one gateway. List and Get must have their own timeouts,
// since the cache does not cancel a request while a caller waits for it.
type Source[T any] struct {
	// List returns all objects.
	List func(ctx context.Context) ([]T, error)

	// Get returns one object. Its error is passed on unchanged. Get is nil if an object can only be
	// found by listing; an object missing from the list is then served as nil, without an error.
	Get func(ctx context.Context, id string) (*T, error)

	// OnlyListed reports whether Get cannot read a key, which is then served as if Get were nil. It
	// is called with the cache's lock held. Optional.
	OnlyListed func(id string) bool

	// ID returns an object's key. ID and Same are called with the cache's lock held.
	ID func(*T) string

	// Keys returns the keys under which Select finds an object. Only Select needs it.
	Keys func(*T) []string

	// Absent reports whether an error proves that the object does not exist.
	Absent func(error) bool

	// StaysAbsent lets a list that lacks an object renew an earlier proof of its absence.
	StaysAbsent bool

	// Same reports whether two objects are equal in the fields that subscribers use.
	Same func(a, b *T) bool

	// Replaced reports whether the second object was created after the first, which had its ID, was
	// deleted. Only Options.Existence needs it.
	Replaced func(a, b *T) bool
	// SameFailure reports whether two errors have the same cause, even for different objects. If it
	// is nil, all errors do.
	SameFailure func(a, b error) bool
}

// A Cause says why a subscriber is notified.
type Cause string

// The causes, by precedence. A subscriber is notified only of the first that applies.
const (
	// ExistenceChanged means that the object was deleted, or exists again.
	ExistenceChanged Cause = "vanished"
	// Changed means that the object differs from the copy that was served last.
	Changed Cause = "changed"
	// Unreadable means that reads have failed repeatedly, or now fail for another cause.
	Unreadable Cause = "unreadable"
	// Readable means that reads succeed again.
	Readable Cause = "readable"
)

// Options of a cache.
type Options struct {
	// Interval is the maximum age of an object that is served.
	Interval time.Duration

	// Clock measures ages.
	Clock clock.PassiveClock

	// Random returns numbers from 0 to 1 for jitter, so that caches are not all due at once. It
	// defaults to rand.Float64.
	Random func() float64

	// Phase, from 0 to 1, ties the periodic lists to a point of their period, whenever other lists
	// happen. It keeps many caches of one gateway apart. Optional.
	Phase *float64

	// Notify notifies subscribers. It is called without locks held. It must not block, since callers
	// of Get wait for it before they receive a list's result.
	Notify func(c Cause, who []types.NamespacedName)
	// Existence is told when a read shows that a subscriber's object came or went. It is called with
	// the cache's lock held, and must not block. Optional.
	Existence func(id string, change Existence)
}

// A Freshness says how fresh a read must be.
type Freshness struct {
	// MaxAge replaces the interval as the maximum age, if it is positive and shorter.
	MaxAge time.Duration

	// Urgent reads the single object instead of waiting for a list or returning a list's error.
	Urgent bool
	// Since is when the need for the read arose. It is set only in a burst of changes, where one list
	// that began after that time replaces the urgent reads of many subscribers.
	Since time.Time
	// TrustList accepts an object's absence from that list without a Get, and returns ErrNotListed.
	TrustList bool
}

// Cache is the cache of the objects of one kind at one gateway.
//
// An object's age counts from when its request began. Nothing older than the interval is served,
// with one exception: a caller that was already waiting when a request began gets that response
// however long it took, since another request would be no fresher.
type Cache[T any] struct {
	source Source[T]
	o      Options

	mu sync.Mutex
	// seq is a sequence number that increases when a request begins or a write ends. It orders
	// events that have the same clock time.
	seq         uint64
	subscribers map[types.NamespacedName]*subscriber[T]
	entries     map[string]*entry[T]
	writes      map[string]*write

	// pendingList and pendingGets are the requests in flight, which callers can join.
	pendingList *request[T]
	pendingGets map[string]*request[T]

	// fullList is the last list, including the objects without subscribers. It serves new
	// subscribers, which arrive one after another when the provider starts, and the reads of a burst.
	// It is kept only during startup or a burst.
	fullList      *fullList[T]
	keepsFullList bool

	// due is when to list next. refreshAge is the age at which an object is read again.
	due        time.Time
	refreshAge time.Duration
	// expiredSeq is the last call of Expire, and lastListSeq the last successful list.
	expiredSeq, lastListSeq uint64

	// failures counts consecutive failures, failure is the last error, and retryAt is the earliest
	// time for a retry.
	failures int
	failure  error
	retryAt  time.Time
	// reportedFailure is the failure that subscribers were last notified of.
	reportedFailure error

	// Objects are read singly while there are at most maxSingleReads entries. The limit comes from
	// the size of the list that began at lastListAt.
	maxSingleReads int
	lastListAt     time.Time

	// unsharedUntil is when urgent reads may wait for a list again, after such a wait was in vain.
	unsharedUntil time.Time
}

type fullList[T any] struct {
	seq   uint64
	began time.Time
	byID  map[string]*T
	// byKey is built by the first Select, and includes the objects that were created since the list.
	byKey map[string][]*T
}

// New returns an empty cache.
func New[T any](s Source[T], o Options) *Cache[T] {
	if o.Random == nil {
		o.Random = rand.Float64
	}
	if s.SameFailure == nil {
		s.SameFailure = func(_, _ error) bool { return true }
	}
	if o.Notify == nil {
		o.Notify = func(Cause, []types.NamespacedName) {}
	}
	return &Cache[T]{
		source:      s,
		o:           o,
		subscribers: map[types.NamespacedName]*subscriber[T]{},
		entries:     map[string]*entry[T]{},
		writes:      map[string]*write{},
		pendingGets: map[string]*request[T]{},
	}
}

// A query is one call of Get.
type query struct {
	// startSeq is the cache's sequence number when the call began.
	startSeq uint64
	maxAge   time.Duration
	urgent   bool
	since    time.Time
}

// Get returns the object with an ID and subscribes a managed resource to its changes. The result is
// a shallow copy: the caller must not modify its maps, slices or pointers' targets.
func (r *Cache[T]) Get(ctx context.Context, name types.NamespacedName, id string, need Freshness) (*T, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	i := r.subscribe(name, id)
	e := i.entry
	e.refs++
	i.activeReads++
	defer func() {
		i.activeReads--
		r.release(e)
	}()
	q := query{startSeq: r.seq, maxAge: r.o.Interval, urgent: need.Urgent, since: need.Since}
	if need.MaxAge > 0 {
		q.maxAge = min(q.maxAge, need.MaxAge)
	}
	if q.urgent && r.canGet(id) && !r.usable(e, q) && r.awaitList(ctx, q.since) {
		if need.TrustList && e.value == nil && e.missingFromList() && r.unaffectedByWrites(id, e.missingSeq) {
			i.recordServed(e.state(), e.latest())
			return nil, ErrNotListed
		}
	}
	for {
		step := r.choose(e, q)
		switch step {
		case serveCached:
			return i.serve()
		case returnFailure:
			i.gotSharedError = true
			return nil, &sharedError{e.failure}
		case readOne, readList:
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if step == readList || !r.canGet(id) {
			l := r.list(ctx)
			if err := r.wait(ctx, l); err != nil {
				return nil, err
			}
			if l.err != nil {
				i.gotSharedError = true
				return nil, &sharedError{l.err}
			}
			continue
		}
		g := r.get(ctx, id)
		if err := r.wait(ctx, g); err != nil {
			return nil, err
		}
		switch {
		case g.err != nil && !r.source.Absent(g.err):
			return nil, g.err
		case r.usable(e, q):
			return i.serve()
		case r.overlapsWrite(id, g) && r.fresh(g.seq, g.began, q):
			i.recordServed(state[T]{known: true, value: clone(g.value)}, g.seq)
			return clone(g.value), g.err
		}
	}
}

// An action is the next step in answering a query.
type action int

const (
	serveCached action = iota
	returnFailure
	readOne
	readList
)

func (r *Cache[T]) choose(e *entry[T], q query) action {
	switch {
	case r.usable(e, q) && (q.urgent || !e.unreadable()):
		return serveCached
	case !r.unaffectedByWrites(e.id, e.seq), q.urgent:
		return readOne
	case e.failures > 0 && r.o.Clock.Now().Before(r.retryAt):
		return returnFailure
	case e.missingFromList() && e.failures == 0, r.readsSingly():
		return readOne
	}
	return readList
}

// canGet reports whether an object can be read without a list.
func (r *Cache[T]) canGet(id string) bool {
	return r.source.Get != nil && (r.source.OnlyListed == nil || !r.source.OnlyListed(id))
}

// usable reports whether an entry can answer a query.
func (r *Cache[T]) usable(e *entry[T], q query) bool {
	return e.seq != 0 && !e.unconfirmed() && r.unaffectedByWrites(e.id, e.seq) && r.fresh(e.seq, e.began, q)
}

func (r *Cache[T]) fresh(seq uint64, began time.Time, q query) bool {
	return seq > q.startSeq || r.o.Clock.Since(began) <= q.maxAge || r.beganAfter(began, q.since)
}

func (r *Cache[T]) dropFullList() {
	r.fullList = nil
	r.pruneWrites()
}

// Subscribers returns the number of subscribers.
func (r *Cache[T]) Subscribers() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.subscribers)
}

// Age returns the age of the oldest entry, even if that is too old to be served, so the age grows
// while reads fail. It returns false if nothing has been read.
func (r *Cache[T]) Age() (time.Duration, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	age, ok := time.Duration(0), false
	for _, e := range r.entries {
		if e.latest() != 0 {
			age, ok = max(age, r.o.Clock.Since(r.asOf(e))), true
		}
	}
	return age, ok
}

// asOf returns when an entry's state was read. For an object missing from the last list, that list
// counts, since there may be no later request for the object.
func (r *Cache[T]) asOf(e *entry[T]) time.Time {
	if e.missingFromList() && r.lastListAt.After(e.began) {
		return r.lastListAt
	}
	return e.began
}
