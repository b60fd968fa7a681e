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

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U12
func TestCostNotCounted(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.Gateway.AddTemplate("acme")
	editProvider(t, s.Gateway, "vendor", "template", "acme")
	want := func(reason xpv2.ConditionReason, located ...string) {
		t.Helper()
		spec := map[string]any{"displayName": "Acme"}
		for _, field := range located {
			spec[field] = map[string]string{"location": "payload", "identifier": "$." + field}
		}
		_, doc := s.Gateway.Do(http.MethodGet, "/llm-provider-templates/acme", nil)
		doc["spec"] = spec
		if status, answer := s.Gateway.Do(http.MethodPut, "/llm-provider-templates/acme", doc); status != http.StatusOK {
			t.Fatal(status, answer)
		}
		if got := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied); got.Reason != reason {
			t.Errorf("with %q, Applied is %s, want %s: %s", located, got.Reason, reason, got.Message)
		}
	}
	want(v1alpha1.ReasonApplied)

	s.Edit(mg, func(mg proxy) {
		mg.Spec.ForProvider.GlobalPolicies = []v1alpha1.Policy{{Name: "llm-cost-based-ratelimit", Version: new("v1")}}
	})
	want(v1alpha1.ReasonCostNotCounted, "totalTokens", "responseModel")
	want(v1alpha1.ReasonCostNotCounted, "promptTokens", "completionTokens")
	s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodGet, Kind: emulator.LLMProviderTemplates}, emulator.Status(http.StatusInternalServerError, "down")))
	if got := s.WantSuccess(mg).GetCondition(v1alpha1.TypeApplied); got.Reason != v1alpha1.ReasonCostNotCounted {
		t.Errorf("a failed read of the template ends the warning: %+v", got)
	}
	want(v1alpha1.ReasonApplied, "promptTokens", "completionTokens", "responseModel")
}
