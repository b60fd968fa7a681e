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

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// No watch shows a Subscription the API and the plan that its spec names without a reference.
//
// contract: A3
func TestWokenWhenThePlanOpens(t *testing.T) {
	setStatus := func(status string) func(*world, string) {
		return func(w *world, id string) {
			w.Do(http.MethodPut, "/subscription-plans/"+id, map[string]string{"status": status})
		}
	}
	offer := func(plans ...string) func(*world, string) {
		return func(w *world, _ string) {
			gw := w.h.Connection()
			api, err := gw.GetRestAPI(w.t.Context(), "books")
			if err != nil {
				w.t.Fatal(err)
			}
			api.Spec.SubscriptionPlans = plans
			if code, body := w.Do(http.MethodPut, "/rest-apis/books", api); code != http.StatusOK {
				w.t.Fatalf("cannot edit the API: %s", body)
			}
		}
	}
	for cause, tc := range map[string]struct{ shut, open func(*world, string) }{
		"Activated": {setStatus("INACTIVE"), setStatus("ACTIVE")},
		"Listed":    {offer("Silver"), offer("Silver", "Gold")},
	} {
		for generation, g := range generations() {
			for _, write := range []string{"Create", "Update"} {
				t.Run(cause+generation+write, func(t *testing.T) {
					w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, tokenSecret("tok", secretToken))
					gold := w.addPlan("Gold").ID
					w.addPlan("Silver")
					w.add(subscription("s", application("app"), planName("Silver"), allowDowntime))
					if write == "Update" {
						w.settle("s")
					}
					tc.shut(w, gold)
					w.edit("s", planName("Gold"))
					m := w.h.Schedule(scenario.Scheduled(Kind))
					m.Run(400 * time.Second)
					before := m.GatewayWrites()
					if m.Run(2 * scenario.Poll); m.GatewayWrites() != before {
						t.Error("the write is repeated while the plan is closed")
					}

					tc.open(w, gold)
					m.RunOnePoll()
					if w.only().SubscriptionPlanID != gold || !w.LetThrough("books", secretToken) {
						t.Errorf("the token does not pass on the plan Gold: %+v", w.stored("s").Status.Conditions)
					}
				})
			}
		}
	}
}
