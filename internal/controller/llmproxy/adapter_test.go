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
	"maps"
	"net/http"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func keyAuth(name string) *v1alpha1.ProviderAuth {
	return &v1alpha1.ProviderAuth{Auth: v1alpha1.Auth{Header: "X-API-Key"}, APIKeyRef: &v1alpha1.Reference{Name: name}}
}

// contract: L7, L9
func TestProvidersAndTheirKeys(t *testing.T) {
	mg := fixture.Resource(func(mg proxy) {
		p := &mg.Spec.ForProvider
		p.Provider.Auth = keyAuth("generated")
		p.AdditionalProviders = []v1alpha1.AdditionalProvider{{ID: "vendor", As: "keyless"}, {ID: "second", Auth: keyAuth("own")}}
	})
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: mg.Namespace, Name: name} }
	s := fixture.Start(t, mg, &corev1.Secret{ObjectMeta: named("keys"), Data: map[string][]byte{"apiKey": []byte("first-key"), "own": []byte("second-key")}})
	s.WantRefused(mg, v1alpha1.ReasonProviderMissing, `additionalProviders[1].id: the gateway has no LLM provider "second"`)
	s.Gateway.AddLLMProvider("second", "openai")
	s.WantRefused(mg, v1alpha1.ReasonKeyMissing, "provider.auth.apiKeyRef: there is no")

	generated, own := &v1alpha1.ApiKey{ObjectMeta: named("generated")}, &v1alpha1.ApiKey{ObjectMeta: named("own")}
	generated.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "keys"}
	own.Spec.ForProvider.APIKeySecretRef = &v1alpha1.APIKeySecretReference{Name: "keys", Key: "own"}
	s.Add(generated, own)
	s.WantRefused(mg, v1alpha1.ReasonKeyMissing, "is not at the gateway")
	issue := func(key *v1alpha1.ApiKey, parent string) {
		key.Status.AtProvider = v1alpha1.ApiKeyObservation{ID: key.Name, ParentKind: v1alpha1.LlmProviderKind, ParentID: parent, Endpoint: s.Gateway.Endpoint()}
		if err := s.Kube.Status().Update(t.Context(), key); err != nil {
			t.Fatal(err)
		}
	}
	issue(generated, "vendor")
	issue(own, "vendor")
	s.WantRefused(mg, v1alpha1.ReasonRefused, `additionalProviders[1].auth.apiKeyRef: ApiKey "own" is not a key of the LLM provider "second"`)
	s.WantWrites(0)

	issue(own, "second")
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "anybody")
	want := map[string]string{"provider.auth": "first-key", "additionalProviders[1].auth": "second-key"}
	if a, _ := s.Gateway.Artifact(emulator.LLMProxies, fixture.Name); !maps.Equal(a.Credentials, want) {
		t.Errorf("the credentials are %q, want %q", a.Credentials, want)
	}
}

// A suspended ApiKey is Ready, although the gateway lacks its key.
//
// contract: L7
func TestASuspendedKeyIsMissing(t *testing.T) {
	for name, applied := range map[string]xpv2.Condition{
		"Suspended": conditions.NotApplied(v1alpha1.ReasonSuspended, ""),
		"Outage":    {Type: v1alpha1.TypeApplied, Status: corev1.ConditionUnknown, Reason: v1alpha1.ReasonGatewayUnavailable},
	} {
		t.Run(name, func(t *testing.T) {
			mg := fixture.Resource(func(mg proxy) { mg.Spec.ForProvider.Provider.Auth = keyAuth("key") })
			key := &v1alpha1.ApiKey{ObjectMeta: keySecret(mg).ObjectMeta}
			key.Spec.Suspended, key.Spec.WriteConnectionSecretToReference = true, &xpv2.LocalSecretReference{Name: "key"}
			s := fixture.Start(t, mg, keySecret(mg))
			s.Add(key)
			key.Status.AtProvider = v1alpha1.ApiKeyObservation{ID: "key", ParentKind: v1alpha1.LlmProviderKind, ParentID: "vendor", Endpoint: s.Gateway.Endpoint()}
			key.SetConditions(applied, xpv2.Available())
			if err := s.Kube.Status().Update(t.Context(), key); err != nil {
				t.Fatal(err)
			}
			s.WantRefused(mg, v1alpha1.ReasonKeyMissing, "is not at the gateway")
		})
	}
}

// The gateway answers 500 to this update.
//
// contract: L1
func TestUpdateToTakenName(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.SettleReady(mg)
	s.Gateway.AddLLMProxy("taken", "vendor")
	s.Edit(mg, func(mg proxy) { mg.Spec.ForProvider.DisplayName = "taken" })
	s.WantRefused(mg, v1alpha1.ReasonConflict, "displayName")
}

// contract: L6
func TestBudgetOfCompressedAnswers(t *testing.T) {
	policy := func(name, params string) v1alpha1.Policy {
		return v1alpha1.Policy{Name: name, Params: &runtime.RawExtension{Raw: []byte(params)}}
	}
	mg := fixture.Resource(func(mg proxy) {
		mg.Spec.ForProvider.GlobalPolicies = []v1alpha1.Policy{
			policy("api-key-auth", `{"key": "Authorization", "in": "header", "valuePrefix": "Bearer "}`),
			policy("token-based-ratelimit", `{"totalTokenLimits": [{"count": 20, "duration": "8760h"}]}`),
		}
	})
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "Accept-Encoding")
	s.Gateway.AddAPIKey("/llm-proxies/"+fixture.Name, "team", "team-key")

	// The note's remedy works, and the proxy keeps its key.
	s.Edit(mg, func(mg proxy) {
		p := &mg.Spec.ForProvider
		p.GlobalPolicies = append(p.GlobalPolicies, policy("set-headers", `{"request": {"headers": [{"name": "accept-encoding", "value": "identity"}]}}`))
	})
	if note := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied).Message; note != "" {
		t.Errorf("Applied says %q", note)
	}
	chat := emulator.Chat("/ai/v1.0", "team-key")
	chat.Header.Set("Accept-Encoding", "deflate")
	if first, second := s.Gateway.Call(chat).Status, s.Gateway.Call(chat).Status; first != http.StatusOK || second != http.StatusTooManyRequests {
		t.Errorf("two chats get %d and %d, want 200 and 429", first, second)
	}
}
