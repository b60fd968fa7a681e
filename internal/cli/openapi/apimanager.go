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
	"maps"
	"slices"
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
	authType            = "x-auth-type"
)

func (r *reader) readExtensions() {
	r.namedEndpoints = map[string]value{}
	for item := range r.items(r.field(r.root, namedEndpoints)) {
		for name, endpoints := range input.Fields(item.node) {
			r.namedEndpoints["#/"+namedEndpoints+"/"+name.Value] = item.with(endpoints)
		}
	}
	for key := range input.Fields(r.root.node) {
		r.protectsAll = r.protectsAll || strings.HasPrefix(key.Value, "x-wso2-")
	}
	r.noteLimits(r.root)
	r.sandbox, r.basePath = r.readEndpoints(r.root, sandboxEndpoints), r.text(r.root, basePath)
}

// optsOut reports whether API Manager serves an operation without credentials.
func (r *reader) optsOut(item, op value) bool {
	disables := func(v value) bool { return strings.EqualFold(r.text(v, "x-wso2-disable-security").text, "true") }
	return strings.EqualFold(r.text(op, authType).text, "None") || disables(op) || disables(item) || disables(r.root)
}

// limitingExtensions keep callers from an API, and have no part in the RestApi. Each has the values that limit nobody.
var limitingExtensions = map[string][]string{
	"x-throttling-tier": {"Unlimited"}, "x-wso2-throttling-tier": {"Unlimited"}, "x-throttling-limit": nil, "x-wso2-cors": nil,
	"x-wso2-mutual-ssl": {"optional"}, "x-scope": nil, "x-wso2-request-interceptor": nil,
}

// noteLimits notes the limiting extensions of a document, a path or an operation.
func (r *reader) noteLimits(owner value) {
	for key, n := range input.Fields(r.final(owner).node) {
		harmless, limits := limitingExtensions[key.Value]
		isOff := textAt(n, "corsConfigurationEnabled") == "false" || textAt(n, "requestCount") == "-1"
		if _, known := r.limits[key.Value]; limits && !known && !isOff && !input.IsNull(n) && !slices.Contains(harmless, n.Value) {
			r.limits[key.Value] = r.final(owner).with(key)
		}
	}
}

// ignoredLimits is the one warning of all limiting extensions.
func (d *document) ignoredLimits() []*input.Error {
	names := slices.Sorted(maps.Keys(d.limits))
	if len(names) == 0 {
		return nil
	}
	return []*input.Error{d.limits[names[0]].errorf("the RestApi leaves out these extensions, so the gateway does not limit callers as they do: %s; add policies or a plan for them", listed(names))}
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
	warnings := []*input.Error{s.at.errorf("upstream.sandbox makes the API's calls fail when the controller of gateway 1.2.0 restarts, until an API is written; on that version, remove it from the manifest")}
	if isLocal(s.url.Hostname()) {
		warnings = append(warnings, s.at.errorf("the sandbox's host is %s, %s; edit or remove upstream.sandbox in the manifest", s.url.Hostname(), meansGateway))
	}
	return upstream, warnings
}
