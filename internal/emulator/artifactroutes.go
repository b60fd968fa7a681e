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

package emulator

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
)

const (
	mcpPath         = "/mcp"
	mcpMetadataPath = "/.well-known/oauth-protected-resource"
	anyPath         = "/*"

	// loopbackHost is the Host of an LLM proxy's call to a provider without a virtual host.
	loopbackHost = "127.0.0.1:8080"
)

// anyMethod is what * stands for. HEAD is not among them.
var anyMethod = []string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete, http.MethodOptions}

// artifactRoutes returns the routes that a gateway derives for an MCP proxy, LLM provider or LLM proxy.
func artifactRoutes(kind Kind, b build) (routes []route) {
	spec, of := b.spec, artifactKindOf(kind)
	providers, auth := providerRoutes(b)
	switch a := value(spec.Upstream).Auth; {
	case a == nil:
	case a.hasParams() && a.Type != authNone:
		auth = []step{a.policyStep()}
	case a.Type == authAPIKey, !of.llm && !b.version.newer():
		auth = []step{setHeader(a.Header, a.Value)}
	}
	backends := value(spec.Upstream)
	for _, r := range of.operations(b) {
		r.context, r.providers = routeContext(value(spec.Context), spec.Version), providers
		r.upstream = destinationOf("main", *cmp.Or(backends.Main, &backends.upstream), spec.UpstreamDefinitions)
		if kind == MCPProxies || kind == LLMProviders {
			r.upstream.keepsHost = false // The gateway stores hostRewrite for these kinds, and ignores it.
		}
		if r.timeouts = defaultTimeouts; kind == MCPProxies {
			r.timeouts.Call = 0
		}
		r.timeouts = r.timeouts.with(spec.Resilience)
		r.tls = upstreamTLS(value(spec.Upstream).upstream, spec.UpstreamDefinitions)
		r.unpriced = b.version.newer() && !b.template.priced
		r.chain = slices.Concat(globalSteps(spec.GlobalPolicies), r.chain, auth)
		routes = append(routes, r.under(value(spec.Vhost))...)
		if backends.Sandbox != nil {
			r.vhost, r.upstream = defaultSandboxHost, destinationOf("sandbox", *backends.Sandbox, nil)
			routes = append(routes, r)
		}
	}
	return routes
}

func setHeader(name, value string) step {
	header := map[string]any{"name": name, "value": value}
	return step{name: policySetHeaders, params: map[string]any{"request": map[string]any{"headers": []any{header}}}}
}

// providerRoutes returns the providers of an LLM proxy, and the steps that add their keys.
func providerRoutes(b build) (routes []providerRoute, auth []step) {
	for i, p := range b.spec.providers() {
		// Calls to all providers get the default provider's host.
		r := providerRoute{name: cmp.Or(value(p.As), p.ID), context: b.providers[i].context, host: cmp.Or(b.providers[0].vhost, loopbackHost)}
		routes = append(routes, r)
		var s step
		switch a := value(p.Auth); {
		case a.hasParams() && a.Type != authNone:
			s = a.policyStep()
		case a.Type == authAPIKey:
			s = setHeader(a.Header, strings.TrimLeft(strings.TrimSpace(b.providers[i].valuePrefix)+" "+a.Value, " "))
		default:
			continue
		}
		s.provider = r.name
		auth = append(auth, s)
	}
	return routes, auth
}

func mcpOperations(b build) []route {
	operations := []route{
		{method: http.MethodPost, path: mcpPath, fixed: true},
		{method: http.MethodGet, path: mcpPath, fixed: true},
		{method: http.MethodDelete, path: mcpPath, fixed: true},
		{method: http.MethodGet, path: mcpMetadataPath},
	}
	chain := globalSteps(withoutPaths(b.spec.Policies))
	if slices.ContainsFunc(chain, func(s step) bool { return strings.EqualFold(s.name, "cors") }) {
		operations = append(operations, route{method: http.MethodOptions, path: mcpPath, fixed: true}, route{method: http.MethodOptions, path: mcpMetadataPath})
	}
	for i := range operations {
		// Gateway 1.1.0 appends /mcp to the upstream's URL.
		operations[i].chain, operations[i].fixed = chain, operations[i].fixed && !b.version.before120()
	}
	return operations
}

// llmOperations returns an operation for each path that the access control or a policy names, and
// for each of the template's resources that a policy covers.
func llmOperations(b build) (operations []route) {
	if b.spec.Exposure == exposureNone {
		return nil
	}
	access, policies := value(b.spec.AccessControl), slices.Concat(value(b.spec.OperationPolicies), value(b.spec.Policies))
	exceptions, denyAll := value(access.Exceptions), access.Mode == "deny_all"
	for _, method := range llmMethods(exceptions, policies) {
		allowed := func(path string) bool {
			return denyAll == slices.ContainsFunc(exceptions, func(e llmRoute) bool { return e.covers(method, path) })
		}
		var paths []string
		if !denyAll && slices.Contains(anyMethod, method) {
			paths = append(paths, anyPath)
		}
		for _, e := range exceptions {
			if slices.Contains(e.methods(), method) {
				paths = append(paths, e.Path)
			}
		}
		paths = append(paths, slices.DeleteFunc(policyPaths(policies, value(value(b.template.mappings).Resources), method), func(p string) bool { return !allowed(p) })...)
		slices.Sort(paths)
		for _, path := range slices.Compact(paths) {
			chain := []step{{name: policyRespond, params: map[string]any{"statusCode": float64(http.StatusNotFound)}}}
			if allowed(path) {
				chain = llmChain(policies, method, path)
			} else if !slices.ContainsFunc(exceptions, func(e llmRoute) bool { return e.Path == path && e.covers(method, path) }) {
				chain = nil // The exception /** covers /* as text, but only an exception's own route is denied.
			}
			operations = append(operations, route{method: method, path: path, chain: chain})
		}
	}
	return operations
}

func llmMethods(exceptions []llmRoute, policies []pathPolicy) []string {
	methods := slices.Clone(anyMethod)
	for _, e := range exceptions {
		methods = append(methods, e.methods()...)
	}
	for _, p := range policies {
		for _, on := range p.Paths {
			methods = append(methods, on.methods()...)
		}
	}
	slices.Sort(methods)
	return slices.Compact(methods)
}

func policyPaths(policies []pathPolicy, resources []resourceMapping, method string) (paths []string) {
	for _, p := range policies {
		for _, on := range p.Paths {
			if on.covers(method, on.Path) {
				paths = append(paths, on.Path)
			}
			for _, r := range resources {
				if on.covers(method, r.Resource) {
					paths = append(paths, r.Resource)
				}
			}
		}
	}
	return paths
}

// llmChain returns the policies of one operation, those of wider paths first. Of the paths of one
// policy that cover the operation, only the narrowest count.
func llmChain(policies []pathPolicy, method, path string) (chain []step) {
	type attachment struct {
		name string
		on   policyPath
	}
	var attached []attachment
	for _, p := range policies {
		covering := slices.DeleteFunc(slices.Clone(p.Paths), func(on policyPath) bool { return !on.covers(method, path) })
		for _, on := range covering {
			if !slices.ContainsFunc(covering, func(other policyPath) bool { return other.narrowerThan(on.llmRoute) }) {
				attached = append(attached, attachment{p.Name, on})
			}
		}
	}
	slices.SortStableFunc(attached, func(a, b attachment) int { return compareWidth(a.on.Path, b.on.Path) })
	for _, a := range attached {
		chain = append(chain, step{name: a.name, params: a.on.Params})
	}
	return chain
}

func (r llmRoute) methods() []string {
	if slices.Equal(r.Methods, []string{"*"}) {
		return anyMethod
	}
	return r.Methods
}

func (r llmRoute) covers(method, path string) bool {
	prefix := r.Path[:max(strings.LastIndex(r.Path, "*"), 0)]
	return slices.Contains(r.methods(), method) && (path == r.Path || prefix != "" && strings.HasPrefix(path, prefix))
}

func (r llmRoute) narrowerThan(other llmRoute) bool {
	if order := compareWidth(r.Path, other.Path); order != 0 {
		return order > 0
	}
	return len(r.methods()) < len(other.methods()) &&
		!slices.ContainsFunc(r.methods(), func(m string) bool { return !slices.Contains(other.methods(), m) })
}

// compareWidth puts paths with a wildcard first, and then the shorter ones.
func compareWidth(a, b string) int {
	return cmp.Or(cmp.Compare(min(strings.Count(b, "*"), 1), min(strings.Count(a, "*"), 1)), cmp.Compare(len(a), len(b)))
}
