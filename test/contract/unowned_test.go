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

package contract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A token that no revocation reaches shows on the provider config, in a gauge, and on the
// application's Subscription, until that token is gone.
//
// contract: S44
func TestUnownedSubscriptionsAreNeverSilent(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		registry := prometheus.NewRegistry()
		w.reconfigure(func(o *manager.Options) { o.Registerer = registry })
		counted := func(want int64) {
			t.Helper()
			framework.Eventually(w.t, patience, fmt.Sprintf("%d subscriptions count as unowned", want), func() error {
				pc := &v1alpha1.ProviderConfig{ObjectMeta: w.named("gateway")}
				if err := w.get(pc); err != nil {
					return err
				}
				if n, gauge := pc.Status.UnownedSubscriptions, unownedGauge(t, registry); n == nil || *n != want || gauge != float64(want) {
					return fmt.Errorf("status is %+v, and the gauge %v", pc.Status, gauge)
				}
				return nil
			})
		}
		hasEvent := func(s *gatewayv1alpha1.Subscription, reason string) {
			t.Helper()
			framework.Eventually(w.t, patience, "there is the event "+reason, func() error {
				if got := w.events(s); !slices.Contains(got, reason) {
					return fmt.Errorf("there are %v", got)
				}
				return nil
			})
		}

		s := w.subscribed("one")
		counted(0)
		twin, _ := w.gw.AddSubscription(emulator.Subscription{APIHandle: "api", ApplicationID: "app-one"}, "the-forgotten-token")
		counted(1)
		hasEvent(s, "UnownedSubscription")

		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
		})
		framework.Eventually(w.t, patience, "Applied names the subscription that stays", func() error {
			if err := w.get(s); err != nil || !strings.Contains(s.GetCondition(gatewayv1alpha1.TypeApplied).Message, twin.ID) {
				return fmt.Errorf("%s: %w", conditionsOf(s), errNotYet)
			}
			return nil
		})

		framework.Delete(w.t, w.kube, s)
		framework.Gone(w.t, w.kube, patience, s)
		hasEvent(s, "LeftBehind")
		counted(1)
		w.gw.SetSubscriptionStatus(twin.ID, "REVOKED")
		counted(0)
	})
}

// contract: S49
func TestARestApiCountsUnownedSubscriptionsWithoutAnySubscription(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		api := w.api("books")
		framework.Create(w.t, w.kube, api)
		w.ready(api)
		counted := func(want int64) {
			t.Helper()
			framework.Eventually(w.t, patience, fmt.Sprintf("%d subscriptions count as unowned", want), func() error {
				if err := w.get(api); err != nil || api.Status.AtProvider.UnownedSubscriptions != want {
					return fmt.Errorf("status is %+v: %w", api.Status.AtProvider, errNotYet)
				}
				return nil
			})
		}
		former, _ := w.gw.AddSubscription(emulator.Subscription{APIHandle: api.Status.AtProvider.ID, ApplicationID: "former"}, "the-forgotten-token")
		counted(1)
		w.gw.SetSubscriptionStatus(former.ID, "INACTIVE")
		counted(0)
	})
}

// unownedGauge returns -1 if there is no such series.
func unownedGauge(t *testing.T, g prometheus.Gatherer) float64 {
	t.Helper()
	families, err := g.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range families {
		if f.GetName() == "apiplatform_subscriptions_unowned" {
			return f.GetMetric()[0].GetGauge().GetValue()
		}
	}
	return -1
}
