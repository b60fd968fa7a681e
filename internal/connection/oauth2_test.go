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
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func withOAuth2(settings v1alpha1.OAuth2Settings) func(*v1alpha1.ProviderConfig) {
	settings.ClientID = "client"
	return func(c *v1alpha1.ProviderConfig) {
		c.Spec.Credentials = v1alpha1.Credentials{Source: v1alpha1.CredentialsOAuth2ClientCredentials, OAuth2: &v1alpha1.OAuth2Credentials{
			OAuth2Settings: settings, ClientSecretRef: v1alpha1.SecretKeyReference{Name: "creds", Key: "password"},
		}}
	}
}

func answerJSON(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}
}

func oauth2Error(status int, code string) http.HandlerFunc {
	return answerJSON(status, fmt.Sprintf(`{"error":%q,"error_description":%q}`, code, secretValue))
}

// A login has an authorization server whose tokens do not expire, and a gateway that shows APIs to all, and plans to
// nobody, as it does for the role developer.
type login struct {
	*fixture

	gw     *Gateway
	issued atomic.Int64
	// Both replace the usual answers, if set.
	serverAnswer, gatewayAnswer atomic.Pointer[http.HandlerFunc]
}

func newLogin(t *testing.T, change ...func(*v1alpha1.ProviderConfig)) *login {
	t.Helper()
	l := &login{}
	idp := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if answer := l.serverAnswer.Load(); answer != nil {
			(*answer)(w, r)
			return
		}
		answerJSON(http.StatusOK, fmt.Sprintf(`{"access_token":"token-%d"}`, l.issued.Add(1)))(w, r)
	})
	gw := serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch answer := l.gatewayAnswer.Load(); {
		case answer != nil:
			(*answer)(w, r)
		case strings.HasSuffix(r.URL.Path, "/rest-apis"):
			ok(w, r)
		default:
			gatewayRefusal(http.StatusForbidden)(w, r)
		}
	})
	l.fixture = newFixture(t, creds(secretValue), config(gw.URL, append(change, withOAuth2(v1alpha1.OAuth2Settings{TokenURL: idp.URL}))...))
	l.gw = l.must(t)
	return l
}

func gatewayRefusal(status int) http.HandlerFunc {
	return answerJSON(status, `{"code":"refused","message":"refused"}`)
}

// work makes a developer's two requests every five minutes, and every ten seconds at first.
func (l *login) work(t *testing.T, d time.Duration) {
	t.Helper()
	for passed := time.Duration(0); passed < d; {
		_, _ = l.gw.ListSubscriptionPlans(t.Context())
		_ = l.gw.Probe(t.Context())
		step := min(10*time.Second+passed/20, 5*time.Minute)
		l.clock.advance(step)
		passed += step
	}
}

// contract: C8
func TestTokensInADayOfRefusals(t *testing.T) {
	page := func(status int) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "<html>", status) }
	}
	var requests atomic.Int64
	for name, tc := range map[string]struct {
		answer   http.HandlerFunc
		min, max int64
	}{
		"401":                  {gatewayRefusal(http.StatusUnauthorized), 24, 30},
		"403":                  {gatewayRefusal(http.StatusForbidden), 24, 30},
		"403BesideAnswers":     {nil, 24, 30},
		"401OfAProxy":          {page(http.StatusUnauthorized), 24, 30},
		"403OfAProxyCostsNone": {page(http.StatusForbidden), 1, 1},
		"Both": {func(w http.ResponseWriter, r *http.Request) {
			gatewayRefusal([]int{http.StatusForbidden, http.StatusForbidden, http.StatusUnauthorized}[requests.Add(1)%3])(w, r)
		}, 24, 30},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLogin(t)
			if tc.answer != nil {
				l.gatewayAnswer.Store(&tc.answer)
			}
			l.work(t, 24*time.Hour)
			if n := l.issued.Load(); n < tc.min || n > tc.max {
				t.Errorf("%d tokens, want %d to %d", n, tc.min, tc.max)
			}
		})
	}
}

// contract: C8
func TestExpiryIsNoRefusal(t *testing.T) {
	l := newLogin(t)
	var expiry atomic.Int64
	l.serverAnswer.Store(new(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		expiry.Store(l.clock.now().Add(5 * time.Minute).Unix())
		claims := base64.RawURLEncoding.EncodeToString(fmt.Appendf(nil, `{"exp":%d}`, expiry.Load()))
		answerJSON(http.StatusOK, fmt.Sprintf(`{"access_token":"header.%s.signature"}`, claims))(w, r)
	})))
	l.gatewayAnswer.Store(new(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if l.clock.now().Unix() >= expiry.Load() {
			gatewayRefusal(http.StatusUnauthorized)(w, r)
			return
		}
		ok(w, r)
	})))
	for minute := range 120 {
		if err := l.gw.Probe(t.Context()); err != nil {
			t.Fatalf("without expires_in, the call after %d minutes fails: %v", minute, err)
		}
		l.clock.advance(time.Minute)
	}
}

// Users never see the token, so only the message can tell them that it is opaque.
//
// contract: C8
func TestOpaqueTokenIsNamed(t *testing.T) {
	for token, isOpaque := range map[string]bool{"f00ba7": true, "five.parts.of.a.jwe": true, "header.claims.signature": false} {
		l := newLogin(t)
		l.serverAnswer.Store(new(answerJSON(http.StatusOK, fmt.Sprintf(`{"access_token":%q}`, token))))
		l.gatewayAnswer.Store(new(gatewayRefusal(http.StatusUnauthorized)))
		message := fmt.Sprint(l.gw.Probe(t.Context()))
		if strings.Contains(message, "oauth2.resource") != isOpaque || !strings.Contains(message, "auth.idp") || strings.Contains(message, token) {
			t.Errorf("%s: %s", token, message)
		}
	}
}

// contract: C8
func TestDeveloperKeepsWorking(t *testing.T) {
	t.Run("TheCensusCostsNoToken", func(t *testing.T) {
		l := newLogin(t)
		for range 3 {
			if _, err := l.gw.ListSubscriptionPlans(context.WithValue(t.Context(), censusKey{}, true)); !gateway.LacksRole(err) {
				t.Fatal(err)
			}
			l.clock.advance(forbiddenPause)
		}
		if n := l.issued.Load(); n != 1 {
			t.Errorf("%d tokens, want 1", n)
		}
	})
	for name, outage := range map[string]http.HandlerFunc{
		"TheServerRefuses": oauth2Error(http.StatusTooManyRequests, "too_many_requests"),
		"TheServerHangs": func(_ http.ResponseWriter, r *http.Request) {
			_ = r.ParseForm() // Only then does the server notice that the client has left.
			<-r.Context().Done()
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLogin(t, func(c *v1alpha1.ProviderConfig) { c.Spec.Timeout = &metav1.Duration{Duration: 3 * time.Second} })
			_, _ = l.gw.ListSubscriptionPlans(t.Context())
			l.serverAnswer.Store(&outage)
			l.clock.advance(time.Minute)
			if got := concurrently(3, func() error { return l.gw.Probe(t.Context()) }); got[""] != 3 {
				t.Errorf("the token that the provider has is good for APIs, but the calls got %v", got)
			}
			l.serverAnswer.Store(nil)
			l.clock.advance(maxBackoff)
			if err := l.gw.Probe(t.Context()); err != nil || l.issued.Load() != 2 {
				t.Errorf("after the outage: %d tokens, %v", l.issued.Load(), err)
			}
		})
	}
	t.Run("TheSigningKeyChanges", func(t *testing.T) {
		l := newLogin(t)
		l.work(t, 90*time.Minute)
		old := fmt.Sprintf("Bearer token-%d", l.issued.Load())
		l.gatewayAnswer.Store(new(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") == old {
				gatewayRefusal(http.StatusUnauthorized)(w, r)
				return
			}
			ok(w, r)
		})))
		if err := l.gw.Probe(t.Context()); err == nil || !strings.Contains(err.Error(), "auth.idp") {
			t.Fatalf("want a refusal that names the gateway's settings, got %v", err)
		}
		if err := l.gw.Probe(t.Context()); err != nil {
			t.Errorf("the wait for a role has delayed the new token: %v", err)
		}
	})
}

// contract: C8
func TestLateRefusalSparesTheNextToken(t *testing.T) {
	l := newLogin(t)
	_, _ = l.gw.ListSubscriptionPlans(t.Context())
	arrived, release := make(chan struct{}), make(chan struct{})
	l.gatewayAnswer.Store(new(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		close(arrived)
		<-release
		gatewayRefusal(http.StatusForbidden)(w, r)
	})))
	var slow sync.WaitGroup
	slow.Go(func() { _, _ = l.gw.ListSubscriptionPlans(t.Context()) })
	<-arrived
	l.gatewayAnswer.Store(nil)
	l.clock.advance(time.Minute)
	_ = l.gw.Probe(t.Context())
	close(release)
	slow.Wait()
	l.clock.advance(time.Hour)
	if err := l.gw.Probe(t.Context()); err != nil || l.issued.Load() != 2 {
		t.Errorf("%d tokens, want 2: %v", l.issued.Load(), err)
	}
}

// contract: C8
func TestTokenServerAsksToWait(t *testing.T) {
	for _, status := range []int{http.StatusTooManyRequests, http.StatusServiceUnavailable} {
		t.Run(http.StatusText(status), func(t *testing.T) {
			l := newLogin(t)
			var asked atomic.Int64
			l.serverAnswer.Store(new(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				asked.Add(1)
				w.Header().Set("Retry-After", "300")
				w.WriteHeader(status)
			})))
			if err := l.gw.Probe(t.Context()); gateway.RetryAfterOf(err) != 5*time.Minute {
				t.Errorf("want a wait of five minutes, got %s: %v", gateway.RetryAfterOf(err), err)
			}
			if h, _ := l.Health(teamRef()); h.Authenticated.Reason != "NoCredentials" {
				t.Errorf("the credentials are not to blame: %+v", h.Authenticated)
			}
			l.clock.advance(299 * time.Second)
			if err := l.gw.Probe(t.Context()); gateway.RetryAfterOf(err) != time.Second || asked.Load() != 1 {
				t.Errorf("asked %d times, want once: %v", asked.Load(), err)
			}
			l.serverAnswer.Store(nil)
			l.clock.advance(time.Second)
			if err := l.gw.Probe(t.Context()); err != nil {
				t.Error(err)
			}
		})
	}
}

// contract: C8
func TestRetryOfManyResources(t *testing.T) {
	l := newLogin(t)
	l.work(t, 90*time.Minute)
	var asked atomic.Int64
	retryAll := func() {
		for range 20 {
			l.gw.RetryLogin()
			_, _ = l.gw.ListSubscriptionPlans(t.Context())
		}
	}
	before := l.issued.Load()
	if retryAll(); l.issued.Load() != before+1 {
		t.Errorf("%d tokens, want 1", l.issued.Load()-before)
	}

	l.serverAnswer.Store(new(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Add(1)
		oauth2Error(http.StatusBadRequest, "invalid_scope")(w, r)
	})))
	l.work(t, 20*time.Minute)
	_ = l.gw.Probe(t.Context())
	l.clock.advance(minTokenAge)
	asked.Store(0)
	if retryAll(); asked.Load() != 1 {
		t.Errorf("asked %d times during the back-off, want once", asked.Load())
	}
}

// contract: C8
func TestTokenServersTrueAnswer(t *testing.T) {
	const secret = "clientSecretRef"
	unknownClient := oauth2Error(http.StatusUnauthorized, "invalid_client")
	for name, tc := range map[string]struct {
		// The answers to a client secret in the header, and in the body.
		header, body   http.HandlerFunc
		answer, advice string
	}{
		"WrongSecret":           {unknownClient, unknownClient, "401 (invalid_client)", secret},
		"WrongSecretInHeader":   {unknownClient, oauth2Error(400, "invalid_request"), "401 (invalid_client)", secret},
		"WrongSecretAtAuth0":    {oauth2Error(401, "access_denied"), oauth2Error(401, "access_denied"), "401 (access_denied)", secret},
		"WrongSecretAtKeycloak": {oauth2Error(401, "unauthorized_client"), oauth2Error(401, "unauthorized_client"), "401 (unauthorized_client)", secret},
		"ScopeOnlyInHeader":     {oauth2Error(400, "invalid_scope"), unknownClient, "400 (invalid_scope)", "oauth2.scopes"},
		"ScopeOnlyInBody":       {unknownClient, oauth2Error(400, "invalid_scope"), "400 (invalid_scope)", "oauth2.scopes"},
		"Audience":              {oauth2Error(403, "access_denied"), unknownClient, "403 (access_denied)", "oauth2.audience"},
		"AudienceOnlyInBody":    {oauth2Error(401, "access_denied"), oauth2Error(403, "access_denied"), "403 (access_denied)", "oauth2.audience"},
		"Resource":              {oauth2Error(400, "invalid_target"), unknownClient, "400 (invalid_target)", "oauth2.resource"},
		"Grant":                 {oauth2Error(400, "unauthorized_client"), unknownClient, "400 (unauthorized_client)", "client_credentials"},
		"MissingParameter":      {oauth2Error(400, "invalid_request"), unknownClient, "400 (invalid_request)", "audience"},
		"Outage":                {oauth2Error(500, "server_error"), unknownClient, "500 (server_error)", "log"},
		"Limit":                 {oauth2Error(429, "too_many_requests"), unknownClient, "429 (too_many_requests)", "limit"},
		"LimitOnlyInBody":       {unknownClient, oauth2Error(429, ""), "429", "limit"},
		"WrongPath":             {http.NotFound, http.NotFound, "404", "oauth2.tokenURL"},
		"SecretAsCode":          {oauth2Error(400, secretValue), unknownClient, "400", "log"},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLogin(t)
			l.serverAnswer.Store(new(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if _, _, inHeader := r.BasicAuth(); inHeader {
					tc.header(w, r)
				} else {
					tc.body(w, r)
				}
			})))
			_ = l.gw.Probe(t.Context())
			h, _ := l.Health(teamRef())
			problem, advice, _ := strings.Cut(h.Authenticated.Message, "; ")
			if !strings.HasSuffix(problem, "answered "+tc.answer) || !strings.Contains(advice, tc.advice) || strings.Contains(h.Authenticated.Message, secretValue) {
				t.Errorf("want the answer %q, and advice on %q, got: %s", tc.answer, tc.advice, h.Authenticated.Message)
			}
		})
	}
}

// contract: C1, C8
func TestTokenRequest(t *testing.T) {
	// This server takes the client secret only in the body.
	var headers atomic.Int64
	forms := make(chan url.Values, 10)
	idp := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if _, _, inHeader := r.BasicAuth(); inHeader {
			headers.Add(1)
			oauth2Error(http.StatusBadRequest, "invalid_request")(w, r)
			return
		}
		_ = r.ParseForm()
		forms <- r.PostForm
		answerJSON(http.StatusOK, `{"access_token":"token","expires_in":600}`)(w, r)
	})
	want := url.Values{"grant_type": {"client_credentials"}, "client_id": {"client"}, "client_secret": {secretValue}}
	wantForm := func(who string, err error) {
		t.Helper()
		if err != nil || len(forms) != 1 {
			t.Fatalf("%s: %d tokens, %v", who, len(forms), err)
		}
		if diff := cmp.Diff(want, <-forms); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", who, diff)
		}
	}
	c := config(serve(t, ok).URL, withOAuth2(v1alpha1.OAuth2Settings{TokenURL: idp.URL}))
	w := newFixture(t, creds(secretValue), c)
	wantForm("without the parameters", w.must(t).Probe(t.Context()))
	w.clock.advance(10 * time.Minute)
	if wantForm("the renewal", w.must(t).Probe(t.Context())); headers.Load() != 1 {
		t.Errorf("the header was tried %d times, want once", headers.Load())
	}

	c.Spec.Credentials.OAuth2.Audience, c.Spec.Credentials.OAuth2.Resource = "gateway & co", "https://gateway.example.org/?a=b"
	c.Generation++
	w.update(t, c)
	want["audience"], want["resource"] = []string{"gateway & co"}, []string{"https://gateway.example.org/?a=b"}
	wantForm("the provider", w.must(t).Probe(t.Context()))

	o, err := StandaloneOptions(t.Context(), w.kube, c, gateway.Endpoint{})
	if err != nil {
		t.Fatal(err)
	}
	wantForm("the plugin", gateway.New(o).Probe(t.Context()))
}
