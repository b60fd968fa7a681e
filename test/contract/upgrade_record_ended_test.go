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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// endedToRecord returns Subscriptions whose tokens are refused for a cause that their manifests lack: they have
// imported or adopted an ended subscription, or succeed a revoked Subscription. The last one was revoked by its rename.
func (w *world) endedToRecord() (all []*gatewayv1alpha1.Subscription) {
	w.t.Helper()
	const inactive, revoked = gatewayv1alpha1.SubscriptionInactive, gatewayv1alpha1.SubscriptionRevoked
	add := func(name string, found gatewayv1alpha1.SubscriptionStatusValue, change ...func(*gatewayv1alpha1.Subscription)) *gatewayv1alpha1.Subscription {
		if _, ok := w.gw.AddSubscription(emulator.Subscription{APIHandle: "api", ApplicationID: "app-" + name, Status: string(found)}, "token-of-"+name); !ok {
			w.t.Fatal("cannot add subscription", name)
		}
		s := w.subscription(name, "api", change...)
		if s.Spec.ForProvider.SubscriptionTokenSecretRef != nil {
			framework.Create(w.t, w.kube, w.secret(name, map[string]string{"token": "token-of-" + name}))
		}
		w.createReady(s)
		all = append(all, s)
		return s
	}
	imports := func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, w.subscriptionWith("token-of-"+s.Name)) }
	setStatus := func(s *gatewayv1alpha1.Subscription, status gatewayv1alpha1.SubscriptionStatusValue) {
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.Status = &status })
		w.ready(s)
	}
	add("imported-revoked", revoked, imports)
	add("exported-inactive", inactive, imports, withGeneratedToken)
	add("imported-expired", inactive, imports, withExpiry(time.Now().Add(-time.Hour)))
	add("imported-not-late-initialized", revoked, imports, func(s *gatewayv1alpha1.Subscription) { s.SetManagementPolicies(withoutLateInitialize()) })
	add("adopted-revoked", revoked)
	// The spec's status hides the kept status, and does not end it.
	setStatus(add("adopted-revoked-then-inactive", revoked), inactive)

	old := w.subscribed("revoked-before-rename")
	setStatus(old, revoked)
	renamed := w.subscription(old.Name, "api")
	renamed.Name = "revoked-and-renamed"
	w.rename(old, renamed)

	active := w.subscribed("active-before-rename")
	revokedByRename := w.subscription(active.Name, "api")
	revokedByRename.Name, revokedByRename.Spec.ForProvider.Status = "revoked-by-rename", new(revoked)
	w.rename(active, revokedByRename)
	return append(all, renamed, revokedByRename)
}
