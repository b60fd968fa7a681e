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
	"regexp"
	"slices"
	"strconv"

	"go.yaml.in/yaml/v4"
	kubeyaml "sigs.k8s.io/yaml"
)

// A KubectlReader reads each text once with kubectl's library, since two versions of a repository have mostly the
// same documents. The zero value is ready for use.
type KubectlReader struct {
	objects map[string][]*yaml.Node
}

// Read returns a manifest with the values that kubectl's library reads, and the lines of the file. That library
// follows YAML 1.1, and so refuses some texts that other tools accept.
func (k *KubectlReader) Read(d *Document) (*Document, error) {
	if d.byKubectl == nil {
		return d, nil
	}
	all, known := k.objects[d.Source]
	if !known {
		var err *Error
		if all, err = d.byKubectl(); err != nil {
			return nil, &Error{File: d.File, Line: err.Line, Cause: err.Cause}
		}
		if k.objects == nil {
			k.objects = map[string][]*yaml.Node{}
		}
		k.objects[d.Source] = all
	}
	if d.index >= len(all) {
		return nil, d.Errorf("", "kubectl cannot read this item of the list; put it into a document of its own")
	}
	read := *d
	if read.Root = all[d.index]; known {
		read.Root = copyOf(read.Root) // The earlier document keeps its lines.
	}
	copyLines(read.Root, d.Root, d.Root.Line)
	return &read, nil
}

// copyOf copies a tree without aliases.
func copyOf(n *yaml.Node) *yaml.Node {
	content := slices.Clone(n.Content)
	for i, child := range content {
		content[i] = copyOf(child)
	}
	return withContent(n, content)
}

// syntaxError matches the errors of kubectl's library that quote no value.
var syntaxError = regexp.MustCompile(`^yaml: (?:line (\d+): )?((?:found|did not find|could not find|mapping|block) .*)`)

func itemsByKubectl(part string, line int) ([]*yaml.Node, *Error) {
	text, err := kubeyaml.YAMLToJSON([]byte(part))
	if err != nil {
		cause, offset := "it is no valid YAML 1.1", 0
		if m := syntaxError.FindStringSubmatch(err.Error()); m != nil {
			offset, _ = strconv.Atoi(m[1]) // The first line has no number.
			cause = m[2]
		}
		return nil, &Error{Line: line + max(offset-1, 0), Cause: "kubectl cannot read the YAML in or near this line: " + cause +
			`; remove tabs, write / in place of \/, and put a value with ? in quotes`}
	}
	root, _, failure := parseJSON(string(text), line)
	if failure != nil {
		return nil, failure
	}
	return items(root), nil
}

// copyLines gives each node the line of the same node in another tree, or else that of its nearest parent.
func copyLines(to, from *yaml.Node, line int) {
	if from != nil {
		line = from.Line
	}
	to.Line = line
	if to.Kind != yaml.MappingNode {
		for i, item := range to.Content {
			var written *yaml.Node
			if from != nil && i < len(from.Content) {
				written = from.Content[i]
			}
			copyLines(item, written, line)
		}
		return
	}
	keys := map[string][2]*yaml.Node{}
	for key, value := range Fields(from) {
		keys[key.Value] = [2]*yaml.Node{key, value}
	}
	for key, value := range Fields(to) {
		copyLines(key, keys[key.Value][0], line)
		copyLines(value, keys[key.Value][1], line)
	}
}
