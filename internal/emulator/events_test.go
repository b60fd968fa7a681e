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
	"fmt"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

const (
	keysOfAPI    = "/rest-apis/api/api-keys"
	subscription = `{"apiId":"paid","subscriptionToken":"%s"}`
)

// withKey returns a gateway with the API "api", whose key "app" is "one", and the API "paid".
func withKey(t *testing.T, o Options) *Gateway {
	t.Helper()
	g := New(o)
	apply(t, g, RestAPIs, "api", keyedAPI)
	apply(t, g, RestAPIs, "paid", "context: /paid, policies: ["+tokenAuth+"], "+oneRoute)
	g.AddAPIKey("/rest-apis/api", "app", "one")
	return g
}

func request(t *testing.T, g *Gateway, method, path, body string) {
	t.Helper()
	w := httptest.NewRecorder()
	g.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), method, BasePath+path, strings.NewReader(body)))
	if w.Code >= http.StatusBadRequest {
		t.Errorf("%s %s: %d %s", method, path, w.Code, w.Body)
	}
}

// accepted lists which of "one" and "two" open an API.
func accepted(g *Gateway, handle string) (credentials []string) {
	for _, c := range []string{"one", "two"} {
		if g.CallWith(RestAPIs, handle, c).Status == http.StatusOK {
			credentials = append(credentials, c)
		}
	}
	return credentials
}

func TestKeyEvents(t *testing.T) {
	type write func(*testing.T, *Gateway)
	post := func(_ *testing.T, g *Gateway) { g.AddAPIKey("/rest-apis/api", "app", "two") }
	put := func(t *testing.T, g *Gateway) { request(t, g, http.MethodPut, keysOfAPI+"/app", `{"apiKey":"two"}`) }
	remove := func(t *testing.T, g *Gateway) { request(t, g, http.MethodDelete, keysOfAPI+"/app", "") }
	putParent := func(t *testing.T, g *Gateway) { apply(t, g, RestAPIs, "api", keyedAPI) }
	loseNext := func(_ *testing.T, g *Gateway) { g.Inject(FailOnce(Match{}, LoseEvent())) }
	restart := func(_ *testing.T, g *Gateway) { g.Restart() }
	cases := map[string]struct {
		reason string
		args   []write
		want   []string
	}{
		"Put":             {"A PUT replaces the value.", []write{put}, []string{"two"}},
		"Delete":          {"A DELETE revokes.", []write{remove}, nil},
		"DeleteAndPost":   {"A name is free after its DELETE.", []write{remove, post}, []string{"two"}},
		"PostOver":        {"The controller keeps the first key under a name.", []write{post}, []string{"one"}},
		"PostOverDelete":  {"No DELETE or POST of that name arrives any more.", []write{post, remove, post, remove}, []string{"one"}},
		"PostOverParent":  {"A PUT of a REST API brings its keys along.", []write{post, putParent}, []string{"two"}},
		"PostOverRestart": {"A restart reads the keys again.", []write{post, restart}, []string{"two"}},
		"LostDelete":      {"Neither a second DELETE nor a PUT of the parent helps.", []write{loseNext, remove, remove, putParent}, []string{"one"}},
		"LostAndRestart":  {"A restart heals a lost event.", []write{loseNext, remove, restart}, nil},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			g := withKey(t, Options{})
			for _, w := range tc.args {
				w(t, g)
			}
			if diff := cmp.Diff(tc.want, accepted(g, "api")); diff != "" {
				t.Errorf("\n%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

func TestOvertakenEvents(t *testing.T) {
	type write struct{ method, path, body string }
	deleteKey, addKey := write{http.MethodDelete, keysOfAPI + "/app", ""}, write{http.MethodPost, keysOfAPI, `{"name":"other","apiKey":"two"}`}
	subscribe := func(token string) write {
		return write{http.MethodPost, "/subscriptions", fmt.Sprintf(subscription, token)}
	}
	type args struct {
		lose        bool
		held, later write
	}
	type want struct {
		Keys, Tokens []string
		Lost         int
	}
	one, both := []string{"one"}, []string{"one", "two"}
	cases := map[string]struct {
		reason string
		args   args
		want   want
	}{
		"Off":           {"Without the option, the order does not matter.", args{false, deleteKey, addKey}, want{Keys: []string{"two"}}},
		"Key":           {"A deleted key stays valid.", args{true, deleteKey, addKey}, want{Keys: both, Lost: 1}},
		"AcrossKinds":   {"All kinds share the cursor.", args{true, subscribe("one"), addKey}, want{Keys: both, Lost: 1}},
		"Subscriptions": {"A later subscription event covers an earlier one.", args{true, subscribe("one"), subscribe("two")}, want{Keys: one, Tokens: both}},
	}
	for name, tc := range cases {
		for phase, phaseName := range map[Phase]string{BeforeCommit: "Before", AfterCommit: "After"} {
			t.Run(name+phaseName, func(t *testing.T) {
				g := withKey(t, Options{LoseOvertakenEvents: tc.args.lose})
				rows := func() int { return len(g.APIKeys()) + len(g.Subscriptions()) }
				arrived, release, done, before := make(chan struct{}), make(chan struct{}), make(chan struct{}), rows()
				stop := g.Inject(FaultFunc(func(Request) *Fault {
					close(arrived)
					return &Fault{Phase: phase, Hold: release}
				}))
				go func() {
					defer close(done)
					request(t, g, tc.args.held.method, tc.args.held.path, tc.args.held.body)
				}()
				<-arrived
				for stop(); phase == AfterCommit && rows() == before && !t.Failed(); {
					runtime.Gosched()
				}
				request(t, g, tc.args.later.method, tc.args.later.path, tc.args.later.body)
				close(release)
				<-done
				if diff := cmp.Diff(tc.want, want{accepted(g, "api"), accepted(g, "paid"), g.LostEvents()}); diff != "" {
					t.Errorf("\n%s\n-want, +got:\n%s", tc.reason, diff)
				}
			})
		}
	}
}

func TestSubscriptionEventHealsLostOne(t *testing.T) {
	g := withKey(t, Options{})
	g.Inject(FailOnce(Match{}, LoseEvent()))
	request(t, g, http.MethodPost, "/subscriptions", fmt.Sprintf(subscription, "one"))
	g.AddAPIKey("/rest-apis/api", "other", "two")
	if got := accepted(g, "paid"); got != nil {
		t.Errorf("after a key's event: want no token, got %v", got)
	}
	g.AddSubscription(Subscription{APIHandle: "api"}, "unrelated")
	if got := accepted(g, "paid"); len(got) != 1 {
		t.Errorf("after a subscription's event: want the token, got %v", got)
	}
}

func TestBacklog(t *testing.T) {
	now := time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)
	g := withKey(t, Options{RouterPoll: time.Second, APIKeyQuota: 1000, Now: func() time.Time { return now }})
	now = now.Add(time.Second)
	for i := range 300 {
		g.AddAPIKey("/rest-apis/api", fmt.Sprint("key-", i), fmt.Sprint("value-", i))
	}
	g.AddSecret("no-event", "value")
	g.AddSubscription(Subscription{APIHandle: "paid"}, "one")
	var got []string
	for _, wait := range []time.Duration{0, time.Second, 2 * time.Second, time.Second} {
		now = now.Add(wait)
		got = append(got, fmt.Sprint(g.QueuedEvents(), accepted(g, "paid")))
	}
	if diff := cmp.Diff([]string{"301 []", "201 []", "1 []", "0 [one]"}, got); diff != "" {
		t.Errorf("queued events and accepted tokens: -want, +got:\n%s", diff)
	}
}
