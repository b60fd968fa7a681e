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
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func fromJSON[T any](t *testing.T, text string) T {
	t.Helper()
	var out T
	if err := json.Unmarshal([]byte(text), &out); err != nil {
		t.Fatal(err)
	}
	return out
}

func TestDiffLLMProviderTemplate(t *testing.T) {
	const total = `"totalTokens":{"location":"payload","identifier":"$.a"}`
	cases := map[string]struct {
		reason, spec, observed string
		want                   []string
		immutable              string
	}{
		"Defaults":      {reason: "The gateway's defaults are no difference.", spec: `{}`, observed: `{"groupId":"t","version":"v1.0","managedBy":"organization"}`},
		"Gateway110":    {reason: "Gateway 1.1.0 has no defaults.", spec: `{` + total + `}`, observed: `{` + total + `}`},
		"Adopted":       {reason: "An unset group and version keep their values.", spec: `{}`, observed: `{"groupId":"g","version":"v2"}`},
		"EmptyMappings": {reason: "Empty mappings equal none.", spec: `{}`, observed: `{"resourceMappings":{}}`},
		"ManagedBy":     {reason: "An unset managedBy asks for the default.", spec: `{}`, observed: `{"managedBy":"them"}`, want: []string{"spec.managedBy"}},
		"Removed":       {reason: "An update removes settings that the spec lacks.", spec: `{}`, observed: `{` + total + `}`, want: []string{"spec.totalTokens"}},
		"Mapping": {
			reason: "Mappings are compared in depth.",
			spec:   `{"resourceMappings":{"resources":[{"resource":"/a",` + total + `}]}}`, observed: `{"resourceMappings":{"resources":[{"resource":"/a"}]}}`,
			want: []string{"spec.resourceMappings.resources[0].totalTokens"},
		},
		"Group":      {reason: "The group cannot change.", spec: `{"groupId":"b"}`, observed: `{"groupId":"a"}`, want: []string{"spec.groupId"}, immutable: "groupId"},
		"Version":    {reason: "The version cannot change.", spec: `{"version":"v2"}`, observed: `{"version":"v1"}`, want: []string{"spec.version"}, immutable: "version"},
		"NoVersion":  {reason: "The gateway judges a version for a template that has none.", spec: `{"version":"v1.0"}`, observed: `{}`, want: []string{"spec.version"}},
		"Annotation": {reason: "Annotations count.", spec: `{"annotations":{"a":"b"}}`, observed: `{}`, want: []string{"metadata.annotations.a"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			desired, err := LLMProviderTemplate("t", fromJSON[v1alpha1.LlmProviderTemplateParameters](t, tc.spec), "")
			if err != nil {
				t.Fatal(err)
			}
			observed := &gateway.LLMProviderTemplate{Spec: fromJSON[gateway.LLMProviderTemplateSpec](t, tc.observed)}
			got, err := DiffLLMProviderTemplate(desired, observed)
			if diff := cmp.Diff(tc.want, got, cmpopts.EquateEmpty()); diff != "" || err != nil {
				t.Errorf("%s\n%v, -want, +got:\n%s", tc.reason, err, diff)
			}
			if field, _, _ := ImmutableTemplateField(desired.Spec, observed); field != tc.immutable {
				t.Errorf("%s\nimmutable field: want %q, got %q", tc.reason, tc.immutable, field)
			}
		})
	}
}

func TestIsBuiltInTemplate(t *testing.T) {
	cases := map[string]struct {
		reason, handle, observed string
		want                     bool
	}{
		"Deleted":  {reason: "The gateway restores it at its next start.", handle: "openai", observed: `null`, want: true},
		"Unmarked": {reason: "Gateway 1.1.0 has no managedBy.", handle: "gemini", observed: `{}`, want: true},
		"Later":    {reason: "A later gateway may bring more.", handle: "new", observed: `{"spec":{"managedBy":"wso2"}}`, want: true},
		"Copy":     {reason: "An owner annotation shows a user's copy.", handle: "copy", observed: `{"metadata":{"annotations":{"` + v1alpha1.AnnotationOwner + `":"c/n/copy"}},"spec":{"managedBy":"wso2"}}`},
		"Custom":   {reason: "Other templates can be managed.", handle: "custom", observed: `{"spec":{"managedBy":"organization"}}`},
	}
	for name, tc := range cases {
		if got := IsBuiltInTemplate(tc.handle, fromJSON[*gateway.LLMProviderTemplate](t, tc.observed)); got != tc.want {
			t.Errorf("%s: %s\nwant %t, got %t", name, tc.reason, tc.want, got)
		}
	}
}

func TestTemplateUsers(t *testing.T) {
	var providers []gateway.LLMProvider
	for handle, template := range map[string]string{"a": "t", "b": `{{ env "T" }}`, "c": "other", "d": "T", "e": "t", "f": "t", "g": "t", "h": "t"} {
		providers = append(providers, gateway.LLMProvider{Metadata: gateway.Metadata{Name: handle}, Spec: gateway.LLMProviderSpec{Template: template}})
	}
	want := []string{`"a"`, `"b" (whose template is an expression that may name this one)`, `"d"`, `"e"`, `"f"`, "and 2 more"}
	if diff := cmp.Diff(want, TemplateUsers("t", providers)); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}
