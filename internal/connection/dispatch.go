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
	"slices"
	"sync"
	"time"
)

const (
	// slowAfter keeps a revocation's wait for other writes below a second. After it a write in flight
	// is slow, and a waiting revocation is overdue.
	slowAfter = 900 * time.Millisecond
	// lateAfter leaves a write that goes before a revocation 300 ms to be answered.
	lateAfter = 600 * time.Millisecond

	// hangingAfter is the longest that one provider config's write holds back those of another.
	hangingAfter = 3 * time.Second
)

var errNoTurn = errors.New("the gateway has not answered an earlier write, and can lose a change if it gets two at once; the provider retries, so check the gateway's load if this lasts")

// A dispatcher starts the requests to one endpoint as order.go decides. A request gets its slot and its
// turn together, so that it never holds one while it waits for the other.
type dispatcher struct {
	mu sync.Mutex
	traffic
}

// acquire waits until a request may be sent. The caller must call release after the response. An error
// explains why the request is skipped.
func (d *dispatcher) acquire(ctx context.Context, r *request) (release func(), err error) {
	ctx, cancel := context.WithTimeout(ctx, r.limit.patience)
	defer cancel()

	// The first decision precedes the wait, so that a request which need not wait is sent and
	// reports the error of an ended context itself.
	r.decided = make(chan bool, 1)
	d.change(func() { d.waiting = append(d.waiting, r) })
	stop := context.AfterFunc(ctx, func() {
		d.change(func() {
			if slices.Contains(d.waiting, r) {
				d.answer(r, false)
			}
		})
	})
	defer stop()
	stopUrgency := d.trackUrgency(r)
	defer stopUrgency()
	if !<-r.decided {
		return nil, d.explain(r)
	}

	stopTimers := d.trackDelay(r)
	return func() {
		stopTimers()
		d.change(func() {
			r.limit.count(r.priority, -1)
			d.writes = slices.DeleteFunc(d.writes, func(w *request) bool { return w == r })
		})
	}, nil
}

// change edits the traffic, and then starts or skips what that allows.
func (d *dispatcher) change(edit func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	edit()
	for len(d.waiting) > 0 {
		send, skip := d.decideNext()
		for _, r := range skip {
			d.answer(r, false)
		}
		if send != nil {
			d.start(send)
		} else if len(skip) == 0 {
			return
		}
	}
}

func (d *dispatcher) start(r *request) {
	r.limit.count(r.priority, 1)
	if w := d.passedBy(r); w != nil && r.priority != ordinary {
		w.passed++
	}
	if r.event != noEvent {
		r.unordered = slices.ContainsFunc(d.writes, func(w *request) bool { return canLoseEvent(w.event, r.event) })
		d.writes, d.lastLimit, d.lastEvent = append(d.writes, r), r.limit, r.event
	}
	d.answer(r, true)
}

func (d *dispatcher) answer(r *request, send bool) {
	d.waiting = slices.DeleteFunc(d.waiting, func(w *request) bool { return w == r })
	r.decided <- send
}

// trackUrgency marks the waiting write of a revocation as late, and later as overdue.
func (d *dispatcher) trackUrgency(r *request) (stop func()) {
	if r.event == noEvent || r.priority != revoking {
		return func() {}
	}
	return d.inStages(lateAfter, func() { r.urgency = max(r.urgency, late) }, slowAfter, func() { r.urgency = overdue })
}

// trackDelay marks a write in flight as slow, and later as hanging.
func (d *dispatcher) trackDelay(r *request) (stop func()) {
	if r.event == noEvent {
		return func() {}
	}
	return d.inStages(slowAfter, func() { r.delay = max(r.delay, slow) }, hangingAfter, func() { r.delay = hanging })
}

// inStages makes two changes of the traffic, each after its time, unless it is stopped.
func (d *dispatcher) inStages(firstAfter time.Duration, first func(), secondAfter time.Duration, second func()) (stop func()) {
	a, b := time.AfterFunc(firstAfter, func() { d.change(first) }), time.AfterFunc(secondAfter, func() { d.change(second) })
	return func() {
		a.Stop()
		b.Stop()
	}
}

func (d *dispatcher) explain(r *request) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if r.event != noEvent && r.limit.hasSlot(r.priority) {
		return errNoTurn
	}
	return errors.New(r.limit.message())
}
