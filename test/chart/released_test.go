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
	"os"
	"path/filepath"
	"testing"

	kyaml "sigs.k8s.io/yaml"

	releases "github.com/crossplane-contrib/provider-apiplatform/test/framework/release"
)

// The chart accepts the newest release's defaults, and every release's values that turn everything on. The chart's
// schema refuses unknown values, so a value that was removed or renamed fails here.
func TestReleasedValues(t *testing.T) {
	defaults, err := os.ReadFile(filepath.Join(shared.chart, "values.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for file, values := range map[string][]byte{"values-default.yaml": defaults, "values-everything.yaml": []byte(everything)} {
		withoutComments := func() []byte {
			var parsed map[string]any
			if err := kyaml.Unmarshal(values, &parsed); err != nil {
				t.Fatal(err)
			}
			out, err := kyaml.Marshal(parsed)
			if err != nil {
				t.Fatal(err)
			}
			return out
		}
		t.Run(file, func(t *testing.T) {
			releases.EachDocument(t, file, withoutComments, func(t *testing.T, frozen []byte) {
				t.Helper()
				if render(t, string(frozen), withoutCRDs)["Deployment "+release] == nil {
					t.Error("the chart renders no Deployment")
				}
			})
		})
	}
}
