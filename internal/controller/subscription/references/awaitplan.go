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

package references

import (
	"context"
	"fmt"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// AwaitPlan has a write that the gateway refused for its plan repeated once that plan is open. The API and the plan
// need not be resources of this cluster, so no watch would do. Subscriptions with the same API and plan share the reads.
func (r Resolver) AwaitPlan(ctx context.Context, d spec.Desired, refusal *rules.Problem) {
	if refusal == nil || refusal.Reason != v1alpha1.ReasonPlanMissing || d.Plan.ID == "" || d.APIID == "" {
		return
	}
	// The reads outlive this reconcile, and must not keep the resource in memory.
	c, api, plan := r.Gateway.Client, d.APIID, d.Plan.ID
	scheduling.Await(ctx, r.Gateway.Taken(fmt.Sprintf("plan %q of %q", plan, api), func(ctx context.Context) (bool, error) {
		why, err := WhyClosedAt(ctx, c, api, plan)
		if gateway.LacksRole(err) || gateway.IsNotFound(err) {
			// Only an admin can read a plan, and nobody can read an API by its UUID. The write is then repeated at each poll.
			return false, nil
		}
		return why != "", err
	}))
}

// WhyClosedAt says why a gateway refuses new subscriptions to an API with a plan, or returns "".
func WhyClosedAt(ctx context.Context, c *gateway.Client, apiName, planID string) (string, error) {
	plan, err := c.GetSubscriptionPlan(ctx, planID)
	if gateway.IsNotFound(err) {
		return fmt.Sprintf("the gateway has no plan %q", planID), nil
	}
	if err != nil {
		return "", err
	}
	named := gateway.ParseAPIName(apiName)
	api, err := c.GetArtifact(ctx, named.Kind, named.Handle)
	if err != nil {
		return "", err
	}
	return translate.PlanOffer{API: apiName, Offered: gateway.OfferedPlans(api.Spec), PlanName: plan.PlanName, PlanStatus: plan.Status}.WhyClosed(), nil
}
