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
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
)

// ignoreSetting matches the settings with which Argo CD or Flux stops comparing or applying
// a field or a whole object. No example needs one, so all are refused, whatever path they name.
var ignoreSetting = regexp.MustCompile(`(?i)` + strings.Join([]string{
	`ignoreDifferences`, `jsonPointers`, `jqPathExpressions`, `managedFieldsManagers`,
	`argocd\.argoproj\.io/compare-options`,
	`toolkit\.fluxcd\.io/(ssa|reconcile|driftDetection)\b`,
	// spec.ignore of a Kustomization, and spec.driftDetection.ignore of a HelmRelease.
	`\bignore"?:`,
}, "|"))

// An edit in Git to an ignored field, such as a revocation, never reaches the cluster, and
// the GitOps tool still reports that all is in sync.
func TestNoExampleIgnoresSpec(t *testing.T) {
	check := func(path string, firstLine int, lines []string) {
		for i, line := range lines {
			if found := ignoreSetting.FindString(line); found != "" && !strings.HasPrefix(strings.TrimSpace(line), "#") {
				t.Errorf("%s:%d: %s keeps edits in Git from being applied; remove it", path, firstLine+i, found)
			}
		}
	}
	repository := os.DirFS(root(t))
	err := fs.WalkDir(repository, "examples", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(repository, path)
		check(path, 1, strings.Split(string(content), "\n"))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range pages(t) {
		for _, b := range p.Blocks {
			check(p.Path, b.Line+1, b.Lines)
		}
	}
}
