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

package capacity

import (
	"cmp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// What the parts of an artifact take beside the texts that are counted by their length.
const (
	routeBytes  = 485
	chainBytes  = 236
	policyBytes = 92
	// chainNameBytes is the field canonical_chain_key of a route.
	chainNameBytes = 30
	// llmRouteBytes names the provider and its template.
	llmRouteBytes = 65
	// headerPolicyBytes is a policy that the gateway adds to set a header or to deny a call.
	headerPolicyBytes = 200
	// credentialBytes is such a policy with a hidden value, taken to be a secret of 100 characters.
	// The chain lists a secret's value a second time, for the engine to redact it.
	credentialBytes = 430
	// templateBytes are the parameters that an LLM template adds to a policy of a path.
	templateBytes = 480
)

// OfRestAPI returns the size of an API, which is the same while it is undeployed.
func OfRestAPI(a *gateway.RestAPI) Size {
	s := a.Spec
	vhosts := cmp.Or(s.Vhosts, &gateway.Vhosts{})
	hosts := strings.Split(vhosts.Main, ";")
	if s.Upstream.Sandbox != nil {
		hosts = append(hosts, cmp.Or(vhosts.Sandbox, "sandbox-*"))
	}
	operations := make([]operation, len(s.Operations))
	for i, o := range s.Operations {
		operations[i] = operation{o.Method, o.Path, policiesBytes(o.Policies, o.FaultPolicies)}
		if o.Match != nil {
			operations[i].method, operations[i].path = o.Match.Method, o.Match.Path.Value
		}
	}
	return artifact{
		handle: a.Metadata.Name, summary: s.Summary(), upstream: s.Upstream.Main,
		hosts: hosts, operations: operations, policies: policiesBytes(s.Policies, s.FaultPolicies),
	}.size()
}

// OfMCP returns the size of an MCP proxy.
func OfMCP(a *gateway.MCP) Size {
	const endpoint, metadata = "/mcp", "/.well-known/oauth-protected-resource"
	s := a.Spec
	operations := []operation{{"GET", endpoint, 0}, {"POST", endpoint, 0}, {"DELETE", endpoint, 0}, {"GET", metadata, 0}}
	if slices.ContainsFunc(s.Policies, func(p gateway.Policy) bool { return p.Name == "cors" }) {
		operations = append(operations, operation{"OPTIONS", endpoint, 0}, operation{"OPTIONS", metadata, 0})
	}
	return artifact{
		handle: a.Metadata.Name, summary: s.Summary(), upstream: s.Upstream.Upstream,
		hosts: []string{s.Vhost}, operations: operations, policies: policiesBytes(s.Policies, s.FaultPolicies) + authBytes(s.Upstream.Auth),
	}.size()
}

// OfLLMProvider returns the size of an LLM provider.
func OfLLMProvider(a *gateway.LLMProvider) Size {
	if gateway.ServesOnlyModels(a.Spec) {
		return Size{}
	}
	s, paths, denial := a.Spec, llmPaths{}, 0
	if s.AccessControl.Mode != gateway.DenyAll {
		paths.add(everyCall(), 0)
		denial = headerPolicyBytes
	}
	for _, exception := range s.AccessControl.Exceptions {
		paths.add(exception, denial)
	}
	return artifact{
		handle: a.Metadata.Name, summary: s.Summary(), upstream: s.Upstream.Upstream, extra: llmRouteBytes + len(a.Metadata.Name),
		hosts: []string{s.Vhost}, operations: paths.with(s.LLMPolicies), policies: policiesBytes(s.GlobalPolicies, s.GlobalFaultPolicies) + authBytes(s.Upstream.Auth),
		llmPolicies: len(s.GlobalPolicies),
	}.size()
}

// OfLLMProxy returns the size of an LLM proxy.
func OfLLMProxy(a *gateway.LLMProxy) Size {
	// The proxy's credentials and transformers each have a condition that selects their provider.
	const conditionBytes = 130
	s, paths := a.Spec, llmPaths{}
	paths.add(everyCall(), 0)
	policies, extra := policiesBytes(s.GlobalPolicies, s.GlobalFaultPolicies)+headerPolicyBytes, llmRouteBytes+len(s.Provider.ID)
	for _, p := range s.Providers() {
		if n := authBytes(p.Auth); n > 0 {
			policies += n + conditionBytes
		}
		if t := p.Transformer; t != nil {
			policies += policyBytes + len(t.Type) + paramsBytes(t.Params) + conditionBytes
		}
		extra += optional(p.ID, p.ID)
	}
	return artifact{
		handle: a.Metadata.Name, summary: s.Summary(), upstream: gateway.Upstream{URL: "http://127.0.0.1:8080"}, extra: extra,
		hosts: []string{s.Vhost}, operations: paths.with(s.LLMPolicies), policies: policies, llmPolicies: len(s.GlobalPolicies),
	}.size()
}

// An artifact is an object of any kind that has routes: one for each operation and host.
type artifact struct {
	handle     string
	summary    gateway.Summary
	upstream   gateway.Upstream
	hosts      []string
	operations []operation
	// policies is the size of the policies that all chains repeat, and extra that of further fields
	// that all routes repeat.
	policies, extra int
	// llmPolicies is the number of an LLM provider's or proxy's global policies.
	llmPolicies int
}

type operation struct {
	method, path string
	policies     int
}

func (a artifact) size() Size {
	context, names := len(a.summary.ResolvedContext()), len(a.summary.DisplayName)+len(a.summary.Version)
	// A route has its upstream's host in the URL and in the name of a cluster.
	route := routeBytes + a.extra + names + len(a.handle) + context + 2*len(strings.TrimPrefix(a.upstream.URL, "http://"))
	for _, d := range a.summary.UpstreamDefinitions {
		route += optional(d.Name, cmp.Or(d.BasePath, "/"))
		if d.Name == a.upstream.Ref && len(d.Upstreams) > 0 {
			route += 3 * len(d.Upstreams[0].URL)
		}
	}
	var s Size
	for _, host := range a.hosts {
		for _, o := range a.operations {
			name := len(o.method) + context + len(o.path) + len(host)
			s.Routes += route + name + len(o.path) + len(host)
			s.ChainNames += chainNameBytes + name
			s.Policies += chainBytes + name + names + a.policies + o.policies
			s.TemplateParams += a.llmPolicies * templateBytes
		}
	}
	return s
}

// policiesBytes takes a fault policy to be as large as any other policy.
func policiesBytes(lists ...[]gateway.Policy) int {
	n := 0
	for _, p := range slices.Concat(lists...) {
		n += policyBytes + len(p.Name) + optional("executionCondition", p.ExecutionCondition) + paramsBytes(p.Params)
	}
	return n
}

func authBytes(auth *gateway.Auth) int {
	if auth != nil && len(auth.PolicyParams) > 0 {
		return policyBytes + len(auth.PolicyName) + paramsBytes(auth.PolicyParams)
	}
	if auth == nil || auth.Header == "" {
		return 0
	}
	return credentialBytes + len(auth.Header)
}

// llmPaths has the size of the policies of each method and path of an LLM provider or proxy.
type llmPaths map[[2]string]int

func everyCall() gateway.LLMRoute { return gateway.LLMRoute{Path: "/*", Methods: []string{"*"}} }

func methodsOf(r gateway.LLMRoute) []string {
	if slices.Contains(r.Methods, "*") {
		return []string{"GET", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"}
	}
	return r.Methods
}

func (l llmPaths) add(r gateway.LLMRoute, policies int) {
	for _, method := range methodsOf(r) {
		l[[2]string{method, r.Path}] += policies
	}
}

// with returns the operations after the policies of paths are attached. A path with a wildcard
// gives its policy to all operations below it.
func (l llmPaths) with(p gateway.LLMPolicies) []operation {
	policies := slices.Concat(p.OperationPolicies, p.Policies, p.OperationFaultPolicies)
	for _, policy := range policies {
		for _, path := range policy.Paths {
			l.split(path.LLMRoute)
		}
	}
	for _, policy := range policies {
		for _, path := range policy.Paths {
			l.attach(path.LLMRoute, templateBytes+policiesBytes([]gateway.Policy{{Name: policy.Name, ExecutionCondition: policy.ExecutionCondition, Params: path.Params}}))
		}
	}
	operations := make([]operation, 0, len(l))
	for key, n := range l {
		operations = append(operations, operation{key[0], key[1], n})
	}
	return operations
}

// split makes a path an operation of its own, for the methods that an operation already takes.
func (l llmPaths) split(r gateway.LLMRoute) {
	for key := range l {
		if covers(key[1], r.Path) && slices.Contains(methodsOf(r), key[0]) {
			l.add(gateway.LLMRoute{Path: r.Path, Methods: []string{key[0]}}, 0)
		}
	}
}

func covers(pattern, path string) bool {
	prefix, wildcard := strings.CutSuffix(pattern, "*")
	return pattern == path || wildcard && strings.HasPrefix(path, prefix)
}

func (l llmPaths) attach(r gateway.LLMRoute, policy int) {
	for key := range l {
		if covers(r.Path, key[1]) && slices.Contains(methodsOf(r), key[0]) {
			l[key] += policy
		}
	}
}
