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
	"sync"
	"time"
)

// Bounds of the back-off between attempts to reach a server that is down.
const (
	minBackoff = time.Second
	maxBackoff = time.Minute
	// failureThreshold is how many calls in a row must get no response before a server counts as
	// down: one slow call says little about the others. A failure to connect counts at once.
	failureThreshold = 2
)

// liveness is what a call shows about whether a server is up.
type liveness int

const (
	// inconclusive: the call ended for a reason unrelated to the server.
	inconclusive liveness = iota
	alive
	// noResponse: the server accepted the connection but did not respond.
	noResponse
	// unreachable: no connection could be made.
	unreachable
)

// breaker is a circuit breaker. While a server is down it allows one call per back-off, so that an
// outage costs one timeout and not one per caller. The first response closes the breaker.
type breaker struct {
	now    func() time.Time
	random func() float64

	mu       sync.Mutex
	down     bool
	failures int
	backoff  time.Duration
	next     time.Time
	probing  bool
	message  string
	// epoch counts state changes, so that calls that began before a change do not lengthen the
	// back-off.
	epoch int
}

// enter returns a function that the caller must call with the result of its call. If no call is
// allowed now, enter returns nil, how long to wait, and the last failure's message.
func (b *breaker) enter() (done func(liveness, string), wait time.Duration, message string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.down {
		now := b.now()
		if now.Before(b.next) {
			return nil, b.next.Sub(now), b.message
		}
		if b.probing {
			return nil, b.backoff, b.message
		}
		b.probing = true
	}
	epoch, probe, called := b.epoch, b.probing && b.down, false
	return func(v liveness, message string) {
		b.mu.Lock()
		defer b.mu.Unlock()
		if called {
			return
		}
		called = true
		if probe && epoch == b.epoch {
			b.probing = false
		}
		b.record(v, message, epoch)
	}, 0, ""
}

// recordExtra records a call that bypassed the breaker. A response closes the breaker, but a
// failure does not lengthen the back-off.
func (b *breaker) recordExtra(v liveness, message string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if v == alive {
		b.record(v, message, b.epoch)
	}
}

func (b *breaker) record(v liveness, message string, epoch int) {
	switch v {
	case inconclusive:
	case alive:
		if b.down {
			b.epoch++
		}
		b.down, b.probing, b.failures, b.backoff, b.message = false, false, 0, 0, ""
	case noResponse, unreachable:
		if epoch != b.epoch {
			return
		}
		b.failures++
		if v == noResponse && !b.down && b.failures < failureThreshold {
			return
		}
		b.down, b.probing, b.message = true, false, message
		b.epoch++
		b.backoff = min(max(2*b.backoff, minBackoff), maxBackoff)
		// A jitter of 20% keeps many clients from retrying at once.
		jittered := time.Duration(float64(b.backoff) * (0.8 + 0.4*b.random()))
		b.next = b.now().Add(min(max(jittered, minBackoff), maxBackoff))
	}
}

// wait returns the remaining back-off, or zero.
func (b *breaker) wait() time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.down {
		return 0
	}
	return max(b.next.Sub(b.now()), 0)
}
