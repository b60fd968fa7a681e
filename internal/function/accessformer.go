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

package function

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// takeOverFormer handles an access that its product refuses, but that may have had a credential before the
// cluster was rebuilt from Git. That credential would otherwise keep working with no resource to end it.
// takeOverFormer composes a Subscription or ApiKey that creates nothing, and adopts the old credential if
// the provider is sure of the match. The access then counts as existing: the product suspends it, or lets
// it use a deprecated API until the sunset.
func (c accessFacts) takeOverFormer(v *decision, refusal condition) {
	byOwner := slices.Contains([]string{grant.ReasonApprovalPending, grant.ReasonApprovalExpired, grant.ReasonDenied, reasonAPIDeprecated}, refusal.Reason)
	// An approved model access is refused until its LlmProxy is ready. Keep its ApiKey composed meanwhile:
	// Crossplane would delete an ApiKey that the function leaves out, and the access needs that ApiKey next.
	if !byOwner && !(c.TakesOver && refusal.Reason == reasonProductNotReady && c.isModelAccess()) {
		return
	}
	t := target{Product: c.Spec.ProductRef, Plan: c.Spec.Plan, ProviderConfigRef: c.Product.Spec.ProviderConfigRef}
	name, former := nameSubscription, c.formerSubscription
	if c.isModelAccess() {
		name, former = nameKey, c.formerKey
	}
	if desired := former(t); desired != nil && checkConfig(t) == nil {
		annotate(desired, AnnotationTakeoverOnly, "true")
		v.Composed[name] = desiredResource{Object: desired, Ready: true}
	}
}

// formerSubscription returns a Subscription that may adopt but not create. It returns nil unless the
// product reports unowned subscriptions to the API.
func (c accessFacts) formerSubscription(t target) map[string]any {
	if cmp.Or(c.chooseAPI(&t, nil), c.choosePlan(&t, nil), c.resolveIDs(&t, nil)) != nil || partOf(c.Product.Status.APIs, t.APIObject).UnownedSubscriptions == 0 {
		return nil
	}
	// Do not take over a subscription only to suspend it for a missing approval. A team may be migrating
	// from a hand-made subscription, which must keep working while the request waits.
	if c.decidePermission(t, nil, t.Plan).Withheld == grant.ReasonApprovalWithdrawn {
		return nil
	}
	desired := c.decideSubscription(&t, nil, condition{Type: TypeAccepted, Status: isTrue}).Composed[nameSubscription].Object
	if desired == nil {
		return nil
	}
	return with(desired, "spec", with(fields(desired, "spec"), "managementPolicies", []any{"Observe", "Update", "Delete", "LateInitialize"}))
}

// formerKey returns a suspended ApiKey, which deletes any keys that the gateway has under its name. It is
// composed without checking for such keys: without an approval there is no LlmProxy that could report them.
func (c accessFacts) formerKey(t target) map[string]any {
	t.APIID = proxyName(cmp.Or(t.Product.Namespace, c.Namespace), t.Product.Name, c.requestFor(""))
	c.Spec.Suspended = true
	return c.apiKey(t, c.decidePermission(t, nil, t.Plan), nil)
}

// onlyTakesOver reports whether takeOverFormer composed this Subscription or ApiKey, and it has adopted
// nothing so far. Such a resource does not count as an access.
func onlyTakesOver(o *unstructured.Unstructured) bool {
	return o.GetAnnotations()[AnnotationTakeoverOnly] != "" && !flag(o.Object, "status", "deployed")
}
