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
	"net/http"
	"slices"
	"time"

	"golang.org/x/oauth2"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// This file decides which OAuth2 token a call gets, and when to ask for the next. It does no I/O.

// tokenLeeway is how long before its expiry a token is replaced, so that it does not expire in
// flight.
const tokenLeeway = 20 * time.Second

// Bounds of how long a token is kept although the gateway refuses it.
const (
	minTokenAge = 10 * time.Second
	maxTokenAge = time.Hour
)

// withdrawalWait is how long a pending withdrawal waits between two requests for a token. The rest of five
// minutes is left for the work queue and the request itself.
const withdrawalWait = 290 * time.Second

type heldToken struct {
	// Token is nil if there is none.
	*oauth2.Token

	obtained time.Time
	// lifetime is zero for a token that does not expire.
	lifetime time.Duration

	// accepted is true once a call with the token has succeeded. refused is true once a call has got a 401, or
	// the gateway's own 403.
	accepted, refused bool
	// unauthorized is true from a 401 until the next success.
	unauthorized bool
	// ended is true if the token has worked, and then got a 401 before its lifetime was over.
	ended bool
}

func (h heldToken) isLive(at time.Time) bool {
	return h.Token != nil && (h.lifetime == 0 || at.Before(h.obtained.Add(h.lifetime)))
}

func (h heldToken) isFresh(now time.Time) bool { return h.isLive(now.Add(tokenLeeway)) }

func (h heldToken) isIn(r *http.Request) bool {
	return h.Token != nil && r.Header.Get("Authorization") == h.Type()+" "+h.AccessToken
}

// A tokenState has the tokens of one login, and what the gateway and the authorization server have answered.
type tokenState struct {
	// token is the newest token. spare is the last accepted one, until the gateway has accepted the newest.
	token, spare heldToken
	// wasted has the times at which tokens that never worked were replaced.
	wasted []time.Time
	// unauthorized has the sorts of call that got a 401, and have not succeeded since, with any token.
	unauthorized map[callSort]bool

	// asked is when the server was last asked, and failure is why that has failed, or nil.
	asked   time.Time
	failure *gateway.Error
	// urgent is true if a user's retry or a withdrawal has asked for a token since then.
	urgent bool
}

type callSort struct {
	kind gateway.Kind
	verb gateway.Verb
}

func (s *tokenState) noteAccepted(r *http.Request, sort callSort) {
	delete(s.unauthorized, sort)
	switch {
	case s.token.isIn(r):
		s.token.accepted, s.token.unauthorized, s.spare = true, false, heldToken{}
	case s.spare.isIn(r):
		s.spare.unauthorized = false
	}
}

// noteRefused ignores a slow request that was sent with an earlier token.
func (s *tokenState) noteRefused(r *http.Request, sort callSort, status int) {
	switch {
	case status != http.StatusUnauthorized:
		s.token.refused = s.token.refused || s.token.isIn(r)
	case s.token.isIn(r):
		// A proxy may answer one sort of call with 401 for ever. Like a missing role, that must not cost a
		// token each time.
		s.token.ended = s.token.ended || s.token.accepted && !s.unauthorized[sort]
		s.token.refused, s.token.unauthorized, s.unauthorized[sort] = true, true, true
	case s.spare.isIn(r):
		s.spare.unauthorized = true
	}
}

func (s *tokenState) noteIssued(next heldToken) {
	now, old := next.obtained, s.token
	s.wasted = slices.DeleteFunc(s.wasted, func(at time.Time) bool { return !isInLastDay(at, now) })
	if old.isFresh(now) && !old.ended {
		s.wasted = append(s.wasted, now)
	}
	if old.accepted {
		s.spare = old
	}
	// A 401 may have been a passing fault of the gateway, so the spare gets one more try for each new token.
	s.token, s.spare.unauthorized = next, false
	s.asked, s.failure, s.urgent = now, nil, false
}

func isInLastDay(at, now time.Time) bool { return now.Sub(at) <= 24*time.Hour }

func (s *tokenState) noteFailure(e *gateway.Error, now time.Time) {
	s.asked, s.failure, s.urgent = now, e, false
}

// isDue reports whether to ask for a new token.
func (s *tokenState) isDue(now time.Time) bool {
	switch age := now.Sub(s.token.obtained); {
	case !s.token.isFresh(now):
		return true
	case !s.token.refused:
		return false
	case s.token.ended, s.urgent, s.failure != nil:
		// After a failure the back-off decides, so that an urgent request is not lost.
		return age >= minTokenAge
	default:
		return age >= decideTokenAge(s.wasted, now)
	}
}

// decideTokenAge returns the age at which a token that has never worked is replaced: 10, 30 and 90 seconds, and so
// on up to an hour. That makes at most 30 tokens a day, which a plan with 1,000 tokens a month can bear. A token
// that lacks a role counts too, because a client can be refused for one kind and accepted for another for ever.
func decideTokenAge(wasted []time.Time, now time.Time) time.Duration {
	age := minTokenAge
	for _, at := range wasted {
		if isInLastDay(at, now) {
			age = min(3*age, maxTokenAge)
		}
	}
	return age
}

// best returns the token for a call while no new one is due.
func (s *tokenState) best(now time.Time) heldToken {
	if s.token.unauthorized && s.spare.isLive(now) && !s.spare.unauthorized {
		return s.spare
	}
	return s.token
}

// fallback returns the token for a call while no new one can be had. It is false if there is only a token that
// has expired, or that the gateway has refused from the start.
func (s *tokenState) fallback(now time.Time) (heldToken, bool) {
	if s.token.isLive(now) && (s.token.accepted || !s.token.unauthorized) {
		return s.token, true
	}
	return s.spare, s.spare.isLive(now)
}

// retryAfter returns the rest of the server's Retry-After. An urgent request waits only for minTokenAge.
func (s *tokenState) retryAfter(now time.Time) time.Duration {
	if s.failure == nil {
		return 0
	}
	wait := s.failure.RetryAfter
	if s.urgent {
		wait = min(wait, minTokenAge)
	}
	return max(s.asked.Add(wait).Sub(now), 0)
}

// noteWithdrawal is Gateway.HurryLogin.
func (s *tokenState) noteWithdrawal(isNew bool, now time.Time) (asksAt time.Time) {
	s.urgent = s.urgent || isNew || now.Sub(s.asked) >= withdrawalWait
	switch {
	case !s.token.refused && s.failure == nil:
		return time.Time{}
	case s.urgent:
		return s.asked.Add(minTokenAge)
	default:
		return s.asked.Add(withdrawalWait)
	}
}
