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

// MCP is a proxy for a Model Context Protocol server.
type MCP = Artifact[MCPSpec]

// MCPWrite creates an MCP proxy or replaces it.
type MCPWrite = ArtifactWrite[MCPSpec]

// MCPs returns the calls for MCP proxies.
func (c *Client) MCPs() Artifacts[MCPSpec] { return ArtifactsOf[MCPSpec](c) }

// MCPSpec is everything a gateway accepts in the spec of an MCP proxy.
type MCPSpec struct {
	Common

	SpecVersion         string               `json:"specVersion,omitempty"`
	SpecVersions        []string             `json:"specVersions,omitempty"`
	UpstreamDefinitions []UpstreamDefinition `json:"upstreamDefinitions,omitempty"`
	// Upstream.Auth cannot be removed on gateway 1.2.0, only replaced: an update without it keeps
	// the stored one, and every type needs a header and a value.
	Upstream  AuthenticatedUpstream `json:"upstream"`
	Policies  []Policy              `json:"policies,omitempty"`
	Tools     []MCPTool             `json:"tools,omitempty"`
	Resources []MCPResource         `json:"resources,omitempty"`
	Prompts   []MCPPrompt           `json:"prompts,omitempty"`

	FaultPolicies []Policy `json:"faultPolicies,omitempty" since:"2026.10.0"`

	SubscriptionPlans []string `json:"subscriptionPlans,omitempty" since:"2.0.0-alpha"`
}

// MCPItem names and describes a tool, resource, prompt or argument.
type MCPItem struct {
	Name        string `json:"name"`
	Title       string `json:"title,omitempty"`
	Description string `json:"description,omitempty"`
}

// MCPTool describes a tool. Its schemas are JSON in a string.
type MCPTool struct {
	MCPItem

	InputSchema  string `json:"inputSchema,omitempty"`
	OutputSchema string `json:"outputSchema,omitempty"`
}

// MCPResource describes a resource.
type MCPResource struct {
	MCPItem

	URI      string `json:"uri"`
	MimeType string `json:"mimeType,omitempty"`
	Size     *int64 `json:"size,omitempty"`
}

// MCPPrompt describes a prompt.
type MCPPrompt struct {
	MCPItem

	Arguments []MCPPromptArgument `json:"arguments,omitempty"`
}

// MCPPromptArgument describes an argument of a prompt.
type MCPPromptArgument struct {
	MCPItem

	Required *bool `json:"required,omitempty"`
}

// Summary implements ArtifactSpec.
func (s MCPSpec) Summary() Summary { return s.summary(s.Upstream, s.UpstreamDefinitions) }

// WithVhost implements ArtifactSpec.
func (s MCPSpec) WithVhost(host string) MCPSpec {
	s.Vhost = host
	return s
}

// Undeployed implements ArtifactSpec.
func (s MCPSpec) Undeployed() MCPSpec {
	s.DeploymentState = StateUndeployed
	return s
}

// WithAuth implements ArtifactSpec.
func (s MCPSpec) WithAuth(replace func(path string, a *Auth) *Auth) MCPSpec {
	s.Upstream.Auth = replace("upstream.auth", s.Upstream.Auth)
	return s
}

func (MCPSpec) route() artifactRoute { return artifactRoute{KindMCP, "mcp-proxies", "mcpProxies"} }

func (s MCPSpec) droppedBy110() []FieldError {
	return removeIfSet(fieldUse{"resilience", s.Resilience.isSet()}, fieldUse{"upstreamDefinitions", len(s.UpstreamDefinitions) > 0})
}
