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

package gatewaycache

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// An entry is the cached state of an object that has a subscriber.
type entry[T any] struct {
	id string
	// refs counts the subscribers and the Get calls in progress.
	refs int

	// value is the last result. It is nil if the object does not exist, and notFound is then the
	// error that proved it. seq and began identify the request; seq is zero before the first read.
	value    *T
	notFound error
	seq      uint64
	began    time.Time

	// shown is true if the last result of a read, as opposed to a write, was the object.
	shown bool
	// reported is the state that reportExistence last saw.
	reported state[T]

	// listedSeq is the last list that contained the object, and missingSeq the last that did not.
	listedSeq, missingSeq uint64

	// failures counts consecutive failed reads that covered the object, and failure is the last
	// error. errorSeq is the request for this object alone that failed, if any.
	failures int
	failure  error
	errorSeq uint64
	// transition is Readable or Unreadable, and transitionSeq is when that last happened.
	transition    Cause
	transitionSeq uint64
}

// state is what is known of an object: nothing, that it is missing (if only from a list), or its
// value. An unchanged value keeps its pointer, so states can be compared with ==.
type state[T any] struct {
	known bool
	value *T
}

func (e *entry[T]) state() state[T] {
	switch {
	case e.latest() == 0:
		return state[T]{}
	case e.unconfirmed():
		return state[T]{known: true}
	}
	return state[T]{known: true, value: e.value}
}

// latest returns the sequence number of the request that the state comes from.
func (e *entry[T]) latest() uint64 { return max(e.seq, e.missingSeq) }

// missingFromList reports whether the last list did not contain the object.
func (e *entry[T]) missingFromList() bool { return e.missingSeq > e.listedSeq }

// unconfirmed reports whether the object is missing from a list that is newer than its value.
func (e *entry[T]) unconfirmed() bool { return e.value != nil && e.seq < e.missingSeq }

// unreadable reports whether reads have failed so often that the cached value is not trusted until
// a read succeeds.
func (e *entry[T]) unreadable() bool { return e.failures >= failureThreshold }

// A subscriber is a managed resource's subscription to one object.
type subscriber[T any] struct {
	entry *entry[T]
	// activeReads counts the Get calls in progress. Their result makes a notification unnecessary.
	activeReads int
	// served is the state that Get last returned, from request seq. notified is the state that the
	// subscriber has been notified of since.
	served, notified state[T]
	seq              uint64
	// gotSharedError is whether Get has returned a sharedError since.
	gotSharedError bool
}

// serve returns the cached object and records it as served.
func (i *subscriber[T]) serve() (*T, error) {
	i.recordServed(i.entry.state(), i.entry.latest())
	return clone(i.entry.value), i.entry.notFound
}

func (i *subscriber[T]) recordServed(s state[T], seq uint64) {
	i.served, i.seq, i.notified, i.gotSharedError = s, seq, state[T]{}, false
}

func clone[T any](v *T) *T {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// subscribe subscribes a managed resource to an object, and ends its subscription to any other.
func (r *Cache[T]) subscribe(name types.NamespacedName, id string) *subscriber[T] {
	if i, ok := r.subscribers[name]; ok {
		if i.entry.id == id {
			return i
		}
		r.forget(name)
	}
	e, ok := r.entries[id]
	if !ok {
		e = r.addEntry(id)
	}
	e.refs++
	i := &subscriber[T]{entry: e}
	r.subscribers[name] = i
	return i
}

// addEntry creates an entry from the full list, if that was kept. The entry inherits the cache's
// current failures.
func (r *Cache[T]) addEntry(id string) *entry[T] {
	e := &entry[T]{id: id, failures: r.failures, failure: r.failure}
	r.entries[id], r.keepsFullList = e, true
	if s := r.fullList; s != nil {
		if v, ok := s.byID[id]; ok {
			r.store(e, s.seq, s.began, v, nil)
		} else {
			r.markMissing(e, s.seq, s.began)
		}
	}
	return e
}

// Forget unsubscribes a managed resource.
func (r *Cache[T]) Forget(name types.NamespacedName) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.forget(name)
	if len(r.subscribers) == 0 {
		r.dropFullList()
	}
}

func (r *Cache[T]) forget(name types.NamespacedName) {
	if i, ok := r.subscribers[name]; ok {
		delete(r.subscribers, name)
		r.release(i.entry)
	}
}

func (r *Cache[T]) release(e *entry[T]) {
	e.refs--
	if e.refs == 0 {
		delete(r.entries, e.id)
		r.pruneWrite(e.id)
	}
}
