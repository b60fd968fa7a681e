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
	"slices"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	// eventsPerPoll leaves a margin below the 100 events that a poll of the gateway delivers at most.
	// It delivers fewer if the gateway has not finished those of the last poll.
	eventsPerPoll = 75

	// minBatchTime bounds the rate at a shorter poll interval, which does not make the events cheaper:
	// a busy gateway with 1,000 keys applied 24 to 30 events a second, at 3s and at 100ms.
	minBatchTime = 3 * time.Second

	// rememberedEvents is at least thirteen minutes of backlog at the gateway's default poll interval.
	rememberedEvents = 20_000
)

// RouterBacklog returns how much longer than on an idle gateway the router needs to learn of the latest
// write, given the gateway's event poll interval. It counts this process's writes to the endpoint. It
// cannot know of other clients, of writes before a restart, or of events that take the gateway long.
func (g *Gateway) RouterBacklog(poll time.Duration) time.Duration {
	return g.gate.endpoint.events.backlog(g.gate.pool.o.Now(), poll)
}

// RouterBacklogAt is RouterBacklog for a write at an earlier time.
func (g *Gateway) RouterBacklogAt(written time.Time, poll time.Duration) time.Duration {
	l := &g.gate.endpoint.events
	l.mu.Lock()
	defer l.mu.Unlock()
	before, _ := slices.BinarySearchFunc(l.times, written.Add(1), time.Time.Compare)
	return decideBacklog(l.times[:before], written, poll)
}

// An eventLog has the times of the latest events at an endpoint, oldest first. It keeps times rather than
// a queue's length, because each provider config declares its own poll interval.
type eventLog struct {
	mu    sync.Mutex
	times []time.Time
}

// record adds the event of a call, if it may have queued one.
func (l *eventLog) record(c gateway.Call, err error, now time.Time) {
	if eventOf(c) == noEvent || !gateway.MayHaveBeenApplied(err) || gateway.IsConflict(err) {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.times) >= 2*rememberedEvents {
		l.times = slices.Delete(l.times, 0, rememberedEvents)
	}
	l.times = append(l.times, now)
}

func (l *eventLog) backlog(now time.Time, poll time.Duration) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return decideBacklog(l.times, now, poll)
}

// decideBacklog returns by how much the last of the events misses the next poll, at worst. If the queue
// was last empty before some event, the first poll after that event and each further poll take a batch.
func decideBacklog(events []time.Time, now time.Time, poll time.Duration) time.Duration {
	var backlog time.Duration
	for i, queued := range events {
		furtherPolls := (len(events) - i - 1) / eventsPerPoll
		backlog = max(backlog, time.Duration(furtherPolls)*max(poll, minBatchTime)-max(now.Sub(queued), 0))
	}
	return backlog
}
