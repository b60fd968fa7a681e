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

package gatewaycache

import (
	"testing"
	"testing/synctest"
)

// A later read drops the record of the write that has made an earlier read stale.
func TestASupersededReadIsNotServed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newFixture(t)
		w.put(thing{ID: "b"})
		w.hold = true
		written := w.r.Writing("b")
		first := w.asking(t.Context(), "u", "b", Freshness{Urgent: true})
		stale := w.under()[0]
		old := w.read(stale)
		w.put(thing{ID: "b", Value: 1})
		written()

		second := w.asking(t.Context(), "z", "b", Freshness{Urgent: true})
		answerAllBut := func(held *call) {
			for _, c := range w.under() {
				if c != held {
					w.give(c, w.read(c))
				}
			}
		}
		answerAllBut(stale)
		<-second
		defer w.r.Writing("b")()
		w.give(stale, old)
		answerAllBut(nil)
		if got := <-first; got != "b=1" {
			t.Errorf("got %q, want the value of the write that has ended", got)
		}
	})
}
