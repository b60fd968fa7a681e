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

package life

import (
	"fmt"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// deadline is how long a withdrawn value may pass at a gateway that answers.
const deadline = 2 * scenario.Poll

// catchUpInTime is catchUp with the invariant of time: a withdrawn value that the provider ends at all has ended
// within two polls. The other invariants say which values the provider has to end.
func (w *world) catchUpInTime() {
	w.outlastFaults()
	late := map[*consumer][]string{}
	for _, c := range w.consumers {
		closed := w.kind.view(w.get(c)).closed
		for _, value := range w.values {
			if (closed || c.reported[value]) && w.passesAsOurs(c, value) {
				late[c] = append(late[c], value)
			}
		}
	}
	failed := w.failedWrites()
	if w.catchUp(); len(late) == 0 {
		return
	}
	// Outlast every back-off and the resync, which would end a value that the provider has overlooked.
	w.Advance(2 * time.Hour)
	w.catchUp()
	for _, c := range w.consumers {
		for _, value := range late[c] {
			if !w.passes(c, value) && failed == w.failedWrites() {
				w.fail(c, "a withdrawn value has passed for more than two polls", value)
			}
		}
	}
}

// outlastFaults runs the provider until it has had the deadline without a failed write.
func (w *world) outlastFaults() {
	for failed := -1; failed != w.failedWrites(); {
		failed = w.failedWrites()
		w.Run(deadline)
	}
}

func (w *world) failedWrites() int { return int(w.faults.Load()) }

// wantFewReconciles lets polls pass, and checks that no resource is busy with a problem that stays.
func (w *world) wantFewReconciles(polls int) {
	for _, c := range w.consumers {
		c.reconciles = 0
	}
	before, failed := w.fingerprint(), w.failedWrites()
	w.Run(time.Duration(polls) * scenario.Poll)
	for _, c := range w.consumers {
		if c.reconciles > polls+2 && before == w.fingerprint() && failed == w.failedWrites() {
			w.fail(c, fmt.Sprintf("%d reconciles in %d polls, although nothing has changed", c.reconciles, polls))
		}
	}
}
