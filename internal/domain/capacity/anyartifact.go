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

import "github.com/crossplane-contrib/provider-apiplatform/internal/gateway"

// OfArtifact returns the size of an artifact of any kind. A kind needs a case only once it is measured.
func OfArtifact(a *gateway.AnyArtifact) Size {
	switch a.Spec.(type) {
	case gateway.RestAPISpec:
		return OfRestAPI(gateway.As[gateway.RestAPISpec](a))
	case gateway.MCPSpec:
		return OfMCP(gateway.As[gateway.MCPSpec](a))
	case gateway.LLMProviderSpec:
		return OfLLMProvider(gateway.As[gateway.LLMProviderSpec](a))
	case gateway.LLMProxySpec:
		return OfLLMProxy(gateway.As[gateway.LLMProxySpec](a))
	}
	return ofUnmeasured(a)
}

// A contentServer is a spec with content that a policy serves in place of the backend.
type contentServer interface{ ContentBytes() int }

// ofUnmeasured counts a route and a chain for each operation. The gateway may share some of those,
// so this errs on the large side.
func ofUnmeasured(a *gateway.AnyArtifact) Size {
	s, calls := a.Spec.Summary(), a.Spec.Served()
	operations := make([]operation, len(calls))
	for i, c := range calls {
		operations[i] = operation{c.Method, c.Path, policiesBytes(c.Policies, c.FaultPolicies)}
	}
	size := artifact{
		handle: a.Metadata.Name, summary: s, upstream: s.Upstream.Upstream,
		hosts: []string{s.Vhost}, operations: operations, policies: authBytes(s.Upstream.Auth),
	}.size()
	if server, ok := a.Spec.(contentServer); ok {
		size.Policies += server.ContentBytes()
	}
	return size
}
