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

// Kindlists rewrites the lists of kinds in the examples, and leaves the rest of each file as it is.
// Run it in the repository's root, after the CRDs are generated.
package main

import (
	"fmt"
	"io/fs"
	"os"
	"slices"

	"sigs.k8s.io/yaml"
)

const group = "gateway.apiplatform.crossplane.io"

func main() {
	if err := run(); err != nil {
		fmt.Fprintf(os.Stderr, "kindlists: %v\n", err)
		os.Exit(1)
	}
}

func run() error {
	root := os.DirFS(".")
	kinds, plurals, err := readNames(root)
	if err != nil {
		return err
	}
	for _, e := range examples(kinds, plurals) {
		text, err := e.rewrite(root)
		if err != nil {
			return err
		}
		if err := os.WriteFile(e.file, []byte(text), 0o600); err != nil { // The file exists, and keeps its mode.
			return err
		}
	}
	return nil
}

// readNames returns the sorted names and plural names of the managed kinds.
func readNames(root fs.FS) (kinds, plurals []string, _ error) {
	crds, err := readAll(root, "package/crds/"+group+"_*.yaml")
	if err != nil {
		return nil, nil, err
	}
	for _, text := range crds {
		var crd struct {
			Spec struct{ Names struct{ Kind, Plural string } }
		}
		if err := yaml.Unmarshal(text, &crd); err != nil {
			return nil, nil, fmt.Errorf("cannot parse a CRD: %w", err)
		}
		kinds, plurals = append(kinds, crd.Spec.Names.Kind), append(plurals, crd.Spec.Names.Plural)
	}
	slices.Sort(plurals)
	slices.Sort(kinds)
	return kinds, plurals, nil
}

func readAll(root fs.FS, pattern string) (texts [][]byte, _ error) {
	files, _ := fs.Glob(root, pattern) // The patterns are valid.
	if len(files) == 0 {
		return nil, fmt.Errorf("no file matches %s; run make generate in the repository's root", pattern)
	}
	for _, file := range files {
		text, err := fs.ReadFile(root, file)
		if err != nil {
			return nil, err
		}
		texts = append(texts, text)
	}
	return texts, nil
}
