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
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func (w *world) wantDenied() {
	w.t.Helper()
	cr, err := w.reconcile("s")
	wantRefused(w.t, cr, err, v1alpha1.ReasonRefused)
	if message := cr.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(message, "--secret-namespaces") {
		w.t.Errorf("the message does not name the flag: %s", message)
	}
}

func TestDeniedSecretCreatesNothing(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true},
			tokenSecret("tok", secretToken), subscription("s", k.spec, application("app")))
		allow := w.h.DenySecrets()
		w.wantDenied()
		if n := w.h.GatewayWrites(); n > 0 {
			t.Errorf("%d writes", n)
		}
		allow()
		wantApplied(t, w.settle("s"))
		w.wantWorking(true, w.published())
	})
}

// Access ends without the Secrets, and returns with the same token.
func TestDeniedSecretEndsAccess(t *testing.T) {
	for name, tc := range map[string]struct {
		then  func(*world)
		works bool
	}{
		"Untouched": {func(*world) {}, true},
		"Revoked":   {func(w *world) { w.edit("s", status(v1alpha1.SubscriptionRevoked)) }, false},
		"Suspended": {func(w *world) { w.edit("s", status(v1alpha1.SubscriptionInactive)) }, false},
		"Expired":   {func(w *world) { w.edit("s", expiresAt(w.h.Now())) }, false},
		// The provider cannot compare the fingerprint, so any reported token may be this one.
		"OtherLeaked": {func(w *world) { w.report(thirdToken) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
				w := leakWorld(t, g, k)
				token, allow := w.published(), w.h.DenySecrets()
				w.restart()
				tc.then(w)
				w.wantDenied()
				w.wantWorking(tc.works, token)
				w.wantDenied()

				allow()
				w.restart()
				w.edit("s", status(v1alpha1.SubscriptionActive), expiresAt(w.h.Now().Add(time.Hour)))
				w.reconcileThrice("s")
				wantApplied(t, w.settle("s"))
				if w.published() != token {
					t.Error("the token was replaced")
				}
				w.wantWorking(true, token)
			})
		})
	}
}

func TestDeniedSecretEndsLeak(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w := leakWorld(t, g, k)
		token, allow := w.published(), w.h.DenySecrets()
		w.report(token)
		w.endLeak(token)
		w.wantDenied()
		allow()
		w.endLeak(token)
		w.wantRecovered(token)
	})
}

func TestDeniedSecretDuringOverlap(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, old, current := leakWorldInOverlap(t, g, k)
		w.h.DenySecrets()
		w.restart()
		w.reconcileThrice("s")
		w.wantWorking(true, old, current)
		w.edit("s", status(v1alpha1.SubscriptionRevoked))
		w.reconcileThrice("s")
		w.wantWorking(false, old, current)
		w.wantCleanDelete("s")
	})
}
