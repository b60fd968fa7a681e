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
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// lossesToRecord returns an imported Subscription and an imported plan that the gateway has lost, and that the
// provider has recreated. The Subscription's API is one that a product keeps while it is used.
func (w *world) lossesToRecord() (*gatewayv1alpha1.Subscription, []resource.Managed) {
	w.t.Helper()
	api := w.api("kept")
	meta.AddAnnotations(api, map[string]string{grant.AnnotationKeepWhileUsed: "true"})
	w.createReady(api)

	plan, s := w.plan("lost", "Lost"), w.subscription("token-lost", api.Name, withConnectionSecret)
	s.Spec.ForProvider.SubscriptionTokenSecretRef = nil
	lostPlan, hasPlan := w.gw.AddPlan("Lost")
	lost, hasSubscription := w.gw.AddSubscription(emulator.Subscription{APIHandle: externalName(api), ApplicationID: "app-" + s.Name}, "token-of-"+s.Name)
	if !hasPlan || !hasSubscription {
		w.t.Fatal("cannot add the plan and the subscription to import")
	}
	meta.SetExternalName(plan, lostPlan.ID)
	meta.SetExternalName(s, lost.ID)
	w.createReady(plan, s)

	w.gw.DeletePlan(lostPlan.ID)
	w.gw.DeleteSubscription(lost.ID)
	framework.Eventually(w.t, patience, "the plan and the subscription are recreated", func() error {
		if _, ok := w.gw.Plan("Lost"); !ok {
			return errNotYet
		}
		if err := w.get(s); err != nil || s.Status.AtProvider.Token == nil {
			return errNotYet
		}
		return nil
	})
	return s, []resource.Managed{api, plan}
}
