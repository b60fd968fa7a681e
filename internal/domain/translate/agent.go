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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Agent returns the body for a spec. Owner is the value of the owner annotation, if any. The auth has
// no value yet.
func Agent(handle string, p v1alpha1.AgentParameters, owner string) (gateway.AgentWrite, error) {
	out, err := artifact[gateway.AgentSpec](handle, p, p.Labels, p.Annotations, owner)
	// No response shows $version, so it could not be compared.
	out.Spec.Context = out.Spec.Summary().ResolvedContext()
	return out, err
}

// AgentParameters returns the spec of an agent.
func AgentParameters(agent *gateway.Agent) (v1alpha1.AgentParameters, error) {
	p, err := parameters[v1alpha1.AgentParameters](agent.Spec)
	p.Labels, p.Annotations = maps.Clone(agent.Metadata.Labels), userAnnotations(agent.Metadata)
	return p, err
}
