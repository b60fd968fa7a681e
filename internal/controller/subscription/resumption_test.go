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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: S23
func TestAResumptionWaitsForTheNewToken(t *testing.T) {
	for gname, g := range sorted(generations()) {
		for name, hinder := range sorted(map[string]func(*world) (mend func()){
			"LateSecret": func(w *world) func() {
				return func() { w.add(tokenSecret("next", otherToken)) }
			},
			"TakenValue": func(w *world) func() {
				w.add(tokenSecret("next", otherToken))
				id := w.byHand(map[string]any{"apiId": "books", "applicationId": "stranger", "subscriptionToken": otherToken})
				return func() { w.deleteByHand(id); w.setToken("next", otherToken+"\n") }
			},
			"TakenValueAfterRestart": func(w *world) func() {
				w.restart()
				w.add(tokenSecret("next", otherToken))
				id := w.byHand(map[string]any{"apiId": "books", "applicationId": "stranger", "subscriptionToken": otherToken})
				return func() { w.deleteByHand(id); w.setToken("next", otherToken+"\n") }
			},
		}) {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, old := settled(t, g)
				w.edit("s", status(v1alpha1.SubscriptionRevoked))
				w.settle("s")
				mend := hinder(w)
				w.edit("s", status(v1alpha1.SubscriptionActive), tokenIn("next"))
				for range 3 {
					_, _ = w.reconcile("s")
					w.wantCalls(false, old)
				}
				if name == "LateSecret" {
					wantMessage(t, w.stored("s"), "stays REVOKED until it has the new token", "create the Secret")
				}
				if cr := w.stored("s"); g == emulator.Legacy && name == "TakenValueAfterRestart" {
					wantMessage(t, cr, "put a new token there")
					if message := cr.GetCondition(v1alpha1.TypeApplied).Message; strings.Contains(message, "replacementPolicy") {
						t.Errorf("a replacement is allowed already, but Applied says: %s", message)
					}
				}
				mend()
				w.finish()
				w.wantCalls(false, old)
				w.wantCalls(true, otherToken)
			})
		}
	}
}

// contract: S23
func TestAResumptionWaitsForATokenThatALegacyGatewayIgnores(t *testing.T) {
	w, old := settled(t, emulator.Legacy, never, status(v1alpha1.SubscriptionInactive))
	w.setToken("tok", otherToken)
	w.edit("s", status(v1alpha1.SubscriptionActive))
	w.finish()
	if w.wantCalls(false, old); w.count(http.MethodPut) > 1 {
		t.Error("the update is repeated")
	}
	w.setToken("tok", old)
	w.finish()
	w.wantCalls(true, old)
}
