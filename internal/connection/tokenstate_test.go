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
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An inMemory is a transport without a socket, which makes a day of calls cheap.
type inMemory http.HandlerFunc

func (h inMemory) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	h(w, r)
	return w.Result(), nil
}

// An issuedToken is what the servers know of a token.
type issuedToken struct {
	at, expiry time.Time
	// valid is false for a wrong audience, and once the token has ended early.
	valid, accepted bool
}

type tokenRequest struct {
	at     time.Time
	failed bool
	// until is the end of the answer's Retry-After.
	until time.Time
}

// A budgetWorld has a login between an authorization server and a gateway.
type budgetWorld struct {
	t      *rapid.T
	clock  *clock
	source *tokenSource
	client *gateway.Client

	lifetime time.Duration
	// server is good, wrong audience, down or busy. plans is the gateway's status for plans.
	server string
	plans  int

	tokens   map[string]*issuedToken
	requests []tokenRequest
	// working is the last token that the gateway has accepted.
	working *issuedToken
	// pending is true while a withdrawal is. hurried is true if that or a retry has come since the last request.
	pending, hurried bool
}

func newBudgetWorld(t *rapid.T, lifetime time.Duration) *budgetWorld {
	w := &budgetWorld{t: t, clock: &clock{t: time.Unix(1e9, 0)}, lifetime: lifetime, server: "good", plans: http.StatusOK, tokens: map[string]*issuedToken{}}
	w.source = newTokenSource(clientConfig{tokenURL: "http://login.invalid"}, inMemory(w.issue), time.Minute, w.clock.now, func() float64 { return 0.5 })
	endpoint, err := gateway.ParseEndpoint("http://gateway.invalid")
	if err != nil {
		t.Fatal(err)
	}
	w.client = gateway.New(gateway.Options{Endpoint: endpoint, Transport: inMemory(w.answer), Authorizer: w.source})
	// Until its first token, the provider repeats a refused request with the secret in the body.
	w.run(time.Second, time.Second)
	return w
}

func (w *budgetWorld) last() tokenRequest { return w.requests[len(w.requests)-1] }

func (w *budgetWorld) issue(rw http.ResponseWriter, r *http.Request) {
	now := w.clock.now()
	switch last := len(w.requests) - 1; {
	case last < 0:
	case now.Before(w.last().until) && !w.hurried:
		w.t.Errorf("a request %s before the end of Retry-After", w.last().until.Sub(now))
	// Only the back-off after a failure begins with less.
	case now.Sub(w.last().at) < 10*time.Second && (!w.last().failed || now.Before(w.last().until) || now.Equal(w.last().at)):
		w.t.Errorf("a request %s after the last", now.Sub(w.last().at))
	}
	request := tokenRequest{at: now, failed: true}
	switch w.server {
	case "down":
		rw.WriteHeader(http.StatusBadGateway)
	case "busy":
		request.until = now.Add(gateway.MaxRetryAfter)
		rw.Header().Set("Retry-After", "3600")
		rw.WriteHeader(http.StatusServiceUnavailable)
	default:
		name := fmt.Sprint("token-", len(w.tokens))
		request.failed, w.tokens[name] = false, &issuedToken{at: now, expiry: now.Add(w.lifetime), valid: w.server == "good"}
		answerJSON(http.StatusOK, fmt.Sprintf(`{"access_token":%q,"expires_in":%.0f}`, name, w.lifetime.Seconds()))(rw, r)
	}
	w.requests, w.hurried = append(w.requests, request), false
}

func (w *budgetWorld) isValid(token *issuedToken) bool {
	// The provider's own end of a token is early by the real time that the request took.
	return token.valid && w.clock.now().Add(time.Second).Before(token.expiry)
}

func (w *budgetWorld) answer(rw http.ResponseWriter, r *http.Request) {
	switch token := w.tokens[strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")]; {
	case !w.isValid(token):
		gatewayRefusal(http.StatusUnauthorized)(rw, r)
	case !strings.HasSuffix(r.URL.Path, "/rest-apis") && w.plans != http.StatusOK:
		gatewayRefusal(w.plans)(rw, r)
	default:
		token.accepted, w.working = true, token
		ok(rw, r)
	}
}

// works tries twice, because the first call may be the one that learns of a refusal.
func (w *budgetWorld) works() bool {
	if w.client.Probe(w.t.Context()) == nil {
		return true
	}
	return w.client.Probe(w.t.Context()) == nil
}

func (w *budgetWorld) listPlans() { _, _ = w.client.ListSubscriptionPlans(w.t.Context()) }

func (w *budgetWorld) endTokens() {
	for _, token := range w.tokens {
		token.valid = false
	}
}

// wantRequestSince checks that a login which does not work has asked the server since a time.
func (w *budgetWorld) wantRequestSince(since time.Time, why string) {
	if !w.works() && w.last().at.Before(since) {
		w.t.Fatalf("%s, but the last request was %s ago", why, w.clock.now().Sub(w.last().at))
	}
}

// run makes calls for a time. A pending withdrawal returns when it is told to, as the scheduler does.
func (w *budgetWorld) run(d, step time.Duration) {
	for end := w.clock.now().Add(d); w.clock.now().Before(end); {
		wait := step
		if w.pending {
			w.hurried = true
			w.source.hurry(false)
			w.wantRequestSince(w.clock.now().Add(-5*time.Minute), "a withdrawal is pending")
			if left := w.source.hurry(false).Sub(w.clock.now()); left > 0 {
				wait = min(wait, left)
			}
		}
		if held := w.working; !w.works() && held != nil && w.isValid(held) && w.plans != http.StatusUnauthorized {
			w.t.Fatalf("the accepted token of %s is valid, but calls fail", held.at)
		}
		w.listPlans()
		w.clock.advance(wait)
	}
}

func drawDuration(t *rapid.T, name string, of ...time.Duration) time.Duration {
	return rapid.SampledFrom(of).Draw(t, name)
}

func (w *budgetWorld) changeServer(t *rapid.T) {
	w.server = rapid.SampledFrom([]string{"good", "wrong audience", "down", "busy"}).Draw(t, "server")
}

// contract: C8
func TestLoginRules(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newBudgetWorld(t, drawDuration(t, "lifetime", 5*time.Minute, time.Hour, 48*time.Hour))
		hurry := func(why string, how func()) {
			began := w.clock.now()
			how()
			w.hurried = true
			w.wantRequestSince(began.Add(-10*time.Second), why)
			w.clock.advance(10 * time.Second)
			w.wantRequestSince(began, why)
		}
		t.Repeat(map[string]func(*rapid.T){
			"server": w.changeServer,
			"role": func(t *rapid.T) {
				w.plans = rapid.SampledFrom([]int{http.StatusOK, http.StatusForbidden}).Draw(t, "plans")
			},
			"tokens end": func(*rapid.T) { w.endTokens() },
			"passing 401": func(t *rapid.T) {
				// The newest token is the last that has worked, so that no other one is to blame.
				if w.working == nil || !w.isValid(w.working) || w.working != w.tokens[fmt.Sprint("token-", len(w.tokens)-1)] {
					t.Skip()
				}
				held := w.working
				held.valid = false
				_ = w.client.Probe(t.Context())
				held.valid = true
			},
			"time": func(t *rapid.T) {
				d := drawDuration(t, "time", time.Second, 9*time.Second, time.Minute, 10*time.Minute, time.Hour)
				w.run(d, max(d/12, time.Second))
			},
			"withdrawal": func(*rapid.T) {
				w.pending = true
				hurry("a withdrawal is new", func() { w.source.hurry(true) })
			},
			"arrival": func(*rapid.T) { w.pending = false },
			"retry":   func(*rapid.T) { hurry("a retry was requested", w.source.requestRetry) },
		})
	})
}

// contract: C8
func TestBudgetCountsOnlyTokensThatNeverWorked(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newBudgetWorld(t, 48*time.Hour)
		w.plans = rapid.SampledFrom([]int{http.StatusOK, http.StatusForbidden, http.StatusUnauthorized}).Draw(t, "plans")
		ended := 0
		for end := w.clock.now().Add(24 * time.Hour); w.clock.now().Before(end); {
			w.changeServer(t)
			d := min(drawDuration(t, "time", time.Minute, 20*time.Minute, 3*time.Hour, 8*time.Hour), end.Sub(w.clock.now()))
			w.run(d, max(d/8, time.Second))
			if !rapid.Bool().Draw(t, "tokens end") {
				continue
			}
			newest := w.tokens[fmt.Sprint("token-", len(w.tokens)-1)]
			hasWorked := newest != nil && newest.accepted && w.isValid(newest)
			if w.endTokens(); !hasWorked {
				continue
			}
			ended++
			w.clock.advance(10 * time.Second)
			if !w.last().failed {
				w.wantRequestSince(w.clock.now(), "a token that worked has ended")
			}
		}
		if n := len(w.tokens) - ended; n > 30 {
			t.Fatalf("%d tokens in a day, beside %d that worked", n, ended)
		}
	})
}
