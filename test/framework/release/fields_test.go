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

package release

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/test/configuration"
)

// A field of a CRD or XRD, as far as manifests and stored objects depend on it.
type field struct {
	Type     string   `json:"type"`
	Required bool     `json:"required,omitempty"`
	Default  string   `json:"default,omitempty"`
	Enum     []string `json:"enum,omitempty"`
}

// unobserved is the status of a resource that the provider has not seen yet.
const unobserved = `{"observedGeneration":-1}`

// No released field disappears, changes its type or default, becomes required or loses an
// allowed value, and no released object gets a new required field.
func TestReleasedFields(t *testing.T) {
	now := currentFields(t)
	current := func() []byte {
		var out bytes.Buffer
		for _, path := range slices.Sorted(maps.Keys(now)) {
			line, err := json.Marshal(now[path])
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprintf(&out, "%s: %s\n", path, line)
		}
		return out.Bytes()
	}
	EachMerged(t, "fields.yaml", current, func(t *testing.T, frozen []byte) {
		t.Helper()
		released := map[string]field{}
		if err := yaml.UnmarshalStrict(frozen, &released); err != nil {
			t.Fatal(err)
		}
		for path, was := range released {
			is, ok := now[path]
			switch {
			case !ok:
				t.Errorf("%s is gone", path)
			case filepath.Base(path) == "status" && was.Default == "" && is.Default == unobserved:
				// No manifest sets status. Without this default, kstatus called a new resource current.
			case path == "Subscription/v1alpha1/spec/replacementPolicy" && is.Default == "" && is.Type == was.Type && allowsAll(is.Enum, was.Enum):
				// With the default Never, a requested rotation left the old token valid. docs/upgrade/v0.14.0.md has the step.
			case is.Type != was.Type, is.Default != was.Default, !allowsAll(is.Enum, was.Enum):
				t.Errorf("%s is %+v, was %+v", path, is, was)
			}
		}
		for path, is := range now {
			if _, hadParent := released[filepath.Dir(path)]; hadParent && is.Required && is.Default == "" && !released[path].Required {
				t.Errorf("%s has become required", path)
			}
		}
	})
}

// allowsAll reports whether an enum allows every value of an earlier one. An empty enum
// allows any value.
func allowsAll(enum, earlier []string) bool {
	return len(enum) == 0 || len(earlier) > 0 && !slices.ContainsFunc(earlier, func(v string) bool { return !slices.Contains(enum, v) })
}

// currentFields are those of all CRDs and XRDs, by a path such as Kind/version/spec/name.
func currentFields(t *testing.T) map[string]field {
	t.Helper()
	root := filepath.Join("..", "..", "..")
	fields := map[string]field{}
	files, err := filepath.Glob(filepath.Join(root, "package", "crds", "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		crd := extv1.CustomResourceDefinition{}
		if err := yaml.Unmarshal(content, &crd); err != nil {
			t.Fatal(err)
		}
		for _, v := range crd.Spec.Versions {
			addFields(fields, crd.Spec.Names.Kind+"/"+v.Name, v.Schema.OpenAPIV3Schema, false)
		}
	}
	xrds, err := configuration.Definitions(root)
	if err != nil {
		t.Fatal(err)
	}
	for _, xrd := range xrds {
		for _, v := range xrd.Spec.Versions {
			schema := &extv1.JSONSchemaProps{}
			if err := json.Unmarshal(v.Schema.OpenAPIV3Schema.Raw, schema); err != nil {
				t.Fatal(err)
			}
			addFields(fields, xrd.Spec.Names.Kind+"/"+v.Name, schema, false)
		}
	}
	return fields
}

func addFields(fields map[string]field, path string, schema *extv1.JSONSchemaProps, required bool) {
	f := field{Type: schema.Type, Required: required}
	if schema.Default != nil {
		f.Default = string(schema.Default.Raw)
	}
	for _, v := range schema.Enum {
		f.Enum = append(f.Enum, string(bytes.Trim(v.Raw, `"`)))
	}
	fields[path] = f
	for name, below := range schema.Properties {
		addFields(fields, path+"/"+name, &below, slices.Contains(schema.Required, name))
	}
	if schema.Items != nil {
		addFields(fields, path+"/*", schema.Items.Schema, false)
	}
	if more := schema.AdditionalProperties; more != nil && more.Schema != nil {
		addFields(fields, path+"/*", more.Schema, false)
	}
}
