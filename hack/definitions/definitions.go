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

// Package definitions reads the generated CRDs and XRDs, for the generators that build on them.
package definitions

import (
	"fmt"
	"io/fs"

	"sigs.k8s.io/yaml"
)

// Read decodes each CRD and XRD of the repository into a T, which has the fields that the caller needs.
func Read[T any](repository fs.FS) (definitions []T, _ error) {
	for _, pattern := range []string{"package/crds/*.yaml", "package/configuration/*/definition.yaml"} {
		files, _ := fs.Glob(repository, pattern) // The patterns are valid.
		if len(files) == 0 {
			return nil, fmt.Errorf("no file matches %s; run make generate in the repository's root", pattern)
		}
		for _, file := range files {
			content, err := fs.ReadFile(repository, file)
			if err != nil {
				return nil, fmt.Errorf("cannot read a definition: %w", err)
			}
			var d T
			if err := yaml.Unmarshal(content, &d); err != nil {
				return nil, fmt.Errorf("cannot parse %s: %w", file, err)
			}
			definitions = append(definitions, d)
		}
	}
	return definitions, nil
}
