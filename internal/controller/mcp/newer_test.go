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
	"net/http"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: L4, U7
func TestSpecVersions(t *testing.T) {
	mg := fixture.Resource(func(mg *v1alpha1.Mcp) {
		mg.Spec.ForProvider.SpecVersion, mg.Spec.ForProvider.SpecVersions = nil, []string{"2025-11-25", "2026-07-28"}
	})
	s := fixture.Start(t, mg)
	s.WantSuccess(mg)
	s.Advance(time.Minute)
	s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.specVersions")

	s.Gateway.SetVersion(emulator.Version20260924)
	s.SettleReady(mg)
	s.Gateway.ResetJournal()
	s.SettleReady(mg)
	s.WantWrites(0)
}

// contract: L4
func TestDroppedSpecVersionsKeepCallersServed(t *testing.T) {
	mg := fixture.Resource(func(mg *v1alpha1.Mcp) {
		mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{
			Type: v1alpha1.AuthTypeAPIKey, Header: "X-Key", ValueSecretRef: &v1alpha1.SecretKeyReference{Name: "login", Key: "secret"},
		}
	})
	s := fixture.StartWith(t, scenario.Options{}, mg, login(mg))
	s.SettleReady(mg)
	s.Edit(mg, func(mg *v1alpha1.Mcp) {
		mg.Spec.ForProvider.SpecVersion, mg.Spec.ForProvider.SpecVersions = nil, []string{"2025-11-25"}
	})
	s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.specVersions")
	a := s.Gateway.Call(emulator.Call{Method: http.MethodPost, Path: "/ai/v1.0/mcp"})
	if a.UpstreamHeader.Get("X-Key") != "of-the-client" {
		t.Errorf("want the call to reach the server with the credential, got %+v", a)
	}
}

func login(mg *v1alpha1.Mcp) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "login"}, Data: map[string][]byte{"secret": []byte("of-the-client")}}
}

// contract: L2, U7
func TestOAuth2(t *testing.T) {
	mg := fixture.Resource(func(mg *v1alpha1.Mcp) {
		mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{Type: v1alpha1.AuthTypeOAuth2, PolicyParams: &runtime.RawExtension{
			Raw: []byte(`{"clientId": "gateway", "clientSecret": {"valueFrom": {"secretKeyRef": {"name": "login", "key": "secret"}}}}`),
		}}
	})
	s := fixture.StartWith(t, scenario.Options{}, mg, login(mg))
	wantSent := func(want string) {
		t.Helper()
		if a := s.Gateway.CallWith(emulator.MCPProxies, fixture.Name, ""); a.UpstreamURL == "" || a.UpstreamHeader.Get("Authorization") != want {
			t.Errorf("want Authorization %q, got %+v", want, a)
		}
	}
	s.WantRefused(mg, v1alpha1.ReasonRefused, "2026.09.24")

	s.Gateway.SetVersion(emulator.Version20260924)
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "anybody")
	wantSent("Bearer " + emulator.OAuth2Token("gateway", "of-the-client"))

	s.Edit(mg, func(mg *v1alpha1.Mcp) { mg.Spec.ForProvider.Upstream.Auth = nil })
	s.SettleReady(mg)
	wantSent("")
	if secrets := s.Gateway.Secrets(); len(secrets) > 0 {
		t.Errorf("%d secrets are left", len(secrets))
	}
}
