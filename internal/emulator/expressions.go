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
	plainSecret    = regexp.MustCompile(`\{\{-?\s*secret\s+\\"([^"\\]*)\\"\s*-?\}\}`)
	envTemplate    = regexp.MustCompile(`\{\{-?\s*env\s+\\"([^"\\]*)\\"\s*-?\}\}`)
)

// templateFunctions are the functions that gateways know in template expressions.
var templateFunctions = []string{"env", "secret", "default", "lower", "upper", "trim", "replace", "required", "redact"}

// rendered returns a spec with its template expressions rendered, as far as the emulator
// knows them: env and secret, without a pipeline. Every secret that is named must exist.
func rendered[Spec any](s *store, spec Spec) (Spec, error) {
	var out Spec
	b, err := json.Marshal(spec)
	if err != nil {
		return out, err
	}
	for _, m := range secretTemplate.FindAllSubmatch(b, -1) {
		if s.secrets[string(m[1])] == nil {
			return out, fmt.Errorf("failed to resolve secret %q: configuration not found: id=%s", m[1], m[1])
		}
	}
	for _, m := range anyTemplate.FindAllSubmatch(b, -1) {
		if !slices.Contains(templateFunctions, string(m[1])) {
			return out, fmt.Errorf("function %q not defined", m[1])
		}
	}
	b = substitute(b, envTemplate, func(name string) string { return s.env[name] })
	b = substitute(b, plainSecret, func(handle string) string { return value(s.secrets[handle]).spec.Value })
	if err := json.Unmarshal(b, &out); err != nil {
		return out, fmt.Errorf("failed to render configuration: %w", err)
	}
	return out, nil
}

// substitute replaces each call of a function in JSON with the value for its argument.
func substitute(doc []byte, call *regexp.Regexp, valueOf func(argument string) string) []byte {
	return call.ReplaceAllFunc(doc, func(m []byte) []byte {
		quoted, err := json.Marshal(valueOf(string(call.FindSubmatch(m)[1])))
		if err != nil {
			return nil
		}
		return quoted[1 : len(quoted)-1]
	})
}
