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

package graphqlapi_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func withPolicy(name, params string) func(api) {
	return func(mg api) {
		mg.Spec.ForProvider.Policies = []v1alpha1.Policy{{Name: name, Version: new("v1"), Params: &runtime.RawExtension{Raw: []byte(params)}}}
	}
}

func second(mg api) {
	mg.Name, mg.UID, mg.Spec.ForProvider.DisplayName = "second", "uid-second", "Second"
}

func wantQuery(t *testing.T, g *emulator.Server, path string, status int) emulator.Answer {
	t.Helper()
	a := g.Call(emulator.Call{Method: http.MethodPost, Path: path})
	if a.Status != status {
		t.Errorf("a query to %s gets %+v, want %d", path, a, status)
	}
	return a
}

// contract: Q1
func TestSecretInPolicy(t *testing.T) {
	mg := fixture.Resource(withPolicy("set-headers", `{"request": {"headers": [{"name": "X-Key", "value": {"valueFrom": {"secretKeyRef": {"name": "backend", "key": "token"}}}}]}}`))
	s := fixture.Start(t, mg, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "backend"}, Data: map[string][]byte{"token": []byte("first-token")}})
	s.SettleReady(mg)
	if a := wantQuery(t, s.Gateway, endpoint, http.StatusOK); a.UpstreamURL != backend || a.UpstreamHeader.Get("X-Key") != "first-token" {
		t.Errorf("the backend gets %+v", a)
	}
	s.DeleteAndWait(mg)
	if left, err := s.Gateway.Secrets(), s.Gateway.CanRestart(); len(left) > 0 || err != nil {
		t.Errorf("secrets left: %d; restart: %v", len(left), err)
	}
}

// contract: Q1, O2
func TestSharedRoute(t *testing.T) {
	cases := map[string]struct {
		method, host string
		// share gives the GraphQL API the REST API's route.
		share func(api)
	}{
		"Query":     {"POST", "*", func(mg api) { mg.Spec.ForProvider.Version = "v2.0" }},
		"Preflight": {"OPTIONS", "*", withPolicy("cors", `{}`)},
		"Sandbox":   {"POST", "sandbox-*", func(mg api) { mg.Spec.ForProvider.Upstream.Sandbox = &v1alpha1.GraphQLUpstream{URL: backend} }},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			mg, version := fixture.Resource(), fixture.Resource(tc.share).Spec.ForProvider.Version
			s := fixture.Start(t, mg)
			clitest.Fill(t, s.Gateway.Do, fmt.Sprintf(`- {path: /rest-apis, body: {kind: RestApi, metadata: {name: atlas}, spec: {displayName: atlas, version: v1.0, context: /countries,
   vhosts: {main: %q}, upstream: {main: {url: "http://backend.example.com"}}, operations: [{method: %s, path: /%s}]}}}`, tc.host, tc.method, version))
			s.SettleReady(mg)
			s.Edit(mg, tc.share)
			s.WantRefused(mg, v1alpha1.ReasonRouteConflict, `RestApi "atlas"`, tc.method+" /countries/"+version)
			wantQuery(t, s.Gateway, endpoint, http.StatusOK)
		})
	}
}

// contract: Q1, O1
func TestUndeployedFreesRoute(t *testing.T) {
	for name, path := range map[string]string{"Path": endpoint, "Root": "/"} {
		t.Run(name, func(t *testing.T) {
			at := func(mg api) { mg.Spec.ForProvider.Context = path }
			open, guarded := fixture.Resource(at), fixture.Resource(at, second, withPolicy("api-key-auth", `{"key": "X-Key", "in": "header"}`))
			s := fixture.Start(t, open, guarded)
			s.SettleReady(open)
			s.WantRefused(guarded, v1alpha1.ReasonRouteConflict, `GraphQLApi "countries"`)

			s.Edit(open, func(mg api) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
			if got := s.SettleReady(open).Status.AtProvider.Context; got != path {
				t.Errorf("status has the context %q", got)
			}
			if stored, _ := s.Gateway.Artifact(emulator.GraphQLAPIs, open.Name); !strings.Contains(fmt.Sprint(stored.Stored["context"]), "/undeployed?") {
				t.Errorf("the gateway has %v", stored.Stored)
			}
			wantQuery(t, s.Gateway, path, http.StatusNotFound)
			s.Gateway.ResetJournal()
			s.Advance(time.Minute)
			s.SettleReady(open)
			s.WantWrites(0)

			s.SettleReady(guarded)
			wantQuery(t, s.Gateway, path, http.StatusUnauthorized)
			s.Edit(open, func(mg api) { mg.Spec.ForProvider.DeploymentState = nil })
			s.WantRefused(open, v1alpha1.ReasonRouteConflict, `GraphQLApi "second"`)
			s.DeleteAndWait(guarded)
			s.SettleReady(open)
			wantQuery(t, s.Gateway, path, http.StatusOK)
		})
	}
}

// contract: Q2
func TestPolicyForTokens(t *testing.T) {
	mg := fixture.Resource(withPolicy("subscription-validation", `{}`))
	s := fixture.Start(t, mg)
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "takes no subscriptions")
	wantQuery(t, s.Gateway, endpoint, http.StatusForbidden)
}

// contract: Q3
func TestGatewayWithoutKind(t *testing.T) {
	for _, version := range []emulator.Version{emulator.Version110, emulator.Version120, emulator.Version20260924} {
		t.Run(string(version), func(t *testing.T) {
			mg, unwanted := fixture.Resource(), fixture.Resource(second)
			s := fixture.Start(t, mg, unwanted)
			s.Gateway.SetVersion(version)
			for _, r := range []api{mg, unwanted} {
				s.WantRefused(r, v1alpha1.ReasonKindUnsupported, "does not have the kind GraphQLApi", "2026.10.0")
			}
			s.DeleteAndWait(unwanted)
			s.WantWrites(0)

			s.Gateway.SetVersion(emulator.Version2026100)
			s.Advance(time.Minute)
			s.SettleReady(mg)
			wantQuery(t, s.Gateway, endpoint, http.StatusOK)
		})
	}
}

// contract: Q1
func TestLostPolicyIsNotSkipped(t *testing.T) {
	mg := fixture.Resource(asksForKey)
	s := startServing(t, mg)
	s.Gateway.RestartWithout("api-key-auth")
	wantQuery(t, s.Gateway, endpoint, http.StatusNotFound)
	s.Edit(mg, func(mg api) { mg.Spec.ForProvider.DisplayName = "Edited" })
	s.WantRefused(mg, v1alpha1.ReasonRefused, "api-key-auth")
	if said := s.Get(mg).GetCondition(v1alpha1.TypeApplied).Message; strings.Contains(said, "unchecked") {
		t.Errorf("Applied says %q", said)
	}
}
