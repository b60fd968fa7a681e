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
	"maps"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
)

// outageApart is how long one after the other managed resources tell that their gateway cannot
// be read. Each writes its status and an event: thousands at once would take the API server from
// those whose gateway works, to say what the configuration says already.
const outageApart = 100 * time.Millisecond

// outages keep apart those who are about to tell that their gateway cannot be read. They are woken
// apart, but pile up while it hangs, and would all write the moment that a call times out.
type outages struct {
	mu sync.Mutex
	m  map[connection.Ref]outage
}

// An outage is remembered until both its times are over.
type outage struct {
	// quiet is until when nobody else is to tell, and last when the last one who waits comes again.
	quiet, last time.Time
}

// told notes that a managed resource told of an outage.
func (o *outages) told(of connection.Ref, now time.Time) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.m == nil {
		o.m = map[connection.Ref]outage{}
	}
	// Half the time, so as not to hold back who comes on time.
	o.m[of] = outage{quiet: now.Add(outageApart / 2), last: o.m[of].last}
}

// wait is how long a managed resource waits since another one has only just told of an outage. It is
// no longer than for a full lane, as the gateway may be back by then.
func (o *outages) wait(of connection.Ref, now time.Time) time.Duration {
	o.mu.Lock()
	defer o.mu.Unlock()
	maps.DeleteFunc(o.m, func(_ connection.Ref, at outage) bool { return now.After(at.quiet) && now.After(at.last) })
	at := o.m[of]
	if !now.Before(at.quiet) {
		return 0
	}
	wait := max(at.last.Sub(now), 0) + outageApart
	if wait > lanePause {
		return jitter(lanePause, 0.2)
	}
	o.m[of] = outage{quiet: at.quiet, last: now.Add(wait)}
	return wait
}
