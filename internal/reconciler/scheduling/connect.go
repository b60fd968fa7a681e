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
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/feature"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/products"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
	"github.com/crossplane-contrib/provider-apiplatform/internal/secretaccess"
)

// A reconcileState carries the outcome of one reconcile from the external client, through the
// runtime's reconciler, to the scheduling reconciler that wraps it.
type reconcileState struct {
	shims.State

	err error

	// version is the resource version that the reconcile was started for.
	version string

	// since is when the reconcile became due, if it is part of a burst, and otherwise zero.
	since time.Time

	// reconciled is the managed resource that the external client works on.
	reconciled resource.Managed

	// veto is the answer of the resource's APIProduct. It holds for the whole reconcile.
	veto products.Veto

	// leaked is true if the annotation has reported a leak that status did not have.
	leaked bool

	// due is the earliest time given to ReconcileAt, or zero.
	due time.Time
	// graceEnd is when the resource's problem makes it Stalled, or zero.
	graceEnd time.Time
	// settled is true if Observe found nothing to do.
	settled bool
	// keepPolling requests a requeue after the poll interval even if settled is true.
	keepPolling bool
	// gatewayWait measures how long the reconcile has been waiting for the gateway.
	gatewayWait waitTimer
}

type stateKey struct{}

func withState(ctx context.Context, state *reconcileState) context.Context {
	return context.WithValue(shims.WithState(ctx, &state.State), stateKey{}, state)
}

// stateFrom returns the context's reconcileState, or a throwaway value if the context has none.
func stateFrom(ctx context.Context) *reconcileState {
	if state, ok := ctx.Value(stateKey{}).(*reconcileState); ok {
		return state
	}
	return &reconcileState{}
}

// KeepPolling requeues the managed resource after the poll interval even if it is up to date.
// Call it if a change at the gateway might not enqueue the resource.
func KeepPolling(ctx context.Context) { stateFrom(ctx).keepPolling = true }

// Deleted is for a Delete that leaves nothing at the gateway, for certain. The managed resource
// then goes at once, without a status update and without another read.
func Deleted(ctx context.Context) { stateFrom(ctx).Deleted = true }

func recordError(ctx context.Context, err error) {
	if err != nil {
		stateFrom(ctx).err = err
	}
}

// A Connector resolves a managed resource's gateway and builds the kind's external client.
type Connector[T resource.ModernManaged] struct {
	environmentBuilder

	kind  *Kind[T]
	usage resource.ModernTracker
}

// Connector returns the kind's Connector.
func (k *Kind[T]) Connector(kube client.Client, cache client.Reader, recorder event.Recorder, usage resource.ModernTracker, o Options) *Connector[T] {
	log := logging.NewNopLogger()
	if o.Logger != nil {
		log = o.Logger.WithValues("kind", k.GroupVersionKind.Kind)
	}
	return &Connector[T]{environmentBuilder: environmentBuilder{kube: kube, cache: cache, recorder: recorder, log: log, options: o}, kind: k, usage: usage}
}

// Connect returns the external client for a managed resource.
func (c *Connector[T]) Connect(ctx context.Context, mg T) (managed.TypedExternalClient[T], error) {
	if meta.WasDeleted(mg) && (stateFrom(ctx).Deleted || !c.kind.MayOwn(mg)) {
		return noopClient[T]{}, nil
	}
	c.options.Products.AwaitList(ctx, mg)
	stateFrom(ctx).veto = c.kind.judge(ctx, c.options, mg)
	c.kind.recordVeto(ctx, mg)
	c.recordLeaks(ctx, mg)
	external, policies, err := c.connect(ctx, mg)
	if end := c.endingDespite(ctx, mg, err); end != nil {
		err = c.closeExcluded(ctx, mg, *end, err)
		recordError(ctx, err)
		return nil, err
	}
	if problem := connection.ProblemOf(err); problem == connection.ProblemReferenceDenied {
		err = BlockedAtMost(err, secretaccess.RetryInterval)
	} else if problem != "" {
		err = Blocked(err)
	}
	recordError(ctx, err)
	if err != nil {
		// Without a connection, the state at the gateway is unknown.
		conditions.Set(mg, conditions.Unknown(err))
		return nil, err
	}
	return &recordingClient[T]{
		TypedExternalClient: external, policies: policies, recorder: c.recorder, log: c.logFor(mg), shown: c.kind.Shown, freshClient: c.freshClient,
		onConflict: func() { c.options.Metrics.Conflicted(gateway.Kind(c.kind.GroupVersionKind.Kind)) },
	}, nil
}

func (c *Connector[T]) connect(ctx context.Context, mg T) (managed.TypedExternalClient[T], managed.ManagementPoliciesChecker, error) {
	if !meta.WasDeleted(mg) && !c.options.NoUsages {
		// The cache may not yet show the usage that an earlier reconcile created.
		if err := c.usage.Track(ctx, mg); err != nil && !kerrors.IsAlreadyExists(err) {
			return nil, nil, errors.Wrap(err, "cannot track the usage of the provider config")
		}
	}
	env, err := c.Environment(ctx, mg)
	if err != nil {
		return nil, nil, err
	}
	if mg.GetCondition(gatewayv1alpha1.TypeApplied).Reason == gatewayv1alpha1.ReasonGatewayChanged {
		// The original gateway may be back, while the cached list is still the other gateway's.
		env.Read = env.Read.Live()
	}
	external, err := c.kind.Client(ctx, mg, env)
	return external, env.Policies, err
}

// freshClient returns an external client that makes fresh reads, or nil if the usual client already
// does.
func (c *Connector[T]) freshClient(ctx context.Context, mg T) (managed.TypedExternalClient[T], error) {
	env, err := c.Environment(ctx, mg)
	if err != nil || !env.Gateway.CachesReads() || env.Read.IsFresh() {
		return nil, err
	}
	env.Read = env.Read.Fresh()
	return c.kind.Client(ctx, mg, env)
}

// An environmentBuilder builds the Environment of each reconcile.
type environmentBuilder struct {
	kube     client.Client
	cache    client.Reader
	recorder event.Recorder
	log      logging.Logger
	options  Options
}

// Environment returns the environment for one reconcile of a managed resource.
func (e environmentBuilder) Environment(ctx context.Context, mg resource.ModernManaged) (Environment, error) {
	gw, err := gatewayFor(ctx, e.options.Gateways, mg)
	if err != nil {
		return Environment{}, err
	}
	return e.environmentAt(ctx, mg, gw), nil
}

func (e environmentBuilder) environmentAt(ctx context.Context, mg resource.ModernManaged, gw *connection.Gateway) Environment {
	return Environment{
		Gateway:  gw,
		Read:     readOptionsFor(mg, e.options.MinPollInterval, stateFrom(ctx)),
		NewLeak:  stateFrom(ctx).leaked,
		Veto:     stateFrom(ctx).veto,
		Kube:     e.kube,
		Cache:    e.cache,
		Recorder: e.recorder,
		Policies: e.policiesOf(mg),
		Options:  e.options,
	}
}

func (e environmentBuilder) policiesOf(mg resource.ModernManaged) managed.ManagementPoliciesChecker {
	return managed.NewManagementPoliciesResolver(e.options.Features.Enabled(feature.EnableBetaManagementPolicies), mg.GetManagementPolicies())
}

// gatewayFor returns a managed resource's gateway. A resource that is being deleted falls back to
// the last working connection, so that a missing provider config or Secret does not block the
// deletion.
func gatewayFor(ctx context.Context, gateways *connection.Pool, mg resource.ModernManaged) (*connection.Gateway, error) {
	ref := ConfigOf(mg)
	gw, err := gateways.For(ctx, ref, mg.GetNamespace())
	if err == nil {
		return gw, nil
	}
	if !meta.WasDeleted(mg) {
		return nil, err
	}
	if connection.IsUnusable(err) {
		if gw, ok := gateways.LastGood(ctx, ref, mg.GetNamespace()); ok {
			return gw, nil
		}
	}
	return nil, fmt.Errorf("%w; the external resource cannot be deleted without a working provider config: restore it, "+
		"point spec.providerConfigRef at another provider config of the same gateway, "+
		"or leave the external resource at the gateway by removing Delete from spec.managementPolicies", err)
}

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
	o, err := n.TypedExternalClient.Observe(ctx, mg)
	if err == nil && o.ResourceExists && !o.ResourceUpToDate && !o.ResourceLateInitialized {
		o, err = n.observeFresh(ctx, mg, o)
	}
	if err != nil || isDeletionPostponed(mg) {
		err = n.withdrawDespite(ctx, mg, err)
	}
	recordError(ctx, err)
	state := stateFrom(ctx)
	state.reconciled = mg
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
	n.logPlan(mg)
	c, err := n.TypedExternalClient.Create(n.withWarnings(ctx, mg), mg)
	recordError(ctx, err)
	stateFrom(ctx).Created = err == nil
	return c, err
}

// Update records the error, or else an event that says what the update has changed.
func (n *recordingClient[T]) Update(ctx context.Context, mg T) (managed.ExternalUpdate, error) {
	defer n.countConflict(mg, conditions.HasConflict(mg))
	steps := n.logPlan(mg)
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
	n.logPlan(mg)
	d, err := n.TypedExternalClient.Delete(n.withWarnings(ctx, mg), mg)
	if err != nil {
		err = n.withdrawDespite(ctx, mg, err)
	}
	recordError(ctx, err)
	return d, err
}

// A noopClient is the external client of a managed resource that is being deleted and owns no
// gateway object.
type noopClient[T resource.ModernManaged] struct{}

// Observe reports that the external resource does not exist.
func (noopClient[T]) Observe(context.Context, T) (managed.ExternalObservation, error) {
	return managed.ExternalObservation{}, nil
}

// Create is never called: the managed resource is being deleted.
func (noopClient[T]) Create(context.Context, T) (managed.ExternalCreation, error) {
	return managed.ExternalCreation{}, nil
}

// Update is never called: the external resource does not exist.
func (noopClient[T]) Update(context.Context, T) (managed.ExternalUpdate, error) {
	return managed.ExternalUpdate{}, nil
}

// Delete is never called: the external resource does not exist.
func (noopClient[T]) Delete(context.Context, T) (managed.ExternalDelete, error) {
	return managed.ExternalDelete{}, nil
}

// Disconnect does nothing.
func (noopClient[T]) Disconnect(context.Context) error { return nil }
