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
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// An external is the client for one reconcile of one managed resource.
type external[M resource.ModernManaged, O, D any] struct {
	scope[M]

	adapter  Adapter[M, O, D]
	scheme   scheme[M, O]
	orStatus fallback

	// Observe sets next for Create, Update and Delete. Crossplane cannot pass it on.
	next step[M, O, D]
	// Observe sets seen for Withdraw, even if it fails.
	seen observation[M, O]
	// Delete sets offline for Withdraw, if the calls have to end although the deletion waits.
	offline bool
}

// A step is the input of Create, Update and Delete.
type step[M resource.ModernManaged, O, D any] struct {
	observation[M, O]

	// plan has the writes, without the details that Plan adds.
	plan writeplan.Plan

	desired     Desired[D]
	differences []string
	origin      v1alpha1.Origin
	// lateInitialized is true if Observe has filled in fields of the spec.
	lateInitialized bool

	// earlierCreate is true if the response to an earlier create was lost, and that create may still take
	// effect. A refusal of the current create then does not prove that no object will appear.
	earlierCreate bool
}

// Observe reads the gateway, and tells Crossplane whether to create, update or delete.
func (e *external[M, O, D]) Observe(ctx context.Context, mg M) (managed.ExternalObservation, error) {
	if meta.WasDeleted(mg) {
		conditions.Set(mg, xpv2.Deleting())
	}
	o, err := e.observe(ctx, mg, e.Target, e.Read)
	e.seen = o
	if err != nil {
		return managed.ExternalObservation{}, e.report(ctx, mg, e.warnOfWithdrawal(ctx, mg, err))
	}
	s, err := e.act(ctx, mg, o)
	checkUndeploy(mg, o)
	if err != nil {
		return managed.ExternalObservation{}, e.report(ctx, mg, e.warnOfWithdrawal(ctx, mg, err))
	}
	e.next = e.planned(mg, s)
	return e.next.result(e.Policies.ShouldCreate()), nil
}

// report is rules.Report. After a conflict, it also has the resource woken when the other resource frees the handle or name.
func (e *external[M, O, D]) report(ctx context.Context, mg M, err error) error {
	if rules.IsConflict(err) {
		scheduling.Await(ctx, e.scheme.wantedValues(mg)...)
	}
	return rules.Report(mg, err)
}

// Disconnect does nothing: connections are shared.
func (e *external[M, O, D]) Disconnect(context.Context) error { return nil }

// observe loads the resource's records, reads the gateway and decides on an action.
func (e *external[M, O, D]) observe(ctx context.Context, mg M, at gatewayidentity.Target, read connection.ReadOptions) (observation[M, O], error) {
	status := e.def.Status(mg)
	r, err := rules.LoadRecords(mg, *status.CreateAttempt)
	if err != nil {
		return observation[M, O]{}, err
	}
	if pending(r.Attempt) {
		// Do not reuse a list that was read earlier in a burst of changes. The pending create may have
		// taken effect since.
		read.Since = time.Time{}
	}
	return e.scheme.locate(ctx, mg, observation[M, O]{gateway: at, read: read, baseline: e.orStatus(mg, status, r.Baseline), attempt: r.Attempt})
}

// act does the part of an action that needs no write to the gateway.
func (e *external[M, O, D]) act(ctx context.Context, mg M, o observation[M, O]) (step[M, O, D], error) {
	switch o.action {
	case refuse:
		// The verdict rests on more than the cached object: on other resources, and on the gateway's ID.
		scheduling.KeepPolling(ctx)
		return step[M, O, D]{}, e.refuse(ctx, mg, o)
	case ignore:
		if meta.WasDeleted(mg) {
			return step[M, O, D]{}, e.confirmGone(ctx, mg, o)
		}
		e.reportMissing(mg, e.words().notObservable(o.key))
		return step[M, O, D]{}, nil
	case create:
		return e.prepareCreate(ctx, mg, o)
	case adopt:
		return e.prepareAdoption(ctx, mg, o)
	case watch:
		return e.compare(ctx, mg, o, e.scheme.origin(mg, o.attempt))
	case manage:
		return e.manage(ctx, mg, o)
	default:
		return step[M, O, D]{}, errors.Errorf("unknown action %q", o.action)
	}
}

func (e *external[M, O, D]) refuse(ctx context.Context, mg M, o observation[M, O]) error {
	switch {
	case o.reason == v1alpha1.ReasonConflict, o.reason == v1alpha1.ReasonAdoptionRefused:
		// Clear status, or resources that refer to this resource would use the other owner's object.
		if err := e.scheme.loseToOwner(ctx, mg, o); err != nil {
			return err
		}
		e.clearStatus(mg)
	case o.reason == v1alpha1.ReasonImmutableField:
		return o.problem().Final()
	case o.reason == v1alpha1.ReasonGatewayChanged && o.foundBy == byAttempt:
		events.ReportPendingCreate(e.Recorder, mg, fmt.Sprintf("%s %q", e.def.Noun, o.identity.Name), o.gateway.GatewayID)
	}
	return o.problem()
}

// confirmGone returns an error until a deleted resource can drop its finalizer without leaving anything at
// the gateway: no pending create can still take effect, and its companions are removed.
func (e *external[M, O, D]) confirmGone(ctx context.Context, mg M, o observation[M, O]) error {
	if a := o.attempt; pending(a) && (o.object == nil || cmp.Or(o.identity.Name, o.identity.ID) != a.RequestedID) {
		if err := rules.WaitFor(e.createWindow(mg), "waiting for an earlier create: its response was lost, and it may still take effect"); err != nil {
			return err
		}
	}
	e.warnLeftBehind(mg, o, events.BecauseDeleted)
	return e.removeCompanions(ctx, mg)
}

// reportMissing says that there is no object, and that none will be created.
func (e *external[M, O, D]) reportMissing(mg M, message string) {
	e.clearStatus(mg)
	conditions.Drop(e.def.Status(mg).Conditions, v1alpha1.TypeDrifted)
	(&rules.Problem{Reason: e.def.MissingReason, Message: message}).SetConditions(mg)
}

func (e *external[M, O, D]) clearStatus(mg M) {
	e.adapter.SetAtProvider(mg, nil, Provenance{})
	*e.def.Status(mg).Deployed = false
}

// manage records the resource as the owner of the object, and then compares the object with the spec.
func (e *external[M, O, D]) manage(ctx context.Context, mg M, o observation[M, O]) (step[M, O, D], error) {
	if o.baseline == nil && o.foundBy != byAttempt && !meta.WasDeleted(mg) {
		if err := e.awaitOtherCreate(o); err != nil {
			return step[M, O, D]{}, err
		}
	}
	// Store the baseline even if the resource is being deleted. It names the gateway at which later
	// reconciles must confirm that the object is gone.
	origin, lateInitialized, err := e.storeOwnership(ctx, mg, o)
	if err != nil {
		return step[M, O, D]{}, err
	}
	o.action = manage
	if meta.WasDeleted(mg) {
		return step[M, O, D]{observation: o}, nil
	}
	s, err := e.compare(ctx, mg, o, origin)
	s.lateInitialized = lateInitialized
	return s, err
}

func (e *external[M, O, D]) awaitOtherCreate(o observation[M, O]) error {
	return rules.WaitFor(o.otherCreate, e.words().otherCreatePending())
}
