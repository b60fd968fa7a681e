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

package configuration

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/release"
)

// Today's CRDs and XRDs admit the examples of every release, with strict field validation.
func TestReleasedExamples(t *testing.T) {
	composites := t.TempDir()
	if err := WriteCRDs(root(t), composites); err != nil {
		t.Fatal(err)
	}
	cp, err := controlplane.Start(t.Context(), controlplane.Options{CRDs: []string{filepath.Join(root(t), "package", "crds"), composites}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(cp.Stop)
	kube, err := client.New(cp.RESTConfig(), client.Options{FieldValidation: metav1.FieldValidationStrict})
	if err != nil {
		t.Fatal(err)
	}
	release.EachDocument(t, "examples.yaml", func() []byte { return ownExamples(t) }, func(t *testing.T, frozen []byte) {
		t.Helper()
		objects, err := yamlfile.Parse(frozen)
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range objects {
			// A kustomization sets the namespace of its manifests.
			if namespaced, _ := kube.IsObjectNamespaced(o); namespaced && o.GetNamespace() == "" {
				o.SetNamespace(metav1.NamespaceDefault)
			}
			if name := o.GetNamespace(); name != "" {
				if err := kube.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}); client.IgnoreAlreadyExists(err) != nil {
					t.Fatal(err)
				}
			}
			if err := kube.Create(t.Context(), o, client.DryRunAll); err != nil {
				t.Errorf("%s %s: %v", o.GetKind(), o.GetName(), err)
			}
		}
	})
}

// ownExamples are the objects in examples/ that are of this project's kinds, one a line.
func ownExamples(t *testing.T) []byte {
	t.Helper()
	var out bytes.Buffer
	examples := os.DirFS(filepath.Join(root(t), "examples"))
	err := fs.WalkDir(examples, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".yaml" {
			return err
		}
		content, err := fs.ReadFile(examples, path)
		if err != nil {
			return err
		}
		objects, err := yamlfile.Parse(content)
		if err != nil {
			return err
		}
		for _, o := range objects {
			if !strings.HasSuffix(o.GroupVersionKind().Group, "apiplatform.crossplane.io") {
				continue
			}
			line, err := o.MarshalJSON()
			if err != nil {
				return err
			}
			fmt.Fprintf(&out, "--- # %s\n%s", path, line)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}
