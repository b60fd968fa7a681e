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

package docs

import (
	"path"
	"slices"
	"strings"
	"testing"
)

// The layout in docs/gitops.md, both tools' examples and the workflow have to fit together. A folder that the workflow
// misses ends tokens unchecked. A folder that is not pruned keeps a removed token working, and finishes no rename.
func TestGitOpsFilesFitTogether(t *testing.T) {
	top := matches(t, "docs/gitops.md", `(?m)^(\w+)/$`)[0]
	var layout []string
	for _, folder := range matches(t, "docs/gitops.md", `(?m)^  (\w+)/ `) {
		layout = append(layout, path.Join(top, folder))
	}

	type kustomization struct {
		Spec struct {
			Path           string `json:"path"`
			Prune          bool   `json:"prune"`
			DeletionPolicy string `json:"deletionPolicy"`
		} `json:"spec"`
	}
	var flux []string
	for _, k := range ofKind[kustomization](t, exampleText(t, "gitops/flux.yaml"), "Kustomization") {
		if flux = append(flux, path.Clean(k.Spec.Path)); !k.Spec.Prune || k.Spec.DeletionPolicy != "Orphan" {
			t.Errorf("Flux must prune %s, but not when its Kustomization is deleted: %+v", k.Spec.Path, k.Spec)
		}
	}

	type application struct {
		Spec struct {
			Source struct {
				Path string `json:"path"`
			} `json:"source"`
			SyncPolicy struct {
				Automated struct {
					Prune bool `json:"prune"`
				} `json:"automated"`
			} `json:"syncPolicy"`
		} `json:"spec"`
	}
	var argo []string
	for _, app := range ofKind[application](t, exampleText(t, "gitops/argocd-applications.yaml"), "Application") {
		if argo = append(argo, app.Spec.Source.Path); !app.Spec.SyncPolicy.Automated.Prune {
			t.Errorf("Argo CD does not prune %s", app.Spec.Source.Path)
		}
	}
	if !slices.Equal(flux, layout) || !slices.Equal(argo, layout) {
		t.Errorf("the page has the folders %v, Flux deploys %v, and Argo CD %v", layout, flux, argo)
	}

	workflow := exampleText(t, "ci/github-actions.yml")
	for _, want := range []string{
		`paths: ["` + top + `/**"]`,
		`diff -f ` + top + ` --base "$base/` + top + `"`,
		"fail_on=" + matches(t, "docs/gitops.md", `--fail-on (\S+)`)[0] + "\n",
		"fail_on=" + matches(t, "test/commits/company_test.go", `exampleGate = "(\S+)"`)[0] + "\n",
		"label.name == '" + matches(t, "docs/gitops.md", "the label `(\\S+)`")[0] + "'",
	} {
		if !strings.Contains(workflow, want) {
			t.Errorf("the workflow lacks %q", want)
		}
	}
}
