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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

const (
	// olderPatience applies when the pending creates of two resources may both have made an object. It is
	// how long the younger resource waits for the older resource to claim the object. It counts from the
	// deadline of the younger resource's create, or from the start of this process if that is later.
	olderPatience = 10 * time.Minute
	// olderPoll is how often a deleted resource checks whether the older resource has claimed the object.
	olderPoll = 10 * time.Second
)

// findRival reports whether another resource has the better claim to the observed object. It
// adds the predecessor, if there is one, to the observation.
func (s nameScheme[M, O, D]) findRival(ctx context.Context, mg M, o observation[M, O]) (_ observation[M, O], rival bool, err error) {
	if o.object == nil {
		return o, false, nil
	}
	owners, err := s.list(ctx, indexOwns, o.identity.ID)
	if err != nil {
		return o, false, err
	}
	if o.predecessor, o.inherits, err = s.predecessor(ctx, mg, o, owners); err != nil {
		return o, false, err
	}
	if s.hasPassedOn(mg, o, owners) || s.ownedByRival(mg, o, owners) {
		return o, true, nil
	}
	if me, ok := s.claimant(mg, o.identity); ok && o.foundBy == byID && (me.ConfirmedByStatus() || me.HasObserved(o.identity.CreatedAt)) {
		return o, false, nil
	}
	rival, err = s.createdByRival(ctx, mg, o)
	return o, rival, err
}

// ownedByRival reports whether a resource other than the predecessor owns or has reserved the object.
func (s nameScheme[M, O, D]) ownedByRival(mg M, o observation[M, O], owners []M) bool {
	object, created := objectReservation(o.identity, o.gateway), o.identity.CreatedAt
	if s.memory.reservations.Reserved(object, mg.GetUID(), s.Now()) {
		return true
	}
	me, hasBaseline := s.claimant(mg, o.identity)
	// If this resource's pending create may have made the object, a rival's baseline annotation alone is
	// not enough. The rival's status, or this process's memory, has to confirm it.
	mayBeMine := !(hasBaseline && me.ID == object.ID) && s.mayHaveCreatedHere(mg, o)

	var rivals []ownerindex.Candidate
	for _, owner := range owners {
		c, ok := s.claimant(owner, o.identity)
		if !ok || c.UID == mg.GetUID() || o.inherits && c.UID == o.predecessor.GetUID() || !c.Same(object) {
			continue
		}
		confirmed := c.ConfirmedByStatus() || s.memory.lastOwners.Of(c.Object) == c.UID
		if !mayBeMine || confirmed && (c.Endpoint == object.Endpoint || c.HasObserved(created)) {
			rivals = append(rivals, c)
		}
	}
	if len(rivals) == 0 {
		return false
	}
	if !hasBaseline || !me.Same(object) && !me.HasObserved(created) {
		return true // A baseline from another gateway gives no claim here.
	}
	return ownerindex.LosesAt(o.gateway.Endpoint, created, me, rivals, s.memory.lastOwners.Of)
}

// createdByRival reports whether another resource is about to create an object of this name, or may have created
// the observed object. If this resource's pending create may have made the object too, the rival wins if the
// gateway acknowledged the rival's create. If both creates are pending, the older resource goes first.
func (s nameScheme[M, O, D]) createdByRival(ctx context.Context, mg M, o observation[M, O]) (bool, error) {
	if s.memory.reservations.Reserved(nameReservation(o.identity.Name, o.gateway), mg.GetUID(), s.Now()) {
		return true, nil
	}
	creators, err := s.list(ctx, indexCreates, o.identity.Name)
	if err != nil {
		return false, err
	}
	me, _ := s.claimant(mg, o.identity)
	recordedHere := me.ID == o.identity.ID && me.Endpoint == o.gateway.Endpoint
	waits := false
	for _, rival := range creators {
		theirs := *s.def.Status(rival).CreateAttempt
		switch {
		case rival.GetUID() == mg.GetUID(), !s.mayHaveCreated(rival, o.identity):
		case recordedHere && theirs.Endpoint != o.gateway.Endpoint && record.Stale(theirs, s.Now()):
		case !s.mayHaveCreatedHere(mg, o) || record.ReadConfirmedAttempt(rival, theirs) == nil:
			return true, nil
		default:
			waits = waits || s.goesFirst(rival, mg)
		}
	}
	if waits && meta.WasDeleted(mg) {
		// Keep the finalizer. If the older resource does not claim the object, this resource has to delete it.
		return false, scheduling.RetryAfter(errors.Errorf("waiting for an older %s, whose unconfirmed create may have made this %s", s.def.GroupVersionKind.Kind, s.def.Noun), olderPoll)
	}
	return waits, nil
}

// goesFirst reports whether the rival gets the first chance to claim the object: it is older than mg, and
// its create could still take effect when mg's create was sent. olderPatience limits the wait, however
// often the rival retries, because the rival may be unable to read the gateway.
func (s nameScheme[M, O, D]) goesFirst(rival, mg M) bool {
	if !ownerindex.Older(rival, mg) || meta.IsPaused(rival) || s.Target.WriteDeadline(s.sentAt(rival)).Before(s.sentAt(mg)) {
		return false
	}
	return s.Now().Before(s.Target.WriteDeadline(s.sentAt(mg)).Add(olderPatience)) || s.Now().Before(s.memory.started.Add(olderPatience))
}

func (s nameScheme[M, O, D]) sentAt(mg M) time.Time {
	if a := *s.def.Status(mg).CreateAttempt; a != nil && a.Time != nil {
		return a.Time.Time
	}
	return time.Time{}
}

// claimant returns the resource's claim to the object in its baseline, with the evidence from its status.
func (s nameScheme[M, O, D]) claimant(mg M, id Identity) (ownerindex.Candidate, bool) {
	status := s.def.Status(mg)
	b, err := readBaseline(nameBaseline, mg, status)
	if err != nil || b == nil {
		return ownerindex.Candidate{}, false
	}
	created := *status.CreateAttempt
	c := ownerindex.Candidate{
		// Names are unique across a gateway, so the gateway's ID is the whole scope.
		Object:          ownerindex.Object{ID: b.ID, Endpoint: b.Endpoint, GatewayID: b.GatewayID, Scope: b.GatewayID},
		UID:             mg.GetUID(),
		Created:         mg.GetCreationTimestamp(),
		InStatus:        status.confirms(b),
		PendingInStatus: matches(created, id) && created.Endpoint == b.Endpoint,
		Refused:         *status.RefusedID == b.ID,
	}
	if status.ID == b.ID {
		c.ObjectCreatedAt = status.CreationStamp
	}
	return c, true
}

// matches reports whether a create in status asked for an object's name, and was sent at about the object's
// creation time.
func matches(a *v1alpha1.CreateAttempt, id Identity) bool {
	return a != nil && a.ID == id.Name && record.CreatedNear(a, id.CreatedAt)
}

// mayHaveCreated reports whether the create in a resource's status.createAttempt may have made an object.
// That create must either be pending, or have put the object's ID into the baseline.
func (s nameScheme[M, O, D]) mayHaveCreated(mg M, id Identity) bool {
	status := s.def.Status(mg)
	if !matches(*status.CreateAttempt, id) {
		return false
	}
	b, err := readBaseline(nameBaseline, mg, status)
	return record.ReadConfirmedAttempt(mg, *status.CreateAttempt) != nil || err == nil && b != nil && b.ID == id.ID
}

func (s nameScheme[M, O, D]) mayHaveCreatedHere(mg M, o observation[M, O]) bool {
	return s.mayHaveCreated(mg, o.identity) && (*s.def.Status(mg).CreateAttempt).Endpoint == o.gateway.Endpoint
}
