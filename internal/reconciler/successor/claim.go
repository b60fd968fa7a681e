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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Claim returns the ID of the object that a resource would take over from a deleted resource, or "". It is for the
// kinds of package lifecycle. A resource that cannot take the object over has no claim, because the deleted resource
// would wait for it while calls still pass.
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

func ownsOther(mg v1alpha1.Managed, id string) bool {
	// The cache's index calls this at each watch event, so the usual case parses no annotation.
	if status := mg.CommonStatus(); *status.Deployed && status.ID != "" {
		return status.ID != id
	}
	b, err := record.ReadBaseline(mg)
	return err != nil || b != nil && b.ID != id
}

// Follows reports whether a resource is what a deleted resource of its kind was renamed to, and so gets the object
// with the ID.
func Follows(next, deleted resource.ModernManaged, id string) bool {
	return IsNeighbour(next, deleted) && id != "" && Claim(next) == id
}

// IsNeighbour reports whether two different resources have the same namespace and provider config.
func IsNeighbour(a, b resource.ModernManaged) bool {
	return a.GetNamespace() == b.GetNamespace() && a.GetName() != b.GetName() && scheduling.ConfigOf(a) == scheduling.ConfigOf(b)
}
