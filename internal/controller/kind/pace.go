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

package kind

import (
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/ratelimiter"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// A pace limits how many reconciles a second there are of what nobody waits for. What
// somebody waits for is not limited: it would have to queue behind all else.
type pace struct {
	limit ratelimiter.RateLimiter

	mu sync.Mutex
	// granted are those that need not wait for their time, and what for: somebody waits for them,
	// or they have waited already.
	granted map[reconcile.Request]purpose
}

func newPace(limit ratelimiter.RateLimiter) *pace {
	return &pace{limit: limit, granted: map[reconcile.Request]purpose{}}
}

// await tells that somebody waits for a reconcile that is about to be asked for.
func (p *pace) await(req reconcile.Request) { p.grant(toChange, req) }

// grant the next reconcile of some that it need not wait for its time.
func (p *pace) grant(to purpose, requests ...reconcile.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, req := range requests {
		p.granted[req] = max(to, p.granted[req])
	}
}

// begin a reconcile. It returns what that is for, and how long it has to wait.
func (p *pace) begin(req reconcile.Request, awaited bool) (purpose, time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	to, granted := p.granted[req]
	delete(p.granted, req)
	switch {
	case awaited:
		return toChange, 0
	case granted:
		return to, 0
	}
	d := p.limit.When(req.String())
	if d > 0 {
		p.granted[req] = toLook
	}
	return toLook, d
}

// postpone a reconcile that has begun and did nothing yet: the limit is on what is done.
func (p *pace) postpone(req reconcile.Request, to purpose) { p.grant(to, req) }

// forget what is gone.
func (p *pace) forget(req reconcile.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.granted, req)
}
