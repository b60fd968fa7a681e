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

// Package fairqueue shares the workers of a kind between gateways and namespaces.
package fairqueue

import (
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	// slowAfter is how long a reconcile may wait for its gateway before it counts as slow.
	slowAfter = time.Second
	// slotReservedFor is how long an admitted request keeps its slot, because the request may be
	// delayed before it starts.
	slotReservedFor = 2 * time.Second

	// burstSize is how many concurrent reconciles of a partition make a burst, whose reads share lists.
	// Fewer are better served by their own requests, as a list can be large.
	burstSize = 3
)

// A Queue keeps a slow gateway from occupying all workers of a kind. It partitions requests
// by provider config or namespace, and makes the requests of a full partition wait. Time spent on
// the API server does not count as slow, because it affects all partitions alike.
type Queue struct {
	// workers is the limit on concurrent reconciles, and perPartition the limit within one
	// partition. A partition with maxSlow slow reconciles admits no more.
	workers, perPartition, maxSlow int

	mu         sync.Mutex
	partitions map[string]*partition
	// running counts the reconciles in progress in all partitions.
	running int
}

// A partition exists only while it has running, admitted or waiting requests.
type partition struct {
	// running has the reconciles in progress. admitted has the admission time of each request
	// that has a slot reserved but has not started.
	running  map[*Ticket]Purpose
	admitted map[reconcile.Request]time.Time
	// waiting has the requests that found the partition full. Each is also in one of the two
	// queues, which may keep entries that no longer wait.
	waiting            map[reconcile.Request]Purpose
	urgent, background roundRobin

	// queued says since when each request that found the partition full has been due.
	queued map[reconcile.Request]queuedRequest
	// backgroundNext is true if the last admitted request overtook background requests.
	backgroundNext bool
}

// A queuedRequest was first queued at a time, for a resource version of its resource.
type queuedRequest struct {
	at      time.Time
	version string
}

// A Purpose is the reason for a reconcile. If a request has two, the greater wins.
type Purpose int

const (
	// ToResync is background work: a resync or a retry.
	ToResync Purpose = iota
	// ToRepair corrects drift at the gateway.
	ToRepair
	// ToCreate is work that a user waits for, on a resource that owns no gateway object yet.
	ToCreate
	// ToChange is any other work that a user waits for.
	ToChange
	// ToClose sends a pending withdrawal other than a deletion.
	ToClose
)

func (p Purpose) urgent() bool { return p >= ToCreate }

// Refine turns a user's request into ToCreate if the resource owns no gateway object yet.
func (p Purpose) Refine(mayOwn bool) Purpose {
	if p.urgent() && !mayOwn {
		return ToCreate
	}
	return p
}

// New gives a partition an eighth of the workers, and fewer if its gateway is slow.
func New(workers int) *Queue {
	return &Queue{workers: workers, perPartition: max(1, workers/8), maxSlow: max(1, workers/24)}
}

// Enter takes a slot in a partition. If the partition is full, it queues the request and returns
// false. In a burst, it sets the ticket's Since.
func (fq *Queue) Enter(name string, t *Ticket, req reconcile.Request, to Purpose, now time.Time) bool {
	fq.mu.Lock()
	defer fq.mu.Unlock()
	part, ok := fq.partitions[name]
	if !ok {
		part = &partition{running: map[*Ticket]Purpose{}, admitted: map[reconcile.Request]time.Time{}, waiting: map[reconcile.Request]Purpose{}, queued: map[reconcile.Request]queuedRequest{}}
		if fq.partitions == nil {
			fq.partitions = map[string]*partition{}
		}
		fq.partitions[name] = part
	}
	delete(part.admitted, req)
	due, waited := part.queued[req]
	if !waited || due.version != t.Version {
		due = queuedRequest{at: now, version: t.Version}
	}
	if fq.freeSlots(part, to == ToClose, now) > 0 || to >= ToChange && fq.mayPassCreates(part, now) {
		part.running[t] = to
		fq.running++
		delete(part.waiting, req)
		delete(part.queued, req)
		if waited || len(part.running) >= burstSize {
			t.Since = due.at
		}
		return true
	}
	part.queued[req] = due
	if was, waiting := part.waiting[req]; !waiting || to > was {
		part.waiting[req] = to
		q := &part.urgent
		if !to.urgent() {
			q = &part.background
		}
		q.add(req, to)
	}
	return false
}

// freeSlots returns how many more reconciles a partition can start. A partition gets at most half
// of the workers that the others leave, so that many slow gateways cannot take them all. Its
// share is at least one worker.
func (fq *Queue) freeSlots(part *partition, forWithdrawal bool, now time.Time) int {
	if fq.isSlow(part, now) {
		return 0
	}
	for req, at := range part.admitted {
		if now.Sub(at) > slotReservedFor {
			delete(part.admitted, req)
		}
	}
	share := (fq.workers - (fq.running - len(part.running))) / 2
	// Withdrawals do not count against perPartition, so that they wait for no edit. They also hold their slots
	// long, because Crossplane rewrites their accesses meanwhile, which slows the API server.
	if !forWithdrawal {
		share = min(share, fq.perPartition+part.count(ToClose))
	}
	return max(1, share) - len(part.running) - len(part.admitted)
}

// mayPassCreates reports whether a partition that is full of creates starts a change all the same.
// The writes of a create take long enough to delay a revocation.
func (fq *Queue) mayPassCreates(part *partition, now time.Time) bool {
	return part.count(ToCreate) > 0 && part.count(ToChange)+part.count(ToClose) < max(1, fq.perPartition/4) && fq.running < fq.workers/2 && !fq.isSlow(part, now)
}

// count returns how many of a partition's running reconciles have a purpose.
func (part *partition) count(of Purpose) (n int) {
	for _, to := range part.running {
		if to == of {
			n++
		}
	}
	return n
}

func (fq *Queue) isSlow(part *partition, now time.Time) bool {
	slow := 0
	for t := range part.running {
		if t.waitsLongerThan(slowAfter, now) {
			slow++
		}
	}
	return slow >= fq.maxSlow
}

// Leave frees a slot, and returns the requests that are admitted as a result.
func (fq *Queue) Leave(name string, t *Ticket, now time.Time) []reconcile.Request {
	fq.mu.Lock()
	defer fq.mu.Unlock()
	part, ok := fq.partitions[name]
	if !ok {
		return nil
	}
	if _, ok := part.running[t]; ok {
		delete(part.running, t)
		fq.running--
	}
	return fq.admit(name, part, now)
}

// Forget drops the request of a deleted resource, and returns the requests that are admitted as a
// result.
func (fq *Queue) Forget(req reconcile.Request, now time.Time) (next []reconcile.Request) {
	fq.mu.Lock()
	defer fq.mu.Unlock()
	for name, part := range fq.partitions {
		delete(part.queued, req)
		_, admitted := part.admitted[req]
		if _, waiting := part.waiting[req]; !admitted && !waiting {
			continue
		}
		delete(part.admitted, req)
		delete(part.waiting, req)
		next = append(next, fq.admit(name, part, now)...)
	}
	return next
}

// admit reserves the free slots of a partition for waiting requests, and returns these requests.
func (fq *Queue) admit(name string, part *partition, now time.Time) (next []reconcile.Request) {
	for free := fq.freeSlots(part, false, now); len(next) < free; {
		req, ok := part.next()
		if !ok {
			break
		}
		next = append(next, req)
	}
	for _, req := range next {
		part.admitted[req] = now
	}
	if len(part.running)+len(part.admitted)+len(part.waiting) == 0 {
		delete(fq.partitions, name)
	}
	return next
}

// next removes and returns the next waiting request. Urgent requests go first but alternate with
// background requests, so that drift is corrected even during thousands of creates or edits.
func (part *partition) next() (reconcile.Request, bool) {
	waiting := func(req reconcile.Request) bool { _, ok := part.waiting[req]; return ok }
	order := []*roundRobin{&part.urgent, &part.background}
	if part.backgroundNext {
		slices.Reverse(order)
	}
	for _, q := range order {
		if req, ok := q.next(waiting); ok {
			delete(part.waiting, req)
			part.backgroundNext = q == &part.urgent && len(part.background.order) > 0
			return req, true
		}
	}
	return reconcile.Request{}, false
}

// A roundRobin takes one request from each flow in turn, so that no tenant waits behind another
// tenant's backlog, and no revocation behind a backlog of creates.
type roundRobin struct {
	order    []flow
	requests map[flow][]reconcile.Request
}

// A flow identifies requests that are served first in, first out.
type flow struct {
	namespace string
	purpose   Purpose
}

func (q *roundRobin) add(req reconcile.Request, to Purpose) {
	if q.requests == nil {
		q.requests = map[flow][]reconcile.Request{}
	}
	f := flow{namespace: req.Namespace, purpose: to}
	if len(q.requests[f]) == 0 {
		q.order = append(q.order, f)
	}
	q.requests[f] = append(q.requests[f], req)
}

// next removes and returns the next request that is still waiting.
func (q *roundRobin) next(waiting func(reconcile.Request) bool) (reconcile.Request, bool) {
	for len(q.order) > 0 {
		f := q.order[0]
		q.order = q.order[1:]
		all := q.requests[f]
		i := slices.IndexFunc(all, waiting)
		if i >= 0 && i+1 < len(all) {
			q.requests[f] = all[i+1:]
			q.order = append(q.order, f)
		} else {
			delete(q.requests, f)
		}
		if i >= 0 {
			return all[i], true
		}
	}
	return reconcile.Request{}, false
}

// A Ticket stands for one reconcile, from Enter to Leave.
type Ticket struct {
	// Version is the resource version that the reconcile was started for.
	Version string
	// Since is when the reconcile became due, if Enter has found it to be part of a burst, and otherwise zero.
	Since time.Time

	// active counts the waits for the gateway, and began is when the first of them started.
	mu     sync.Mutex
	active int
	began  time.Time
}

// BeginWait starts a wait for the gateway, which lasts until end is called. Waits may overlap.
func (t *Ticket) BeginWait(now func() time.Time) (end func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.active == 0 {
		t.began = now()
	}
	t.active++
	return func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.active--
	}
}

func (t *Ticket) waitsLongerThan(d time.Duration, now time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.active > 0 && now.Sub(t.began) > d
}
