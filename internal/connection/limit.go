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
	"fmt"
	"time"
)

// defaultMaxConcurrentRequests applies unless the provider config sets a limit; docs/performance.md
// has the measurements.
const defaultMaxConcurrentRequests = 4

// A requestLimit bounds the requests in flight through one provider config. If it allows several,
// one of them is reserved for revocations, which must not queue behind creates or hanging lists.
type requestLimit struct {
	// Every request takes a slot of all, and every request but a revocation first a slot of ordinary.
	all, ordinary chan struct{}
	// patience is how long a request waits for its slots.
	patience time.Duration
}

// newRequestLimit lets a request wait for half of its timeout, and leaves the gateway the rest.
func newRequestLimit(limit int, timeout time.Duration) *requestLimit {
	return &requestLimit{all: make(chan struct{}, limit), ordinary: make(chan struct{}, max(1, limit-1)), patience: timeout / 2}
}

// acquire waits for a slot, in order of arrival. It returns nil if none becomes free in time.
func (l *requestLimit) acquire(ctx context.Context, revocation bool) (release func()) {
	ctx, cancel := context.WithTimeout(ctx, l.patience)
	defer cancel()
	if revocation {
		return takeSlot(ctx, l.all)
	}
	first := takeSlot(ctx, l.ordinary)
	if first == nil {
		return nil
	}
	second := takeSlot(ctx, l.all)
	if second == nil {
		first()
		return nil
	}
	return func() {
		second()
		first()
	}
}

func takeSlot(ctx context.Context, slots chan struct{}) (release func()) {
	release = func() { <-slots }
	// A free slot wins over an ended context, whose error the request then reports.
	select {
	case slots <- struct{}{}:
		return release
	default:
	}
	select {
	case slots <- struct{}{}:
		return release
	case <-ctx.Done():
		return nil
	}
}

// message explains a request that was skipped for lack of a slot.
func (l *requestLimit) message() string {
	return fmt.Sprintf("the gateway has not answered earlier requests, and the provider config allows %d at a time; check the gateway's load, or raise spec.maxConcurrentRequests", cap(l.all))
}
