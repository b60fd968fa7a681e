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

package remedy

import (
	"fmt"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// These are the remedies of a Subscription. The team that reads them on an APIAccess can only choose among the
// product's plans, and has to leave everything else to the platform team.

// APIElsewhere comes first in its messages. A reference does not leave its namespace, and a second RestApi for
// another namespace's API would only report a Conflict.
func APIElsewhere(kind string) string {
	return "for an API of another namespace, replace the reference by apiId with the API's handle (by default its " + kind + "'s name), and any reference to a plan by subscriptionPlanName"
}

const (
	askForAPI   = "if this lasts, ask the platform team to look at the product's condition ApisReady"
	anotherPlan = "choose another plan in the APIAccess, or ask the platform team to "
)

// APIReferenceMissing is for an apiIdRef that names no resource of its kind.
func (r Reader) APIReferenceMissing(kind string) string {
	return r.choose(APIElsewhere(kind)+". Otherwise correct the name, or create the "+kind, askForAPI)
}

// APIMissing is for an API that the gateway does not have.
func (r Reader) APIMissing() string {
	return r.choose("deploy the API, or correct the API in spec.forProvider", askForAPI)
}

// PlanReferenceMissing is for a subscriptionPlanIdRef that names no SubscriptionPlan.
func (r Reader) PlanReferenceMissing() string {
	return r.choose("correct or remove the reference, use subscriptionPlanName for a plan of another namespace, or create the SubscriptionPlan",
		anotherPlan+"create the SubscriptionPlan")
}

// PlanNotOffered is for a plan that the API's list lacks. api describes the RestApi.
func (r Reader) PlanNotOffered(api string) string {
	return r.choose(fmt.Sprintf("add the plan's name to spec.forProvider.subscriptionPlans of %s, or choose a plan of that list", api),
		anotherPlan+"look at the product's condition ApisReady")
}

// PlanClosed is for a plan that the gateway does not have, or that is not ACTIVE.
func (r Reader) PlanClosed() string {
	return r.choose("choose a plan that exists at the gateway and is ACTIVE (subscriptionPlanId takes its ID, and subscriptionPlanName its name)",
		anotherPlan+"see that the plan exists at the gateway and is ACTIVE")
}

// RevertSubscription is for a change of a field that a subscription cannot change. The rules on the type
// Subscription give the same advice. keepsToken is false for another API or application, which gets no generated token
// from the old one.
func (r Reader) RevertSubscription(keepsToken bool) string {
	effect := "That keeps the token. But if no Secret has it, as after an import, it stays with its subscription, which is suspended and keeps its ID"
	if !keepsToken {
		effect = "That ends the token, unless you supply it yourself"
	}
	return r.choose("set it back, or "+rename(v1alpha1.SubscriptionKind)+effect, "revert the edit, or create a second APIAccess, which gets its own token")
}
