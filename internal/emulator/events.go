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

package emulator

import (
	"context"
	"net/http"
	"slices"
	"sync/atomic"
	"time"
)

// eventsPerPoll is how many events, of all kinds, one poll delivers.
const eventsPerPoll = 100

// A topic says what an event is about.
type topic int

const (
	// topicSubscriptions is also the topic of plans.
	topicSubscriptions topic = iota
	topicArtifact
	topicKey
	// topicTemplate changes nothing at the router, but takes a place in the queue.
	topicTemplate
	// topicEverything follows the loss of the database.
	topicEverything
)

// An event tells the router to read something from the database again. It has no content, so
// the router gets the rows and secrets as they are at the poll.
type event struct {
	topic   topic
	deleted bool
	// kind and artifact are the kind and internal ID of the artifact, or of the key's parent.
	kind     Kind
	artifact string
	key      uint64
}

// An origin is the request that causes an event. Changes by hand have none.
type origin struct {
	correlationID string
	// stamp orders requests by their arrival.
	stamp uint64
	// lose drops the event.
	lose bool
	// held keeps the event in pending, until the fault that holds the request ends.
	held    bool
	pending []event
}

type originKey struct{}

func originOf(r *http.Request) *origin {
	o, _ := r.Context().Value(originKey{}).(*origin)
	return o
}

func withOrigin(r *http.Request, o *origin) *http.Request {
	return r.WithContext(context.WithValue(r.Context(), originKey{}, o))
}

// An eventQueue carries writes to the router, at the ticks of a fixed ticker. It needs no
// goroutine: store.lock makes up for the ticks before the rows next change or are read.
type eventQueue struct {
	poll          time.Duration
	loseOvertaken bool
	lastTick      time.Time
	waiting       []event
	lost          int
	// paused keeps all events waiting.
	paused bool

	// correlationIDs are the primary keys of events: a second event under one is lost.
	correlationIDs map[string]bool

	stamps atomic.Uint64
	// newest is the latest stamp that was committed, and newestSubscription the latest of a
	// subscription event.
	newest, newestSubscription uint64
}

// admit reports whether a poll will see the event.
func (q *eventQueue) admit(o *origin, e event) bool {
	if o.lose || q.correlationIDs[o.correlationID] {
		return false
	}
	if o.correlationID != "" {
		q.correlationIDs[o.correlationID] = true
	}
	overtaken := o.stamp < q.newest
	if e.topic == topicSubscriptions {
		// A real gateway stores the row before it stamps the event, so the rebuild for a
		// subscription event with a later stamp includes the row.
		overtaken = overtaken && o.stamp > q.newestSubscription
		q.newestSubscription = max(q.newestSubscription, o.stamp)
	}
	q.newest = max(q.newest, o.stamp)
	return !overtaken || !q.loseOvertaken
}

// due removes and returns the events of the polls since the last call.
func (q *eventQueue) due(now func() time.Time) []event {
	n := len(q.waiting)
	if q.poll > 0 {
		ticks := max(now().Sub(q.lastTick)/q.poll, 0)
		q.lastTick = q.lastTick.Add(ticks * q.poll)
		n = min(n, min(n, int(ticks))*eventsPerPoll)
	}
	if q.paused {
		return nil
	}
	return q.take(n)
}

func (q *eventQueue) take(n int) []event {
	first := q.waiting[:n]
	q.waiting = q.waiting[n:]
	return first
}

// raceWithDeletion picks the worst moment for the deletion of a key whose creation still waits in the queue: just
// after an earlier event of its REST API has brought the key to the router. The key's own events then find neither
// its row nor its name, so the router keeps the key. A real controller meets that moment only now and then.
func (s *store) raceWithDeletion(k *keyRow) {
	created := slices.Index(s.events.waiting, event{topic: topicKey, key: k.id})
	ofAPI := slices.Index(s.events.waiting, event{topic: topicArtifact, kind: RestAPIs, artifact: k.parentID})
	if ofAPI < 0 || ofAPI > created {
		return
	}
	for _, e := range s.events.take(ofAPI + 1) {
		s.apply(e)
	}
}

// PauseEvents keeps writes from the router until resume is called, as a busy controller does.
func (g *Gateway) PauseEvents() (resume func()) {
	set := func(paused bool) {
		g.store.lock()
		defer g.store.mu.Unlock()
		g.store.events.paused = paused
	}
	set(true)
	return func() { set(false) }
}

// lock locks the store, and delivers the events that are due.
func (s *store) lock() {
	s.mu.Lock()
	s.deliver()
}

func (s *store) deliver() {
	for _, e := range s.events.due(s.now) {
		s.apply(e)
	}
}

// publish queues the event of a write.
func (s *store) publish(o *origin, e event) {
	if o == nil {
		o = &origin{stamp: s.events.stamps.Add(1)}
	}
	switch {
	case o.held:
		o.pending = append(o.pending, e)
	case !s.events.admit(o, e):
		s.events.lost++
	default:
		s.events.waiting = append(s.events.waiting, e)
		if s.events.poll <= 0 {
			s.deliver()
		}
	}
}

// publishSubscription queues the event for a changed or deleted subscription.
func (s *store) publishSubscription(o *origin, id string) {
	s.changedSubs[id] = true
	s.publish(o, event{topic: topicSubscriptions})
}

// publishHeld queues the events of a request that was held after its commit.
func (s *store) publishHeld(o *origin) {
	if len(o.pending) == 0 {
		return
	}
	s.lock()
	defer s.mu.Unlock()
	o.held = false
	for _, e := range o.pending {
		s.publish(o, e)
	}
}

// RouterBehind reports whether a write still waits for one of the router's next polls.
func (g *Gateway) RouterBehind() bool { return g.QueuedEvents() > 0 }

// QueuedEvents returns how many events wait for the router's next polls.
func (g *Gateway) QueuedEvents() int {
	g.store.lock()
	defer g.store.mu.Unlock()
	return len(g.store.events.waiting)
}

// LostEvents returns how many writes were stored without an event for the router: through a
// reused correlation ID, the fault LoseEvent, or Options.LoseOvertakenEvents.
func (g *Gateway) LostEvents() int {
	g.store.lock()
	defer g.store.mu.Unlock()
	return g.store.events.lost
}
