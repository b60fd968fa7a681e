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
	"os"
	"path/filepath"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
)

// A reader applies several examples to one gateway. The gateway refuses an API with another's display name and
// version, and a resource with another's name overwrites that API.
func TestExampleAPIsDoNotCollide(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(root(t), "examples", "*", "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	takenBy := map[string]string{}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		objects, _ := yamlfile.Parse(content) // Some files are no manifests, and other tests validate the rest.
		for _, o := range objects {
			field := func(path ...string) string {
				value, _, _ := unstructured.NestedString(o.Object, append([]string{"spec"}, path...)...)
				return value
			}
			context, config := field("forProvider", "context"), field("providerConfigRef", "name")
			if context == "" || config != "" && config != "default" {
				continue
			}
			for _, claim := range []string{
				"the name " + o.GetKind() + "/" + o.GetName(),
				"the context " + context,
				"the display name " + field("forProvider", "displayName") + " " + field("forProvider", "version"),
			} {
				if other, isTaken := takenBy[claim]; isTaken {
					t.Errorf("%s and %s both have %s", other, file, claim)
				}
				takenBy[claim] = file
			}
		}
	}
	if len(takenBy) == 0 {
		t.Error("no example has an API")
	}
}
