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

package connection

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// subscribeByName creates a subscription as a reconcile does that has waited in no queue, and returns its plan's ID.
func (w *burstFixture) subscribeByName(plan string) string {
	w.t.Helper()
	w.clock.advance(100 * time.Millisecond)
	name := fmt.Sprint("s-", len(w.Subscriptions()))
	id, err := w.gw.ObservePlanIDForCreate(w.t.Context(), cachedRead(name).Fresh(), plan)
	w.check(err)
	_, err = w.gw.CreateSubscription(w.t.Context(), gateway.SubscriptionCreate{APIID: "books", SubscriptionPlanID: id, SubscriptionToken: gateway.Secret("token-of-" + name)})
	w.check(err)
	return id
}

// contract: A10
func TestSteadyCreatesShareThePlans(t *testing.T) {
	w := newBurstFixture(t)
	w.AddAPI("books")
	w.AddPlan("Gold")
	for range 50 {
		w.subscribeByName("Gold")
	}
	if n := w.Count(emulator.Match{Kind: emulator.SubscriptionPlans, Lists: true}); n > burstCreates+2 {
		t.Errorf("%d lists of plans for 50 creates in five seconds", n)
	}
}

// contract: A10
func TestSteadyCreatesFindTheCurrentPlan(t *testing.T) {
	byHand := func(w *burstFixture, id string) {
		w.Do(http.MethodPut, "/subscription-plans/"+id, map[string]string{"planName": "Former"})
	}
	for name, rename := range map[string]func(w *burstFixture, id string){
		"ByTheProvider": func(w *burstFixture, id string) {
			_, err := w.gw.UpdateSubscriptionPlan(w.t.Context(), id, gateway.SubscriptionPlanWrite{PlanName: "Former"})
			w.check(err)
		},
		"ByHandSecondsAgo": func(w *burstFixture, id string) {
			byHand(w, id)
			for range 30 {
				w.subscribeByName("Silver")
			}
		},
		"ByHandAfterTheBurst": func(w *burstFixture, id string) { byHand(w, id); w.clock.advance(burstGap) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newBurstFixture(t)
			w.AddAPI("books")
			former, _ := w.AddPlan("Gold")
			for range burstCreates + 1 {
				w.subscribeByName("Gold")
			}
			if silver, _ := w.AddPlan("Silver"); w.subscribeByName("Silver") != silver.ID {
				t.Error("a new plan was not found at once")
			}
			rename(w, former.ID)
			if current, _ := w.AddPlan("Gold"); w.subscribeByName("Gold") != current.ID {
				t.Error("the subscription did not get the plan that has the name now")
			}
		})
	}
}

// contract: A10
func TestCreatesOnALegacyGatewayMissNoRename(t *testing.T) {
	w := &burstFixture{cacheFixture: newCacheFixtureOf(t, emulator.Legacy), t: t}
	w.gw = w.must(t)
	w.AddAPI("books")
	former, _ := w.AddPlan("Gold")
	for range burstCreates + 1 {
		w.subscribeByName("Gold")
	}
	w.Do(http.MethodPut, "/subscription-plans/"+former.ID, map[string]string{"planName": "Former"})
	if current, _ := w.AddPlan("Gold"); w.subscribeByName("Gold") != current.ID {
		t.Error("the subscription did not get the plan that has the name now")
	}
}
