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
	"context"
	"errors"
	"fmt"
	"time"
)

// A request is a call to the gateway that several callers can wait for. It has its own context,
// cancelled when the last caller leaves, so that one caller's cancellation does not fail the
// others.
type request[T any] struct {
	seq     uint64
	began   time.Time
	cancel  context.CancelFunc
	waiters int
	// finished is true once the request has returned or was abandoned. The response to an abandoned
	// request is discarded.
	finished bool
	abandon  func(cause error)
	done     chan struct{}

	// value and err may be read once done is closed. A list has no value.
	value *T
	err   error

	// superseded is true if a write has made the request stale, and a later request has taken its place.
	superseded bool
}

// begin starts a request. The request inherits the values of ctx, but not its cancellation.
func (r *Cache[T]) begin(ctx context.Context, abandon func(*request[T], error), run func(context.Context, *request[T])) *request[T] {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	r.seq++
	q := &request[T]{seq: r.seq, began: r.o.Clock.Now(), cancel: cancel, done: make(chan struct{})}
	q.abandon = func(cause error) { abandon(q, cause) }
	go func() {
		defer cancel()
		run(ctx, q)
	}()
	return q
}

// wait blocks until a request or ctx ends. The caller must hold the lock, which is released while
// waiting.
func (r *Cache[T]) wait(ctx context.Context, q *request[T]) error {
	q.waiters++
	r.mu.Unlock()
	var err error
	select {
	case <-q.done:
	case <-ctx.Done():
		err = ctx.Err()
	}
	r.mu.Lock()
	q.waiters--
	if err != nil && q.waiters == 0 && !q.finished {
		q.finished = true
		q.cancel()
		q.abandon(err)
	}
	return err
}

// timeoutError returns an error if a caller's deadline passed although the gateway had enough time
// to respond. Any other end of a wait says nothing about the gateway, and returns nil.
func (r *Cache[T]) timeoutError(q *request[T], cause error) error {
	took := r.o.Clock.Since(q.began)
	if !errors.Is(cause, context.DeadlineExceeded) || took < r.pause() {
		return nil
	}
	return fmt.Errorf("no answer within %s: %w", took.Round(time.Second), cause)
}

// list joins the list in flight, or starts a list.
func (r *Cache[T]) list(ctx context.Context) *request[T] {
	if r.pendingList == nil {
		r.pendingList = r.begin(ctx, r.listAbandoned, r.runList)
	}
	return r.pendingList
}

func (r *Cache[T]) runList(ctx context.Context, l *request[T]) {
	items, err := r.source.List(ctx)
	r.mu.Lock()
	if l.finished {
		r.mu.Unlock()
		return
	}
	l.finished, l.err, r.pendingList = true, err, nil
	if err != nil {
		r.listFailed(l, err)
	} else {
		r.storeList(l, items)
	}
	notifications := r.collectNotifications(l.seq)
	r.pruneWrites()
	r.mu.Unlock()
	r.notify(notifications)
	close(l.done)
}

func (r *Cache[T]) listAbandoned(l *request[T], cause error) {
	r.pendingList = nil
	defer r.pruneWrites()
	err := r.timeoutError(l, cause)
	if err == nil {
		return
	}
	r.listFailed(l, err)
	notifications := r.collectNotifications(l.seq)
	r.mu.Unlock()
	r.notify(notifications)
	r.mu.Lock()
}

// get joins the request in flight for an object, unless a write has made it stale, or starts a
// request.
func (r *Cache[T]) get(ctx context.Context, id string) *request[T] {
	if g, ok := r.pendingGets[id]; ok && r.joinable(id, g) {
		return g
	} else if ok {
		// Only the latest request keeps the record of the write that has made this one stale.
		g.superseded = true
	}
	done := func(g *request[T]) {
		if r.pendingGets[id] == g {
			delete(r.pendingGets, id)
		}
		r.pruneWrite(id)
	}
	g := r.begin(ctx, func(g *request[T], _ error) { done(g) }, func(ctx context.Context, g *request[T]) {
		value, err := r.source.Get(ctx, id)
		r.mu.Lock()
		defer r.mu.Unlock()
		if g.finished {
			// The request was abandoned, and the record of a later write may be pruned already.
			return
		}
		g.finished, g.value, g.err = true, value, err
		if e := r.entries[id]; e != nil && !g.superseded && (err == nil || r.source.Absent(err)) && r.unaffectedByWrites(id, g.seq) {
			r.store(e, g.seq, g.began, value, err)
		}
		done(g)
		close(g.done)
	})
	r.pendingGets[id] = g
	return g
}

// joinable reports whether a request began after the last write to its object ended. A write in
// flight is no reason for a new request, which would overlap that write too.
func (r *Cache[T]) joinable(id string, g *request[T]) bool {
	w := r.writes[id]
	return !g.superseded && (w == nil || w.ended < g.seq)
}

// store caches a result, unless the entry comes from a later request. An unchanged value keeps its
// pointer, which saves comparing it again for each subscriber.
func (r *Cache[T]) store(e *entry[T], seq uint64, began time.Time, value *T, notFound error) {
	if seq <= e.seq {
		return
	}
	e.shown = value != nil
	switch {
	case value == nil:
		e.value = nil
	case e.value == nil || !r.source.Same(e.value, value):
		// Copy the object, since a pointer into a list would keep the whole list in memory.
		e.value = clone(value)
	}
	e.seq, e.began, e.notFound = seq, began, notFound
	r.reportExistence(e)
}
