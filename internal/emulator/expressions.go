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

package emulator

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
)

var (
	secretTemplate = regexp.MustCompile(`\{\{-?\s*secret\s+\\"([^"\\]*)\\"`)
	anyTemplate    = regexp.MustCompile(`\{\{-?\s*([A-Za-z_][A-Za-z0-9_]*)`)
	envTemplate    = regexp.MustCompile(`\{\{-?\s*env\s+\\"([^"\\]*)\\"\s*-?\}\}`)
)

// templateFunctions are the functions that gateways know in template expressions.
var templateFunctions = []string{"env", "secret", "default", "lower", "upper", "trim", "replace", "required", "redact"}

// rendered returns a spec with its template expressions rendered, as far as the emulator
// knows them. The emulator has no secrets, so asking for a secret fails.
func rendered[Spec any](spec Spec, env map[string]string) (Spec, error) {
	var out Spec
	b, err := json.Marshal(spec)
	if err != nil {
		return out, err
	}
	if m := secretTemplate.FindSubmatch(b); m != nil {
		return out, fmt.Errorf("failed to resolve secret %q: configuration not found: id=%s", m[1], m[1])
	}
	for _, m := range anyTemplate.FindAllSubmatch(b, -1) {
		if !slices.Contains(templateFunctions, string(m[1])) {
			return out, fmt.Errorf("function %q not defined", m[1])
		}
	}
	b = envTemplate.ReplaceAllFunc(b, func(m []byte) []byte {
		quoted, err := json.Marshal(env[string(envTemplate.FindSubmatch(m)[1])])
		if err != nil {
			return nil
		}
		return quoted[1 : len(quoted)-1]
	})
	if err := json.Unmarshal(b, &out); err != nil {
		return out, fmt.Errorf("failed to render configuration: %w", err)
	}
	return out, nil
}
