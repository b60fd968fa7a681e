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

package translate

import (
	"maps"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// GraphQLAPI returns the body for a spec. Owner is the value of the owner annotation, if any.
func GraphQLAPI(handle string, p v1alpha1.GraphQLApiParameters, owner string) (gateway.GraphQLAPIWrite, error) {
	return artifact[gateway.GraphQLAPISpec](handle, p, p.Labels, p.Annotations, owner)
}

// GraphQLAPIParameters returns the spec of a GraphQL API.
func GraphQLAPIParameters(api *gateway.GraphQLAPI) (v1alpha1.GraphQLApiParameters, error) {
	p, err := parameters[v1alpha1.GraphQLApiParameters](api.Spec)
	p.Labels, p.Annotations = maps.Clone(api.Metadata.Labels), userAnnotations(api.Metadata)
	return p, err
}

// GraphQLAPIChanges is ArtifactChanges for a GraphQL API. A context with $version resolved is no
// difference, because the gateway resolves it in some lists.
func GraphQLAPIChanges(desired gateway.GraphQLAPIWrite, observed *gateway.GraphQLAPI) ([]Change, error) {
	want, got := desired.Spec.Summary(), observed.Spec.Summary()
	if want.Vhost == got.Vhost && want.ResolvedContext() == got.Context {
		desired.Spec.Context = observed.Spec.Context
	}
	changes, err := ArtifactChanges(desired, observed)
	i := slices.IndexFunc(changes, func(c Change) bool { return c.Path == "spec.context" })
	switch {
	case i < 0:
	case want.Context == got.Context:
		// Only the private segment differs, which DescribeArtifact keeps from users as it does a host.
		changes[i] = Change{Path: "spec.vhost", Desired: want.Vhost, Observed: got.Vhost}
	default:
		changes[i].Desired, changes[i].Observed = want.Context, got.Context
	}
	return changes, err
}
