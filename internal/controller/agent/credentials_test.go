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
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: K2
func TestCredentialArrivesWhole(t *testing.T) {
	mg := fixture.Resource(withCredential)
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg, backendSecret(mg))
	rotate := func(token string) {
		t.Helper()
		secret := backendSecret(mg)
		secret.Data["token"] = []byte(token)
		if err := s.Kube.Update(t.Context(), secret); err != nil {
			t.Fatal(err)
		}
	}
	wantSent := func(want string) {
		t.Helper()
		s.Gateway.Restart()
		if got := s.Gateway.Call(emulator.Call{Path: "/ai/v1.0/rest/tasks"}).UpstreamHeader.Get("Authorization"); got != want {
			t.Errorf("the agent gets %q, want %q", got, want)
		}
	}
	rotate(`a"b\c`)
	s.SettleReady(mg)
	for _, token := range []string{"a%2Fb", "a'b", "a''b"} {
		rotate(token)
		s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.upstream.auth.valueSecretRef", "% or '", "set-headers")
		wantSent(`a"b\c`)
	}

	// The message's way out works.
	rotate("a%b'c")
	s.Edit(mg, func(mg proxy) {
		mg.Spec.ForProvider.Upstream.Auth = nil
		mg.Spec.ForProvider.A2A.OperationConfigs.Policies = []v1alpha1.Policy{{Name: "set-headers", Params: &runtime.RawExtension{
			Raw: []byte(`{"request": {"headers": [{"name": "Authorization", "value": {"valueFrom": {"secretKeyRef": {"name": "backend", "key": "token"}}}}]}}`),
		}}}
	})
	s.SettleReady(mg)
	wantSent("a%b'c")
}

// contract: K2
func TestManagedSecretThatWouldNotArriveWhole(t *testing.T) {
	for value, want := range map[string]string{"a%2Fb": "% or '", "two\nlines": "several lines"} {
		mg := fixture.Resource(func(mg proxy) {
			mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{Header: "Authorization", ValueManagedSecretRef: &v1alpha1.Reference{Name: "shared"}}
		})
		name := metav1.ObjectMeta{Namespace: mg.Namespace, Name: "shared"}
		shared := &v1alpha1.ManagedSecret{ObjectMeta: name}
		shared.Spec.ForProvider.ValueSecretRef = &v1alpha1.SecretKeyReference{Name: "shared", Key: "token"}
		s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg, shared, &corev1.Secret{ObjectMeta: name, Data: map[string][]byte{"token": []byte(value)}})
		s.Gateway.AddSecret("shared", value)
		shared.Status.AtProvider = v1alpha1.ManagedSecretObservation{ID: "shared", Endpoint: s.Gateway.Endpoint()}
		if err := s.Kube.Status().Update(t.Context(), shared); err != nil {
			t.Fatal(err)
		}
		s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.upstream.auth.valueManagedSecretRef", want)
		s.WantWrites(0)
	}
}
