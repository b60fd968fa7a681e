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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: S30
func TestReactivation(t *testing.T) {
	withdraw := func(w *world, to v1alpha1.SubscriptionStatusValue) {
		w.edit("s", status(to))
		w.settle("s")
	}
	// restoreActive brings back the Subscription as a backup from before the withdrawal has it.
	restoreActive := func(w *world) {
		w.edit("s", status(v1alpha1.SubscriptionActive))
		w.restore()
	}
	cases := map[string]struct {
		do       func(*world)
		warnings int
	}{
		"RestoreUndoesRevocation": {func(w *world) { withdraw(w, v1alpha1.SubscriptionRevoked); restoreActive(w) }, 1},
		"RestoreUndoesSuspension": {func(w *world) { withdraw(w, v1alpha1.SubscriptionInactive); restoreActive(w) }, 1},
		"RevokedAtGateway":        {func(w *world) { w.changeByHand(w.only().ID, map[string]any{"status": "REVOKED"}) }, 1},
		"SpecEdited": {func(w *world) {
			withdraw(w, v1alpha1.SubscriptionRevoked)
			w.edit("s", status(v1alpha1.SubscriptionActive))
		}, 0},
		"SpecEditedDuringRestart": {func(w *world) {
			withdraw(w, v1alpha1.SubscriptionRevoked)
			w.restart()
			w.edit("s", status(v1alpha1.SubscriptionActive))
		}, 0},
		"RevokedAtGatewayAfterAnEdit": {func(w *world) {
			withdraw(w, v1alpha1.SubscriptionRevoked)
			w.edit("s", status(v1alpha1.SubscriptionActive))
			_, _ = w.reconcile("s")
			w.changeByHand(w.only().ID, map[string]any{"status": "REVOKED"})
		}, 1},
	}
	for name, tc := range sorted(cases) {
		for generation, g := range sorted(generations()) {
			t.Run(name+"/"+generation, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", status(v1alpha1.SubscriptionActive)))
				w.settle("s")
				tc.do(w)
				// A retry neither adds a warning nor loses one.
				w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusBadRequest, "not now")))
				_, _ = w.reconcile("s")
				wantApplied(t, w.settle("s"))
				w.wantWorking(true, secretToken)
				if got := w.h.Events.Messages("Reactivated"); len(got) != tc.warnings {
					t.Errorf("want %d warnings, got %q", tc.warnings, got)
				}
			})
		}
	}
}

// A rebuilt cluster adopts the subscription that has its token.
//
// contract: S30
func TestAdoptionWarnsOfReactivation(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			w.byHand(map[string]any{"apiId": "books", "applicationId": "app", "subscriptionToken": secretToken, "status": "REVOKED"})
			w.edit("s", status(v1alpha1.SubscriptionActive))
			wantApplied(t, w.settle("s"))
			w.wantWorking(true, secretToken)
			w.wantEvents("Reactivated", 1)
		})
	}
}

// A restored token is checked first, so that the reconcile reads the subscription more than once.
//
// contract: S30
func TestReactivationAfterATokenCheck(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w := leakWorld(t, g, k)
		w.exclusive()
		w.edit("s", status(v1alpha1.SubscriptionRevoked))
		w.settle("s")
		w.wait(time.Minute)
		w.edit("s", status(v1alpha1.SubscriptionActive))
		w.restore()
		wantApplied(t, w.settle("s"))
		w.wantEvents("Reactivated", 1)
	})
}
