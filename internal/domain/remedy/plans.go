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

import "fmt"

// These are the remedies of a SubscriptionPlan. Its deletion waits for its subscribers, and so ends no token.

// PlanNameTaken is for a plan whose name another plan has. mayAdopt is true if an adoption policy could help.
func (r Reader) PlanNameTaken(mayAdopt bool) string {
	advice := r.choose("choose another spec.forProvider.planName, or delete the SubscriptionPlan that this object replaces",
		"give the plan another planName, or delete the SubscriptionPlan that it replaces")
	if !mayAdopt {
		return advice
	}
	return advice + fmt.Sprintf(". To take over a plan that no other object owns, set %s to IfUnique. "+
		"After a rebuild of the gateway's only cluster, set the provider config's spec.ownership to Exclusive instead, which takes over the subscriptions too", r.adoptionField())
}

// KeepDeletedPlan is for the deleted SubscriptionPlan with this name, whose plan is in use.
func (r Reader) KeepDeletedPlan(name string) string {
	return fmt.Sprintf("to keep the plan, set %s to IfUnique in %s, then patch spec.managementPolicies of SubscriptionPlan %q to [Observe], and %s",
		r.adoptionField(), r.choose("its manifest or Composition", "the product"), name,
		r.choose("apply the manifest again once that resource is gone. Or create a SubscriptionPlan with another metadata.name and the same planName in this namespace",
			"wait for Crossplane to create that resource again"))
}
