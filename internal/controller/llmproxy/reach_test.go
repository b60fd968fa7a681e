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

package llmproxy_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// editProvider sets a field of an LLM provider's spec by hand.
func editProvider(t *testing.T, g *emulator.Server, handle, field string, value any) {
	t.Helper()
	_, doc := g.Do(http.MethodGet, "/llm-providers/"+handle, nil)
	spec, _ := doc["spec"].(map[string]any)
	spec[field], spec["context"] = value, "/"+handle
	if status, answer := g.Do(http.MethodPut, "/llm-providers/"+handle, doc); status != http.StatusOK {
		t.Fatal(status, answer)
	}
}

// contract: L7
func TestAdditionalProviderOnAnotherHost(t *testing.T) {
	const unreachable = `additionalProviders[0]: calls cannot reach the LLM provider "second"`
	mg := fixture.Resource(func(mg proxy) {
		mg.Spec.ForProvider.AdditionalProviders = []v1alpha1.AdditionalProvider{{ID: "second"}}
	})
	s := fixture.Start(t, mg)
	s.Gateway.AddLLMProvider("second", "openai")
	editProvider(t, s.Gateway, "second", "vhost", "ai.example.org")
	s.WantRefused(mg, v1alpha1.ReasonRefused, unreachable)
	s.WantWrites(0)

	editProvider(t, s.Gateway, "vendor", "vhost", "ai.example.org")
	s.Advance(10 * time.Minute)
	s.SettleReady(mg)

	editProvider(t, s.Gateway, "second", "vhost", "other.example.org")
	got := s.WantSuccess(mg)
	s.WantCondition(got, v1alpha1.TypeApplied, corev1.ConditionFalse, unreachable)
	s.WantCondition(got, xpv2.TypeReady, corev1.ConditionFalse)

	editProvider(t, s.Gateway, "second", "vhost", translate.NewPrivateHost())
	s.SettleReady(mg)
}

// contract: L9
func TestNoteOnMalformedHeader(t *testing.T) {
	const twice, joined, added = "already begins with a scheme", "without a space", "the gateway adds another"
	ref := &v1alpha1.SecretKeyReference{Name: "keys", Key: "apiKey"}
	for name, auth := range map[string]v1alpha1.ProviderAuth{
		"valueSecretRef":        {Auth: v1alpha1.Auth{ValueSecretRef: ref}},
		"valueManagedSecretRef": {Auth: v1alpha1.Auth{ValueManagedSecretRef: &v1alpha1.Reference{Name: "keys"}}},
		"apiKeyRef":             *keyAuth("keys"),
	} {
		t.Run(name, func(t *testing.T) {
			auth.Header = "Authorization"
			mg := fixture.Resource(func(mg proxy) { mg.Spec.ForProvider.Provider.Auth = &auth })
			named := metav1.ObjectMeta{Namespace: mg.Namespace, Name: "keys"}
			secret, key, managed := &corev1.Secret{ObjectMeta: named}, &v1alpha1.ApiKey{ObjectMeta: named}, &v1alpha1.ManagedSecret{ObjectMeta: named}
			s := fixture.Start(t, mg)
			s.Gateway.AddSecret("keys", "sk-123")
			key.Spec.WriteConnectionSecretToReference, managed.Spec.ForProvider.ValueSecretRef = &xpv2.LocalSecretReference{Name: "keys"}, ref
			s.Add(secret, key, managed)
			key.Status.AtProvider = v1alpha1.ApiKeyObservation{ID: "keys", ParentKind: v1alpha1.LlmProviderKind, ParentID: "vendor", Endpoint: s.Gateway.Endpoint()}
			managed.Status.AtProvider.ID, managed.Status.AtProvider.Endpoint = "keys", s.Gateway.Endpoint()
			if err := errors.Join(s.Kube.Status().Update(t.Context(), key), s.Kube.Status().Update(t.Context(), managed)); err != nil {
				t.Fatal(err)
			}
			wantNote := func(prefix, value, want string) {
				t.Helper()
				secret.Data = map[string][]byte{"apiKey": []byte(value)}
				if err := s.Kube.Update(t.Context(), secret); err != nil {
					t.Fatal(err)
				}
				s.Edit(mg, func(mg proxy) { mg.Spec.ForProvider.Provider.Auth.ValuePrefix = prefix })
				note := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied).Message
				if strings.Contains(note, "provider.auth") != (want != "") || !strings.Contains(note, want) || strings.Contains(note, "sk-123") {
					t.Errorf("%q before %q: the note is %q, want %q", prefix, value, note, want)
				}
			}
			wantNote("Bearer ", "Bearer sk-123", twice)
			wantNote("Bearer", "sk-123", joined)
			wantNote("Bearer ", "sk-123", "")

			policy := map[string]any{"name": "api-key-auth", "version": "v1", "params": map[string]string{"key": "Authorization", "in": "header", "valuePrefix": "Bearer"}}
			editProvider(t, s.Gateway, "vendor", "globalPolicies", []any{policy})
			wantNote("Bearer ", "sk-123", added)
			wantNote("", "Bearer sk-123", added)
			wantNote("", "sk-123", "")
		})
	}
}
