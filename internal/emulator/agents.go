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
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
)

// Agents is the kind of A2A agents.
const Agents Kind = "agents"

// agentKind does not check a managed card's content, and its router does not ask for the header A2A-Version.
var agentKind = &artifactKind{
	collection: Agents, list: "agents", noun: "Agent", plural: "agents",
	operations: agentOperations, hasKeys: true, newer: true, keepsCertificates: true, resolvesContext: true, rendering: renderThenPaste,
	fields:   []string{"upstream", "upstreamDefinitions", "a2a"},
	validate: validateAgent,
	respond: func(f writeFailure, update bool, handle string) (int, string) {
		switch {
		case f.cause == causeAbsent, f.cause == causeDatabase && update:
			return http.StatusNotFound, fmt.Sprintf("Agent with handle '%s' not found", handle)
		case f.cause == causeDatabase:
			return http.StatusInternalServerError, "Failed to persist the agent"
		case f.cause == causeConflict:
			return http.StatusConflict, f.message
		}
		return http.StatusBadRequest, f.message
	},
}

type a2a struct {
	AgentCard        *agentCards `json:"agentCard,omitempty"`
	OperationConfigs struct {
		FaultPolicies *[]policy       `json:"faultPolicies,omitempty"`
		Operations    *[]a2aOperation `json:"operations,omitempty"`
		Policies      *[]policy       `json:"policies,omitempty"`
		Transports    []a2aTransport  `json:"transports"`
	} `json:"operationConfigs"`
	ProtocolVersion string `json:"protocolVersion"`
}

func (a *a2a) dropFaultPolicies() {
	a.OperationConfigs.FaultPolicies = nil
	operations := value(a.OperationConfigs.Operations)
	for i := range operations {
		operations[i].FaultPolicies = nil
	}
	if card := value(a.AgentCard).Public; card != nil {
		card.FaultPolicies = nil
	}
}

type a2aTransport struct {
	PathPrefix      *string `json:"pathPrefix,omitempty"`
	ProtocolBinding string  `json:"protocolBinding"`
}

type a2aOperation struct {
	FaultPolicies *[]policy   `json:"faultPolicies,omitempty"`
	Name          string      `json:"name"`
	Policies      *[]policy   `json:"policies,omitempty"`
	Resilience    *resilience `json:"resilience,omitempty"`
}

type agentCards struct {
	Protected *agentCard  `json:"protected,omitempty"`
	Public    *publicCard `json:"public,omitempty"`
}

type agentCard struct {
	Content     *map[string]any `json:"content,omitempty"`
	Mode        string          `json:"mode,omitempty"`
	RewriteURLs *bool           `json:"rewriteUrls,omitempty"`
	Signing     *struct {
		Enabled bool `json:"enabled"`
	} `json:"signing,omitempty"`
}

type publicCard struct {
	agentCard

	FaultPolicies *[]policy `json:"faultPolicies,omitempty"`
	Path          *string   `json:"path,omitempty"`
	Policies      *[]policy `json:"policies,omitempty"`
}

const (
	bindingJSONRPC = "JSONRPC"
	bindingHTTP    = "HTTP+JSON"
	cardManaged    = "managed"
	pushConfigs    = "/tasks/{id}/pushNotificationConfigs"
)

// An a2aBinding is the route of an operation in the binding HTTP+JSON.
type a2aBinding struct{ operation, method, path string }

var a2aBindings = []a2aBinding{
	{"SendMessage", http.MethodPost, "/message:send"},
	{"SendStreamingMessage", http.MethodPost, "/message:stream"},
	{"ListTasks", http.MethodGet, "/tasks"},
	{"GetTask", http.MethodGet, "/tasks/{id}"},
	{"CancelTask", http.MethodPost, "/tasks/{id}:cancel"},
	{"SubscribeToTask", http.MethodPost, "/tasks/{id}:subscribe"},
	{"CreateTaskPushNotificationConfig", http.MethodPost, pushConfigs},
	{"ListTaskPushNotificationConfigs", http.MethodGet, pushConfigs},
	{"GetTaskPushNotificationConfig", http.MethodGet, pushConfigs + "/{configId}"},
	{"DeleteTaskPushNotificationConfig", http.MethodDelete, pushConfigs + "/{configId}"},
	{"GetExtendedAgentCard", http.MethodGet, "/extendedAgentCard"},
}

var agentVersionRule = regexp.MustCompile(`^v\d+\.\d+$`)

func validateAgent(g *Gateway, doc artifactDoc) string {
	r, spec, protocol := &report{}, doc.Spec, value(doc.Spec.A2A)
	if doc.Kind != "Agent" {
		r.add("kind", "must be Agent")
	}
	r.metadata(doc.Metadata)
	r.friendlyName("Agent", spec.DisplayName, 100)
	if !agentVersionRule.MatchString(spec.Version) {
		r.add("spec.version", "must look like v1.0")
	}
	if spec.Context != nil {
		r.context(*spec.Context)
	}
	r.backend(spec)
	r.inlineTLS("spec.upstream", value(spec.Upstream).upstream)
	r.definitionsTLS(spec.UpstreamDefinitions, g.store.trust.stored)
	r.resilience("spec.resilience", spec.Resilience)
	if protocol.ProtocolVersion != "1.0" {
		r.add("spec.a2a.protocolVersion", "must be 1.0")
	}
	g.validateAgentOperations(r, protocol)
	cards := value(protocol.AgentCard)
	r.agentCard("spec.a2a.agentCard.public", value(cards.Public).agentCard)
	r.agentCard("spec.a2a.agentCard.protected", value(cards.Protected))
	g.validatePolicies(r, "spec.a2a.agentCard.public.policies", value(cards.Public).Policies)
	g.validatePolicies(r, "spec.a2a.agentCard.public.faultPolicies", value(cards.Public).FaultPolicies)
	return r.refusal("Configuration validation failed with ", "error")
}

func (g *Gateway) validateAgentOperations(r *report, protocol a2a) {
	const field = "spec.a2a.operationConfigs"
	configs, free := protocol.OperationConfigs, map[string]bool{bindingJSONRPC: true, bindingHTTP: true}
	if len(configs.Transports) == 0 {
		r.add(field+".transports", "must not be empty")
	}
	for i, t := range configs.Transports {
		if !free[t.ProtocolBinding] {
			r.add(fmt.Sprintf("%s.transports[%d].protocolBinding", field, i), "is unknown or repeated")
		}
		delete(free, t.ProtocolBinding)
	}
	g.validatePolicies(r, field+".policies", configs.Policies)
	g.validatePolicies(r, field+".faultPolicies", configs.FaultPolicies)
	for i, o := range value(configs.Operations) {
		at := fmt.Sprintf("%s.operations[%d]", field, i)
		if !slices.ContainsFunc(a2aBindings, func(b a2aBinding) bool { return b.operation == o.Name }) {
			r.add(at+".name", "is no operation of A2A 1.0")
		}
		r.resilience(at+".resilience", o.Resilience)
		g.validatePolicies(r, at+".policies", o.Policies)
		g.validatePolicies(r, at+".faultPolicies", o.FaultPolicies)
	}
}

func (r *report) agentCard(field string, c agentCard) {
	switch managed := c.Mode == cardManaged; {
	case managed != (len(value(c.Content)) > 0):
		r.add(field+".content", "belongs to the mode managed, which needs it")
	case managed && c.RewriteURLs != nil:
		r.add(field+".rewriteUrls", "belongs to the mode passthrough")
	case c.Signing != nil && (!managed || c.Signing.Enabled):
		r.add(field+".signing", "is not supported")
	}
}

// agentOperations returns the routes of the transports, and that of the public card. A Call has no
// body, so every call to the JSON-RPC endpoint is a SendMessage.
func agentOperations(b build) (routes []route) {
	protocol := value(b.spec.A2A)
	chainOf := func(operation string) []step {
		chain := stepsOf(protocol.OperationConfigs.Policies)
		for _, o := range value(protocol.OperationConfigs.Operations) {
			if o.Name == operation {
				chain = append(chain, stepsOf(o.Policies)...)
			}
		}
		return chain
	}
	for _, t := range protocol.OperationConfigs.Transports {
		prefix := strings.TrimSuffix(value(t.PathPrefix), "/")
		if t.ProtocolBinding == bindingJSONRPC {
			routes = append(routes, route{method: http.MethodPost, path: cmp.Or(prefix, "/"), exact: true, chain: chainOf("SendMessage")})
			continue
		}
		for _, to := range a2aBindings {
			routes = append(routes, route{method: to.method, path: prefix + to.path, exact: true, chain: chainOf(to.operation)})
		}
	}
	card := value(value(protocol.AgentCard).Public)
	chain := stepsOf(card.Policies)
	if card.Mode == cardManaged {
		chain = append(chain, step{name: policyRespond, params: map[string]any{"statusCode": float64(http.StatusOK)}})
	}
	return append(routes, route{method: http.MethodGet, path: cmp.Or(value(card.Path), "/.well-known/agent-card.json"), exact: true, chain: chain})
}

// AddAgent creates an agent by hand. It reports false if the handle is taken, or if the version
// lacks the kind.
func (g *Gateway) AddAgent(handle string) bool {
	protocol := &a2a{ProtocolVersion: "1.0"}
	protocol.OperationConfigs.Transports = []a2aTransport{{ProtocolBinding: bindingJSONRPC}}
	return g.addArtifact(Agents, "Agent", handle, artifactSpec{Upstream: exampleBackend(), A2A: protocol})
}
