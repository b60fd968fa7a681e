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

package diff

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// hack/kustomize/references.go must place each reference of the schemas, and generates the file that this test reads.
// A reference that diff does not know would turn a variable in the object that it names into a false refusal.
func TestKnowsEveryReference(t *testing.T) {
	text, err := fs.ReadFile(exampleFiles, "environments/base/references.yaml")
	framework.Must(t, err)
	var config struct {
		NameReference []struct {
			Kind, Group string
			FieldSpecs  []struct{ Group, Kind, Path string }
		}
	}
	framework.Must(t, yaml.Unmarshal(text, &config))
	named := map[string]bool{}
	for _, to := range config.NameReference {
		for _, from := range to.FieldSpecs {
			spec := specWith(from.Path, to.Kind)
			if from.Kind == v1alpha1.SubscriptionKind && to.Kind == v1alpha1.McpKind {
				fieldsAt(spec, "forProvider")["apiKind"] = to.Kind
			}
			switch {
			case to.Group == v1alpha1.Group:
				named[to.Kind] = true
				if !slices.ContainsFunc(referencesIn(spec, "team"), func(r reference) bool { return r.kind == to.Kind && r.name == "other" }) {
					t.Errorf("referringFields lacks %s of %s, which names a %s", from.Path, from.Kind, to.Kind)
				}
			case to.Group == "" && from.Group == v1alpha1.Group:
				if !slices.ContainsFunc(valuesIn(spec, "team"), func(v valueRef) bool { return v.kind == to.Kind && v.key.Name == "other" }) {
					t.Errorf("valuesIn misses %s of %s, which names a %s", from.Path, from.Kind, to.Kind)
				}
			}
		}
	}
	for kind := range referringFields {
		if kind != "" && !named[kind] {
			t.Errorf("referringFields has %s, which no field names", kind)
		}
	}
}

// specWith returns a spec with the name "other" at a path of kustomize, which does not mark lists.
func specWith(path, kindOfParent string) fields {
	var value any = "other"
	for _, field := range slices.Backward(strings.Split(path, "/")[1:]) {
		if object, _ := value.(fields); field == "parent" {
			object["kind"] = kindOfParent
		} else if strings.HasSuffix(field, "s") && field != "tls" && field != "params" {
			value = []any{value}
		}
		value = fields{field: value}
	}
	spec, _ := value.(fields)
	return spec
}
