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
	"slices"
	"strings"
)

// Agent is a proxy for an agent that speaks the Agent2Agent protocol. Gateway 2026.09.24 adds the kind.
type Agent = Artifact[AgentSpec]

// AgentWrite creates an agent or replaces it.
type AgentWrite = ArtifactWrite[AgentSpec]

// AgentSpec is everything a gateway accepts in the spec of an agent. Responses resolve $version
// in its context.
type AgentSpec struct {
	Common

	UpstreamDefinitions []UpstreamDefinition `json:"upstreamDefinitions,omitempty"`
	// Upstream.Auth sends its header for every type but none. The gateway ignores its policy.
	Upstream AuthenticatedUpstream `json:"upstream"`
	A2A      A2A                   `json:"a2a"`
}

// A2A has an agent's settings for the protocol.
type A2A struct {
	ProtocolVersion  string              `json:"protocolVersion"`
	OperationConfigs A2AOperationConfigs `json:"operationConfigs"`
	AgentCard        *AgentCards         `json:"agentCard,omitempty"`
}

// A2AOperationConfigs say where the operations are served, and under which policies.
type A2AOperationConfigs struct {
	Transports []A2ATransport `json:"transports"`
	Policies   []Policy       `json:"policies,omitempty"`
	Operations []A2AOperation `json:"operations,omitempty"`

	FaultPolicies []Policy `json:"faultPolicies,omitempty" since:"2026.10.0"`
}

// An A2ATransport serves the operations in one protocol binding, JSONRPC or HTTP+JSON.
type A2ATransport struct {
	ProtocolBinding string `json:"protocolBinding"`
	PathPrefix      string `json:"pathPrefix,omitempty"`
}

// An A2AOperation has the settings of one operation.
type A2AOperation struct {
	Name       string      `json:"name"`
	Policies   []Policy    `json:"policies,omitempty"`
	Resilience *Resilience `json:"resilience,omitempty"`

	FaultPolicies []Policy `json:"faultPolicies,omitempty" since:"2026.10.0"`
}

// AgentCards are the two cards of an agent.
type AgentCards struct {
	Public    *PublicAgentCard `json:"public,omitempty"`
	Protected *AgentCard       `json:"protected,omitempty"`
}

// An AgentCard describes an agent to its clients.
type AgentCard struct {
	Mode        string            `json:"mode,omitempty"`
	Content     Params            `json:"content,omitempty"`
	RewriteURLs *bool             `json:"rewriteUrls,omitempty"`
	Signing     *AgentCardSigning `json:"signing,omitempty"`
}

// AgentCardSigning says whether the gateway signs a card.
type AgentCardSigning struct {
	Enabled bool `json:"enabled"`
}

// A PublicAgentCard has a route of its own.
type PublicAgentCard struct {
	AgentCard

	Path     string   `json:"path,omitempty"`
	Policies []Policy `json:"policies,omitempty"`

	FaultPolicies []Policy `json:"faultPolicies,omitempty" since:"2026.10.0"`
}

// Summary implements ArtifactSpec.
func (s AgentSpec) Summary() Summary { return s.summary(s.Upstream, s.UpstreamDefinitions) }

// WithVhost implements ArtifactSpec.
func (s AgentSpec) WithVhost(host string) AgentSpec {
	s.Vhost = host
	return s
}

// Undeployed implements ArtifactSpec.
func (s AgentSpec) Undeployed() AgentSpec {
	s.DeploymentState = StateUndeployed
	return s
}

// WithAuth implements ArtifactSpec.
func (s AgentSpec) WithAuth(replace func(path string, a *Auth) *Auth) AgentSpec {
	s.Upstream.Auth = replace("upstream.auth", s.Upstream.Auth)
	return s
}

func (AgentSpec) route() artifactRoute { return artifactRoute{KindAgent, "agents", "agents"} }

func (AgentSpec) droppedBy110() []FieldError { return nil }

// a2aOperations are those of A2A 1.0, with their routes in the binding HTTP+JSON.
var a2aOperations = []struct{ name, method, path string }{
	{"SendMessage", "POST", "/message:send"},
	{"SendStreamingMessage", "POST", "/message:stream"},
	{"GetTask", "GET", "/tasks/{id}"},
	{"ListTasks", "GET", "/tasks"},
	{"CancelTask", "POST", "/tasks/{id}:cancel"},
	{"SubscribeToTask", "POST", "/tasks/{id}:subscribe"},
	{"CreateTaskPushNotificationConfig", "POST", "/tasks/{id}/pushNotificationConfigs"},
	{"GetTaskPushNotificationConfig", "GET", "/tasks/{id}/pushNotificationConfigs/{configId}"},
	{"ListTaskPushNotificationConfigs", "GET", "/tasks/{id}/pushNotificationConfigs"},
	{"DeleteTaskPushNotificationConfig", "DELETE", "/tasks/{id}/pushNotificationConfigs/{configId}"},
	{"GetExtendedAgentCard", "GET", "/extendedAgentCard"},
}

// PublicCardOperation is the Name of the operation that serves an agent's public card.
const PublicCardOperation = "the public card"

// Served returns each operation in each transport, and then the public card. The operations of
// JSONRPC share one path.
func (s AgentSpec) Served() (all []ServedOperation) {
	configs := s.A2A.OperationConfigs
	for _, t := range configs.Transports {
		for _, o := range a2aOperations {
			c := ServedOperation{Name: o.name, Method: "POST", Path: strings.TrimSuffix(t.PathPrefix, "/"), Policies: configs.Policies, FaultPolicies: configs.FaultPolicies}
			if t.ProtocolBinding != "JSONRPC" {
				c.Method, c.Path = o.method, c.Path+o.path
			}
			if i := slices.IndexFunc(configs.Operations, func(own A2AOperation) bool { return own.Name == o.name }); i >= 0 {
				c.Policies = slices.Concat(c.Policies, configs.Operations[i].Policies)
				c.FaultPolicies = slices.Concat(configs.Operations[i].FaultPolicies, c.FaultPolicies)
			}
			all = append(all, c)
		}
	}
	card := cmp.Or(cmp.Or(s.A2A.AgentCard, &AgentCards{}).Public, &PublicAgentCard{})
	return append(all, ServedOperation{Name: PublicCardOperation, Method: "GET", Path: cmp.Or(card.Path, "/.well-known/agent-card.json"), Policies: card.Policies, FaultPolicies: card.FaultPolicies})
}

func (s AgentSpec) routes() []Route {
	var operations []ServedOperation
	for _, o := range s.Served() {
		if o.Path == "" && strings.Trim(s.Context, "/") == "" {
			o.Path = "/"
		}
		if operations = append(operations, o); hasCORS(o.Policies) {
			operations = append(operations, ServedOperation{Method: "OPTIONS", Path: o.Path})
		}
	}
	all := mainRoutes(s.Summary(), operations)
	slices.SortFunc(all, Route.Compare)
	return slices.Compact(all)
}

func (s AgentSpec) matched() (all []ServedOperation) {
	for _, o := range s.Served() {
		o.Path, o.Exact = cmp.Or(o.Path, "/"), true
		// A preflight counts only if the agent has its route.
		all = append(all, o, ServedOperation{Method: "OPTIONS", Path: o.Path, Exact: true, Policies: o.Policies})
	}
	return all
}

// ContentBytes returns the size of the cards that the gateway serves itself.
func (s AgentSpec) ContentBytes() int {
	cards := cmp.Or(s.A2A.AgentCard, &AgentCards{})
	return len(cmp.Or(cards.Public, &PublicAgentCard{}).Content) + len(cmp.Or(cards.Protected, &AgentCard{}).Content)
}
