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
	"fmt"
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U9
func TestSecretInFaultPolicy(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "alerts"}, Data: map[string][]byte{"token": []byte("hidden-value")},
	})
	s.Gateway.SetVersion(emulator.Version2026100)
	s.SettleReady(mg)
	s.Gateway.ResetJournal()
	s.Edit(mg, func(mg proxy) {
		params := &runtime.RawExtension{Raw: []byte(`{"token": {"valueFrom": {"secretKeyRef": {"name": "alerts", "key": "token"}}}}`)}
		mg.Spec.ForProvider.FaultPolicies = []v1alpha1.Policy{{Name: "log-message", Version: new("v1"), Params: params}}
	})
	s.SettleReady(mg)
	s.WantWrites(2) // The secret and the proxy, without a trial that would interrupt calls.

	_, doc := s.Gateway.Do(http.MethodGet, "/mcp-proxies/"+fixture.Name, nil)
	if text := fmt.Sprint(doc); !strings.Contains(text, "{{ secret ") || strings.Contains(text, "hidden-value") {
		t.Errorf("the gateway has %s", text)
	}
}
