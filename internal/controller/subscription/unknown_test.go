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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: U14
func TestUnknownFields(t *testing.T) {
	// start returns a world in which a new token is asked for. All subscriptions have an unknown field.
	start := func(t *testing.T, g emulator.Generation, imported bool) *world {
		t.Helper()
		w := newWorldWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Generation: g}}, tokenSecret("tok", secretToken))
		cr := subscription("s", writesTo("conn"), application("app"), zeroDowntime)
		if imported {
			externalName(w.byHand(map[string]any{"apiId": "books", "applicationId": "app", "subscriptionToken": secretToken}))(cr)
		}
		w.Inject(emulator.Always(emulator.Match{}, emulator.Rewrite(func(o map[string]any) {
			if o["apiId"] != nil {
				o["allowedIps"] = []string{"192.0.2.1"}
			}
		})))
		w.add(cr)
		if c := w.finish().GetCondition(v1alpha1.TypeApplied); !strings.Contains(c.Message, "allowedIps") {
			t.Fatalf("Applied is %+v", c)
		}
		w.setToken("tok", otherToken)
		return w
	}
	held := func(t *testing.T) *world {
		t.Helper()
		w := start(t, emulator.Legacy, true)
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonRefused)
		if w.finish(); !strings.Contains(err.Error(), "allowedIps") {
			t.Errorf("the error is %v", err)
		}
		w.wantWorking(true, secretToken)
		w.wantWorking(false, otherToken)
		return w
	}
	wantRotated := func(t *testing.T, w *world, warnings int) {
		t.Helper()
		wantApplied(t, w.finish())
		w.wantWorking(true, otherToken)
		w.wantWorking(false, secretToken)
		if n := w.h.Events.Count("ErasesFields"); n != warnings {
			t.Errorf("%d warnings, want %d", n, warnings)
		}
	}
	t.Run("UpdateMerges", func(t *testing.T) { wantRotated(t, start(t, emulator.InPlace, true), 0) })
	t.Run("OwnSubscription", func(t *testing.T) { wantRotated(t, start(t, emulator.Legacy, false), 1) })
	t.Run("Erase", func(t *testing.T) {
		w := held(t)
		w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.UnknownFields = v1alpha1.UnknownFieldsErase })
		wantRotated(t, w, 1)
	})
	for name, withdrawal := range map[string]change{
		"Revocation": status(gateway.SubscriptionRevoked),
		"Leak":       annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(secretToken)),
	} {
		t.Run(name, func(t *testing.T) {
			w := held(t)
			w.edit("s", withdrawal)
			w.finish()
			w.wantWorking(false, secretToken)
		})
	}
}
