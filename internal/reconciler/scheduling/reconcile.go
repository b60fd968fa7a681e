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
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
)

// maxQueueWait is the requeue delay of a request whose partition is full, in case it is not
// admitted earlier.
const maxQueueWait = 30 * time.Second

// A reconciler wraps the runtime's reconciler, and decides whether to call it and when to
// requeue.
type reconciler[T resource.ModernManaged] struct {
	environmentBuilder

	kind    *Kind[T]
	runtime reconcile.Reconciler
	clock   clock.PassiveClock
	// conclude is Connector.conclude.
	conclude func(ctx context.Context, mg T)

	fairQueue *fairqueue.Queue
	limiter   *rateLimiter
	outages   outageSpacer
}

// Reconcile reconciles a managed resource. It resets the priority, so that a requeue does not
// inherit this request's high priority.
func (r *reconciler[T]) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	res, err := r.reconcile(ctx, req)
	if res.Priority == nil {
		res.Priority = new(0)
	}
	return res, err
}

func (r *reconciler[T]) reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	if !r.options.Reconciles(req.Namespace) {
		r.limiter.forget(req)
		return reconcile.Result{}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, totalTimeout)
	defer cancel()
	mg := r.kind.New()
	if err := r.kube.Get(ctx, req.NamespacedName, mg); err != nil {
		if resource.IgnoreNotFound(err) == nil {
			r.kind.ForgetResource(req.NamespacedName, r.options)
			r.limiter.forget(req)
			r.options.Enqueuer.admit(r.kind.subscriber(req.NamespacedName).Kind, r.fairQueue.Forget(req, r.clock.Now()))
		}
		return reconcile.Result{}, resource.IgnoreNotFound(err)
	}
	if lag := r.options.Writes.Lag(mg); lag > 0 {
		return reconcile.Result{RequeueAfter: lag}, nil
	}

	state := &reconcileState{stored: mg, ticket: fairqueue.Ticket{Version: mg.GetResourceVersion()}, veto: r.kind.judge(ctx, r.options, mg), began: r.clock.Now()}
	_, state.news.leaked = r.kind.reportedLeaks(mg, state.veto)
	state.news.userWaits = userIsWaiting(mg, state)
	state.memory = r.kind.memoryOf(mg, r.options)
	state.news.newDemand = demandOf(mg, state.veto) != state.memory.demand
	if overdue := slices.ContainsFunc(r.dueTimes(mg), func(t time.Time) bool { return !t.After(state.began) }); overdue || state.veto.Outdated {
		r.limiter.grant(fairqueue.ToRepair, req)
	}
	res, err := r.reconcileUnlessDelayed(ctx, req, mg, state)
	if err != nil {
		return res, err
	}
	return r.requeueWhenDue(req, res, latest(mg, state), state), nil
}

// reconcileUnlessDelayed calls the runtime's reconciler, unless a pause, the rate limit, the fair queue or an
// outage delays the resource.
func (r *reconciler[T]) reconcileUnlessDelayed(ctx context.Context, req reconcile.Request, mg T, state *reconcileState) (reconcile.Result, error) {
	if m := state.memory; !state.news.newDemand && !m.inputChanged.Load() {
		if d := m.pause.putOff(state.began); d > 0 {
			// The usual priority, because the next run may be that of a withdrawal's due time.
			return reconcile.Result{RequeueAfter: d}, nil
		}
	}
	to, d := r.limiter.begin(req, state.news.userWaits)
	if d > 0 {
		return requeueLowPriority(d), nil
	}
	// A namespace's deletion can be thousands of deletions, behind which the other withdrawals would wait.
	if state.news.leaked || isMaintained(mg) && verdictOn(undeleted(mg), state.veto, r.clock.Now()).Pending != "" {
		to = fairqueue.ToClose
	}
	part := partitionOf(mg)
	if !r.fairQueue.Enter(part, &state.ticket, req, to.Refine(r.kind.MayOwn(mg)), r.clock.Now()) {
		r.limiter.postpone(req, to)
		return reconcile.Result{RequeueAfter: r.options.Jitter.vary(maxQueueWait, 0.2)}, nil
	}
	defer func() {
		r.options.Enqueuer.admit(r.kind.subscriber(req.NamespacedName).Kind, r.fairQueue.Leave(part, &state.ticket, r.clock.Now()))
	}()
	if to == fairqueue.ToResync && mg.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue {
		// A synced resource has no write to send or retry, so it can wait during an outage.
		if d := r.outages.wait(ConfigOf(mg), r.clock.Now()); d > 0 {
			r.limiter.postpone(req, to)
			return requeueLowPriority(d), nil
		}
	}
	return r.run(ctx, req, mg, state)
}

func (r *reconciler[T]) run(ctx context.Context, req reconcile.Request, mg T, state *reconcileState) (reconcile.Result, error) {
	ctx = connection.WithWait(withState(ctx, state), func() func() { return state.ticket.BeginWait(r.clock.Now) })
	ctx = connection.OnUnordered(ctx, func() { r.recorder.Event(mg, events.UnorderedWrite()) })
	memory := state.memory
	ctx = connection.OnWrite(ctx, func(ctx context.Context, c gateway.Call, err error) {
		state.changeLog.writes.Add(1)
		if err != nil {
			state.writeFailed.Store(true)
		}
		r.logWrite(ctx, mg, memory, c, err)
	})

	if state.news.newDemand {
		memory.failures.reset()
		memory.demand, memory.pause, memory.backoff.problem = demandOf(mg, state.veto), pause{}, lastProblem{}
		if meta.WasDeleted(mg) {
			// After a long wait for a finalizer, each step of a withdrawal or of the deletion would take a minute.
			memory.backoff = backoff{}
		}
	}
	state.news.edited = memory.edited.Swap(false) && memory.pause.admitEarlyTry()
	state.news.inputChanged = memory.inputChanged.Swap(false)
	memory.blockedVersion.Store(nil)
	memory.searches.Store(r.kind.memories.searches.Load())
	state.repeat.held = memory.backoff.problem.heldFinding(state)

	r.options.Gateways.BeginRead(r.kind.subscriber(req.NamespacedName))
	res, err := r.runtime.Reconcile(ctx, req)
	if err == nil {
		err = r.storeWaitingStatus(ctx, mg, state)
	}
	r.sendChanges(ctx, latest(mg, state), state.changeLog.unsent)
	if state.settled {
		memory.failures.reset()
	}
	if state.err != nil && r.options.OnError != nil {
		r.options.OnError(state.err)
	}
	if err != nil {
		// This error is from the API server, not the gateway. The work queue backs off.
		memory.backoff.problem.finding = ""
		retryAt := r.clock.Now().Add(time.Second)
		memory.pause.update(state, retryAt, retryAt)
		return reconcile.Result{}, err
	}
	if state.OutlastedEdit {
		// An edit of the provider's records wakes no resource that is being reconciled.
		ReconcileAt(ctx, r.clock.Now())
	}
	if state.isBlocked(mg) {
		memory.blockedVersion.Store(new(latest(mg, state).GetResourceVersion()))
		if gw, err := gatewayFor(ctx, r.options.Gateways, mg); err == nil {
			state.next.obstacles = append(state.next.obstacles, gw.AsObstacle())
		}
	} else {
		state.next.obstacles = nil
	}
	// A write that was held back still has the obstacles of its last refusal.
	if !state.repeat.heldBack {
		r.options.Gateways.Await(r.kind.subscriber(req.NamespacedName), state.next.obstacles...)
	}
	return r.next(latest(mg, state), memory, res, state), nil
}

// latest returns a managed resource with the status that the reconcile has given it.
func latest[T resource.ModernManaged](mg T, state *reconcileState) T {
	if reconciled, ok := state.reconciled.(T); ok {
		return reconciled
	}
	return mg
}

// subscriber identifies a managed resource as a subscriber to changes at its gateway.
func (k *Kind[T]) subscriber(name types.NamespacedName) connection.Subscriber {
	return connection.Subscriber{Kind: gateway.Kind(k.GroupVersionKind.Kind), Name: name}
}

// partitionOf returns a managed resource's partition: its ClusterProviderConfig, or its
// namespace, because a tenant can create any number of ProviderConfigs.
func partitionOf(mg resource.ModernManaged) string {
	ref := ConfigOf(mg)
	if ref.Namespace != "" {
		return "namespace/" + ref.Namespace
	}
	return "cluster/" + ref.Name
}
