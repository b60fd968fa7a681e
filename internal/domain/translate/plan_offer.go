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

package translate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// ClosedPlanEffects says what a closed plan costs its subscribers. Each of these needs a new subscription.
const ClosedPlanEffects = "a rotation cannot overlap, a gateway before 2026.10.0 takes no new token even after a leak, and a subscription that the gateway loses is not created again"

// A PlanOffer has the values by which the gateway decides whether a plan takes a new subscription to an API.
// An empty value is unknown, and closes nothing.
type PlanOffer struct {
	PlanName, PlanStatus string
	// API is a handle, and Offered is that API's subscriptionPlans. An API without a list takes every plan.
	API     string
	Offered []string
}

// WhyClosed says why the gateway refuses a new subscription, or returns "". Existing subscriptions keep working.
func (o PlanOffer) WhyClosed() string {
	listed := slices.ContainsFunc(o.Offered, func(name string) bool { return strings.EqualFold(name, o.PlanName) })
	switch {
	case o.PlanStatus == string(v1alpha1.SubscriptionPlanInactive):
		return fmt.Sprintf("the plan %q is INACTIVE", o.PlanName)
	case o.PlanName != "" && len(o.Offered) > 0 && !listed:
		return fmt.Sprintf("the API %q does not offer the plan %q", o.API, o.PlanName)
	}
	return ""
}
