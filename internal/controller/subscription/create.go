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

package subscription

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	obs "github.com/crossplane-contrib/provider-apiplatform/internal/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// Create a Subscription: record a recovered subscription, or send a create, or adopt the
// subscription that the create conflicts with.
func (e *external) Create(ctx context.Context, cr *v1alpha1.Subscription) (managed.ExternalCreation, error) {
	return managed.ExternalCreation{}, e.reportError(cr, e.create(ctx, cr, e.observation), true)
}

func (e *external) create(ctx context.Context, cr *v1alpha1.Subscription, o observation) error {
	if o.create.recovered != nil {
		return e.recordRecovered(cr, o, o.create.recovered)
	}
	t, fingerprint, err := e.beforePost(ctx, cr, o)
	if err != nil {
		// Nothing was sent, so no result can turn up later.
		e.closeAttempt(cr, o)
		return err
	}
	return e.post(ctx, cr, o, t, fingerprint)
}

// beforePost reserves the requested ID, reads the token, and confirms the create in status. It
// returns the token, and the fingerprint to remember should the create get a 409.
func (e *external) beforePost(ctx context.Context, cr *v1alpha1.Subscription, o observation) (t token, fingerprint string, err error) {
	if taken, err := e.idTaken(ctx, cr, o.attempt); err != nil {
		return t, "", err
	} else if taken || !e.reserveID(cr, o.attempt) {
		return t, "", e.conflict(cr, o.attempt)
	}
	if t, err = e.loadToken(ctx, cr, o.token); err != nil {
		return t, "", err
	}
	if t.problem != nil {
		return t, "", t.problem
	}
	if fingerprint, err = e.checkKnownConflict(ctx, cr, o, t); err != nil {
		return t, "", err
	}
	if err := e.reserveAndLock(cr, o); err != nil {
		return t, "", err
	}
	// Other resources keep away from the result of a confirmed create, so status confirms a create
	// only when nothing else can stop it.
	if err := persist.RecordCreateInStatus(ctx, e.Kube, cr, &cr.Status.CreateAttempt, e.now()); err != nil {
		return t, "", err
	}
	// That write took time, and the reservation has to outlast the create.
	return t, fingerprint, e.reserveAndLock(cr, o)
}

// reserveID reserves the requested ID until a create that is sent now has settled.
func (e *external) reserveID(cr *v1alpha1.Subscription, a *record.Attempt) bool {
	return e.reservations.ReserveUntil(cr.GetUID(), e.identifyID(a.RequestedID), e.now(), e.target.WriteDeadline(e.now()))
}

func (e *external) reserveAndLock(cr *v1alpha1.Subscription, o observation) error {
	if !e.reserveID(cr, o.attempt) {
		return e.conflict(cr, o.attempt)
	}
	if name := lockOf(o.attempt); !e.inPlace() && !e.locks.take(cr.GetUID(), name, o.create.lockFreeAt, e.target.WriteDeadline(e.now())) {
		return lockHeld(name)
	}
	return nil
}

// post sends the create, and records its outcome.
func (e *external) post(ctx context.Context, cr *v1alpha1.Subscription, o observation, t token, fingerprint string) error {
	d, sent := o.desired, e.now()
	s, err := e.Gateway.CreateSubscription(ctx, gateway.SubscriptionCreate{
		ExternalRefID:         o.attempt.RequestedID,
		APIID:                 d.APIID,
		SubscriptionToken:     t.value,
		ApplicationID:         d.ApplicationID,
		SubscriptionPlanID:    d.Plan.ID,
		BillingCustomerID:     d.BillingCustomerID,
		BillingSubscriptionID: d.BillingSubscriptionID,
		Status:                o.create.status,
	})
	switch {
	case gateway.IsConflict(err):
		e.memory.refusals.fingerprint = fingerprint
		return e.adopt(ctx, cr, o, t)
	case err != nil:
		if !gateway.MayHaveBeenApplied(err) {
			e.closeAttempt(cr, o)
		}
		if gateway.IsAPIMissing(err) && o.baseline != nil {
			e.Gateway.ReportParent(apiParent(d.APIID), obs.Lost)
		} else if gateway.IsAPIMissing(err) {
			e.Gateway.ReportParent(apiParent(d.APIID), obs.Absent)
		}
		return e.noteMissingAPI(d, err)
	case e.target.Unconfirmed(o.baseline, s.GatewayID):
		return e.rollBack(ctx, cr, o, s)
	}
	e.reservations.Reserve(cr.GetUID(), e.identify(s), e.now())
	if s.ID != o.attempt.RequestedID {
		e.reservations.Release(cr.GetUID(), e.identifyID(o.attempt.RequestedID))
	}
	// Before the lock is free, so that the next create's shared list includes this subscription.
	e.Gateway.CacheSubscription(e.Read, s)
	e.locks.release(cr.GetUID(), e.now())
	e.lag.Start(cr.GetUID(), e.now())
	e.memory.existence.noteCreate(s, sent)
	e.recordCreated(cr, o, s, d.fields(), v1alpha1.OriginCreated, &t)
	return nil
}

// rollBack deletes a recreated subscription whose response revealed another gateway. The resource
// keeps its baseline, or the original could never be revoked.
func (e *external) rollBack(ctx context.Context, cr *v1alpha1.Subscription, o observation, s *gateway.Subscription) error {
	if e.Policies.ShouldDelete() && e.Gateway.DeleteSubscription(ctx, s.ID) == nil {
		e.closeAttempt(cr, o)
	} else {
		// The create stays pending, to be recovered if a user accepts this gateway.
		e.Recorder.Event(cr, events.LeftAtUnexpectedGateway("subscription", s.ID, s.GatewayID))
	}
	return gatewayChanged(o.baseline, e.target.Endpoint, s.GatewayID)
}

// recordRecovered records the result of an earlier create, with the fields that this create
// requested. An edit since then counts as an edit of the subscription.
func (e *external) recordRecovered(cr *v1alpha1.Subscription, o observation, s *gateway.Subscription) error {
	a := o.attempt
	if e.target.Unconfirmed(o.baseline, s.GatewayID) {
		return e.refuseGateway(cr, o.inputs, s.GatewayID)
	}
	if !e.reservations.Reserve(cr.GetUID(), e.identify(s), e.now()) {
		return e.conflict(cr, a)
	}
	sent := desiredState{APIID: a.APIID, ApplicationID: a.ApplicationID, BillingCustomerID: a.BillingCustomerID, BillingSubscriptionID: a.BillingSubscriptionID}
	if o.baseline != nil {
		sent = sent.withBaseline(o.baseline)
	} else if a.RequestedID != string(cr.GetUID()) && (!a.Preset || value(cr.Spec.ForProvider.ExternalRefID) == a.RequestedID) {
		sent.ExternalRefID = a.RequestedID
	}
	e.recordCreated(cr, o, s, sent.fields(), v1alpha1.OriginCreated, nil)
	return nil
}

// recordCreated records the baseline of a created, recovered or adopted subscription, in the
// annotations that the runtime stores after Create. t is nil if the subscription's token is unknown.
func (e *external) recordCreated(cr *v1alpha1.Subscription, o observation, s *gateway.Subscription, fields map[string]string, origin v1alpha1.Origin, t *token) {
	b := record.Baseline{Fields: fields, PlanChoice: o.desired.Plan.Choice}
	rotation := cr.GetAnnotations()[v1alpha1.AnnotationRotateToken]
	if o.rotationOpen && o.baseline == nil {
		// tokenForCreate has handled the request, unless it had to keep the token.
		rotation = cr.Status.AtProvider.HandledRotation
	}
	orphaned := e.Gateway.TakeOrphaned(e.subscriber())
	if was := o.baseline; was != nil {
		if !orphaned {
			// Otherwise the deletion counts against the RestApi, or was the provider's own.
			e.contests.Recreated(cr.GetUID(), e.now())
		}
		e.Recorder.Event(cr, events.Recreated(describeRecreated(was.ID, s.ID)))
		b.LateInitialized, b.RecreateSent, b.FormerIDs = was.LateInitialized, true, was.FormerIDs
		if was.ID != s.ID && replaceable(cr) {
			b.FormerIDs = withFormerID(was.FormerIDs, was.ID, meta.GetExternalName(cr))
		}
		if t == nil || o.create.keepToken {
			// The subscription may lack the token that a rotation requested.
			rotation = cr.Status.AtProvider.HandledRotation
		}
	}
	if imported(&b) {
		// A recreated import stays an import, whose status the spec may leave open.
		origin = v1alpha1.OriginImported
	}
	setBaseline(cr, e.withLocation(b, s), v1alpha1.AnnotationCreateAttempt)

	// Status gets enough to rebuild the baseline, should that be removed before the first read.
	cr.Status.AtProvider = v1alpha1.SubscriptionObservation{
		ID: s.ID, Endpoint: e.target.Endpoint, Origin: origin, HandledRotation: rotation,
		APIID: fields[fieldAPIID], ApplicationID: fields[fieldApplicationID],
		BillingCustomerID: fields[fieldBillingCustomerID], BillingSubscriptionID: fields[fieldBillingSubscriptionID],
	}
	if v := cr.Status.CreateAttempt; v != nil {
		// Narrow status.createAttempt to this ID. It then confirms the baseline until
		// status.atProvider does, and keeps no other subscription from being adopted.
		v.ID, v.APIID, v.ApplicationID, v.Record = s.ID, "", "", ""
	}
	e.memory.forgetSubscription()
	switch {
	case t != nil:
		setCreateToken(cr, t.version)
		e.memory.tokens.applied = e.mac(t.value)
	case origin == v1alpha1.OriginAdopted || !e.legacy():
		// The token is unknown until an update sets it. A legacy gateway has no such update, but
		// there a new token waits until earlier creates have settled, so the annotation is right.
		meta.RemoveAnnotations(cr, v1alpha1.AnnotationTokenMemory)
	}
}

func describeRecreated(oldID, newID string) string {
	if oldID == newID {
		return fmt.Sprintf("subscription %q", oldID)
	}
	return fmt.Sprintf("subscription %q (now %q)", oldID, newID)
}

// closeAttempt records that a create made nothing, and frees its reservations. A create that was
// sent before without a response stays pending until it has settled.
func (e *external) closeAttempt(cr *v1alpha1.Subscription, o observation) {
	if !o.create.earlierInFlight {
		e.release(cr.GetUID())
		record.Refuse(cr, &cr.Status.CreateAttempt)
	}
}
