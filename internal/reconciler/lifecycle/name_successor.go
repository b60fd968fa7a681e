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
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// predecessor returns the deleted resource whose object mg takes over. This ends a deadlock when a resource
// is renamed in Git: the old resource waits for the object's users to leave, the users wait for the new
// resource, and the new resource waits for the name.
func (s nameScheme[M, O, D]) predecessor(ctx context.Context, mg M, o observation[M, O], owners []M) (predecessor M, ok bool, err error) {
	if s.ObserveOnly() || meta.WasDeleted(mg) {
		return predecessor, false, nil
	}
	for _, owner := range owners {
		if !s.isDeleting(owner, mg, o.identity.ID, o.gateway.Endpoint) {
			continue
		}
		if follows(mg, owner, o.identity.ID) {
			return owner, true, nil
		}
		if o.identity.Name != o.key {
			continue
		}
		if o.baseline != nil && o.baseline.ID == o.identity.ID {
			return owner, true, nil
		}
		// If the object is unused, the predecessor is about to delete it, which frees the name.
		used, err := s.adapter.InUse(ctx, o.object)
		return owner, used && err == nil, err
	}
	return predecessor, false, nil
}

// hasPassedOn reports whether a successor has taken over the object of a deleted resource.
func (s nameScheme[M, O, D]) hasPassedOn(mg M, o observation[M, O], owners []M) bool {
	return (meta.WasDeleted(mg) || s.DeletionWaits) && slices.ContainsFunc(owners, func(next M) bool {
		status := s.def.Status(next)
		return follows(next, mg, o.identity.ID) && *status.Deployed && status.confirms(&record.Baseline{ID: o.identity.ID, Endpoint: o.gateway.Endpoint})
	})
}

// isDeleting reports whether a resource in the successor's namespace is trying to delete an object.
func (s scope[M]) isDeleting(owner, successor M, id, endpoint string) bool {
	return meta.WasDeleted(owner) && managed.NewManagementPoliciesResolver(true, owner.GetManagementPolicies()).ShouldDelete() &&
		owner.GetNamespace() == successor.GetNamespace() && s.def.Status(owner).confirms(&record.Baseline{ID: id, Endpoint: endpoint})
}

func (s nameScheme[M, O, D]) inherit(mg M, o observation[M, O]) {
	var lateInitialized []string
	if b, err := readBaseline(nameBaseline, o.predecessor, s.def.Status(o.predecessor)); err == nil && b != nil {
		lateInitialized = b.LateInitialized
	}
	s.adapter.Inherit(mg, o.predecessor, lateInitialized)
}
