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
	"math/rand/v2"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// upgraded returns a world whose Subscription s was made on gateway 1.2.0, which was then backed up and upgraded. It
// also returns the first token, and the function that goes back to 1.2.0 with that backup.
func upgraded(t *testing.T, k tokenKind, changes ...change) (w *world, first string, rollBack func()) {
	t.Helper()
	w = newWorldWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Generation: emulator.Legacy}},
		tokenSecret("tok", secretToken), subscription("s", append([]change{k.spec, application("app")}, changes...)...))
	// With another subscription on the API, a 409 does not show whose token it is.
	w.byHand(byHandLike("t0ken-0f-a-stranger", "stranger", ""))
	w.settle("s")
	restore := w.BackUpCredentials()
	w.upgradeGateway()
	w.wait(time.Minute)
	w.settle("s")
	return w, w.published(), func() {
		restore()
		w.SetVersion(emulator.Version120)
		w.SetGeneration(emulator.Legacy)
		w.wait(time.Minute)
	}
}

// oldReplicaTakesOver has a replica of 1.2.0 answer the next update and all later requests.
func (w *world) oldReplicaTakesOver() {
	w.duringNext(http.MethodPut, func() { w.SetGeneration(emulator.Legacy) })
}

// recoverSoon reconciles for half a minute, which is far less than an overlap. No reconcile may call a leak Removed
// while one of the leaked tokens works.
func (w *world) recoverSoon(leaked ...string) (cr *v1alpha1.Subscription) {
	w.t.Helper()
	for range 5 {
		for range 4 {
			cr, _ = w.reconcile("s")
			for _, l := range cr.Status.Leaks {
				if l.State != v1alpha1.LeakReported {
					w.wantWorking(false, leaked...)
				}
			}
		}
		w.wait(routerWait)
	}
	return cr
}

// wantOnly checks that Subscription s is at rest, and that of all its tokens only the current one works.
func (w *world) wantOnly(current string, ended ...string) {
	w.t.Helper()
	cr := w.stored("s")
	wantApplied(w.t, cr)
	wantTokenCondition(w.t, cr, corev1.ConditionTrue)
	wantLeaks(w.t, cr, v1alpha1.LeakRemoved)
	w.wantWorking(true, current)
	w.wantWorking(false, ended...)
	conn := keys(w.secret("conn"))
	if id := cr.Status.AtProvider.ID; conn[keyToken] != current || conn[keySubscriptionID] != id || !w.HoldsToken(id, current) {
		w.t.Errorf("the connection Secret lacks the current token, or the ID of its subscription")
	}
	if n := len(w.Subscriptions()); n != 2 || cr.Status.Replacement != nil {
		w.t.Errorf("the gateway has %d subscriptions, want the stranger's and one more; the replacement is %+v", n, cr.Status.Replacement)
	}
	writes := w.Writes()
	if w.recoverSoon(); w.Writes() != writes {
		w.t.Errorf("%d writes at rest", w.Writes()-writes)
	}
}

func forEachToken(t *testing.T, test func(t *testing.T, k tokenKind)) {
	t.Helper()
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) { test(t, k) })
	}
}

// contract: S52
func TestOldReplicaAtTheEndOfAnOverlap(t *testing.T) {
	for name, appear := range sorted(map[string]func(*world){
		"AnswersTheUpdate": (*world).oldReplicaTakesOver,
		"AnswersAll":       func(w *world) { w.SetGeneration(emulator.Legacy) },
		"AnswersOnlyTheUpdate": func(w *world) {
			w.oldReplicaTakesOver()
			w.duringNext(http.MethodDelete, func() { w.duringNext(http.MethodGet, w.upgradeGateway) })
		},
	}) {
		t.Run(name, func(t *testing.T) {
			forEachToken(t, func(t *testing.T, k tokenKind) {
				w, old, _ := upgraded(t, k, overlap(time.Hour))
				k.rotate(w, otherToken)
				w.propagate()
				current := w.published()
				appear(w)
				w.wait(30 * time.Minute)
				w.reconcileThrice("s")
				w.wantWorking(true, old, current)

				w.wait(31 * time.Minute)
				w.recoverSoon()
				w.wantOnly(current, old)
			})
		})
	}
}

// contract: S52
func TestOldReplicaAnswersARotation(t *testing.T) {
	forEachToken(t, func(t *testing.T, k tokenKind) {
		w, old, _ := upgraded(t, k)
		w.oldReplicaTakesOver()
		k.rotate(w, otherToken)
		w.recoverSoon()
		w.wantOnly(w.published(), old)
	})
}

// The update that a legacy gateway would ignore ends the callers' token at a new replica, whatever the config declares.
//
// contract: S52
func TestNewReplicaAnswersForALostSecret(t *testing.T) {
	w, old, _ := upgraded(t, tokenKinds()["Generated"])
	w.declare(configv1alpha1.GatewayGenerationLegacy)
	w.deleteSecret("conn")
	w.recoverSoon()
	w.wantOnly(w.published(), old)
}

// contract: S52
func TestOldReplicaAnswersAFurtherRotation(t *testing.T) {
	forEachToken(t, func(t *testing.T, k tokenKind) {
		w, first, _ := upgraded(t, k, overlap(time.Hour))
		k.rotate(w, otherToken)
		w.propagate()
		second := w.published()
		w.oldReplicaTakesOver()
		k.rotate(w, thirdToken)
		w.recoverSoon()
		w.wantWorking(false, first)
		w.wantWorking(true, second, w.published())
		w.finish()
		w.wantOnly(w.published(), first, second)
	})
}

// contract: S50, S52
func TestOldReplicaAnswersForALeakInAnOverlap(t *testing.T) {
	for _, leaks := range []string{"Old", "Current"} {
		t.Run(leaks, func(t *testing.T) {
			forEachToken(t, func(t *testing.T, k tokenKind) {
				w, old, _ := upgraded(t, k, overlap(time.Hour))
				k.rotate(w, otherToken)
				w.propagate()
				leaked, good := old, w.published()
				if leaks == "Current" {
					leaked, good = good, leaked
				}
				w.report(leaked)
				w.oldReplicaTakesOver()
				if leaks == "Current" && !generatesToken(w.stored("s")) {
					w.setToken("tok", thirdToken)
				}
				w.endLeak(leaked)
				w.recoverSoon(leaked)
				if generatesToken(w.stored("s")) || leaks == "Old" {
					w.wantWorking(true, good)
				}
				w.finish()
				w.wantOnly(w.published(), old, leaked)
			})
		})
	}
}

// contract: S52
func TestOldReplicaKeepsTheIDUnderNever(t *testing.T) {
	forEachToken(t, func(t *testing.T, k tokenKind) {
		w, old, _ := upgraded(t, k, overlap(time.Hour), never)
		id := w.stored("s").Status.AtProvider.ID
		k.rotate(w, otherToken)
		w.propagate()
		current := w.published()
		w.SetGeneration(emulator.Legacy)
		w.wait(61 * time.Minute)
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
		w.wantWorking(true, current)

		w.upgradeGateway()
		w.wait(time.Minute)
		w.recoverSoon()
		if w.wantOnly(current, old); !w.HoldsToken(id, current) {
			t.Error("the subscription has another ID")
		}
	})
}

// The update that proves a token is accepted by 1.2.0 for any subscription.
//
// contract: S8, S52
func TestOldReplicaProvesNoAdoption(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.byHand(byHandLike(secretToken, "stranger", ""))
	id := w.twin(otherToken, "status", "REVOKED")
	w.oldReplicaTakesOver()
	w.add(subscription("s", application("app"), status(v1alpha1.SubscriptionActive), adopt(v1alpha1.SubscriptionAdoptIfProven)))
	if cr := w.reconcileThrice("s"); meta.GetExternalName(cr) == id {
		t.Error("it has adopted a subscription with another token")
	}
	w.wantWorking(false, otherToken)
}

// contract: S52
func TestRollbackAfterARotation(t *testing.T) {
	for name, tc := range sorted(map[string]struct {
		changes []change
		// before runs between the rotation and the rollback, and after between the rollback and the next reconcile.
		before, after func(*world)
	}{
		"Plain":         {},
		"DuringOverlap": {changes: []change{overlap(time.Hour)}},
		"AfterOverlap":  {changes: []change{overlap(time.Hour)}, before: func(w *world) { w.finish() }},
		"Restarted":     {after: (*world).restart},
		"Declared":      {before: func(w *world) { w.declare(configv1alpha1.GatewayGenerationInPlace) }},
		"MixedBefore": {before: func(w *world) {
			w.SetGeneration(emulator.Legacy)
			w.wait(time.Minute)
			w.settle("s")
		}},
		"SuspendedFirst": {after: func(w *world) {
			w.edit("s", status(v1alpha1.SubscriptionInactive))
			_, _ = w.reconcile("s")
			w.restart()
			w.edit("s", status(v1alpha1.SubscriptionActive))
		}},
	}) {
		t.Run(name, func(t *testing.T) {
			forEachToken(t, func(t *testing.T, k tokenKind) {
				w, old, rollBack := upgraded(t, k, tc.changes...)
				k.rotate(w, otherToken)
				w.propagate()
				current := w.published()
				if tc.before != nil {
					tc.before(w)
				}
				if rollBack(); tc.after != nil {
					tc.after(w)
				}
				w.recoverSoon()
				w.wantOnly(current, old)
			})
		})
	}
}

// contract: S50, S52
func TestRollbackAfterALeak(t *testing.T) {
	for name, changes := range sorted(map[string][]change{"NoPolicy": nil, "Never": {never}, "WithOverlap": {overlap(time.Hour)}}) {
		t.Run(name, func(t *testing.T) {
			forEachToken(t, func(t *testing.T, k tokenKind) {
				w, leaked, rollBack := upgraded(t, k, changes...)
				w.report(leaked)
				if !generatesToken(w.stored("s")) {
					w.setToken("tok", otherToken)
				}
				wantLeaks(t, w.recoverSoon(leaked), v1alpha1.LeakRemoved)
				current := w.published()
				rollBack()
				_, _ = w.reconcile("s")
				w.endLeak(leaked)
				w.recoverSoon(leaked)
				w.wantOnly(current, leaked)
			})
		})
	}
}

// A suspension is sent without a read, so its answer is the first sign of the rollback.
//
// contract: S50, S52
func TestRollbackBehindASuspension(t *testing.T) {
	// Only a subscription with the resource's UID as its ID is suspended without a read.
	w := newWorldWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Generation: emulator.InPlace}}, subscription("s", generated, never))
	w.byHand(byHandLike("t0ken-0f-a-stranger", "stranger", ""))
	w.settle("s")
	leaked, restore := w.published(), w.BackUpCredentials()
	w.report(leaked)
	w.wantRecovered(leaked)
	current := w.published()
	restore()
	w.SetGeneration(emulator.Legacy)

	for _, s := range []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionInactive, v1alpha1.SubscriptionActive} {
		w.edit("s", status(s))
		_, _ = w.reconcile("s")
		w.endLeak(leaked)
	}
	w.recoverSoon(leaked)
	w.wantOnly(current, leaked)
}

// contract: S52
func TestRollbackUnderNever(t *testing.T) {
	forEachToken(t, func(t *testing.T, k tokenKind) {
		w, old, rollBack := upgraded(t, k, never)
		k.rotate(w, otherToken)
		w.propagate()
		current := w.published()
		rollBack()
		for range 2 {
			cr := w.recoverSoon()
			if cr.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse || cr.GetCondition(v1alpha1.TypeApplied).Reason != v1alpha1.ReasonLegacyGateway {
				t.Errorf("want LegacyGateway, got %+v", cr.Status.Conditions)
			}
			w.restart()
		}
		w.edit("s", replacing(""))
		w.recoverSoon()
		w.wantOnly(current, old)
	})
}

// A lost connection Secret is no request for a rotation, also while the token is in doubt.
//
// contract: S52
func TestRollbackWithALostSecretEndsNoToken(t *testing.T) {
	w, token, rollBack := upgraded(t, tokenKinds()["Generated"])
	for _, s := range []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionInactive, v1alpha1.SubscriptionActive} {
		w.edit("s", status(s))
		w.settle("s")
	}
	w.deleteSecret(w.stored("s").GetWriteConnectionSecretToReference().Name)
	rollBack()
	if cr := w.recoverSoon(); cr.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse {
		t.Errorf("want it not Ready, got %+v", cr.Status.Conditions)
	}
	w.wantWorking(true, token)
}

// contract: S52
func TestRollbackKeepsAnUnchangedToken(t *testing.T) {
	for name, changes := range sorted(map[string][]change{"NoPolicy": nil, "Never": {never}}) {
		t.Run(name, func(t *testing.T) {
			forEachToken(t, func(t *testing.T, k tokenKind) {
				w, token, rollBack := upgraded(t, k, changes...)
				id := w.stored("s").Status.AtProvider.ID
				for _, s := range []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionInactive, v1alpha1.SubscriptionActive} {
					w.edit("s", status(s))
					w.settle("s")
				}
				rollBack()
				w.recoverSoon()
				if w.wantOnly(token); !w.HoldsToken(id, token) {
					t.Error("the subscription has another ID")
				}
			})
		})
	}
}

// Either version answers each request, while tokens are rotated and leak.
//
// contract: S50, S52
func TestMixedReplicas(t *testing.T) {
	for seed := range nightly.Else[uint64](120, 6) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			var mu sync.Mutex
			choices, answers := rand.New(rand.NewPCG(seed, 1)), rand.New(rand.NewPCG(seed, 2))
			k := tokenKinds()[[]string{"Own", "Generated"}[seed%2]]
			w, first, _ := upgraded(t, k, [][]change{nil, {overlap(time.Minute)}, {overlap(time.Hour)}}[seed%3]...)
			endUpgrade := w.Inject(emulator.FaultFunc(func(emulator.Request) *emulator.Fault {
				mu.Lock()
				defer mu.Unlock()
				w.SetGeneration([]emulator.Generation{emulator.Legacy, emulator.InPlace}[answers.IntN(2)])
				return nil
			}))
			var ended, leaked []string
			for next, current := otherToken, first; len(ended) < 3; next, current = next+"x", w.published() {
				ended = append(ended, current)
				leaks := choices.IntN(3) == 0
				if leaks {
					leaked = append(leaked, current)
					w.report(current)
				}
				if !leaks || !generatesToken(w.stored("s")) {
					k.rotate(w, next)
				}
				for range 3 {
					w.recoverSoon(leaked...)
				}
				if w.published() == current {
					t.Fatalf("token %d is not replaced: %+v", len(ended), w.stored("s").Status)
				}
			}
			endUpgrade()
			w.upgradeGateway()
			w.finish()
			w.recoverSoon(leaked...)
			w.wantOnly(w.published(), ended...)
		})
	}
}
