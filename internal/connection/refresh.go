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
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// Observe refreshes the caches of all gateways until the context is done. A cache is refreshed only
// when it is due and has subscribers.
func (p *Pool) Observe(ctx context.Context) error {
	if p.o.DriftInterval <= 0 {
		return nil
	}
	// Each gateway has its own goroutines, so that a slow gateway does not delay the others, and the
	// reads of many obstacles delay no list.
	var refreshing, checking sync.Map
	var all sync.WaitGroup
	defer all.Wait()
	start := func(busy *sync.Map, o *cacheSet, work func(context.Context)) {
		if _, running := busy.LoadOrStore(o, nil); !running {
			all.Go(func() {
				defer busy.Delete(o)
				work(ctx)
			})
		}
	}
	wait.NonSlidingUntilWithContext(ctx, func(context.Context) {
		for _, o := range p.activeCaches() {
			start(&refreshing, o, o.refresh)
			start(&checking, o, o.checkObstacles)
		}
	}, max(time.Millisecond, min(refreshTick, p.o.DriftInterval/20)))
	return nil
}

// Refresh does one tick of Observe and waits for its reads, for a caller that has its own clock.
func (p *Pool) Refresh(ctx context.Context) {
	for _, o := range p.activeCaches() {
		o.refresh(ctx)
		o.checkObstacles(ctx)
	}
}

// refreshTick is how often Observe checks for caches that are due. A short drift interval shortens
// the tick.
const refreshTick = 500 * time.Millisecond

// activeCaches returns the caches of all usable provider configs. A broken provider config is
// skipped, so that settings and credentials that were removed from it are no longer used.
func (p *Pool) activeCaches() []*cacheSet {
	p.mu.Lock()
	defer p.mu.Unlock()
	var out []*cacheSet
	for _, e := range p.entries {
		if e.gateway != nil && e.gateway.gate.caches != nil {
			out = append(out, e.gateway.gate.caches)
		}
	}
	return out
}
