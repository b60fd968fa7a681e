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

package mcp_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: L2, L6
func TestCredentialDoesNotFollowURL(t *testing.T) {
	mg := fixture.Resource(func(mg proxy) {
		mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{Header: "Authorization", ValueSecretRef: &v1alpha1.SecretKeyReference{Name: "server", Key: "token"}}
	})
	s := fixture.Start(t, mg, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "server"}, Data: map[string][]byte{"token": []byte("first-token")}})
	wantCredential := func(want string) {
		t.Helper()
		if a, _ := s.Gateway.Artifact(emulator.MCPProxies, fixture.Name); a.Credentials["upstream.auth"] != want {
			t.Errorf("the credentials are %q, want %q", a.Credentials, want)
		}
	}
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "anybody")
	wantCredential("first-token")

	s.Edit(mg, func(mg proxy) {
		mg.Spec.ForProvider.Upstream = v1alpha1.AuthenticatedUpstream{Upstream: v1alpha1.Upstream{URL: new("https://other.example.org")}}
	})
	if note := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied).Message; note != "" {
		t.Errorf("without a credential, Applied says %q", note)
	}
	wantCredential("true")
	if left, err := s.Gateway.Secrets(), s.Gateway.CanRestart(); len(left) > 0 || err != nil {
		t.Errorf("secrets left: %d; restart: %v", len(left), err)
	}
}

// The gateway answers 404 to both updates.
//
// contract: L1
func TestRefusedUpdateIsNotAbsence(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.SettleReady(mg)
	s.Edit(mg, func(mg proxy) { mg.Spec.ForProvider.SpecVersion = new("2020-01-01") })
	s.WantRefused(mg, v1alpha1.ReasonRefused, "specVersion")

	s.Gateway.AddMCP("taken")
	s.Edit(mg, func(mg proxy) { mg.Spec.ForProvider.SpecVersion, mg.Spec.ForProvider.DisplayName = nil, "taken" })
	s.WantRefused(mg, v1alpha1.ReasonConflict, "displayName")
	s.WantObjects("taken", fixture.Name)
}

// The gateway changes the text of an auth before it puts in a secret's value.
//
// contract: K2
func TestCredentialArrivesWhole(t *testing.T) {
	const token = `a%b'c''d"e\f`
	mg := fixture.Resource(func(mg proxy) {
		mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{Header: "X-Key", ValuePrefix: `"\ `, ValueSecretRef: &v1alpha1.SecretKeyReference{Name: "server", Key: "token"}}
	})
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg,
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "server"}, Data: map[string][]byte{"token": []byte(token)}})
	s.SettleReady(mg)
	for _, text := range [][2]string{{"X-Key", "key%3D"}, {"X-Key", "key='"}, {"X-Key", "''"}, {"X-%", ""}} {
		s.Edit(mg, func(mg proxy) {
			auth := mg.Spec.ForProvider.Upstream.Auth
			auth.Header, auth.ValuePrefix = text[0], text[1]
		})
		s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.upstream.auth", "% or '")
	}
	if got := s.Gateway.CallWith(emulator.MCPProxies, fixture.Name, "").UpstreamHeader.Get("X-Key"); got != `"\ `+token {
		t.Errorf("the server gets %q", got)
	}
}

func TestUpstreamPath(t *testing.T) {
	for version, url := range map[emulator.Version]string{emulator.Version110: "https://tools.example.org", emulator.Version120: "https://tools.example.org/mcp"} {
		mg := fixture.Resource(func(mg proxy) { mg.Spec.ForProvider.Upstream.URL = &url })
		s := fixture.StartWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: version}}, mg)
		s.SettleReady(mg)
		if got := s.Gateway.CallWith(emulator.MCPProxies, fixture.Name, "").UpstreamURL; got != "https://tools.example.org/mcp" {
			t.Errorf("gateway %s sends a call for %s to %s", version, url, got)
		}
	}
}
