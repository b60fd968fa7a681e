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
	"slices"
)

// artifactKinds are served, stored and journaled.
var artifactKinds = []*artifactKind{mcpKind, providerKind, proxyKind, agentKind, graphQLKind}

// artifactKindOf returns the description of a kind, or nil.
func artifactKindOf(collection Kind) *artifactKind {
	for _, k := range artifactKinds {
		if k.collection == collection {
			return k
		}
	}
	return nil
}

var mcpKind = &artifactKind{
	collection: MCPProxies, list: "mcpProxies", noun: "MCP proxy", plural: "MCP proxies",
	operations: mcpOperations, rendering: pasteThenRender,
	fields:   []string{"specVersion", "specVersions", "upstream", "upstreamDefinitions", "tools", "resources", "prompts", "faultPolicies", "subscriptionPlans"},
	validate: validateMCP,
	respond: func(f writeFailure, update bool, handle string) (int, string) {
		switch {
		case update:
			return http.StatusNotFound, fmt.Sprintf("MCP configuration with handle '%s' not found", handle)
		case f.cause == causeConflict:
			return http.StatusConflict, f.message
		case f.cause == causeDatabase:
			return http.StatusBadRequest, "failed to check existing MCP proxy name/version conflict: " + f.message
		}
		return http.StatusBadRequest, f.message
	},
}

var providerKind = &artifactKind{
	collection: LLMProviders, list: "providers", noun: "LLM provider", plural: "LLM providers",
	operations: llmOperations, adminOnly: true, hasKeys: true, llm: true, rendering: renderTwice,
	fields:   []string{"template", "exposure", "upstream", "upstreamDefinitions", "accessControl", "globalPolicies", "operationPolicies", "globalFaultPolicies", "operationFaultPolicies"},
	validate: validateProvider,
	respond: func(f writeFailure, update bool, _ string) (int, string) {
		const transform = "failed to transform LLM provider to API configuration: "
		switch {
		case update && (f.cause == causeAbsent || f.cause == causeDatabase):
			return http.StatusBadRequest, "failed to look up LLM provider: " + f.message
		case f.cause == causeDatabase:
			return http.StatusBadRequest, transform + "failed to retrieve template: " + f.message
		case f.cause == causeDependency:
			return http.StatusBadRequest, transform + f.message
		}
		return http.StatusBadRequest, f.message
	},
}

var proxyKind = &artifactKind{
	collection: LLMProxies, list: "proxies", noun: "LLM proxy", plural: "LLM proxies",
	operations: llmOperations, hasKeys: true, llm: true, rendering: renderTwice,
	fields:   []string{"provider", "additionalProviders", "providers", "inboundTemplate", "globalPolicies", "operationPolicies", "globalFaultPolicies", "operationFaultPolicies"},
	validate: validateProxy,
	respond: func(f writeFailure, update bool, handle string) (int, string) {
		switch missing := f.cause == causeAbsent || f.cause == causeDependency; {
		case f.cause == causeInvalid:
			return http.StatusBadRequest, "proxy configuration invalid: " + f.message
		case missing && update:
			return http.StatusNotFound, fmt.Sprintf("LLM proxy configuration with handle '%s' not found", handle)
		case missing:
			return http.StatusNotFound, "LLM proxy configuration not found"
		case update:
			return http.StatusInternalServerError, "Failed to update LLM proxy configuration"
		case f.cause == causeConflict:
			return http.StatusConflict, f.message
		}
		return http.StatusInternalServerError, "Failed to create LLM proxy"
	},
}

func validateMCP(g *Gateway, doc artifactDoc) string {
	r, spec := &report{lenient: g.store.version.before120()}, doc.Spec
	if r.lenient && doc.APIVersion != apiVersionAlpha {
		r.add("version", "Unsupported configuration version (only '%s' is supported)", apiVersionAlpha)
	}
	if doc.Kind != "Mcp" {
		r.add("kind", "Unsupported configuration kind (only 'Mcp' is supported)")
	}
	r.metadata(doc.Metadata)
	r.friendlyName("MCP proxy", spec.DisplayName, 100)
	if !templated(spec.Version) && !versionRule.MatchString(spec.Version) {
		r.add("spec.version", "Version must follow semantic versioning pattern (e.g., v1.0, v2.1.3)")
	}
	if g.store.version.newer() {
		r.specVersions(spec)
	} else if v := spec.SpecVersion; v != nil && !templated(*v) && *v != "2025-06-18" && *v != "2025-11-25" {
		r.add("spec.specVersion", "Unsupported MCP spec version (supported versions: 2025-06-18, 2025-11-25)")
	}
	switch {
	case value(spec.Context) != "":
		r.context(*spec.Context)
	case value(spec.Vhost) == "":
		r.add("spec.vhost", "Vhost is required when context is not specified")
	}
	r.backend(spec)
	if a := value(spec.Upstream).Auth; a != nil && g.store.version.newer() {
		r.newerAuth("spec.upstream.auth", *a)
	} else if a != nil {
		r.credential("spec.upstream.auth", *a)
	}
	r.resilience("spec.resilience", spec.Resilience)
	g.validatePolicies(r, "spec.policies", withoutPaths(spec.Policies))
	g.validatePolicies(r, "spec.faultPolicies", spec.FaultPolicies)
	return r.refusal("configuration validation failed with ", "error")
}

func validateProvider(g *Gateway, doc artifactDoc) string {
	r, spec := llmReport(g, doc, "LlmProvider"), doc.Spec
	if spec.Template == "" {
		r.add("spec.template", "Template reference is required")
	}
	r.backend(spec)
	access := value(spec.AccessControl)
	if spec.Exposure == exposureNone {
		r.withoutRoute(spec)
	} else if access.Mode != "allow_all" && access.Mode != "deny_all" {
		r.add("spec.accessControl.mode", "Access control mode must be either 'allow_all' or 'deny_all'")
	}
	for i, e := range value(access.Exceptions) {
		if e.Path == "" {
			r.add(fmt.Sprintf("spec.accessControl.exceptions[%d].path", i), "Exception path is required")
		}
		if len(e.Methods) == 0 {
			r.add(fmt.Sprintf("spec.accessControl.exceptions[%d].methods", i), "At least one method is required for exception")
		}
	}
	return cmp.Or(r.refusal("provider validation failed with ", "error"), g.llmPolicyReport(spec).refusal("provider policy validation failed with ", "error"))
}

func validateProxy(g *Gateway, doc artifactDoc) string {
	r, spec := llmReport(g, doc, "LlmProxy"), doc.Spec
	var primary string
	if all := spec.providers(); len(all) > 0 {
		primary = all[0].ID
	}
	if spec.Providers != nil && (spec.Provider != nil || spec.AdditionalProviders != nil) {
		r.add("spec.providers", "providers cannot be combined with provider or additionalProviders")
	}
	if primary == "" {
		r.add("spec.provider.id", "Provider is required")
	} else {
		r.dnsName("spec.provider.id", primary)
	}
	names := []string{cmp.Or(value(value(spec.Provider).As), primary)}
	for i, p := range value(spec.AdditionalProviders) {
		field, name := fmt.Sprintf("spec.additionalProviders[%d]", i), cmp.Or(value(p.As), p.ID)
		r.dnsName(field+".id", p.ID)
		if slices.Contains(names, name) {
			r.add(field, "duplicate upstream name '%s' in additionalProviders", name)
		}
		names = append(names, name)
		if t := p.Transformer; t != nil && !majorRule.MatchString(t.Version) {
			r.add(field+".transformer.version", "Transformer version must be major-only (e.g. v1)")
		}
	}
	return cmp.Or(r.refusal("", "error"), g.llmPolicyReport(spec).refusal("", "policy error"))
}

// llmReport begins a report with the checks that LLM providers and proxies share.
func llmReport(g *Gateway, doc artifactDoc, kind string) *report {
	r, spec := &report{lenient: g.store.version.before120()}, doc.Spec
	r.llmHeader(doc.APIVersion, doc.Kind, kind, doc.Metadata.Name)
	r.requiredName("spec.displayName", spec.DisplayName)
	if spec.Version != "" && !templated(spec.Version) && !versionRule.MatchString(spec.Version) {
		r.add("spec.version", "version format is invalid (expected vX.Y.Z)")
	}
	for _, slot := range spec.authSlots() {
		switch a := *slot.auth; {
		case a == nil:
		case g.store.version.newer():
			r.newerAuth("spec."+slot.path, *a)
		case a.Type == authAPIKey:
			r.credential("spec."+slot.path, *a)
		case r.lenient:
			r.add("spec."+slot.path+".type", "Auth type must be 'api-key'")
		case a.Type != authNone && a.Type != authOther:
			r.add("spec."+slot.path+".type", "Auth type must be one of 'api-key', 'other', 'none'")
		}
	}
	if len(value(spec.Policies)) > 0 && len(value(spec.GlobalPolicies))+len(value(spec.OperationPolicies)) > 0 {
		r.add("spec.policies", "The deprecated 'policies' field cannot be used together with 'globalPolicies' or 'operationPolicies'.")
	}
	r.resilience("spec.resilience", spec.Resilience)
	return r
}

func (g *Gateway) llmPolicyReport(spec artifactSpec) *report {
	r := &report{}
	g.validatePolicies(r, "spec.globalPolicies", spec.GlobalPolicies)
	g.validatePolicies(r, "spec.operationPolicies", withoutPaths(spec.OperationPolicies))
	g.validatePolicies(r, "spec.policies", withoutPaths(spec.Policies))
	g.validatePolicies(r, "spec.globalFaultPolicies", spec.GlobalFaultPolicies)
	g.validatePolicies(r, "spec.operationFaultPolicies", withoutPaths(spec.OperationFaultPolicies))
	return r
}

func withoutPaths(policies *[]pathPolicy) *[]policy { return recast[*[]policy](policies) }

// refusal returns the message for a report that has errors, or "".
func (r *report) refusal(prefix, noun string) string {
	if len(r.errs) == 0 {
		return ""
	}
	return prefix + r.flattened(noun)
}

func (r *report) backend(spec artifactSpec) {
	r.definitions(value(spec.UpstreamDefinitions))
	r.upstream("spec.upstream", value(spec.Upstream).upstream, spec.UpstreamDefinitions)
}

func (r *report) credential(field string, a auth) {
	if a.Header == "" {
		r.add(field+".header", "Auth header is required")
	}
	if a.Value == "" {
		r.add(field+".value", "Auth value is required")
	}
}

func (r *report) friendlyName(noun, name string, limit int) {
	switch {
	case name == "":
		r.add("spec.displayName", "%s displayName is required", noun)
	case len(name) > limit:
		r.add("spec.displayName", "%s displayName must be 1-%d characters", noun, limit)
	case !displayNameRule.MatchString(name):
		r.add("spec.displayName", "%s displayName must be URL-friendly (only letters, numbers, spaces, hyphens, underscores, and dots allowed)", noun)
	}
}
