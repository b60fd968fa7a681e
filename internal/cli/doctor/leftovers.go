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

package doctor

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// reportUsedByLeftovers lists the plans, templates and secrets that have lost their resource, and that stay at the gateway
// for a soft-deleted API or a suspended subscription.
func reportUsedByLeftovers(out findings, f *facts, softDeleted map[gateway.APIKeyParent]bool) {
	var objects []Object
	onlyLeftovers := map[string]bool{}
	for _, s := range f.Subscriptions {
		isLeft := (softDeleted[s.Parent()] || s.Status != gateway.SubscriptionActive) && f.cluster.Owner(gateway.KindSubscription, s.ID, s.CreatedAt) == nil
		soFar, isUsed := onlyLeftovers[s.SubscriptionPlanID]
		onlyLeftovers[s.SubscriptionPlanID] = isLeft && (soFar || !isUsed)
	}
	for _, p := range f.Plans {
		if onlyLeftovers[p.ID] && f.cluster.Owner(gateway.KindSubscriptionPlan, p.ID, p.CreatedAt) == nil {
			objects = append(objects, Object{Kind: gateway.KindSubscriptionPlan, Name: p.PlanName, Detail: "DELETE /subscription-plans/" + p.ID})
		}
	}
	add := func(kind gateway.Kind, handle, owner string) {
		// Without an owner, it is the gateway's own, or a part of an API.
		if owner != "" && !slices.ContainsFunc(f.cluster.WithID(kind, handle), func(r *inventory.Resource) bool { return r.Owns }) && translate.OnlySoftDeletedNeed(kind, handle, f.documents) {
			objects = append(objects, Object{Kind: kind, Name: handle, Detail: "DELETE /" + kind.Path() + "/" + handle})
		}
	}
	for _, t := range f.Templates {
		add(gateway.KindLLMProviderTemplate, t.Metadata.Name, t.Metadata.Annotations[v1alpha1.AnnotationOwner])
	}
	for _, s := range f.secrets {
		_, owner := translate.SplitSecretDescription(s.Description)
		add(gateway.KindManagedSecret, s.Name, owner)
	}
	out.group(Note, "plans, templates and secrets without a resource, which only soft-deleted APIs or suspended subscriptions use",
		"To manage one again, apply its manifest; a plan needs spec.adoptionPolicy: IfUnique. To delete one, first delete what uses it, "+
			"because the gateway does not start without a template or secret that is in use. Then send its request to the management API.", objects)
}
