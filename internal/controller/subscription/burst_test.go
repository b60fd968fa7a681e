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
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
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

// newBurst is a legacy gateway in a burst of creates, and a Subscription "s" that is next. The gateway's clock is
// five minutes behind the provider's, and behind by a further time that the test can set.
func newBurst(t *testing.T) (w *world, behind *atomic.Int64) {
	t.Helper()
	at, behind := scenario.NewClock(), &atomic.Int64{}
	now := func() time.Time {
		// No two writes may share a millisecond.
		return at.Now().Add(-5*time.Minute - time.Duration(behind.Add(-int64(time.Millisecond))))
	}
	w = newWorldWith(t, scenario.Options{Clock: at, Gateway: emulator.Options{Generation: emulator.Legacy, Now: now}})
	w.createSteadily(5)
	w.add(tokenSecret("tok", secretToken), subscription("s", application("app")))
	return w, behind
}

// loseCreate has the create of "s" fail without a read before it, and lets that create expire.
func (w *world) loseCreate(f emulator.Fault) {
	w.t.Helper()
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, f))
	w.ResetJournal()
	if _, err := w.reconcile("s"); err == nil || w.count(http.MethodGet) > 0 {
		w.t.Fatalf("want an unanswered create and no read, got error %v and %d reads", err, w.count(http.MethodGet))
	}
	w.restart()
	w.wait(2 * time.Minute)
}

// Without a list, only the token tells a stranger's subscription from the result of a lost create, because the clock
// of the stranger's replica may be ahead.
//
// contract: S11
func TestLostCreateInBurst(t *testing.T) {
	cases := map[string]struct {
		// ahead is added to the gateway's clock when the stranger's subscription is created.
		ahead     time.Duration
		fault     emulator.Fault
		ambiguous bool
	}{
		"RequestLost":                {fault: emulator.Cut()},
		"RequestLostReplicaAhead":    {ahead: 3 * time.Second, fault: emulator.Cut()},
		"RequestLostReplicaFarAhead": {ahead: time.Minute, fault: emulator.Cut()},
		"ResponseLost":               {fault: emulator.Cut().After(), ambiguous: true},
	}
	for name, tc := range sorted(cases) {
		t.Run(name, func(t *testing.T) {
			w, behind := newBurst(t)
			behind.Add(-int64(tc.ahead))
			w.byHand(map[string]any{"apiId": "books", "applicationId": "app", "subscriptionToken": otherToken})
			behind.Add(int64(tc.ahead))
			w.wait(100 * time.Millisecond)
			w.loseCreate(tc.fault)
			if tc.ambiguous {
				_, _ = w.reconcile("s")
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonAmbiguousAttempt)
				// This is the way out that the message gives.
				w.edit("s", externalName(w.Subscriptions()[0].ID))
			}
			cr := w.settle("s")
			wantApplied(t, cr)
			if id, n := meta.GetExternalName(cr), len(w.Subscriptions()); !w.HoldsToken(id, secretToken) || n != 7 {
				t.Errorf("%d subscriptions, want 7, of which %q has the token", n, id)
			}
		})
	}
}

// A recent subscription that a list has shown is never mistaken for the result of a lost create.
//
// contract: S11
func TestLostCreateInBurstBesideAListedStranger(t *testing.T) {
	w := newCachingWorld(t, emulator.Legacy, application("app"))
	w.byHand(map[string]any{"apiId": "books", "applicationId": "app", "subscriptionToken": otherToken})
	w.createSteadily(5)
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
	if _, err := w.reconcile("s"); err == nil {
		t.Fatal("the create was answered")
	}
	cr := w.settle("s")
	wantApplied(t, cr)
	if id, n := meta.GetExternalName(cr), len(w.Subscriptions()); !w.HoldsToken(id, secretToken) || n != 7 {
		t.Errorf("%d subscriptions, want 7, of which %q has the token", n, id)
	}
}

// contract: S11
func TestOnlyResultOfLostCreateInBurst(t *testing.T) {
	t.Run("Recovered", func(t *testing.T) {
		w, behind := newBurst(t)
		behind.Add(int64(time.Minute))
		w.loseCreate(emulator.Cut().After())
		wantApplied(t, w.settle("s"))
		w.wantWorking(true, secretToken)
		if n := len(w.Subscriptions()); n != 6 {
			t.Errorf("%d subscriptions, want 6", n)
		}
	})
	t.Run("Deleted", func(t *testing.T) {
		w, _ := newBurst(t)
		w.loseCreate(emulator.Cut().After())
		w.remove("s")
		w.awaitGone("s")
		w.wantWorking(false, secretToken)
	})
}

// The late result of an unanswered create may be among the subscriptions that a time would stand for.
//
// contract: S11
func TestCreateAfterUnansweredCreateLists(t *testing.T) {
	w, _ := newBurst(t)
	w.loseCreate(emulator.Cut())
	for i := range 5 {
		name := fmt.Sprint("later-", i)
		w.add(tokenSecret(name, "token-of-"+name), subscription(name, application(name), tokenIn(name)))
		w.settle(name)
	}
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut()))
	if cr, err := w.reconcile("s"); err == nil || attemptOf(t, cr).ByClock {
		t.Errorf("want an unanswered create whose record has a list, got error %v and %+v", err, attemptOf(t, cr))
	}
}

// A result that a replica has dated before the create is neither left behind nor created again.
//
// contract: S11
func TestLostCreateAtReplicaThatIsBehind(t *testing.T) {
	w, behind := newBurst(t)
	behind.Add(int64(500 * time.Millisecond))
	w.loseCreate(emulator.Cut().After())
	w.setToken("tok", otherToken)
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonAmbiguousAttempt)

	w.setToken("tok", secretToken)
	all := w.Subscriptions()
	result := all[slices.IndexFunc(all, func(s emulator.Subscription) bool { return s.ApplicationID == "app" })]
	w.edit("s", externalName(result.ID))
	w.settle("s")
	if n := len(w.Subscriptions()); n != 6 || baselineOf(t, w.stored("s")).ID != result.ID {
		t.Errorf("%d subscriptions, want 6, with %q owned", n, result.ID)
	}
}
