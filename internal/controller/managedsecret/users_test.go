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

package managedsecret_test

import (
	"net/http"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: K8
func TestValueWaitsForNewBackend(t *testing.T) {
	s, mg := start(t)
	s.SettleReady(mg)
	send := func(method, path, url string) {
		t.Helper()
		inputs := translate.Inputs{Secrets: map[string]string{handle: "1"}}
		if code, answer := s.Gateway.Do(method, path, fields{
			"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "Mcp", "metadata": fields{"name": "tools", "annotations": fields{v1alpha1.AnnotationInputs: inputs.String()}},
			"spec": fields{"displayName": "Tools", "version": "v1.0", "context": "/tools", "upstream": fields{"url": url}},
		}); code >= http.StatusMultipleChoices {
			t.Fatal(code, answer)
		}
	}
	send(http.MethodPost, "/mcp-proxies", "https://a.example.org")

	user := &v1alpha1.Mcp{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "tools"}}
	user.Spec.ManagementPolicies, user.Spec.ForProvider.Upstream.URL = mg.Spec.ManagementPolicies, new("https://b.example.org")
	s.Add(user)
	user.Status.Deployed, user.Status.AtProvider.ID, user.Status.AtProvider.Endpoint = true, "tools", s.Gateway.Endpoint()
	if err := s.Kube.Status().Update(t.Context(), user); err != nil {
		t.Fatal(err)
	}

	setValue(t, s, mg, "key-of-b")
	s.WantRefused(mg, v1alpha1.ReasonRefused, `the new upstream of Mcp "tools"`)
	wantValue(t, s, firstValue)

	m := s.Schedule(scenario.Scheduled(fixture.Kind))
	m.Run(30 * time.Second)
	send(http.MethodPut, "/mcp-proxies/tools", "https://b.example.org")
	conditions.Set(user, conditions.Applied(""))
	if err := s.Kube.Status().Update(t.Context(), user); err != nil {
		t.Fatal(err)
	}
	m.Run(time.Second)
	s.WantReady(s.Get(mg))
	wantValue(t, s, "key-of-b")
}

// The gateway would put the value into the agent at its next start, or fail to start.
//
// contract: K2
func TestValueThatAUserCannotSend(t *testing.T) {
	s, mg := start(t)
	s.Gateway.SetVersion(emulator.Version20260924)
	s.SettleReady(mg)
	inputs := translate.Inputs{Secrets: map[string]string{handle: "1"}, Auth: []translate.AuthInput{{Secret: handle}}}
	if code, answer := s.Gateway.Do(http.MethodPost, "/agents", fields{
		"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "Agent", "metadata": fields{"name": "planner", "annotations": fields{v1alpha1.AnnotationInputs: inputs.String()}},
		"spec": fields{
			"displayName": "Planner", "version": "v1.0", "context": "/planner",
			"upstream": fields{"url": "https://a.example.org", "auth": fields{"type": "api-key", "header": "X-Key", "value": translate.SecretExpression(handle)}},
			"a2a":      fields{"protocolVersion": "1.0", "operationConfigs": fields{"transports": []fields{{"protocolBinding": "JSONRPC"}}}},
		},
	}); code != http.StatusCreated {
		t.Fatal(code, answer)
	}
	for _, value := range []string{"a'b", "a%b", "two\nlines"} {
		setValue(t, s, mg, value)
		s.WantRefused(mg, v1alpha1.ReasonRefused, `Agent "planner"`)
		wantValue(t, s, firstValue)
	}

	s.Gateway.Do(http.MethodDelete, "/agents/planner", nil)
	setValue(t, s, mg, "a%b'c\nd")
	s.SettleReady(mg)
	wantValue(t, s, "a%b'c\nd")
}

// contract: U13
func TestSecretOfAModelIsInUse(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: emulator.Version200Alpha}}, mg)
	s.SettleReady(mg)
	s.Gateway.AddProviderForModels("vendor")
	s.Gateway.AddModel("chat", "vendor", fields{"policies": []fields{{"name": "guardrail", "params": fields{"key": translate.SecretExpression(handle)}}}})
	s.Delete(mg)
	got, _ := s.Reconcile(mg)
	if err := s.Gateway.CanRestart(); err != nil {
		t.Fatal(err)
	}
	s.WantCondition(got, xpv2.TypeSynced, corev1.ConditionFalse, `Model "chat"`)
	s.Gateway.Do(http.MethodDelete, "/models/chat", nil)
	s.ReconcileUntilGone(mg)
	s.WantObjects()
}
