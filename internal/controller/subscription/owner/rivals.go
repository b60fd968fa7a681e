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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// rivals returns the other resources whose records name a subscription. A gateway at another endpoint can report any
// ID, so a record from there counts only if it has the exact creation time, or this resource has no evidence in status.
// Without that time, an owner's status from there also does not count against a create that is pending here.
func (j *Judge) rivals(ctx context.Context, h ownerindex.Object) ([]ownerindex.Candidate, error) {
	others, err := j.others(ctx, IndexID, h.ID)
	if err != nil {
		return nil, err
	}
	self, a := j.asOwner(j.CR, h), kubestore.ConfirmedCreate(j.CR)
	pending := a != nil && a.Endpoint == h.Endpoint
	mayBeResult := pending && (h.CreatedAt.IsZero() || record.CreatedNear(j.CR.Status.CreateAttempt, h.CreatedAt) && (a.RequestedID == h.ID && a.AbsentBefore || a.Known != nil))
	proven := self.ConfirmedByStatus() || mayBeResult || self.HasObserved(h.CreatedAt)
	var rivals []ownerindex.Candidate
	for i := range others {
		if successor.HasTaken(j.CR, &others[i]) {
			continue
		}
		theirs := identifyOwned(&others[i])
		if kubestore.SecondID(&others[i]) == h.ID {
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
func (j *Judge) isOthersUID(ctx context.Context, id string) (bool, error) {
	others, err := j.others(ctx, IndexID, id)
	return slices.ContainsFunc(others, func(o v1alpha1.Subscription) bool { return string(o.GetUID()) == id && !successor.HasTaken(j.CR, &o) }), err
}

// asOwner returns a resource as a candidate owner of a subscription, with the evidence in its status.
func (j *Judge) asOwner(cr *v1alpha1.Subscription, h ownerindex.Object) ownerindex.Candidate {
	o := ownerindex.Candidate{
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
func statusNames(cr *v1alpha1.Subscription, h ownerindex.Object) bool {
	at, r := cr.Status.AtProvider, cr.Status.Replacement
	return at.ID != "" && (at.ID == h.ID || r != nil && r.SecondID == h.ID) && at.Endpoint == h.Endpoint
}

// createConfirmsBaseline reports whether status.createAttempt confirms a new baseline that status.atProvider does not
// show yet: it has an acknowledged create, at the same endpoint, that may have made the subscription.
func createConfirmsBaseline(cr *v1alpha1.Subscription, h ownerindex.Object, now time.Time) bool {
	v, created := cr.Status.CreateAttempt, h.CreatedAt
	b, _ := kubestore.LoadBaseline(cr)
	if created.IsZero() {
		// The subscription was not read, and may be about to be created.
		created = now
	}
	if b == nil || b.ID != h.ID || v == nil || v.Endpoint != h.Endpoint || !record.CreatedNear(v, created) || kubestore.ConfirmedCreate(cr) != nil {
		return false
	}
	// The gateway may have chosen the ID.
	return v.ID == h.ID || !h.CreatedAt.IsZero() && v.APIID != "" && b.Fields[spec.FieldAPIID] == v.APIID && b.Fields[spec.FieldApplicationID] == v.ApplicationID
}

// ConfirmedByStatus reports whether status confirms a baseline. Any user can write the annotation alone.
func (j *Judge) ConfirmedByStatus(b *record.Baseline) bool {
	return j.asOwner(j.CR, identifyBaseline(b)).ConfirmedByStatus()
}

// onAnotherAPI compares the internal ID of a recorded API, if any, with that of an observed API.
func onAnotherAPI(recorded, observed string) bool { return recorded != "" && recorded != observed }
