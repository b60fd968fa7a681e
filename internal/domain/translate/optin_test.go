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

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: U9
func TestOptInsInLists(t *testing.T) {
	const path = "spec.upstreamDefinitions[*].tls"
	type definitions = []v1alpha1.UpstreamDefinition
	type want struct {
		Unknown []string
		Differs bool
	}
	tls := &v1alpha1.UpstreamTLS{VerifyHostName: new(false)}
	cases := map[string]struct {
		reason, written string
		spec            definitions
		want            want
	}{
		"SetAtGateway": {reason: "The block causes no write.", spec: definitions{{Name: "a"}, {Name: "b"}}, want: want{Unknown: []string{path}}},
		"InSpec":       {reason: "The spec has the block.", spec: definitions{{Name: "a", TLS: tls}, {Name: "b"}}},
		"Reordered":    {reason: "A backend is known by its name.", spec: definitions{{Name: "b"}, {Name: "a", TLS: tls}}, want: want{Differs: true}},
		"OtherBackend": {reason: "A first block for one backend must not silently erase another backend's.", spec: definitions{{Name: "a"}, {Name: "b", TLS: tls}}, want: want{[]string{path}, true}},
		"Removed":      {reason: "The provider wrote the block.", written: path, spec: definitions{{Name: "a"}, {Name: "b"}}, want: want{Differs: true}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			api := &gateway.RestAPI{
				Metadata: gateway.Metadata{Annotations: map[string]string{v1alpha1.AnnotationFields: tc.written}},
				Spec:     gateway.RestAPISpec{UpstreamDefinitions: []gateway.UpstreamDefinition{{Name: "a", TLS: &gateway.UpstreamTLS{VerifyHostName: new(false)}}, {Name: "b"}}},
			}
			p := v1alpha1.RestApiParameters{UpstreamDefinitions: tc.spec}
			body, err := RestAPI("books", p, nil, "")
			if err != nil {
				t.Fatal(err)
			}
			body.Annotations = api.Metadata.Annotations
			paths, err := DiffRestAPI(body, api, false)
			if diff := cmp.Diff(tc.want, want{UnknownFields(p, api), len(paths) > 0}); diff != "" || err != nil {
				t.Errorf("%s\n%v: -want, +got:\n%s", tc.reason, err, diff)
			}
		})
	}
}

// contract: U9
func TestPriceFieldsOfBuiltInTemplate(t *testing.T) {
	template := &gateway.LLMProviderTemplate{Metadata: gateway.Metadata{Name: "anthropic"}}
	template.Spec.PromptTokens = &gateway.Extraction{Location: "payload", Identifier: "$.in"}
	released := TemplateRevision(template)

	template.Spec.CacheAccounting, template.Spec.PromptTokens.FallbackIdentifiers = "additive", []string{"$.message.in"}
	if TemplateRevision(template) != released {
		t.Error("price fields that the provider did not write change the revision, so an upgrade would update the template's users")
	}
	if unknown := UnknownTemplateFields(v1alpha1.LlmProviderTemplateParameters{}, template); len(unknown) > 0 {
		t.Errorf("a built-in template has the unknown fields %q", unknown)
	}
	template.Metadata.Annotations = map[string]string{v1alpha1.AnnotationFields: "spec.cacheAccounting"}
	if TemplateRevision(template) == released {
		t.Error("a price field that the provider wrote does not change the revision")
	}
}
