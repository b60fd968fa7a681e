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
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
)

// A reconcile ends with one time for its next run: the earliest that its result or any of its parts has asked for.

// A nextState has what ReconcileAt, KeepPolling, RetryAtEachPoll and Await have asked for.
type nextState struct {
	due                          []time.Time
	keepPolling, retryAtEachPoll bool
	obstacles                    []connection.Obstacle
}

// ReconcileAt has the managed resource reconciled again at the given time. That reconcile also repeats a refused
// write, so pause.go may put off a time that is at most a second away.
func ReconcileAt(ctx context.Context, due time.Time) {
	if state := stateFrom(ctx); !due.IsZero() {
		state.next.due = append(state.next.due, due)
	}
}

// KeepPolling has the managed resource observed again within the poll interval. Call it if Observe depends on
// something whose change might not enqueue the resource.
func KeepPolling(ctx context.Context) { stateFrom(ctx).next.keepPolling = true }

// RetryAtEachPoll has a refused write repeated within the poll interval. It is for a write that ends access, or gives
// access back to callers who are locked out, and for a cause whose end only another Create or Update can show.
func RetryAtEachPoll(ctx context.Context) { stateFrom(ctx).next.retryAtEachPoll = true }

// Await has a refused write repeated as soon as one of the obstacles changes. It has no effect unless the
// reconcile ends in a Blocked error.
func Await(ctx context.Context, all ...connection.Obstacle) {
	state := stateFrom(ctx)
	state.next.obstacles = append(state.next.obstacles, all...)
}

// next decides when to requeue a managed resource that the runtime has reconciled.
func (r *reconciler[T]) next(mg T, m *Memory, res reconcile.Result, state *reconcileState) reconcile.Result {
	now, poll, blocked := r.clock.Now(), r.pollOf(mg, state), state.isBlocked(mg)
	if blocked {
		// Work that was due, and that a problem has kept undone, waits for the back-off.
		state.next.due = slices.DeleteFunc(state.next.due, func(t time.Time) bool { return !t.After(state.began) })
	}
	if blocked || state.writeFailed.Load() {
		m.pause.lengthenShortWaits(state, now)
	}
	if blocked {
		res = r.afterProblem(mg, &m.backoff, state)
	} else {
		res = r.afterResult(mg, &m.backoff, res, state)
	}
	retryAt := earliest(now.Add(res.RequeueAfter), r.nextDue(mg, state))
	if (state.next.keepPolling || blocked && needsPolling(mg)) && poll < res.RequeueAfter {
		res = requeueLowPriority(poll)
	}
	if state.writeFailed.Load() && res.RequeueAfter > 0 {
		res.RequeueAfter = max(res.RequeueAfter, minPause)
	}
	m.pause.update(state, retryAt, earliest(retryAt, now.Add(poll)))
	return res
}

func (r *reconciler[T]) afterProblem(mg T, b *backoff, state *reconcileState) reconcile.Result {
	now, p := r.clock.Now(), &b.problem
	if IsBlocked(state.err) {
		step := p.nextStep(state)
		wait := step
		if secretaccess.IsDenied(state.err) || connection.ProblemOf(state.err) == connection.ProblemReferenceDenied {
			wait = min(wait, secretaccess.RetryInterval)
		}
		if state.next.retryAtEachPoll {
			wait = min(wait, r.options.PollInterval)
		}
		b.requeue, *p = 0, lastProblem{message: state.err.Error(), finding: state.repeat.finding, step: step, retryAt: now.Add(wait)}
		r.options.Metrics.Blocked(gateway.Kind(r.kind.GroupVersionKind.Kind))
	}
	p.retryAt = earliest(p.retryAt, r.nextDue(mg, state))
	return requeueLowPriority(nonZero(p.retryAt.Sub(now)))
}

func (r *reconciler[T]) afterResult(mg T, b *backoff, res reconcile.Result, state *reconcileState) reconcile.Result {
	vary := r.options.Jitter.vary
	if state.err != nil {
		b.requeue, b.problem.finding = 0, ""
		if gatewaycache.IsShared(state.err) {
			r.outages.reported(ConfigOf(mg), r.clock.Now())
			// The resource is enqueued as soon as the gateway is readable again.
			return requeueLowPriority(vary(maxBlocked, 0.2))
		}
		if d, ok := retryDelay(state.err); ok {
			// Jitter only upwards: an earlier retry would just be told to wait again.
			return reconcile.Result{RequeueAfter: nonZero(d + vary(d/20, 1))}
		}
		return reconcile.Result{RequeueAfter: vary(b.afterFailure(), 0.2)}
	}
	if res.Requeue { //nolint:staticcheck // The runtime still requests a requeue this way.
		if !state.createUndone() {
			*b = backoff{requeue: b.requeue}
		}
		return reconcile.Result{RequeueAfter: vary(b.afterRequeue(), 0.2)}
	}
	*b = backoff{}
	if state.next.retryAtEachPoll && state.writeFailed.Load() {
		// As a due time, the retry does not queue behind resyncs.
		state.next.due = append(state.next.due, r.clock.Now().Add(max(r.options.PollInterval, minPause)))
	}
	if state.settled && r.options.Gateways.IsSubscribed(r.kind.subscriber(client.ObjectKeyFromObject(mg))) {
		// The resource is enqueued when its gateway object changes, so it need not poll.
		return requeueLowPriority(vary(r.options.ResyncInterval, 0.2))
	}
	return requeueLowPriority(res.RequeueAfter)
}

func (r *reconciler[T]) pollOf(mg T, state *reconcileState) time.Duration {
	d := r.options.PollInterval
	if own, ok := meta.GetPollInterval(mg); ok {
		d = max(own, r.options.MinPollInterval)
	}
	if state.next.keepPolling && state.isBlocked(mg) {
		// A resource's own, longer interval must not delay the end of a problem.
		d = min(d, r.options.PollInterval)
	}
	return r.options.Jitter.vary(d, 0.1)
}

func (r *reconciler[T]) dueTimes(mg T) []time.Time {
	if r.kind.Due == nil {
		return nil
	}
	return r.kind.Due(mg)
}

// nextDue returns the earliest time from Kind.Due and ReconcileAt that is still to be met, or zero.
func (r *reconciler[T]) nextDue(mg T, state *reconcileState) (next time.Time) {
	for _, t := range r.dueTimes(mg) {
		if t.After(state.began) {
			next = earliest(next, t)
		}
	}
	for _, t := range state.next.due {
		next = earliest(next, t)
	}
	return next
}

// requeueWhenDue brings a requeue forward to the next due time. That reconcile neither waits for the rate limit
// nor queues behind resyncs.
func (r *reconciler[T]) requeueWhenDue(req reconcile.Request, res reconcile.Result, mg T, state *reconcileState) reconcile.Result {
	next := r.nextDue(mg, state)
	wait := nonZero(next.Sub(r.clock.Now()))
	if next.IsZero() || res.RequeueAfter > 0 && res.RequeueAfter < wait {
		return res
	}
	r.limiter.grant(fairqueue.ToRepair, req)
	return reconcile.Result{RequeueAfter: wait}
}

// earliest returns the earlier of two times, of which a zero time is none.
func earliest(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// requeueLowPriority requeues after d, behind user edits. A zero d does not requeue.
func requeueLowPriority(d time.Duration) reconcile.Result {
	return reconcile.Result{RequeueAfter: d, Priority: new(handler.LowPriority)}
}

// nonZero returns at least a millisecond, because a RequeueAfter of zero does not requeue.
func nonZero(d time.Duration) time.Duration { return max(d, time.Millisecond) }
