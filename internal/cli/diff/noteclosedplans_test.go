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

package diff

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

var (
	deactivateGold = []string{"planName: Gold", "planName: Gold, status: INACTIVE"}
	unlistGold     = []string{"[Gold, Silver]", "[Silver]"}
	moveToSilver   = []string{"subscriptionPlanName: Gold", "subscriptionPlanName: Silver"}
)

// diff warns of exactly the commits after which the Subscription warns, and the Subscription stays healthy.
func TestClosingAPlan(t *testing.T) {
	h := holders()["GeneratedToken"]
	for name, tc := range map[string]struct {
		edit []string
		// warnsAt is the resource whose result names the subscriber.
		warnsAt string
	}{
		"Inactive":            {deactivateGold, "SubscriptionPlan/gold"},
		"Unlisted":            {unlistGold, "RestApi/books"},
		"Renamed":             {[]string{"Name: Gold", "Name: Platinum"}, "SubscriptionPlan/gold"},
		"RenamedEverywhere":   {edit: []string{"Gold", "Platinum"}},
		"OtherPlan":           {edit: []string{"[Gold, Silver]", "[gold]"}},
		"NoList":              {edit: []string{", subscriptionPlans: [Gold, Silver]", ""}},
		"SubscriberMoves":     {edit: slices.Concat(deactivateGold, unlistGold, moveToSilver)},
		"SubscriberIsRevoked": {edit: slices.Concat(deactivateGold, h.suspend)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.InPlace)
			w.sync("", h.files())
			for name, r := range w.predict(h.files(tc.edit)) {
				if strings.Contains(fmt.Sprint(r.Notes), "another plan first: default/shop") != (name == tc.warnsAt) || r.Reason != "" {
					t.Errorf("got %+v, want a warning only at %q", r, tc.warnsAt)
				}
			}
			wantWarning := func(want bool) {
				t.Helper()
				shop := w.get(h.kind, "shop")
				w.WantKStatus(shop, status.CurrentStatus)
				if applied := shop.GetCondition(v1alpha1.TypeApplied); strings.Contains(applied.Message, translate.ClosedPlanEffects) != want {
					t.Errorf("got %+v, want a warning: %t", applied, want)
				}
			}
			w.sync("", h.files(tc.edit))
			wantWarning(tc.warnsAt != "")
			if got := outcomes(w.predict(h.files(tc.edit))); len(got) > 0 {
				t.Errorf("applied files give %v", got)
			}
			w.sync("", h.files([]string{"planName: Gold", "planName: Gold, status: ACTIVE"}))
			wantWarning(false)
		})
	}
}

// Each effect that the warning names is real, diff predicts it, and both ways out work.
func TestLifeOnAClosedPlan(t *testing.T) {
	h := holders()["GeneratedToken"]
	overlap := func(*world, string) []string {
		return append(annotating(v1alpha1.AnnotationRotateToken, "1"), "writeConn", "rotation: {overlap: 1s}, writeConn")
	}
	for name, tc := range map[string]struct {
		generation emulator.Generation
		event      func(w *world, token string) (edit []string)
		keepsToken bool
	}{
		"Overlap":       {emulator.InPlace, overlap, true},
		"LegacyOverlap": {emulator.Legacy, overlap, true},
		"Leak":          {emulator.Legacy, func(_ *world, token string) []string { return leaking(token) }, false},
		"Lost": {emulator.InPlace, func(w *world, _ string) []string {
			w.Gateway.Do(http.MethodDelete, "/subscriptions/"+w.Gateway.Subscriptions()[0].ID, nil)
			return nil
		}, false},
	} {
		for way, out := range map[string][]string{"Open": nil, "Move": slices.Concat(unlistGold, moveToSilver)} {
			t.Run(name+"/"+way, func(t *testing.T) {
				t.Parallel()
				w := newWorld(t, tc.generation)
				w.sync("", h.files())
				w.sync("", h.files(unlistGold))
				token := w.credentialOf(h.kind, "shop")
				edit := tc.event(w, token)
				if r := w.play(h, h.files(unlistGold, edit)); r.Reason != string(v1alpha1.ReasonPlanMissing) || w.passes(token) != tc.keepsToken {
					t.Errorf("the token passes: %t, and diff predicted %+v", w.passes(token), r)
				}
				w.sync("", h.files(out, edit))
				if w.WantKStatus(w.get(h.kind, "shop"), status.CurrentStatus); !w.passes(w.credentialOf(h.kind, "shop")) {
					t.Error("the router refuses the published token")
				}
			})
		}
	}
}
