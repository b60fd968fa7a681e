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
)

// Observe the gateways of all configurations until the context is done. Each is read
// when that is due, and if somebody looks at what it has.
func (p *Pool) Observe(ctx context.Context) error {
	if p.o.DriftInterval <= 0 {
		return nil
	}
	// One that does not answer keeps no other one waiting.
	var busy sync.Map
	var all sync.WaitGroup
	defer all.Wait()
	tick := time.NewTicker(max(time.Millisecond, min(observeTick, p.o.DriftInterval/20)))
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
		for _, o := range p.observed() {
			if _, running := busy.LoadOrStore(o, nil); running {
				continue
			}
			all.Go(func() {
				defer busy.Delete(o)
				o.refresh(ctx)
			})
		}
	}
}

// observeTick is how often it is looked whether something has to be read, if the
// interval is not so short that it would be looked too late.
const observeTick = 500 * time.Millisecond

// observed returns what is read of each gateway, but of none whose configuration is
// broken: what is no longer said there is not used for longer.
func (p *Pool) observed() []*observed {
	p.mu.Lock()
	defer p.mu.Unlock()
	var out []*observed
	for _, e := range p.entries {
		if e.gateway != nil && e.gateway.link.observed != nil {
			out = append(out, e.gateway.link.observed)
		}
	}
	return out
}
