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
	"fmt"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

func request(name string) reconcile.Request {
	return reconcile.Request{NamespacedName: types.NamespacedName{Namespace: "ns", Name: name}}
}

// Whoever has a slow gateway waits for it, and nobody else does.
//
// contract: A4
func TestFairQueue(t *testing.T) {
	began := time.Unix(1000, 0)
	l := newFairQueue(48)
	enter := func(reason, lane string, now time.Time, want bool) *reconcileState {
		t.Helper()
		p := &reconcileState{}
		if got := l.enter(lane, p, request("any"), toResync, now); got != want {
			t.Errorf("%s enter(%s): %t, want %t", reason, lane, got, want)
		}
		return p
	}
	asks := func(p *reconcileState) (answered func()) {
		return p.gatewayWait.begin(func() time.Time { return began })
	}
	var under []*reconcileState
	for range 6 {
		under = append(under, enter("There is room.", "a", began, true))
	}
	enter("A lane has a width.", "a", began, false)
	enter("Another lane has its own.", "b", began, true)

	for _, p := range under[2:] {
		l.leave("a", p, began)
	}
	l.leave("a", enter("Whatever takes time elsewhere leaves room.", "a", began.Add(time.Hour), true), began)
	asks(under[0])
	first, second := asks(under[1]), asks(under[1])
	l.leave("a", enter("A quick gateway leaves room.", "a", began.Add(slowAfter), true), began)
	enter("A slow one does not.", "a", began.Add(slowAfter+time.Millisecond), false)
	first()
	enter("Until it has answered all that it was asked.", "a", began.Add(slowAfter+time.Millisecond), false)
	second()
	l.leave("a", enter("Then it does.", "a", began.Add(slowAfter+time.Millisecond), true), began)
	asks(under[1])
	l.leave("a", under[0], began)
	l.leave("a", enter("Until the pass ends.", "a", began.Add(slowAfter+time.Millisecond), true), began)
	for name, in := range l.partitions {
		for p := range in.running {
			l.leave(name, p, began)
		}
	}
	if len(l.partitions) != 0 {
		t.Error("a lane is remembered that nobody is in")
	}
	if next := l.leave("nobody's", &reconcileState{}, began); next != nil {
		t.Errorf("%v wait for a lane that nobody was in", next)
	}
}

// A revocation does not wait for one of a burst's creates to end.
//
// contract: A4
func TestFairQueueLetsAChangePassCreates(t *testing.T) {
	now := time.Unix(1000, 0)
	cases := map[string]struct {
		running, next purpose
		slow, want    bool
	}{
		"ChangeAmongCreates": {running: toCreate, next: toChange, want: true},
		"ChangeAmongChanges": {running: toChange, next: toChange},
		"ChangeAmongResyncs": {running: toResync, next: toChange},
		"CreateAmongCreates": {running: toCreate, next: toCreate},
		"SlowGateway":        {running: toCreate, next: toChange, slow: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			fq := newFairQueue(24)
			for range fq.perPartition {
				state := &reconcileState{}
				if tc.slow {
					state.gatewayWait.begin(func() time.Time { return now.Add(-2 * slowAfter) })
				}
				fq.enter("a", state, request("running"), tc.running, now.Add(-2*slowAfter))
			}
			if got := fq.enter("a", &reconcileState{}, request("next"), tc.next, now); got != tc.want {
				t.Errorf("enter: %t, want %t", got, tc.want)
			}
			if fq.enter("a", &reconcileState{}, request("another"), toChange, now) && tc.want {
				t.Error("a second change passed as well")
			}
		})
	}
}

// However many gateways hang, there is a worker for who leads to another one.
//
// contract: A4
func TestFairQueueWithManySlowGateways(t *testing.T) {
	now := time.Unix(1000, 0)
	const workers = 96
	l, under := newFairQueue(workers), 0
	for n := range 10 {
		lane := strconv.Itoa(n)
		for l.enter(lane, &reconcileState{}, request("any"), toResync, now) {
			under++
		}
	}
	if under >= workers {
		t.Errorf("all of %d workers wait", workers)
	}
	if !l.enter("healthy", &reconcileState{}, request("edited"), toChange, now) {
		t.Error("who leads elsewhere is not let in")
	}
}

// Those who wait are let in as others leave, in their order, and first those that
// somebody waits for.
//
// contract: A4
func TestFairQueueOrder(t *testing.T) {
	now := time.Unix(1000, 0)
	l := newFairQueue(16)
	first, second := &reconcileState{}, &reconcileState{}
	asks := func(p *reconcileState) { p.gatewayWait.begin(func() time.Time { return now }) }
	for _, p := range []*reconcileState{first, second} {
		if !l.enter("a", p, request("in"), toResync, now) {
			t.Fatal("a lane of two is full with less")
		}
		asks(p)
	}
	for _, name := range []string{"patient", "other", "patient", "gone"} {
		l.enter("a", &reconcileState{}, request(name), toResync, now)
	}
	l.enter("a", &reconcileState{}, request("edited"), toChange, now)
	l.enter("a", &reconcileState{}, request("other"), toChange, now)

	leave := func(p *reconcileState, at time.Time, want ...string) {
		t.Helper()
		var got []string
		for _, r := range l.leave("a", p, at) {
			got = append(got, r.Name)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("let in: -want, +got:\n%s", diff)
		}
	}
	leave(first, now, "edited")
	if l.enter("a", &reconcileState{}, request("overtakes"), toChange, now) {
		t.Error("the place of who was let in is taken by another")
	}
	in := &reconcileState{}
	l.enter("a", in, request("edited"), toChange, now)
	leave(in, now, "patient")
	l.enter("a", in, request("patient"), toResync, now)
	leave(in, now.Add(2*slowAfter))
	// Whatever comes to an end lets in as many as there is room for.
	leave(second, now.Add(2*slowAfter), "other", "gone")
	leave(&reconcileState{}, now.Add(2*slowAfter))
	// A place is not kept for ever.
	leave(&reconcileState{}, now.Add(3*slowAfter+slotReservedFor), "overtakes")
	leave(&reconcileState{}, now.Add(4*slowAfter+2*slotReservedFor))
	if len(l.partitions) != 0 {
		t.Errorf("%d lanes are remembered", len(l.partitions))
	}
}

// Nobody waits for all that was asked for before, unless it is of their own sort.
//
// contract: A4, S23, S30
func TestFairQueueRoundRobin(t *testing.T) {
	type waiter struct {
		namespace, name string
		to              purpose
	}
	cases := map[string]struct {
		reason string
		args   []waiter
		want   []string
	}{
		"Tenants": {
			reason: "Namespaces take turns, and who asks twice has one place.",
			args:   []waiter{{"busy", "1", toChange}, {"busy", "2", toChange}, {"busy", "3", toChange}, {"quiet", "new", toChange}, {"quiet", "new", toChange}},
			want:   []string{"1", "new", "2", "3"},
		},
		"Revocation": {
			reason: "An edit does not wait for all that its own namespace creates.",
			args:   []waiter{{"ns", "1", toCreate}, {"ns", "2", toCreate}, {"ns", "3", toCreate}, {"ns", "revoked", toChange}},
			want:   []string{"1", "revoked", "2", "3"},
		},
		"Drift": {
			reason: "What was changed at the gateway does not wait until nobody asks for anything.",
			args:   []waiter{{"busy", "1", toCreate}, {"busy", "2", toChange}, {"busy", "3", toCreate}, {"quiet", "drifted", toRepair}},
			want:   []string{"1", "drifted", "2", "3"},
		},
		"DriftAmongResyncs": {
			reason: "Nor for all resyncs.",
			args:   []waiter{{"ns", "1", toResync}, {"ns", "2", toResync}, {"ns", "drifted", toResync}, {"ns", "drifted", toRepair}},
			want:   []string{"1", "drifted", "2"},
		},
		"Resync": {
			reason: "An edit overtakes resyncs, its own too.",
			args:   []waiter{{"ns", "1", toResync}, {"other", "2", toResync}, {"ns", "edited", toResync}, {"ns", "edited", toChange}},
			want:   []string{"edited", "1", "2"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			now := time.Unix(1000, 0)
			l, under := newFairQueue(8), &reconcileState{}
			l.enter("a", under, request("in"), toResync, now)
			for _, w := range tc.args {
				l.enter("a", &reconcileState{}, reconcile.Request{NamespacedName: types.NamespacedName{Namespace: w.namespace, Name: w.name}}, w.to, now)
			}
			var got []string
			for next := l.leave("a", under, now); len(next) == 1 && l.enter("a", under, next[0], toResync, now); next = l.leave("a", under, now) {
				got = append(got, next[0].Name)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s\nlet in: -want, +got:\n%s", tc.reason, diff)
			}
			if len(l.partitions) > 0 {
				t.Errorf("%d lanes are remembered", len(l.partitions))
			}
		})
	}
}

// What is edited waits as a create while it holds nothing, so that it takes turns with edits.
//
// contract: A4
func TestWaitsAsCreateOrChange(t *testing.T) {
	for deployed, want := range map[bool]purpose{false: toCreate, true: toChange} {
		o := fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) { o.Status.Deployed = deployed })
		b, lane := newFixture(t, o), partitionOf(o)
		for range b.fairQueue.perPartition {
			b.fairQueue.enter(lane, &reconcileState{}, request("in"), toResync, start)
		}
		b.limiter.markUrgent(request(o.GetName()))
		b.reconcile()
		if got := b.fairQueue.partitions[lane].waiting[request(o.GetName())]; got != want {
			t.Errorf("deployed %t: it waits for purpose %d, want %d", deployed, got, want)
		}
	}
}

// Whoever is gone leaves its place to the next.
//
// contract: A4
func TestFairQueueForget(t *testing.T) {
	now := time.Unix(1000, 0)
	l := newFairQueue(8)
	in := &reconcileState{}
	if !l.enter("a", in, request("in"), toResync, now) {
		t.Fatal("an empty lane is full")
	}
	for _, name := range []string{"gone", "deleted", "next"} {
		l.enter("a", &reconcileState{}, request(name), toResync, now)
	}
	if diff := cmp.Diff([]reconcile.Request{request("gone")}, l.leave("a", in, now)); diff != "" {
		t.Errorf("let in: -want, +got:\n%s", diff)
	}
	for _, tc := range []struct {
		forget string
		want   []reconcile.Request
	}{
		{forget: "deleted"},
		{forget: "stranger"},
		{forget: "gone", want: []reconcile.Request{request("next")}},
		{forget: "next"},
	} {
		if diff := cmp.Diff(tc.want, l.forget(request(tc.forget), now)); diff != "" {
			t.Errorf("let in as %s is forgotten: -want, +got:\n%s", tc.forget, diff)
		}
	}
	if len(l.partitions) != 0 {
		t.Errorf("%d lanes are remembered", len(l.partitions))
	}
}

// What somebody waits for is not held back by the limit, and does not use it up. All else
// waits for its time once.
//
// contract: A4
func TestRateLimiter(t *testing.T) {
	// One at once, and one an hour.
	p := newRateLimiter(&workqueue.TypedBucketRateLimiter[string]{Limiter: rate.NewLimiter(rate.Every(time.Hour), 1)})
	begin := func(name string, awaited bool, wantTo purpose, want time.Duration) {
		t.Helper()
		to, d := p.begin(request(name), awaited)
		if to != wantTo || d.Round(time.Minute) != want {
			t.Errorf("%s: purpose %d, to wait %s", name, to, d)
		}
	}
	begin("edited", true, toChange, 0)
	begin("edited", true, toChange, 0)
	begin("polled", false, toResync, 0)
	begin("next", false, toResync, time.Hour)
	begin("edited", true, toChange, 0)
	p.markUrgent(request("next"))
	begin("next", false, toChange, 0)
	begin("next", false, toResync, 2*time.Hour)
	begin("next", false, toResync, 0)
	// Who finds that there is no room has done nothing yet.
	for range 3 {
		p.postpone(request("next"), toResync)
		begin("next", false, toResync, 0)
	}
	p.postpone(request("edited"), toChange)
	p.grant(toRepair, request("edited"))
	begin("edited", false, toChange, 0)
	p.markUrgent(request("next"))
	p.forget(request("next"))
	begin("next", false, toResync, 3*time.Hour)
	p.forget(request("next"))
	if len(p.exempt) != 0 {
		t.Errorf("remembered: %v", p.exempt)
	}
}

// What was changed at a gateway does not wait for the limit, which thousands of resyncs may have
// used up. Those whose gateway is merely back do.
//
// contract: S30
func TestRateLimiterAfterGatewayChange(t *testing.T) {
	p := newRateLimiter(&workqueue.TypedBucketRateLimiter[string]{Limiter: rate.NewLimiter(rate.Every(time.Hour), 1)})
	p.begin(request("resync"), false)
	w, q := &Enqueuer{Metrics: metrics.New("test")}, priorityqueue.New[reconcile.Request]("")
	defer q.ShutDown()
	w.register(gateway.KindSubscription, limitedQueue{queue: q, limiter: p, memories: &memories{}})
	for cause, waits := range map[gatewaycache.Cause]bool{gatewaycache.Changed: false, gatewaycache.ExistenceChanged: false, gatewaycache.Readable: true, gatewaycache.Unreadable: true} {
		req := request(string(cause))
		w.Enqueue(gateway.KindSubscription, cause, []types.NamespacedName{req.NamespacedName})
		if to, d := p.begin(req, false); d > 0 != waits || to == toRepair == waits {
			t.Errorf("%s: it waits %s, for purpose %d", cause, d, to)
		}
	}
}

// Ten a second tell of an outage, and nobody waits for that once it is over.
//
// contract: A4, A10
func TestOutageReportsAreSpaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, q := &Enqueuer{Metrics: metrics.New("test")}, priorityqueue.New[reconcile.Request]("")
		defer q.ShutDown()
		w.register(gateway.KindSubscription, limitedQueue{queue: q, limiter: newRateLimiter(nil), memories: &memories{}})
		all := make([]types.NamespacedName, 100)
		for i := range all {
			all[i].Name = strconv.Itoa(i)
		}
		takes := func(cause gatewaycache.Cause, n int, want time.Duration) {
			t.Helper()
			began := time.Now()
			w.Enqueue(gateway.KindSubscription, cause, all)
			for range n {
				req, _ := q.Get()
				q.Done(req)
			}
			if got := time.Since(began); got != want {
				t.Errorf("%s: %d came within %s, want %s", cause, n, got, want)
			}
		}
		takes(gatewaycache.Unreadable, 11, time.Second)
		takes(gatewaycache.Readable, len(all), 0)
	})
}

// A tenant has one lane, however many configurations it makes.
func TestPartitionOf(t *testing.T) {
	uses := func(namespace, kind, name string) *gatewayv1alpha1.Subscription {
		s := &gatewayv1alpha1.Subscription{}
		s.SetNamespace(namespace)
		s.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: kind, Name: name})
		return s
	}
	if a, b := partitionOf(uses("team", v1alpha1.ProviderConfigKind, "a")), partitionOf(uses("team", v1alpha1.ProviderConfigKind, "b")); a != b {
		t.Errorf("two lanes for one namespace: %s, %s", a, b)
	}
	if a, b := partitionOf(uses("team", v1alpha1.ClusterProviderConfigKind, "a")), partitionOf(uses("other", v1alpha1.ClusterProviderConfigKind, "a")); a != b {
		t.Errorf("two lanes for one configuration: %s, %s", a, b)
	}
	if a, b := partitionOf(uses("team", v1alpha1.ProviderConfigKind, "a")), partitionOf(uses("a", v1alpha1.ClusterProviderConfigKind, "team")); a == b {
		t.Errorf("one lane for two: %s", a)
	}
}

// Only the reconciles of a burst share lists, and only lists that began after their resource's last change.
//
// contract: A10
func TestBurstSince(t *testing.T) {
	fq, began := newFairQueue(8*burstSize), time.Unix(1000, 0)
	enter := func(name, version string, after time.Duration) (*reconcileState, bool) {
		state := &reconcileState{version: version}
		return state, fq.enter("a", state, request(name), toChange, began.Add(after))
	}
	var running []*reconcileState
	for i := range burstSize {
		state, _ := enter(fmt.Sprint(i), "1", 0)
		if inBurst := i == burstSize-1; state.since.IsZero() == inBurst {
			t.Errorf("reconcile %d has been due since %s", i+1, state.since)
		}
		running = append(running, state)
	}
	enter("queued", "1", time.Second)
	enter("queued", "1", 2*time.Second)
	enter("edited", "1", time.Second)
	for _, state := range running {
		fq.leave("a", state, began.Add(3*time.Second))
	}
	if state, ok := enter("queued", "1", 4*time.Second); !ok || !state.since.Equal(began.Add(time.Second)) {
		t.Errorf("a queued request has been due since %s, want since it was first queued", state.since)
	}
	if state, ok := enter("edited", "2", 4*time.Second); !ok || !state.since.Equal(began.Add(4*time.Second)) {
		t.Errorf("a request whose resource changed has been due since %s, want now", state.since)
	}
}

// Withdrawals get half of the workers, and leave the other half to other gateways.
func TestFairQueueWidensForWithdrawals(t *testing.T) {
	const workers = 48
	for to, want := range map[purpose]int{toChange: workers / 8, toClose: workers / 2} {
		fq, running := newFairQueue(workers), 0
		for range workers {
			if fq.enter("a", &reconcileState{}, request("any"), to, time.Unix(1000, 0)) {
				running++
			}
		}
		if running != want {
			t.Errorf("purpose %d: want %d reconciles, got %d", to, want, running)
		}
	}
}
