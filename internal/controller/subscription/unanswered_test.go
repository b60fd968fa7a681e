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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// loseNext reconciles until a replica has died in a request, and then restarts the provider.
func (w *world) loseNext(method string) {
	w.t.Helper()
	w.Inject(emulator.FailOnce(emulator.Match{Method: method}, emulator.ReplicaDies()))
	for i := 0; w.LostEvents() == 0; i++ {
		if i == 5 {
			w.t.Fatalf("no %s was sent", method)
		}
		_, _ = w.reconcile("s")
	}
	w.restart()
}

// wantEndedAtRest checks that a token ends, and that the writes then stop.
func (w *world) wantEndedAtRest(token string) {
	w.t.Helper()
	reconcile := func() {
		for i := 0; i < 8 && w.stored("s") != nil; i++ {
			w.wait(time.Minute)
			_, _ = w.reconcile("s")
		}
	}
	reconcile()
	w.wantWorking(false, token)
	if cr := w.stored("s"); cr != nil && cr.Status.PendingWithdrawal != "" {
		w.t.Errorf("status still says that %s", cr.Status.PendingWithdrawal)
	}
	writes := w.Writes()
	if reconcile(); w.Writes() != writes {
		w.t.Errorf("%d writes follow the end of the token", w.Writes()-writes)
	}
}

// contract: S54
func TestUnansweredWithdrawal(t *testing.T) {
	revoke := func(w *world) { w.edit("s", status(v1alpha1.SubscriptionRevoked)) }
	cases := map[string]struct {
		method   string
		withdraw func(*world)
	}{
		"Revoke":              {http.MethodPut, revoke},
		"RevokeWithoutPlan":   {http.MethodPut, func(w *world) { revoke(w); w.edit("s", planName("typo")) }},
		"RevokeForeignSecret": {http.MethodPut, func(w *world) { revoke(w); w.add(tokenSecret("taken", otherToken)); w.edit("s", writesTo("taken")) }},
		"Suspend":             {http.MethodPut, func(w *world) { w.edit("s", status(v1alpha1.SubscriptionInactive)) }},
		"Expire":              {http.MethodPut, func(w *world) { w.edit("s", expiresAt(w.h.Now())) }},
		"Leak":                {http.MethodPut, func(w *world) { w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(w.published()))) }},
		"Delete":              {http.MethodDelete, func(w *world) { w.remove("s") }},
	}
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		t.Helper()
		for name, c := range sorted(cases) {
			t.Run(name, func(t *testing.T) {
				w := leakWorld(t, g, k)
				old := w.published()
				c.withdraw(w)
				w.loseNext(c.method)

				mend := w.Inject(emulator.Always(emulator.Match{Writes: true}, emulator.Status(http.StatusInternalServerError, "oops")))
				for range 3 {
					_, _ = w.reconcile("s")
					if cr := w.stored("s"); cr == nil || cr.Status.PendingWithdrawal == "" {
						t.Fatal("a read has ended the withdrawal")
					}
				}
				mend()
				w.wantEndedAtRest(old)
				if c.method == http.MethodDelete && (w.stored("s") != nil || len(w.Subscriptions()) > 0) {
					t.Errorf("the deletion has not finished; the gateway has %+v", w.Subscriptions())
				}
			})
		}
	})
}

// contract: S54
func TestUnansweredTokenReplacement(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		t.Helper()
		w, old, current := leakWorldInOverlap(t, g, k)
		w.wait(2 * time.Hour)
		w.loseNext(http.MethodDelete)
		w.wantEndedAtRest(old)
		w.wantWorking(true, current)
		w.wantFinished()

		if g == emulator.InPlace {
			w = leakWorld(t, g, k)
			old = w.published()
			k.rotate(w, otherToken)
			w.loseNext(http.MethodPut)
			w.wantEndedAtRest(old)
			w.wantWorking(true, w.published())
		}
	})
}

// contract: S54
func TestUnansweredWriteBlocksNothingForGood(t *testing.T) {
	t.Run("APIDeleted", func(t *testing.T) {
		w := leakWorld(t, emulator.Legacy, tokenKinds()["Own"])
		w.edit("s", status(v1alpha1.SubscriptionRevoked))
		w.loseNext(http.MethodPut)
		w.Do(http.MethodDelete, "/rest-apis/books", nil)
		w.wantEndedAtRest(secretToken)
	})
	for name, forbid := range map[string]func(*world){
		"MayNotCreate": func(w *world) { w.edit("s", policies(xpv2.ManagementActionObserve, xpv2.ManagementActionDelete)) },
		"CreateRefused": func(w *world) {
			w.Inject(emulator.Always(emulator.Match{Method: http.MethodPost}, emulator.Status(http.StatusBadRequest, "no")))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.Legacy, tokenKinds()["Own"])
			forbid(w)
			w.remove("s")
			w.loseNext(http.MethodDelete)
			w.awaitGone("s")
			w.wantEvents("StaleAtRouter", 1)
		})
	}
}
