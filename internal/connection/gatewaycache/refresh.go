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
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

const (
	// failureThreshold is how many consecutive failures make an object unreadable. A single failure
	// is usually over before subscribers need to know.
	failureThreshold = 2
	// minPause is the shortest time between a failure and the retry.
	minPause = time.Second
	// Objects are read singly if the gateway has more than singleReadRatio objects per entry, and
	// there are at most singleReadLimit entries.
	singleReadRatio = 100
	singleReadLimit = 50
	// relistIntervals is after how many intervals a list checks that ratio again.
	relistIntervals = 20
	// parallelReads is how many single reads run at a time.
	parallelReads = 4
)

// Refresh reads again if the cache is due and has subscribers, and notifies those whose object
// changed. Call it about once a second. It blocks until the reads end.
func (r *Cache[T]) Refresh(ctx context.Context) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := r.o.Clock.Now()
	if r.fullList != nil && now.Sub(r.fullList.began) > r.o.Interval {
		r.dropFullList()
	}
	switch {
	case len(r.subscribers) == 0, now.Before(r.retryAt), ctx.Err() != nil:
	case r.readsSingly():
		r.refreshSingly(ctx)
	case !now.Before(r.due), r.lastListSeq < r.expiredSeq:
		// Subscribers learn of a failure through Notify.
		_ = r.wait(ctx, r.list(ctx))
	}
}

// ListIfDue is Refresh for a cache without subscribers, whose Source passes the list on.
func (r *Cache[T]) ListIfDue(ctx context.Context) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.o.Clock.Now().Before(r.due) {
		_ = r.wait(ctx, r.list(ctx)) // The next call tries again.
	}
}

// pause returns how long to wait after a failure.
func (r *Cache[T]) pause() time.Duration { return max(r.o.Interval/6, minPause) }

// nextRefreshAge returns the age at which to read again: early enough that Get normally does not
// have to wait.
func (r *Cache[T]) nextRefreshAge() time.Duration {
	return time.Duration(float64(r.o.Interval) * (0.75 + 0.05*r.o.Random()))
}

// nextList returns when to list again after a list that began at a time.
func (r *Cache[T]) nextList(began time.Time) time.Time {
	if r.o.Phase == nil {
		return began.Add(r.refreshAge)
	}
	period := r.o.Interval * 4 / 5
	offset := time.Duration(*r.o.Phase * float64(period))
	return began.Add(-offset).Truncate(period).Add(period + offset)
}

// readsSingly reports whether objects are read one by one. That avoids listing a gateway that has
// far more objects than the cache has entries.
func (r *Cache[T]) readsSingly() bool {
	if len(r.entries) == 0 || len(r.entries) > r.maxSingleReads || r.o.Clock.Since(r.lastListAt) >= relistIntervals*r.o.Interval {
		return false
	}
	for id := range r.entries {
		if !r.canGet(id) {
			return false
		}
	}
	return true
}

// storeList updates the cache from a successful list.
func (r *Cache[T]) storeList(l *request[T], items []T) {
	for k := range items {
		v := &items[k]
		e := r.entries[r.source.ID(v)]
		if e == nil {
			continue
		}
		e.listedSeq = l.seq
		// Skip objects that a write overlapped, so that the write notifies no subscriber.
		if r.unaffectedByWrites(e.id, l.seq) {
			r.store(e, l.seq, l.began, v, nil)
		}
	}
	for _, e := range r.entries {
		if e.listedSeq != l.seq && r.unaffectedByWrites(e.id, l.seq) {
			r.markMissing(e, l.seq, l.began)
		}
		e.succeeded(l.seq)
	}
	r.failures, r.failure, r.retryAt = 0, nil, time.Time{}
	r.refreshAge = r.nextRefreshAge()
	r.due, r.lastListSeq = r.nextList(l.began), l.seq
	r.maxSingleReads, r.lastListAt = min(singleReadLimit, max(0, len(items)-1)/singleReadRatio), l.began
	r.fullList = nil
	if r.keepsFullList {
		r.fullList = &fullList[T]{seq: l.seq, began: l.began, byID: make(map[string]*T, len(items))}
		for k := range items {
			r.fullList.byID[r.source.ID(&items[k])] = &items[k]
		}
	}
	r.keepsFullList = false
}

// markMissing records that an object is missing from a list. Only a Get proves that the object does
// not exist, unless Get cannot read it.
func (r *Cache[T]) markMissing(e *entry[T], seq uint64, began time.Time) {
	e.missingSeq = seq
	if !r.canGet(e.id) {
		r.store(e, seq, began, nil, nil)
	}
	// A write since the proof may have created the object.
	if r.source.StaysAbsent && e.notFound != nil && r.unaffectedByWrites(e.id, e.seq) {
		r.store(e, seq, began, nil, e.notFound)
	}
	r.reportExistence(e)
}

// refreshSingly reads the objects that are due, one by one. It stops at the first error other than
// "not found", so that an outage costs one timeout and not one per object. Objects that failed
// before are read last, so that they do not starve the others.
func (r *Cache[T]) refreshSingly(ctx context.Context) {
	var due []*entry[T]
	for _, e := range r.entries {
		if e.failures > 0 || e.seq < r.expiredSeq || r.o.Clock.Since(e.began) >= r.refreshAge {
			due = append(due, e)
		}
	}
	if len(due) == 0 {
		return
	}
	slices.SortFunc(due, func(a, b *entry[T]) int {
		return cmp.Or(cmp.Compare(a.errorSeq, b.errorSeq), a.began.Compare(b.began), cmp.Compare(a.id, b.id))
	})
	var failure error
	left, ended := due, false
	read := map[*entry[T]]bool{}
	worker := func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		for len(left) > 0 && !ended {
			e := left[0]
			left = left[1:]
			g := r.get(ctx, e.id)
			err := r.wait(ctx, g)
			switch {
			case err != nil:
				ended, failure = true, cmp.Or(failure, r.timeoutError(g, err))
			case g.err != nil && !r.source.Absent(g.err):
				ended, failure = true, cmp.Or(failure, g.err)
				e.errorSeq = g.seq
			default:
				read[e] = true
			}
		}
	}
	r.mu.Unlock()
	var readers sync.WaitGroup
	for range min(parallelReads, len(due)) {
		readers.Go(worker)
	}
	readers.Wait()
	r.mu.Lock()

	r.seq++
	seq := r.seq
	for e := range read {
		e.succeeded(seq)
	}
	switch {
	case failure != nil:
		r.failed(seq, failure, func(yield func(*entry[T]) bool) {
			for _, e := range due {
				if !read[e] && !yield(e) {
					return
				}
			}
		})
	case !ended:
		r.failures, r.failure, r.retryAt = 0, nil, time.Time{}
		r.refreshAge = r.nextRefreshAge()
	}
	notifications := r.collectNotifications(seq)
	r.mu.Unlock()
	r.notify(notifications)
	r.mu.Lock()
}

// listFailed counts a failure for all objects, except during the pause after the last failure: two
// failures at the same moment are not an outage.
func (r *Cache[T]) listFailed(l *request[T], err error) {
	if !r.o.Clock.Now().Before(r.retryAt) {
		r.failed(l.seq, err, maps.Values(r.entries))
	}
}

// failed counts a failed read for the given entries. Their values are kept, so that changes during
// the outage are detected afterwards.
func (r *Cache[T]) failed(seq uint64, err error, entries iter.Seq[*entry[T]]) {
	// A new cause is reported once it repeats, as the first cause was.
	newCause := r.failures >= failureThreshold && r.source.SameFailure(r.failure, err) && !r.source.SameFailure(r.reportedFailure, err)
	r.failures++
	if r.failures == failureThreshold || newCause {
		r.reportedFailure = err
	}
	r.failure = err
	r.retryAt = r.o.Clock.Now().Add(r.pause())
	r.due = r.retryAt
	for e := range entries {
		e.failures++
		e.failure = err
		if e.failures == failureThreshold || newCause && e.unreadable() {
			e.transition, e.transitionSeq = Unreadable, seq
		}
	}
}

func (e *entry[T]) succeeded(seq uint64) {
	if e.unreadable() {
		e.transition, e.transitionSeq = Readable, seq
	}
	e.failures, e.failure, e.errorSeq = 0, nil, 0
}

// collectNotifications returns the subscribers to notify after a read succeeded or failed. A
// subscriber with a Get in progress learns of a change from that call instead.
func (r *Cache[T]) collectNotifications(seq uint64) map[Cause][]types.NamespacedName {
	notifications := map[Cause][]types.NamespacedName{}
	for name, i := range r.subscribers {
		var c Cause
		if i.activeReads == 0 {
			c = r.changeFor(i)
		}
		if c == "" && i.entry.transitionSeq == seq {
			c = i.entry.transition
		}
		if c == "" && i.gotSharedError && i.entry.failures == 0 {
			c = Readable
		}
		if c == Readable {
			i.gotSharedError = false
		}
		if c != "" {
			notifications[c] = append(notifications[c], name)
		}
	}
	return notifications
}

// changeFor returns how a subscriber's object changed, or "". Each change is returned once.
func (r *Cache[T]) changeFor(i *subscriber[T]) Cause {
	served, current := i.served, i.entry.state()
	switch {
	case !served.known, !current.known, i.entry.latest() < i.seq, current == i.notified && current != served:
		return ""
	case current == served, served.value != nil && current.value != nil && r.source.Same(served.value, current.value):
		i.served, i.notified = current, state[T]{}
		return ""
	}
	i.notified = current
	if served.value == nil || current.value == nil {
		return ExistenceChanged
	}
	return Changed
}

func (r *Cache[T]) notify(notifications map[Cause][]types.NamespacedName) {
	for _, c := range []Cause{ExistenceChanged, Changed, Unreadable, Readable} {
		if len(notifications[c]) > 0 {
			r.o.Notify(c, notifications[c])
		}
	}
}
