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
	"net/http"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

var since20260924 = scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: emulator.Version20260924}}

// contract: U9, U10, U11
func TestInboundTemplateIsOptIn(t *testing.T) {
	fixture.RunOptInFieldSince(t, "2026.09.24", "inboundTemplate", `"anthropic"`)
}

// contract: U5
func TestFollowsInboundTemplate(t *testing.T) {
	mg := fixture.Resource(func(mg proxy) { mg.Spec.ForProvider.InboundTemplate = "acme" })
	s := fixture.StartWith(t, since20260924, mg)
	s.WantRefused(mg, v1alpha1.ReasonTemplateMissing, `spec.forProvider.inboundTemplate: the gateway has no template "acme"`)
	s.Gateway.AddTemplate("acme")
	s.SettleReady(mg)

	// The template's resource, in another namespace, edits it.
	_, doc := s.Gateway.Do(http.MethodGet, "/llm-provider-templates/acme", nil)
	doc["spec"] = map[string]any{"displayName": "Acme", "totalTokens": map[string]string{"location": "payload", "identifier": "$.total"}}
	s.Gateway.Do(http.MethodPut, "/llm-provider-templates/acme", doc)
	template := &v1alpha1.LlmProviderTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "acme"}}
	s.Add(template)
	template.Status.AtProvider = v1alpha1.LlmProviderTemplateObservation{ID: "acme", Endpoint: s.Gateway.Endpoint(), Revision: "edited"}
	framework.Must(t, s.Kube.Status().Update(t.Context(), template))
	outdated := func() bool {
		a, _ := s.Gateway.Artifact(emulator.LLMProxies, fixture.Name)
		return a.Outdated
	}
	if !outdated() {
		t.Fatal("the proxy does not depend on the template")
	}
	if s.SettleReady(mg); outdated() {
		t.Error("the router has the former template")
	}
}

// contract: U5
func TestImportOfListedProviders(t *testing.T) {
	mg := fixture.Resource(func(mg proxy) {
		mg.Spec.ForProvider.AdditionalProviders = []v1alpha1.AdditionalProvider{{ID: "second", As: "spare"}}
		mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
		meta.SetExternalName(mg, fixture.Name)
	})
	s := fixture.StartWith(t, since20260924, mg)
	s.Gateway.AddLLMProvider("second", "openai")
	clitest.Fill(t, s.Gateway.Do, `- {path: /llm-proxies, body: {kind: LlmProxy, metadata: {name: chat}, spec: {displayName: The chat, version: v1.0, context: /ai/$version,
   providers: [{id: second, alias: spare, isPrimary: false}, {id: vendor, isPrimary: true}]}}}`)
	s.WantCondition(s.Settle(mg), v1alpha1.TypeDrifted, corev1.ConditionFalse, "")

	s.Edit(mg, func(mg proxy) { mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll} })
	if at := s.SettleReady(mg).Status.AtProvider; at.Provider != "vendor" || len(at.UnknownFields) > 0 {
		t.Errorf("status is %+v", at)
	}
	if a := s.Gateway.CallWith(emulator.LLMProxies, fixture.Name, ""); a.Status != http.StatusOK {
		t.Errorf("a call got %+v", a)
	}
}
