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

package scheduling

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// A commonExternal adds the steps that all kinds have in common to a kind's external client. It observes again before
// an update, holds back a repetition (repeat.go), withdraws despite an error (withdraw.go), maintains a resource whose
// deletion waits (terminating.go), and records the results in the reconcileState.
type commonExternal[T resource.ModernManaged] struct {
	managed.TypedExternalClient[T]

	connector *Connector[T]
	policies  managed.ManagementPoliciesChecker
}

// countConflict counts a conflict unless the managed resource already reported it before the
// call.
func (e *commonExternal[T]) countConflict(mg T, before bool) {
	if !before && conditions.HasConflict(mg) {
		e.connector.options.Metrics.Conflicted(gateway.Kind(e.connector.kind.GroupVersionKind.Kind))
	}
}

// Observe repeats a cached read as a fresh read before an update, because the cached list may be
// stale. A late initialization is not repeated: it already comes from a fresh read, and a second
// Observe would no longer report it.
func (e *commonExternal[T]) Observe(ctx context.Context, mg T) (managed.ExternalObservation, error) {
	defer e.countConflict(mg, conditions.HasConflict(mg))
	state := stateFrom(ctx)
	state.reconciled = mg
	o, err := e.connector.observe(ctx, e.TypedExternalClient, mg)
	writes := err == nil && !o.ResourceUpToDate && !o.ResourceLateInitialized
	if writes && state.repeat.held != "" && state.holdBack(findingOf(e.planOf(mg)), mg) {
		return o, shims.EndQuietly()
	}
	if writes && o.ResourceExists {
		o, err = e.observeFresh(ctx, mg, o)
	}
	if err != nil {
		err = e.withdrawDespite(ctx, mg, err)
	} else if isDeletionPostponed(mg) {
		e.awaitFinalizers(ctx, mg, o)
	}
	err = reportUnlessHeld(ctx, mg, err)
	state.settled = err == nil && o.ResourceExists && o.ResourceUpToDate && !o.ResourceLateInitialized && settled(mg)
	state.Creating = err == nil && !o.ResourceExists && !meta.WasDeleted(mg) && e.policies.ShouldCreate()
	return o, err
}

func (e *commonExternal[T]) observeFresh(ctx context.Context, mg T, o managed.ExternalObservation) (managed.ExternalObservation, error) {
	env, err := e.connector.Environment(ctx, mg)
	if err != nil || !env.Gateway.CachesReads() || env.Read.IsFresh() {
		return o, err
	}
	env.Read = env.Read.Fresh()
	c, err := e.connector.kind.Client(ctx, mg, env)
	if err != nil {
		return o, err
	}
	e.TypedExternalClient = c
	return e.connector.observe(ctx, c, mg)
}

// withWarnings turns the gateway's warnings about writes into events.
func (e *commonExternal[T]) withWarnings(ctx context.Context, mg T) context.Context {
	return gateway.OnWarnings(ctx, func(all []gateway.Warning) { e.connector.recorder.Event(mg, events.GatewayWarning(all)) })
}

// Create records the error, and whether an object was created.
func (e *commonExternal[T]) Create(ctx context.Context, mg T) (managed.ExternalCreation, error) {
	defer e.countConflict(mg, conditions.HasConflict(mg))
	ctx = withSteps(ctx, e.notePlan(ctx, mg))
	c, err := e.TypedExternalClient.Create(e.withWarnings(ctx, mg), mg)
	recordError(ctx, err)
	stateFrom(ctx).Created = err == nil
	return c, err
}

// Update ends access even if the update fails, and records the error.
func (e *commonExternal[T]) Update(ctx context.Context, mg T) (managed.ExternalUpdate, error) {
	err := e.update(withSteps(ctx, e.notePlan(ctx, mg)), mg)
	if err != nil {
		err = e.withdrawDespite(ctx, mg, err)
	}
	recordError(ctx, err)
	// The kinds publish their connection details themselves, so the result has none.
	return managed.ExternalUpdate{}, err
}

// update carries out the context's steps, and sends an event that says what has changed.
func (e *commonExternal[T]) update(ctx context.Context, mg T) error {
	defer e.countConflict(mg, conditions.HasConflict(mg))
	steps, shown := stepsFrom(ctx), e.connector.kind.Shown
	var before map[string]string
	if shown != nil {
		before = shown(mg)
	}
	if _, err := e.TypedExternalClient.Update(e.withWarnings(ctx, mg), mg); err != nil {
		return err
	}
	if shown != nil {
		steps = withShownChanges(steps, before, shown(mg))
	}
	e.connector.recorder.Event(mg, events.Updated(steps))
	return nil
}

// Delete records the error.
func (e *commonExternal[T]) Delete(ctx context.Context, mg T) (managed.ExternalDelete, error) {
	ctx = withSteps(ctx, e.notePlan(ctx, mg))
	stateFrom(ctx).deletion.maintain = func(ctx context.Context) error { return e.connector.maintain(ctx, mg) }
	d, err := e.TypedExternalClient.Delete(e.withWarnings(ctx, mg), mg)
	if err != nil {
		// Only the condition Synced reports a failed delete, so the error itself needs the way out.
		err = remedy.Complete(e.withdrawDespite(ctx, mg, err))
	}
	recordError(ctx, err)
	return d, err
}
