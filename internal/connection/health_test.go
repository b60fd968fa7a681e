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
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: C3
func TestHealthWithServerErrors(t *testing.T) {
	ctx, s := t.Context(), emulate(t, emulator.Options{})
	s.AddAPI("api")
	plan, _ := s.AddPlan("gold")
	s.AddSubscription(emulator.Subscription{APIHandle: "api", SubscriptionPlanID: plan.ID}, "token")
	w := newFixture(t, creds("x"), config(s.URL()))
	g := w.must(t)
	want := func(when string, reachable Status, needsProbe bool) Health {
		t.Helper()
		h, _ := w.Health(teamRef())
		if h.Reachable.Status != reachable || h.NeedsProbe != needsProbe {
			t.Fatalf("%s: want Reachable %s and NeedsProbe %t, got %+v", when, reachable, needsProbe, h)
		}
		return h
	}

	_ = g.Probe(ctx)
	for range 5 {
		_ = g.DeleteSubscriptionPlan(ctx, plan.ID)
	}
	want("a plan in use answers 500", StatusTrue, false)

	s.Inject(emulator.FailOnce(emulator.Match{}, emulator.Status(http.StatusInternalServerError, "hiccup")))
	_ = g.Probe(ctx)
	want("one probe fails", StatusTrue, true)
	_ = g.Probe(ctx)
	seen := want("the next one succeeds", StatusTrue, false).LastSeen

	s.SetDatabaseDown(true)
	w.clock.advance(time.Minute)
	_, _ = g.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
	_, _ = g.GetRestAPI(ctx, "api")
	want("a list fails and an API seems absent", StatusTrue, true)
	_ = g.Probe(ctx)
	_ = g.DeleteRestAPI(ctx, "api")
	h := want("the probe fails too", StatusFalse, true)
	if m := h.Reachable.Message; !strings.Contains(m, "500") || !strings.Contains(m, "database") {
		t.Errorf("want the status and its likely cause, got %q", m)
	}
	if !h.LastSeen.Equal(seen) || h.Writable.Status != StatusUnknown {
		t.Errorf("a 404 of a database that is down counts as health: %+v", h)
	}

	s.SetDatabaseDown(false)
	_, _ = g.GetSubscriptionPlan(ctx, plan.ID)
	want("only a plan was read", StatusFalse, true)
	_ = g.Probe(ctx)
	want("the probe succeeds", StatusTrue, false)
}

// Whatever refuses a probe, the configuration's status has something to say about it.
func TestRefusedProbeHasAMessage(t *testing.T) {
	for _, status := range []int{302, 400, 401, 403, 404, 405, 408, 409, 413, 429, 431, 499, 500, 502, 599} {
		t.Run(strconv.Itoa(status), func(t *testing.T) {
			s := serve(t, func(w http.ResponseWriter, _ *http.Request) {
				w.WriteHeader(status)
				_, _ = io.WriteString(w, "<html>")
			})
			w := newFixture(t, creds("x"), config(s.URL))
			_ = w.must(t).Probe(t.Context())
			h, _ := w.Health(teamRef())
			if m := h.Reachable.Message + h.Authenticated.Message + h.Authorized.Message; m == "" || strings.HasSuffix(m, " ") {
				t.Errorf("want a whole message, got %+v", h)
			}
		})
	}
}

// contract: C3
func TestForbiddenLastsWhileCallsAreRefused(t *testing.T) {
	for name, fault := range map[string]emulator.Fault{"Role": emulator.Denied(http.StatusForbidden), "Firewall": emulator.HTML(http.StatusForbidden)} {
		t.Run(name, func(t *testing.T) {
			ctx, s := t.Context(), emulate(t, emulator.Options{})
			w := newFixture(t, creds("x"), config(s.URL()))
			g := w.must(t)
			want := func(when string, authorized Status) {
				t.Helper()
				_ = g.Probe(ctx)
				if h, _ := w.Health(teamRef()); h.Authorized.Status != authorized {
					t.Errorf("%s: want Authorized %s, got %+v", when, authorized, h.Authorized)
				}
			}

			allow := s.Inject(emulator.Always(emulator.Match{Method: http.MethodDelete}, fault))
			for i := range 3 {
				_ = g.DeleteSubscriptionPlan(ctx, "plan")
				w.clock.advance(10 * time.Minute)
				_, _ = g.ListSubscriptionPlans(ctx)
				_, _ = g.CreateSubscriptionPlan(ctx, gateway.SubscriptionPlanWrite{PlanName: strconv.Itoa(i)})
				want("other methods pass between the retries", StatusFalse)
			}
			allow()
			_ = g.DeleteSubscriptionPlan(ctx, "plan")
			want("the retry passes", StatusTrue)

			s.Inject(emulator.Always(emulator.Match{Kind: emulator.SubscriptionPlans}, fault))
			_, _ = g.ListSubscriptionPlans(ctx)
			_ = g.DeleteSubscriptionPlan(ctx, "plan")
			want("the whole kind is forbidden", StatusFalse)
			w.clock.advance(12 * time.Minute)
			want("no resource needs the kind any more", StatusTrue)
		})
	}
}
