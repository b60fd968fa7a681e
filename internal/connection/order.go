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
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An eventClass says what a request adds to the queue of events that updates the gateway's router.
//
// The gateway stamps an event before it commits it, and its poll skips all stamps older than the newest
// that it has seen. So an event is lost if a later one is committed first:
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/common/eventhub/sqlbackend.go
type eventClass int

const (
	noEvent eventClass = iota

	// A subscriptionEvent reloads all subscriptions, and so stands in for any other that it overtakes.
	subscriptionEvent

	// An objectEvent must neither overtake another event nor be overtaken.
	objectEvent
)

// eventOf counts a certificate's write on all gateways, though only those with mutual TLS queue it.
func eventOf(c gateway.Call) eventClass {
	switch {
	case !c.Verb.Writes(), c.Kind == gateway.KindManagedSecret:
		return noEvent
	case c.Kind == gateway.KindSubscription:
		return subscriptionEvent
	}
	return objectEvent
}

// canLoseEvent reports whether two requests that are in flight together can cost the router a change.
func canLoseEvent(a, b eventClass) bool {
	return a != noEvent && b != noEvent && (a == objectEvent || b == objectEvent)
}

// A priority above ordinary lets a request go first, take the reserved slot, and pass a slow write.
type priority int

const (
	ordinary priority = iota
	revoking
	restoring
)

type priorityKey struct{}

// ForRevocation marks a request of a revocation. It goes first, may take the reserved slot of the limit
// on concurrent requests, and is sent even if the gateway counts as down because a list got no response.
// The DELETE of a key or subscription has that priority without a mark, but respects the back-off.
func ForRevocation(ctx context.Context) context.Context {
	return context.WithValue(ctx, priorityKey{}, revoking)
}

// ForRestore marks a write that restores a key, token or route which the caller has just had to remove.
// It goes even before revocations that are not late, since calls are refused until it is sent.
func ForRestore(ctx context.Context) context.Context {
	return context.WithValue(ctx, priorityKey{}, restoring)
}

func priorityOf(ctx context.Context, c gateway.Call) priority {
	switch {
	case isListOrProbe(c):
		// A shared list inherits the context of its first caller, which may be a revocation.
		return ordinary
	case c.Verb == gateway.VerbDelete && (c.Kind == gateway.KindAPIKey || c.Kind == gateway.KindSubscription):
		return revoking
	}
	return markOf(ctx)
}

func markOf(ctx context.Context) priority {
	p, _ := ctx.Value(priorityKey{}).(priority)
	return p
}

// A delay says how long a write has been in flight.
type delay int

const (
	prompt delay = iota

	// A slow write no longer holds back requests with priority.
	slow

	// A hanging write holds back only the ordinary writes of its own provider config.
	hanging
)

// An urgency says how long a revocation has waited since its arrival.
type urgency int

const (
	onTime urgency = iota
	// While a revocation is late, no other write goes first: it might be passed before it is answered.
	late
	// An overdue revocation waits only for the prompt writes of other revocations.
	overdue
)

const (
	// maxPassed is how many requests with priority go before the oldest ordinary request gets one turn.
	maxPassed = 8

	// maxStalled is how many writes of a provider config go on waiting behind a slow write. Each
	// occupies a worker, and with more of them the controllers would start no revocation.
	maxStalled = 2
)

// A request waits to be sent, or is in flight.
type request struct {
	// limit also identifies the provider config.
	limit    *requestLimit
	event    eventClass
	priority priority

	// passed counts the requests with priority that went first while this one waited.
	passed  int
	urgency urgency
	delay   delay

	// decided receives whether the request may be sent.
	decided chan bool

	// unordered is true if the request was sent beside a write whose event it can overtake.
	unordered bool
}

// waitsFor reports whether a request in flight holds r back, provided that their events conflict.
func (r *request) waitsFor(sent *request) bool {
	if r.priority != ordinary {
		return sent.delay == prompt && (r.urgency != overdue || sent.priority == revoking)
	}
	return sent.delay != hanging || sent.limit == r.limit
}

// traffic is the requests to one endpoint, from all provider configs. The methods in this file only read it.
type traffic struct {
	// waiting is in order of arrival. writes are the requests in flight that have an event.
	waiting, writes []*request

	// lastLimit and lastEvent are those of the last write that was sent.
	lastLimit *requestLimit
	lastEvent eventClass
}

// decideNext returns the next request to send, if any, or else the requests to skip.
func (t *traffic) decideNext() (send *request, skip []*request) {
	ranked := slices.Clone(t.waiting)
	anyLate := slices.ContainsFunc(ranked, func(r *request) bool { return r.urgency != onTime })
	slices.SortStableFunc(ranked, func(a, b *request) int { return t.rank(b, anyLate) - t.rank(a, anyLate) })

	// A write that waits for its turn keeps later writes from taking that turn.
	claimed, stalled := noEvent, map[*requestLimit]int{}
	for _, r := range ranked {
		if !r.limit.hasSlot(r.priority) {
			continue
		}
		blocked, longest := t.blocks(r)
		if !blocked && !canLoseEvent(claimed, r.event) {
			return r, nil
		}
		if longest != hanging {
			claimed = max(claimed, r.event)
		}
		if t.stalls(r) {
			if stalled[r.limit]++; stalled[r.limit] > maxStalled {
				skip = append(skip, r)
			}
		}
	}
	return nil, skip
}

// rank orders waiting requests, highest first.
func (t *traffic) rank(r *request, anyLate bool) int {
	owedTurn := r.priority == restoring || r.passed >= maxPassed && !t.stalls(r)
	switch {
	case owedTurn && !anyLate:
		return 4
	case r.priority == revoking && (r.limit != t.lastLimit || r.event != t.lastEvent):
		// A revocation does not wait for the backlog of another kind or provider config.
		return 3
	case r.priority == revoking:
		return 2
	case owedTurn:
		return 1
	}
	return 0
}

// blocks reports whether writes in flight hold a request back, and the longest delay among them.
func (t *traffic) blocks(r *request) (blocked bool, longest delay) {
	for _, sent := range t.writes {
		if canLoseEvent(sent.event, r.event) && r.waitsFor(sent) {
			blocked, longest = true, max(longest, sent.delay)
		}
	}
	return blocked, longest
}

// stalls reports whether a slow write is in flight that a write may have to wait for, if only by way of
// another waiting write.
func (t *traffic) stalls(r *request) bool {
	return r.event != noEvent && slices.ContainsFunc(t.writes, func(sent *request) bool { return sent.delay != prompt && r.waitsFor(sent) })
}

// passedBy returns the oldest ordinary request that loses its slot or turn to r and is not yet owed one.
func (t *traffic) passedBy(r *request) *request {
	for _, w := range t.waiting {
		if w.priority == ordinary && w.passed < maxPassed && (w.limit == r.limit || canLoseEvent(w.event, r.event)) {
			return w
		}
	}
	return nil
}
