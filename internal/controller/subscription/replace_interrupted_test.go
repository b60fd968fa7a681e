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
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// An interruption stops the provider at its nth write, to the API server or the gateway.
type interruption struct {
	left atomic.Int32

	// after lets the gateway carry out the last write, and loses the response.
	after bool

	// atGateway is set if the last write was to the gateway.
	atGateway atomic.Bool
}

func (i *interruption) stopped() bool { return i.left.Add(-1) < 0 }

func (i *interruption) Fault(r emulator.Request) *emulator.Fault {
	switch {
	case !r.IsWrite() || !i.stopped():
		return nil
	case i.left.Load() == -1:
		if i.atGateway.Store(true); i.after {
			return new(emulator.Cut().After())
		}
	}
	return new(emulator.Cut())
}

// Wherever a replacement is interrupted, one subscription is left, and it has the published token.
// test/crash does the same to the real process, and this test also loses status.
//
// contract: S37, S38, S40
func TestReplacementInterrupted(t *testing.T) {
	own, generated := tokenKinds()["Own"], tokenKinds()["Generated"]
	newPlan := func(w *world, _ string) { w.edit("s", planID(w.addPlan("gold").ID)) }
	for name, way := range map[string]struct {
		g        emulator.Generation
		k        tokenKind
		newToken bool
	}{
		"LegacyOwn":        {emulator.Legacy, own, true},
		"LegacyGenerated":  {emulator.Legacy, generated, true},
		"LegacyPlan":       {emulator.Legacy, tokenKind{generated.spec, newPlan}, false},
		"InPlaceOwn":       {emulator.InPlace, own, true},
		"InPlaceGenerated": {emulator.InPlace, generated, true},
	} {
		for how, restores := range map[string]bool{"Restart": false, "LostStatus": true} {
			t.Run(name+"/"+how, func(t *testing.T) {
				t.Parallel()
				// run reports whether the write exists.
				run := func(i *interruption, write int) bool {
					w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: way.g}, Unrecorded: true},
						tokenSecret("tok", secretToken), subscription("s", way.k.spec, allowDowntime, overlap(time.Minute)))
					w.settle("s")
					old := w.published()
					way.k.rotate(w, otherToken)
					exists := w.interrupt(i, write)
					if restores {
						w.loseStatus("s")
					}
					w.restart()
					w.finish()
					// Without status, a request for a generated token looks like a restored annotation.
					if s := w.wantFinished(); !restores && way.newToken == (w.published() == old) || !way.newToken && s.SubscriptionPlanID == "" {
						t.Errorf("the change is not applied: %+v", s)
					}
					if t.Failed() {
						t.Fatalf("interrupted at write %d, after it: %t", write, i.after)
					}
					return exists
				}
				stride := 1
				if testing.Short() {
					stride = 5
				}
				for write, exists := stride/2, true; exists; write += stride {
					i := &interruption{}
					if exists = run(i, write); i.atGateway.Load() {
						run(&interruption{after: true}, write)
					}
				}
			})
		}
	}
}

// interrupt reconciles Subscription s until the given write, and reports whether there was one.
func (w *world) interrupt(i *interruption, write int) bool {
	w.t.Helper()
	i.left.Store(int32(write)) //nolint:gosec // A small count.
	remove := w.Inject(i)
	defer remove()
	w.h.RefuseWrites(i.stopped)
	w.h.RefuseSecretWrites(i.stopped)
	defer w.h.RefuseWrites(nil)
	defer w.h.RefuseSecretWrites(nil)
	for _, d := range []time.Duration{0, routerWait, time.Minute, 0} {
		w.wait(d)
		if _, _ = w.reconcile("s"); i.left.Load() < 0 {
			return true
		}
	}
	return false
}

// A write whose response is lost leaves no resource version to wait for, so the next reconcile may get
// the resource from before the token was published.
//
// contract: S37, S40
func TestAStaleCacheDoesNotUndoAPublishedToken(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, _ := settled(t, g, k.spec, zeroDowntime, overlap(time.Hour))
		k.rotate(w, otherToken)
		w.reconcileThrice("s")
		w.wait(routerWait)
		stale := w.stored("s")
		w.reconcileThrice("s")

		// A new plan makes an unpublished second subscription obsolete.
		stale.Spec.ForProvider.SubscriptionPlanID = new(w.addPlan("gold").ID)
		catchUp := w.h.ServeStale(stale)
		w.reconcileThrice("s")
		w.wantCalls(true, w.published())
		catchUp()
		w.finish()
		w.wantFinished()
	})
}

// The write of the connection Secret commits a replacement. No change between that write and the
// write of status may take the published token away.
//
// contract: S37, S40, S47
func TestNoChangeUndoesAPublishedTokenThatStatusMissed(t *testing.T) {
	for name, meanwhile := range sorted(map[string]func(w *world, k tokenKind){
		"NewPlan":  func(w *world, _ tokenKind) { w.edit("s", planName(w.addPlan("gold").PlanName)) },
		"NewToken": func(w *world, k tokenKind) { k.rotate(w, thirdToken+"-and-a-half") },
		"PlanLookupFails": func(w *world, _ tokenKind) {
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodGet, Kind: emulator.SubscriptionPlans}, emulator.Fault{Status: http.StatusServiceUnavailable}))
		},
		"NewPlanWhileSuspended": func(w *world, _ tokenKind) {
			w.edit("s", status(v1alpha1.SubscriptionInactive), planName(w.addPlan("gold").PlanName))
			w.reconcileThrice("s")
			w.edit("s", status(v1alpha1.SubscriptionActive))
		},
	}) {
		// A second rotation during an in-place overlap publishes from another phase.
		for phase, tc := range sorted(map[string]struct {
			g      emulator.Generation
			tokens []string
		}{"Legacy": {emulator.Legacy, []string{otherToken}}, "InPlace": {emulator.InPlace, []string{otherToken}}, "InPlaceAgain": {emulator.InPlace, []string{otherToken, thirdToken}}}) {
			for kind, k := range sorted(tokenKinds()) {
				t.Run(name+"/"+phase+"/"+kind, func(t *testing.T) {
					t.Parallel()
					g, tokens := tc.g, tc.tokens
					w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, tokenSecret("tok", secretToken))
					w.add(subscription("s", k.spec, allowDowntime, overlap(time.Hour), planName(w.addPlan("bronze").PlanName)))
					w.settle("s")
					for _, token := range tokens[:len(tokens)-1] {
						k.rotate(w, token)
						w.propagate()
					}
					old := w.published()
					k.rotate(w, tokens[len(tokens)-1])
					w.publishWithoutStatus()
					published := w.published()
					if published == old {
						t.Fatal("no new token was published")
					}

					meanwhile(w, k)
					w.restart()
					w.reconcileThrice("s")
					w.wantCalls(true, published)
					w.finish()
					w.wantFinished()
					w.wantCalls(false, old)
				})
			}
		}
	}
}

// publishWithoutStatus takes a replacement as far as the write of the connection Secret.
func (w *world) publishWithoutStatus() {
	w.t.Helper()
	w.reconcileThrice("s")
	w.wait(routerWait)
	w.h.RefuseWrites(func() bool { return true })
	_, _ = w.reconcile("s")
	w.h.RefuseWrites(nil)
}

// contract: S37, S47
func TestAPublishedTokenOutlivesTheSubscriptionThatItReplaces(t *testing.T) {
	w, _ := settled(t, emulator.Legacy, generated, zeroDowntime, overlap(time.Hour))
	old := w.only().ID
	tokenKinds()["Generated"].rotate(w, otherToken)
	w.publishWithoutStatus()
	published := w.published()
	w.deleteByHand(old)
	w.wantUnchanged(func() { w.finish() })
	w.wantFinished()
	w.wantCalls(true, published)
}

// Three changes withdraw the published token before they restore access. If the response to that
// first request is lost, the Subscription must not stay Ready.
//
// contract: S47
func TestALostResponseThatMayHaveEndedTheTokenIsNotReady(t *testing.T) {
	own := tokenKinds()["Own"]
	for name, tc := range sorted(map[string]struct {
		method  string
		prepare func(t *testing.T) *world
	}{
		"RotationInPlace": {http.MethodPut, func(t *testing.T) *world {
			t.Helper()
			w, _ := settled(t, emulator.InPlace, generated)
			tokenKinds()["Generated"].rotate(w, otherToken)
			return w
		}},
		"EndOfOverlap": {http.MethodDelete, func(t *testing.T) *world {
			t.Helper()
			w, _ := overlapping(t, emulator.InPlace, own)
			w.wait(2 * time.Hour)
			return w
		}},
		"PlanWithDowntime": {http.MethodDelete, func(t *testing.T) *world {
			t.Helper()
			w, _ := settled(t, emulator.Legacy, allowDowntime)
			w.edit("s", planID(w.addPlan("gold").ID))
			return w
		}},
	}) {
		t.Run(name, func(t *testing.T) {
			w := tc.prepare(t)
			w.Inject(emulator.FailOnce(emulator.Match{Method: tc.method}, emulator.Cut().After()))
			if cr, err := w.reconcile("s"); err == nil || cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
				t.Errorf("want an error, and not Ready; got %v and %+v", err, cr.GetCondition(xpv2.TypeReady))
			}
			w.finish()
			w.wantFinished()
		})
	}
}

// contract: S47
func TestAnOwnTokenThatCannotBePublishedIsNotReady(t *testing.T) {
	w, _ := settled(t, emulator.InPlace)
	w.setToken("tok", otherToken)
	w.h.RefuseSecretWrites(func() bool { return true })
	if cr := w.reconcileThrice("s"); cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
		t.Error("Ready, although the connection Secret has the old token")
	}
	w.h.RefuseSecretWrites(nil)
	w.settle("s")
	w.wantFinished()
}
