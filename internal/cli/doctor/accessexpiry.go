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
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

// expiringAccesses groups accesses by what ends them. They need their own remedies, because Crossplane reverts an
// edit of a composed Subscription or ApiKey.
type expiringAccesses struct {
	bySunset, byTeam []Object
	// byApproval has a group for each plan, because the remedy names the plan.
	byApproval map[string]*[]Object
}

// groupFor returns the group for a composed resource's expiry, and its access. For any other resource, it
// returns the given group and object.
func (e *expiringAccesses) groupFor(group *[]Object, o Object, owner *inventory.Resource, at *time.Time) (*[]Object, Object) {
	if owner == nil || at == nil {
		return group, o
	}
	access, plan, composed := grant.AccessOf(owner)
	if !composed {
		return group, o
	}
	o = Object{Kind: grant.KindAccess, Namespace: access.Namespace, Name: access.Name}
	if ref := credential.Describe(owner.Managed).Access; ref != nil {
		o.Claim = ref.APIVersion == credential.ClaimKind.GroupVersion().String()
	}
	switch p := grant.Recorded(owner.GetAnnotations()); grant.InstantOf(*at) {
	case p.Sunset:
		return &e.bySunset, o
	case p.ApprovedUntil:
		if e.byApproval == nil {
			e.byApproval = map[string]*[]Object{}
		}
		if e.byApproval[plan] == nil {
			e.byApproval[plan] = &[]Object{}
		}
		return e.byApproval[plan], o
	}
	return &e.byTeam, o
}

func (e *expiringAccesses) report(out findings) {
	out.group(Warning, "accesses whose API reaches its sunset soon",
		"Each team has to create an APIAccess to the API's successor, and move its calls there. The product's owner can set a later deprecation.sunset.", e.bySunset)
	for _, plan := range slices.Sorted(maps.Keys(e.byApproval)) {
		out.group(Warning, fmt.Sprintf("accesses whose approval for plan %q has expired or expires soon", plan),
			fmt.Sprintf("If access is to go on, the product's owner extends the approval with %s. That command also removes a denial.",
				shell.Command("kubectl apiplatform access approve NAMESPACE/NAME --plan %s --expires TIME", plan)), *e.byApproval[plan])
	}
	out.group(Warning, "accesses that have expired or expire soon", "If access is to go on, the team sets a later spec.expiresAt in its APIAccess.", e.byTeam)
}
