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
	"errors"
	"testing"

	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// The Subscription has no reference, so only the watch of offers tells it that its plan has closed or opened.
func TestWarningOfAClosedPlan(t *testing.T) {
	in(t, emulator.InPlace, func(_ *testing.T, w *world) {
		api, plan := w.api("api", "Gold"), w.plan("gold", "Gold")
		w.createReady(api, plan)
		s := w.subscribed("one", func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanName = ptr("Gold") })
		offer := func(name gatewayv1alpha1.PlanName) {
			framework.Edit(w.t, w.kube, api, func(a *gatewayv1alpha1.RestApi) {
				a.Spec.ForProvider.SubscriptionPlans = []gatewayv1alpha1.PlanName{name}
			})
		}

		offer("Silver")
		w.says(s, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, `the API "api" does not offer the plan "Gold"`)
		offer("Gold")
		framework.Eventually(w.t, patience, "the warning is gone", func() error {
			if message := w.says(s, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue); message != "" {
				return errors.New(message)
			}
			return nil
		})

		framework.Edit(w.t, w.kube, plan, func(p *gatewayv1alpha1.SubscriptionPlan) {
			p.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionPlanInactive)
		})
		w.says(s, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, `the plan "Gold" is INACTIVE`)
		w.ready(s)
	})
}
