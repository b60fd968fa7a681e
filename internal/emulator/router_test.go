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

package emulator

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestRouterPoll(t *testing.T) {
	const ms = time.Millisecond
	create := func(g *Gateway) { g.AddSubscription(Subscription{ID: "s", APIHandle: "books"}, "token") }
	remove := func(g *Gateway) { g.DeleteSubscription("s") }
	revoke := func(g *Gateway) { g.SetSubscriptionStatus("s", "REVOKED") }

	type write struct {
		at time.Duration
		do func(*Gateway)
	}
	type args struct {
		poll   time.Duration
		writes []write
		callAt time.Duration
	}
	type want struct{ Accepted, Behind bool }
	cases := map[string]struct {
		reason string
		args   args
		want   want
	}{
		"NoDelay": {
			reason: "Without a poll interval, a write reaches the router at once.",
			args:   args{writes: []write{{0, create}}},
			want:   want{Accepted: true},
		},
		"BeforeTick": {
			reason: "A new token is refused until the router polls.",
			args:   args{poll: 3000 * ms, writes: []write{{1000 * ms, create}}, callAt: 2999 * ms},
			want:   want{Behind: true},
		},
		"AtTick": {
			reason: "The delay depends on the ticker, not on the time of the write.",
			args:   args{poll: 3000 * ms, writes: []write{{2999 * ms, create}}, callAt: 3000 * ms},
			want:   want{Accepted: true},
		},
		"WriteAfterIdleTicks": {
			reason: "A tick that passed before a write does not deliver the write.",
			args:   args{poll: 3000 * ms, writes: []write{{10000 * ms, create}}, callAt: 11999 * ms},
			want:   want{Behind: true},
		},
		"TickerKeepsItsPhase": {
			reason: "Idle ticks do not shift the ticker.",
			args:   args{poll: 3000 * ms, writes: []write{{10000 * ms, create}}, callAt: 12000 * ms},
			want:   want{Accepted: true},
		},
		"RevokedBeforeTick": {
			reason: "A revoked token works until the router polls.",
			args:   args{poll: 3000 * ms, writes: []write{{0, create}, {4000 * ms, revoke}}, callAt: 5999 * ms},
			want:   want{Accepted: true, Behind: true},
		},
		"RevokedAtTick": {
			reason: "A revoked token is refused after the poll.",
			args:   args{poll: 3000 * ms, writes: []write{{0, create}, {4000 * ms, revoke}}, callAt: 6000 * ms},
		},
		"GapBetweenTicks": {
			reason: "The router never sees a delete and a create between two polls.",
			args:   args{poll: 3000 * ms, writes: []write{{0, create}, {4000 * ms, remove}, {4010 * ms, create}}, callAt: 4020 * ms},
			want:   want{Accepted: true, Behind: true},
		},
		"GapAcrossTick": {
			reason: "A poll between a delete and a create refuses calls for a whole interval.",
			args:   args{poll: 3000 * ms, writes: []write{{0, create}, {5995 * ms, remove}, {6005 * ms, create}}, callAt: 8999 * ms},
			want:   want{Behind: true},
		},
		"Cleared": {
			reason: "The router forgets the content of a lost database too.",
			args:   args{poll: 3000 * ms, writes: []write{{0, create}, {4000 * ms, (*Gateway).Clear}}, callAt: 6000 * ms},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			started := time.Date(2026, time.March, 1, 12, 0, 1, 0, time.UTC)
			now := started
			g := New(Options{RouterPoll: tc.args.poll, Now: func() time.Time { return now }})
			g.AddAPI("books")
			for _, w := range tc.args.writes {
				now = started.Add(w.at)
				w.do(g)
			}
			now = started.Add(tc.args.callAt)
			got := want{Accepted: g.LetThrough("books", "token"), Behind: g.RouterBehind()}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("\n%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}
