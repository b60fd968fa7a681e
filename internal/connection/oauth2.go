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
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"strings"
	"sync"
	"time"

	"golang.org/x/oauth2"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The ways out of the gateway's refusal of a token. The gateway does not say why it refuses.
const (
	opaqueTokenAdvice  = "the token is not a signed JWT, which the gateway's auth.idp needs; set " + oauth2Field + ".resource or audience, or have the authorization server issue JWTs" + forNewToken
	invalidTokenAdvice = "check that the gateway's auth.idp is enabled, with the token's issuer and audience" + forNewToken
	missingRoleAdvice  = "give the OAuth2 client a scope or role that the gateway's auth.idp.role_mapping maps to admin" + forNewToken
	forNewToken        = ", then wait up to an hour for a new token, or " + retryAdvice
	retryAdvice        = "set the provider config's annotation " + meta.AnnotationKeyReconcileRequestedAt + " to a new value"
)

// tokenSource gives each call an OAuth2 token, and asks for the next when its tokenState says so. An authorization
// server that is down, or that refuses the client, is called once per back-off.
type tokenSource struct {
	server  *tokenServer
	now     func() time.Time
	breaker *breaker

	// turn is held while a caller may ask the server. It is a channel so that a caller can stop waiting
	// when its context ends.
	turn chan struct{}

	mu    sync.Mutex
	state tokenState
	// config identifies the provider config's version and its retry annotation.
	config string
}

func newTokenSource(m clientConfig, transport http.RoundTripper, timeout time.Duration, now func() time.Time, random func() float64) *tokenSource {
	t := &tokenSource{
		server: newTokenServer(m, transport, timeout, now), now: now,
		breaker: &breaker{now: now, random: random},
		turn:    make(chan struct{}, 1),
		state:   tokenState{unauthorized: map[callSort]bool{}},
	}
	t.turn <- struct{}{}
	return t
}

// Authorize adds the current token to a request, and obtains a token first if necessary.
func (t *tokenSource) Authorize(r *http.Request) error {
	token, err := t.get(r.Context())
	if err != nil {
		return err
	}
	token.SetAuthHeader(r)
	return nil
}

// Accepted implements gateway.Renewer.
func (t *tokenSource) Accepted(r *http.Request, c gateway.Call) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.state.noteAccepted(r, callSort{c.Kind, c.Verb})
}

// Refused implements gateway.Renewer.
func (t *tokenSource) Refused(r *http.Request, e *gateway.Error) (advice string) {
	// The gateway reads the roles from the token, so a role that is granted later needs a new token.
	lacksRole := gateway.LacksRole(e) && !isCensus(r.Context())
	if e.HTTPStatus != http.StatusUnauthorized && !lacksRole {
		return ""
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.state.noteRefused(r, callSort{e.Kind, e.Verb}, e.HTTPStatus)
	switch failure := t.state.failure; {
	case failure != nil && lacksRole:
		return missingRoleAdvice + "; " + failure.Message
	case failure != nil:
		// The call had an old token, and the cause is that no new one can be had.
		return failure.Message
	case lacksRole:
		return missingRoleAdvice
	case strings.Count(t.state.token.AccessToken, ".") != 2:
		// Some servers issue an opaque token unless the request names a resource.
		return opaqueTokenAdvice
	default:
		return invalidTokenAdvice
	}
}

// requestRetry shortens each wait for the next token to minTokenAge, which keeps a retry of a thousand
// resources from costing a thousand tokens. A token that the gateway accepts is kept.
func (t *tokenSource) requestRetry() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.state.urgent = true
}

func (t *tokenSource) hurry(isNew bool) (asksAt time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.state.noteWithdrawal(isNew, t.now())
}

// noteConfig requests a retry if the provider config has changed.
func (t *tokenSource) noteConfig(config string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.config != config {
		t.config, t.state.urgent = config, true
	}
}

func (t *tokenSource) get(ctx context.Context) (*oauth2.Token, error) {
	select {
	case <-t.turn:
	case <-ctx.Done():
		if errors.Is(ctx.Err(), context.Canceled) {
			return nil, ctx.Err()
		}
		return nil, t.server.describe(ctx.Err())
	}
	defer func() { t.turn <- struct{}{} }()

	if held, due := t.current(); !due {
		return held.Token, nil
	}
	asking := ctx
	if held, ok := t.fallback(); ok && !held.unauthorized {
		// This token may still be good, if only for other kinds, as with the role developer. The call must
		// not use up its time because the authorization server hangs.
		var cancel context.CancelFunc
		asking, cancel = context.WithTimeout(ctx, t.server.timeout/3)
		defer cancel()
	}
	token, err := t.replace(asking)
	if held, ok := t.fallback(); err != nil && ok && ctx.Err() == nil {
		return held.Token, nil
	}
	return token, err
}

// current returns the token, and whether it is due to be replaced.
func (t *tokenSource) current() (held heldToken, due bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.now()
	return t.state.best(now), t.state.isDue(now)
}

func (t *tokenSource) fallback() (heldToken, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.state.fallback(t.now())
}

// replace asks the server for a token, unless a back-off or the server's Retry-After lasts.
func (t *tokenSource) replace(ctx context.Context) (*oauth2.Token, error) {
	done, wait, message := t.admit()
	if done == nil {
		return nil, &gateway.Error{Reason: gateway.ReasonSkipped, Message: message, RetryAfter: wait}
	}
	token, err := t.server.ask(ctx)
	if errors.Is(err, context.Canceled) {
		done(inconclusive, "")
		return nil, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.now()
	if err != nil {
		failure := t.server.describe(err)
		t.state.noteFailure(failure, now)
		done(unreachable, failure.Message)
		return nil, failure
	}
	done(alive, "")
	t.state.noteIssued(heldToken{Token: token, obtained: now, lifetime: lifetimeOf(token, now)})
	return token, nil
}

// lifetimeOf returns how long a new token lasts, or zero if nothing says so.
func lifetimeOf(token *oauth2.Token, now time.Time) time.Duration {
	if !token.Expiry.IsZero() {
		// The library computes Expiry from the real clock, not from the given time.
		return max(time.Until(token.Expiry), 1)
	}
	// A server may omit expires_in. A call would then fail at each expiry. The gateway takes only JWTs, so read
	// the expiry there.
	var claims struct{ Iat, Exp float64 }
	_, rest, _ := strings.Cut(token.AccessToken, ".")
	encoded, _, _ := strings.Cut(rest, ".")
	payload, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil || json.Unmarshal(payload, &claims) != nil {
		return 0
	}
	return time.Duration(max(claims.Exp-cmp.Or(claims.Iat, float64(now.Unix())), 0)) * time.Second
}

// admit is breaker.enter, after a Retry-After has passed. An urgent request waits only for minTokenAge.
func (t *tokenSource) admit() (done func(liveness, string), wait time.Duration, message string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.now()
	if wait := t.state.retryAfter(now); wait > 0 {
		return nil, wait, t.state.failure.Message
	}
	done, wait, message = t.breaker.enter()
	if done == nil && t.state.urgent {
		if wait = min(wait, t.state.asked.Add(minTokenAge).Sub(now)); wait <= 0 {
			return t.breaker.recordExtra, 0, ""
		}
	}
	return done, wait, message
}
