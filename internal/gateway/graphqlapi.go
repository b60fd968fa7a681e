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

import (
	"cmp"
	"regexp"
	"strings"
)

// GraphQLAPI is a GraphQL API as the gateway reports it. Gateway 2026.10.0 adds the kind.
type GraphQLAPI = Artifact[GraphQLAPISpec]

// GraphQLAPIWrite creates a GraphQL API or replaces it.
type GraphQLAPIWrite = ArtifactWrite[GraphQLAPISpec]

// GraphQLAPISpec is everything a gateway accepts in the spec of a GraphQL API.
type GraphQLAPISpec struct {
	DisplayName string `json:"displayName"`
	Version     string `json:"version"`
	Context     string `json:"context"`
	// Upstream has URLs only. The gateway refuses a ref.
	Upstream          Upstreams `json:"upstream"`
	Policies          []Policy  `json:"policies,omitempty"`
	SubscriptionPlans []string  `json:"subscriptionPlans,omitempty"`
	DeploymentState   string    `json:"deploymentState,omitempty"`
}

// privateContext matches a context that WithVhost has put under a host from translate.NewPrivateHost.
var privateContext = regexp.MustCompile(`^/([a-z2-7]{26,}\.invalid)(.*)$`)

// Summary implements ArtifactSpec. It takes a private context apart, so that the API looks like any
// other artifact under a private host.
func (s GraphQLAPISpec) Summary() Summary {
	summary := Summary{
		DisplayName: s.DisplayName, Version: s.Version, Context: s.Context, DeploymentState: s.DeploymentState,
		Upstream: AuthenticatedUpstream{Upstream: s.Upstream.Main}, Sandbox: s.Upstream.Sandbox,
	}
	if parts := privateContext.FindStringSubmatch(s.Context); parts != nil {
		summary.Vhost, summary.Context = parts[1], cmp.Or(parts[2], "/")
	}
	return summary
}

// WithVhost implements ArtifactSpec, for a private host. The kind has no hosts, so the name becomes
// the first segment of the context. That frees the route too, and is as hard to guess.
func (s GraphQLAPISpec) WithVhost(host string) GraphQLAPISpec {
	s.Context = "/" + host + strings.TrimSuffix(s.Summary().Context, "/")
	return s
}

// Undeployed implements ArtifactSpec.
func (s GraphQLAPISpec) Undeployed() GraphQLAPISpec {
	s.DeploymentState = StateUndeployed
	return s
}

// WithAuth implements ArtifactSpec. A GraphQL API has no auth.
func (s GraphQLAPISpec) WithAuth(func(path string, a *Auth) *Auth) GraphQLAPISpec { return s }

func (GraphQLAPISpec) route() artifactRoute {
	return artifactRoute{KindGraphQLAPI, "graphql-apis", "graphqlApis"}
}

func (GraphQLAPISpec) droppedBy110() []FieldError { return nil }

// Served returns POST on exactly the context, and the preflight if the API has the policy cors.
func (s GraphQLAPISpec) Served() []ServedOperation {
	query := ServedOperation{Method: "POST", Exact: true, Policies: s.Policies}
	if s.Summary().Context == "/" {
		query.Path = "/"
	}
	if !hasCORS(s.Policies) {
		return []ServedOperation{query}
	}
	preflight := query
	preflight.Method = "OPTIONS"
	return []ServedOperation{query, preflight}
}

func (s GraphQLAPISpec) routes() []Route {
	summary := s.Summary()
	hosts := summary.Hosts()
	if s.Upstream.Sandbox != nil && summary.Vhost == "" {
		hosts = append(hosts, "sandbox-*")
	}
	return routesOf(summary, hosts, s.Served())
}
