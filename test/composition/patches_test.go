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

package composition

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// TestPatchAndTransform runs the example Composition for APIAccess with the real
// function-patch-and-transform.
func TestPatchAndTransform(t *testing.T) {
	dir := filepath.Join(shared.root, "examples", "composition")
	composition := filepath.Join(dir, "patch-and-transform.yaml")
	cases := map[string]struct {
		reason string
		xr     string
	}{
		"example": {
			reason: "The example becomes a Subscription and a Usage.",
			xr:     filepath.Join(dir, "access.yaml"),
		},
		"everything": {
			reason: "Each optional field reaches the Subscription, except for the team's own token.",
			xr:     filepath.Join("testdata", "access-with-everything.yaml"),
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			out, err := crossplane(t, nil, "composition", "render", "--crossplane-binary", shared.core, "--include-full-xr",
				"--xrd", filepath.Join(shared.root, "package", "configuration", "apiaccess", "definition.yaml"), tc.xr, composition, shared.functions)
			if err != nil {
				t.Fatal(err)
			}
			want, err := os.ReadFile(filepath.Join("testdata", "patch-and-transform-"+name+".yaml"))
			if err != nil {
				t.Fatal(err)
			}
			got := parse(t, out)
			delete(got, "APIAccess")
			for _, o := range got {
				removeGenerated(o)
			}
			if diff := cmp.Diff(parse(t, want), got); diff != "" {
				t.Errorf("%s\ncrossplane composition render (-want +got):\n%s", tc.reason, diff)
			}
			validate(t, out)
		})
	}
	b, err := os.ReadFile(composition)
	if err != nil {
		t.Fatal(err)
	}
	validate(t, b)
}

// removeGenerated removes the metadata with which Crossplane ties a resource to its composite.
func removeGenerated(o map[string]any) {
	for _, field := range []string{"name", "generateName", "ownerReferences"} {
		unstructured.RemoveNestedField(o, "metadata", field)
	}
	u := unstructured.Unstructured{Object: o}
	labels := u.GetLabels()
	delete(labels, "crossplane.io/composite")
	if len(labels) == 0 {
		labels = nil
	}
	u.SetLabels(labels)
}
