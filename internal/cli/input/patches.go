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
	"regexp"
	"strings"

	"go.yaml.in/yaml/v4"
)

// An aliasMeter measures the YAML that only kustomize parses, such as an inline patch. kustomize
// expands aliases without a limit. Parse would not do here: it refuses text that kustomize accepts,
// and stops measuring at the first fault.
type aliasMeter struct {
	// added is what aliases have added to all checked texts.
	added size
}

// patchFields are the fields in which the built-in transformers take YAML as text.
var patchFields = regexp.MustCompile(`(?i)^(patch|patches|paths|jsonOp)$`)

// check returns an error if the aliases in texts of a file take the sum over the limits.
func (m *aliasMeter) check(file string, texts ...string) error {
	for _, text := range texts {
		if !m.fits(text) {
			return &Error{File: file, Cause: fmt.Sprintf("aliases add more than the limit of %d values or %d MiB to the file or its patches; use fewer aliases", MaxValues, MaxBytes>>20)}
		}
	}
	return nil
}

func (m *aliasMeter) fits(text string) bool {
	if !strings.Contains(text, "&") || !strings.Contains(text, "*") {
		return true
	}
	if countValues(text) > MaxValues {
		return false
	}
	for decoder := yaml.NewDecoder(strings.NewReader(text)); ; {
		var document yaml.Node
		if decoder.Decode(&document) != nil {
			// The text has ended, is a generator's value, or has a fault that kustomize reports.
			return true
		}
		if !m.add(&document, 0) {
			return false
		}
	}
}

// add counts the values that are reached through aliases. It stops at the limit, which bounds its
// time. aliases is the number of aliases that led to the node, and ends an alias that contains itself.
func (m *aliasMeter) add(n *yaml.Node, aliases int) bool {
	if n.Kind == yaml.AliasNode {
		return aliases < MaxDepth && m.add(n.Alias, aliases+1)
	}
	if aliases > 0 {
		m.added.values++
		m.added.bytes += len(n.Value)
	}
	for _, child := range n.Content {
		if !m.add(child, aliases) {
			return false
		}
	}
	return m.added.values <= MaxValues && m.added.bytes <= MaxBytes
}
