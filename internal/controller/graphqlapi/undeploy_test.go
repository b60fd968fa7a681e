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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

const (
	countries, customerKey = "/graphql-apis/countries", "the-key-that-a-customer-has-got-by-hand"
	// formerContext is where v0.15.0 has put an undeployed API, which the gateway still serves there.
	formerContext = "/abcdefghijklmnopqrstuvwxyz.invalid/countries/$version"
)

var asksForKey = withPolicy("api-key-auth", `{"key": "X-Key", "in": "header"}`)

func undeployed(mg api) {
	mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed)
}

func deployed(mg api) { mg.Spec.ForProvider.DeploymentState = nil }

// wantClosed checks the path that the gateway has, which its readers can see, and that the router lacks the backends.
func wantClosed(t *testing.T, g *emulator.Server) {
	t.Helper()
	stored, _ := g.Artifact(emulator.GraphQLAPIs, "countries")
	if a := g.CallWith(emulator.GraphQLAPIs, "countries", customerKey); a.Status != http.StatusNotFound {
		t.Errorf("a query with a key to %s gets %+v", stored.Stored["context"], a)
	}
	if spec := fmt.Sprint(stored.Stored); strings.Contains(spec, "example.org") {
		t.Errorf("the router has a backend of %s", spec)
	}
}

func wantServed(t *testing.T, g *emulator.Server) {
	t.Helper()
	if with, without := g.CallWith(emulator.GraphQLAPIs, "countries", customerKey), g.CallWith(emulator.GraphQLAPIs, "countries", ""); with.UpstreamURL != backend || without.Status != http.StatusUnauthorized {
		t.Errorf("a query gets %+v with the key, and %+v without", with, without)
	}
}

// wantAtRest checks that a resource settles as undeployed, and blames no other client.
func wantAtRest(t *testing.T, s *lifecycletest.Scenario[api], mg api) {
	t.Helper()
	got := s.SettleReady(mg)
	if at := got.Status.AtProvider; at.State != "undeployed" || at.Context != strings.ReplaceAll(mg.Spec.ForProvider.Context, "$version", "v1.0") || got.Status.PendingWithdrawal != "" {
		t.Errorf("status is %+v", got.Status)
	}
	wantClosed(t, s.Gateway)
	s.Gateway.ResetJournal()
	s.Restart()
	s.Advance(time.Hour)
	s.SettleReady(mg)
	s.WantWrites(0)
	if all := fmt.Sprint(s.Events.All()); strings.Contains(all, "Drift") {
		t.Errorf("the events are %s", all)
	}
}

func startServing(t *testing.T, mg api) *lifecycletest.Scenario[api] {
	t.Helper()
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
	s.SettleReady(mg)
	s.Gateway.AddAPIKey(countries, "customer", customerKey)
	wantServed(t, s.Gateway)
	return s
}

// contract: O6
func TestUndeployTravelsAlone(t *testing.T) {
	// No backend can make the gateway refuse an undeploy: see TestUndeployBesideALoss.
	fixture.RunUndeploy(t, lifecycletest.ArtifactFields{Policies: "policies"})
}

// contract: Q5
func TestUndeploy(t *testing.T) {
	for name, change := range map[string]func(api){
		"Plain": func(api) {},
		"Sandbox": func(mg api) {
			mg.Spec.ForProvider.Upstream.Sandbox = &v1alpha1.GraphQLUpstream{URL: "http://trial.example.org"}
		},
		"LongContext": func(mg api) { mg.Spec.ForProvider.Context = "/" + strings.Repeat("a", 199) },
	} {
		t.Run(name, func(t *testing.T) {
			mg := fixture.Resource(asksForKey, change)
			s := startServing(t, mg)
			s.Edit(mg, undeployed)
			wantAtRest(t, s, mg)
			s.Edit(mg, deployed)
			s.SettleReady(mg)
			wantServed(t, s.Gateway)
		})
	}
}

// contract: Q5
func TestUndeployedFromTheStart(t *testing.T) {
	mg := fixture.Resource(undeployed)
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
	s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().Before()))
	s.ReconcileTimes(1, mg)
	wantClosed(t, s.Gateway)
	wantAtRest(t, s, mg)
}

// contract: Q5, O6
func TestUndeployBesideALoss(t *testing.T) {
	for name, lose := range map[string]func(*emulator.Server){
		"Policy": func(g *emulator.Server) { g.RestartWithout("api-key-auth") },
		"Secret": func(g *emulator.Server) { g.Do(http.MethodDelete, "/secrets/path", nil) },
	} {
		t.Run(name, func(t *testing.T) {
			mg := fixture.Resource(asksForKey)
			s := startServing(t, mg)
			s.Gateway.AddSecret("path", "graphql")
			s.Edit(mg, func(mg api) {
				mg.Spec.ForProvider.Upstream.Main.URL = `https://countries.example.org/{{ secret "path" }}`
			})
			s.SettleReady(mg)
			lose(s.Gateway)
			s.Edit(mg, undeployed)
			s.ReconcileTimes(1, mg)
			wantClosed(t, s.Gateway)
			if pending := s.Get(mg).Status.PendingWithdrawal; pending != "" {
				t.Errorf("pending: %s", pending)
			}
		})
	}
}

// A spec with a secret is first written under a private context, which is 35 characters longer.
//
// contract: Q1
func TestLongContextWithSecret(t *testing.T) {
	long := "/" + strings.Repeat("a", 199)
	mg := fixture.Resource(withPolicy("set-headers", `{"request": {"headers": [{"name": "X-Key", "value": {"valueFrom": {"secretKeyRef": {"name": "backend", "key": "token"}}}}]}}`))
	mg.Spec.ForProvider.Context = long
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg,
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "backend"}, Data: map[string][]byte{"token": []byte("first-token")}})
	s.SettleReady(mg)
	wantQuery(t, s.Gateway, long, http.StatusOK)
}

// contract: Q5
func TestUndeployedByEarlierRelease(t *testing.T) {
	mg := fixture.Resource(asksForKey)
	s := startServing(t, mg)
	s.Edit(mg, undeployed)
	_, doc := s.Gateway.Do(http.MethodGet, countries, nil)
	spec, _ := doc["spec"].(map[string]any)
	spec["context"], spec["deploymentState"] = formerContext, "undeployed"
	s.Gateway.Do(http.MethodPut, countries, doc)
	wantServed(t, s.Gateway)
	s.Restart()
	wantAtRest(t, s, mg)
}

// contract: Q5, R18
func TestSoftDeletedByEarlierRelease(t *testing.T) {
	start := func(t *testing.T, mg api) *lifecycletest.Scenario[api] {
		s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
		clitest.Fill(t, s.Gateway.Do, `- {path: /graphql-apis, body: {kind: GraphQLApi, metadata: {name: countries}, spec: {displayName: The countries, version: v1.0,
   context: /countries/$version, upstream: {main: {url: "`+backend+`"}}}}}`)
		s.Gateway.AddAPIKey(countries, "customer", customerKey)
		clitest.SoftDelete(t, s.Gateway.Do, countries, scenario.ClusterID+"/"+mg.Namespace+"/countries", map[string]any{"context": formerContext})
		return s
	}
	t.Run("Returns", func(t *testing.T) {
		mg := fixture.Resource(asksForKey)
		s := start(t, mg)
		s.SettleReady(mg)
		wantServed(t, s.Gateway)
	})
	// These are the steps that doctor advises.
	t.Run("IsClosed", func(t *testing.T) {
		mg := fixture.Resource(asksForKey, undeployed)
		s := start(t, mg)
		wantAtRest(t, s, mg)
		s.DeleteAndWait(mg)
		wantClosed(t, s.Gateway)
		if _, kept := s.Gateway.APIKeyWithValue(customerKey); !kept {
			t.Error("the key is gone")
		}
	})
}
