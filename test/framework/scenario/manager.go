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

package scenario

import (
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/controller"
	"github.com/crossplane/crossplane-runtime/v2/pkg/feature"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource/fake"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	// Poll is a Manager's poll interval, and the provider's default.
	Poll = time.Minute

	// refreshTick is how often a Manager lets the gateways' caches check whether a list is due.
	refreshTick = 5 * time.Second

	// shortestPause is the shortest wait that counts as a pause.
	shortestPause = 100 * time.Millisecond

	// maxBusySteps is how many steps may follow each other without a pause, before they count as a loop.
	maxBusySteps = 100
)

// A Manager reconciles a resource only when the provider would: for an event of a watch, a change in a gateway's
// cache, or a requeue. It runs the provider's own scheduling on the scenario's clock, and records nothing.
type Manager struct {
	*Env

	// Around is called in place of each reconcile, and has to call it.
	Around func(kind string, key client.ObjectKey, reconcile func())
	// ClusterID and ChangeLog take effect at the next Restart.
	ClusterID string
	ChangeLog managed.ChangeLogger

	kinds   []ScheduledKind
	running []runningKind
}

// A ScheduledKind is a kind that a Manager runs.
type ScheduledKind struct {
	index func(e *Env, i client.FieldIndexer) error
	start func(e *Env, o scheduling.Options) runningKind
}

type runningKind struct {
	*scheduling.Controller

	name  string
	queue *queue
	// countWithdrawals is the kind's part of Manager.PendingWithdrawals.
	countWithdrawals func() int
}

// Scheduled returns a kind for NewManager.
func Scheduled[T resource.ModernManaged](newKind func(client.Client) *scheduling.Kind[T]) ScheduledKind {
	return ScheduledKind{
		index: func(e *Env, i client.FieldIndexer) error { return newKind(e.provider).AddIndexes(e.t.Context(), i) },
		start: func(e *Env, o scheduling.Options) runningKind {
			// The writes are recorded apart from o.Writes, so that a reconcile does not wait for the end of ServeStale.
			k, kube := newKind(e.provider), scheduling.WrapClient(e.provider, &scheduling.Writes{}, &scheduling.InactiveKinds{}, isManaged)
			existing := k.NewList()
			framework.Must(e.t, e.Kube.List(e.t.Context(), existing))
			for _, mg := range existing.GetItems() {
				e.tracker.changes = append(e.tracker.changes, change{after: mg, initial: true})
			}
			c := k.NewController(&fake.Manager{Client: kube, Scheme: e.Kube.Scheme()}, e.provider, e.Events, o.Logger, o)
			count := func() int {
				all := k.NewList()
				framework.Must(e.t, e.Kube.List(e.t.Context(), all))
				return k.CountWithdrawals(e.t.Context(), o, func(yield func(T) bool) {
					for _, item := range all.GetItems() {
						if mg, ok := item.(T); ok && !yield(mg) {
							return
						}
					}
				})
			}
			return runningKind{Controller: c, countWithdrawals: count, name: k.GroupVersionKind.Kind, queue: &queue{clock: e.Clock, due: map[reconcile.Request]time.Time{}}}
		},
	}
}

// NewManager returns a manager that lasts as long as the test. Kinds that are due together run in the given order.
func NewManager(t TB, o Options, kinds ...ScheduledKind) *Manager {
	t.Helper()
	e := newEnv(t, o)
	e.start(o, func(i client.FieldIndexer) error {
		for _, k := range kinds {
			framework.Must(e.t, k.index(e, i))
		}
		return nil
	})
	return e.Schedule(kinds...)
}

// Schedule restarts the provider under a Manager. The scenario must have been started with these kinds.
func (e *Env) Schedule(kinds ...ScheduledKind) *Manager {
	m := e.newManager(kinds...)
	e.DriftInterval = Poll
	m.Restart()
	return m
}

// HandOver lets a Manager go on with the harness's provider, which keeps its memory and its connections. The
// scenario must have a DriftInterval.
func (h *Harness[T]) HandOver() *Manager {
	m := h.newManager(Scheduled(func(client.Client) *scheduling.Kind[T] { return h.Kind }))
	m.startKinds()
	return m
}

func (e *Env) newManager(kinds ...ScheduledKind) *Manager {
	// On a clock that stands still, the cache would serve a live read.
	e.requestTime, e.tracker.watched = time.Microsecond, true
	return &Manager{Env: e, ClusterID: ClusterID, kinds: kinds, Around: func(_ string, _ client.ObjectKey, reconcile func()) { reconcile() }}
}

// Settle runs until the gateways have accepted no write twice in a row, each time for longer than any back-off.
func (m *Manager) Settle() {
	m.t.Helper()
	accepted := func() int { return m.GatewayWrites() - m.FailedWrites() }
	for round, quiet := 0, 0; quiet < 2; round++ {
		if round == 12 {
			m.t.Fatal("the provider does not stop writing")
		}
		before := accepted()
		m.Advance(11 * time.Minute)
		if m.Run(m.DriftInterval); accepted() == before {
			quiet++
		} else {
			quiet = 0
		}
	}
}

// WantLongBackoff runs until a resource with a new problem has over six minutes to wait for its next retry. It
// checks that neither a poll nor a new label then causes a write or an event.
func (m *Manager) WantLongBackoff(mg resource.Managed) {
	m.t.Helper()
	m.Run(400 * time.Second)
	framework.Must(m.t, m.Kube.Patch(m.t.Context(), mg, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"labels":{"at":"%d"}}}`, m.Now().Unix()))))
	if mg.GetCondition(xpv2.TypeSynced).Reason != xpv2.ReasonReconcileError {
		m.t.Fatalf("%s has no problem: %v", mg.GetName(), conditionsOf(mg))
	}
	writes, events, version := m.GatewayWrites(), m.Events.len(), mg.GetResourceVersion()
	m.Run(2 * Poll)
	framework.Must(m.t, m.Kube.Get(m.t.Context(), client.ObjectKeyFromObject(mg), mg))
	if m.GatewayWrites() != writes || m.Events.len() != events || mg.GetResourceVersion() != version {
		m.t.Fatalf("%s does not wait: %d writes, the events %v, and the version %s after %s", mg.GetName(), m.GatewayWrites()-writes, m.Events.All()[events:], mg.GetResourceVersion(), version)
	}
}

// PendingWithdrawals returns the sum of the metric apiplatform_withdrawals_pending.
func (m *Manager) PendingWithdrawals() (n int) {
	for _, k := range m.running {
		n += k.countWithdrawals()
	}
	return n
}

// RunOnePoll runs until everything has been polled once.
func (m *Manager) RunOnePoll() {
	m.t.Helper()
	m.Run(Poll + 2*refreshTick)
}

// Restart the provider, which loses its memory, its connections and its queues. No time passes.
func (m *Manager) Restart() {
	m.newPool()
	m.startKinds()
}

func (m *Manager) startKinds() {
	o := m.options()
	o.ClusterID = m.ClusterID
	if m.ChangeLog != nil {
		o.Features.Enable(feature.EnableAlphaChangeLogs)
		o.ChangeLogOptions = &controller.ChangeLogOptions{ChangeLogger: m.ChangeLog}
	}
	m.running, m.tracker.changes = nil, nil
	for _, k := range m.kinds {
		r := k.start(m.Env, o)
		framework.Must(m.t, r.Source.Start(m.t.Context(), r.queue))
		m.running = append(m.running, r)
	}
}

func (e *Env) options() scheduling.Options {
	o := scheduling.Options{
		Options: controller.Options{
			Logger: logging.NewNopLogger(), PollInterval: Poll, Features: &feature.Flags{}, MaxConcurrentReconciles: 24,
			// The provider's rate limit reads the real clock.
			GlobalRateLimiter: workqueue.NewTypedMaxOfRateLimiter[string](),
		},
		ResyncInterval: time.Hour, ClusterID: ClusterID, NamespaceLabels: true, Clock: e.Clock, Jitter: func() float64 { return 0.5 },
		Gateways: e.Pool, SelfService: e.SelfService, Enqueuer: e.enqueuer, Metrics: e.enqueuer.Metrics, Writes: &scheduling.Writes{},
	}
	o.Features.Enable(feature.EnableBetaManagementPolicies)
	return o
}

// Run lets the provider run for a time. Advance, in contrast, lets time pass while the provider is frozen.
func (m *Manager) Run(d time.Duration) {
	m.t.Helper()
	for end, busy := m.Now().Add(d), 0; m.Now().Before(end); busy++ {
		m.Step()
		wait := max(min(refreshTick, end.Sub(m.Now())), 0)
		for _, k := range m.running {
			wait = k.queue.wait(wait)
		}
		if m.Advance(wait); wait >= shortestPause {
			busy = 0
		} else if busy == maxBusySteps {
			m.t.Fatal("the provider reconciles without a pause")
		}
	}
}

// Step reconciles each resource that is due, once. If kinds are named, the others stay queued.
func (m *Manager) Step(kinds ...string) {
	m.Advance(time.Millisecond)
	m.Pool.Refresh(m.t.Context())
	m.deliverChanges()
	for _, k := range m.running {
		if len(kinds) > 0 && !slices.Contains(kinds, k.name) {
			continue
		}
		for _, req := range k.queue.ready() {
			k.queue.remove(req)
			m.Around(k.name, req.NamespacedName, func() { m.reconcile(k, req) })
			m.deliverChanges()
		}
	}
}

func (m *Manager) reconcile(k runningKind, req reconcile.Request) {
	m.provider.reconciling.Store(true)
	defer m.provider.reconciling.Store(false)
	if res, err := k.Reconcile(m.t.Context(), req); err != nil {
		k.queue.AddAfter(req, time.Second)
	} else if res.RequeueAfter > 0 {
		k.queue.AddAfter(req, res.RequeueAfter)
	}
}

func (m *Manager) deliverChanges() {
	changes := m.tracker.changes
	m.tracker.changes = nil
	for _, c := range changes {
		for _, k := range m.running {
			for _, h := range k.Handlers {
				c.deliver(m.t.Context(), h, k.queue)
			}
		}
	}
}
