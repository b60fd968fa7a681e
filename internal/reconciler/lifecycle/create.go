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
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// prepareCreate records the coming create in the create-attempt annotation. Crossplane stores the
// annotations before it calls Create.
func (e *external[M, O, D]) prepareCreate(ctx context.Context, mg M, o observation[M, O]) (step[M, O, D], error) {
	if !e.Policies.ShouldCreate() {
		e.reportMissing(mg, e.words().notCreatable(o.key))
		return step[M, O, D]{}, nil
	}
	desired, err := e.desiredInFull(ctx, mg, o, v1alpha1.OriginCreated)
	if err != nil {
		return step[M, O, D]{}, err
	}
	if o.baseline != nil && e.Contests.RecreationPaused(e.Now()) {
		return step[M, O, D]{}, rules.Contested(conditions.RepeatedlyDeleted())
	}
	if err := e.awaitOtherCreate(o); err != nil {
		return step[M, O, D]{}, err
	}
	s := step[M, O, D]{observation: o, desired: desired, earlierCreate: pendingAt(o.attempt, o.gateway.Endpoint) && e.createWindow(mg) > 0}
	e.recordAttempt(mg, o)
	return s, nil
}

// prepareAdoption prepares the adoption of an existing object. Create carries it out, or Update if the management
// policies allow no create. If the adoption needs neither, prepareAdoption stores the baseline at once.
func (e *external[M, O, D]) prepareAdoption(ctx context.Context, mg M, o observation[M, O]) (step[M, O, D], error) {
	if err := e.awaitOtherCreate(o); err != nil {
		return step[M, O, D]{}, err
	}
	if o.inherits {
		// Store the baseline before any update. The predecessor drops its finalizer only once it sees that
		// the object has a new owner, so a refused update must not delay that.
		e.scheme.inherit(mg, o)
		o.attempt = nil
		return e.manage(ctx, mg, o)
	}
	if e.scheme.adoptsInObserve() && !e.restores(o) {
		return e.manage(ctx, mg, o)
	}

	if err := e.checkErasure(mg, o, v1alpha1.OriginAdopted); err != nil {
		return step[M, O, D]{}, err
	}
	desired, err := e.desiredInFull(ctx, mg, o, v1alpha1.OriginAdopted)
	if err != nil {
		return step[M, O, D]{}, err
	}
	s, err := e.adoption(o, desired)
	if err == nil && e.Policies.ShouldCreate() {
		e.recordAttempt(mg, o)
	}
	return s, err
}

// restores reports whether the policy Create allows an update, because that brings a soft-deleted object back.
func (e *external[M, O, D]) restores(o observation[M, O]) bool {
	return o.action == adopt && o.identity.SoftDeleted && e.Policies.ShouldCreate()
}

// adoption returns the step that adopts an object. A missing owner annotation is a difference too.
func (e *external[M, O, D]) adoption(o observation[M, O], desired Desired[D]) (step[M, O, D], error) {
	differences, err := e.adapter.Diff(desired.State, o.object)
	return step[M, O, D]{observation: o, desired: desired, differences: differences}, err
}

// desiredInFull returns the desired state for a create or an adoption, or a problem while a reference is
// unresolved. An incomplete object might allow more than the spec does: an API without plans allows every plan.
func (e *external[M, O, D]) desiredInFull(ctx context.Context, mg M, o observation[M, O], origin v1alpha1.Origin) (Desired[D], error) {
	desired, err := e.desired(ctx, mg, e.input(mg, o, origin))
	if err != nil {
		return desired, err
	}
	if desired.Unresolved != nil {
		return desired, desired.Unresolved.WhileCreating(true)
	}
	return desired, e.validate(ctx, mg, desired, o.object)
}

func (e *external[M, O, D]) recordAttempt(mg M, o observation[M, O]) {
	e.warnLeftBehind(mg, o, events.BecauseGatewayChanged)
	record.WriteAttempt(mg, e.scheme.beginCreate(mg, o))
}

// Create creates or adopts the object. Crossplane stores the annotations afterwards, even if Create returns
// an error.
func (e *external[M, O, D]) Create(ctx context.Context, mg M) (managed.ExternalCreation, error) {
	return managed.ExternalCreation{}, e.report(ctx, mg, e.create(ctx, mg, e.next))
}

func (e *external[M, O, D]) create(ctx context.Context, mg M, s step[M, O, D]) error {
	if s.baseline != nil {
		scheduling.RetryAtEachPoll(ctx)
	}
	if err := e.scheme.reserveName(mg, s.observation); err != nil {
		e.closeUnlessKept(mg, s)
		return err
	}
	ctx, done, err := e.writeCompanions(ctx, s.desired)
	if err != nil {
		e.closeUnlessKept(mg, s)
		return err
	}
	defer done()
	if s.plan.Has(writeplan.Adopt) {
		return e.adopt(ctx, mg, s)
	}

	// Record the create in status too, right before the request. Users can remove the annotation but not
	// status, and a record written this late does not describe a create that an earlier step stopped.
	if err := persist.RecordCreateInStatus(ctx, e.Kube, mg, e.def.Status(mg).CreateAttempt, e.Now()); err != nil {
		if !e.scheme.keepsAttempt(s.observation, s.earlierCreate) {
			e.giveUp(mg, s)
		}
		return err
	}
	created, err := e.adapter.Create(ctx, s.desired.State)
	if gateway.IsConflict(err) {
		return e.resolveConflict(ctx, mg, s, err)
	}
	if err != nil {
		return e.writeFailed(ctx, mg, s, err, true)
	}
	id := e.adapter.Identify(created)
	if s.gateway.Unconfirmed(s.baseline, id.GatewayID) {
		return e.rollBack(ctx, mg, s, created)
	}
	e.Lag.Start(e.Now())
	e.announceRecreation(mg, s.observation)
	e.acknowledge(mg, s.observation, id)
	return nil
}

// resolveConflict handles a 409 by observing again. The response does not say which value is taken, or which
// resource owns the existing object. That object may be the result of this resource's own earlier create.
func (e *external[M, O, D]) resolveConflict(ctx context.Context, mg M, s step[M, O, D], conflict error) error {
	earlierCreate := e.scheme.noteConflict(mg, s.observation, s.earlierCreate)
	o, err := e.observe(ctx, mg, s.gateway, s.read.Live())
	if err != nil {
		return err
	}
	if e.def.NameField == "" && o.key != s.key && o.action != refuse {
		// The resource inherits another handle than the one that its desired state was built for.
		e.closeUnlessKept(mg, s)
		return scheduling.RetryAfter(errors.Errorf("the %s %q has the same displayName and version, so this resource takes it over; retrying", e.def.Noun, o.key), 0)
	}

	switch o.action {
	case manage:
		if s.earlierCreate || o.foundBy == byAttempt {
			e.announceRecreation(mg, o)
		}
		e.acknowledge(mg, o, o.identity)
		return nil
	case adopt:
		next, err := e.adoption(o, s.desired)
		if err != nil {
			return err
		}
		next.earlierCreate = earlierCreate
		return e.adopt(ctx, mg, e.planned(mg, next))
	case create:
		p := e.diagnose(ctx, mg, nil, conflict)
		if p == nil {
			return errors.Errorf("the gateway refused to create the %s because it already exists, but does not list it; the provider retries; if this lasts, read the gateway's log", e.def.Noun)
		}
		e.closeUnlessKept(mg, s)
		return p.WhileCreating(true)
	case watch, ignore, refuse:
	}

	e.closeUnlessKept(mg, s)
	e.scheme.release(mg, o)
	if err := e.scheme.loseToOwner(ctx, mg, o); err != nil {
		return err
	}
	e.clearStatus(mg)
	return e.scheme.conflictProblem(o)
}

// adopt takes an existing object, and applies the spec if the management policies allow that.
func (e *external[M, O, D]) adopt(ctx context.Context, mg M, s step[M, O, D]) error {
	if err := e.scheme.reserveObject(mg, s.observation); err != nil {
		return err
	}
	if s.plan.Has(writeplan.Update) {
		// After a 409, Observe has not seen the object.
		if err := e.checkErasure(mg, s.observation, v1alpha1.OriginAdopted); err != nil {
			return e.writeFailed(ctx, mg, s, err, true)
		}
		if _, err := e.sendUpdate(ctx, mg, s); err != nil {
			return e.writeFailed(ctx, mg, s, err, true)
		}
	}
	e.announce(mg, s.observation, adopted)
	e.acknowledge(mg, s.observation, s.identity)
	return nil
}

// rollBack deletes an object that was just recreated, because the response shows that the endpoint now
// leads to another gateway. That cannot be checked earlier: an empty gateway reveals its ID only in the
// response to a create.
func (e *external[M, O, D]) rollBack(ctx context.Context, mg M, s step[M, O, D], created *O) error {
	switch id := e.adapter.Identify(created); {
	case !e.Policies.ShouldDelete() || e.adapter.Delete(ctx, created) != nil:
		e.Recorder.Event(mg, events.LeftAtUnexpectedGateway(e.def.Noun, id.ID, id.GatewayID))
	case !s.earlierCreate:
		e.giveUp(mg, s)
	}
	return rules.GatewayChanged(e.def.Noun)
}

// acknowledge marks the create as complete, and sets the baseline and the external name. It changes the
// annotations only in memory.
func (e *external[M, O, D]) acknowledge(mg M, o observation[M, O], id Identity) {
	record.Acknowledge(mg)
	record.SetBaseline(mg, e.scheme.baseline(mg, o, id))
}

// closeAttempt records that the pending create made nothing.
func (s scope[M]) closeAttempt(mg M) { record.Refuse(mg, s.def.Status(mg).CreateAttempt) }

// closeUnlessKept records that this create made nothing. It leaves the attempt pending if an earlier
// create, which shares the record, may have made an object.
func (e *external[M, O, D]) closeUnlessKept(mg M, s step[M, O, D]) {
	if !e.scheme.keepsAttempt(s.observation, s.earlierCreate) {
		e.closeAttempt(mg)
	}
}

// giveUp closes the pending create and releases its reservations.
func (e *external[M, O, D]) giveUp(mg M, s step[M, O, D]) {
	e.closeAttempt(mg)
	e.scheme.release(mg, s.observation)
}
