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
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// This file has rare cases that TestChaos found, and that its model makes an exception for.

// contract: S30, A10
func TestCacheHidesADeletionForOnePollAtMost(t *testing.T) {
	const poll = 30 * time.Second
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, DriftInterval: poll, Unrecorded: true}, subscription("s", generated))
	w.settle("s")
	token := w.published()
	w.deleteByHand(w.only().ID)
	w.allowOnePoll()
	if cr, _ := w.reconcile("s"); !w.readyButRefused(cr) {
		t.Fatal("the reconcile did not read from the cache")
	}

	w.wait(poll + time.Millisecond)
	cr, _ := w.reconcile("s")
	wantApplied(t, cr)
	w.wantWorking(true, token)
}

// An import that has a status, but neither a baseline nor a plan, looks the same as after kubectl replace.
//
// contract: S19
func TestPlanRemovedBeforeAnImportIsRecordedIsFilledIn(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, tokenSecret("tok", secretToken))
			gold, silver := w.addPlan("Gold").ID, w.addPlan("Silver").ID
			id := w.byHand(map[string]any{"apiId": "books", "subscriptionToken": secretToken, "subscriptionPlanId": silver})
			w.add(subscription("s", externalName(id), planID(gold)))
			writes := 0
			w.h.RefuseWrites(func() bool { writes++; return writes == 1 })
			if cr, _ := w.reconcile("s"); !cr.Status.Deployed || baselineOf(t, cr) != nil {
				t.Fatalf("want the import in status alone, got %+v", cr)
			}

			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanID = nil })
			cr := w.reconcileThrice("s")
			wantApplied(t, cr)
			if inSpec, atGateway := spec.Value(cr.Spec.ForProvider.SubscriptionPlanID), w.only().SubscriptionPlanID; inSpec != silver || atGateway != silver {
				t.Errorf("the spec has plan %q and the gateway %q, want %q", inSpec, atGateway, silver)
			}
		})
	}
}
