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

package controller_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	config "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

const (
	team = "team"
	// tokenLife is the expires_in of each OAuth2 token.
	tokenLife = time.Hour
	// promptly leaves time for one retry of a second.
	promptly = 2 * time.Second
)

// An identityProvider issues the provider's OAuth2 tokens, and tells the gateway which of them are valid.
type identityProvider struct {
	env *scenario.Env

	mu sync.Mutex
	// wrongAudience makes new tokens invalid. busy answers the next request with 503 and Retry-After.
	wrongAudience, busy bool
	valid               map[string][]emulator.Role
	requests            []time.Time
}

func (p *identityProvider) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	p.change(func() {
		p.requests = append(p.requests, p.env.Now())
		if p.busy {
			p.busy = false
			w.Header().Set("Retry-After", "3600")
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		token := fmt.Sprintf("header.%d.signature", len(p.requests))
		if !p.wrongAudience {
			p.valid[token] = []emulator.Role{emulator.RoleAdmin}
		}
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"access_token":%q,"expires_in":%.0f}`, token, tokenLife.Seconds())
	})
}

func (p *identityProvider) change(edit func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	edit()
	// A gateway without any login accepts everybody.
	p.env.Gateway.SetUsers([]emulator.User{{Name: "somebody", Password: "else"}}, p.valid)
}

func (p *identityProvider) askedAt() []time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.requests
}

// A loginWorld has one API with one way in, and a provider that logs in with OAuth2.
type loginWorld struct {
	*scenario.Manager

	t   *testing.T
	idp *identityProvider
	api *v1alpha1.RestApi
	// grant is the Subscription, ApiKey or Certificate, and value its credential.
	grant resource.ModernManaged
	value string
}

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: team, Name: name} }

func secret(name, key, value string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: named(name), Data: map[string][]byte{key: []byte(value)}}
}

// newLoginWorld admits the callers of a CA if kind is nil.
func newLoginWorld(t *testing.T, kind life.Kind) *loginWorld {
	t.Helper()
	t.Parallel()
	m := scenario.NewManager(t, scenario.Options{Gateway: emulator.Options{Version: emulator.Version2026100}},
		scenario.Scheduled(certificate.Kind), scenario.Scheduled(restapi.Kind), scenario.Scheduled(subscription.Kind), scenario.Scheduled(apikey.Kind))
	w := &loginWorld{Manager: m, t: t, idp: &identityProvider{env: m.Env, valid: map[string][]emulator.Role{}}, api: &v1alpha1.RestApi{ObjectMeta: named("orders")}}
	server := httptest.NewServer(w.idp)
	t.Cleanup(server.Close)
	w.Add(secret("login", "secret", "client-secret"))
	w.AllowNamespace(team, true)
	w.EditConfig(func(c *config.ClusterProviderConfig) {
		c.Spec.Certificates = "Allow"
		c.Spec.Credentials = config.ClusterCredentials{Source: config.CredentialsOAuth2ClientCredentials, OAuth2: &config.ClusterOAuth2Credentials{
			OAuth2Settings:  config.OAuth2Settings{TokenURL: server.URL, ClientID: "crossplane"},
			ClientSecretRef: config.NamespacedSecretKeyReference{SecretKeyReference: config.SecretKeyReference{Name: "login", Key: "secret"}, Namespace: team},
		}}
	})

	p := &w.api.Spec.ForProvider
	p.DisplayName, p.Version, p.Context, p.Upstream.Main.URL = "Orders", "v1.0", "/orders", new("http://backend.example.org")
	p.Operations = []v1alpha1.Operation{{Method: new(v1alpha1.HTTPMethod(http.MethodGet)), Path: new("/")}}
	if kind == nil {
		p.Policies = []v1alpha1.Policy{{Name: "mtls-auth", Version: new("v1"), Params: &runtime.RawExtension{Raw: []byte(`{"accept":[{"ca":"grant"}]}`)}}}
		c := &v1alpha1.Certificate{}
		c.Spec.ForProvider = v1alpha1.CertificateParameters{Usage: v1alpha1.CertificateUsageDownstream, CertificateSecretRef: &v1alpha1.CertificateKeyReference{Name: "cas"}}
		w.grant = c
		w.Add(secret("cas", v1alpha1.DefaultCertificateKey, certtest.CA("stolen")+certtest.CA("good")))
	} else {
		p.Policies = []v1alpha1.Policy{kind.Policy(kind.Header())}
		w.grant = kind.Manifest(life.Spec{ParentKind: v1alpha1.RestApiKind, Parent: "orders", Application: "shop"})
		w.grant.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: "published"})
		scenario.ComposeFor(w.grant, "v1", "gold")
		scenario.ControlByAccess(w.grant)
	}
	w.grant.SetNamespace(team)
	w.grant.SetName("grant")
	for _, mg := range []resource.ModernManaged{w.api, w.grant} {
		mg.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
		w.Add(mg)
	}
	w.Run(2 * scenario.Poll)
	for _, mg := range []resource.ModernManaged{w.api, w.grant} {
		framework.Must(t, w.Kube.Get(t.Context(), client.ObjectKeyFromObject(mg), mg))
		if mg.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
			t.Fatalf("%s is not ready: %+v", mg.GetName(), mg.GetCondition(xpv2.TypeSynced))
		}
	}
	if kind != nil {
		published := secret("published", "", "")
		framework.Must(t, w.Kube.Get(t.Context(), client.ObjectKeyFromObject(published), published))
		w.value = string(published.Data[kind.SecretKey()])
	}
	return w
}

func (w *loginWorld) passes() bool {
	var options []emulator.CallOption
	if w.value == "" {
		options = append(options, emulator.WithCertificate(certtest.Issued("stolen", "caller", time.Date(2090, time.January, 1, 0, 0, 0, 0, time.UTC))))
	}
	return w.Gateway.CallWith(emulator.RestAPIs, "orders", w.value, options...).Status == http.StatusOK
}

func (w *loginWorld) edit(mg resource.ModernManaged, change func(resource.ModernManaged)) {
	w.t.Helper()
	framework.Edit(w.t, w.Kube, mg, change)
}

// commit is an edit of the spec.
func (w *loginWorld) commit(mg resource.ModernManaged, change func()) {
	w.t.Helper()
	w.edit(mg, func(resource.ModernManaged) { change(); mg.SetGeneration(mg.GetGeneration() + 1) })
}

func (w *loginWorld) wantEnd(within time.Duration) {
	w.t.Helper()
	if w.Run(within); w.passes() {
		framework.Must(w.t, client.IgnoreNotFound(w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(w.grant), w.grant)))
		w.t.Log(w.grant.GetCondition(xpv2.TypeSynced).Message)
		w.t.Fatalf("the call still passes after %s; it is %s, and the requests for tokens were at %v", within, w.Now(), w.idp.askedAt())
	}
}

// refuseTokens ends the provider's token, and issues invalid ones until the next is over ten minutes away.
func (w *loginWorld) refuseTokens() {
	w.idp.change(func() { w.idp.wrongAudience = true; clear(w.idp.valid) })
	w.Run(9 * time.Minute)
}

func (w *loginWorld) mend() { w.idp.change(func() { w.idp.wrongAudience = false }) }

// awaitRetryAfter runs until half a minute after the server has answered 503.
func (w *loginWorld) awaitRetryAfter() {
	w.idp.change(func() { w.idp.busy = true })
	for before, began := len(w.idp.askedAt()), w.Now(); len(w.idp.askedAt()) == before; {
		if w.Now().Sub(began) > 5*time.Minute {
			w.t.Fatal("no request for a token in five minutes")
		}
		w.Run(5 * time.Second)
	}
	w.Run(30 * time.Second)
}

// loginOutages leave a provider that would wait for minutes, and a server that would issue a valid token.
func loginOutages() map[string]func(*loginWorld) {
	return map[string]func(*loginWorld){
		"WrongAudience": func(w *loginWorld) {
			w.refuseTokens()
			w.Run(time.Minute)
			w.mend()
		},
		"RetryAfter": func(w *loginWorld) {
			w.Advance(tokenLife)
			w.awaitRetryAfter()
		},
		"RetryAfterWithEndedToken": func(w *loginWorld) {
			w.idp.change(func() { clear(w.idp.valid) })
			w.awaitRetryAfter()
		},
	}
}

type way struct {
	kind life.Kind

	withdraw func(*loginWorld)
	// extra is the time that the withdrawal takes with a working login too.
	extra time.Duration
}

func waysToWithdraw() map[string]way {
	all := map[string]way{
		"Undeploy": {kind: life.Keys, withdraw: func(w *loginWorld) {
			w.commit(w.api, func() { w.api.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
		}},
		"DeletedAPI": {withdraw: func(w *loginWorld) { framework.Delete(w.t, w.Kube, w.api) }},
		"RemovedCA": {extra: 20 * time.Second, withdraw: func(w *loginWorld) {
			framework.Edit(w.t, w.Kube, secret("cas", "", ""), func(s *corev1.Secret) { s.Data[v1alpha1.DefaultCertificateKey] = []byte(certtest.CA("good")) })
		}},
	}
	for name, kind := range map[string]life.Kind{"Token": life.Subscriptions, "Key": life.Keys} {
		suspend := func(w *loginWorld) { w.commit(w.grant, func() { kind.Suspend(w.grant, true) }) }
		all["Suspended"+name] = way{kind: kind, withdraw: suspend}
		all["Excluded"+name] = way{kind: kind, withdraw: func(w *loginWorld) {
			// AllowNamespace would also edit the provider config, which asks for a token by itself.
			framework.Edit(w.t, w.Kube, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: team}}, func(n *corev1.Namespace) { n.Labels = nil })
			suspend(w)
		}}
		all["Deleted"+name] = way{kind: kind, withdraw: func(w *loginWorld) { framework.Delete(w.t, w.Kube, w.grant) }}
		all["Leaked"+name] = way{kind: kind, withdraw: func(w *loginWorld) { w.edit(w.grant, life.Report(w.value)) }}
		all["Vetoed"+name] = way{kind: kind, withdraw: func(w *loginWorld) { w.SelfService.SetAccess(w.Access(team, `spec: {suspended: true}`)) }}
	}
	// The time passes long after the edit has been seen.
	all["ExpiredToken"] = way{kind: life.Subscriptions, withdraw: func(w *loginWorld) {
		s, _ := w.grant.(*v1alpha1.Subscription)
		expiry := w.Now().Add(90 * time.Second).Truncate(time.Second)
		w.commit(s, func() { s.Spec.ExpiresAt = &metav1.Time{Time: expiry} })
		if w.Run(expiry.Sub(w.Now()) - time.Second); !w.passes() {
			w.t.Fatal("the token has ended early")
		}
		w.Run(time.Second)
	}}
	return all
}

// contract: C8
func TestWithdrawalDoesNotWaitForTheLogin(t *testing.T) {
	for outageName, outage := range loginOutages() {
		for name, way := range waysToWithdraw() {
			t.Run(outageName+"/"+name, func(t *testing.T) {
				w := newLoginWorld(t, way.kind)
				if outage(w); !w.passes() {
					t.Fatal("the call does not pass before the withdrawal")
				}
				before := len(w.idp.askedAt())
				way.withdraw(w)
				if w.Run(promptly); len(w.idp.askedAt()) != before+1 {
					t.Errorf("%d requests for a token, want 1", len(w.idp.askedAt())-before)
				}
				w.wantEnd(way.extra)
			})
		}
	}
}

// contract: C8
func TestPendingWithdrawalAsksEveryFiveMinutes(t *testing.T) {
	for _, name := range []string{"SuspendedToken", "LeakedKey", "ExcludedToken", "RemovedCA"} {
		t.Run(name, func(t *testing.T) {
			way := waysToWithdraw()[name]
			w := newLoginWorld(t, way.kind)
			w.refuseTokens()
			before := len(w.idp.askedAt())
			way.withdraw(w)
			w.Run(12 * time.Minute)
			w.awaitRetryAfter()
			w.Run(5 * time.Minute)
			asked := w.idp.askedAt()[before:]
			if len(asked) != 5 {
				t.Errorf("%d requests in 20 minutes, want 5: %v", len(asked), asked)
			}
			for i := 1; i < len(asked); i++ {
				if gap := asked[i].Sub(asked[i-1]); gap > 5*time.Minute {
					t.Errorf("no request for %s", gap)
				}
			}
			w.mend()
			w.wantEnd(5*time.Minute + way.extra)
		})
	}
}

// contract: C8
func TestWithdrawalRightAfterARequest(t *testing.T) {
	w := newLoginWorld(t, life.Keys)
	w.refuseTokens()
	w.commit(w.api, func() { w.api.Spec.ForProvider.DisplayName = "No withdrawal" })
	before := len(w.idp.askedAt())
	if w.Run(promptly); len(w.idp.askedAt()) != before {
		t.Fatal("an ordinary edit has cost a token")
	}
	w.edit(w.api, requestRetry)
	w.Run(promptly)
	w.mend()
	w.commit(w.grant, func() { life.Keys.Suspend(w.grant, true) })
	w.wantEnd(10 * time.Second)
	if asked := w.idp.askedAt()[before:]; len(asked) != 2 || asked[1].Sub(asked[0]) < 10*time.Second {
		t.Errorf("want two requests, ten seconds apart, got %v", asked)
	}
}

func requestRetry(mg resource.ModernManaged) {
	meta.AddAnnotations(mg, map[string]string{meta.AnnotationKeyReconcileRequestedAt: "now"})
}

// contract: C8
func TestRetryPassesRetryAfter(t *testing.T) {
	for _, name := range []string{"RetryAfter", "RetryAfterWithEndedToken"} {
		t.Run(name, func(t *testing.T) {
			w := newLoginWorld(t, life.Subscriptions)
			loginOutages()[name](w)
			w.commit(w.api, func() { w.api.Spec.ForProvider.Context = "/moved" })
			w.Run(scenario.Poll)
			asked := w.idp.askedAt()
			end := asked[len(asked)-1].Add(10 * time.Minute).Format(time.RFC3339)
			framework.Must(t, w.Kube.Get(t.Context(), client.ObjectKeyFromObject(w.api), w.api))
			if message := w.api.GetCondition(xpv2.TypeSynced).Message; !strings.Contains(message, "until "+end) || !strings.Contains(message, meta.AnnotationKeyReconcileRequestedAt) {
				t.Errorf("want a wait until %s, and its way out: %s", end, message)
			}
			w.edit(w.api, requestRetry)
			w.Run(promptly)
			call := emulator.Call{Path: "/moved/", Header: http.Header{life.Subscriptions.Header(): {w.value}}}
			if answer := w.Gateway.Call(call); answer.Status != http.StatusOK {
				t.Errorf("the edit has not arrived: %+v", answer)
			}
		})
	}
}

// contract: C8
func TestTokensThatEndEarlyDelayNothing(t *testing.T) {
	w := newLoginWorld(t, life.Keys)
	for round := range 8 {
		w.Run(30 * time.Second)
		w.idp.change(func() { clear(w.idp.valid) })
		path := fmt.Sprintf("/orders-%d", round)
		w.commit(w.api, func() { w.api.Spec.ForProvider.Context = path })
		w.Run(promptly)
		if answer := w.Gateway.Call(emulator.Call{Path: path + "/", Header: http.Header{"X-Api-Key": {w.value}}}); answer.Status != http.StatusOK {
			t.Fatalf("after %d tokens, an edit waits: %+v", round+1, answer)
		}
	}
}
