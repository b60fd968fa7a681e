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
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// showUngranted keeps a product from counting as current while the gateway may admit an access that the product no
// longer grants. A settled access learns of a decision from the provider, so it stays Ready while that is stopped.
func (c productFacts) showUngranted(v *decision) {
	rules := c.Spec.rules()
	for _, o := range c.granted() {
		if r := (&resource{Object: o}); !c.stillGrants(rules, r) && r.mayWork(c.Now) {
			// The message names no access, because each change of a product's status reconciles all unsettled accesses.
			v.Withdrawing, v.Waiting = "the gateway may still admit an access that the product no longer grants; "+
				"kubectl apiplatform access list names it. If this lasts, check that the provider runs", true
			return
		}
	}
}

// stillGrants judges a Subscription or ApiKey by the plan that the gateway has, as the provider does.
func (c productFacts) stillGrants(rules grant.Rules, r *resource) bool {
	access, plan, _ := grant.AccessOf(r.Object)
	selectsByName := access.Namespace != c.Namespace && !rules.NeedsLabels()
	if selectsByName && !rules.Allows(map[string]string{corev1.LabelMetadataName: access.Namespace}) {
		return false
	}
	if approval, ok := rules.ModelApproval(access.Namespace, access.Name); ok {
		// The proxy has the budget of the approved plan, whichever plan the access asks for.
		plan = approval.Plan
	}
	_, p := c.permit(rules, access, r, c.planAtGateway(rules, access, plan, r.subscription()))
	return p.Withheld == ""
}
