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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// hasRival reports whether another resource in this cluster owns the handle. Even adoptionPolicy: Takeover
// does not take an object from such a resource.
func (s handleScheme[M, O, D]) hasRival(ctx context.Context, mg M, o observation[M, O]) (bool, error) {
	if named, err := s.annotationNamesRival(ctx, mg, o.identity); err != nil || named {
		return named, err
	}
	// The owner annotation may have been erased, or the object deleted.
	return s.baselineNamesRival(ctx, mg, o)
}

func (s handleScheme[M, O, D]) annotationNamesRival(ctx context.Context, mg M, id Identity) (bool, error) {
	named, ok := record.ParseOwner(id.Owner)
	if !ok || named.Cluster != s.Options.ClusterID || named == s.OwnerOf(mg) {
		return false, nil
	}
	rival := s.def.New()
	if err := s.Kube.Get(ctx, types.NamespacedName{Namespace: named.Namespace, Name: named.Name}, rival); err != nil {
		return false, errors.Wrapf(client.IgnoreNotFound(err), "cannot get the owner of the %s", s.def.Noun)
	}
	if successor.HasTaken(mg, rival) {
		return false, nil
	}
	b, err := record.ReadBaseline(rival)
	handle, _ := handleOf(rival, nil, nil)
	return err != nil || b != nil && b.ID == id.ID || handle == id.ID, nil //nolint:nilerr // A record from a later version of the provider counts as ownership.
}

// baselineNamesRival reports whether another resource's baseline has the better claim to the handle. Any
// user can write a baseline annotation, so the claims are ranked by evidence. A resource whose status has
// this object's creation time wins, even if it reached the gateway through another endpoint.
func (s handleScheme[M, O, D]) baselineNamesRival(ctx context.Context, mg M, o observation[M, O]) (bool, error) {
	candidates, err := s.list(ctx, indexOwns, o.key)
	if err != nil {
		return false, err
	}
	object := ownerindex.Object{ID: o.key, Endpoint: o.gateway.Endpoint}
	seen := s.hasSeen(mg, o.identity)
	var rivals []ownerindex.Candidate
	for _, candidate := range candidates {
		claimant, ok := s.claimant(candidate)
		if !ok || claimant.UID == mg.GetUID() || successor.HasTaken(mg, candidate) {
			continue
		}
		switch saw := s.hasSeen(candidate, o.identity); {
		case saw && !seen:
			return true, nil
		case claimant.Same(object) && (saw || !seen):
			rivals = append(rivals, claimant)
		}
	}
	if len(rivals) == 0 {
		return false, nil
	}
	me, ok := s.claimant(mg)
	if !ok || !me.Same(object) {
		if o.object != nil {
			return true, nil
		}
		// A free handle goes to the older resource, unless status confirms a rival's baseline.
		me = ownerindex.Candidate{Object: object, UID: mg.GetUID(), Created: mg.GetCreationTimestamp()}
	}
	return ownerindex.Loses(me, rivals, s.memory.lastOwners.Of(object)), nil
}

// claimant returns the resource's claim to the object in its baseline, with the evidence from its status.
func (s handleScheme[M, O, D]) claimant(mg M) (ownerindex.Candidate, bool) {
	status := s.def.Status(mg)
	b, err := readBaseline(handleBaseline, mg, status)
	if err != nil || b == nil {
		return ownerindex.Candidate{}, false
	}
	return ownerindex.Candidate{
		Object:          ownerindex.Object{ID: b.ID, Endpoint: b.Endpoint},
		UID:             mg.GetUID(),
		Created:         mg.GetCreationTimestamp(),
		InStatus:        status.confirms(b),
		ObjectCreatedAt: status.CreationStamp,
	}, true
}

// hasSeen reports whether a resource has observed this very object before: its status matches its baseline,
// and has the object's creation time to the microsecond, which a user cannot guess.
func (s handleScheme[M, O, D]) hasSeen(mg M, id Identity) bool {
	c, ok := s.claimant(mg)
	return ok && c.InStatus && c.HasObserved(id.CreatedAt)
}
