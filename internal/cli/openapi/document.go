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
	"io"
	"iter"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// A document is what a RestApi needs of an OpenAPI document of any version. Schemas are not
// interpreted: a flaw in one would stop an API that the gateway can serve.
type document struct {
	root value
	// swagger is true of OpenAPI 2.0.
	swagger        bool
	title, version text
	// servers are the servers at the top of the document.
	servers *serverList
	// sandbox and basePath are from WSO2 API Manager's extensions. sandbox may be nil.
	sandbox  *serverList
	basePath text
	// declared has the operations in the document's order, and operations the first of each route.
	declared   []declaration
	operations []operation
	// keys are the API keys that callers send, sorted by the names of their schemes.
	keys []key
	// mainKeys are those of the document's default security, or else those that most operations use.
	mainKeys []key
	// bearers are the schemes of the operations' bearer tokens.
	bearers []key
	// limits has the first place of each extension that limits callers.
	limits map[string]value
	// Each error stands for operations that are left out.
	warnings, errors []*input.Error
}

// A text is a scalar with its place, or with the top of the document if it is missing.
type text struct {
	value
	text string
}

// A reader fills a document. Many operations may refer to one value, which it reads once.
type reader struct {
	*document
	refs *references
	// reported has the broken references that already have a message.
	reported    map[input.Error]bool
	routes      map[operation]declaration
	methods     map[*yaml.Node][]method
	serverLists map[*yaml.Node]*serverList
	securities  map[*yaml.Node]*security
	// usedSchemes counts the operations of each scheme.
	usedSchemes map[*yaml.Node]int
	// protectsAll is true for a document of WSO2's products, which protect each operation that does not opt out.
	protectsAll bool
	// namedEndpoints has the entries of x-wso2-endpoints by their references.
	namedEndpoints map[string]value
}

func readDocument(path string, stdin io.Reader) (*document, error) {
	f, err := readMain(path, stdin)
	if err != nil {
		return nil, err
	}
	r := &reader{
		document: &document{root: value{f.main.root, f.main}, limits: map[string]value{}}, refs: newReferences(f),
		reported: map[input.Error]bool{}, routes: map[operation]declaration{}, methods: map[*yaml.Node][]method{},
		serverLists: map[*yaml.Node]*serverList{}, securities: map[*yaml.Node]*security{}, usedSchemes: map[*yaml.Node]int{},
	}
	switch version := textAt(r.root.node, "openapi"); {
	case version == "3" || strings.HasPrefix(version, "3."):
	case version == "" && slices.Contains([]string{"2", "2.0"}, textAt(r.root.node, "swagger")):
		r.swagger = true
	default:
		return nil, r.text(r.root, "openapi").errorf("this is not an OpenAPI document: it needs openapi with a version such as 3.0.3 or 3.2.0, or swagger with 2.0")
	}
	unread, err := checkLimits(r.refs, r.root)
	if err != nil {
		return nil, err
	}
	r.title, r.version = r.text(r.root, "info", "title"), r.text(r.root, "info", "version")
	r.readExtensions()
	if err := r.readTopServers(); err != nil {
		return nil, err
	}
	r.readPaths()
	r.readKeys()
	// A security requirement may have named one more file.
	if r.refs.exceeded != nil {
		return nil, r.refs.exceeded
	}
	unread = slices.DeleteFunc(unread, func(err *input.Error) bool { return r.reported[*err] })
	if len(unread) > 0 {
		r.warnings = append(r.warnings, prefixed(fmt.Sprintf("the RestApi is complete without %d of the references, such as this one: ", len(unread)), unread[0]))
	}
	return r.document, nil
}

// secured is true if the document demands credentials for any operation.
func (d *document) secured() bool {
	return slices.ContainsFunc(d.declared, func(op declaration) bool { return op.security.required })
}

func (r *reader) warn(at value, format string, args ...any) {
	r.warnings = append(r.warnings, at.errorf(format, args...))
}

func prefixed(prefix string, err *input.Error) *input.Error {
	return &input.Error{File: err.File, Line: err.Line, Cause: prefix + err.Cause}
}

// chain returns a value and the values that its $refs lead to, and warns of a broken $ref.
func (r *reader) chain(v value) []value {
	chain, err := r.refs.follow(v)
	if err != nil {
		r.warnBroken(err)
	}
	return chain
}

func (r *reader) warnBroken(err *input.Error) {
	if !r.reported[*err] {
		r.reported[*err] = true
		r.warnings = append(r.warnings, prefixed("names, servers or security may be wrong: ", err))
	}
}

// field returns the value that the names lead to, through $refs. The result may be a $ref.
func (r *reader) field(v value, names ...string) value {
	for _, name := range names {
		v = r.refs.firstChild(r.chain(v), name)
	}
	return v
}

// final returns the value at the end of a chain of $refs.
func (r *reader) final(v value) value {
	chain := r.chain(v)
	return chain[len(chain)-1]
}

// text takes numbers as they are written, because people leave out the quotes, as in version: 1.10.
func (r *reader) text(v value, names ...string) text {
	if v = r.final(r.field(v, names...)); v.is(yaml.ScalarNode) {
		return text{v, v.node.Value}
	}
	return text{value: r.root}
}

// items yields the items of a list, and nothing for other values.
func (r *reader) items(v value) iter.Seq[value] {
	return func(yield func(value) bool) {
		if list := r.final(v); list.is(yaml.SequenceNode) {
			for _, n := range list.node.Content {
				if !yield(list.with(n)) {
					return
				}
			}
		}
	}
}

// listed names the first few of many things.
func listed(names []string) string { return resource.FirstNAndSomeMore(8, names) }
