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

package crossplane

import (
	"errors"
	"fmt"
	"strings"

	"github.com/google/go-cmp/cmp"
)

// bundle runs examples/composition/bundle with the real function-patch-and-transform. It is a
// step of TestProvider, which has installed the provider.
func bundle(w *world) {
	function := w.example("composition/bundle/function.yaml")[0]
	w.play("docs/compositions.md#an-api-with-its-plans-and-subscriptions")
	w.play("docs/compositions.md#hand-the-token-to-an-application")

	// The second bundle's plans have the same labels, and its names sort after the first
	// bundle's, so only matchControllerRef leads its subscriptions to the right resources.
	orders := w.example("composition/bundle/orders.yaml")[0]
	returns := orders.DeepCopy()
	returns.SetName("returns")
	w.apply(returns)
	w.has(ready, returns)
	w.bundleGives("orders", map[string]string{"web": "orders-gold 10000/Hour", "mobile": "orders-bronze 100/Hour"})
	w.bundleGives("returns", map[string]string{"web": "returns-gold 10000/Hour", "mobile": "returns-bronze 100/Hour"})

	token := w.token("returns-mobile")
	w.edit(returns, `{"spec":{"requestsPerHour":{"gold":2000000},"subscriptions":{"mobile":"gold"}}}`)
	w.bundleGives("returns", map[string]string{"web": "returns-gold 2000000/Hour", "mobile": "returns-gold 2000000/Hour"})
	if w.token("returns-mobile") != token {
		w.t.Error("the plan change replaced the token")
	}

	w.delete(returns)
	w.bundleRemoved("returns")
	w.bundleGives("orders", map[string]string{"web": "orders-gold 10000/Hour", "mobile": "orders-bronze 100/Hour"})

	w.delete(orders)
	w.bundleRemoved("orders")
	installed := append(w.example("composition/bundle/definition.yaml"), w.example("composition/bundle/composition.yaml")[0], function)
	w.delete(installed...)
	w.gone(installed...)
}

// bundleGives waits until the gateway has a subscription to a bundle's API for each application,
// with the wanted plan and the token from the application's Secret.
func (w *world) bundleGives(name string, want map[string]string) {
	w.t.Helper()
	w.eventually("the gateway has the subscriptions of bundle "+name, func() error {
		got := map[string]string{}
		for _, s := range w.gw.Subscriptions() {
			if s.APIHandle == name {
				plan, _ := w.gw.Plan(s.SubscriptionPlanID)
				got[s.ApplicationID] += fmt.Sprintf("%s %d/%s", plan.PlanName, plan.ThrottleLimitCount, plan.ThrottleLimitUnit)
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			return fmt.Errorf("plans by application: -want, +got:\n%s", diff)
		}
		return nil
	})
	for application := range want {
		if secret := name + "-" + application; !w.gw.LetThrough(name, w.token(secret)) {
			w.t.Errorf("API %s rejects the token in Secret %s", name, secret)
		}
	}
}

// bundleRemoved waits until the gateway has neither the API of a bundle nor its plans.
func (w *world) bundleRemoved(name string) {
	w.t.Helper()
	w.eventually("the gateway has nothing of bundle "+name, func() error {
		for _, a := range w.gw.APIs() {
			if a.Handle == name {
				return errors.New("it has the API")
			}
		}
		for _, p := range w.gw.Plans() {
			if strings.HasPrefix(p.PlanName, name+"-") {
				return fmt.Errorf("it has plan %s", p.PlanName)
			}
		}
		return nil
	})
}
