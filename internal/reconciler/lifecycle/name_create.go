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
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// adoptsInObserve is true only if neither Create nor Update may run. Create is preferred even if it sends
// no update, because it reserves the object against other resources.
func (s nameScheme[M, O, D]) adoptsInObserve() bool {
	return !s.Policies.ShouldUpdate() && !s.Policies.ShouldCreate()
}

func (s nameScheme[M, O, D]) beginCreate(mg M, o observation[M, O]) record.Attempt {
	next := record.Attempt{RequestedID: o.key, AbsentBefore: o.action == create, Endpoint: o.gateway.Endpoint}
	if o.action == adopt {
		return nextAttempt(nil, next) // No earlier create made this object.
	}
	return nextAttempt(record.ReadConfirmedAttempt(mg, *s.def.Status(mg).CreateAttempt), next)
}

// keepsAttempt keeps the record of any earlier pending create, even one that can no longer take
// effect. Without an owner annotation, that record is the only way to find the object again.
func (nameScheme[M, O, D]) keepsAttempt(o observation[M, O], _ bool) bool {
	return pendingAt(o.attempt, o.gateway.Endpoint)
}

// noteConflict marks the create as refused, unless an earlier create needs the record. A pending attempt
// would make the existing object look like this resource's own. It returns false, because no earlier create
// can take effect while another object has the name.
func (s nameScheme[M, O, D]) noteConflict(mg M, o observation[M, O], earlierCreate bool) bool {
	if !s.keepsAttempt(o, earlierCreate) {
		s.closeAttempt(mg)
	}
	return false
}

func (nameScheme[M, O, D]) conflictProblem(o observation[M, O]) *rules.Problem { return o.problem() }

func (s nameScheme[M, O, D]) reserveName(mg M, o observation[M, O]) error {
	if !s.memory.reservations.ReserveUntil(mg.GetUID(), nameReservation(o.key, o.gateway), s.Now(), o.gateway.WriteDeadline(s.Now())) {
		return &rules.Problem{Reason: v1alpha1.ReasonConflict, Message: s.words().nameTaken(o.key)}
	}
	return nil
}

func (s nameScheme[M, O, D]) reserveObject(mg M, o observation[M, O]) error {
	if !s.memory.reservations.Reserve(mg.GetUID(), objectReservation(o.identity, o.gateway), s.Now()) {
		s.release(mg, o)
		return &rules.Problem{Reason: v1alpha1.ReasonConflict, Message: s.words().nameTaken(o.key)}
	}
	return nil
}

func (s nameScheme[M, O, D]) release(mg M, o observation[M, O]) {
	s.memory.reservations.Release(mg.GetUID(), nameReservation(o.key, o.gateway))
	if o.object != nil {
		s.memory.reservations.Release(mg.GetUID(), objectReservation(Identity{ID: o.identity.ID}, o.gateway))
	}
}

func objectReservation(id Identity, at gatewayidentity.Target) ownerindex.Object {
	return ownerindex.Object{ID: id.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID, Scope: at.GatewayID, CreatedAt: id.CreatedAt}
}

// nameReservation returns the reservation for an object that is about to be created, and so has a name but
// no ID yet.
func nameReservation(name string, at gatewayidentity.Target) ownerindex.Object {
	return objectReservation(Identity{ID: "name/" + name}, at)
}
