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

// A tokenServer asks an OAuth2 authorization server for tokens, and explains its refusals.
type tokenServer struct {
	config  clientcredentials.Config
	client  *http.Client
	timeout time.Duration
	now     func() time.Time
	// clientAdvice is the way out if the server does not accept the client's ID and secret.
	clientAdvice string
	// style is where the server has accepted the client secret, or AuthStyleAutoDetect before its first token.
	style oauth2.AuthStyle
}

// oauth2Field begins the name of a field in a message, which managed resources show too.
const oauth2Field = "the provider config's spec.credentials.oauth2"

func newTokenServer(m clientConfig, transport http.RoundTripper, timeout time.Duration, now func() time.Time) *tokenServer {
	params := url.Values{}
	if m.audience != "" {
		params.Set("audience", m.audience)
	}
	if m.resource != "" {
		params.Set("resource", m.resource)
	}
	return &tokenServer{
		config: clientcredentials.Config{
			ClientID: m.clientID, ClientSecret: m.secret.Reveal(), TokenURL: m.tokenURL,
			Scopes: strings.Fields(m.scopes), EndpointParams: params,
		},
		client: &http.Client{
			Transport: transport,
			// A redirect could carry the client secret somewhere else.
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		timeout: timeout, now: now,
		clientAdvice: cmp.Or(strings.TrimPrefix(m.secretHint, "; "), "check "+oauth2Field+".clientID, and the Secret that clientSecretRef names"),
	}
}

// ask requests a token. It is not safe for concurrent use.
//
// RFC 6749 has every server take the client secret in the header, but some take it only in the body. The library's
// own detection tries both, even after a 429, and returns only the second error, which hides the true answer of
// a server that takes only the header: https://github.com/golang/oauth2/blob/v0.38.0/internal/token.go
func (s *tokenServer) ask(ctx context.Context) (*oauth2.Token, error) {
	if s.style != oauth2.AuthStyleAutoDetect {
		return s.askWith(ctx, s.style)
	}
	token, first := s.askWith(ctx, oauth2.AuthStyleInHeader)
	if first == nil || !isAnswer(first) || s.answerOf(first).asksToWait() {
		return token, first
	}
	token, second := s.askWith(ctx, oauth2.AuthStyleInParams)
	if second == nil || errors.Is(second, context.Canceled) || decideSecondAnswer(s.answerOf(first), s.answerOf(second)) {
		return token, second
	}
	return nil, first
}

func (s *tokenServer) askWith(ctx context.Context, style oauth2.AuthStyle) (*oauth2.Token, error) {
	config := s.config
	config.AuthStyle = style
	token, err := config.Token(context.WithValue(ctx, oauth2.HTTPClient, s.client))
	if err == nil {
		s.style = style
	}
	return token, err
}

// isAnswer tells a response without a token from a failure of the network.
func isAnswer(err error) bool { return strings.HasPrefix(err.Error(), "oauth2:") }

// A tokenAnswer is what may be shown of a refusal. Its body might repeat the client secret.
type tokenAnswer struct {
	// status is zero if the failure is no refusal.
	status int
	// code is empty unless codeAdvice knows it.
	code       string
	retryAfter time.Duration
}

func (s *tokenServer) answerOf(err error) tokenAnswer {
	var refused *oauth2.RetrieveError
	if !errors.As(err, &refused) || refused.Response == nil {
		return tokenAnswer{}
	}
	a := tokenAnswer{status: refused.Response.StatusCode}
	if _, known := codeAdvice(refused.ErrorCode); known {
		a.code = refused.ErrorCode
	}
	if a.status == http.StatusTooManyRequests || a.status == http.StatusServiceUnavailable {
		a.retryAfter, _ = gateway.ParseRetryAfter(refused.Response.Header.Get("Retry-After"), s.now())
	}
	return a
}

func (a tokenAnswer) asksToWait() bool {
	return a.status == http.StatusTooManyRequests || a.retryAfter > 0
}

// refusesClient reads the status too: for a wrong secret, servers answer 401 with various codes.
func (a tokenAnswer) refusesClient() bool {
	return a.status == http.StatusUnauthorized || a.code == "invalid_client"
}

// showsLogin reports whether the server has found the client secret, and objects to something else.
func (a tokenAnswer) showsLogin() bool {
	return a.code != "" && a.code != "invalid_request" && !a.refusesClient()
}

// decideSecondAnswer reports whether the answer to a client secret in the body says more than the answer to the
// same secret in the header.
func decideSecondAnswer(header, body tokenAnswer) bool {
	return body.asksToWait() || body.showsLogin() && !header.showsLogin()
}

// describe converts a failed token request to an error. That error has no cause, because an oauth2.RetrieveError
// prints the response's body.
func (s *tokenServer) describe(err error) *gateway.Error {
	e := &gateway.Error{Reason: gateway.ReasonUnauthorized, Message: "no token from " + s.config.TokenURL + ": "}
	switch a := s.answerOf(err); {
	case a.status != 0:
		e.Message += "the authorization server answered " + strconv.Itoa(a.status)
		if a.code != "" {
			e.Message += " (" + a.code + ")"
		}
		advice := s.adviceOn(a)
		if a.retryAfter > 0 {
			// A time, and not a duration, so that the message stays true and the same during the wait.
			e.Message += ", and its Retry-After delays the next request until " + s.now().Add(a.retryAfter).UTC().Format(time.RFC3339)
			advice += "; to ask now, " + retryAdvice
		}
		e.Message += "; " + advice
		if a.asksToWait() || a.status >= http.StatusInternalServerError {
			e.Reason, e.RetryAfter = gateway.ReasonUnavailable, a.retryAfter
		}
	case isAnswer(err):
		e.Message += "the authorization server's response contains no token; " + tokenURLAdvice
	default:
		e.Reason = gateway.ReasonUnavailable
		e.Message += gateway.DescribeNetworkError(err, s.timeout) +
			cmp.Or(tokenTLSAdvice(err), "; check "+oauth2Field+".tokenURL, and that the authorization server is up and can be reached")
		if to, err := url.Parse(s.config.TokenURL); err == nil {
			e.Message = strings.TrimSuffix(e.Message+"; "+gateway.ExplainProxy(s.client.Transport, to), "; ")
		}
	}
	return e
}

const (
	tokenURLAdvice  = "set " + oauth2Field + ".tokenURL to the server's token endpoint"
	rateLimitAdvice = "wait, or raise the client's limit on tokens at the authorization server"
	outageAdvice    = "wait, or check the authorization server's log"
)

func (s *tokenServer) adviceOn(a tokenAnswer) string {
	switch advice, _ := codeAdvice(a.code); {
	case a.status == http.StatusTooManyRequests:
		return rateLimitAdvice
	case a.status >= http.StatusInternalServerError:
		return outageAdvice
	case a.refusesClient():
		return s.clientAdvice
	case advice != "":
		return advice
	case a.status == http.StatusBadRequest || a.status == http.StatusForbidden:
		return s.clientAdvice + "; if those are right, check the scopes, audience and resource against the authorization server's log"
	default:
		return tokenURLAdvice
	}
}

// codeAdvice knows the error codes of RFC 6749 and RFC 8707, and those of Auth0 and Microsoft Entra ID. The advice is
// empty for a code with many causes.
func codeAdvice(code string) (advice string, known bool) {
	switch code {
	case "invalid_client", "invalid_request", "invalid_grant":
		return "", true
	case "unauthorized_client", "unsupported_grant_type":
		return "allow the client the grant type client_credentials at the authorization server, and check its ID and secret", true
	case "invalid_scope":
		return "correct " + oauth2Field + ".scopes, or allow the client those scopes at the authorization server", true
	case "invalid_target", "invalid_resource":
		return "set " + oauth2Field + ".resource or audience to the name by which the authorization server knows the gateway", true
	case "access_denied":
		return "set " + oauth2Field + ".audience to the name by which the authorization server knows the gateway, and allow the client that audience there", true
	case "too_many_requests":
		return rateLimitAdvice, true
	case "server_error", "temporarily_unavailable":
		return outageAdvice, true
	default:
		return "", false
	}
}
