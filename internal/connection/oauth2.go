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
	"net/url"
	"strconv"
	"strings"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// tokenLeeway is how long before its expiry a token is replaced, so that it does not expire in
// flight.
const tokenLeeway = 20 * time.Second

// minTokenAge is how long a token is kept even if the gateway refuses it.
const minTokenAge = 10 * time.Second

func checkTokenURL(s string) error {
	u, err := url.Parse(s)
	switch {
	case err != nil || u.Host == "" || (!strings.EqualFold(u.Scheme, "http") && !strings.EqualFold(u.Scheme, "https")):
		return errors.New("it must be a URL such as https://login.example.org/oauth2/token")
	case u.User != nil:
		return errors.New("it must not contain a user name or password")
	default:
		return nil
	}
}

// tokenSource obtains OAuth2 tokens and caches the current token. An authorization server that is
// down, or that refuses the client, is called once per back-off.
type tokenSource struct {
	config  clientcredentials.Config
	client  *http.Client
	now     func() time.Time
	timeout time.Duration
	breaker *breaker
	// secretHint is added when the authorization server refuses the client.
	secretHint string

	// lock guards the fields below. It is a channel so that a caller can stop waiting when its
	// context ends.
	lock     chan struct{}
	token    *oauth2.Token
	obtained time.Time
	// lifetime is zero for a token that does not expire.
	lifetime time.Duration
}

func newTokenSource(m clientConfig, transport http.RoundTripper, timeout time.Duration, now func() time.Time, random func() float64) *tokenSource {
	t := &tokenSource{
		config: clientcredentials.Config{
			ClientID: m.clientID, ClientSecret: m.secret.Reveal(), TokenURL: m.tokenURL,
			Scopes: strings.Fields(m.scopes),
		},
		client: &http.Client{
			Transport: transport,
			// A redirect could carry the client secret somewhere else.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		now: now, timeout: timeout, secretHint: m.secretHint,
		breaker: &breaker{now: now, random: random},
		lock:    make(chan struct{}, 1),
	}
	t.lock <- struct{}{}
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

func (t *tokenSource) get(ctx context.Context) (*oauth2.Token, error) {
	select {
	case <-t.lock:
	case <-ctx.Done():
		if errors.Is(ctx.Err(), context.Canceled) {
			return nil, ctx.Err()
		}
		return nil, t.describe(ctx.Err())
	}
	defer func() { t.lock <- struct{}{} }()
	if t.token != nil && (t.lifetime == 0 || t.now().Add(tokenLeeway).Before(t.obtained.Add(t.lifetime))) {
		return t.token, nil
	}
	done, wait, message := t.breaker.enter()
	if done == nil {
		return nil, &gateway.Error{Reason: gateway.ReasonSkipped, Message: message, RetryAfter: wait}
	}
	token, err := t.config.Token(context.WithValue(ctx, oauth2.HTTPClient, t.client))
	switch {
	case err == nil && token.AccessToken != "":
		done(alive, "")
		t.token, t.obtained, t.lifetime = token, t.now(), 0
		if !token.Expiry.IsZero() {
			// The library computes Expiry from the real clock, not from t.now.
			t.lifetime = max(time.Until(token.Expiry), 1)
		}
		return token, nil
	case errors.Is(err, context.Canceled):
		done(inconclusive, "")
		return nil, err
	}
	e := t.describe(err)
	done(unreachable, e.Message)
	return nil, e
}

// describe converts a failed token request to an error. Of the response it keeps only the status
// and error code, since the body might repeat the client secret.
func (t *tokenSource) describe(err error) *gateway.Error {
	e := &gateway.Error{Reason: gateway.ReasonUnauthorized, Cause: err}
	prefix := "no token from " + t.config.TokenURL + ": "
	var refused *oauth2.RetrieveError
	switch {
	case errors.As(err, &refused) && refused.Response != nil:
		e.Message = prefix + "the authorization server answered " + strconv.Itoa(refused.Response.StatusCode)
		if isErrorCode(refused.ErrorCode) {
			e.Message += " (" + refused.ErrorCode + ")"
		}
		if refused.Response.StatusCode >= http.StatusInternalServerError {
			e.Reason = gateway.ReasonUnavailable
		} else {
			e.Message += t.secretHint
		}
	case err == nil || strings.HasPrefix(err.Error(), "oauth2:"):
		e.Message = prefix + "the authorization server's response contains no token"
	default:
		e.Reason = gateway.ReasonUnavailable
		e.Message = prefix + gateway.DescribeNetworkError(err, t.timeout) + tokenTLSAdvice(err)
	}
	// Drop the cause, because an oauth2.RetrieveError prints the response body.
	e.Cause = nil
	return e
}

// isErrorCode reports whether a code is defined by RFC 6749, as opposed to arbitrary text.
func isErrorCode(code string) bool {
	switch code {
	case "invalid_request", "invalid_client", "invalid_grant", "unauthorized_client", "unsupported_grant_type", "invalid_scope":
		return true
	default:
		return false
	}
}

// invalidate drops the current token after the gateway refused it. A token younger than minTokenAge
// is kept, since a new token would be refused too.
func (t *tokenSource) invalidate() {
	select {
	case <-t.lock:
		if t.now().Sub(t.obtained) >= minTokenAge {
			t.token = nil
		}
		t.lock <- struct{}{}
	default:
		// Another caller has the lock, probably to obtain a new token.
	}
}
