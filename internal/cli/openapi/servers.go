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
	"net/url"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// A server is an entry of servers, with the defaults of its variables.
type server struct {
	at value
	// url has no credentials and no query. Without a host it is at most a base path.
	url url.URL
	// shortened is true if the URL had credentials or a query.
	shortened bool
	// assumedHTTPS is true if the document names no scheme.
	assumedHTTPS bool
	// variables are those for which the default is one of several values.
	variables []string
}

// backend tells servers apart, whatever their scheme.
func (s server) backend() string { return strings.ToLower(s.url.Host) + s.url.Path }

// A serverList is the servers of a document, a path or an operation. It may be empty.
type serverList struct {
	servers []server
	// isEndpoints is true for the URLs of an extension of WSO2 API Manager.
	isEndpoints bool
}

// first returns the first server with a host, by https if the list offers both schemes. Without
// such a server, the result has at most a base path.
func (l *serverList) first() (found server) {
	for _, s := range l.servers {
		switch {
		case s.url.Host == "" && found.url == url.URL{},
			s.url.Host != "" && (found.url.Host == "" || found.assumedHTTPS && !s.assumedHTTPS),
			s.url.Scheme == "https" && !s.assumedHTTPS && s.backend() == found.backend():
			found = s
		}
	}
	return found
}

func (r *reader) readTopServers() error {
	if r.servers = r.readEndpoints(r.root, productionEndpoints); r.servers != nil {
		return nil
	}
	r.servers = &serverList{}
	if host := r.text(r.root, "host"); r.swagger && strings.Contains(host.text, "/") {
		return host.errorf("host must be a name with an optional port; move the rest to schemes and basePath")
	}
	list, err := r.readServers(r.root)
	if err != nil {
		return err
	}
	if list == nil && r.swagger {
		list = r.swaggerServers(r.root.with(nil))
	}
	r.servers = cmp.Or(list, r.servers)
	return nil
}

// ownServers returns the servers of a path or an operation, or nil if it inherits them.
func (r *reader) ownServers(owner value) *serverList {
	// In a document with endpoints, servers says where callers go, and is often out of date.
	if list := r.readEndpoints(owner, productionEndpoints); list != nil || r.servers.isEndpoints {
		return list
	}
	list, err := r.readServers(owner)
	if err != nil {
		r.warnings = append(r.warnings, prefixed("the inherited servers apply, because ", err))
	}
	return list
}

func (r *reader) readServers(owner value) (list *serverList, err *input.Error) {
	name := "servers"
	if r.swagger {
		name = "schemes"
	}
	v := r.final(r.field(owner, name))
	if list, known := r.serverLists[v.node]; known {
		return list, nil
	}
	switch _, broken := r.refs.refOf(v); {
	case input.IsNull(v.node), broken, v.is(yaml.SequenceNode) && len(v.node.Content) == 0:
	case !v.is(yaml.SequenceNode):
		err = v.errorf("%s does not have the structure that OpenAPI prescribes", name)
	case r.swagger:
		list = r.swaggerServers(v)
	default:
		list = &serverList{}
		for item := range r.items(v) {
			if !item.is(yaml.MappingNode) && !input.IsNull(item.node) {
				list, err = nil, item.errorf("servers does not have the structure that OpenAPI prescribes")
				break
			}
			address, variables := r.serverURL(item)
			list.add(item, address, variables)
		}
	}
	r.serverLists[v.node] = list
	return list, err
}

// swaggerServers returns the document's host and base path with each of the schemes.
func (r *reader) swaggerServers(schemes value) *serverList {
	list, host := &serverList{}, r.text(r.root, "host")
	address := "/" + strings.TrimLeft(r.text(r.root, "basePath").text, "/")
	if host.text != "" {
		address = "//" + host.text + address
	}
	if host.text == "" || schemes.node == nil {
		list.add(host.value, address, nil)
		return list
	}
	for item := range r.items(schemes) {
		list.add(host.value, r.text(item).text+":"+address, nil)
	}
	return list
}

// serverURL returns a server's URL with the defaults of its variables. Others keep their braces.
func (r *reader) serverURL(server value) (address string, variables []string) {
	template := r.text(server, "url").text
	if len(template) > maxPathLength {
		return "", nil
	}
	address = pathParameter.ReplaceAllStringFunc(template, func(braced string) string {
		name := strings.Trim(braced, "{}")
		variable := r.field(server, "variables", name)
		preset := r.final(r.field(variable, "default"))
		if !preset.is(yaml.ScalarNode) || len(preset.node.Value) > maxPathLength {
			return braced
		}
		if enum := r.final(r.field(variable, "enum")); !enum.is(yaml.SequenceNode) || len(enum.node.Content) != 1 {
			variables = append(variables, name)
		}
		return preset.node.Value
	})
	return address, slices.Compact(variables)
}

// add adds a server if it has an http or https URL, or a base path.
func (l *serverList) add(at value, address string, variables []string) {
	u, err := url.Parse(strings.TrimSpace(address))
	if err != nil || strings.ContainsAny(address, "{}") || len(address) > maxPathLength {
		return
	}
	s := server{at: at, variables: variables, shortened: u.User != nil || u.RawQuery != "", assumedHTTPS: u.Scheme == "" && u.Host != ""}
	s.url = url.URL{Scheme: cmp.Or(u.Scheme, "https"), Host: u.Host, Path: strings.TrimRight(u.Path, "/")}
	switch {
	case u.Hostname() != "" && (s.url.Scheme == "http" || s.url.Scheme == "https"):
	case strings.HasPrefix(u.Path, "/"):
		s.url = url.URL{Path: s.url.Path}
	default:
		return
	}
	l.servers = append(l.servers, s)
}
