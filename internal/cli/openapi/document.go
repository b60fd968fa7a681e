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
	"encoding/json"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/getkin/kin-openapi/openapi2"
	"github.com/getkin/kin-openapi/openapi2conv"
	"github.com/getkin/kin-openapi/openapi3"
	"go.yaml.in/yaml/v3"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// A document is an OpenAPI document of any version.
//
// The library gets only the parts that a RestApi needs. Schemas are most of a document: they would
// cost most of the time, and a flaw in one would stop an API that the gateway can serve.
type document struct {
	source *input.Document
	refs   *references
	// model has the servers and the security schemes, as in OpenAPI 3.
	model *openapi3.T
	// operations are in the document's order.
	operations []operation
	// secured counts the operations for which the document demands credentials.
	secured int
	// Each error stands for operations that are left out.
	warnings, errors []*input.Error
}

type operation struct{ method, path string }

func (o operation) String() string { return o.method + " " + o.path }

var pathParameter = regexp.MustCompile(`\{[^{}]*\}`)

// route leaves out the names of path parameters, on which routing does not depend.
func (o operation) route() operation {
	return operation{o.method, pathParameter.ReplaceAllString(o.path, "{}")}
}

func readDocument(path string, stdin io.Reader) (*document, error) {
	var source *input.Document
	for doc, err := range input.ReadFile(path, stdin) {
		if err != nil {
			return nil, err
		}
		if source != nil {
			return nil, doc.Errorf("", "a second document begins here; pass one OpenAPI document")
		}
		source = doc
	}
	if source == nil {
		return nil, &input.Error{File: input.Name(path), Cause: "it is empty; pass an OpenAPI document"}
	}
	refs, err := checkReferences(source)
	if err != nil {
		return nil, err
	}
	d := &document{source: source, refs: refs}
	if err := d.readModel(); err != nil {
		return nil, err
	}
	seen := map[operation]bool{}
	for key, item := range input.Fields(input.Field(source.Root, "paths")) {
		if !strings.HasPrefix(key.Value, "x-") {
			d.readPath(key, item, seen)
		}
	}
	if len(refs.external) > 0 {
		d.warn(refs.external[0], "a $ref to a URL or another file is not followed (%d in the document)", len(refs.external))
	}
	return d, nil
}

func (d *document) warn(at *yaml.Node, format string, args ...any) {
	d.warnings = append(d.warnings, d.refs.errorAt(at, format, args...))
}

func (d *document) readModel() error {
	root := d.source.Root
	switch version := d.source.Text("openapi"); {
	case version == "3" || strings.HasPrefix(version, "3."):
		d.model = &openapi3.T{}
		if err := d.decode(root, d.model, "servers", "security"); err != nil {
			return err
		}
		d.model.Components = &openapi3.Components{}
		return d.decode(input.Field(root, "components"), d.model.Components, "securitySchemes")
	case version == "" && slices.Contains([]string{"2", "2.0"}, d.source.Text("swagger")):
		var old openapi2.T
		if err := d.decode(root, &old, "host", "basePath", "schemes", "security", "securityDefinitions"); err != nil {
			return err
		}
		// Only API keys matter here, and the conversion refuses OAuth flows that it does not know.
		for name, scheme := range old.SecurityDefinitions {
			if scheme == nil || scheme.Type != "apiKey" || scheme.Ref != "" {
				delete(old.SecurityDefinitions, name)
			}
		}
		var err error
		if d.model, err = openapi2conv.ToV3(&old); err != nil {
			return d.source.Errorf("host", "invalid OpenAPI 2.0: %s", err)
		}
		return nil
	default:
		return d.source.Errorf("openapi", "this is not an OpenAPI document: it needs openapi with a version such as 3.0.3 or 3.1.0, or swagger with 2.0")
	}
}

// decode gives some fields of a mapping to one of the library's types.
func (d *document) decode(n *yaml.Node, into json.Unmarshaler, names ...string) error {
	for count := len(names); count >= 0; count-- {
		part := map[string]any{}
		for _, name := range names[:count] {
			if value := input.Field(n, name); !input.IsNull(value) {
				part[name] = plain(value)
			}
		}
		raw, err := json.Marshal(part)
		if err == nil {
			err = into.UnmarshalJSON(raw)
		}
		switch {
		case err == nil && count == len(names):
			return nil
		case err == nil:
			// The library's errors have no position, so the wrong field is found by leaving fields out.
			return d.refs.errorAt(input.Field(n, names[count]), "%s does not have the structure that OpenAPI prescribes", names[count])
		}
	}
	return d.source.Errorf("", "the document does not have the structure that OpenAPI prescribes")
}

// plain returns a node as JSON with only text, which is all that the decoded fields hold. People
// leave out the quotes, as in a port's default: 443.
func plain(n *yaml.Node) any {
	if n.Kind == yaml.MappingNode {
		object := map[string]any{}
		for key, value := range input.Fields(n) {
			if !input.IsNull(value) && key.Value != "deprecated" {
				object[key.Value] = plain(value)
			}
		}
		return object
	}
	if n.Kind == yaml.SequenceNode {
		list := make([]any, len(n.Content))
		for i, item := range n.Content {
			list[i] = plain(item)
		}
		return list
	}
	return n.Value
}

var (
	routed   = []string{"get", "post", "put", "delete", "patch", "head", "options"}
	unrouted = []string{"trace", "connect", "query", "additionalOperations", "x-amazon-apigateway-any-method"}
	// validPath also keeps {{ out, which the gateway would evaluate as a template expression.
	validPath = regexp.MustCompile(`^/([^{}?#\s\pC]|\{[^{}\pC]+\})*$`)
)

const maxPathLength = 2048

func (d *document) readPath(path, item *yaml.Node, seen map[operation]bool) {
	chain, err := d.refs.follow(item)
	switch {
	case err != nil:
	case !validPath.MatchString(path.Value) || len(path.Value) > maxPathLength:
		err = d.refs.errorAt(path, "the path %.200q is left out: it must start with a slash, have at most %d characters, and have no query, fragment, space or stray brace", path.Value, maxPathLength)
	case item.Kind != yaml.MappingNode && !input.IsNull(item):
		err = d.refs.errorAt(path, "the path %q is left out: it must have methods, such as get", path.Value)
	case strings.HasSuffix(path.Value, "*"):
		d.warn(path, "the gateway takes the * in %q as a wildcard", path.Value)
	}
	if err != nil {
		d.errors = append(d.errors, err)
		return
	}
	for _, item := range chain {
		for key, value := range input.Fields(item) {
			op := operation{strings.ToUpper(key.Value), path.Value}
			switch {
			case slices.Contains(unrouted, key.Value):
				d.warn(key, "%s of %s is left out, because the gateway does not route it", key.Value, op.path)
			case !slices.Contains(routed, strings.ToLower(key.Value)):
			case seen[op.route()]:
				d.warn(key, "%s is left out, because an earlier operation has the same route", op)
			default:
				seen[op.route()] = true
				d.readOperation(op, item, value)
			}
		}
	}
}

func (d *document) readOperation(op operation, item, n *yaml.Node) {
	d.operations = append(d.operations, op)
	var details openapi3.Operation
	if input.Field(n, "servers") != nil || input.Field(item, "servers") != nil {
		d.warn(n, "%s has servers of its own, but the gateway sends all operations to one upstream", op)
	}
	security := d.model.Security
	if d.decode(n, &details, "security") == nil && details.Security != nil {
		security = *details.Security
	}
	// An empty requirement makes credentials optional.
	if len(security) > 0 && !slices.ContainsFunc(security, func(r openapi3.SecurityRequirement) bool { return len(r) == 0 }) {
		d.secured++
	}
}
