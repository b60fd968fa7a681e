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
	"fmt"
	"time"
)

// defaultMaxConcurrentRequests applies unless the provider config sets a limit; docs/performance.md
// has the measurements.
const defaultMaxConcurrentRequests = 4

// A requestLimit bounds the requests in flight through one provider config. If it allows several,
// one of them is reserved for revocations, which must not queue behind creates or hanging lists.
type requestLimit struct {
	slots int

	// patience is how long a request waits to be sent.
	patience time.Duration

	// taken counts the requests in flight, and ordinary those without priority. The lock of the
	// endpoint's dispatcher guards both.
	taken, ordinary int
}

// newRequestLimit lets a request wait for half of its timeout, and leaves the gateway the rest.
func newRequestLimit(slots int, timeout time.Duration) *requestLimit {
	return &requestLimit{slots: slots, patience: timeout / 2}
}

func (l *requestLimit) hasSlot(p priority) bool {
	return l.taken < l.slots && (p != ordinary || l.ordinary < max(1, l.slots-1))
}

// count adds n requests to those in flight.
func (l *requestLimit) count(p priority, n int) {
	if l.taken += n; p == ordinary {
		l.ordinary += n
	}
}

// message explains a request that was skipped for lack of a slot.
func (l *requestLimit) message() string {
	return fmt.Sprintf("the gateway has not answered earlier requests, and the provider config allows %d at a time; check the gateway's load, or raise spec.maxConcurrentRequests", l.slots)
}
