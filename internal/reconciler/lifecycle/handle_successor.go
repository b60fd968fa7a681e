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
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// succeeds reports whether mg takes over an object from a deleted resource, which waits for mg (handover.go), or
// cannot delete the object because it is in use. The second case would be a deadlock: the old resource waits for the
// object's users to leave, the users wait for the new resource, and the new resource waits for the handle.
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
	// A successor has a baseline already if a last update by its predecessor has put the former owner back.
	if successor.Follows(mg, predecessor, id.ID) && !o.gatewayFacts().elsewhere() {
		return true, nil
	}
	checker, ok := s.adapter.(UseChecker[O])
	if !ok || !s.maySucceed(mg, o) {
		return false, nil
	}
	if k, ok := s.adapter.(Keeper[M, O]); ok && !k.KeepsWhileUsed(predecessor) {
		// The predecessor does not wait, so its delete could arrive after the takeover.
		return false, nil
	}
	// If the object is unused, the predecessor is about to delete it, which frees the handle.
	used, err := checker.InUse(ctx, object)
	if err != nil {
		return false, rules.Unavailable(err)
	}
	return used, nil
}

// maySucceed reports whether a resource can take over a predecessor's object: it has no object yet, is not
// being deleted, and may send the update that changes the owner annotation.
func (s handleScheme[M, O, D]) maySucceed(mg M, o observation[M, O]) bool {
	return o.baseline == nil && !meta.WasDeleted(mg) && s.Policies.ShouldUpdate()
}

// inheritedHandle looks for the object that has the unique name in mg's spec. It returns that object's
// handle if mg takes it over from a predecessor, or if its owner annotation already names mg, as after a
// rebuild of the cluster. Otherwise it returns "".
func (s handleScheme[M, O, D]) inheritedHandle(ctx context.Context, mg M, o observation[M, O]) (string, error) {
	finder, ok := s.adapter.(NamesakeFinder[M, O])
	if !ok || !s.maySucceed(mg, o) || meta.GetExternalName(mg) != "" {
		return "", nil
	}
	namesake, err := finder.Namesake(ctx, mg)
	if err != nil {
		return "", rules.Unavailable(err)
	}
	if namesake == nil {
		return "", nil
	}
	id := s.adapter.Identify(namesake)
	if id.Owner == s.OwnerOf(mg).String() {
		return id.ID, nil
	}
	if passes, err := s.succeeds(ctx, mg, o, namesake); !passes {
		return "", err
	}
	return id.ID, nil
}
