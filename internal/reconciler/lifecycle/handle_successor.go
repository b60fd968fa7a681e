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

package lifecycle

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// succeeds reports whether mg takes over an object that a deleted resource cannot delete, because it is in use. That
// would be a deadlock: the old resource waits for the object's users to leave, the users wait for the new resource,
// and the new resource waits for the handle. mg need not be a successor for that.
func (s handleScheme[M, O, D]) succeeds(ctx context.Context, mg M, o observation[M, O], object *O) (bool, error) {
	if object == nil || meta.WasDeleted(mg) || s.DeletionWaits {
		return false, nil
	}
	id := s.adapter.Identify(object)
	if id.Owner == s.OwnerOf(mg).String() {
		return false, nil
	}
	owners, err := s.list(ctx, indexOwns, id.ID)
	i := slices.IndexFunc(owners, func(owner M) bool {
		// A resource without the management policy Update has written no owner annotation.
		return (id.Owner == "" || id.Owner == s.OwnerOf(owner).String()) && s.isDeleting(owner, mg, id.ID, o.gateway.Endpoint)
	})
	if i < 0 {
		return false, err
	}
	predecessor := owners[i]
	if !s.maySucceed(mg, o) {
		return false, nil
	}
	// A successor gets the object from the deleted resource itself.
	if _, found, err := s.def.findSuccessor(ctx, s.Kube, predecessor, id.ID, false); found || err != nil {
		return false, err
	}
	keeper, isKeeper := s.adapter.(Keeper[M, O])
	kept := isKeeper && keeper.KeepsWhileUsed(predecessor)
	// Only its handle passes a product's API on. Any other RestApi does not wait for its users, so its delete could
	// arrive after the takeover.
	if checker, ok := s.adapter.(UseChecker[O]); ok && (!isKeeper || kept && id.ID == cmp.Or(meta.GetExternalName(mg), mg.GetName())) {
		// If the object is unused, the predecessor is about to delete it, which frees the handle.
		if used, err := checker.InUse(ctx, object); used || err != nil {
			return err == nil, rules.Unavailable(err)
		}
	}
	return false, nil
}

// maySucceed reports whether a resource can take over a predecessor's object: it has no object yet, is not
// being deleted, and may send the update that changes the owner annotation.
func (s handleScheme[M, O, D]) maySucceed(mg M, o observation[M, O]) bool {
	return o.baseline == nil && !meta.WasDeleted(mg) && s.Policies.ShouldUpdate()
}

// inheritedHandle looks for the artifact that has the display name and version in mg's spec. It returns that artifact's
// handle if mg takes it over from a predecessor, if it is soft-deleted in mg's namespace, or if its owner annotation
// already names mg, as after a rebuild of the cluster. Otherwise it returns "".
func (s handleScheme[M, O, D]) inheritedHandle(ctx context.Context, mg M, o observation[M, O]) (string, error) {
	kind := gateway.Kind(s.def.GroupVersionKind.Kind)
	if !kind.HasCredentials() || !s.maySucceed(mg, o) || meta.GetExternalName(mg) != "" {
		return "", nil
	}
	listed, err := s.Gateway.Namesake(ctx, kind, s.def.Name(mg))
	handle := listed.Metadata.Name
	if err != nil && !gateway.IsHidden(err) {
		return "", rules.ReadFailed(ctx, err)
	}
	if handle == mg.GetName() || s.Neighbour(listed.Metadata.Annotations[v1alpha1.AnnotationOwner]) == "" && !s.hasDeletedOwner(ctx, handle) {
		return "", nil
	}

	isOwn := func(object *O) bool {
		return object != nil && s.adapter.Identify(object).Owner == s.OwnerOf(mg).String()
	}
	// After a rebuild, mg may own an artifact under its own name, which must not be left serving without a resource.
	own, err := s.get(ctx, o.read, mg.GetName())
	if err != nil || isOwn(own) {
		return "", err
	}
	namesake, err := s.get(ctx, o.read, handle)
	if err != nil || namesake == nil {
		return "", err
	}
	// An edit of the owner annotation takes no artifact from the resource that manages it.
	if isOwn(namesake) && s.holder(ctx, mg, handle, o.gateway.Endpoint) == "" || s.isSoftDeletedHere(s.adapter.Identify(namesake)) {
		return handle, nil
	}
	if passes, err := s.succeeds(ctx, mg, o, namesake); !passes {
		return "", err
	}
	return handle, nil
}

// hasDeletedOwner finds the predecessor that lacks the management policy Update, and so has written no owner annotation.
func (s handleScheme[M, O, D]) hasDeletedOwner(ctx context.Context, handle string) bool {
	owners, _ := s.list(ctx, indexOwns, handle) // The cache has the index, so the list cannot fail.
	return slices.ContainsFunc(owners, func(owner M) bool { return meta.WasDeleted(owner) })
}

// get returns nil if the gateway has no object with the handle.
func (s handleScheme[M, O, D]) get(ctx context.Context, read connection.ReadOptions, handle string) (*O, error) {
	object, err := s.adapter.Get(ctx, read, handle)
	if gateway.IsAbsent(err) {
		return nil, nil
	}
	return object, rules.Unavailable(err)
}

// isSoftDeletedHere reports whether a resource of this cluster and namespace has soft-deleted an artifact.
func (s handleScheme[M, O, D]) isSoftDeletedHere(id Identity) bool {
	return id.SoftDeleted && s.Neighbour(id.Owner) != ""
}
