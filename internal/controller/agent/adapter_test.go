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

package agent_test

import (
	"net/http"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func withCredential(mg proxy) {
	mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{Header: "Authorization", ValueSecretRef: &v1alpha1.SecretKeyReference{Name: "backend", Key: "token"}}
}

func backendSecret(mg proxy) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "backend"}, Data: map[string][]byte{"token": []byte("first-token")}}
}

// contract: N2
func TestCredential(t *testing.T) {
	mg := fixture.Resource(withCredential)
	s := fixture.Start(t, mg, backendSecret(mg))
	wantSent := func(url, credential string) {
		t.Helper()
		if a := s.Gateway.Call(emulator.Call{Path: "/ai/v1.0/rest/tasks"}); a.UpstreamURL != url+"/rest/tasks" || a.UpstreamHeader.Get("Authorization") != credential {
			t.Errorf("want a call to %s with %q, got %+v", url, credential, a)
		}
	}
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "anybody")
	wantSent("https://vendor.example.org", "first-token")

	asksForKey := []v1alpha1.Policy{{Name: "api-key-auth", Version: new("v1"), Params: &runtime.RawExtension{Raw: []byte(`{"key": "X-Key", "in": "header"}`)}}}
	s.Edit(mg, func(mg proxy) {
		mg.Spec.ForProvider.A2A.OperationConfigs.Operations = []v1alpha1.A2AOperation{{Name: "SendMessage", Policies: asksForKey}}
	})
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "anybody")
	wantSent("https://vendor.example.org", "first-token")

	s.Edit(mg, func(mg proxy) { mg.Spec.ForProvider.A2A.OperationConfigs.Policies = asksForKey })
	if note, a := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied).Message, s.Gateway.Call(emulator.Call{Path: "/ai/v1.0/rest/tasks"}); note != "" || a.Status != http.StatusUnauthorized {
		t.Errorf("with a policy for all operations, Applied says %q and a call gets %+v", note, a)
	}

	s.Edit(mg, func(mg proxy) {
		mg.Spec.ForProvider.A2A.OperationConfigs.Policies = nil
		mg.Spec.ForProvider.Upstream = v1alpha1.AuthenticatedUpstream{Upstream: v1alpha1.Upstream{URL: new("https://other.example.org")}}
	})
	s.SettleReady(mg)
	wantSent("https://other.example.org", "")
	if left, err := s.Gateway.Secrets(), s.Gateway.CanRestart(); len(left) > 0 || err != nil {
		t.Errorf("secrets left: %d; restart: %v", len(left), err)
	}
}

// contract: N1
func TestEmptyValueInCard(t *testing.T) {
	card := func(content string) func(proxy) {
		return func(mg proxy) {
			mg.Spec.ForProvider.A2A.AgentCard = &v1alpha1.AgentCards{Public: &v1alpha1.PublicAgentCard{
				AgentCard: v1alpha1.AgentCard{Mode: "managed", Content: &runtime.RawExtension{Raw: []byte(content)}},
			}}
		}
	}
	mg := fixture.Resource(card(`{"name": "Planner"}`))
	s := fixture.Start(t, mg)
	s.SettleReady(mg)
	s.Gateway.ResetJournal()
	s.Edit(mg, card(`{"name": "Planner", "skills": []}`))
	s.SettleReady(mg)
	s.WantWrites(1)
}

// contract: N1
func TestRouteOfAPI(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	clitest.Fill(t, s.Gateway.Do, `- {path: /rest-apis, body: {kind: RestApi, metadata: {name: todo}, spec: {displayName: todo, version: v1.0, context: /ai/v1.0/rest,
   upstream: {main: {url: "http://backend.example.com"}}, operations: [{method: GET, path: "/tasks/{number}"}]}}}`)
	s.WantRefused(mg, v1alpha1.ReasonRouteConflict, "GET /ai/v1.0/rest/tasks/")
	s.WantObjects()
}

// contract: N1
func TestFailingDatabaseIsNotAbsence(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.SettleReady(mg)
	s.Gateway.SetDatabaseDown(true)
	s.Delete(mg)
	s.WantTransientError(mg)

	s.Gateway.SetDatabaseDown(false)
	s.Advance(time.Minute)
	s.ReconcileUntilGone(mg)
	s.WantObjects()
}

// contract: N3
func TestGatewayWithoutKind(t *testing.T) {
	for _, version := range []emulator.Version{emulator.Version110, emulator.Version120} {
		t.Run(string(version), func(t *testing.T) {
			mg, unwanted := fixture.Resource(withCredential), fixture.Resource(func(mg proxy) { mg.Name, mg.UID = "unwanted", "uid-unwanted" })
			s := fixture.Start(t, mg, unwanted, backendSecret(mg))
			s.Gateway.SetVersion(version)
			for _, r := range []proxy{mg, unwanted} {
				s.WantRefused(r, v1alpha1.ReasonKindUnsupported, "does not have the kind Agent", "2026.09.24")
			}
			s.DeleteAndWait(unwanted)
			s.WantWrites(0)

			s.Gateway.SetVersion(emulator.Version20260924)
			s.Advance(time.Minute)
			s.SettleReady(mg)

			// The agent may be only hidden.
			s.Gateway.SetVersion(version)
			s.Advance(time.Minute)
			s.Delete(mg)
			s.WantRefused(mg, v1alpha1.ReasonKindUnsupported)
		})
	}
}

// contract: N3
func TestWrongEndpointIsNoMissingKind(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.Gateway.Inject(emulator.Always(emulator.Match{}, emulator.Raw(http.StatusNotFound, "text/plain", "404 page not found")))
	if reason := s.WantTransientError(mg).GetCondition(v1alpha1.TypeApplied).Reason; reason != v1alpha1.ReasonGatewayUnavailable {
		t.Errorf("Applied has the reason %s", reason)
	}
}
