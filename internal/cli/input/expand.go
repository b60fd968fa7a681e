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
	"math"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

var tooDeep = fmt.Sprintf("the document is nested deeper than the limit of %d levels", MaxDepth)

// size measures a node with its aliases expanded.
type size struct{ values, bytes, depth int }

type expansion struct {
	node *yaml.Node
	size size
}

// An expander replaces aliases and merge keys, and checks what the YAML parser leaves unchecked.
// It expands each anchor once and shares the result, so it measures an alias bomb without building it.
type expander struct {
	// allowance is how much aliases may still add to the file.
	allowance *size
	// added is how much aliases have added to the current object.
	added size
	// anchors has nil for an anchor that is being expanded.
	anchors map[*yaml.Node]*expansion
}

func (e *expander) document(file string, written *yaml.Node) (*Document, error) {
	e.added = size{}
	x, err := e.expand(written, 0)
	if err != nil {
		err.File = file
		return nil, err
	}
	if x.node.Kind != yaml.MappingNode {
		return nil, &Error{File: file, Line: written.Line, Cause: "expected an object with fields, such as kind: RestApi"}
	}
	e.allowance.values -= e.added.values
	e.allowance.bytes -= e.added.bytes
	return &Document{File: file, Root: x.node, Written: written}, nil
}

func (e *expander) expand(n *yaml.Node, depth int) (expansion, *Error) {
	if depth > MaxDepth {
		return expansion{}, &Error{Line: n.Line, Cause: tooDeep}
	}
	if n.Kind == yaml.AliasNode {
		return e.alias(n, depth)
	}
	if n.Anchor == "" {
		return e.content(n, depth)
	}
	if x := e.anchors[n]; x != nil {
		return *x, nil
	}
	if e.anchors == nil {
		e.anchors = map[*yaml.Node]*expansion{}
	}
	e.anchors[n] = nil
	x, err := e.content(n, depth)
	if err != nil {
		delete(e.anchors, n)
		return x, err
	}
	e.anchors[n] = &x
	return x, nil
}

func (e *expander) alias(n *yaml.Node, depth int) (expansion, *Error) {
	if x, started := e.anchors[n.Alias]; started && x == nil {
		return expansion{}, &Error{Line: n.Line, Cause: "an alias refers to a value that contains the alias"}
	}
	x, err := e.expand(n.Alias, depth)
	if err != nil {
		return x, err
	}
	e.added.values += x.size.values
	e.added.bytes += x.size.bytes
	switch {
	case depth+x.size.depth > MaxDepth:
		return x, &Error{Line: n.Line, Cause: tooDeep}
	case e.added.values > e.allowance.values || e.added.bytes > e.allowance.bytes:
		return x, &Error{Line: n.Line, Cause: fmt.Sprintf("aliases add more than the limit of %d values or %d MiB to the file; use fewer aliases", MaxValues, MaxBytes>>20)}
	}
	return x, nil
}

// content copies a node only if something below it changes.
func (e *expander) content(n *yaml.Node, depth int) (expansion, *Error) {
	x := expansion{node: n, size: size{values: 1, bytes: len(n.Value)}}
	if cause := checkTag(n); cause != "" {
		return x, &Error{Line: n.Line, Cause: cause}
	}
	for i, child := range n.Content {
		c, err := e.expand(child, depth+1)
		if err != nil {
			return x, err
		}
		x.size = size{x.size.values + c.size.values, x.size.bytes + c.size.bytes, max(x.size.depth, c.size.depth+1)}
		if c.node != child {
			if x.node == n {
				x.node = withContent(n, slices.Clone(n.Content))
			}
			x.node.Content[i] = c.node
		}
	}
	var err *Error
	if n.Kind == yaml.MappingNode {
		x.node, err = merge(x.node)
	}
	return x, err
}

// checkTag returns why a value has no counterpart in JSON, or "".
func checkTag(n *yaml.Node) string {
	var number float64
	switch {
	case n.Style&yaml.TaggedStyle != 0 && !slices.Contains([]string{"!!str", "!!map", "!!seq", "!!timestamp", "!!merge", "!!null", "!!int", "!!float", "!!bool"}, n.Tag):
		return "the YAML tag is not supported; put a value that starts with ! in quotes"
	case n.Tag == "!!float" && (n.Decode(&number) != nil || math.IsInf(number, 0) || math.IsNaN(number)):
		return "the number is not finite; put it in quotes if it is text"
	default:
		return ""
	}
}

// merge checks a mapping's keys, and replaces its << keys with the fields that it lacks.
func merge(n *yaml.Node) (*yaml.Node, *Error) {
	lines := make(map[string]int, len(n.Content)/2)
	var sources []*yaml.Node
	merges := false
	for key, value := range Fields(n) {
		switch first, twice := lines[key.Value]; {
		case key.Kind != yaml.ScalarNode:
			return nil, &Error{Line: key.Line, Cause: "a key must be text; put a value that starts with {{ in quotes, or render the template first"}
		case key.Tag == "!!merge" && value.Kind == yaml.SequenceNode:
			sources, merges = append(sources, value.Content...), true
		case key.Tag == "!!merge":
			sources, merges = append(sources, value), true
		case twice:
			return nil, &Error{Line: key.Line, Cause: fmt.Sprintf("the key %.60q is already in line %d; remove one, or put --- between two objects", key.Value, first)}
		case strings.HasPrefix(key.Value, "\u00a0"):
			return nil, &Error{Line: key.Line, Cause: "the line is indented with no-break spaces; replace them with spaces"}
		default:
			lines[key.Value] = key.Line
		}
	}
	if !merges {
		return n, nil
	}
	merged := withContent(n, nil)
	for key, value := range Fields(n) {
		if key.Tag != "!!merge" {
			merged.Content = append(merged.Content, key, value)
		}
	}
	for _, source := range sources {
		if source.Kind != yaml.MappingNode {
			return nil, &Error{Line: n.Line, Cause: "<< can only merge objects"}
		}
		for key, value := range Fields(source) {
			if _, has := lines[key.Value]; !has {
				lines[key.Value] = key.Line
				merged.Content = append(merged.Content, key, value)
			}
		}
	}
	return merged, nil
}

func withContent(n *yaml.Node, content []*yaml.Node) *yaml.Node {
	changed := *n
	changed.Content, changed.Anchor = content, ""
	return &changed
}
