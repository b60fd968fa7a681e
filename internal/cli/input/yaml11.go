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
	"errors"
	"io"
	"strings"

	older "go.yaml.in/yaml/v3"
	"go.yaml.in/yaml/v4"
)

// parseYAML11 reads a document that only YAML 1.1 allows, as with a comment right after a quote. kubectl and the
// gateway accept those, while OpenAPI documents need the escapes of YAML 1.2. It returns nil for any other text.
func parseYAML11(part string) *yaml.Node {
	var document, more older.Node
	decoder := older.NewDecoder(strings.NewReader(part))
	if decoder.Decode(&document) != nil || !errors.Is(decoder.Decode(&more), io.EOF) || len(document.Content) == 0 {
		return nil
	}
	return fromOlder(document.Content[0], map[*older.Node]*yaml.Node{})
}

var olderKinds = map[older.Kind]yaml.Kind{
	older.SequenceNode: yaml.SequenceNode, older.MappingNode: yaml.MappingNode, older.ScalarNode: yaml.ScalarNode, older.AliasNode: yaml.AliasNode,
}

func fromOlder(n *older.Node, anchors map[*older.Node]*yaml.Node) *yaml.Node {
	// Both versions number the styles alike.
	out := &yaml.Node{Kind: olderKinds[n.Kind], Style: yaml.Style(n.Style), Tag: n.Tag, Value: n.Value, Anchor: n.Anchor, Alias: anchors[n.Alias], Line: n.Line, Column: n.Column}
	if n.Anchor != "" {
		anchors[n] = out
	}
	for _, child := range n.Content {
		out.Content = append(out.Content, fromOlder(child, anchors))
	}
	return out
}
