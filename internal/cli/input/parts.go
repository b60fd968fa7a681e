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
	"io"
	"strings"

	"go.yaml.in/yaml/v4"
)

// Parts reads the files of a document that is split into several. The files share the limits of
// one file. The zero value is ready for use.
type Parts struct {
	// written is what the files hold, and aliased what their aliases add.
	written, aliased size
}

// Read returns the one value in a file or on standard input, without aliases, merge keys and
// duplicate keys. The value need not be a mapping.
func (p *Parts) Read(path string, stdin io.Reader) (*yaml.Node, error) {
	text, err := Text(path, stdin)
	if err != nil {
		return nil, err
	}
	root, failure := p.parse(text)
	if failure != nil {
		failure.File = Name(path)
		return nil, failure
	}
	return root, nil
}

func (p *Parts) parse(text string) (*yaml.Node, *Error) {
	p.written.bytes += len(text)
	p.written.values += countValues(text)
	if p.written.bytes > MaxBytes || p.written.values > MaxValues {
		return nil, &Error{Cause: fmt.Sprintf("with this file the document has more than the limit of %d values or %d MiB; split it into several documents", MaxValues, MaxBytes>>20)}
	}
	var root *yaml.Node
	for line, part := range split(text) {
		for n, err := range parse(part, line) {
			switch {
			case err != nil:
				return nil, err
			case IsNull(n):
			case root != nil:
				return nil, &Error{Line: n.Line, Cause: "a second document begins here; keep one document in the file"}
			default:
				root = n
			}
		}
	}
	if root == nil {
		return nil, &Error{Cause: "it is empty"}
	}
	aliases := expander{allowance: &size{values: MaxValues, bytes: MaxBytes}, added: p.aliased}
	x, err := aliases.expand(root, 0)
	p.aliased = aliases.added
	return x.node, err
}

// IsLimit is true if the input exceeds one of the limits. Each such cause names its limit.
func (e *Error) IsLimit() bool { return strings.Contains(e.Cause, " than the limit of ") }
