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

package fairqueue

import (
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

func request(name string) reconcile.Request {
	return reconcile.Request{NamespacedName: types.NamespacedName{Namespace: "ns", Name: name}}
}

// Whoever has a slow gateway waits for it, and nobody else does.
//
// contract: A4
func TestFairQueue(t *testing.T) {
	began := time.Unix(1000, 0)
	l := New(48)
	enter := func(reason, lane string, now time.Time, want bool) *Ticket {
		t.Helper()
		p := &Ticket{}
		if got := l.Enter(lane, p, request("any"), ToResync, now); got != want {
			t.Errorf("%s enter(%s): %t, want %t", reason, lane, got, want)
		}
		return p
	}
	asks := func(p *Ticket) (answered func()) {
		return p.BeginWait(func() time.Time { return began })
	}
	var under []*Ticket
	for range 6 {
		under = append(under, enter("There is room.", "a", began, true))
	}
	enter("A lane has a width.", "a", began, false)
	enter("Another lane has its own.", "b", began, true)

	for _, p := range under[2:] {
		l.Leave("a", p, began)
	}
	l.Leave("a", enter("Whatever takes time elsewhere leaves room.", "a", began.Add(time.Hour), true), began)
	asks(under[0])
	first, second := asks(under[1]), asks(under[1])
	l.Leave("a", enter("A quick gateway leaves room.", "a", began.Add(slowAfter), true), began)
	enter("A slow one does not.", "a", began.Add(slowAfter+time.Millisecond), false)
	first()
	enter("Until it has answered all that it was asked.", "a", began.Add(slowAfter+time.Millisecond), false)
	second()
	l.Leave("a", enter("Then it does.", "a", began.Add(slowAfter+time.Millisecond), true), began)
	asks(under[1])
	l.Leave("a", under[0], began)
	l.Leave("a", enter("Until the pass ends.", "a", began.Add(slowAfter+time.Millisecond), true), began)
	for name, in := range l.partitions {
		for p := range in.running {
			l.Leave(name, p, began)
		}
	}
	if len(l.partitions) != 0 {
		t.Error("a lane is remembered that nobody is in")
	}
	if next := l.Leave("nobody's", &Ticket{}, began); next != nil {
		t.Errorf("%v wait for a lane that nobody was in", next)
	}
}

// A revocation does not wait for one of a burst's creates to end.
//
// contract: A4
func TestFairQueueLetsAChangePassCreates(t *testing.T) {
	now := time.Unix(1000, 0)
	cases := map[string]struct {
		running, next Purpose
		slow, want    bool
	}{
		"ChangeAmongCreates": {running: ToCreate, next: ToChange, want: true},
		"ChangeAmongChanges": {running: ToChange, next: ToChange},
		"ChangeAmongResyncs": {running: ToResync, next: ToChange},
		"CreateAmongCreates": {running: ToCreate, next: ToCreate},
		"SlowGateway":        {running: ToCreate, next: ToChange, slow: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			fq := New(24)
			for range fq.perPartition {
				ticket := &Ticket{}
				if tc.slow {
					ticket.BeginWait(func() time.Time { return now.Add(-2 * slowAfter) })
				}
				fq.Enter("a", ticket, request("running"), tc.running, now.Add(-2*slowAfter))
			}
			if got := fq.Enter("a", &Ticket{}, request("next"), tc.next, now); got != tc.want {
				t.Errorf("enter: %t, want %t", got, tc.want)
			}
			if fq.Enter("a", &Ticket{}, request("another"), ToChange, now) && tc.want {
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
	l, under := New(workers), 0
	for n := range 10 {
		lane := strconv.Itoa(n)
		for l.Enter(lane, &Ticket{}, request("any"), ToResync, now) {
			under++
		}
	}
	if under >= workers {
		t.Errorf("all of %d workers wait", workers)
	}
	if !l.Enter("healthy", &Ticket{}, request("edited"), ToChange, now) {
		t.Error("who leads elsewhere is not let in")
	}
}

// Those who wait are let in as others leave, in their order, and first those that
// somebody waits for.
//
// contract: A4
func TestFairQueueOrder(t *testing.T) {
	now := time.Unix(1000, 0)
	l := New(16)
	first, second := &Ticket{}, &Ticket{}
	asks := func(p *Ticket) { p.BeginWait(func() time.Time { return now }) }
	for _, p := range []*Ticket{first, second} {
		if !l.Enter("a", p, request("in"), ToResync, now) {
			t.Fatal("a lane of two is full with less")
		}
		asks(p)
	}
	for _, name := range []string{"patient", "other", "patient", "gone"} {
		l.Enter("a", &Ticket{}, request(name), ToResync, now)
	}
	l.Enter("a", &Ticket{}, request("edited"), ToChange, now)
	l.Enter("a", &Ticket{}, request("other"), ToChange, now)

	leave := func(p *Ticket, at time.Time, want ...string) {
		t.Helper()
		var got []string
		for _, r := range l.Leave("a", p, at) {
			got = append(got, r.Name)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("let in: -want, +got:\n%s", diff)
		}
	}
	leave(first, now, "edited")
	if l.Enter("a", &Ticket{}, request("overtakes"), ToChange, now) {
		t.Error("the place of who was let in is taken by another")
	}
	in := &Ticket{}
	l.Enter("a", in, request("edited"), ToChange, now)
	leave(in, now, "patient")
	l.Enter("a", in, request("patient"), ToResync, now)
	leave(in, now.Add(2*slowAfter))
	// Whatever comes to an end lets in as many as there is room for.
	leave(second, now.Add(2*slowAfter), "other", "gone")
	leave(&Ticket{}, now.Add(2*slowAfter))
	// A place is not kept for ever.
	leave(&Ticket{}, now.Add(3*slowAfter+slotReservedFor), "overtakes")
	leave(&Ticket{}, now.Add(4*slowAfter+2*slotReservedFor))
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
		to              Purpose
	}
	cases := map[string]struct {
		reason string
		args   []waiter
		want   []string
	}{
		"Tenants": {
			reason: "Namespaces take turns, and who asks twice has one place.",
			args:   []waiter{{"busy", "1", ToChange}, {"busy", "2", ToChange}, {"busy", "3", ToChange}, {"quiet", "new", ToChange}, {"quiet", "new", ToChange}},
			want:   []string{"1", "new", "2", "3"},
		},
		"Revocation": {
			reason: "An edit does not wait for all that its own namespace creates.",
			args:   []waiter{{"ns", "1", ToCreate}, {"ns", "2", ToCreate}, {"ns", "3", ToCreate}, {"ns", "revoked", ToChange}},
			want:   []string{"1", "revoked", "2", "3"},
		},
		"Drift": {
			reason: "What was changed at the gateway does not wait until nobody asks for anything.",
			args:   []waiter{{"busy", "1", ToCreate}, {"busy", "2", ToChange}, {"busy", "3", ToCreate}, {"quiet", "drifted", ToRepair}},
			want:   []string{"1", "drifted", "2", "3"},
		},
		"DriftAmongResyncs": {
			reason: "Nor for all resyncs.",
			args:   []waiter{{"ns", "1", ToResync}, {"ns", "2", ToResync}, {"ns", "drifted", ToResync}, {"ns", "drifted", ToRepair}},
			want:   []string{"1", "drifted", "2"},
		},
		"Resync": {
			reason: "An edit overtakes resyncs, its own too.",
			args:   []waiter{{"ns", "1", ToResync}, {"other", "2", ToResync}, {"ns", "edited", ToResync}, {"ns", "edited", ToChange}},
			want:   []string{"edited", "1", "2"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			now := time.Unix(1000, 0)
			l, under := New(8), &Ticket{}
			l.Enter("a", under, request("in"), ToResync, now)
			for _, w := range tc.args {
				l.Enter("a", &Ticket{}, reconcile.Request{NamespacedName: types.NamespacedName{Namespace: w.namespace, Name: w.name}}, w.to, now)
			}
			var got []string
			for next := l.Leave("a", under, now); len(next) == 1 && l.Enter("a", under, next[0], ToResync, now); next = l.Leave("a", under, now) {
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

// Whoever is gone leaves its place to the next.
//
// contract: A4
func TestFairQueueForget(t *testing.T) {
	now := time.Unix(1000, 0)
	l := New(8)
	in := &Ticket{}
	if !l.Enter("a", in, request("in"), ToResync, now) {
		t.Fatal("an empty lane is full")
	}
	for _, name := range []string{"gone", "deleted", "next"} {
		l.Enter("a", &Ticket{}, request(name), ToResync, now)
	}
	if diff := cmp.Diff([]reconcile.Request{request("gone")}, l.Leave("a", in, now)); diff != "" {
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
		if diff := cmp.Diff(tc.want, l.Forget(request(tc.forget), now)); diff != "" {
			t.Errorf("let in as %s is forgotten: -want, +got:\n%s", tc.forget, diff)
		}
	}
	if len(l.partitions) != 0 {
		t.Errorf("%d lanes are remembered", len(l.partitions))
	}
}

// Only the reconciles of a burst share lists, and only lists that began after their resource's last change.
//
// contract: A10
func TestBurstSince(t *testing.T) {
	fq, began := New(8*burstSize), time.Unix(1000, 0)
	enter := func(name, version string, after time.Duration) (*Ticket, bool) {
		ticket := &Ticket{Version: version}
		return ticket, fq.Enter("a", ticket, request(name), ToChange, began.Add(after))
	}
	var running []*Ticket
	for i := range burstSize {
		ticket, _ := enter(fmt.Sprint(i), "1", 0)
		if inBurst := i == burstSize-1; ticket.Since.IsZero() == inBurst {
			t.Errorf("reconcile %d has been due since %s", i+1, ticket.Since)
		}
		running = append(running, ticket)
	}
	enter("queued", "1", time.Second)
	enter("queued", "1", 2*time.Second)
	enter("edited", "1", time.Second)
	for _, ticket := range running {
		fq.Leave("a", ticket, began.Add(3*time.Second))
	}
	if ticket, ok := enter("queued", "1", 4*time.Second); !ok || !ticket.Since.Equal(began.Add(time.Second)) {
		t.Errorf("a queued request has been due since %s, want since it was first queued", ticket.Since)
	}
	if ticket, ok := enter("edited", "2", 4*time.Second); !ok || !ticket.Since.Equal(began.Add(4*time.Second)) {
		t.Errorf("a request whose resource changed has been due since %s, want now", ticket.Since)
	}
}

// Withdrawals get half of the workers, and leave the other half to other gateways.
func TestFairQueueWidensForWithdrawals(t *testing.T) {
	const workers = 48
	for to, want := range map[Purpose]int{ToChange: workers / 8, ToClose: workers / 2} {
		fq, running := New(workers), 0
		for range workers {
			if fq.Enter("a", &Ticket{}, request("any"), to, time.Unix(1000, 0)) {
				running++
			}
		}
		if running != want {
			t.Errorf("purpose %d: want %d reconciles, got %d", to, want, running)
		}
	}
}

// More edits would queue their requests before those of the withdrawal.
func TestWithdrawalAdmitsNoMoreEdits(t *testing.T) {
	start := time.Unix(1000, 0)
	fq, edits := New(48), 0
	fq.Enter("a", &Ticket{}, request("revoked"), ToClose, start)
	for fq.Enter("a", &Ticket{}, request("edited"), ToChange, start) {
		edits++
	}
	if edits != fq.perPartition {
		t.Errorf("want %d edits beside the withdrawal, got %d", fq.perPartition, edits)
	}
}
