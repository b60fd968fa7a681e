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

// Package manifest writes Kubernetes objects as a person would: fields in the order of their type,
// no status, and every string such that it is read back as the same string.
package manifest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"go.yaml.in/yaml/v4"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
)

// Scheme knows the provider's kinds and those of core/v1.
var Scheme = sync.OnceValue(func() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(corev1.AddToScheme(s))
	utilruntime.Must(apis.AddToScheme(s))
	return s
})

// year10000 matches how metav1.Time writes a time such as 9999-12-31T23:59:59-05:00. Nothing can read that.
var year10000 = regexp.MustCompile(`"(expiresAt|expiryTime)":"10000-01-01T[0-9:]{8}Z"`)

// JSON returns an object with its apiVersion and kind, which it sets if the object lacks them.
func JSON(o runtime.Object) ([]byte, error) {
	if o.GetObjectKind().GroupVersionKind().Empty() {
		kinds, _, err := Scheme().ObjectKinds(o)
		if err != nil {
			return nil, err
		}
		o.GetObjectKind().SetGroupVersionKind(kinds[0])
	}
	raw, err := json.Marshal(o)
	return year10000.ReplaceAll(raw, []byte(`"$1":"9999-12-31T23:59:59Z"`)), err
}

// Write writes an object as one YAML document that starts with "---", followed by a line for each
// comment. The object may be typed or unstructured.
func Write(w io.Writer, o runtime.Object, comments ...string) error {
	raw, err := JSON(o)
	if err != nil {
		return fmt.Errorf("cannot encode a manifest: %w", err)
	}
	root, err := Node(raw)
	if err != nil {
		return fmt.Errorf("cannot encode a manifest: %w", err)
	}
	arrange(root)
	body, err := Encode(root)
	if err != nil {
		return fmt.Errorf("cannot encode a manifest: %w", err)
	}
	var out strings.Builder
	out.WriteString("---\n")
	for _, c := range comments {
		out.WriteString("# " + terminal.Safe(c) + "\n")
	}
	_, err = io.WriteString(w, out.String()+body)
	return err
}

// Encode returns the result of Node as text that is safe to print.
func Encode(root *yaml.Node) (string, error) {
	var body bytes.Buffer
	encoder := yaml.NewEncoder(&body)
	encoder.SetIndent(2)
	if err := encoder.Encode(root); err != nil {
		return "", err
	}
	if err := encoder.Close(); err != nil {
		return "", err
	}
	var out strings.Builder
	for _, r := range body.String() {
		// Only double-quoted strings have such characters, and the encoder leaves some unescaped.
		if isHidden(r) {
			fmt.Fprintf(&out, `\U%08X`, r)
		} else {
			out.WriteRune(r)
		}
	}
	return out.String(), nil
}

// arrange puts apiVersion first, and drops status.
func arrange(root *yaml.Node) {
	var first, rest []*yaml.Node
	for field := range slices.Chunk(root.Content, 2) {
		switch field[0].Value {
		case "apiVersion":
			first = field
		case "status":
		default:
			rest = append(rest, field...)
		}
	}
	root.Content = slices.Concat(first, rest)
}

// Node converts JSON to YAML. It keeps the order of keys and the spelling of numbers.
func Node(raw []byte) (*yaml.Node, error) {
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	return nextNode(d)
}

func nextNode(d *json.Decoder) (*yaml.Node, error) {
	token, err := d.Token()
	if err != nil {
		return nil, err
	}
	switch t := token.(type) {
	case json.Delim:
		n := &yaml.Node{Kind: yaml.SequenceNode}
		if t == '{' {
			n.Kind = yaml.MappingNode
		}
		for d.More() {
			child, err := nextNode(d)
			if err != nil {
				return nil, err
			}
			n.Content = append(n.Content, child)
		}
		_, err := d.Token()
		return n, err
	case string:
		return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: t, Style: styleOf(t)}, nil
	case nil:
		return &yaml.Node{Kind: yaml.ScalarNode, Value: "null"}, nil
	default:
		return &yaml.Node{Kind: yaml.ScalarNode, Value: fmt.Sprint(t)}, nil
	}
}

// notTextInYAML11 matches the words that the encoder leaves unquoted, and that kubectl or other
// readers of YAML 1.1 take for booleans, numbers or operators.
var notTextInYAML11 = regexp.MustCompile(`^((?i:y|n|yes|no|on|off)|<<|=|[-+]?[0-9][0-9_]*(:[0-9_.]+)+)$`)

func styleOf(text string) yaml.Style {
	// A block whose first line starts with white space or is empty is not always read back alike.
	oddBlock := strings.Contains(text, "\n") && strings.TrimSpace(text[:1]) == ""
	if oddBlock || notTextInYAML11.MatchString(text) || strings.ContainsFunc(text, isHidden) {
		return yaml.DoubleQuotedStyle
	}
	return 0
}

func isHidden(r rune) bool { return r != '\n' && !unicode.IsGraphic(r) }
