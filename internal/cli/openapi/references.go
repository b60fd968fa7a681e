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
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// The limits on references, which docs/plugin.md states.
const (
	// maxExpansion limits the values that one reference stands for.
	maxExpansion = 10_000_000
	// maxNesting limits the depth of a value, counted through references.
	maxNesting = 10_000
)

// references resolves and measures the $refs of a document, without expanding them.
type references struct {
	doc *input.Document
	// external has the references to URLs and other files.
	external []*yaml.Node

	children map[*yaml.Node]map[string]*yaml.Node
	measured map[*yaml.Node]measure
}

type measure struct {
	values int
	// recursive is true of a value that leads to a cycle. Recursive schemas are common and have no
	// size, so a reference to one counts as one value.
	recursive bool
}

// checkReferences refuses a document whose references multiply beyond the limits.
func checkReferences(doc *input.Document) (*references, error) {
	r := &references{doc: doc, children: map[*yaml.Node]map[string]*yaml.Node{}, measured: map[*yaml.Node]measure{}}
	_, err := r.measure(doc.Root, 0)
	return r, err
}

func (r *references) measure(n *yaml.Node, depth int) (measure, error) {
	if n.Kind == yaml.ScalarNode {
		return measure{values: 1}, nil
	}
	if m, ok := r.measured[n]; ok {
		return m, nil
	}
	if depth > maxNesting {
		return measure{}, r.errorAt(n, "references are nested deeper than the limit of %d levels", maxNesting)
	}
	r.measured[n] = measure{values: 1, recursive: true} // For references to n from below n.
	total := measure{values: 1}
	for _, child := range n.Content {
		m, err := r.measure(child, depth+1)
		if err != nil {
			return m, err
		}
		total = measure{min(total.values+m.values, maxExpansion+1), total.recursive || m.recursive}
	}
	if ref := refOf(n); ref != nil && !isLocal(ref) {
		r.external = append(r.external, ref)
	} else if target := r.resolve(ref); target != nil {
		switch m, err := r.measure(target, depth+1); {
		case err != nil:
			return m, err
		case m.recursive:
			total.recursive = true
		case m.values > maxExpansion:
			return m, r.errorAt(ref, "the $ref expands to more than the limit of %d values", maxExpansion)
		default:
			total.values += m.values
		}
	}
	r.measured[n] = total
	return total, nil
}

// refOf returns the value of a mapping's $ref, or nil.
func refOf(n *yaml.Node) *yaml.Node {
	if ref := input.Field(n, "$ref"); ref != nil && ref.Tag == "!!str" {
		return ref
	}
	return nil
}

func isLocal(ref *yaml.Node) bool { return strings.HasPrefix(ref.Value, "#") }

var unescapeStep = strings.NewReplacer("~1", "/", "~0", "~")

// resolve returns the node that a JSON pointer into the document names, or nil.
func (r *references) resolve(ref *yaml.Node) *yaml.Node {
	if ref == nil || !strings.HasPrefix(ref.Value, "#/") {
		return nil
	}
	pointer, err := url.PathUnescape(ref.Value[2:])
	if err != nil {
		return nil
	}
	n := r.doc.Root
	for step := range strings.SplitSeq(pointer, "/") {
		if n = r.child(n, unescapeStep.Replace(step)); n == nil {
			return nil
		}
	}
	return n
}

// child indexes each node on first use, because a document can have thousands of schemas.
func (r *references) child(n *yaml.Node, name string) *yaml.Node {
	if n.Kind == yaml.SequenceNode {
		if i, err := strconv.Atoi(name); err == nil && i >= 0 && i < len(n.Content) {
			return n.Content[i]
		}
		return nil
	}
	if r.children[n] == nil {
		r.children[n] = map[string]*yaml.Node{}
		for key, value := range input.Fields(n) {
			r.children[n][key.Value] = value
		}
	}
	return r.children[n][name]
}

// follow returns a mapping, and then each mapping that its chain of $refs leads to.
func (r *references) follow(n *yaml.Node) ([]*yaml.Node, *input.Error) {
	chain := []*yaml.Node{n}
	for ref := refOf(n); ref != nil; ref = refOf(n) {
		switch n = r.resolve(ref); {
		case !isLocal(ref):
			return nil, r.errorAt(ref, "the $ref leads to a URL or another file, which is never read; bundle the document into one file")
		case n == nil:
			return nil, r.errorAt(ref, "the $ref %.200q leads to nothing in the document", ref.Value)
		case len(chain) > input.MaxDepth:
			return nil, r.errorAt(ref, "the $ref leads in a circle, or through more than %d references", input.MaxDepth)
		}
		chain = append(chain, n)
	}
	return chain, nil
}

func (r *references) errorAt(n *yaml.Node, format string, args ...any) *input.Error {
	return &input.Error{File: r.doc.File, Line: n.Line, Cause: fmt.Sprintf(format, args...)}
}
