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
	"net/http"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Validate refuses a write that would lose a limit: conditions that the gateway would ignore, and throttle fields
// that would replace windows which they cannot express.
func (a adapter) Validate(ctx context.Context, _ *v1alpha1.SubscriptionPlan, d desired, observed *gateway.SubscriptionPlan) error {
	switch {
	case observed == nil && d.spec.Conditions != nil:
		return a.checkSupport(ctx)
	case observed == nil:
	case lacksConditions(d, observed):
		return conditionsUnsupported(ctx)
	case d.diff(observed).ErasesWindows(observed):
		return rules.Problemf(v1alpha1.ReasonRefused, "the plan %q has the limits %s, and a change of throttleLimitCount or throttleLimitUnit would replace all of its windows of calls; "+
			"give the limits that you want in spec.forProvider.conditions, in place of those fields and stopOnQuotaReach; status.atProvider.conditions has the present ones, and an empty list removes all",
			observed.PlanName, translate.DescribeConditions(observed))
	}
	return nil
}

func (a adapter) checkSupport(ctx context.Context) error {
	supported, err := a.Gateway.SupportsPlanConditions(ctx)
	if failure := gateway.AsError(err); failure != nil && failure.Verb == gateway.VerbProbe && failure.HTTPStatus == http.StatusForbidden {
		scheduling.KeepPolling(ctx)
		return rules.Problemf(v1alpha1.ReasonRefused, "spec.forProvider.conditions needs gateway %s or later, and this gateway's version is unknown: it has no plan yet, and answers 403 to GET /health; "+
			"create any plan without conditions first, or add the provider to the gateway's controller.health.allowed_clients", gateway.PlanConditionsSince)
	}
	if supported || err != nil {
		return rules.Unavailable(err)
	}
	return conditionsUnsupported(ctx)
}

// lacksConditions reports whether the spec has conditions, and a plan comes from a gateway that ignores them.
func lacksConditions(d desired, plan *gateway.SubscriptionPlan) bool {
	return d.spec.Conditions != nil && plan.Conditions == nil
}

func conditionsUnsupported(ctx context.Context) *rules.Problem {
	// Nothing announces the upgrade of a gateway.
	scheduling.KeepPolling(ctx)
	return rules.Problemf(v1alpha1.ReasonRefused, "spec.forProvider.conditions needs gateway %s or later, and an older gateway ignores those limits; "+
		"upgrade every replica of the gateway, or use throttleLimitCount and throttleLimitUnit instead", gateway.PlanConditionsSince)
}

// UnknownFields returns fields only if the update replaces limits. The gateway merges the rest of a plan.
func (a adapter) UnknownFields(mg *v1alpha1.SubscriptionPlan, observed *gateway.SubscriptionPlan) []string {
	unknown := observed.UnknownInConditions()
	in := lifecycle.Input[gateway.SubscriptionPlan]{Observed: observed, Origin: mg.Status.AtProvider.Origin, Enforced: a.Policies.ShouldUpdate()}
	if len(unknown) == 0 || !a.desired(mg, in).diff(observed).ReplacesLimits() {
		return nil
	}
	return unknown
}

func (adapter) UnknownFieldsPolicy(mg *v1alpha1.SubscriptionPlan) v1alpha1.UnknownFieldsPolicy {
	return mg.Spec.UnknownFields
}
