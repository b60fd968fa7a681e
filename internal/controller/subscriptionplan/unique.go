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

package subscriptionplan

import (
	"context"
	"slices"
	"strconv"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
)

// occupies returns the plan's name. A successor may have it from the moment that the owner is
// being deleted.
func occupies(mg *v1alpha1.SubscriptionPlan) kind.UniqueValues {
	if !mg.Status.Deployed {
		return nil
	}
	return kind.UniqueValues{mg.Status.AtProvider.PlanName: strconv.FormatBool(meta.WasDeleted(mg))}
}

func awaits(mg *v1alpha1.SubscriptionPlan) []string {
	if !conditions.RefusedAsTaken(mg) {
		return nil
	}
	return []string{mg.Spec.ForProvider.PlanName}
}

// isSuccessor tells whether a managed resource may take over the plan of an owner that is
// trying to delete it.
func isSuccessor(mg, owner *v1alpha1.SubscriptionPlan, planName string) bool {
	return !meta.WasDeleted(mg) && mg.Spec.ForProvider.PlanName == planName && mg.GetNamespace() == owner.GetNamespace() &&
		meta.WasDeleted(owner) && managed.NewManagementPoliciesResolver(true, owner.GetManagementPolicies()).ShouldDelete()
}

// predecessor returns the owner whose plan passes to this managed resource, or nil.
// When an object is renamed in Git, the old one waits for its subscriptions to leave the plan,
// those wait for the new object, and the new object waits for the plan's name.
func (e *external) predecessor(ctx context.Context, mg *v1alpha1.SubscriptionPlan, f *finding) (*v1alpha1.SubscriptionPlan, error) {
	if e.observesOnly() {
		return nil, nil
	}
	owners := &v1alpha1.SubscriptionPlanList{}
	if err := e.kube.List(ctx, owners, client.MatchingFields{indexHolds: f.got.ID}); err != nil {
		return nil, errors.Wrap(err, "cannot list the owners of a plan")
	}
	for i := range owners.Items {
		owner := &owners.Items[i]
		if !isSuccessor(mg, owner, f.got.PlanName) || owner.Status.AtProvider.ID != f.got.ID || owner.Status.AtProvider.Endpoint != e.at.Endpoint {
			continue
		}
		if f.baseline != nil && f.baseline.ID == f.got.ID {
			return owner, nil
		}
		// An unused plan is about to be deleted, and its name to be free.
		if n, err := e.subscriptionsOf(ctx, f.got.ID); err != nil || n == 0 {
			return nil, err
		}
		return owner, nil
	}
	return nil, nil
}

// inherit what the predecessor knew of the plan, so that a rename changes neither how an absent
// field is read nor which fields count as removed. A late-initialised field was in no manifest.
func inherit(mg, predecessor *v1alpha1.SubscriptionPlan) {
	mg.Status.AtProvider.Origin = predecessor.Status.AtProvider.Origin
	mg.Status.ClearOnRemoval = slices.Clone(predecessor.Status.ClearOnRemoval)
	if b, err := baselineFrom(predecessor); err == nil && b != nil {
		mg.Status.ClearOnRemoval = slices.DeleteFunc(mg.Status.ClearOnRemoval, func(f string) bool { return slices.Contains(b.LateInitialized, f) })
	}
}
