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
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

type operation struct{ method, path string }

func (o operation) String() string { return o.method + " " + o.path }

var pathParameter = regexp.MustCompile(`\{[^{}]*\}`)

// route leaves out the names of path parameters, on which routing does not depend.
func (o operation) route() operation {
	return operation{o.method, pathParameter.ReplaceAllString(o.path, "{}")}
}

// A declaration is an operation of the document. Several may share a route.
type declaration struct {
	operation
	at value
	// suffix is the query or fragment that the document's path has.
	suffix   string
	servers  *serverList
	security *security
}

// A method is a field of a path item that holds an operation.
type method struct{ key, operation value }

var (
	routed   = []string{"get", "post", "put", "delete", "patch", "head", "options"}
	unrouted = []string{"trace", "connect", "query", "x-amazon-apigateway-any-method"}
	// validPath also keeps {{ out, which the gateway would evaluate as a template expression.
	validPath = regexp.MustCompile(`^/([^{}?#\s\pC]|\{[^{}\pC]+\})*$`)
	// withSuffix matches a path with a query or a fragment, also as a URI template writes them: {?q}.
	withSuffix = regexp.MustCompile(`(?s)^((?:[^{}?#]|\{[^{}?#][^{}]*\})*)(\{?[?#].*)$`)
)

const maxPathLength = 2048

func (r *reader) readPaths() {
	// x-ms-paths is where Azure's documents keep their paths with a query.
	for _, name := range []string{"paths", "x-ms-paths"} {
		chain, err := r.refs.follow(r.field(r.root, name))
		if err != nil {
			r.leaveOut(err)
		}
		for _, paths := range chain {
			for key, item := range input.Fields(paths.node) {
				if !strings.HasPrefix(key.Value, "x-") && key.Value != "$ref" {
					r.readPath(paths.with(key), paths.with(item))
				}
			}
		}
	}
	merged := slices.DeleteFunc(slices.Clone(r.declared), func(op declaration) bool { return op.suffix == "" })
	if len(merged) > 0 {
		r.warn(merged[0].at, "the gateway routes by neither query nor fragment, so %d of the operations are merged into the route of their path, such as %.200q into %s",
			len(merged), merged[0].path+merged[0].suffix, merged[0].operation)
	}
}

func (r *reader) leaveOut(err *input.Error) {
	r.reported[*err] = true
	r.errors = append(r.errors, err)
}

func (r *reader) readPath(key, item value) {
	path, suffix := key.node.Value, ""
	if m := withSuffix.FindStringSubmatch(path); m != nil {
		path, suffix = m[1], m[2]
	}
	chain, err := r.refs.follow(item)
	switch last := chain[len(chain)-1]; {
	case err != nil:
		r.reported[*err] = true
		err = prefixed(fmt.Sprintf("the path %.200q is left out: ", key.node.Value), err)
	case !validPath.MatchString(path) || len(path) > maxPathLength:
		err = key.errorf("the path %.200q is left out: it must start with a slash, have at most %d characters, and have no space or stray brace", key.node.Value, maxPathLength)
	case !last.is(yaml.MappingNode) && !input.IsNull(last.node):
		err = key.errorf("the path %q is left out: it must have methods, such as get", path)
	case strings.HasSuffix(path, "*"):
		r.warn(key, "the gateway takes the * in %q as a wildcard", path)
	}
	if err != nil {
		r.leaveOut(err)
		return
	}
	servers := cmp.Or(r.ownServers(item), r.servers)
	r.noteLimits(item)
	for _, part := range chain {
		for _, m := range r.methodsOf(part, path) {
			r.noteLimits(m.operation)
			r.declare(declaration{
				operation: operation{strings.ToUpper(m.key.node.Value), path}, at: m.key, suffix: suffix,
				servers: cmp.Or(r.ownServers(m.operation), servers), security: r.securityOf(item, m.operation),
			})
		}
	}
}

// methodsOf returns the methods of a path item that the gateway routes, and warns of the others.
func (r *reader) methodsOf(item value, path string) []method {
	methods, known := r.methods[item.node]
	if known {
		return methods
	}
	add := func(in value, key, n *yaml.Node) {
		if slices.Contains(routed, strings.ToLower(key.Value)) {
			methods = append(methods, method{in.with(key), in.with(n)})
		} else {
			r.warn(in.with(key), "%.60s of %s is left out, because the gateway does not route it", key.Value, path)
		}
	}
	for key, n := range input.Fields(item.node) {
		if name := strings.ToLower(key.Value); slices.Contains(routed, name) || slices.Contains(unrouted, name) {
			add(item, key, n)
		} else if key.Value == "additionalOperations" {
			more := r.final(item.with(n))
			for key, n := range input.Fields(more.node) {
				add(more, key, n)
			}
		}
	}
	r.methods[item.node] = methods
	return methods
}

func (r *reader) declare(op declaration) {
	r.declared = append(r.declared, op)
	switch first, seen := r.routes[op.route()]; {
	case !seen:
		r.routes[op.route()] = op
		r.operations = append(r.operations, op.operation)
	case first.suffix == "" && op.suffix == "":
		r.warn(op.at, "%s is left out, because an earlier operation has the same route", op.operation)
	}
}
