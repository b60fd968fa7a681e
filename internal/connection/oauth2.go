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
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/oauth2"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// tokenLeeway is how long before its expiry a token is replaced, so that it does not expire in
// flight.
const tokenLeeway = 20 * time.Second

// Bounds of how long a token is kept although the gateway refuses it.
const (
	minTokenAge = 10 * time.Second
	maxTokenAge = time.Hour
)

// The ways out of the gateway's refusal of a token. The gateway does not say why it refuses.
const (
	opaqueTokenAdvice  = "the token is not a signed JWT, which the gateway's auth.idp needs; set " + oauth2Field + ".resource or audience, or have the authorization server issue JWTs" + forNewToken
	invalidTokenAdvice = "check that the gateway's auth.idp is enabled, with the token's issuer and audience" + forNewToken
	missingRoleAdvice  = "give the OAuth2 client a scope or role that the gateway's auth.idp.role_mapping maps to admin" + forNewToken
	forNewToken        = ", then wait up to an hour for a new token, or set the provider config's annotation " + meta.AnnotationKeyReconcileRequestedAt + " to a new value"
)

// tokenSource caches the current OAuth2 token, and decides when to ask for the next. An authorization
// server that is down, or that refuses the client, is called once per back-off.
type tokenSource struct {
	server  *tokenServer
	now     func() time.Time
	breaker *breaker

	// turn is held while a caller may ask the server. It is a channel so that a caller can stop waiting
	// when its context ends.
	turn chan struct{}

	mu    sync.Mutex
	token heldToken
	// replaced has the refused tokens that were replaced in the last day.
	replaced []replacement
	// asked is when the server was last asked, and failure is why that has failed, or nil.
	asked   time.Time
	failure *gateway.Error
	// retryRequested is true if a user has asked for a retry since then.
	retryRequested bool
	// config identifies the provider config's version and its retry annotation.
	config string
}

type heldToken struct {
	// Token is nil before the first token.
	*oauth2.Token

	obtained time.Time
	// lifetime is zero for a token that does not expire.
	lifetime time.Duration
	// refusal is the status with which the gateway has refused the token, or zero.
	refusal int
}

func (h heldToken) isLive(now time.Time) bool {
	return h.Token != nil && (h.lifetime == 0 || now.Add(tokenLeeway).Before(h.obtained.Add(h.lifetime)))
}

type replacement struct {
	at      time.Time
	refusal int
}

func newTokenSource(m clientConfig, transport http.RoundTripper, timeout time.Duration, now func() time.Time, random func() float64) *tokenSource {
	t := &tokenSource{
		server: newTokenServer(m, transport, timeout, now), now: now,
		breaker: &breaker{now: now, random: random},
		turn:    make(chan struct{}, 1),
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

// Refused implements gateway.Renewer.
func (t *tokenSource) Refused(r *http.Request, e *gateway.Error) (advice string) {
	switch {
	case e.HTTPStatus == http.StatusUnauthorized && strings.Count(r.Header.Get("Authorization"), ".") != 2:
		// Some servers issue an opaque token unless the request names a resource.
		advice = opaqueTokenAdvice
	case e.HTTPStatus == http.StatusUnauthorized:
		advice = invalidTokenAdvice
	case gateway.LacksRole(e) && !isCensus(r.Context()):
		// The gateway reads the roles from the token, so a role that is granted later needs a new token.
		advice = missingRoleAdvice
	default:
		return ""
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	// A slow request may have been sent with an earlier token.
	isCurrent := r.Header.Get("Authorization") == t.token.Type()+" "+t.token.AccessToken
	if isCurrent && t.token.refusal != http.StatusUnauthorized {
		t.token.refusal = e.HTTPStatus
	}
	return advice
}

// requestRetry shortens the wait for the next token to minTokenAge, which keeps a retry of a thousand
// resources from costing a thousand tokens. A token that the gateway accepts is kept.
func (t *tokenSource) requestRetry() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.retryRequested = true
}

// noteConfig requests a retry if the provider config has changed.
func (t *tokenSource) noteConfig(config string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.config != config {
		t.config, t.retryRequested = config, true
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

	held, due := t.current()
	if !due {
		return held.Token, nil
	}
	if held.isLive(t.now()) && held.refusal == http.StatusForbidden {
		// The token may be good for other kinds, as with the role developer. Their calls must not fail,
		// or use up their time, because the authorization server is down.
		ctx, cancel := context.WithTimeout(ctx, t.server.timeout/3)
		defer cancel()
		if token, err := t.replace(ctx); err == nil {
			return token, nil
		}
		return held.Token, nil
	}
	return t.replace(ctx)
}

// current returns the token, and whether it is due to be replaced.
func (t *tokenSource) current() (held heldToken, due bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.now()
	if !t.token.isLive(now) {
		return t.token, true
	}
	if t.token.refusal == 0 {
		return t.token, false
	}
	t.replaced = slices.DeleteFunc(t.replaced, func(r replacement) bool { return now.Sub(r.at) > 24*time.Hour })
	age := decideTokenAge(t.token.refusal, t.replaced)
	if t.retryRequested || t.failure != nil {
		// After a failure the back-off decides, so that a requested retry is not lost.
		age = minTokenAge
	}
	return t.token, now.Sub(t.token.obtained) >= age
}

// decideTokenAge returns the age at which a refused token is replaced: 10, 30 and 90 seconds, and so on up to an
// hour. That makes at most 30 tokens a day, which a plan with 1,000 tokens a month can bear. An accepted call does
// not shorten the wait, because a client can be refused for one kind and accepted for another for ever.
func decideTokenAge(refusal int, lastDay []replacement) time.Duration {
	isInvalid := func(r replacement) bool { return r.refusal == http.StatusUnauthorized }
	if refusal == http.StatusUnauthorized && !slices.ContainsFunc(lastDay, isInvalid) {
		// A 401 stops all calls, so it must not inherit the long wait for a missing role.
		return minTokenAge
	}
	age := minTokenAge
	for range lastDay {
		age = min(3*age, maxTokenAge)
	}
	return age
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
	t.asked, t.failure, t.retryRequested = t.now(), nil, false
	if err != nil {
		t.failure = t.server.describe(err)
		done(unreachable, t.failure.Message)
		return nil, t.failure
	}
	done(alive, "")
	if t.token.isLive(t.asked) {
		t.replaced = append(t.replaced, replacement{at: t.asked, refusal: t.token.refusal})
	}
	t.token = heldToken{Token: token, obtained: t.asked, lifetime: lifetimeOf(token, t.asked)}
	return token, nil
}

// lifetimeOf returns how long a new token lasts, or zero if nothing says so.
func lifetimeOf(token *oauth2.Token, now time.Time) time.Duration {
	if !token.Expiry.IsZero() {
		// The library computes Expiry from the real clock, not from the given time.
		return max(time.Until(token.Expiry), 1)
	}
	// A server may omit expires_in. The gateway's 401 at each expiry would then count as a refusal, and make the
	// wait for a new token grow. The gateway takes only JWTs, so read the expiry there.
	var claims struct{ Iat, Exp float64 }
	_, rest, _ := strings.Cut(token.AccessToken, ".")
	encoded, _, _ := strings.Cut(rest, ".")
	payload, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil || json.Unmarshal(payload, &claims) != nil {
		return 0
	}
	return time.Duration(max(claims.Exp-cmp.Or(claims.Iat, float64(now.Unix())), 0)) * time.Second
}

// admit is breaker.enter, after a Retry-After has passed. A requested retry ends only the back-off.
func (t *tokenSource) admit() (done func(liveness, string), wait time.Duration, message string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	since := t.now().Sub(t.asked)
	if t.failure != nil && since < t.failure.RetryAfter {
		return nil, t.failure.RetryAfter - since, t.failure.Message
	}
	done, wait, message = t.breaker.enter()
	if done == nil && t.retryRequested && since >= minTokenAge {
		done = t.breaker.recordExtra
	}
	return done, wait, message
}
