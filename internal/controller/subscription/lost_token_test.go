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

// contract: S27
func TestARecreateSaysThatTheTokenIsLost(t *testing.T) {
	imported := func(w *world, changes ...change) {
		id := w.byHand(map[string]any{"apiId": "books", "subscriptionToken": secretToken})
		w.add(subscription("s", append(changes, externalName(id))...))
		w.settle("s")
	}
	for name, tc := range sorted(map[string]struct {
		begin          func(w *world)
		warns, records bool
	}{
		"Import": {begin: func(w *world) { imported(w, generated) }, warns: true, records: true},
		"ImportWhoseCreateFails": {warns: true, records: true, begin: func(w *world) {
			imported(w, generated)
			w.failOnce(http.MethodPost, emulator.Status(http.StatusBadRequest, "refused"))
		}},
		"ImportWithItsToken": {begin: func(w *world) { imported(w) }},
		"ImportThatIsRotated": {warns: true, records: true, begin: func(w *world) {
			imported(w, generated)
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "now"))
		}},
		"SecretIsLostToo": {warns: true, begin: func(w *world) {
			w.add(subscription("s", generated))
			w.settle("s")
			w.deleteSecret("conn")
		}},
	}) {
		for gname, g := range sorted(generations()) {
			t.Run(name+"/"+gname, func(t *testing.T) {
				w := unrecorded(t, g)
				tc.begin(w)
				w.deleteByHand(w.only().ID)
				w.wait(routerWait)
				cr := w.settle("s")
				if n := w.h.Events.Count("TokenLost"); (n == 1) != tc.warns || n > 1 {
					t.Errorf("%d events TokenLost, want a warning: %t", n, tc.warns)
				}
				if recorded := baselineOf(t, cr).TokenLostAt != nil; recorded != tc.records {
					t.Errorf("the baseline has the time of the loss: %t", recorded)
				}
			})
		}
	}
}

// contract: S27
func TestTheRevertOfAPruneSaysThatTheTokenIsLost(t *testing.T) {
	for name, tc := range map[string]struct {
		token change
		fault *emulator.Fault
		lost  bool
	}{
		"Exported":     {token: generated, lost: true},
		"CreateFails":  {token: generated, lost: true, fault: new(emulator.Status(http.StatusBadRequest, "refused"))},
		"ResponseLost": {token: generated, lost: true, fault: new(emulator.Cut().After())},
		"WithItsToken": {token: tokenIn("tok")},
	} {
		for gname, g := range generations() {
			t.Run(name+"/"+gname, func(t *testing.T) {
				c := newImportStory(t, g, v1alpha1.SubscriptionActive)
				c.setToken("tok", otherToken)
				c.imports(tc.token, annotated(v1alpha1.AnnotationDeleteCredentials, "true"))
				if c.prune(c.m, "s"); tc.fault != nil {
					c.failOnce(http.MethodPost, *tc.fault)
				}
				c.imports(tc.token, func(cr *v1alpha1.Subscription) { cr.UID = "uid-again" })
				c.m.Run(10 * time.Minute)

				wantApplied(t, c.stored("s"))
				c.wantCalls(!tc.lost, otherToken)
				c.wantTokenLost(tc.lost)
			})
		}
	}
}

// contract: S27
func TestAChosenIDLosesNoToken(t *testing.T) {
	for name, tc := range map[string]struct {
		generation emulator.Generation
		changes    []change
	}{
		"None":                 {emulator.InPlace, nil},
		"ExternalRefID":        {emulator.InPlace, []change{externalRef("mine")}},
		"Both":                 {emulator.InPlace, []change{externalRef("mine"), externalName("mine")}},
		"ExternalNameOnLegacy": {emulator.Legacy, []change{externalName("mine")}},
	} {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, tc.generation)
			w.declareReal(tc.generation)
			w.add(subscription("s", append(tc.changes, generated)...))
			m.RunOnePoll()
			w.wantCalls(true, w.published())
			w.wantTokenLost(false)
		})
	}
}

// contract: S27
func TestARebuildWithItsSecretLosesNoToken(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, g)
			w.add(subscription("s", generated, application("app")))
			m.Run(time.Hour)
			token, id := w.published(), w.only().ID
			w.rebuild(true, externalName(id))
			w.DeleteAPI("books")
			w.addAPI("books")
			m.Restart()
			m.Run(5 * time.Minute)
			w.wantCalls(true, token)
			w.wantTokenLost(false)
		})
	}
}

func (w *world) wantTokenLost(lost bool) {
	w.t.Helper()
	if n := w.h.Events.Count("TokenLost"); (n == 1) != lost || n > 1 {
		w.t.Errorf("%d events TokenLost, want a warning: %t", n, lost)
	}
	if recorded := baselineOf(w.t, w.stored("s")).TokenLostAt != nil; recorded != lost {
		w.t.Errorf("the baseline has the time of a loss: %t", recorded)
	}
}
