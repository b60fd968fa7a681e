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

package scheduling

import (
	"slices"
	"time"
)

// This file keeps the pause after a failed write, so that no controller and no watch has to. The connection reports
// each failed write, so the pause also holds if the external client returns no error.
//
// Three causes end a pause at once: a new demand (edits.go), a changed input (watch.go, enqueue.go), and a fixed
// time such as an expiry. Every other cause can shorten a pause only a few times in a row.

const (
	// maxEarly is how often in a row a pause can be shortened.
	maxEarly = 3

	// minPause is the shortest requeue after a failed write.
	minPause = 100 * time.Millisecond

	// A wait up to shortWait grows if a controller asks for it repeatedly.
	shortWait = time.Second
)

// A pause is the wait of one managed resource after a failed write.
type pause struct {
	// end is when the write is due again. nextRun is when the resource is observed, which may be earlier.
	end, nextRun time.Time

	// earlyTries counts the wake-ups in a row that had the write sent before the end. turnedAway is true if a
	// further wake-up has come since the last try.
	earlyTries int
	turnedAway bool

	// shortWaits counts the reconciles in a row that asked for a short wait, and due has the times of the last reconcile.
	shortWaits int
	due        []time.Time
}

// putOff returns how long a wake-up has to wait that brings no new demand or input.
func (p *pause) putOff(now time.Time) time.Duration {
	if !now.Before(p.nextRun) || p.admitEarlyTry() {
		return 0
	}
	return p.nextRun.Sub(now)
}

// admitEarlyTry returns false, and remembers that, if the early tries are used up.
func (p *pause) admitEarlyTry() bool {
	p.turnedAway = p.earlyTries >= maxEarly
	return !p.turnedAway
}

// update begins, keeps or ends the pause after a reconcile that has asked for these times.
func (p *pause) update(state *reconcileState, end, nextRun time.Time) {
	switch {
	// A create that fails before its request has still patched the resource, which a webhook can turn into a wake-up.
	case state.writeFailed.Load(), state.Creating && state.err != nil:
		p.begin(state, end, nextRun)
	case state.err == nil && !state.repeat.heldBack && !state.createUndone():
		*p = pause{}
	case !p.end.IsZero():
		p.end, p.nextRun = earliest(p.end, end), earliest(p.nextRun, nextRun)
	}
}

func (p *pause) begin(state *reconcileState, end, nextRun time.Time) {
	switch {
	case state.news.inputChanged:
	case state.began.Before(p.end):
		p.earlyTries++
	case !p.turnedAway:
		// A webhook that answers every try earns no further early tries. A user who has waited does.
		p.earlyTries = 0
	}
	p.end, p.nextRun, p.turnedAway = end, nextRun, false
}

// lengthenShortWaits changes the short waits that a failed reconcile has asked for, with ReconcileAt or RetryAfter.
func (p *pause) lengthenShortWaits(state *reconcileState, now time.Time) {
	wait, asked := decideShortWait(p.shortWaits), false
	earlier := p.due
	p.due = slices.Clone(state.next.due)
	for i, t := range state.next.due {
		// A future time that the last reconcile named too is fixed, like the end of an overlap, and comes only once.
		fixed := t.After(state.began) && slices.ContainsFunc(earlier, t.Equal)
		if !fixed && t.Sub(now) <= shortWait {
			state.next.due[i], asked = now.Add(max(t.Sub(now), wait)), true
		}
	}
	if d, _ := retryDelay(state.err); IsRetryAfter(state.err) && d <= shortWait {
		state.err, asked = RetryAfter(state.err, max(d, wait)), true
	}
	switch {
	case state.repeat.heldBack:
		// Only Observe has run, so this reconcile says nothing about the write.
	case asked:
		p.shortWaits++
	default:
		p.shortWaits = 0
	}
}

// decideShortWait returns the shortest wait that may follow n short waits in a row.
func decideShortWait(n int) time.Duration {
	wait := minPause
	for ; n >= maxEarly && wait < time.Minute; n-- {
		wait *= 4
	}
	return min(wait, time.Minute)
}
