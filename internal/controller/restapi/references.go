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

package restapi

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

func planReferences() rules.Reference[*v1alpha1.RestApi] {
	return rules.Reference[*v1alpha1.RestApi]{
		GroupVersionKind: v1alpha1.SubscriptionPlanGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.SubscriptionPlan{} },
		Names: func(mg *v1alpha1.RestApi) (names []string) {
			for _, ref := range mg.Spec.ForProvider.SubscriptionPlanRefs {
				names = append(names, ref.Name)
			}
			return names
		},
	}
}

// resolvePlans returns the names of an API's plans, and a problem for the first reference that cannot be
// resolved. A SubscriptionPlan resolves only once it is at the gateway. Until then, its planName may belong
// to somebody else's plan.
func resolvePlans(ctx context.Context, kube client.Reader, mg *v1alpha1.RestApi, endpoint string) (names []string, unresolved *rules.Problem, err error) {
	for _, name := range mg.Spec.ForProvider.SubscriptionPlans {
		names = append(names, string(name))
	}
	for i, ref := range mg.Spec.ForProvider.SubscriptionPlanRefs {
		fail := func(reason xpv2.ConditionReason, format string) {
			unresolved = cmp.Or(unresolved, rules.Problemf(reason, "spec.forProvider.subscriptionPlanRefs[%d]: "+format, i, ref.Name))
		}
		plan := &v1alpha1.SubscriptionPlan{}
		err := kube.Get(ctx, types.NamespacedName{Namespace: mg.GetNamespace(), Name: ref.Name}, plan)
		switch at := plan.Status.AtProvider; {
		case kerrors.IsNotFound(err):
			fail(v1alpha1.ReasonPlanMissing, "there is no SubscriptionPlan %q in this namespace; create it, or name another")
		case err != nil:
			return nil, nil, errors.Wrapf(err, "cannot get SubscriptionPlan %q", ref.Name)
		case at.ID == "" || at.PlanName == "":
			fail(v1alpha1.ReasonPlanPending, "SubscriptionPlan %q is not at the gateway yet; check its conditions")
		case at.Endpoint != endpoint:
			fail(v1alpha1.ReasonRefused, "SubscriptionPlan %q is on another gateway; refer to a plan on this API's gateway")
		default:
			names = append(names, at.PlanName)
		}
	}
	slices.Sort(names)
	return slices.Compact(names), unresolved, nil
}
