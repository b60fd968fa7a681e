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

package openapi

import (
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// The limits on references, which docs/plugin.md states.
const (
	// maxExpansion limits the values that one reference stands for.
	maxExpansion = 10_000_000
	// maxNesting limits the depth of a value, counted through references.
	maxNesting = 10_000
)

// size measures a value with its references expanded.
type size struct {
	values, depth int
	// recursive is true of a value that leads to a cycle. Recursive schemas are common and have no
	// size, so a reference to one counts as one value.
	recursive bool
}

type measurer struct {
	refs     *references
	measured map[*yaml.Node]size
	// unread has the errors of the references to other files and to URLs.
	unread []*input.Error
}

// checkLimits reads all files of a document, and refuses a document that exceeds a limit. It visits
// each value once. The first result says which references to files and URLs cannot be followed.
func checkLimits(refs *references, root value) ([]*input.Error, error) {
	m := measurer{refs: refs, measured: map[*yaml.Node]size{}}
	_, err := m.measure(root, 0)
	return m.unread, err
}

func (m *measurer) measure(v value, depth int) (size, error) {
	if v.node.Kind == yaml.ScalarNode {
		return size{values: 1}, nil
	}
	total, known := m.measured[v.node]
	if depth+total.depth > maxNesting {
		return total, v.errorf("references are nested deeper than the limit of %d levels", maxNesting)
	}
	if known {
		return total, nil
	}
	m.measured[v.node] = size{values: 1, recursive: true} // For references to v from below v.
	total, err := m.measureTarget(v, depth)
	if err != nil {
		return total, err
	}
	for _, child := range v.node.Content {
		s, err := m.measure(v.with(child), depth+1)
		if err != nil {
			return s, err
		}
		total = size{min(total.values+s.values, maxExpansion+1), max(total.depth, s.depth+1), total.recursive || s.recursive}
	}
	m.measured[v.node] = total
	return total, nil
}

// measureTarget measures a value without its children, but with the target of its $ref.
func (m *measurer) measureTarget(v value, depth int) (size, error) {
	ref, ok := m.refs.refOf(v)
	if !ok {
		return size{values: 1}, nil
	}
	to, failure := m.refs.resolve(ref)
	if m.refs.exceeded != nil {
		return size{}, m.refs.exceeded
	}
	if failure == nil {
		return m.measureReference(ref, to, depth)
	}
	if !strings.HasPrefix(ref.node.Value, "#") && !isAttachment(ref.node.Value) {
		m.unread = append(m.unread, failure)
	}
	return size{values: 1}, nil
}

func (m *measurer) measureReference(ref, to value, depth int) (size, error) {
	switch s, err := m.measure(to, depth+1); {
	case err != nil:
		return s, err
	case s.recursive:
		return size{1, s.depth + 1, true}, nil
	case s.values > maxExpansion:
		return s, ref.errorf("the $ref expands to more than the limit of %d values", maxExpansion)
	default:
		return size{s.values + 1, s.depth + 1, false}, nil
	}
}
