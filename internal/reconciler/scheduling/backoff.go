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
	"math/rand/v2"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// maxBlocked is the longest wait before a refused write is repeated.
const maxBlocked = connection.LongestRetry

// A backoff has the last delays of one managed resource. The work queue's own back-off does not
// serve, because every RequeueAfter resets it, including those that rate limiting causes under
// load.
type backoff struct {
	failure, requeue time.Duration
	problem          lastProblem
}

// afterFailure returns the delay after a transient error.
func (b *backoff) afterFailure() time.Duration {
	b.failure = min(max(2*b.failure, time.Second), time.Minute)
	return b.failure
}

// afterRequeue returns the delay of a requeue that the runtime requests without an error.
func (b *backoff) afterRequeue() time.Duration {
	b.requeue = min(max(4*b.requeue, 10*time.Millisecond), time.Minute)
	return b.requeue
}

// A lastProblem is the last reconcile that has ended in a Blocked error.
type lastProblem struct {
	message string
	// finding is what Observe had found. It is empty once a later reconcile has ended otherwise.
	finding finding
	// step is the delay of the back-off, and retryAt its end, or an earlier time that the reconcile asked for.
	step    time.Duration
	retryAt time.Time
}

// nextStep returns the back-off after a Blocked error: 1, 4, 16, 64, 256 and then 600 seconds.
func (p lastProblem) nextStep(state *reconcileState) time.Duration {
	switch {
	// A new message alone does not start again, because a gateway's message may differ at every try.
	case p.step == 0, state.news.inputChanged && state.err.Error() != p.message:
		return time.Second
	case state.began.Before(p.retryAt):
		// The objects of one commit cause several early tries, which must not use up the short steps.
		return p.step
	}
	return min(4*p.step, maxBlocked)
}

// A Jitter returns random numbers from 0 to 1. Nil uses math/rand.
type Jitter func() float64

// vary changes d by up to the given fraction in either direction.
func (j Jitter) vary(d time.Duration, share float64) time.Duration {
	if j == nil {
		j = rand.Float64
	}
	return time.Duration(float64(d) * (1 + share*(2*j()-1)))
}
