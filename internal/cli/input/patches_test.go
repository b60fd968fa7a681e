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

package input

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAliasesInPatches(t *testing.T) {
	const object = "{apiVersion: v1, kind: Thing, metadata: {name: a}, spec: %s}"
	nested := func(levels int) string {
		text := "{l0: &l0 [x]"
		for i := range levels {
			text += fmt.Sprintf(", l%d: &l%[1]d [%s]", i+1, strings.Repeat(fmt.Sprintf("*l%d, ", i), 10))
		}
		return text + "}"
	}
	transformer := func(kind, field string) string {
		return fmt.Sprintf(`transformers: ["{apiVersion: builtin, kind: %sTransformer, metadata: {name: p}, %s}"]`, kind, field)
	}
	const target = "target: {version: v1, kind: Thing, name: a}"
	for place, kustomization := range map[string]string{
		"Patch":              "patches: [{patch: 'MERGE'}]",
		"BesideItems":        "bases: [list.yaml]",
		"Operations":         "patches: [{" + target + ", patch: 'OPERATIONS'}]",
		"Json6902":           "patchesJson6902: [{" + target + ", patch: 'OPERATIONS'}]",
		"StrategicMerge":     "patchesStrategicMerge: ['MERGE']",
		"Transformer":        transformer("Patch", "patch: 'MERGE'"),
		"TransformerFile":    transformer("Patch", "path: patch.yaml"),
		"TransformerPaths":   transformer("PatchStrategicMerge", "paths: ['MERGE']"),
		"TransformerPatches": transformer("PatchStrategicMerge", "patches: 'MERGE'"),
		"TransformerJsonOp":  transformer("PatchJson6902", target+", jsonOp: 'OPERATIONS'"),
	} {
		for name, spec := range map[string]string{"Few": nested(1), "Many": nested(6), "Cycle": "&a {a: *a}"} {
			t.Run(place+"/"+name, func(t *testing.T) {
				folder := t.TempDir()
				patches := strings.NewReplacer("MERGE", fmt.Sprintf(object, spec), "OPERATIONS", "- {op: add, path: /spec, value: "+spec+"}")
				for file, text := range map[string]string{
					"list.yaml": "{apiVersion: v1, kind: ThingList, metadata: {name: l}, items: [], spec: " + spec + "}",
					"a.yaml":    fmt.Sprintf(object, "{}"), "patch.yaml": "MERGE", "kustomization.yaml": "resources: [a.yaml]\n" + kustomization,
				} {
					if err := os.WriteFile(filepath.Join(folder, file), []byte(patches.Replace(text)), 0o600); err != nil {
						t.Fatal(err)
					}
				}
				_, err := build(newLocalFiles(filepath.Join(folder, "kustomization.yaml")))
				if (err == nil) != (name == "Few") || err != nil && !strings.Contains(err.Error(), "use fewer aliases") {
					t.Errorf("got %v", err)
				}
			})
		}
	}
}
