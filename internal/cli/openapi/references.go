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
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// A value is a node with its file, on which the meaning of its $refs depends. A missing value has
// no node.
type value struct {
	node *yaml.Node
	file *file
}

func (v value) with(n *yaml.Node) value { return value{n, v.file} }

func (v value) is(kind yaml.Kind) bool { return !input.IsNull(v.node) && v.node.Kind == kind }

func (v value) errorf(format string, args ...any) *input.Error {
	err := &input.Error{File: v.file.name, Cause: fmt.Sprintf(format, args...)}
	if v.node != nil {
		err.Line = v.node.Line
	}
	return err
}

// references resolves the $refs of a document, without expanding them.
type references struct {
	files *files
	// self is the URI by which an OpenAPI 3.2 document may refer to itself.
	self     string
	children map[*yaml.Node]map[string]*yaml.Node
	targets  map[*yaml.Node]target
	// resolving counts the $refs that are being resolved, each for the pointer of the one before.
	resolving int
	// exceeded is the error of the first file that exceeds a limit.
	exceeded *input.Error
}

type target struct {
	value value
	err   *input.Error
}

func newReferences(f *files) *references {
	return &references{
		files: f, self: textAt(f.main.root, "$self"),
		children: map[*yaml.Node]map[string]*yaml.Node{}, targets: map[*yaml.Node]target{},
	}
}

// refOf returns the text of a mapping's $ref, if it has one.
func (r *references) refOf(v value) (value, bool) {
	ref := v.with(r.child(v.node, "$ref"))
	return ref, ref.node != nil && ref.node.Tag == "!!str"
}

// follow returns a value, and then each value that its chain of $refs leads to.
func (r *references) follow(v value) ([]value, *input.Error) {
	chain := []value{v}
	for ref, ok := r.refOf(v); ok; ref, ok = r.refOf(v) {
		if len(chain) > input.MaxDepth {
			return chain[:1], circleAt(ref)
		}
		var err *input.Error
		if v, err = r.resolve(ref); err != nil {
			return chain, err
		}
		chain = append(chain, v)
	}
	return chain, nil
}

func circleAt(ref value) *input.Error {
	return ref.errorf("the $ref leads in a circle, or through more than %d references", input.MaxDepth)
}

// resolve returns the value that a $ref names.
func (r *references) resolve(ref value) (value, *input.Error) {
	t, known := r.targets[ref.node]
	if !known {
		if r.resolving > input.MaxDepth {
			return value{}, circleAt(ref)
		}
		r.resolving++
		t.value, t.err = r.find(ref)
		r.resolving--
		r.targets[ref.node] = t
	}
	return t.value, t.err
}

var unescapeStep = strings.NewReplacer("~1", "/", "~0", "~")

func (r *references) find(ref value) (value, *input.Error) {
	location, pointer, _ := strings.Cut(ref.node.Value, "#")
	in, failure := r.fileAt(ref, location)
	if failure != nil {
		return value{}, failure
	}
	if decoded, err := url.PathUnescape(pointer); err == nil {
		pointer = decoded
	}
	v := value{in.root, in}
	if pointer == "" || pointer == "/" && r.child(v.node, "") == nil {
		return v, nil
	}
	for step := range strings.SplitSeq(strings.TrimPrefix(pointer, "/"), "/") {
		step = unescapeStep.Replace(step)
		chain := []value{v}
		// A pointer may lead through a $ref, as when all components are in another file.
		if r.child(v.node, step) == nil {
			if chain, failure = r.follow(v); failure != nil {
				return value{}, failure
			}
		}
		if v = r.firstChild(chain, step); v.node == nil {
			return value{}, ref.errorf("the $ref %.200q leads to nothing in the document", ref.node.Value)
		}
	}
	return v, nil
}

func (r *references) fileAt(ref value, location string) (*file, *input.Error) {
	switch location {
	case "":
		return ref.file, nil
	case r.self:
		return r.files.main, nil
	}
	in, err := r.files.open(ref.file, location)
	if failure, ok := errors.AsType[*input.Error](err); ok && failure.IsLimit() && r.exceeded == nil {
		r.exceeded = failure
	}
	switch {
	case errors.Is(err, errURL):
		return nil, ref.errorf("the $ref is not followed: %s", err)
	case err != nil:
		return nil, ref.errorf("the $ref %.200q is not followed: %s", location, err)
	}
	return in, nil
}

// firstChild returns a child of the first value that has it, so a field beside a $ref wins.
func (r *references) firstChild(chain []value, name string) value {
	for _, v := range chain {
		if n := r.child(v.node, name); n != nil {
			return v.with(n)
		}
	}
	return chain[0].with(nil)
}

// child indexes a large mapping on first use, because a document can have thousands of schemas.
func (r *references) child(n *yaml.Node, name string) *yaml.Node {
	const small = 32
	switch {
	case n == nil:
		return nil
	case n.Kind == yaml.SequenceNode:
		if i, err := strconv.Atoi(name); err == nil && i >= 0 && i < len(n.Content) {
			return n.Content[i]
		}
		return nil
	case len(n.Content) <= small:
		return input.Field(n, name)
	case r.children[n] == nil:
		r.children[n] = map[string]*yaml.Node{}
		for key, child := range input.Fields(n) {
			r.children[n][key.Value] = child
		}
	}
	return r.children[n][name]
}
