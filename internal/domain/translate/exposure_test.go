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

package translate

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: L8
func TestLLMProviderRevision(t *testing.T) {
	inputs := func(in Inputs) func(*gateway.LLMProvider) {
		return func(p *gateway.LLMProvider) {
			p.Metadata.Annotations = map[string]string{v1alpha1.AnnotationInputs: in.String()}
		}
	}
	for name, tc := range map[string]struct {
		change func(p *gateway.LLMProvider)
		copied bool
	}{
		"Context":          {func(p *gateway.LLMProvider) { p.Spec.Context = "/a" }, true},
		"Vhost":            {func(p *gateway.LLMProvider) { p.Spec.Vhost = "a" }, true},
		"Template":         {func(p *gateway.LLMProvider) { p.Spec.Template = "a" }, true},
		"TemplateSettings": {inputs(Inputs{Objects: map[string]string{"a": "2"}}), true},
		"KeyPrefix": {func(p *gateway.LLMProvider) {
			p.Spec.GlobalPolicies = []gateway.Policy{{Name: "api-key-auth", Params: gateway.Params(`{"valuePrefix":"Bearer"}`)}}
		}, true},
		"URL":       {func(p *gateway.LLMProvider) { p.Spec.Upstream.URL = "https://a" }, false},
		"VendorKey": {inputs(Inputs{Secrets: map[string]string{"a": "2"}}), false},
	} {
		changed := &gateway.LLMProvider{}
		tc.change(changed)
		if got := LLMProviderRevision(changed) != LLMProviderRevision(&gateway.LLMProvider{}); got != tc.copied {
			t.Errorf("%s: the revision changes: %t", name, got)
		}
	}
}
