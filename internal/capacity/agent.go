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

// OfAgent returns the size of an agent, as if each operation had a route and a chain in each
// transport. The gateway shares some of those, so this errs on the large side. It was not measured.
func OfAgent(a *gateway.Agent) Size {
	s, calls := a.Spec, a.Spec.Served()
	operations := make([]operation, len(calls))
	for i, c := range calls {
		operations[i] = operation{c.Method, c.Path, policiesBytes(c.Policies)}
	}
	size := artifact{
		handle: a.Metadata.Name, summary: s.Summary(), upstream: s.Upstream.Upstream,
		hosts: []string{s.Vhost}, operations: operations, policies: authBytes(s.Upstream.Auth),
	}.size()
	if cards := s.A2A.AgentCard; cards != nil && cards.Public != nil {
		size.Policies += len(cards.Public.Content)
	}
	if cards := s.A2A.AgentCard; cards != nil && cards.Protected != nil {
		size.Policies += len(cards.Protected.Content)
	}
	return size
}
