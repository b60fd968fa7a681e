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

package subscription

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// An identityProvider issues tokens that last two days. Each token keeps the role that the client had at the time.
type identityProvider struct {
	mu     sync.Mutex
	role   emulator.Role
	tokens map[string][]emulator.Role
}

func (p *identityProvider) grant(role emulator.Role) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.role = role
}

func (p *identityProvider) issued() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.tokens)
}

// suspendWithoutRole suspends a working subscription, while the provider logs in with OAuth2 as a developer.
func suspendWithoutRole(t *testing.T) (*world, *scenario.Manager, *identityProvider) {
	t.Helper()
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true},
		tokenSecret("tok", secretToken), tokenSecret("login", "client-secret"), subscription("s"))
	w.settle("s")
	p := &identityProvider{role: emulator.RoleDeveloper, tokens: map[string][]emulator.Role{}}
	server := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, _ *http.Request) {
		p.mu.Lock()
		defer p.mu.Unlock()
		token := fmt.Sprintf("access-%d", len(p.tokens))
		p.tokens[token] = []emulator.Role{p.role}
		w.SetUsers(nil, p.tokens)
		rw.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(rw, `{"access_token":%q,"expires_in":172800}`, token)
	}))
	t.Cleanup(server.Close)
	w.config(func(c *configv1alpha1.ClusterProviderConfig) {
		c.Spec.Credentials = configv1alpha1.ClusterCredentials{Source: configv1alpha1.CredentialsOAuth2ClientCredentials, OAuth2: &configv1alpha1.ClusterOAuth2Credentials{
			OAuth2Settings: configv1alpha1.OAuth2Settings{TokenURL: server.URL, ClientID: "crossplane"},
			ClientSecretRef: configv1alpha1.NamespacedSecretKeyReference{
				SecretKeyReference: configv1alpha1.SecretKeyReference{Name: "login", Key: "token"}, Namespace: w.stored("s").Namespace,
			},
		}}
	})
	w.edit("s", status(v1alpha1.SubscriptionInactive))
	return w, w.h.Schedule(scenario.Scheduled(Kind)), p
}

// contract: C8
func TestSuspensionArrivesAfterTheRoleIsGranted(t *testing.T) {
	for name, tc := range map[string]struct {
		refusedFor time.Duration
		nudge      func(*world)
		within     time.Duration
	}{
		"SoonAfterTheFirstRefusal": {refusedFor: 2 * time.Minute, nudge: func(*world) {}, within: 6 * time.Minute},
		"AfterHours":               {refusedFor: 3 * time.Hour, nudge: func(*world) {}, within: time.Hour + 2*scenario.Poll},
		"RetryOfTheResource": {refusedFor: 90 * time.Minute, within: time.Second, nudge: func(w *world) {
			w.edit("s", annotated(meta.AnnotationKeyReconcileRequestedAt, "now"))
		}},
		"RetryOfTheConfig": {refusedFor: 90 * time.Minute, within: 2 * scenario.Poll, nudge: func(w *world) {
			c := &configv1alpha1.ClusterProviderConfig{}
			framework.Must(w.t, w.h.Kube.Get(w.t.Context(), client.ObjectKey{Name: scenario.ConfigName}, c))
			metav1.SetMetaDataAnnotation(&c.ObjectMeta, meta.AnnotationKeyReconcileRequestedAt, "now")
			framework.Must(w.t, w.h.Kube.Update(w.t.Context(), c))
			w.h.Connection() // The provider config's controller does not run in a scenario.
		}},
		"ChangedSecret": {refusedFor: 90 * time.Minute, within: time.Second, nudge: func(w *world) { w.setToken("login", "another-secret") }},
		"EditOfTheConfigBesideTheLogin": {refusedFor: 90 * time.Minute, within: time.Second, nudge: func(w *world) {
			w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.GeneratedCredentialPrefix = "gw_" })
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w, m, idp := suspendWithoutRole(t)
			m.Run(tc.refusedFor)
			if !w.LetThrough("books", secretToken) {
				t.Fatal("a developer has suspended the subscription")
			}
			if message := w.stored("s").GetCondition(xpv2.TypeSynced).Message; !strings.Contains(message, "role_mapping") || !strings.Contains(message, meta.AnnotationKeyReconcileRequestedAt) {
				t.Errorf("the message names no way out: %s", message)
			}
			before := idp.issued()
			idp.grant(emulator.RoleAdmin)
			tc.nudge(w)
			if m.Run(tc.within); w.LetThrough("books", secretToken) {
				t.Fatalf("the token still passes %s after the role was granted", tc.within)
			}
			if m.Run(2 * time.Hour); idp.issued() != before+1 {
				t.Errorf("%d tokens since the role was granted, want 1", idp.issued()-before)
			}
		})
	}
}
