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
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/ratelimiter"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
)

// A rateLimiter limits background reconciles per second. Reconciles that a user waits for are
// exempt, or they would queue behind all background work.
type rateLimiter struct {
	limit ratelimiter.RateLimiter

	mu sync.Mutex
	// exempt has the requests whose next reconcile skips the limit, because they are urgent or
	// have already waited.
	exempt map[reconcile.Request]fairqueue.Purpose
}

func newRateLimiter(limit ratelimiter.RateLimiter) *rateLimiter {
	return &rateLimiter{limit: limit, exempt: map[reconcile.Request]fairqueue.Purpose{}}
}

// markUrgent records that a user waits for a request that is about to be enqueued.
func (l *rateLimiter) markUrgent(req reconcile.Request) { l.grant(fairqueue.ToChange, req) }

// grant exempts the next reconcile of each request from the limit.
func (l *rateLimiter) grant(to fairqueue.Purpose, requests ...reconcile.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, req := range requests {
		l.exempt[req] = max(to, l.exempt[req])
	}
}

// begin returns the purpose of a reconcile, and how long the reconcile must wait.
func (l *rateLimiter) begin(req reconcile.Request, urgent bool) (fairqueue.Purpose, time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	to, granted := l.exempt[req]
	delete(l.exempt, req)
	switch {
	case urgent:
		return fairqueue.ToChange, 0
	case granted:
		return to, 0
	}
	d := l.limit.When(req.String())
	if d > 0 {
		l.exempt[req] = fairqueue.ToResync
	}
	return fairqueue.ToResync, d
}

// postpone exempts the retry of a reconcile that passed the limit but did no work, so that it is
// not charged twice.
func (l *rateLimiter) postpone(req reconcile.Request, to fairqueue.Purpose) { l.grant(to, req) }

func (l *rateLimiter) forget(req reconcile.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.exempt, req)
}
