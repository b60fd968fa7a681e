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

package apikey_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func (w world) failNextDelete(f emulator.Fault) {
	w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, f))
}

// contract: Y16
func TestUnansweredDelete(t *testing.T) {
	report := func(w world, k key) {
		w.Edit(k, func(k key) {
			meta.AddAnnotations(k, map[string]string{v1alpha1.AnnotationLeaked: leak.Fingerprint(w.published())})
		})
	}
	generated := func(key) {}
	for name, c := range map[string]struct {
		value func(key)
		end   func(world, key)
		// withdraws is true if status must name the withdrawal. keys is how many are left.
		withdraws bool
		keys      int
	}{
		"Suspend":         {own, func(w world, k key) { w.Edit(k, suspended(true)) }, true, 0},
		"Delete":          {own, func(w world, k key) { w.Delete(k) }, true, 0},
		"LeakOwn":         {own, report, true, 0},
		"LeakGenerated":   {generated, report, true, 1},
		"RotateOwn":       {own, func(w world, _ key) { w.setOwn(second) }, false, 1},
		"RotateGenerated": {generated, func(w world, k key) { w.Edit(k, rotate("1")) }, false, 1},
		"EndOverlap":      {own, func(w world, k key) { w.Edit(k, overlap(0)); w.setOwn(second) }, false, 1},
	} {
		for _, age := range []time.Duration{routerWait, time.Hour} {
			t.Run(name+"/"+age.String(), func(t *testing.T) {
				k := newKey(c.value)
				w := startWith(t, scenario.Options{Gateway: emulator.Options{RouterPoll: routerPoll}, Unrecorded: true}, k)
				w.Settle(k)
				w.Advance(age)
				old := w.published()
				w.wantCalls(true, old)
				w.failNextDelete(emulator.ReplicaDies())
				c.end(w, k)
				for i := 0; i < 20 && w.Exists(k); i++ {
					w.ReconcileTimes(1, k)
					if c.withdraws && w.passesAt(books, old) && (!w.Exists(k) || w.Get(k).Status.PendingWithdrawal == "") {
						t.Fatal("the withdrawal has ended, and the router accepts the key")
					}
					w.Restart()
					w.Advance(routerWait)
				}
				if w.Gateway.LostEvents() != 1 {
					t.Fatal("no event was lost")
				}
				w.wantCalls(false, old)
				if w.wantKeys(c.keys); c.keys > 0 {
					w.wantCalls(true, w.published())
				}
				if w.Exists(k) && w.Get(k).Status.PendingWithdrawal != "" {
					t.Errorf("the withdrawal stays pending: %+v", w.Get(k).Status)
				}
			})
		}
	}
}

// The PUT before the DELETE has brought the new value to the router, which must not get it under a second name.
//
// contract: Y16
func TestUnansweredDeleteKeepsTheNameOfAnOwnValue(t *testing.T) {
	k := newKey(own)
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.Settle(k)
	w.Advance(time.Hour)
	w.failNextDelete(emulator.ReplicaDies())
	w.setOwn(second)
	w.ReconcileTimes(4, k)
	if name := w.holder(second).Name; name != "shop" {
		t.Errorf("the value has moved to the name %q", name)
	}
}

// contract: Y16
func TestUnansweredDeleteOfLLMKey(t *testing.T) {
	suspend := func(t *testing.T, f emulator.Fault) (world, key) {
		t.Helper()
		k := newKey(own, parent(v1alpha1.LlmProviderKind, "books"))
		w := startWith(t, scenario.Options{Unrecorded: true}, k)
		w.addProvider("books")
		w.ready(k, 1)
		w.failNextDelete(f)
		w.Edit(k, suspended(true))
		w.ReconcileTimes(1, k)
		return w, k
	}
	t.Run("NotCarriedOut", func(t *testing.T) {
		w, k := suspend(t, emulator.Cut())
		w.wantStale(k, "")
		w.wantKeys(0)
	})
	t.Run("CarriedOut", func(t *testing.T) {
		w, k := suspend(t, emulator.ReplicaDies())
		w.wantStale(k, v1alpha1.ReasonRestartNeeded)
		w.Advance(time.Minute)
		w.Gateway.Restart()
		w.Edit(k, func(k key) {
			meta.AddAnnotations(k, map[string]string{v1alpha1.AnnotationGatewayRestartedAt: w.Now().Format(time.RFC3339)})
		})
		w.wantStale(k, "")
	})
}
