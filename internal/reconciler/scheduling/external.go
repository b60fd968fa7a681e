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

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// A recordingClient wraps an external client, and records its errors and results in the
// reconcileState.
type recordingClient[T resource.ModernManaged] struct {
	managed.TypedExternalClient[T]

	policies managed.ManagementPoliciesChecker
	recorder event.Recorder
	log      logging.Logger
	// shown is Kind.Shown.
	shown func(mg T) map[string]string

	// freshClient returns a client that makes fresh reads, or nil if the wrapped client already
	// does.
	freshClient func(ctx context.Context, mg T) (managed.TypedExternalClient[T], error)

	// onConflict is called when a managed resource starts to report a conflict.
	onConflict func()
	// maintain is Connector.maintain, and hasOpenLeak is Kind.hasOpenLeak.
	maintain    func(ctx context.Context, mg T) error
	hasOpenLeak func(mg T) bool
}

// countConflict counts a conflict unless the managed resource already reported it before the
// call.
func (n *recordingClient[T]) countConflict(mg T, before bool) {
	if !before && conditions.HasConflict(mg) {
		n.onConflict()
	}
}

// Observe repeats a cached read as a fresh read before an update, because the cached list may be
// stale. A late initialization is not repeated: it already comes from a fresh read, and a second
// Observe would no longer report it.
func (n *recordingClient[T]) Observe(ctx context.Context, mg T) (managed.ExternalObservation, error) {
	defer n.countConflict(mg, conditions.HasConflict(mg))
	state := stateFrom(ctx)
	state.reconciled = mg
	o, err := n.TypedExternalClient.Observe(ctx, mg)
	writes := err == nil && !o.ResourceUpToDate && !o.ResourceLateInitialized
	if writes && state.held != "" && state.holdBack(findingOf(n.planOf(mg)), mg) {
		return o, shims.EndQuietly()
	}
	if writes && o.ResourceExists {
		o, err = n.observeFresh(ctx, mg, o)
	}
	if err != nil {
		err = n.withdrawDespite(ctx, mg, err)
	} else if isDeletionPostponed(mg) {
		n.awaitFinalizers(ctx, mg, o)
	}
	err = reportUnlessHeld(ctx, mg, err)
	state.settled = err == nil && o.ResourceExists && o.ResourceUpToDate && !o.ResourceLateInitialized && settled(mg)
	state.Creating = err == nil && !o.ResourceExists && !meta.WasDeleted(mg) && n.policies.ShouldCreate()
	return o, err
}

func (n *recordingClient[T]) observeFresh(ctx context.Context, mg T, o managed.ExternalObservation) (managed.ExternalObservation, error) {
	c, err := n.freshClient(ctx, mg)
	if err != nil || c == nil {
		return o, err
	}
	n.TypedExternalClient = c
	return c.Observe(ctx, mg)
}

// withWarnings turns the gateway's warnings about writes into events.
func (n *recordingClient[T]) withWarnings(ctx context.Context, mg T) context.Context {
	return gateway.OnWarnings(ctx, func(all []gateway.Warning) { n.recorder.Event(mg, events.GatewayWarning(all)) })
}

// Create records the error, and whether an object was created.
func (n *recordingClient[T]) Create(ctx context.Context, mg T) (managed.ExternalCreation, error) {
	defer n.countConflict(mg, conditions.HasConflict(mg))
	ctx = withSteps(ctx, n.notePlan(ctx, mg))
	c, err := n.TypedExternalClient.Create(n.withWarnings(ctx, mg), mg)
	recordError(ctx, err)
	stateFrom(ctx).Created = err == nil
	return c, err
}

// Update records the error, or else an event that says what the update has changed.
func (n *recordingClient[T]) Update(ctx context.Context, mg T) (managed.ExternalUpdate, error) {
	defer n.countConflict(mg, conditions.HasConflict(mg))
	steps := n.notePlan(ctx, mg)
	ctx = withSteps(ctx, steps)
	var before map[string]string
	if n.shown != nil {
		before = n.shown(mg)
	}
	u, err := n.TypedExternalClient.Update(n.withWarnings(ctx, mg), mg)
	if err != nil {
		err = n.withdrawDespite(ctx, mg, err)
		recordError(ctx, err)
		return u, err
	}
	if n.shown != nil {
		steps = withShownChanges(steps, before, n.shown(mg))
	}
	n.recorder.Event(mg, events.Updated(steps))
	return u, nil
}

// Delete records the error.
func (n *recordingClient[T]) Delete(ctx context.Context, mg T) (managed.ExternalDelete, error) {
	ctx = withSteps(ctx, n.notePlan(ctx, mg))
	stateFrom(ctx).maintain = func(ctx context.Context) error { return n.maintain(ctx, mg) }
	d, err := n.TypedExternalClient.Delete(n.withWarnings(ctx, mg), mg)
	if err != nil {
		// Only the condition Synced reports a failed delete, so the error itself needs the way out.
		err = remedy.Complete(n.withdrawDespite(ctx, mg, err))
	}
	recordError(ctx, err)
	return d, err
}
