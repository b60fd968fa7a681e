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
	"encoding/json"
	"maps"
	"net/http"
	"slices"
)

// artifactDoc is an MCP proxy, LLM provider, LLM proxy or agent as gateways keep it.
type artifactDoc struct {
	APIVersion string       `json:"apiVersion"`
	Kind       string       `json:"kind"`
	Metadata   metadata     `json:"metadata"`
	Spec       artifactSpec `json:"spec"`
	Status     *apiStatus   `json:"status,omitempty"`
}

// artifactSpec has the fields of all kinds. artifactKind.fields says which belong to one.
type artifactSpec struct {
	A2A                    *a2a                  `json:"a2a,omitempty"`
	AccessControl          *accessControl        `json:"accessControl,omitempty"`
	AdditionalProviders    *[]proxyProvider      `json:"additionalProviders,omitempty"`
	Context                *string               `json:"context,omitempty"`
	DeploymentState        *string               `json:"deploymentState,omitempty"`
	DisplayName            string                `json:"displayName"`
	Exposure               string                `json:"exposure,omitempty"`
	FaultPolicies          *[]policy             `json:"faultPolicies,omitempty"`
	GlobalFaultPolicies    *[]policy             `json:"globalFaultPolicies,omitempty"`
	GlobalPolicies         *[]policy             `json:"globalPolicies,omitempty"`
	InboundTemplate        string                `json:"inboundTemplate,omitempty"`
	OperationFaultPolicies *[]pathPolicy         `json:"operationFaultPolicies,omitempty"`
	OperationPolicies      *[]pathPolicy         `json:"operationPolicies,omitempty"`
	Policies               *[]pathPolicy         `json:"policies,omitempty"`
	Prompts                *[]mcpPrompt          `json:"prompts,omitempty"`
	Provider               *proxyProvider        `json:"provider,omitempty"`
	Providers              *[]listedProvider     `json:"providers,omitempty"`
	Resilience             *resilience           `json:"resilience,omitempty"`
	Resources              *[]mcpResource        `json:"resources,omitempty"`
	SpecVersion            *string               `json:"specVersion,omitempty"`
	SpecVersions           *[]string             `json:"specVersions,omitempty"`
	SubscriptionPlans      *[]string             `json:"subscriptionPlans,omitempty"`
	Template               string                `json:"template,omitempty"`
	Tools                  *[]mcpTool            `json:"tools,omitempty"`
	Upstream               *authUpstream         `json:"upstream,omitempty"`
	UpstreamDefinitions    *[]upstreamDefinition `json:"upstreamDefinitions,omitempty"`
	Version                string                `json:"version"`
	Vhost                  *string               `json:"vhost,omitempty"`
}

type accessControl struct {
	Exceptions *[]llmRoute `json:"exceptions,omitempty"`
	Mode       string      `json:"mode"`
}

type llmRoute struct {
	Methods []string `json:"methods"`
	Path    string   `json:"path"`
}

// pathPolicy has paths in an LLM kind, and params in an MCP proxy.
type pathPolicy struct {
	policy

	Paths []policyPath `json:"paths,omitempty"`
}

type policyPath struct {
	llmRoute

	Params map[string]any `json:"params"`
}

type authUpstream struct {
	upstream

	Auth *auth `json:"auth,omitempty"`

	// Main and Sandbox take the place of the other fields in a kind with twoBackends.
	Main    *upstream `json:"main,omitempty"`
	Sandbox *upstream `json:"sandbox,omitempty"`
}

type auth struct {
	Header        string          `json:"header,omitempty"`
	PolicyName    string          `json:"policyName,omitempty"`
	PolicyParams  *map[string]any `json:"policyParams,omitempty"`
	PolicyVersion string          `json:"policyVersion,omitempty"`
	Type          string          `json:"type"`
	Value         string          `json:"value,omitempty"`
}

const (
	authAPIKey = "api-key"
	authNone   = "none"
	authOAuth2 = "oauth2"
	authOther  = "other"
)

type proxyProvider struct {
	As          *string      `json:"as,omitempty"`
	Auth        *auth        `json:"auth,omitempty"`
	ID          string       `json:"id"`
	Transformer *transformer `json:"transformer,omitempty"`
}

type transformer struct {
	Params  *map[string]any `json:"params,omitempty"`
	Type    string          `json:"type"`
	Version string          `json:"version"`
}

type mcpTool struct {
	Description  string  `json:"description"`
	InputSchema  string  `json:"inputSchema"`
	Name         string  `json:"name"`
	OutputSchema *string `json:"outputSchema,omitempty"`
	Title        *string `json:"title,omitempty"`
}

type mcpItem struct {
	Description *string `json:"description,omitempty"`
	Name        string  `json:"name"`
	Title       *string `json:"title,omitempty"`
}

type mcpResource struct {
	mcpItem

	MimeType *string `json:"mimeType,omitempty"`
	Size     *int    `json:"size,omitempty"`
	URI      string  `json:"uri"`
}

type mcpPrompt struct {
	mcpItem

	Arguments *[]mcpArgument `json:"arguments,omitempty"`
}

type mcpArgument struct {
	mcpItem

	Required *bool `json:"required,omitempty"`
}

var (
	commonFields   = []string{"displayName", "version", "context", "vhost", "deploymentState", "resilience", "policies"}
	fieldsSince120 = []string{"resilience", "upstreamDefinitions", "globalPolicies", "operationPolicies", "additionalProviders"}
)

// SetUnknownFields makes the gateway drop these fields of the spec of MCP proxies, LLM providers and
// LLM proxies, as a build that predates them does.
func (g *Gateway) SetUnknownFields(fields ...string) {
	g.store.lock()
	defer g.store.mu.Unlock()
	g.store.unknownFields = fields
}

// parseArtifact reads the body of a request, without the fields that the kind or the version lacks.
func (s *store) parseArtifact(r *http.Request, k *artifactKind) (doc artifactDoc, _ error) {
	if err := parse(r, &doc); err != nil {
		return doc, err
	}
	spec := asObject(doc.Spec)
	maps.DeleteFunc(spec, func(field string, _ any) bool {
		return !slices.Contains(commonFields, field) && !slices.Contains(k.fields, field) || slices.Contains(k.lacks, field) ||
			slices.Contains(s.unknownFields, field) || s.version.before120() && slices.Contains(fieldsSince120, field)
	})
	doc.Spec, doc.Status = recast[artifactSpec](spec), nil
	if u := doc.Spec.Upstream; u != nil && k.twoBackends {
		u.upstream, u.Auth = upstream{}, nil
	} else if u != nil {
		u.Main, u.Sandbox = nil, nil
	}
	s.version.dropNewer(&doc.Spec)
	if !s.version.since200() {
		if doc.Spec.Exposure = ""; k.collection == MCPProxies {
			doc.Spec.SubscriptionPlans = nil
		}
	}
	if !s.version.since2026100() {
		doc.Spec.dropSince2026100()
	}
	return doc, nil
}

// providers returns the providers of an LLM proxy, the default one first.
func (s *artifactSpec) providers() []proxyProvider {
	if s.Provider == nil {
		return primaryFirst(value(s.Providers))
	}
	return append([]proxyProvider{*s.Provider}, value(s.AdditionalProviders)...)
}

// recast copies a value into another type by way of JSON. The emulator's own types always encode.
func recast[To, From any](from From) (to To) {
	if b, err := json.Marshal(from); err == nil {
		_ = json.Unmarshal(b, &to)
	}
	return to
}

func asObject[T any](v T) map[string]any { return recast[map[string]any](v) }
