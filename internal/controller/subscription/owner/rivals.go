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

package owner

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/records"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/ownership"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// TakenByOther reports whether another resource owns or has reserved a subscription.
func (j *Judge) TakenByOther(ctx context.Context, cr *v1alpha1.Subscription, in spec.Inputs, s *gateway.Subscription) (bool, error) {
	owned, err := j.OwnedByOther(ctx, cr, in, s)
	return owned || j.reservedByOther(cr, s), err
}

// OwnedByOther reports whether another resource records a subscription or may have created it.
func (j *Judge) OwnedByOther(ctx context.Context, cr *v1alpha1.Subscription, in spec.Inputs, s *gateway.Subscription) (bool, error) {
	rivals, err := j.rivals(ctx, cr, j.identify(s))
	if err != nil || len(rivals) > 0 {
		return len(rivals) > 0, err
	}
	return j.createdForOther(ctx, cr, in, s)
}

// IDTaken reports whether the ID that a create requests belongs to another resource.
func (j *Judge) IDTaken(ctx context.Context, cr *v1alpha1.Subscription, a *record.Attempt) (bool, error) {
	h := j.identifyID(a.RequestedID)
	rivals, err := j.rivals(ctx, cr, h)
	if err != nil {
		return false, err
	}
	// An ID that does not exist yet goes to the resource that ranks first.
	if len(rivals) > 0 && (!a.AbsentBefore || ownership.Loses(j.asOwner(cr, h), rivals, j.registry.lastOwners.Of(h))) {
		return true, nil
	}
	return j.isOthersUID(ctx, cr, h.ID)
}

// LosesImport reports whether a subscription has another owner. If this resource observes the
// subscription already, that owner has to outrank it.
func (j *Judge) LosesImport(ctx context.Context, cr *v1alpha1.Subscription, in spec.Inputs, s *gateway.Subscription) (bool, error) {
	h := j.identify(s)
	if !statusNames(cr, h) {
		return j.OwnedByOther(ctx, cr, in, s)
	}
	rivals, err := j.rivals(ctx, cr, h)
	return err == nil && ownership.LosesAt(h.Endpoint, s.CreatedAt, j.asOwner(cr, h), rivals, j.registry.lastOwners.Of), err
}

// LosesRecorded reports whether a rival outranks this resource by the records alone. A resource
// that knows the subscription's creation time from an alias does not lose that way.
func (j *Judge) LosesRecorded(ctx context.Context, cr *v1alpha1.Subscription, b *record.Baseline) (bool, error) {
	h := identifyBaseline(b)
	self := j.asOwner(cr, h)
	rivals, err := j.rivals(ctx, cr, h)
	if err != nil || !ownership.Loses(self, rivals, j.registry.lastOwners.Of(h)) {
		return false, err
	}
	if self.InStatus || self.ObjectCreatedAt == nil {
		return true, nil
	}
	live, err := j.Gateway.GetSubscription(ctx, h.ID)
	if gateway.IsAbsent(err) {
		return true, nil
	}
	return err == nil && !self.HasObserved(live.CreatedAt), err
}

// LosesFound reports whether a rival at any endpoint outranks this resource for a subscription that
// was read.
func (j *Judge) LosesFound(ctx context.Context, cr *v1alpha1.Subscription, in spec.Inputs, live *gateway.Subscription) (bool, error) {
	recorded, found := identifyBaseline(in.Baseline), j.identify(live)
	rivals, err := j.rivals(ctx, cr, found)
	if err != nil {
		return false, err
	}
	recorded.CreatedAt = found.CreatedAt
	self := j.asOwner(cr, recorded)
	knownOwner := recorded.Endpoint == found.Endpoint && (self.InStatus || j.registry.lastOwners.Of(recorded) == cr.GetUID())
	if !knownOwner && !self.HasObserved(live.CreatedAt) {
		// Any user can write a baseline for a subscription that another resource is about to create
		// or recover.
		if j.reservedByOther(cr, live) {
			return true, nil
		}
		if theirs, err := j.createdForOther(ctx, cr, in, live); err != nil || theirs {
			return theirs, err
		}
	}
	return ownership.LosesAt(found.Endpoint, live.CreatedAt, self, rivals, j.registry.lastOwners.Of), nil
}

// lostToOthers returns the IDs that this resource's pending create cannot recover, as a rival ranks
// first or has reserved them. An annotation alone does not count against a confirmed create.
func (j *Judge) lostToOthers(ctx context.Context, cr *v1alpha1.Subscription, listed []gateway.Subscription) (sets.Set[string], error) {
	a, lost := records.ConfirmedCreate(cr), sets.New[string]()
	for _, s := range listed {
		h := j.identify(&s)
		rivals, err := j.rivals(ctx, cr, h)
		if err != nil {
			return nil, err
		}
		self, lastOwner := j.asOwner(cr, h), j.registry.lastOwners.Of(h)
		if a != nil && a.Endpoint == h.Endpoint && record.CreatedNear(cr.Status.CreateAttempt, h.CreatedAt) {
			// A subscription created after this create had settled is another resource's.
			self.PendingInStatus = !j.Target.WriteDeadline(records.SentAt(cr)).Before(h.CreatedAt)
			rivals = slices.DeleteFunc(rivals, func(o ownership.Candidate) bool { return !o.ConfirmedByStatus() && lastOwner != o.UID })
		}
		if j.reservedByOther(cr, &s) || ownership.Loses(self, rivals, lastOwner) || slices.ContainsFunc(rivals, func(o ownership.Candidate) bool { return o.HasObserved(h.CreatedAt) }) {
			lost.Insert(h.ID)
		}
	}
	return lost, nil
}

// rivals returns the other resources whose records name a subscription. Another endpoint may be a
// gateway that reports whatever its operator likes. So a record from there, unless it has the exact
// creation time, does not count against a resource with evidence in status, and an owner's status
// from there does not count against a create that is pending here.
func (j *Judge) rivals(ctx context.Context, cr *v1alpha1.Subscription, h ownership.Object) ([]ownership.Candidate, error) {
	others, err := j.others(ctx, cr, IndexID, h.ID)
	if err != nil {
		return nil, err
	}
	self, a := j.asOwner(cr, h), records.ConfirmedCreate(cr)
	pending := a != nil && a.Endpoint == h.Endpoint
	mayBeResult := pending && (h.CreatedAt.IsZero() || record.CreatedNear(cr.Status.CreateAttempt, h.CreatedAt) && (a.RequestedID == h.ID && a.AbsentBefore || a.Known != nil))
	proven := self.ConfirmedByStatus() || mayBeResult || self.HasObserved(h.CreatedAt)
	var rivals []ownership.Candidate
	for i := range others {
		theirs := identifyOwned(&others[i])
		if records.SecondID(&others[i]) == h.ID {
			theirs.ID = h.ID
		}
		theirs.CreatedAt = h.CreatedAt
		o := j.asOwner(&others[i], theirs)
		if h.CreatedAt.IsZero() || onAnotherAPI(theirs.Scope, h.Scope) {
			// Only a read can show that the rival's create made this subscription.
			o.PendingInStatus = false
		}
		if o.Same(h) && (o.Endpoint == h.Endpoint || o.HasObserved(h.CreatedAt) || !proven && !(pending && o.ConfirmedByStatus())) {
			rivals = append(rivals, o)
		}
	}
	return rivals, nil
}

// isOthersUID reports whether an ID is another resource's UID, and so that resource's default ID.
func (j *Judge) isOthersUID(ctx context.Context, cr *v1alpha1.Subscription, id string) (bool, error) {
	others, err := j.others(ctx, cr, IndexID, id)
	return slices.ContainsFunc(others, func(o v1alpha1.Subscription) bool { return string(o.GetUID()) == id }), err
}

// asOwner returns a resource as a candidate owner of a subscription, with the evidence in its status.
func (j *Judge) asOwner(cr *v1alpha1.Subscription, h ownership.Object) ownership.Candidate {
	o := ownership.Candidate{
		Object:          h,
		UID:             cr.GetUID(),
		Created:         cr.GetCreationTimestamp(),
		InStatus:        statusNames(cr, h),
		PendingInStatus: createConfirmsBaseline(cr, h, j.Now()),
		Refused:         cr.Status.RefusedID == h.ID,
	}
	if at := cr.Status.AtProvider; at.ID == h.ID {
		o.ObjectCreatedAt = at.CreationStamp
	} else if r := cr.Status.Replacement; r != nil && r.SecondID == h.ID {
		o.ObjectCreatedAt = r.SecondCreationStamp
	}
	return o
}

// statusNames reports whether status has the ID and the endpoint. An ID alone may come from another
// gateway.
func statusNames(cr *v1alpha1.Subscription, h ownership.Object) bool {
	at, r := cr.Status.AtProvider, cr.Status.Replacement
	return at.ID != "" && (at.ID == h.ID || r != nil && r.SecondID == h.ID) && at.Endpoint == h.Endpoint
}

// createConfirmsBaseline reports whether status has an acknowledged create at that endpoint, which
// may have made the subscription in a baseline that was only just recorded.
func createConfirmsBaseline(cr *v1alpha1.Subscription, h ownership.Object, now time.Time) bool {
	v, created := cr.Status.CreateAttempt, h.CreatedAt
	b, _ := records.LoadBaseline(cr)
	if created.IsZero() {
		// The subscription was not read, and may be about to be created.
		created = now
	}
	if b == nil || b.ID != h.ID || v == nil || v.Endpoint != h.Endpoint || !record.CreatedNear(v, created) || records.ConfirmedCreate(cr) != nil {
		return false
	}
	// The gateway may have chosen the ID.
	return v.ID == h.ID || !h.CreatedAt.IsZero() && v.APIID != "" && b.Fields[spec.FieldAPIID] == v.APIID && b.Fields[spec.FieldApplicationID] == v.ApplicationID
}

// ConfirmedByStatus reports whether more than an annotation speaks for a baseline.
func (j *Judge) ConfirmedByStatus(cr *v1alpha1.Subscription, b *record.Baseline) bool {
	return j.asOwner(cr, identifyBaseline(b)).ConfirmedByStatus()
}

// onAnotherAPI compares the internal ID of a recorded API, if any, with that of an observed API.
func onAnotherAPI(recorded, observed string) bool { return recorded != "" && recorded != observed }
