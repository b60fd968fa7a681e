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

// Package ownerindex decides which managed resource owns a gateway object.
//
// Each managed resource records the object that it owns in its annotations, which the cache
// indexes. From just before a create or an adoption until the cache shows that record, an
// in-memory reservation stands in for it.
package ownerindex

import (
	"cmp"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
)

// An Object identifies an object at a gateway.
type Object struct {
	// ID of the object.
	ID string

	// Endpoint is the normalised endpoint through which the object was observed.
	Endpoint string

	// GatewayID is the ID that the gateway reports, and Scope is the object's parent, such as its
	// API. If both match, two endpoints probably lead to one gateway. This is no proof, because a
	// gateway can report any ID.
	GatewayID, Scope string

	// CreatedAt is the object's creation time at the gateway, or zero if it was not observed yet.
	CreatedAt time.Time
}

// Same reports whether h and o are the same object: the same ID at the same gateway.
func (h Object) Same(o Object) bool {
	if h.ID != o.ID {
		return false
	}
	if h.Endpoint == o.Endpoint {
		return true
	}
	return h.GatewayID != "" && h.GatewayID == o.GatewayID && h.Scope != "" && h.Scope == o.Scope
}

// A Candidate is a managed resource whose records say that it owns an object, with the evidence for
// that.
type Candidate struct {
	Object

	// UID of the managed resource.
	UID types.UID

	// Created is when the managed resource was created.
	Created metav1.Time

	// InStatus is true if the resource's status names the object. Users can write annotations,
	// but not status.
	InStatus bool

	// PendingInStatus is true if the status has a pending create that may have made the object.
	PendingInStatus bool

	// Refused is true if the status says that the resource was refused the object, whatever its
	// annotations say.
	Refused bool

	// ObjectCreatedAt is the object's creation time according to the status, to the microsecond, at
	// whichever endpoint it was observed.
	ObjectCreatedAt *metav1.MicroTime
}

// ConfirmedByStatus reports whether status supports the ownership, and not only annotations.
func (h Candidate) ConfirmedByStatus() bool { return h.InStatus || h.PendingInStatus }

// HasObserved reports whether the resource has observed the object with this creation time. Only a
// read of the object reveals that time to the microsecond, so a match holds whatever the
// gateway's ID and endpoint. The time may be from the response to the create, which the database
// then rounded up.
func (h Candidate) HasObserved(created time.Time) bool {
	if h.ObjectCreatedAt == nil {
		return false
	}
	rounding := created.Truncate(time.Microsecond).Sub(h.ObjectCreatedAt.Time)
	return rounding == 0 || rounding == time.Microsecond
}

// Loses reports whether one of the others outranks self as the owner of an object. Only rivals at
// the same endpoint count, because whoever runs another endpoint can fake its responses. The
// order of precedence is:
//
//  1. The last known owner.
//  2. A resource whose status names the object.
//  3. A resource whose pending create may have made the object.
//  4. A resource that was not refused the object.
//  5. The older resource, then the lower UID.
func Loses(self Candidate, others []Candidate, lastOwner types.UID) bool {
	return slices.ContainsFunc(others, func(o Candidate) bool {
		return o.Endpoint == self.Endpoint && isRival(o, self) && cmp.Or(
			trueFirst(o.UID == lastOwner, self.UID == lastOwner),
			trueFirst(o.InStatus, self.InStatus),
			trueFirst(o.PendingInStatus, self.PendingInStatus),
			trueFirst(!o.Refused, !self.Refused),
			byAge(o, self),
		) < 0
	})
}

// LosesAt reports whether one of the others outranks self as the owner of the object found at an
// endpoint with the given creation time. Other endpoints may lead to the same gateway, but a
// gateway can report any ID, so the order of precedence is:
//
//  1. A resource that has observed this creation time, or the last known owner at this
//     endpoint if its status has no creation time.
//  2. A resource whose status names the object at this endpoint.
//  3. A resource with a pending create at this endpoint.
//  4. A resource with a pending create at another endpoint.
//  5. A resource with only annotations.
//  6. A resource that was refused the object, or whose status names it at another endpoint.
//
// Ties go to a last known owner, then to the older resource, so that all endpoints agree.
func LosesAt(endpoint string, created time.Time, self Candidate, others []Candidate, lastOwner func(Object) types.UID) bool {
	isLastOwner := func(h Candidate) bool { return lastOwner(h.Object) == h.UID }
	rank := func(h Candidate) int {
		here := h.Endpoint == endpoint
		switch {
		case h.HasObserved(created), here && isLastOwner(h) && h.ObjectCreatedAt == nil:
			return 5
		case here && h.InStatus:
			return 4
		case here && h.PendingInStatus:
			return 3
		case h.PendingInStatus:
			return 2
		case h.InStatus, h.Refused:
			return 0
		}
		return 1
	}
	return slices.ContainsFunc(others, func(o Candidate) bool {
		return isRival(o, self) && cmp.Or(
			cmp.Compare(rank(self), rank(o)),
			trueFirst(isLastOwner(o), isLastOwner(self)),
			byAge(o, self),
		) < 0
	})
}

// isRival reports whether o competes with self. If the ID is self's UID, it ignores rivals whose
// status does not confirm them.
func isRival(o, self Candidate) bool { return self.ID != string(self.UID) || o.ConfirmedByStatus() }

// byAge orders by creation time, then by UID.
func byAge(a, b Candidate) int {
	return cmp.Or(a.Created.Compare(b.Created.Time), cmp.Compare(a.UID, b.UID))
}

// Older reports whether a was created before b. Within the same second, the lower UID counts as
// older.
func Older(a, b metav1.Object) bool {
	of := func(o metav1.Object) Candidate { return Candidate{UID: o.GetUID(), Created: o.GetCreationTimestamp()} }
	return byAge(of(a), of(b)) < 0
}

// trueFirst orders true before false.
func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	default:
		return 1
	}
}

// Reservations reserves the objects that are being created or adopted. A reservation applies at its own
// endpoint. At another endpoint it applies only if both resources observed the same creation
// time, because a gateway ID alone can be faked.
type Reservations struct {
	mu sync.Mutex
	// byID has the reservations of each object ID. byUID has the IDs that each managed resource
	// reserved, including expired reservations.
	byID  map[string][]reservation
	byUID map[types.UID]sets.Set[string]
}

type reservation struct {
	Object

	uid types.UID
	// until is when the reservation expires.
	until time.Time
}

// covers reports whether the reservation is for the given object. It allows a microsecond of
// difference, because the time in a create's response is not yet rounded as in later reads.
func (r reservation) covers(h Object) bool {
	sameCreation := !r.CreatedAt.IsZero() && !h.CreatedAt.IsZero() && r.CreatedAt.Sub(h.CreatedAt).Abs() <= time.Microsecond
	return r.Same(h) && (r.Endpoint == h.Endpoint || sameCreation)
}

func (r reservation) expired(now time.Time) bool { return now.After(r.until) }

// reservationTTL is the default lifetime of a reservation. By then the cache shows the record, or
// storing the record has failed.
const reservationTTL = 5 * time.Minute

// Reserve reserves an object for a managed resource that is about to record it. It returns false
// if another resource has reserved the object. A resource can renew its own reservation.
func (r *Reservations) Reserve(uid types.UID, h Object, now time.Time) bool {
	return r.ReserveUntil(uid, h, now, now.Add(reservationTTL))
}

// ReserveUntil is Reserve with an expiry, such as the time after which a pending create can no
// longer take effect. The expiry matters because the create's outcome may never be checked.
func (r *Reservations) ReserveUntil(uid types.UID, h Object, now, until time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.byID == nil {
		r.byID, r.byUID = map[string][]reservation{}, map[types.UID]sets.Set[string]{}
	}
	r.byID[h.ID] = slices.DeleteFunc(r.byID[h.ID], func(o reservation) bool { return o.expired(now) })
	for i, o := range r.byID[h.ID] {
		if o.covers(h) {
			if o.uid == uid {
				// The caller may know more about the object now, such as its creation time.
				r.byID[h.ID][i] = reservation{Object: h, uid: uid, until: until}
			}
			return o.uid == uid
		}
	}
	r.byID[h.ID] = append(r.byID[h.ID], reservation{Object: h, uid: uid, until: until})
	if r.byUID[uid] == nil {
		r.byUID[uid] = sets.New[string]()
	}
	r.byUID[uid].Insert(h.ID)
	return true
}

// Reserved reports whether a managed resource other than except has reserved an object.
func (r *Reservations) Reserved(h Object, except types.UID, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.ContainsFunc(r.byID[h.ID], func(o reservation) bool { return o.uid != except && o.covers(h) && !o.expired(now) })
}

// Release ends a reservation, because the create failed or the cache shows the record.
func (r *Reservations) Release(uid types.UID, h Object) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.release(uid, h.ID, func(o reservation) bool { return o.covers(h) })
}

// ReleaseAll ends all reservations of a managed resource that is gone.
func (r *Reservations) ReleaseAll(uid types.UID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id := range r.byUID[uid] {
		r.release(uid, id, func(reservation) bool { return true })
	}
}

// release ends the resource's reservations of an ID that del selects. The caller must hold r.mu.
func (r *Reservations) release(uid types.UID, id string, del func(reservation) bool) {
	left := slices.DeleteFunc(r.byID[id], func(o reservation) bool { return o.uid == uid && del(o) })
	if len(left) > 0 {
		r.byID[id] = left
	} else {
		delete(r.byID, id)
	}
	if slices.ContainsFunc(left, func(o reservation) bool { return o.uid == uid }) {
		return
	}
	if r.byUID[uid].Delete(id); len(r.byUID[uid]) == 0 {
		delete(r.byUID, uid)
	}
}
