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
	"encoding/json"
	"errors"
	"io"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v4"
)

// startsAsJSON tells JSON from YAML's flow style. JSON has its own parser because the YAML library
// refuses some of its escapes, and several objects in a row as jq prints them.
var startsAsJSON = regexp.MustCompile(`^\s*(\[\s*)?\{\s*"`)

// parseJSON parses the first value of a text that starts at line, and returns how much it has read.
// After an error it reads on to the next object that starts a line.
func parseJSON(text string, line int) (*yaml.Node, int, *Error) {
	p := jsonParser{text: text, line: line, decoder: json.NewDecoder(strings.NewReader(text))}
	p.decoder.UseNumber()
	root, err := p.value(0)
	if err == nil {
		return root, p.offset, nil
	}
	failure := &Error{Line: p.line, Cause: err.Error()}
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		p.advance()
		failure = &Error{Line: p.line, Cause: "invalid JSON: " + syntax.Error()}
	} else if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		failure.Cause = "invalid JSON: the text ends before all brackets and quotes are closed"
	}
	from := max(p.offset-1, len(text)-len(strings.TrimLeft(text, " \t\n\f")))
	if next := strings.Index(text[from:], "\n{"); next >= 0 {
		return nil, from + next, failure
	}
	return nil, len(text), failure
}

type jsonParser struct {
	text         string
	decoder      *json.Decoder
	offset, line int
}

// advance moves offset and line to the decoder's position.
func (p *jsonParser) advance() {
	end := int(p.decoder.InputOffset())
	p.line += strings.Count(p.text[p.offset:end], "\n")
	p.offset = end
}

func (p *jsonParser) value(depth int) (*yaml.Node, error) {
	// A list and its items add two levels, which do not count.
	if depth > MaxDepth+2 {
		return nil, errors.New(tooDeep)
	}
	token, err := p.decoder.Token()
	if err != nil {
		return nil, err
	}
	p.advance()
	n := &yaml.Node{Kind: yaml.ScalarNode, Line: p.line}
	switch t := token.(type) {
	case string:
		n.Tag, n.Value, n.Style = "!!str", t, yaml.DoubleQuotedStyle
	case json.Number:
		// As in a YAML file, a number beyond the range of float64 is text.
		n.Tag, n.Value = "!!float", t.String()
		if _, err := t.Int64(); err == nil {
			n.Tag = "!!int"
		} else if _, err := t.Float64(); err != nil {
			n.Tag = "!!str"
		}
	case bool:
		n.Tag, n.Value = "!!bool", "false"
		if t {
			n.Value = "true"
		}
	case json.Delim:
		n.Kind, n.Tag, n.Style = yaml.SequenceNode, "!!seq", yaml.FlowStyle
		if t == '{' {
			n.Kind, n.Tag = yaml.MappingNode, "!!map"
		}
		for p.decoder.More() {
			child, err := p.value(depth + 1)
			if err != nil {
				return nil, err
			}
			n.Content = append(n.Content, child)
		}
		if _, err := p.decoder.Token(); err != nil {
			return nil, err
		}
		p.advance()
	default:
		n.Tag, n.Value = "!!null", "null"
	}
	return n, nil
}
