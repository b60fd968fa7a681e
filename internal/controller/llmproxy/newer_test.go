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
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: L4, U7
func TestTransformerOfDefaultProvider(t *testing.T) {
	mg := fixture.Resource(func(mg *v1alpha1.LlmProxy) {
		p := &mg.Spec.ForProvider.Provider
		p.As, p.Transformer = "claude", &v1alpha1.LlmTransformer{Type: "openai-to-anthropic-transformer", Version: "v0"}
	})
	s := fixture.Start(t, mg)
	s.WantSuccess(mg)
	s.Advance(time.Minute)
	s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.provider.as", "spec.forProvider.provider.transformer")

	s.Gateway.SetVersion(emulator.Version20260924)
	s.SettleReady(mg)
	s.Gateway.ResetJournal()
	s.SettleReady(mg)
	s.WantWrites(0)
	if a := s.Gateway.CallWith(emulator.LLMProxies, fixture.Name, ""); a.UpstreamURL == "" {
		t.Errorf("a call got %+v", a)
	}
}
