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

package connection

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A timedCall arrives at a time and takes a time, in milliseconds of a fake clock.
type timedCall struct {
	config    string
	mark      func(context.Context) context.Context
	call      gateway.Call
	at, takes int

	// want is when the call is sent, or if negative when it is skipped.
	want int
}

// play sends calls through two provider configs of one endpoint, and one of another endpoint.
func play(t *testing.T, calls []timedCall) (got, want []int) {
	t.Helper()
	w := newFixture(t, creds("x"), config("http://gw"), config("http://gw", named("twin")), config("http://other", named("other")))
	got = make([]int, len(calls))
	began := time.Now()
	var wg sync.WaitGroup
	for i, c := range calls {
		want = append(want, c.want)
		ref, ctx := teamRef(), t.Context()
		if c.config != "" {
			ref = Ref{Kind: v1alpha1.ProviderConfigKind, Name: c.config}
		}
		g, err := w.For(ctx, ref, "team")
		if err != nil {
			t.Fatal(err)
		}
		if c.mark != nil {
			ctx = c.mark(ctx)
		}
		time.Sleep(time.Until(began.Add(time.Duration(c.at) * time.Millisecond)))
		wg.Go(func() {
			done, err := g.gate.Enter(ctx, c.call)
			if got[i] = int(time.Since(began).Milliseconds()); gateway.ReasonOf(err) == gateway.ReasonSkipped {
				got[i] = -got[i]
				return
			}
			time.Sleep(time.Duration(c.takes) * time.Millisecond)
			done(gateway.Outcome{})
		})
		synctest.Wait()
	}
	wg.Wait()
	return got, want
}

// contract: A4, S23
func TestOrderOfWrites(t *testing.T) {
	create := func(k gateway.Kind) gateway.Call { return gateway.Call{Kind: k, Verb: gateway.VerbCreate} }
	var (
		key, sub  = create(gateway.KindAPIKey), create(gateway.KindSubscription)
		deleteKey = gateway.Call{Kind: gateway.KindAPIKey, Verb: gateway.VerbDelete}
		deleteSub = gateway.Call{Kind: gateway.KindSubscription, Verb: gateway.VerbDelete}
		putSub    = gateway.Call{Kind: gateway.KindSubscription, Verb: gateway.VerbUpdate}
		list      = gateway.Call{Kind: gateway.KindAPIKey, Verb: gateway.VerbList}
	)
	// series returns n calls that arrive at once, and are sent one after another.
	series := func(n int, call gateway.Call, takes, from int) (calls []timedCall) {
		for i := range n {
			calls = append(calls, timedCall{call: call, takes: takes, want: from + i*takes})
		}
		return calls
	}
	const hangs = 30_000
	cases := map[string]struct {
		reason string
		calls  []timedCall
	}{
		"OneAtATime": {"No two writes of objects overlap, whatever their kind and provider config.", []timedCall{
			{call: key, takes: 10},
			{config: "twin", call: key, takes: 10, want: 10},
			{call: create(gateway.KindRestAPI), takes: 10, want: 20},
			{call: create(gateway.KindSubscriptionPlan), takes: 10, want: 30},
			{call: create(gateway.KindMCP), takes: 10, want: 40},
			{call: create(gateway.KindLLMProviderTemplate), takes: 10, want: 50},
			{call: create(gateway.KindLLMProvider), takes: 10, want: 60},
			{call: create(gateway.KindLLMProxy), takes: 10, want: 70},
		}},
		"NoTurn": {"Reads, writes without events and other gateways do not wait, and waiting writes hold no slot.", slices.Concat(series(5, key, 10, 0), []timedCall{
			{call: list, takes: 5},
			{call: create(gateway.KindManagedSecret), takes: 5},
			{config: "twin", call: create(gateway.KindManagedSecret), takes: 5},
			{config: "other", call: key, takes: 5},
		})},
		"Subscriptions": {"They overlap with each other only, and do not starve a key.", []timedCall{
			{call: sub, takes: 10},
			{call: sub, takes: 20},
			{call: key, takes: 10, want: 20},
			{call: sub, takes: 10, want: 30},
			{config: "twin", call: sub, takes: 10, want: 30},
		}},
		"RevocationFirst": {"Revocations pass the writes that wait.", []timedCall{
			{call: key, takes: 10},
			{call: key, takes: 10, want: 30},
			{call: putSub, mark: ForRevocation, takes: 10, want: 10},
			{call: deleteSub, takes: 10, want: 10},
			{call: deleteKey, at: 15, takes: 10, want: 20},
		}},
		"RevocationPassesHang": {"Revocations stop waiting for a write within a second, and keep their own order.", []timedCall{
			{call: key, takes: hangs},
			{call: deleteKey, takes: 10, want: 900},
			{call: deleteKey, takes: 10, want: 910},
			{call: deleteSub, at: 2000, takes: 10, want: 2000},
		}},
		"SlowRestores": {"A revocation's wait counts from its arrival, however many writes go first.", []timedCall{
			{call: key, takes: 500},
			{call: key, mark: ForRestore, takes: 800, want: 500},
			{call: key, mark: ForRestore, takes: 10, want: 1300},
			{call: deleteKey, takes: 10, want: 900},
			{call: deleteKey, takes: 10, want: 910},
		}},
		"SlowOwedTurn": {"Nor does an ordinary write that is owed a turn add to it.", slices.Concat(
			series(1, deleteKey, 50, 0), series(1, key, hangs, 450), series(8, deleteKey, 50, 50), series(1, deleteKey, 50, 900))},
		"LateRevocation": {"No write starts just before a revocation would pass it.", []timedCall{
			{call: key, takes: 890},
			{call: key, mark: ForRestore, takes: 20, want: 900},
			{call: deleteKey, takes: 10, want: 890},
		}},
		"ManyRevocations": {"Revocations that are answered stay in order however long the line is, but others need not join it.", slices.Concat(
			series(1, deleteKey, 400, 0), series(1, deleteKey, 400, 410), series(4, deleteKey, 400, 820), []timedCall{
				{call: deleteSub, takes: 10, want: 400},
				{config: "twin", call: deleteKey, at: 500, takes: 10, want: 810},
			})},
		"NoStarvation": {"An ordinary write gets a turn during many revocations.", slices.Concat(
			series(1, deleteKey, 10, 0), series(1, key, 10, 90), series(8, deleteKey, 10, 10), series(2, deleteKey, 10, 100))},
		"ForRestore": {"A key that was deleted to be rotated returns before the next is deleted.", []timedCall{
			{call: deleteKey, takes: 10},
			{call: deleteKey, takes: 10, want: 20},
			{call: key, mark: ForRestore, takes: 10, want: 10},
		}},
		"HangingConfig": {"A hanging write holds back its own provider config, and another for three seconds.", []timedCall{
			{call: key, takes: hangs},
			{call: key, want: -15_000},
			{config: "twin", call: key, takes: 10, want: 3000},
			{config: "twin", call: sub, at: 4000, takes: 10, want: 4000},
		}},
		"HangingSubscription": {"A key that waits for it does not hold back the other subscriptions for long.", []timedCall{
			{call: sub, takes: 10_000},
			{call: key, takes: 10, want: 10_000},
			{call: sub, takes: 10, want: 3000},
		}},
		"WorkersAreFreed": {"Only two writes stay behind a slow write.", []timedCall{
			{call: key, takes: 2000},
			{call: key, takes: 10, want: 2000},
			{call: sub, takes: 10, want: 2010},
			{call: key, want: -900},
			{call: sub, at: 1000, want: -1000},
		}},
		"HangingLists": {"A write that lacks a slot does not take the turn.", []timedCall{
			{call: list, takes: 5000},
			{call: list, takes: 5000},
			{call: list, takes: 5000},
			{call: key, takes: 10, want: 5000},
			{config: "twin", call: key, takes: 10},
			{call: deleteKey, takes: 10, want: 10},
		}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				got, want := play(t, tc.calls)
				if diff := cmp.Diff(want, got); diff != "" {
					t.Errorf("\n%s\nwhen each call is sent: -want, +got:\n%s", tc.reason, diff)
				}
			})
		})
	}
}

func TestDecideBacklog(t *testing.T) {
	now := time.Now()
	// events returns n events at even distances, the last of them some time ago.
	events := func(n int, every, ago time.Duration) (times []time.Time) {
		for i := n - 1; i >= 0; i-- {
			times = append(times, now.Add(-ago-time.Duration(i)*every))
		}
		return times
	}
	cases := map[string]struct {
		reason string
		events []time.Time
		want   time.Duration
	}{
		"None":     {"An idle gateway has no backlog.", nil, 0},
		"OneBatch": {"The next poll takes them all.", events(75, 0, 0), 0},
		"OneMore":  {"The last event misses that poll.", events(76, 0, 0), 3 * time.Second},
		"Burst":    {"Each batch takes a poll.", events(1000, 0, 0), 39 * time.Second},
		"Draining": {"Polls since the burst have taken a part.", events(1000, 0, 10*time.Second), 29 * time.Second},
		"Drained":  {"Or all of it.", events(1000, 0, time.Minute), 0},
		"Steady":   {"The router keeps up with 20 events a second.", events(10_000, 50*time.Millisecond, 0), 0},
		"NoCredit": {"Idle polls do not serve a later burst.", slices.Concat(events(10, 0, time.Hour), events(1000, 0, 0)), 39 * time.Second},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, decideBacklog(tc.events, now, 3*time.Second)); diff != "" {
				t.Errorf("\n%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

func TestShortPollDoesNotShortenBacklog(t *testing.T) {
	now := time.Now()
	burst := slices.Repeat([]time.Time{now}, 1000)
	if got, want := decideBacklog(burst, now, 100*time.Millisecond), decideBacklog(burst, now, 3*time.Second); got != want {
		t.Errorf("the backlog is %s, want %s as at the default poll interval", got, want)
	}
}

func TestBacklogCountsEventsOfAllConfigs(t *testing.T) {
	s := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == gateway.DefaultBasePath+"/subscriptions/absent" {
			http.Error(w, `{"status":"error","message":"Subscription not found"}`, http.StatusNotFound)
			return
		}
		w.WriteHeader(http.StatusNoContent)
	})
	w := newFixture(t, creds("x"), config(s.URL), config(s.URL, named("twin")))
	twin, err := w.For(t.Context(), Ref{Kind: v1alpha1.ProviderConfigKind, Name: "twin"}, "team")
	if err != nil {
		t.Fatal(err)
	}
	for range eventsPerPoll + 1 {
		_ = twin.DeleteSubscription(t.Context(), "present")
		_ = twin.DeleteSubscription(t.Context(), "absent")
		_ = twin.DeleteManagedSecret(t.Context(), "present")
	}
	if got := w.must(t).RouterBacklog(5 * time.Second); got != 5*time.Second {
		t.Errorf("the backlog is %s, want one poll: only the accepted deletes of subscriptions have events", got)
	}
}
