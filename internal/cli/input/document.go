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
	"iter"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"
)

// An Error is a problem at a place in a file.
type Error struct {
	File string
	// Line is 0 for a problem of the whole file.
	Line  int
	Cause string
}

func (e *Error) Error() string {
	if e.Line == 0 {
		return e.File + ": " + e.Cause
	}
	return fmt.Sprintf("%s:%d: %s", e.File, e.Line, e.Cause)
}

// A Document is one object in a file.
type Document struct {
	File string
	// Root is a mapping without aliases, merge keys and duplicate keys. Documents may share nodes, so
	// callers do not change them.
	Root *yaml.Node
	// Written is the object as the file has it, with its aliases.
	Written *yaml.Node
	// Found is true if the user named a folder or a kustomization, and not the file itself.
	Found bool
	// Source is the text of the YAML document that has the object. It is empty for JSON.
	Source string

	// byKubectl returns the objects of Source as kubectl reads them, of which this one has the index.
	byKubectl func() ([]*yaml.Node, *Error)
	index     int
}

// Place returns the file and the object's first line. An object that kustomize built has no line.
func (d *Document) Place() string {
	if d.Root.Line == 0 {
		return d.File
	}
	return fmt.Sprintf("%s:%d", d.File, d.Root.Line)
}

// Object returns a new copy of the object as kubectl would send it, for use as
// unstructured.Unstructured.Object.
func (d *Document) Object() map[string]any {
	object, _ := Value(d.Root, YAML11).(map[string]any)
	return object
}

// Text returns the text of the scalar that the keys lead to, or "".
func (d *Document) Text(keys ...string) string {
	if n := Field(d.Root, keys...); !IsNull(n) {
		return n.Value
	}
	return ""
}

// Line returns the line of a field such as spec.operations[2].path. For a missing field it returns
// the line of the nearest parent, and for "" the object's first line.
func (d *Document) Line(path string) int {
	n, line := d.Root, d.Root.Line
	path = strings.NewReplacer("[", ".", "]", "").Replace(path) + "."
	for n != nil && path != "" {
		parent, step := n, ""
		n = nil
		if parent.Kind == yaml.SequenceNode {
			step, _, _ = strings.Cut(path, ".")
			if i, err := strconv.Atoi(step); err == nil && i >= 0 && i < len(parent.Content) {
				n, line = parent.Content[i], parent.Content[i].Line
			}
		}
		// The longest key wins, because the keys of labels contain dots.
		for key, value := range Fields(parent) {
			if len(key.Value) > len(step) && strings.HasPrefix(path, key.Value+".") {
				n, line, step = value, key.Line, key.Value
			}
		}
		path = strings.TrimPrefix(path, step+".")
	}
	return line
}

// Errorf returns an error at the line of a field.
func (d *Document) Errorf(path, format string, args ...any) *Error {
	return &Error{File: d.File, Line: d.Line(path), Cause: fmt.Sprintf(format, args...)}
}

// Fields yields the keys and values of a mapping, and nothing for other nodes or nil.
func Fields(n *yaml.Node) iter.Seq2[*yaml.Node, *yaml.Node] {
	return func(yield func(key, value *yaml.Node) bool) {
		if n == nil || n.Kind != yaml.MappingNode {
			return
		}
		for i := 0; i+1 < len(n.Content); i += 2 {
			if !yield(n.Content[i], n.Content[i+1]) {
				return
			}
		}
	}
}

// Field returns the node that the keys lead to, or nil.
func Field(n *yaml.Node, keys ...string) *yaml.Node {
	if len(keys) == 0 {
		return n
	}
	for key, value := range Fields(n) {
		if key.Value == keys[0] {
			return Field(value, keys[1:]...)
		}
	}
	return nil
}

// IsNull is true of a missing node and of null.
func IsNull(n *yaml.Node) bool { return n == nil || n.Tag == "!!null" }

// A Version of YAML decides whether yes, no, on and off are booleans.
type Version int

const (
	// YAML11 is how kubectl reads files: these words are booleans.
	YAML11 Version = iota
	// YAML12 is how the gateway and OpenAPI tools read files: these words are text.
	YAML12
)

// Value returns a node below Document.Root as a JSON value with int64 and float64 numbers.
func Value(n *yaml.Node, version Version) any {
	switch n.Kind {
	case yaml.MappingNode:
		object := make(map[string]any, len(n.Content)/2)
		for key, value := range Fields(n) {
			object[key.Value] = Value(value, version)
		}
		return object
	case yaml.SequenceNode:
		list := make([]any, len(n.Content))
		for i, item := range n.Content {
			list[i] = Value(item, version)
		}
		return list
	default:
		return scalar(n, version)
	}
}

func scalar(n *yaml.Node, version Version) any {
	switch n.Tag {
	case "!!null":
		return nil
	case "!!int", "!!float":
		var whole int64
		if n.Tag == "!!int" && n.Decode(&whole) == nil {
			return whole
		}
		var number float64
		if n.Decode(&number) != nil {
			return n.Value
		}
		// kubectl sends 2.0 as 2, which an integer field accepts.
		if whole = int64(number); float64(whole) == number && number < 1<<53 {
			return whole
		}
		return number
	case "!!bool", "!!str":
		var truth bool
		// The library decodes YAML 1.1's words when it is asked for a boolean.
		if (n.Tag == "!!bool" || version == YAML11 && n.Style == 0 && len(n.Value) <= 3) && n.Decode(&truth) == nil {
			return truth
		}
	}
	return n.Value
}
