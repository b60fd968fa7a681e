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

package subscription

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/scenario"
)

// createSteadily creates n Subscriptions with their own tokens, each once the last is applied.
func (w *world) createSteadily(n int) {
	w.t.Helper()
	for i := range n {
		name := fmt.Sprint("burst-", i)
		w.add(tokenSecret(name, "token-of-"+name), subscription(name, application(name), tokenIn(name)))
		cr, _ := w.reconcile(name)
		wantApplied(w.t, cr)
		w.wait(100 * time.Millisecond)
	}
}

// A provider that keeps up with its users has no backlog that could share a list.
//
// contract: A10
func TestSteadyCreatesNeedNoList(t *testing.T) {
	w := newCachingWorld(t, emulator.Legacy)
	w.createSteadily(30)
	if n := w.count(http.MethodGet); n > 5 {
		t.Errorf("%d reads for 30 creates, want 5 at most", n)
	}
	w.wait(2 * time.Second)
	w.wantRequests("a create after the burst", "list "+string(emulator.Subscriptions), http.MethodPost)
}

// Without a list, the gateway's clock tells a stranger's subscription from the result of a lost create.
//
// contract: S11
func TestLostCreateInBurst(t *testing.T) {
	faults := map[string]emulator.Fault{"Request": emulator.Cut(), "Response": emulator.Cut().After()}
	for lost, fault := range sorted(faults) {
		for clock, skew := range sorted(map[string]time.Duration{"Behind": -5 * time.Minute, "Ahead": 5 * time.Minute}) {
			t.Run(lost+"/"+clock, func(t *testing.T) {
				at, ticks := scenario.NewClock(), atomic.Int64{}
				now := func() time.Time { return at.Now().Add(skew + time.Duration(ticks.Add(1))*time.Millisecond) }
				w := newWorldWith(t, scenario.Options{Clock: at, Gateway: emulator.Options{Generation: emulator.Legacy, Now: now}})
				w.createSteadily(5)
				stranger := w.byHand(map[string]any{"apiId": "books", "applicationId": "app", "subscriptionToken": otherToken})
				w.wait(100 * time.Millisecond)
				w.add(tokenSecret("tok", secretToken), subscription("s", application("app")))
				w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, fault))
				w.ResetJournal()
				if _, err := w.reconcile("s"); err == nil || w.count(http.MethodGet) > 0 {
					t.Fatalf("want an unanswered create and no read, got error %v and %d reads", err, w.count(http.MethodGet))
				}

				w.restart()
				w.wait(2 * time.Minute)
				cr := w.settle("s")
				wantApplied(t, cr)
				if id := meta.GetExternalName(cr); id == stranger || !w.HoldsToken(id, secretToken) {
					t.Errorf("the Subscription owns %q, which lacks its token", id)
				}
				if n := len(w.Subscriptions()); n != 7 {
					t.Errorf("%d subscriptions, want 7", n)
				}
			})
		}
	}
}
