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

// The Subscription names its API by apiId, so no watch of a reference tells it that the advice was followed.
func TestRevocationOnAnUnprotectedAPI(t *testing.T) {
	in(t, emulator.InPlace, func(_ *testing.T, w *world) {
		a := w.api("api")
		w.createReady(a)
		s := w.subscribed("one")
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
		})
		w.says(s, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, `calls to API "api" still pass`)

		framework.Edit(w.t, w.kube, a, func(a *gatewayv1alpha1.RestApi) {
			a.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{{Name: "subscription-validation", Version: ptr("v1")}}
		})
		framework.Eventually(w.t, patience, "the warning is gone", func() error {
			if message := w.says(s, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue); message != "" {
				return errors.New(message)
			}
			return nil
		})
	})
}
