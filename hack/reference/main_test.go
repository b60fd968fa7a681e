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

package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"
)

// What a field must be is told in full, and in the words of its rules.
func TestFields(t *testing.T) {
	str := apiextensionsv1.JSONSchemaProps{Type: "string"}
	cases := map[string]struct {
		reason string
		schema apiextensionsv1.JSONSchemaProps
		want   []row
	}{
		"Plain": {
			reason: "A field without limits has none.",
			schema: apiextensionsv1.JSONSchemaProps{Type: "boolean", Description: "Whether\nit is."},
			want:   []row{{path: "spec", kind: "boolean", meaning: "Whether it is."}},
		},
		"Limited": {
			reason: "All limits are told.",
			schema: apiextensionsv1.JSONSchemaProps{Type: "string", MinLength: ptr.To(int64(1)), MaxLength: ptr.To(int64(64)), Pattern: "^a|b$"},
			want:   []row{{path: "spec", kind: "string", limits: "1 to 64 characters; matches `^a\\|b$`"}},
		},
		"Rules": {
			reason: "Where there is a rule in words, the pattern says nothing more.",
			schema: apiextensionsv1.JSONSchemaProps{Type: "string", Pattern: "^a$", XValidations: apiextensionsv1.ValidationRules{{Rule: "x", Message: "must be a"}}},
			want:   []row{{path: "spec", kind: "string", limits: "must be a"}},
		},
		"Numbers": {
			reason: "Bounds of numbers are exact.",
			schema: apiextensionsv1.JSONSchemaProps{Type: "integer", Minimum: ptr.To(1.0), Maximum: ptr.To(9007199254740992.0)},
			want:   []row{{path: "spec", kind: "integer", limits: "at least 1; at most 9007199254740992"}},
		},
		"List": {
			reason: "Fields of the elements of a list follow, and what is required is told.",
			schema: apiextensionsv1.JSONSchemaProps{Type: "array", MaxItems: ptr.To(int64(3)), Items: &apiextensionsv1.JSONSchemaPropsOrArray{Schema: &apiextensionsv1.JSONSchemaProps{
				Type: "object", Required: []string{"b"}, Properties: map[string]apiextensionsv1.JSONSchemaProps{"b": str, "a": str},
			}}},
			want: []row{
				{path: "spec", kind: "list of object", limits: "at most 3 items"},
				{path: "spec[].a", kind: "string"},
				{path: "spec[].b", kind: "string", limits: "required"},
			},
		},
		"Map": {
			reason: "The size limit of a map is shown.",
			schema: apiextensionsv1.JSONSchemaProps{Type: "object", MaxProperties: ptr.To(int64(16)), AdditionalProperties: &apiextensionsv1.JSONSchemaPropsOrBool{Schema: &str}},
			want:   []row{{path: "spec", kind: "map of string", limits: "at most 16 entries"}},
		},
		"Choice": {
			reason: "What can be chosen and what is chosen for you are told.",
			schema: apiextensionsv1.JSONSchemaProps{Type: "string", Default: &apiextensionsv1.JSON{Raw: []byte(`"A"`)}, Enum: []apiextensionsv1.JSON{{Raw: []byte(`"A"`)}, {Raw: []byte(`"B"`)}}},
			want:   []row{{path: "spec", kind: "string", preset: "`\"A\"`", limits: "one of `A`, `B`"}},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got, err := fields("spec", &tc.schema, false)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, got, cmp.AllowUnexported(row{})); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// generated returns the page for the repository's CRDs and XRDs.
func generated(t *testing.T) string {
	t.Helper()
	file, packages := filepath.Join(t.TempDir(), "reference.md"), filepath.Join("..", "..", "package")
	if err := run(filepath.Join(packages, "crds"), filepath.Join(packages, "configuration"), file); err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}

// The committed page matches the CRDs and XRDs.
func TestUpToDate(t *testing.T) {
	committed, err := os.ReadFile(filepath.Join("..", "..", "docs", "reference.md"))
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(strings.Split(generated(t), "\n"), strings.Split(string(committed), "\n")); diff != "" {
		t.Errorf("docs/reference.md is out of date; run make generate. -want, +got:\n%s", diff)
	}
}

// Other pages link to these headings, so each must occur exactly once.
func TestSections(t *testing.T) {
	var got []string
	for line := range strings.Lines(generated(t)) {
		if heading, ok := strings.CutPrefix(line, "## "); ok {
			got = append(got, strings.TrimSpace(heading))
		}
	}
	want := []string{"RestApi", "SubscriptionPlan", "Subscription", "ManagedSecret", "Mcp", "LlmProviderTemplate", "LlmProvider", "LlmProxy", "Agent", "ApiKey", "Certificate", "ProviderConfig", "ClusterProviderConfig", "APIProduct", "APIAccess", "ProviderConfigUsage"}
	// test/kinds checks that a later kind has its heading.
	got = slices.DeleteFunc(got, func(heading string) bool { return !slices.Contains(want, heading) })
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

func TestEveryFieldIsDescribed(t *testing.T) {
	for line := range strings.Lines(generated(t)) {
		if strings.HasSuffix(line, "|  |\n") {
			t.Errorf("a field has no description: %s", line)
		}
	}
}

// The composite kinds list their own fields, and link to the fields that they embed.
func TestCompositeKinds(t *testing.T) {
	page := generated(t)
	for _, want := range []string{
		"| [APIAccess](#apiaccess) | `apiacc` | `access.apiplatform.crossplane.io/v1alpha1` | Namespaced |",
		"| `spec.ownTokens` | string | `\"Deny\"` | one of `Deny`, `Allow` |",
		"| `spec.productRef.name` | string |  | required; 1 to 63 characters |",
		"The claim, kind `APIAccess` in `legacy.apiplatform.crossplane.io/v1alpha1`, has the same fields",
		"of a [RestApi](#restapi), without `subscriptionPlanRefs`, `subscriptionPlans`. |",
		"of a [SubscriptionPlan](#subscriptionplan). Only the fields that differ are listed here. |",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	var repeated []string
	for line := range strings.Lines(page) {
		if strings.Contains(line, "[].forProvider.") {
			repeated = append(repeated, strings.Split(line, "`")[1])
		}
	}
	// planName is optional in a product, and required in a SubscriptionPlan.
	if diff := cmp.Diff([]string{"spec.plans[].forProvider.planName"}, repeated); diff != "" {
		t.Errorf("embedded fields that have a row: -want, +got:\n%s", diff)
	}
}

// The page says that a claim has the fields of its composite kind, so a claim that differs is an error.
func TestClaimMustMatch(t *testing.T) {
	const composite = `{spec: {group: a, names: {kind: Thing}, versions: [{name: v1, schema: {openAPIV3Schema: {required: [spec]}}}]}}`
	cases := map[string]struct {
		claim   string
		wantErr bool
	}{
		"Same":        {claim: `{spec: {group: b, claimNames: {kind: Thing}, versions: [{name: v1, schema: {openAPIV3Schema: {required: [spec]}}}]}}`},
		"OtherFields": {claim: `{spec: {group: b, claimNames: {kind: Thing}, versions: [{name: v1, schema: {openAPIV3Schema: {}}}]}}`, wantErr: true},
		"OtherKind":   {claim: `{spec: {group: b, claimNames: {kind: Other}, versions: [{name: v1, schema: {openAPIV3Schema: {required: [spec]}}}]}}`, wantErr: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			var definitions []definition
			if err := yaml.Unmarshal([]byte("["+composite+", "+tc.claim+"]"), &definitions); err != nil {
				t.Fatal(err)
			}
			if _, err := kindsOf(definitions); (err != nil) != tc.wantErr {
				t.Errorf("kindsOf(…) returned error %v, want an error: %t", err, tc.wantErr)
			}
		})
	}
}
