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

package diff

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// resume marks a resource for --fail-on resume.
func (f *findings) resume(what string) {
	f.resumes = true
	f.note("ACCESS RESUMES: " + what)
}

// noteResumption marks a write after which the gateway accepts a credential that it refuses now. It goes by the
// controller's plan, so it also finds a revocation at the gateway that no resource shows, as after a restore.
func (p *preview) noteResumption(it *item) {
	switch routes := it.routes(); {
	case it.resumesCredential() && p.isDeletedWithAPI(it):
		it.note("its token or key is deleted with its API and created again, so calls fail for some seconds; " +
			"to avoid that, give the API's new manifest the annotation crossplane.io/external-name: " + parentInStatus(it.stored).Handle)
	case it.resumesCredential():
		it.resume("the gateway refuses this token or key now, and accepts it afterwards")
	case routes == nil || !routes.After.Deployed:
	case routes.Before == nil:
		if holders := p.waitingFor(it, routes.After.Metadata.Name); len(holders) > 0 {
			it.resume("the tokens and keys that were deleted with it come back: " + firstOf(holders))
		}
	case !routes.Before.Deployed:
		it.resume("it is deployed again, so the credentials of its callers work again")
	}
}

// isDeletedWithAPI reports whether a token or key works now, and is missing only because this change deletes its API.
func (p *preview) isDeletedWithAPI(it *item) bool {
	if it.stored == nil || !p.deleted.Has(it.name()) || !isActive(it.stored) || p.endOf(it.stored) != "" {
		return false
	}
	api := parentInStatus(it.stored)
	spec := it.site.specsBefore[routing.ID{Kind: api.Kind, Handle: api.Handle}]
	return spec != nil && spec.Summary().DeploymentState != gateway.StateUndeployed
}

func (it *item) resumesCredential() bool {
	s := it.plan.Subscription
	if !it.plan.Resumes || s != nil && s.ActivatesFrom != "" && hasSuspendedLeak(it.stored) {
		return false
	}
	// The provider sends a subscription's status even if the rest of the update is refused.
	isStatus := s != nil && !it.plan.Has(writeplan.Create)
	return isStatus || !it.isRefusedOrConflict()
}

// hasSuspendedLeak reports whether the gateway has shown that a subscription has a leaked token. The provider
// replaces that token before it activates the subscription.
func hasSuspendedLeak(mg managedResource) bool {
	s, ok := mg.(*v1alpha1.Subscription)
	return ok && slices.ContainsFunc(s.Status.Leaks, func(l v1alpha1.Leak) bool { return l.State == v1alpha1.LeakSuspended })
}

// waitingFor names the resources outside the files that create their credentials again once a parent is back.
func (p *preview) waitingFor(parent *item, handle string) (names []string) {
	for _, r := range p.storedByAPI[gateway.APIKeyParent{Kind: gateway.Kind(parent.Kind), Handle: handle}] {
		if !parent.site.has(r) {
			continue
		}
		name := managedName(string(r.Kind), r)
		hasOwnResult := p.change.objects[name] != nil || p.change.removes(name)
		mayCreate := !isPaused(r.Managed) && policiesOf(r.Managed).ShouldCreate()
		if !hasOwnResult && mayCreate && p.endOf(r.Managed) == "" {
			names = append(names, r.String())
		}
	}
	return names
}
