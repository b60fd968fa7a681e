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
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
)

// A reconciler wraps the runtime's reconciler, and decides whether to call it and when to
// requeue.
type reconciler[T resource.ModernManaged] struct {
	environmentBuilder

	kind    *Kind[T]
	client  client.Client
	runtime reconcile.Reconciler
	writes  *Writes
	clock   clock.PassiveClock
	poll    time.Duration

	fairQueue *fairQueue
	limiter   *rateLimiter
	outages   outageSpacer
	blocked   blockedBackoff
	failures  *backoff
	requeues  *backoff

	// uids lets the state of a deleted resource be dropped, when only its name is known.
	uids uidsByName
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
	if err := r.client.Get(ctx, req.NamespacedName, mg); err != nil {
		if resource.IgnoreNotFound(err) == nil {
			r.forget(r.uids.remove(req.NamespacedName))
			r.limiter.forget(req)
			r.options.Enqueuer.admit(r.subscriber(req.NamespacedName).Kind, r.fairQueue.forget(req, r.clock.Now()))
			r.options.Gateways.Unsubscribe(r.subscriber(req.NamespacedName))
		}
		return reconcile.Result{}, resource.IgnoreNotFound(err)
	}
	uid := mg.GetUID()
	if before := r.uids.set(req.NamespacedName, uid); before != uid {
		r.forget(before)
	}
	if lag := r.writes.Lag(mg); lag > 0 {
		return reconcile.Result{RequeueAfter: lag}, nil
	}

	state, began := &reconcileState{version: mg.GetResourceVersion(), veto: r.kind.judge(ctx, r.options, mg)}, r.clock.Now()
	_, state.leaked = r.kind.reportedLeaks(mg)
	if overdue, _ := r.splitDue(mg, began); overdue > 0 || state.veto.Outdated {
		r.limiter.grant(toRepair, req)
	}
	res, err := r.reconcileUnlessDelayed(ctx, req, mg, state)
	if err != nil {
		return res, err
	}
	return r.requeueWhenDue(req, res, mg, state, began), nil
}

// reconcileUnlessDelayed calls the runtime's reconciler, unless the rate limit, the fair queue, an
// outage or the blocked back-off delays the resource.
func (r *reconciler[T]) reconcileUnlessDelayed(ctx context.Context, req reconcile.Request, mg T, state *reconcileState) (reconcile.Result, error) {
	to, d := r.limiter.begin(req, userIsWaiting(mg, state))
	if d > 0 {
		return requeueLowPriority(d), nil
	}
	// A namespace's deletion can be thousands of deletions, behind which the other withdrawals would wait.
	if state.leaked || !meta.WasDeleted(mg) && verdictOn(mg, state.veto, r.clock.Now()).Pending != "" {
		to = toClose
	}
	uid, part := mg.GetUID(), partitionOf(mg)
	if !r.fairQueue.enter(part, state, req, to.refine(r.kind.MayOwn(mg)), r.clock.Now()) {
		r.limiter.postpone(req, to)
		return reconcile.Result{RequeueAfter: jitter(maxQueueWait, 0.2)}, nil
	}
	defer func() {
		r.options.Enqueuer.admit(r.subscriber(req.NamespacedName).Kind, r.fairQueue.leave(part, state, r.clock.Now()))
	}()
	if to == toResync && mg.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue {
		// A synced resource has no write to send or retry, so it can wait during an outage.
		if d := r.outages.wait(ConfigOf(mg), r.clock.Now()); d > 0 {
			r.limiter.postpone(req, to)
			return requeueLowPriority(d), nil
		}
	}
	ctx = connection.WithWait(withState(ctx, state), func() func() { return state.gatewayWait.begin(r.clock.Now) })
	ctx = connection.OnUnordered(ctx, func() { r.recorder.Event(mg, events.UnorderedWrite()) })

	fingerprint := ""
	if !meta.WasDeleted(mg) {
		fingerprint = r.inputFingerprint(ctx, mg)
		if wait, blocked := r.blocked.remaining(uid, fingerprint, r.clock.Now()); blocked {
			if !r.shouldRetry(ctx, mg) {
				r.logFor(mg).Debug("Not retrying yet, because no input has changed since the last error", "wait", wait.String())
				return requeueLowPriority(r.untilNextCheck(wait)), nil
			}
			r.blocked.end(uid)
		}
	}

	r.options.Gateways.BeginRead(r.subscriber(req.NamespacedName))
	res, err := r.runtime.Reconcile(ctx, req)
	if err != nil {
		// This error is from the API server, not the gateway. The work queue backs off.
		return reconcile.Result{}, err
	}
	return r.next(mg, fingerprint, res, state), nil
}

// next decides when to requeue the managed resource.
func (r *reconciler[T]) next(mg T, fingerprint string, res reconcile.Result, state *reconcileState) reconcile.Result {
	uid := mg.GetUID()
	var blocked *blockedError
	if errors.As(state.err, &blocked) && !meta.WasDeleted(mg) {
		r.requeues.forget(uid)
		now, atMost := r.clock.Now(), blocked.atMost
		if !state.graceEnd.IsZero() {
			// Only a retry can show that the problem has outlasted its grace period.
			atMost = min(atMost, state.graceEnd.Sub(now))
		}
		wait := r.blocked.block(uid, fingerprint, now, atMost)
		r.options.Metrics.Blocked(gateway.Kind(r.kind.GroupVersionKind.Kind))
		return requeueLowPriority(nonZero(r.untilNextCheck(wait)))
	}
	if state.err != nil {
		r.requeues.forget(uid)
		if gatewaycache.IsShared(state.err) {
			r.outages.reported(ConfigOf(mg), r.clock.Now())
			// The resource is enqueued as soon as the gateway is readable again.
			return requeueLowPriority(jitter(maxBlocked, 0.2))
		}
		if d, ok := retryDelay(state.err); ok {
			// Jitter only upwards: an earlier retry would just be told to wait again.
			return reconcile.Result{RequeueAfter: nonZero(d + jitter(d/20, 1))}
		}
		return reconcile.Result{RequeueAfter: r.failures.next(uid)}
	}
	r.blocked.forget(uid)
	r.failures.forget(uid)
	if res.Requeue { //nolint:staticcheck // The runtime still requests a requeue this way.
		return reconcile.Result{RequeueAfter: r.requeues.next(uid)}
	}
	r.requeues.forget(uid)
	if state.settled && !state.keepPolling && r.options.Gateways.IsSubscribed(r.subscriber(client.ObjectKeyFromObject(mg))) {
		// The resource is enqueued when its gateway object changes, so it need not poll.
		return requeueLowPriority(jitter(r.options.ResyncInterval, 0.2))
	}
	return requeueLowPriority(res.RequeueAfter)
}

// requeueLowPriority requeues after d, behind user edits. A zero d does not requeue.
func requeueLowPriority(d time.Duration) reconcile.Result {
	return reconcile.Result{RequeueAfter: d, Priority: new(handler.LowPriority)}
}

// subscriber identifies a managed resource as a subscriber to changes at its gateway.
func (r *reconciler[T]) subscriber(name types.NamespacedName) connection.Subscriber {
	return connection.Subscriber{Kind: gateway.Kind(r.kind.GroupVersionKind.Kind), Name: name}
}

// nonZero returns at least a millisecond, because a RequeueAfter of zero does not requeue.
func nonZero(d time.Duration) time.Duration { return max(d, time.Millisecond) }

// untilNextCheck returns the requeue delay of a blocked resource: until the back-off ends, or
// until Kind.ShouldRetry is due.
func (r *reconciler[T]) untilNextCheck(wait time.Duration) time.Duration {
	if r.kind.ShouldRetry == nil {
		return wait
	}
	return min(wait, jitter(r.poll, 0.1))
}

// shouldRetry reports whether a blocked resource must be reconciled before its back-off ends.
func (r *reconciler[T]) shouldRetry(ctx context.Context, mg T) bool {
	if r.kind.ShouldRetry == nil {
		return false
	}
	env, err := r.Environment(ctx, mg)
	if err != nil {
		return false
	}
	now, err := r.kind.ShouldRetry(ctx, mg, env)
	if err != nil {
		r.logFor(mg).Debug("Cannot check whether a blocked managed resource needs a retry", "error", err)
	}
	return now
}

// inputFingerprint covers every input whose change could fix a blocking error.
func (r *reconciler[T]) inputFingerprint(ctx context.Context, mg T) string {
	a, veto := mg.GetAnnotations(), stateFrom(ctx).veto
	overdue, _ := r.splitDue(mg, r.clock.Now())
	fingerprint := []string{
		fmt.Sprint(mg.GetGeneration(), overdue, r.options.Gateways.ParentChanges(r.subscriber(client.ObjectKeyFromObject(mg)))),
		a[meta.AnnotationKeyExternalName],
		a[meta.AnnotationKeyReconcileRequestedAt],
		a[meta.AnnotationKeyReconciliationPaused],
		a[gatewayv1alpha1.AnnotationRotateToken],
		a[gatewayv1alpha1.AnnotationLeaked],
		a[gatewayv1alpha1.AnnotationBaseline],
		fmt.Sprint(veto.Grant, veto.PlanCause),
	}
	if gw, err := gatewayFor(ctx, r.options.Gateways, mg); err != nil {
		fingerprint = append(fingerprint, err.Error())
	} else {
		fingerprint = append(fingerprint, gw.ConfigVersion(), string(gw.Generation()), gw.Location().String())
	}
	if r.kind.Secrets != nil {
		for _, name := range r.kind.Secrets(mg) {
			s := &metav1.PartialObjectMetadata{}
			s.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
			if err := r.cache.Get(ctx, types.NamespacedName{Namespace: mg.GetNamespace(), Name: name}, s); err != nil {
				fingerprint = append(fingerprint, name)
				continue
			}
			fingerprint = append(fingerprint, name, string(s.GetUID()), s.GetResourceVersion())
		}
	}
	if r.kind.InputFingerprint != nil {
		fingerprint = append(fingerprint, r.kind.InputFingerprint(ctx, mg))
	}
	return strings.Join(fingerprint, "\n")
}

// forget drops all in-memory state of a managed resource.
func (r *reconciler[T]) forget(uid types.UID) {
	if uid == "" {
		return
	}
	r.blocked.forget(uid)
	r.failures.forget(uid)
	r.requeues.forget(uid)
	r.writes.Forget(uid)
	if r.kind.Forget != nil {
		r.kind.Forget(uid)
	}
}
