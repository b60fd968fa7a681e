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

package successor

import (
	"cmp"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/succession"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Claim returns the ID of the object that a resource would take over from a deleted resource, or "". It is for the
// kinds of package lifecycle. A resource that may not update the object has no claim, because it could not write the
// owner annotation or send a withdrawal. For a plan, any write is enough.
func Claim(mg resource.ModernManaged) string {
	ours, ok := mg.(v1alpha1.Managed)
	policies := managed.NewManagementPoliciesResolver(true, mg.GetManagementPolicies())
	if !ok || meta.WasDeleted(mg) || meta.IsPaused(mg) {
		return ""
	}
	// It takes an update to change the owner of an object with a handle.
	id, mayOwn := cmp.Or(meta.GetExternalName(mg), mg.GetName()), policies.ShouldUpdate()
	if _, isPlan := mg.(*v1alpha1.SubscriptionPlan); isPlan {
		id, mayOwn = meta.GetExternalName(mg), mayOwn || policies.ShouldCreate() || policies.ShouldDelete()
	}
	if !mayOwn || ownsOther(ours, id) {
		return ""
	}
	return id
}

// MayInheritHandle reports whether a resource leaves its handle open, and has no object yet. It can then take over the
// artifact that has the display name and version of its spec.
func MayInheritHandle(mg resource.ModernManaged) bool {
	ours, ok := mg.(v1alpha1.Managed)
	return ok && meta.GetExternalName(mg) == "" && !*ours.CommonStatus().Deployed && mg.GetAnnotations()[v1alpha1.AnnotationBaseline] == "" && Claim(mg) != ""
}

// UniqueNames returns the display names and versions by which a resource can inherit the handle of a deleted API.
func UniqueNames(deleted v1alpha1.Managed) []string {
	names := []string{deleted.CommonStatus().Name}
	if former := deleted.GetAnnotations()[v1alpha1.AnnotationFormerName]; former != "" && former != names[0] {
		names = append(names, former)
	}
	return names
}

func ownsOther(mg v1alpha1.Managed, id string) bool {
	// The cache's index calls this at each watch event, so the usual case parses no annotation.
	if status := mg.CommonStatus(); *status.Deployed && status.ID != "" {
		return status.ID != id
	}
	b, err := record.ReadBaseline(mg)
	return err != nil || b != nil && b.ID != id
}

// Describe returns what the rule of succession needs to know of any kind. ids are those of succession.Resource.
func Describe(mg resource.ModernManaged, ids ...string) succession.Resource {
	policies, config := managed.NewManagementPoliciesResolver(true, mg.GetManagementPolicies()), scheduling.ConfigOf(mg)
	writes := policies.ShouldCreate() || policies.ShouldUpdate() || policies.ShouldDelete()
	return succession.Resource{
		Namespace: mg.GetNamespace(), Name: mg.GetName(), Config: config.Kind + "/" + config.Name, IDs: ids,
		Acts: writes && !meta.WasDeleted(mg) && !meta.IsPaused(mg),
	}
}

// Choose returns the successor of a deleted resource that has no token or key, or false. id is the deleted resource's
// ID or name at the gateway, and asks returns the one that a candidate asks for.
func Choose[M resource.ModernManaged](deleted M, id string, candidates []M, asks func(M) string) (next M, found bool) {
	described := make([]succession.Resource, len(candidates))
	for i, o := range candidates {
		described[i] = Describe(o, asks(o))
	}
	old := Describe(deleted, id)
	old.DeletesCredentials = withdrawal.DeletesCredentials(deleted)
	if i, _ := succession.Choose(old, described); i >= 0 {
		return candidates[i], true
	}
	return next, false
}

// HasTaken reports whether a resource has got the object of a deleted resource, which then has no say in it any more.
func HasTaken(next, deleted resource.ModernManaged) bool {
	taker, isOurs := next.(v1alpha1.Managed)
	old, _ := deleted.(v1alpha1.Managed)
	if !isOurs || !meta.WasDeleted(deleted) || !IsNeighbour(next, deleted) {
		return false
	}
	is, was := taker.CommonStatus(), old.CommonStatus()
	isShared := func(id string) bool { return slices.Contains(objectsOf(taker), id) }
	if !*is.Deployed || is.Endpoint != was.Endpoint || !slices.ContainsFunc(objectsOf(old), isShared) {
		return false
	}
	// If both are deleted, exactly one of them must go on with the deletion.
	return !meta.WasDeleted(next) || cmp.Or(next.GetCreationTimestamp().Compare(deleted.GetCreationTimestamp().Time), cmp.Compare(next.GetName(), deleted.GetName())) > 0
}

// objectsOf identifies the gateway's objects in a resource's status.
func objectsOf(mg v1alpha1.Managed) []string {
	id := mg.CommonStatus().ID
	if id == "" {
		return nil
	}
	switch cr := mg.(type) {
	case *v1alpha1.ApiKey:
		return []string{cr.Status.AtProvider.ParentKind + "/" + cr.Status.AtProvider.ParentID + "/" + id}
	case *v1alpha1.Subscription:
		if r := cr.Status.Replacement; r != nil && r.SecondID != "" {
			return []string{id, r.SecondID}
		}
	}
	return []string{id}
}

// IsNeighbour reports whether two different resources have the same namespace and provider config.
func IsNeighbour(a, b resource.ModernManaged) bool {
	return a.GetNamespace() == b.GetNamespace() && a.GetName() != b.GetName() && scheduling.ConfigOf(a) == scheduling.ConfigOf(b)
}
