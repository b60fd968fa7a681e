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
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// contract: S40
func TestOverlap(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, old := overlapping(t, g, k)
		cr := w.stored("s")
		wantApplied(t, cr)
		if r := cr.Status.AtProvider.Retiring; r == nil || r.ID == cr.Status.AtProvider.ID || r.Until.Sub(w.h.Now().Add(time.Hour)).Abs() > time.Second {
			t.Errorf("retiring is %+v", r)
		}
		if previous, ok := keys(w.secret("conn"))[keyPreviousToken]; ok != generatesToken(cr) || ok && previous != old {
			t.Errorf("previousToken is there (%t), or is not the old token", ok)
		}

		w.wait(time.Hour - 5*time.Second)
		w.restart()
		writes := w.Writes()
		if got := w.reconcileThrice("s"); w.Writes() != writes || !equality.Semantic.DeepEqual(got.Status, cr.Status) {
			t.Errorf("an idle overlap is written to: %+v", got.Status)
		}
		w.wantWorking(true, old, w.published())

		w.wait(5 * time.Second)
		w.reconcileThrice("s")
		if s := w.wantFinished(); g == emulator.InPlace && s.ID != string(cr.GetUID()) {
			t.Errorf("the ID has become %s", s.ID)
		}
		w.wantWorking(false, old)
		w.wantEvents("OverlapEnded", 1)
		w.wantEvents("Rewritten", 0)
		w.wantNoLeak(old, w.published())
	})
}

// contract: S40
func TestOverlapEndsAtOnce(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, old := overlapping(t, g, k)
		w.edit("s", overlap(0))
		_, _ = w.reconcile("s")
		w.wantWorking(false, old)
		w.reconcileThrice("s")
		w.wantFinished()
	})
}

// contract: S40
func TestSecondRotationEndsFirstOverlap(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, first := overlapping(t, g, k)
		second := w.published()
		w.wait(30 * time.Minute)
		k.rotate(w, thirdToken)
		w.reconcileThrice("s")
		w.wantWorking(false, first)
		if w.wantWorking(true, second); w.published() != second {
			t.Error("the third token is published before the router knows it")
		}
		w.propagate()
		w.wait(59 * time.Minute)
		w.reconcileThrice("s")
		if w.wantWorking(true, second, w.published()); w.published() == second {
			t.Error("the third token is not published")
		}
		w.finish()
		if s := w.wantFinished(); g == emulator.InPlace && s.ID != "uid-s" {
			t.Errorf("the ID has become %s", s.ID)
		}
	})
}

// A revert during the overlap lets the two tokens change places, and no call fails.
//
// contract: S40
func TestReturnToPreviousToken(t *testing.T) {
	for name, g := range map[string]emulator.Generation{"Legacy": emulator.Legacy, "InPlace": emulator.InPlace} {
		for when, restarts := range map[string][2]bool{"Running": {}, "AfterARestart": {true, false}, "WhileDown": {false, true}} {
			t.Run(name+"/"+when, func(t *testing.T) {
				w, old := overlapping(t, g, tokenKinds()["Own"])
				for _, wanted := range []string{old, otherToken} {
					if restarts[0] {
						w.restart()
						w.reconcileThrice("s")
					}
					if w.setToken("tok", wanted); restarts[1] {
						w.restart()
					}
					w.reconcileThrice("s")
					w.wantWorking(true, old, otherToken)
					w.propagate()
					w.wait(40 * time.Minute)
					w.reconcileThrice("s")
					if w.wantWorking(true, old, otherToken); w.published() != wanted {
						t.Fatal("the revert is not published")
					}
					wantTokenCondition(t, w.stored("s"), corev1.ConditionTrue)
				}
				w.finish()
				w.wantFinished()
				w.wantWorking(true, otherToken)
				w.wantWorking(false, old)
			})
		}
	}
}

// contract: S40
func TestAStrangersTokenDuringAnOverlap(t *testing.T) {
	w, old := overlapping(t, emulator.Legacy, tokenKinds()["Own"])
	w.AddSubscription(emulator.Subscription{APIID: w.stored("s").Status.AtProvider.APIID, ApplicationID: "stranger"}, thirdToken)
	w.setToken("tok", thirdToken)
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)
	if w.wantWorking(true, old, otherToken); w.published() != otherToken {
		t.Error("the stranger's token is published")
	}
}

// contract: S40
func TestAnUnusableTokenProlongsNoOverlap(t *testing.T) {
	const fourthToken = "the-fourth-token-of-this-subscription"
	for name, g := range sorted(generations()) {
		for how, spoil := range sorted(map[string]func(*world){
			"Refused": func(w *world) {
				w.AddSubscription(emulator.Subscription{APIID: w.stored("s").Status.AtProvider.APIID, ApplicationID: "stranger"}, thirdToken)
				w.setToken("tok", thirdToken)
			},
			"Blank": func(w *world) { w.setToken("tok", "") },
		}) {
			for then, mended := range sorted(map[string]string{"SameToken": otherToken, "NewToken": fourthToken}) {
				t.Run(name+"/"+how+"/"+then, func(t *testing.T) {
					w, old := overlapping(t, g, tokenKinds()["Own"])
					spoil(w)
					_, _ = w.reconcile("s")
					w.wantWorking(true, old, otherToken)
					for range 3 {
						w.wait(time.Hour)
						_, _ = w.reconcile("s")
						w.wantWorking(true, otherToken)
					}
					w.wantWorking(false, old)

					w.setToken("tok", mended)
					w.reconcileThrice("s")
					w.wantWorking(true, otherToken)
					w.propagate()
					w.finish()
					w.wantWorking(true, mended)
					w.wantWorking(false, old)
					if cr := w.stored("s"); cr.Status.Replacement != nil || w.published() != mended {
						t.Errorf("the replacement is %+v, or the token is not published", cr.Status.Replacement)
					}
				})
			}
		}
	}
}

// After a second rotation the permanent subscription has the callers' token, whatever a restored status says.
//
// contract: S40
func TestARestoredOverlapSparesTheCallersToken(t *testing.T) {
	w, _ := overlapping(t, emulator.InPlace, tokenKinds()["Own"])
	backup := w.stored("s")
	w.setToken("tok", thirdToken)
	w.reconcileThrice("s")
	w.propagate()

	cr := w.stored("s")
	cr.Status.Replacement = backup.Status.Replacement
	framework.Must(t, w.h.Kube.Status().Update(t.Context(), cr))
	w.setToken("tok", "")
	w.restart()
	w.wait(2 * time.Hour)
	w.reconcileThrice("s")
	w.wantWorking(true, thirdToken)
}

// contract: S40
func TestStatusReachesBoth(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, old := overlapping(t, g, k)
		current, second := w.published(), secondID(w.stored("s"))
		// Neither a list nor a token is needed.
		mend := w.failLists(emulator.Status(http.StatusServiceUnavailable, "no"))
		w.h.DriftInterval = time.Minute
		w.restart()
		w.edit("s", status(v1alpha1.SubscriptionRevoked), planID("aaaaaaaa-0000-4000-8000-999999999999"))
		_, _ = w.reconcile("s")
		w.wantWorking(false, old, current)
		mend()

		w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanID = nil })
		w.reconcileThrice("s")
		w.SetSubscriptionStatus(second, "ACTIVE")
		w.wait(2 * time.Minute)
		_, _ = w.reconcile("s")
		w.wantWorking(false, old, current)

		w.edit("s", status(v1alpha1.SubscriptionActive))
		w.wait(time.Second)
		wantApplied(t, w.reconcileThrice("s"))
		w.wantWorking(true, old, current)
	})
}

// A second subscription that cannot be read is revoked all the same, and delays nothing.
//
// contract: S40
func TestRevocationDespiteUnreadableSecond(t *testing.T) {
	w, old := overlapping(t, emulator.Legacy, tokenKinds()["Own"])
	w.Inject(emulator.Always(emulator.Match{Method: http.MethodGet, ID: secondID(w.stored("s"))}, emulator.Status(http.StatusInternalServerError, "oops")))
	w.edit("s", status(v1alpha1.SubscriptionInactive))
	if _, err := w.reconcile("s"); err == nil {
		t.Error("no error, so no retry")
	}
	w.wantWorking(false, old, otherToken)
}

// contract: S40
func TestDeletionReachesBoth(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, _ := overlapping(t, g, k)
		w.loseStatus("s")
		w.remove("s")
		if w.awaitGone("s"); len(w.Subscriptions()) != 0 {
			t.Errorf("left: %+v", w.Subscriptions())
		}
	})
}

// contract: S38, S40
func TestPlanChangeDuringOverlap(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, old := overlapping(t, g, k, allowDowntime)
		current, gold := w.published(), w.addPlan("gold")
		w.edit("s", planID(gold.ID))
		wantApplied(t, w.reconcileThrice("s"))
		w.wantWorking(true, old, current)
		for _, s := range w.Subscriptions() {
			if w.HoldsToken(s.ID, current) && s.SubscriptionPlanID != gold.ID {
				t.Errorf("the current token has plan %q", s.SubscriptionPlanID)
			}
		}
		w.finish()
		w.wantFinished()
	})
}

// contract: S40
func TestExternalDeletionEndsOverlap(t *testing.T) {
	for name, id := range sorted(map[string]func(*v1alpha1.Subscription) string{
		"Owned":  func(cr *v1alpha1.Subscription) string { return cr.Status.AtProvider.ID },
		"Second": secondID,
	}) {
		t.Run(name, func(t *testing.T) {
			inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
				w, _ := overlapping(t, g, k)
				current := w.published()
				w.deleteByHand(id(w.stored("s")))
				w.reconcileThrice("s")
				if w.wantFinished(); w.published() != current {
					t.Error("the token has changed")
				}
			})
		})
	}
}

// contract: S40
func TestOverlapSurvivesRestore(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, old := overlapping(t, g, k)
		current, until := w.published(), w.stored("s").Status.AtProvider.Retiring.Until
		w.restore()
		w.reconcileThrice("s")
		cr := w.reconcileThrice("s")
		if r := cr.Status.AtProvider.Retiring; r == nil || !r.Until.Equal(&until) {
			t.Errorf("retiring is %+v, want it until %s", r, until)
		}
		w.wantWorking(true, old, current)
		w.finish()
		if w.wantFinished(); w.published() != current {
			t.Error("the token has changed")
		}
	})
}

// The second subscription has the same protection as the owned subscription, and a forged record of a
// replacement reaches neither.
//
// contract: S12, S40
func TestSecondBelongsToItsOwner(t *testing.T) {
	for gname, g := range sorted(generations()) {
		t.Run(gname, func(t *testing.T) {
			w, old := overlapping(t, g, tokenKinds()["Generated"])
			victim := w.stored("s")
			w.add(subscription("importer", application("app"), externalName(secondID(victim))))
			w.wantNotOwned("importer", secondID(victim))

			w.add(subscription("thief", application("app"), zeroDowntime))
			w.settle("thief")
			for _, id := range []string{victim.Status.AtProvider.ID, secondID(victim)} {
				forged := *baselineOf(t, w.stored("thief"))
				forged.Replacement = &v1alpha1.Replacement{SecondID: id, Phase: v1alpha1.ReplacementRetiring, Since: metav1.NewMicroTime(w.h.Now().Add(-time.Hour))}
				for _, withStatus := range []bool{true, false} {
					w.edit("thief", func(cr *v1alpha1.Subscription) { record.WriteBaseline(cr, forged) })
					if !withStatus {
						w.loseStatus("thief")
					}
					w.restart()
					w.reconcileThrice("thief")
					w.wantWorking(true, old, w.published())
				}
			}
			wantApplied(t, w.reconcileThrice("s"))
		})
	}
}

// contract: S40
func TestLeakDespiteMissingPlan(t *testing.T) {
	k := tokenKinds()["Generated"]
	w, first := overlapping(t, emulator.InPlace, k)
	second := w.published()
	w.edit("s", planRef("missing"), overlap(0))
	k.rotate(w, thirdToken)
	w.propagate()
	w.wantWorking(false, first, second)
	w.wantWorking(true, w.published())
}

// contract: S40
func TestNotReadyWhileTokenMoves(t *testing.T) {
	w, _ := overlapping(t, emulator.InPlace, tokenKinds()["Own"])
	w.wait(time.Hour)
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusServiceUnavailable, "no")))
	if cr, _ := w.reconcile("s"); cr.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse {
		t.Error("Ready although the gateway lacks the published token")
	}
	w.reconcileThrice("s")
	w.wantFinished()
}

// contract: S40
func TestANewPlanReachesBothTokensOfASecondOverlap(t *testing.T) {
	k := tokenKinds()["Generated"]
	w, _ := overlapping(t, emulator.InPlace, k)
	k.rotate(w, thirdToken)
	w.propagate()
	limited := w.addPlan("limited").ID
	w.edit("s", planID(limited))
	wantApplied(t, w.reconcileThrice("s"))
	if all := w.Subscriptions(); len(all) != 2 || all[0].SubscriptionPlanID != limited || all[1].SubscriptionPlanID != limited {
		t.Errorf("want two subscriptions with plan %s, got %+v", limited, all)
	}
}
