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

package llmprovider_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

type fields = map[string]any

var newer = emulator.Options{Version: emulator.Version20260924}

// contract: U5
func TestKeptWhileProxyListsIt(t *testing.T) {
	mg := fixture.Resource()
	s := start(t, newer, mg)
	s.SettleReady(mg)
	s.Gateway.AddLLMProvider("other", "openai")
	if code, answer := s.Gateway.Do(http.MethodPost, "/llm-proxies", fields{
		"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "LlmProxy", "metadata": fields{"name": "chat"},
		"spec": fields{"displayName": "Chat", "version": "v1.0", "context": "/chat", "providers": []fields{{"id": fixture.Name}, {"id": "other", "isPrimary": true}}},
	}); code != http.StatusCreated {
		t.Fatal(code, answer)
	}
	s.Delete(mg)
	s.WantCondition(s.WantTransientError(mg), xpv2.TypeSynced, corev1.ConditionFalse, `"chat"`)
	if err := s.Gateway.CanRestart(); err != nil {
		t.Error(err)
	}
	s.Gateway.Do(http.MethodDelete, "/llm-proxies/chat", nil)
	s.ReconcileUntilGone(mg)
	s.WantObjects("other")
}

const fromSecret = `{"valueFrom": {"secretKeyRef": {"name": "vendor", "key": "key"}}}`

func withOAuth2(clientSecret string) func(provider) {
	return func(mg provider) {
		mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{Type: v1alpha1.AuthTypeOAuth2, PolicyParams: &runtime.RawExtension{
			Raw: []byte(`{"tokenEndpoint": "https://login.example.org/token", "clientId": "gateway", "clientSecret": ` + clientSecret + `}`),
		}}
	}
}

// contract: U7
func TestOAuth2(t *testing.T) {
	mg := fixture.Resource(withOAuth2(`"` + vendorKey + `"`))
	s := start(t, newer, mg)
	if got := s.WantRefused(mg, v1alpha1.ReasonRefused, "upstream.auth.policyParams.clientSecret"); strings.Contains(got.GetCondition(v1alpha1.TypeApplied).Message, vendorKey) {
		t.Error("the message has the secret")
	}
	s.WantWrites(0)

	s.Edit(mg, withOAuth2(fromSecret))
	s.SettleReady(mg)
	wantVendor(t, s, vendorA, emulator.OAuth2Token("gateway", vendorKey))
	if shown := fmt.Sprint(built(s).Document); strings.Contains(shown, vendorKey) {
		t.Errorf("the gateway shows the secret: %s", shown)
	}

	moveTo(t, s, mg, vendorB, keyOfB)
	s.SettleReady(mg)
	wantVendor(t, s, vendorB, emulator.OAuth2Token("gateway", keyOfB))
	// The annotation lists the secrets of the hidden params, so the former secret is deleted and not just overwritten.
	if secrets := s.Gateway.Secrets(); len(secrets) != 1 {
		t.Errorf("the gateway has %d secrets, want 1", len(secrets))
	}
}

// contract: U7, L4
func TestAuthPolicyOnOlderGateway(t *testing.T) {
	t.Run("Refused", func(t *testing.T) {
		mg := fixture.Resource(withKey)
		s := start(t, emulator.Options{}, mg)
		s.SettleReady(mg)
		s.Edit(mg, withOAuth2(fromSecret))
		s.WantRefused(mg, v1alpha1.ReasonRefused, "2026.09.24")
		wantVendor(t, s, vendorA, "Bearer "+vendorKey)

		s.Gateway.SetVersion(emulator.Version20260924)
		s.SettleReady(mg)
		wantVendor(t, s, vendorA, emulator.OAuth2Token("gateway", vendorKey))
	})
	t.Run("1.1.0", func(t *testing.T) {
		mg := fixture.Resource(withKey)
		s := start(t, emulator.Options{Version: emulator.Version110}, mg)
		s.SettleReady(mg)
		s.Gateway.ResetJournal()
		s.Edit(mg, withOAuth2(fromSecret))
		s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.upstream.auth", "2026.09.24")
		s.WantWrites(0)
	})
	t.Run("Dropped", func(t *testing.T) {
		mg := fixture.Resource(withKey, func(mg provider) { mg.Spec.ForProvider.Upstream.Auth.PolicyName = "sign-requests" })
		s := start(t, emulator.Options{}, mg)
		s.WantSuccess(mg)
		s.Advance(time.Minute)
		s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.upstream.auth.policyName")
		if a := s.Gateway.Call(emulator.Call{Path: "/ai/v1.0/chat"}); a.Status != http.StatusNotFound || strings.Contains(fmt.Sprint(built(s).Rendered), vendorKey) {
			t.Errorf("want neither a route nor the key, got %+v and %v", a, built(s).Rendered)
		}
	})
}

// contract: U8
func TestOtherSurvivesUpgrade(t *testing.T) {
	mg := fixture.Resource(func(mg provider) { mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{Type: v1alpha1.AuthTypeOther} })
	s := start(t, emulator.Options{}, mg)
	s.SettleReady(mg)
	// Earlier versions of the provider sent the type as it is.
	doc := built(s).Document
	if err := unstructured.SetNestedField(doc, "other", "spec", "upstream", "auth", "type"); err != nil {
		t.Fatal(err)
	}
	if code, answer := s.Gateway.Do(http.MethodPut, "/llm-providers/"+fixture.Name, doc); code != http.StatusOK {
		t.Fatal(code, answer)
	}
	s.SettleReady(mg)
	if stored, _, _ := unstructured.NestedString(built(s).Stored, "upstream", "auth", "type"); stored != "none" {
		t.Errorf("the gateway has the type %q", stored)
	}

	s.Gateway.SetVersion(emulator.Version20260924)
	if err := s.Gateway.CanRestart(); err != nil {
		t.Fatal(err)
	}
	s.Gateway.Restart()
	s.Gateway.ResetJournal()
	s.SettleReady(mg)
	s.WantWrites(0)
	s.Edit(mg, func(mg provider) { mg.Spec.ForProvider.Upstream.URL = new(vendorB) })
	s.SettleReady(mg)
	wantVendor(t, s, vendorB, "")
}
