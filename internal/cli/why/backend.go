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

package why

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// backendOf returns the URL that the backend gets, or "" if only the gateway can tell. Parameters and
// wildcards stay as the operation has them, because the call's own path may hold a credential.
func (f *facts) backendOf(r route, c call) string {
	reroutes := slices.ContainsFunc(r.Policies, func(p gateway.Policy) bool { return p.Name == "request-rewrite" || p.Name == "dynamic-endpoint" })
	if reroutes || f.is110 {
		return ""
	}
	if proxy, ok := r.of.spec.(gateway.LLMProxySpec); ok {
		return f.backendOfProxy(proxy, r, c)
	}
	s := r.of.spec.Summary()
	upstream := s.Upstream.Upstream
	if s.Sandbox != nil && !slices.Contains(s.Hosts(), r.Key.Host) {
		upstream = *s.Sandbox
	}
	address, definition := routing.Backend(s, upstream)
	u, err := url.Parse(address)
	if err != nil || strings.Contains(address+definition.BasePath, translate.ExpressionStart) {
		return ""
	}
	base, rest := cmp.Or(definition.BasePath, u.Path), r.Path
	if base == "/" {
		base = ""
	}
	switch {
	case r.of.Kind.IsSingleEndpoint(), r.of.Kind == gateway.KindMCP && r.Path == "/mcp":
		rest = "" // The URL is the whole endpoint.
	case c.path == r.of.context+r.Path+"/":
		rest += "/"
	}
	return u.Scheme + "://" + u.Host + cmp.Or(base+rest, "/")
}

// restartNotes returns the notes on an artifact, and on the LLM providers to which it passes calls.
func (f *facts) restartNotes(a *artifact) []string {
	if f.hasModels {
		return nil // The start of such a gateway breaks no route.
	}
	notes := specnote.Texts(specnote.OfRestart(a.spec, f.mayBe120))
	proxy, _ := a.spec.(gateway.LLMProxySpec)
	for _, next := range f.artifacts {
		if next.Kind == gateway.KindLLMProvider && slices.Contains(proxy.NeededProviders(), next.Metadata.Name) {
			for _, note := range f.restartNotes(next) {
				notes = append(notes, "in "+routing.IDOf(next.Routed).String()+", "+note)
			}
		}
	}
	return notes
}

// backendOfProxy follows a call to the route of the proxy's LLM provider, unless a policy chooses among several.
func (f *facts) backendOfProxy(proxy gateway.LLMProxySpec, r route, c call) string {
	for _, a := range f.artifacts {
		if a.Kind != gateway.KindLLMProvider || !slices.Equal(proxy.NeededProviders(), []string{a.Metadata.Name}) {
			continue
		}
		c.host, c.path = a.spec.Summary().Hosts()[0], a.context+strings.TrimPrefix(c.path, r.of.context)
		if best, _ := takers(c, routesOf([]*artifact{a})); len(best) > 0 && !best[0].Denied {
			return f.backendOf(best[0], c)
		}
	}
	return ""
}
