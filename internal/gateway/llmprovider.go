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

// LLMProvider is the connection to an LLM vendor's API.
type LLMProvider = Artifact[LLMProviderSpec]

// LLMProviderWrite creates an LLM provider or replaces it.
type LLMProviderWrite = ArtifactWrite[LLMProviderSpec]

// LLMProviders returns the calls for LLM providers.
func (c *Client) LLMProviders() Artifacts[LLMProviderSpec] { return ArtifactsOf[LLMProviderSpec](c) }

// LLMProviderSpec is everything a gateway accepts in the spec of an LLM provider.
type LLMProviderSpec struct {
	Common

	// Template is the handle of a template, or an expression that the gateway renders to a handle.
	Template            string                `json:"template"`
	UpstreamDefinitions []UpstreamDefinition  `json:"upstreamDefinitions,omitempty"`
	Upstream            AuthenticatedUpstream `json:"upstream"`
	AccessControl       AccessControl         `json:"accessControl,omitzero"`

	// Exposure is in no manifest, so it stays an unknown field. See ServesOnlyModels.
	Exposure string `json:"exposure,omitempty" since:"2.0.0-alpha"`

	LLMPolicies
}

// Modes of an AccessControl.
const (
	AllowAll = "allow_all"
	DenyAll  = "deny_all"
)

// AccessControl says which paths of a vendor's API the gateway forwards.
type AccessControl struct {
	Mode       string     `json:"mode"`
	Exceptions []LLMRoute `json:"exceptions,omitempty"`
}

// LLMRoute selects requests by path and method. Both may be wildcards.
type LLMRoute struct {
	Path    string   `json:"path"`
	Methods []string `json:"methods"`
}

// LLMPolicies are the policies of an LLM provider or proxy.
type LLMPolicies struct {
	GlobalPolicies    []Policy     `json:"globalPolicies,omitempty"`
	OperationPolicies []PathPolicy `json:"operationPolicies,omitempty"`
	// Policies is the older form of OperationPolicies, which has no execution condition.
	Policies []PathPolicy `json:"policies,omitempty"`

	GlobalFaultPolicies []Policy `json:"globalFaultPolicies,omitempty" since:"2026.10.0"`

	OperationFaultPolicies []PathPolicy `json:"operationFaultPolicies,omitempty" since:"2026.10.0"`
}

// PathPolicy applies a policy to some paths.
type PathPolicy struct {
	Name               string       `json:"name"`
	Version            string       `json:"version"`
	ExecutionCondition string       `json:"executionCondition,omitempty"`
	Paths              []PolicyPath `json:"paths"`
}

// PolicyPath holds a policy's params for some requests.
type PolicyPath struct {
	LLMRoute

	Params Params `json:"params,omitempty"`
}

// Summary implements ArtifactSpec.
func (s LLMProviderSpec) Summary() Summary { return s.summary(s.Upstream, s.UpstreamDefinitions) }

// WithVhost implements ArtifactSpec. The gateway refuses a host for an LLM provider without a route.
func (s LLMProviderSpec) WithVhost(host string) LLMProviderSpec {
	if !ServesOnlyModels(s) {
		s.Vhost = host
	}
	return s
}

// Undeployed implements ArtifactSpec.
func (s LLMProviderSpec) Undeployed() LLMProviderSpec {
	s.DeploymentState = StateUndeployed
	return s
}

// WithAuth implements ArtifactSpec.
func (s LLMProviderSpec) WithAuth(replace func(path string, a *Auth) *Auth) LLMProviderSpec {
	s.Upstream.Auth = replace("upstream.auth", s.Upstream.Auth)
	return s
}

func (LLMProviderSpec) route() artifactRoute {
	return artifactRoute{KindLLMProvider, "llm-providers", "providers"}
}

func (s LLMProviderSpec) droppedBy110() []FieldError {
	return append(s.LLMPolicies.droppedBy110(), removeIfSet(
		fieldUse{"resilience", s.Resilience.isSet()},
		fieldUse{"upstreamDefinitions", len(s.UpstreamDefinitions) > 0})...)
}

func (p LLMPolicies) droppedBy110() []FieldError {
	fields := removeIfSet(fieldUse{"globalPolicies", len(p.GlobalPolicies) > 0}, fieldUse{"operationPolicies", len(p.OperationPolicies) > 0})
	for i := range fields {
		fields[i].Message = "use policies instead"
	}
	return fields
}
