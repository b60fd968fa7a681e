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
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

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

var repository = os.DirFS(filepath.Join("..", ".."))

// generated returns the pages for the repository's CRDs, XRDs and examples.
func generated(t *testing.T) map[string]string {
	t.Helper()
	pages, err := generate(repository)
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

// pagesIn returns the reference's pages in a folder of docs.
func pagesIn(t *testing.T, docs string) map[string]string {
	t.Helper()
	names, err := fs.Glob(os.DirFS(docs), "reference/*.md")
	if err != nil {
		t.Fatal(err)
	}
	pages := map[string]string{}
	for _, name := range append(names, "reference.md") {
		text, err := os.ReadFile(filepath.Join(docs, name))
		if err != nil {
			t.Fatal(err)
		}
		pages[name] = string(text)
	}
	return pages
}

func TestUpToDate(t *testing.T) {
	if diff := cmp.Diff(generated(t), pagesIn(t, filepath.Join("..", "..", "docs"))); diff != "" {
		t.Errorf("the reference is out of date; run make generate. -want, +got:\n%s", diff)
	}
}

func TestStalePageIsDeleted(t *testing.T) {
	docs := t.TempDir()
	want := map[string]string{"reference.md": "index", "reference/kept.md": "new"}
	for _, pages := range []map[string]string{{"reference/kept.md": "old", "reference/gone.md": "old"}, want} {
		if err := write(docs, pages); err != nil {
			t.Fatal(err)
		}
	}
	if diff := cmp.Diff(want, pagesIn(t, docs)); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

// A page starts with an example of its kind, and then has the fields that users set most.
func TestExampleComesFirst(t *testing.T) {
	kinds, err := read(repository)
	if err != nil {
		t.Fatal(err)
	}
	pages := generated(t)
	for _, k := range kinds {
		// Only the provider creates this kind.
		if k.name == "ProviderConfigUsage" {
			continue
		}
		page, want := pages["reference/"+fileOf(k.name)], []string{"## Example", "## spec", "## status"}
		if k.managed {
			want = slices.Insert(want, 1, "## spec.forProvider")
		}
		if got := regexp.MustCompile(`(?m)^## .*`).FindAllString(page, len(want)); !slices.Equal(want, got) {
			t.Errorf("%s has the headings %q, want %q", k.name, got, want)
		}
		if !strings.Contains(page, "```yaml\napiVersion: "+k.apiVersion+"\nkind: "+k.name+"\n") {
			t.Errorf("%s has no example; add one to examples/%s, or choose one in hack/reference/examples.go", k.name, strings.ToLower(k.name))
		}
	}
}

func TestExampleOf(t *testing.T) {
	files := fstest.MapFS{
		"examples/thing/a.yaml":          {Data: []byte("kind: Other\nref:\n  kind: Thing\n")},
		"examples/thing/b.yaml":          {Data: []byte("# The file.\nkind: Thing\n# The field.\nb: 1\n---\nkind: Secret\n---\nkind: Thing\n---\nkind: Secret\n")},
		"examples/quickstart/3-api.yaml": {Data: []byte("kind: Other\n")},
	}
	cases := map[string]struct {
		kind    string
		want    example
		wantErr bool
	}{
		"FirstObjectOfTheKind": {kind: "Thing", want: example{file: "examples/thing/b.yaml", manifest: "kind: Thing\n# The field.\nb: 1", otherKinds: []string{"Secret"}}},
		"NewKind":              {kind: "New"},
		"ChosenFileLacksKind":  {kind: "RestApi", wantErr: true},
		"ChosenFileIsGone":     {kind: "Subscription", wantErr: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got, err := exampleOf(files, tc.kind)
			if (err != nil) != tc.wantErr {
				t.Errorf("exampleOf(…) returned error %v, want an error: %t", err, tc.wantErr)
			}
			if diff := cmp.Diff(tc.want, got, cmp.AllowUnexported(example{})); diff != "" {
				t.Errorf("-want, +got:\n%s", diff)
			}
		})
	}
}

// A field moves to the shared page only if it is the same in every kind, with all that is below it.
func TestShare(t *testing.T) {
	spec := row{path: "spec"}
	same := []row{{path: "spec.same"}, {path: "spec.same[].a"}}
	first := []row{{path: "spec.sameStart"}, {path: "spec.ref"}, {path: "spec.ref.a"}, {path: "spec.ref.b", meaning: "One."}}
	second := []row{{path: "spec.ref"}, {path: "spec.ref.a"}, {path: "spec.ref.b", meaning: "Two."}}
	kinds := [][]section{{{head: spec, rows: slices.Concat(same, first)}}, {{head: spec, rows: slices.Concat(second, same)}}}

	got := append([][]section{share(kinds)}, kinds...)
	want := [][]section{
		{{head: spec, rows: same}},
		{{head: spec, rows: first, shared: []string{"same"}}},
		{{head: spec, rows: second, shared: []string{"same"}}},
	}
	if diff := cmp.Diff(want, got, cmp.AllowUnexported(section{}, row{})); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

func TestEveryFieldIsDescribed(t *testing.T) {
	for name, page := range generated(t) {
		for line := range strings.Lines(page) {
			if strings.HasSuffix(line, "|  |\n") {
				t.Errorf("%s: a field has no description: %s", name, line)
			}
		}
	}
}

// The composite kinds list their own fields, and link to the fields that they embed.
func TestCompositeKinds(t *testing.T) {
	pages := generated(t)
	page := pages["reference/apiproduct.md"] + pages["reference/apiaccess.md"]
	for _, want := range []string{
		"API version: `access.apiplatform.crossplane.io/v1alpha1`. Scope: Namespaced. Short name: `apiacc`.",
		"| `ownTokens` | string | `\"Deny\"` | one of `Deny`, `Allow` |",
		"| `productRef.name` | string |  | required; 1 to 63 characters |",
		"The claim, kind `APIAccess` in `legacy.apiplatform.crossplane.io/v1alpha1`, has the same fields",
		"of a [RestApi](restapi.md), without `subscriptionPlanRefs`, `subscriptionPlans`. |",
		"of a [SubscriptionPlan](subscriptionplan.md). Only the fields that differ are listed here. |",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the pages lack %q", want)
		}
	}
	var repeated []string
	for line := range strings.Lines(page) {
		if strings.Contains(line, "[].forProvider.") {
			repeated = append(repeated, strings.Split(line, "`")[1])
		}
	}
	// planName is optional in a product, and required in a SubscriptionPlan.
	if diff := cmp.Diff([]string{"plans[].forProvider.planName"}, repeated); diff != "" {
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
