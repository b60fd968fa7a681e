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

package chart

import (
	"io/fs"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
)

// filesIn a folder and their content, by name.
func filesIn(t *testing.T, dir string) map[string]string {
	t.Helper()
	files, in := map[string]string{}, os.DirFS(dir)
	err := fs.WalkDir(in, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(in, name)
		files[name] = string(content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// The chart has what is generated, and what is written elsewhere, as it is there.
func TestCopies(t *testing.T) {
	for of, from := range map[string]string{"crds": "package/crds", "monitoring": "cluster/monitoring"} {
		want := filesIn(t, filepath.Join(shared.root, filepath.FromSlash(from)))
		if len(want) == 0 {
			t.Errorf("there is nothing in %s", from)
		}
		got := filesIn(t, filepath.Join(shared.chart, "files", of))
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("run make generate: the chart's files/%s is not %s: -want, +got:\n%s", of, from, diff)
		}
	}
}

// The example's role, for a provider that somebody runs without the chart, grants what the
// chart's roles do.
func TestExampleRole(t *testing.T) {
	content, err := os.ReadFile(filepath.Join(shared.root, "examples", "cluster", "rbac.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	example, err := yamlfile.Parse(content)
	if err != nil {
		t.Fatal(err)
	}
	granted := func(all iter.Seq[*unstructured.Unstructured]) []string {
		var lines []string
		for o := range all {
			if !strings.HasSuffix(o.GetKind(), "Role") {
				continue
			}
			role := &rbacv1.ClusterRole{}
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, role); err != nil {
				t.Fatal(err)
			}
			for _, r := range rights(role.Rules) {
				lines = append(lines, r.String())
			}
		}
		slices.Sort(lines)
		return slices.Compact(lines)
	}
	want, got := granted(maps.Values(render(t, "tenantRoles: {create: false}"))), granted(slices.Values(example))
	if len(want) == 0 {
		t.Error("the chart grants nothing")
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("examples/cluster/rbac.yaml grants something else than the chart: -want, +got:\n%s", diff)
	}
}
