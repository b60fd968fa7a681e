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

package gateway

import "strings"

// From 2.0.0-alpha on, a gateway's network access control can refuse the URL of a backend. It then refuses every
// write with that URL, also one that undeploys the artifact.

// NoBackendHost is the host of an undeployed artifact that cannot keep its own backend. It ends in a dot, so that no
// DNS search domain can complete it.
const NoBackendHost = "undeployed.invalid."

const noBackend = "http://" + NoBackendHost

// RefusesURL reports whether the gateway's network access control has refused a write.
func RefusesURL(err error) bool {
	e := AsError(err)
	return e != nil && e.Reason == ReasonInvalid && strings.Contains(e.Message, "network access control")
}

// WithoutBackends returns a copy of a spec whose only backend does not exist. An LLM proxy has no backend, and park
// replaces that of a GraphQL API.
func WithoutBackends[S ArtifactSpec[S]](spec S) S {
	none := Upstream{URL: noBackend}
	switch s := any(&spec).(type) {
	case *RestAPISpec:
		s.Upstream, s.UpstreamDefinitions = Upstreams{Main: none}, nil
	case *MCPSpec:
		s.Upstream.Upstream, s.UpstreamDefinitions = none, nil
	case *LLMProviderSpec:
		s.Upstream.Upstream, s.UpstreamDefinitions = none, nil
	case *AgentSpec:
		s.Upstream.Upstream, s.UpstreamDefinitions = none, nil
	}
	return spec
}
