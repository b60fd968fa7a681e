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
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func inEachGeneration(t *testing.T, test func(t *testing.T, g emulator.Generation)) {
	t.Helper()
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) { test(t, g) })
	}
}

// besideSibling has a Subscription s with its own token and no connection Secret. Another application's
// subscription has otherToken.
func besideSibling(t *testing.T, g emulator.Generation) *world {
	t.Helper()
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, tokenSecret("tok", secretToken), subscription("s", application("app")))
	w.twin(otherToken, "applicationId", "sibling")
	w.settle("s")
	return w
}

func (w *world) failOnce(method string, f emulator.Fault) {
	w.Inject(emulator.FailOnce(emulator.Match{Method: method}, f))
}

func (w *world) wantNoTokenCheck() {
	w.t.Helper()
	for _, s := range w.Subscriptions() {
		if strings.HasPrefix(s.ApplicationID, "token-check-") {
			w.t.Errorf("the subscription %+v is left", s)
		}
	}
}

// The gateway keeps the old token if the Secret moves on to a sibling's token. That sibling's 409 is no proof that
// the old token is gone.
//
// contract: S50
func TestSiblingIsNoProof(t *testing.T) {
	inEachGeneration(t, func(t *testing.T, g emulator.Generation) {
		t.Helper()
		for name, meanwhile := range sorted(map[string]func(*world){"Running": func(w *world) { w.reconcileThrice("s") }, "Restarted": (*world).restart}) {
			t.Run(name, func(t *testing.T) {
				w := besideSibling(t, g)
				w.setToken("tok", otherToken)
				meanwhile(w)
				w.report(secretToken)
				w.endLeak(secretToken)
				w.wantWorking(true, otherToken)

				w.setToken("tok", thirdToken)
				w.wait(time.Minute)
				cr := w.endLeak(secretToken)
				wantApplied(t, cr)
				wantLeaks(t, cr, v1alpha1.LeakRemoved)
				w.wantWorking(true, otherToken, thirdToken)
			})
		}
	})
}

// After a restart and an edit of the Secret, the provider cannot tell a good token from a sibling's by a 409. An
// in-place gateway shows the difference by an update, and a legacy gateway only by a delete and a create.
//
// contract: S50
func TestOldReportBesideSiblingSparesTheToken(t *testing.T) {
	inEachGeneration(t, func(t *testing.T, g emulator.Generation) {
		t.Helper()
		w := besideSibling(t, g)
		w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"a": "b"} })
		w.restart()
		w.report("a token of long ago")
		w.wantWorking(g == emulator.InPlace, secretToken)
		cr := w.endLeak()
		wantApplied(t, cr)
		wantLeaks(t, cr, v1alpha1.LeakRemoved)
		w.wantWorking(true, secretToken, otherToken)
	})
}

// contract: S50
func TestRefusedCreateAfterAReportIsAnError(t *testing.T) {
	w := besideSibling(t, emulator.Legacy)
	w.editSecret("tok", func(s *corev1.Secret) { s.Labels = map[string]string{"a": "b"} })
	w.restart()
	w.report("a token of long ago")
	w.Inject(emulator.Always(emulator.Match{Method: http.MethodPost}, emulator.Status(http.StatusBadRequest, "Subscription plan is not active")))
	for range 3 {
		// Without an error, the next reconcile would repeat the create at once.
		if _, err := w.reconcile("s"); err == nil {
			t.Fatal("the refused create is no error")
		}
	}
}

// contract: S53
func TestWrongNotFoundIsNoAnswer(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
	token := w.published()
	w.wait(time.Minute)
	w.SetSubscriptionStatus(w.only().ID, "ACTIVE")
	w.restart()
	w.failOnce(http.MethodPost, emulator.Status(http.StatusNotFound, "RestAPI with identifier 'books' not found"))
	w.reconcileThrice("s")
	w.wantWorking(true, token)
}

// A leaked token in the Secret is suspended while the check fails. The suspension says nothing of the token that
// the gateway has.
//
// contract: S50
func TestFailedCheckIsRepeated(t *testing.T) {
	inEachGeneration(t, func(t *testing.T, g emulator.Generation) {
		t.Helper()
		w := besideSibling(t, g)
		w.setToken("tok", thirdToken)
		w.restart()
		w.failOnce(http.MethodPost, emulator.Status(http.StatusInternalServerError, "no"))
		w.report(thirdToken)
		wantLeaks(t, w.stored("s"), v1alpha1.LeakReported)
		wantLeaks(t, w.endLeak(thirdToken), v1alpha1.LeakRemoved)
		w.wantWorking(true, secretToken)
	})
}

// During an overlap, the second subscription's 409 looks like a sibling's.
//
// contract: S47
func TestSiblingsTokenIsNotPublishedInOverlap(t *testing.T) {
	w, _, current := leakWorldInOverlap(t, emulator.InPlace, tokenKinds()["Own"])
	w.twin(thirdToken, "applicationId", "sibling")
	w.setToken("tok", thirdToken)
	w.restart()
	w.reconcileThrice("s")
	cr, err := w.reconcile("s")
	if wantRefused(t, cr, err, v1alpha1.ReasonConflict); w.published() != current {
		t.Error("the sibling's token is published")
	}
}

// contract: S45
func TestFailedCheckLeavesNothing(t *testing.T) {
	for name, then := range sorted(map[string]func(*world){
		"NoFurtherCheck": func(w *world) {
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "now"))
			w.reconcileThrice("s")
		},
		"Deleted": func(w *world) {
			w.remove("s")
			w.reconcileThrice("s")
			w.wait(time.Minute)
			w.awaitGone("s")
		},
	}) {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
			w.wait(time.Minute)
			w.SetSubscriptionToken(w.only().ID, otherToken)
			w.restart()
			w.failOnce(http.MethodPost, emulator.Cut().After())
			if _, err := w.reconcile("s"); err == nil || len(w.Subscriptions()) != 2 {
				t.Fatalf("want a failed check, got error %v and %+v", err, w.Subscriptions())
			}
			w.restart()
			then(w)
			w.wantNoTokenCheck()
		})
	}
}

// contract: S50
func TestFailedCreateEndsNoOverlap(t *testing.T) {
	for name, fault := range sorted(map[string]emulator.Fault{
		"Failed": emulator.Status(http.StatusInternalServerError, "no"), "Refused": emulator.Status(http.StatusBadRequest, "no"), "ResponseLost": emulator.Cut().After(),
	}) {
		t.Run(name, func(t *testing.T) {
			w, old, current := leakWorldInOverlap(t, emulator.Legacy, tokenKinds()["Generated"])
			w.Inject(emulator.FailNext(2, emulator.Match{Method: http.MethodPost}, fault))
			w.report(current)
			for range 6 {
				w.endLeak(current)
				w.wantWorking(true, old)
				w.restart()
				w.wait(time.Minute)
			}
			wantLeaks(t, w.stored("s"), v1alpha1.LeakRemoved)
			w.wantWorking(true, old, w.published())
		})
	}
	t.Run("OldTokenLeaksMeanwhile", func(t *testing.T) {
		w, old, current := leakWorldInOverlap(t, emulator.Legacy, tokenKinds()["Generated"])
		w.Inject(emulator.Always(emulator.Match{Method: http.MethodPost}, emulator.Status(http.StatusInternalServerError, "no")))
		w.report(current)
		w.endLeak(current)
		w.report(old)
		w.endLeak(old, current)
	})
}

// contract: S53
func TestUnownedSubscriptionReplacesNoToken(t *testing.T) {
	inEachGeneration(t, func(t *testing.T, g emulator.Generation) {
		t.Helper()
		w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, DriftInterval: time.Minute, Unrecorded: true}, subscription("s", generated, application("app")))
		w.exclusive()
		id, token := w.settle("s").Status.AtProvider.ID, w.published()
		w.wait(time.Minute)
		w.twin(otherToken)
		w.poll("s")
		w.wantUnowned(nil, 1)
		w.poll("s")

		w.deleteByHand(id)
		w.restart()
		if w.poll("s"); w.published() != token {
			t.Error("the token was replaced")
		}
		w.wantWorking(true, token, otherToken)
	})
}

// A gateway whose database was restored lacks the current token, like a gateway that has a later token.
//
// contract: S53
func TestRestoredGatewayGetsTheTokenBack(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
	leaked, restoreGateway := w.published(), w.BackUpCredentials()
	w.wait(time.Minute)
	w.report(leaked)
	w.endLeak(leaked)
	token := w.published()

	w.edit("s", policies(xpv2.ManagementActionObserve))
	restoreGateway()
	w.restart()
	wantLeaks(t, w.reconcileThrice("s"), v1alpha1.LeakReported)

	w.edit("s", policies(xpv2.ManagementActionAll))
	w.reconcileThrice("s")
	wantLeaks(t, w.endLeak(leaked), v1alpha1.LeakRemoved)
	w.wantWorking(true, token)
}

// A gateway that was rebuilt before the backup has lost nothing since, so a missing token was withdrawn.
//
// contract: S53
func TestRebuildBeforeTheBackupKeepsNoToken(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
	token := w.published()
	w.wait(time.Hour)
	w.Clear()
	w.addAPI("books")
	w.settle("s")
	w.wantWorking(true, token)

	w.deleteByHand(w.only().ID)
	w.rebuild(gitAndSecret)
	w.settle("s")
	w.wantWorking(false, token)
	w.wantWorking(true, w.published())
}

// contract: S46
func TestSecretIsNoProofAtARestoredGateway(t *testing.T) {
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.InPlace, k)
			old, restoreGateway := w.published(), w.BackUpCredentials()
			w.wait(time.Minute)
			k.rotate(w, otherToken)
			w.settle("s")
			token := w.published()

			restoreGateway()
			w.rebuild(gitAndSecret)
			w.settle("s")
			w.wantWorking(true, token)
			w.wantWorking(false, old)
		})
	}
}

// contract: S47
func TestRefusedRecreateRecordsNoToken(t *testing.T) {
	w := besideSibling(t, emulator.Legacy)
	w.restore()
	restoreGateway := w.BackUpCredentials()
	w.deleteByHand(baselineOf(t, w.stored("s")).ID)
	w.setToken("tok", otherToken)
	w.reconcileThrice("s")

	restoreGateway()
	wantTokenCondition(t, w.reconcileThrice("s"), corev1.ConditionUnknown)
}
