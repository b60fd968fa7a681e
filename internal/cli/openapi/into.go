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
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
)

const operationsPath = "spec.forProvider.operations"

var operationsKeys = strings.Split(operationsPath, ".")

// An edit is a manifest with new operations.
type edit struct {
	text        string
	api         *v1alpha1.RestApi
	kept, added int
	dropped     []*input.Error
}

// replaceOperations keeps the operations that the document still has and their preflights, in their order, and
// appends the new ones. It edits lines, because encoding the file again would change its layout.
func replaceOperations(ctx context.Context, file, text, name string, desired []operation) (*edit, error) {
	doc, err := findAPI(file, text, name)
	if err != nil {
		return nil, err
	}
	var items []*yaml.Node
	if list := input.Field(doc.Root, operationsKeys...); list != nil && list.Kind == yaml.SequenceNode {
		items = list.Content
	}
	missing := map[operation]bool{}
	// A wildcard in the manifest serves the document's operation with a greedy parameter.
	servedBy := map[operation]operation{}
	var paths []string
	for _, op := range desired {
		paths = append(paths, op.route().path)
		missing[op.route()] = true
		if wildcard, ok := op.wildcard(); ok {
			servedBy[wildcard] = op
		}
	}
	apiHasCORS := slices.Contains(policyNames(input.Field(doc.Root, operationsKeys[:2]...)), policyCORS)
	e, keep := &edit{}, make([]bool, len(items))
	var expected []any
	for i, item := range items {
		op := operation{cmp.Or(textAt(item, "match", "method"), textAt(item, "method")), cmp.Or(textAt(item, "match", "path", "value"), textAt(item, "path"))}
		if served, ok := servedBy[op]; ok {
			missing[op], missing[served.route()] = false, false
		}
		_, isDeclared := missing[op.route()]
		// Documents rarely list OPTIONS, but the policy cors answers a browser's preflight only on such a route.
		isPreflight := op.method == http.MethodOptions && (apiHasCORS || slices.Contains(policyNames(item), policyCORS))
		if keep[i] = isDeclared || isPreflight && servesAny(op.route().path, paths); !keep[i] {
			e.dropped = append(e.dropped, &input.Error{File: file, Line: item.Line, Cause: describeDropped(op, item)})
			continue
		}
		if isDeclared {
			missing[op.route()] = false
		}
		expected = append(expected, input.Value(item, input.YAML11))
	}
	added := slices.DeleteFunc(slices.Clone(desired), func(op operation) bool { return !missing[op.route()] })
	e.kept, e.added, e.text = len(expected), len(added), text
	for _, op := range added {
		expected = append(expected, map[string]any{"method": op.method, "path": op.path})
	}
	if len(added)+len(e.dropped) > 0 {
		e.text = splice(text, doc, keep, added)
	}

	// Reading the result again proves that the edit changed the operations and nothing else.
	want := doc.Object()
	edited, err := findAPI(file, e.text, name)
	if err != nil || unstructured.SetNestedSlice(want, expected, operationsKeys...) != nil || !reflect.DeepEqual(want, edited.Object()) {
		return nil, doc.Errorf(operationsPath, "the operations cannot be edited in this layout; write the manifest as indented YAML, not as JSON, and define no anchor in an operation that is dropped")
	}
	if problems := schema.Admit(ctx, want); len(problems) > 0 {
		return nil, doc.Errorf(problems[0].Field, "the file is unchanged, because the result would be refused: %s", problems[0])
	}
	raw, err := json.Marshal(want)
	if err != nil {
		return nil, err
	}
	return e, json.Unmarshal(raw, &e.api)
}

// findAPI returns the RestApi with a name, or the only RestApi.
func findAPI(file, text, name string) (*input.Document, error) {
	var found *input.Document
	for doc, err := range input.Parse(file, text) {
		switch {
		case err != nil:
			return nil, err
		case doc.Text("kind") != v1alpha1.RestApiKind || !strings.HasPrefix(doc.Text("apiVersion"), v1alpha1.Group+"/"):
		case name != "" && doc.Text("metadata", "name") != name:
		case found != nil:
			return nil, doc.Errorf("", "this is a second RestApi; choose one with --name, or move one to another file")
		default:
			found = doc
		}
	}
	if found == nil {
		return nil, &input.Error{File: file, Cause: "it has no matching RestApi of " + v1alpha1.Group + "; check --name, or leave out --into to make a new manifest"}
	}
	return found, nil
}

func textAt(n *yaml.Node, keys ...string) string {
	if n = input.Field(n, keys...); n != nil {
		return n.Value
	}
	return ""
}

// servesAny reports whether a route's path is one of the paths, or a wildcard for one.
func servesAny(route string, paths []string) bool {
	base, isWildcard := strings.CutSuffix(route, "/*")
	return slices.ContainsFunc(paths, func(path string) bool { return path == base || isWildcard && strings.HasPrefix(path, base+"/") })
}

func policyNames(parent *yaml.Node) (names []string) {
	if policies := input.Field(parent, "policies"); policies != nil {
		for _, policy := range policies.Content {
			names = append(names, textAt(policy, "name"))
		}
	}
	return names
}

func describeDropped(op operation, item *yaml.Node) string {
	text := fmt.Sprintf("%s is dropped, because the document does not have it", op)
	if names := policyNames(item); len(names) > 0 {
		text += "; its policies are dropped too: " + strings.Join(names, ", ")
	}
	return text
}

// splice returns the text with only the kept and the added operations. In a layout that it does not
// know, the result is wrong, which the caller detects.
func splice(text string, doc *input.Document, keep []bool, added []operation) string {
	lines := slices.Collect(strings.Lines(strings.TrimSuffix(text, "\n") + "\n"))
	parent := input.Field(doc.Written, operationsKeys[:2]...)
	if parent == nil || parent.Kind != yaml.MappingNode || parent.Style&yaml.FlowStyle != 0 || parent.Content[len(parent.Content)-2].Line > len(lines) {
		return text
	}
	key, list := parent.Content[len(parent.Content)-2], (*yaml.Node)(nil)
	for k, value := range input.Fields(parent) {
		if k.Value == "operations" {
			key, list = k, value
		}
	}
	start, indent := key.Line, key.Column-1
	end := endOfField(lines, start, indent)
	var body []string
	switch header := strings.Repeat(" ", indent) + "operations:"; {
	case list == nil:
		start, body = end, []string{header + "\n"}
	case list.Kind == yaml.SequenceNode && list.Style&yaml.FlowStyle == 0:
		body, indent = keptItems(lines[start:end], keep)
	default:
		// A list in brackets, or an alias, is written again with one operation on each line.
		start--
		body = []string{strings.TrimRight(header+" "+cmp.Or(key.LineComment, list.LineComment), " ") + "\n"}
		for i, item := range input.Field(doc.Root, operationsKeys...).Content {
			if raw, err := json.Marshal(input.Value(item, input.YAML11)); err == nil && i < len(keep) && keep[i] {
				body = append(body, fmt.Sprintf("%*s- %s\n", indent, "", raw))
			}
		}
	}
	for _, op := range added {
		body = append(body, fmt.Sprintf("%*s- method: %s\n%*s  path: %s\n", indent, "", op.method, indent, "", quote(op.path)))
	}
	return strings.Join(slices.Concat(lines[:start], body, lines[end:]), "")
}

// plainPath matches the paths that need no quotes.
var plainPath = regexp.MustCompile(`^[-/_.{}*a-zA-Z0-9]+$`)

func quote(path string) string {
	if plainPath.MatchString(path) {
		return path
	}
	return strconv.Quote(path)
}

// classify returns a line's indentation, and its text without white space at the ends.
func classify(line string) (indent int, content string) {
	return len(line) - len(strings.TrimLeft(line, " ")), strings.TrimSpace(line)
}

func startsItem(content string) bool { return content == "-" || strings.HasPrefix(content, "- ") }

// endOfField returns the index after the last line of a field whose key is indented by keyIndent.
// Start is the index after the key's line.
func endOfField(lines []string, start, keyIndent int) int {
	end := start
	for i := start; i < len(lines); i++ {
		switch indent, content := classify(lines[i]); {
		case content == "", strings.HasPrefix(content, "#") && indent <= keyIndent:
		case indent > keyIndent, indent == keyIndent && (startsItem(content) || strings.HasPrefix(content, "]")):
			end = i + 1
		default:
			return end
		}
	}
	return end
}

// keptItems returns the lines of a block list without the dropped items, and the indentation of its
// dashes. A dropped item takes the comment directly above it along.
func keptItems(lines []string, keep []bool) (kept []string, dashIndent int) {
	dashIndent, item := -1, -1
	var between []string // Blank lines and comments, whose item is not yet known.
	for _, line := range lines {
		indent, content := classify(line)
		if content == "" || strings.HasPrefix(content, "#") && (dashIndent < 0 || indent <= dashIndent) {
			between = append(between, line)
			continue
		}
		if dashIndent < 0 {
			dashIndent = indent
		}
		starts := indent == dashIndent && startsItem(content)
		if starts {
			item++
		}
		if item < 0 || item >= len(keep) || keep[item] {
			kept = append(append(kept, between...), line)
		} else if starts {
			for len(between) > 0 && strings.TrimSpace(between[len(between)-1]) != "" {
				between = between[:len(between)-1]
			}
			kept = append(kept, between...)
		}
		between = nil
	}
	return append(kept, between...), dashIndent
}
