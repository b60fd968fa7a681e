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
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// The extensions with which WSO2 API Manager says where an API is served, and where it leads.
const (
	productionEndpoints = "x-wso2-production-endpoints"
	sandboxEndpoints    = "x-wso2-sandbox-endpoints"
	namedEndpoints      = "x-wso2-endpoints"
	basePath            = "x-wso2-basePath"
)

func (r *reader) readExtensions() {
	r.namedEndpoints = map[string]value{}
	for item := range r.items(r.field(r.root, namedEndpoints)) {
		for name, endpoints := range input.Fields(item.node) {
			r.namedEndpoints["#/"+namedEndpoints+"/"+name.Value] = item.with(endpoints)
		}
	}
	r.sandbox, r.basePath = r.readEndpoints(r.root, sandboxEndpoints), r.text(r.root, basePath)
}

// readEndpoints returns the URLs of an extension, or nil if a document, path or operation lacks that extension.
// An extension without a URL gives an empty list, so that no stale server takes its place.
func (r *reader) readEndpoints(owner value, extension string) *serverList {
	endpoints := r.final(r.field(owner, extension))
	if input.IsNull(endpoints.node) {
		return nil
	}
	if named, ok := r.namedEndpoints[endpoints.node.Value]; ok {
		endpoints = named
	}
	list := r.serverLists[endpoints.node]
	if list == nil {
		list = &serverList{isEndpoints: true}
		for item := range r.items(r.field(endpoints, "urls")) {
			list.add(item, r.text(item).text, nil)
		}
		r.serverLists[endpoints.node] = list
	}
	return list
}

// decideContext returns the path under which the gateway serves the API.
func (c *Command) decideContext(d *document, n names) (string, error) {
	given := strings.TrimSpace(d.basePath.text)
	if c.ContextPath != "" || given == "" {
		return cmp.Or(c.ContextPath, "/"+n.name), nil
	}
	// Callers have the document's version in their URLs, even if the gateway needs it in another form.
	path := "/" + strings.Trim(strings.ReplaceAll(given, "{version}", cmp.Or(c.APIVersion, d.version.text, n.version)), "/")
	if strings.Contains(path, "{") || !validPath.MatchString(path) {
		return "", d.basePath.errorf("%s must be a path without a space, a query or another variable than {version}; correct it, or pass --context-path", basePath)
	}
	return path, nil
}

// decideSandbox returns the upstream for calls to the sandbox host, or nil. given is --upstream.
func decideSandbox(d *document, given string) (*v1alpha1.Upstream, []*input.Error) {
	if d.sandbox == nil {
		return nil, nil
	}
	s := d.sandbox.first()
	switch {
	case s.url.Host == "":
		return nil, nil
	case given != "":
		return nil, []*input.Error{s.at.errorf("%s is left out, because --upstream replaces the document's backends; if you need it, set upstream.sandbox in the manifest", sandboxEndpoints)}
	}
	upstream := &v1alpha1.Upstream{URL: new(s.url.String())}
	if isLocal(s.url.Hostname()) {
		return upstream, []*input.Error{s.at.errorf("the sandbox's host is %s, %s; edit or remove upstream.sandbox in the manifest", s.url.Hostname(), meansGateway)}
	}
	return upstream, nil
}
