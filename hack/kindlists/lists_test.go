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
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

func TestExamplesAreCurrent(t *testing.T) {
	root := os.DirFS("../..")
	kinds, plurals, err := readNames(root)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range examples(kinds, plurals) {
		want, err := e.rewrite(root)
		if err != nil {
			t.Fatal(err)
		}
		got, err := fs.ReadFile(root, e.file)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, string(got)); diff != "" {
			t.Errorf("%s is out of date; run make generate. -want, +got:\n%s", e.file, diff)
		}
	}
}

func TestRewrite(t *testing.T) {
	e := example{"role.yaml", []list{{"ours:\n", "- NAME\n", []string{"a", "b"}}}}
	for name, tc := range map[string]struct{ reason, text, want string }{
		"Replaced":  {"A new name comes, and a former one goes.", "ours:\n- a\n- gone\nrest\n", "ours:\n- a\n- b\nrest\n"},
		"OtherList": {"Another list keeps its items.", "theirs:\n- x\nours:\n- a\n", "theirs:\n- x\nours:\n- a\n- b\n"},
		"NoList":    {"A list that changed its form is an error.", "ours: [a]\n", ""},
		"TwoLists":  {"It is an error if the list is ambiguous.", "ours:\n- a\nours:\n- b\n", ""},
	} {
		got, err := e.rewrite(fstest.MapFS{e.file: {Data: []byte(tc.text)}})
		if got != tc.want || (err != nil) != (tc.want == "") {
			t.Errorf("%s: %s\ngot %q and %v, want %q", name, tc.reason, got, err, tc.want)
		}
	}
}

// Argo CD takes any of the patterns that fit a kind, so only an exact key wins over a user's *.crossplane.io/*.
func TestArgoCDHasAKeyForEachKind(t *testing.T) {
	root := os.DirFS("../..")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var patch struct{ Data map[string]string }
	var checks map[string]map[string]string
	text, err := fs.ReadFile(root, "examples/gitops/argocd.yaml")
	must(err)
	must(yaml.Unmarshal(text, &patch))
	must(yaml.UnmarshalStrict([]byte(patch.Data["resource.customizations"]), &checks))
	for _, pattern := range []string{"package/crds/*.yaml", "package/configuration/*/definition.yaml"} {
		definitions, err := readAll(root, pattern)
		must(err)
		for _, text := range definitions {
			var d struct {
				Spec struct {
					Group             string
					Names, ClaimNames struct{ Kind string }
				}
			}
			must(yaml.Unmarshal(text, &d))
			for _, kind := range []string{d.Spec.Names.Kind, d.Spec.ClaimNames.Kind} {
				// A ProviderConfigUsage has no status.
				if key := d.Spec.Group + "/" + kind; kind != "" && kind != "ProviderConfigUsage" && checks[key]["health.lua"] == "" {
					t.Errorf("argocd.yaml has no health check under the key %s", key)
				}
			}
		}
	}
}
