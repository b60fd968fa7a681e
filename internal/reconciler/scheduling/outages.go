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
	"maps"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// outageSpacing is the time between two managed resources reporting that their gateway is
// unreadable. Each report writes a status and an event. Thousands at once would starve the
// resources of healthy gateways of API server requests, only to repeat the provider config's
// status.
const outageSpacing = 100 * time.Millisecond

// An outageSpacer spaces out the reports of a gateway outage. The resources are enqueued at
// intervals, but they pile up while a request hangs, and would all write when it times out.
type outageSpacer struct {
	mu sync.Mutex
	m  map[connection.Ref]outage
}

// An outage is kept until both of its times have passed.
type outage struct {
	// quiet is the time before which no other resource may report. last is when the last delayed
	// resource is due.
	quiet, last time.Time
}

// reported records that a managed resource has reported an outage.
func (o *outageSpacer) reported(ref connection.Ref, now time.Time) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.m == nil {
		o.m = map[connection.Ref]outage{}
	}
	// Half the spacing, so that a resource that is on schedule is not delayed.
	o.m[ref] = outage{quiet: now.Add(outageSpacing / 2), last: o.m[ref].last}
}

// wait returns how long a managed resource must wait because another has just reported an outage.
// The delay is capped at about maxQueueWait, because the gateway may have recovered by then.
func (o *outageSpacer) wait(ref connection.Ref, now time.Time) time.Duration {
	o.mu.Lock()
	defer o.mu.Unlock()
	maps.DeleteFunc(o.m, func(_ connection.Ref, at outage) bool { return now.After(at.quiet) && now.After(at.last) })
	at := o.m[ref]
	if !now.Before(at.quiet) {
		return 0
	}
	wait := max(at.last.Sub(now), 0) + outageSpacing
	if wait > maxQueueWait {
		return Jitter(nil).vary(maxQueueWait, 0.2)
	}
	o.m[ref] = outage{quiet: at.quiet, last: now.Add(wait)}
	return wait
}
