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
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// GraphQLAPIs is the kind of GraphQL APIs.
const GraphQLAPIs Kind = "graphql-apis"

// graphQLKind came with gateway 2026.10.0.
var graphQLKind = &artifactKind{
	collection: GraphQLAPIs, list: "graphqlApis", noun: "GraphQLApi", plural: "GraphQL APIs",
	operations: graphQLOperations, hasKeys: true, newer: true, since2026100: true, twoBackends: true, alwaysDeployed: true,
	fields:   []string{"upstream", "subscriptionPlans"},
	lacks:    []string{"vhost", "resilience"},
	validate: validateGraphQLAPI,
	respond: func(f writeFailure, _ bool, handle string) (int, string) {
		switch f.cause {
		case causeAbsent:
			return http.StatusNotFound, fmt.Sprintf("GraphQLApi with handle '%s' not found", handle)
		case causeDatabase:
			return http.StatusInternalServerError, "Failed to store the configuration"
		case causeConflict:
			return http.StatusConflict, f.message
		case causeRendering, causeInvalid, causeDependency:
		}
		return http.StatusBadRequest, f.message
	},
}

func validateGraphQLAPI(g *Gateway, doc artifactDoc) string {
	r, spec, backends := &report{}, doc.Spec, value(doc.Spec.Upstream)
	if doc.Kind != "GraphQLApi" {
		r.add("kind", "must be GraphQLApi")
	}
	r.metadata(doc.Metadata)
	r.friendlyName("GraphQL API", spec.DisplayName, 100)
	if !templated(spec.Version) && !versionRule.MatchString(spec.Version) {
		r.add("spec.version", "must look like v1.0")
	}
	r.context(value(spec.Context))
	r.inlineTLS("spec.upstream.main", value(backends.Main))
	r.inlineTLS("spec.upstream.sandbox", value(backends.Sandbox))
	r.upstream("spec.upstream.main", value(backends.Main), nil)
	if backends.Sandbox != nil {
		r.upstream("spec.upstream.sandbox", *backends.Sandbox, nil)
	}
	if i := slices.IndexFunc(value(spec.Policies), func(p pathPolicy) bool { return p.Name == policyMTLS }); i >= 0 {
		r.add(fmt.Sprintf("spec.policies[%d]", i), "mtls-auth is for REST APIs only")
	}
	g.validatePolicies(r, "spec.policies", withoutPaths(spec.Policies))
	return r.refusal("Configuration validation failed with ", "error")
}

// graphQLOperations returns POST on exactly the context, and OPTIONS for the policy cors.
func graphQLOperations(b build) []route {
	r := route{method: http.MethodPost, exact: true, fixed: true, chain: globalSteps(withoutPaths(b.spec.Policies))}
	if value(b.spec.Context) == "/" {
		r.path = "/"
	}
	routes := []route{r}
	if slices.ContainsFunc(r.chain, func(s step) bool { return strings.EqualFold(s.name, "cors") }) {
		r.method = http.MethodOptions
		routes = append(routes, r)
	}
	return routes
}

// AddGraphQLAPI creates a GraphQL API by hand. It reports false if the handle is taken, or if the
// version lacks the kind.
func (g *Gateway) AddGraphQLAPI(handle string) bool {
	return g.addArtifact(GraphQLAPIs, "GraphQLApi", handle, artifactSpec{Upstream: &authUpstream{Main: &exampleBackend().upstream}})
}
