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
	"cmp"
	"maps"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The functions in this file convert an object of the gateway back to spec.forProvider. They leave
// out defaults, name other objects as the gateway does, and cannot name a credential.

// parameters is the inverse of wireSpec.
func parameters[P any, S gateway.ArtifactSpec[S]](spec S) (p P, _ error) {
	pruned, err := tree(spec)
	if err != nil {
		return p, err
	}
	return wireSpec[P](pruned)
}

// userAnnotations returns the annotations that a spec may set.
func userAnnotations(m gateway.Metadata) map[string]string {
	annotations := maps.Clone(m.Annotations)
	for _, key := range []string{v1alpha1.AnnotationOwner, v1alpha1.AnnotationSoftDeleted, v1alpha1.AnnotationFormerAddress, v1alpha1.AnnotationInputs, v1alpha1.AnnotationFields, annotationArtifactID} {
		delete(annotations, key)
	}
	return annotations
}

// RestAPIParameters returns the spec of an API that was read by its handle, or has no $version.
func RestAPIParameters(api *gateway.RestAPI) (v1alpha1.RestApiParameters, error) {
	spec := api.Spec
	// The hosts that a create has filled in stay. They were the gateway's defaults at that time, and an update
	// without them would move the API to today's.
	if v := spec.Vhosts; v != nil && v.Sandbox != "" {
		spec.Vhosts = &gateway.Vhosts{Main: cmp.Or(v.Main, gatewayDefault), Sandbox: v.Sandbox}
	}
	p, err := parameters[v1alpha1.RestApiParameters](spec)
	p.Labels, p.Annotations = maps.Clone(api.Metadata.Labels), userAnnotations(api.Metadata)
	return p, err
}

// MCPParameters returns the spec of an MCP proxy.
func MCPParameters(proxy *gateway.MCP) (v1alpha1.McpParameters, error) {
	spec := proxy.Spec
	spec.Upstream.Auth = MCPAuth(spec)
	p, err := parameters[v1alpha1.McpParameters](spec)
	p.Labels, p.Annotations = maps.Clone(proxy.Metadata.Labels), userAnnotations(proxy.Metadata)
	return p, err
}

// LLMProviderParameters returns the spec of an LLM provider.
func LLMProviderParameters(provider *gateway.LLMProvider) (v1alpha1.LlmProviderParameters, error) {
	p, err := parameters[v1alpha1.LlmProviderParameters](provider.Spec)
	p.Labels, p.Annotations = maps.Clone(provider.Metadata.Labels), userAnnotations(provider.Metadata)
	return p, err
}

// LLMProxyParameters returns the spec of an LLM proxy.
func LLMProxyParameters(proxy *gateway.LLMProxy) (v1alpha1.LlmProxyParameters, error) {
	p, err := parameters[v1alpha1.LlmProxyParameters](proxy.Spec)
	p.Labels, p.Annotations = maps.Clone(proxy.Metadata.Labels), userAnnotations(proxy.Metadata)
	return p, err
}

// defaultTemplateVersion is the version that gateway 1.2.0 stores if a create leaves it out.
const defaultTemplateVersion = "v1.0"

// LLMProviderTemplateParameters returns the spec of a template.
func LLMProviderTemplateParameters(t *gateway.LLMProviderTemplate) (v1alpha1.LlmProviderTemplateParameters, error) {
	spec := t.Spec
	for field, byDefault := range map[*string]string{
		&spec.GroupID: t.Metadata.Name, &spec.Version: defaultTemplateVersion, &spec.ManagedBy: gateway.DefaultTemplateManagedBy,
	} {
		if *field == byDefault {
			*field = ""
		}
	}
	if m := spec.ResourceMappings; m != nil && len(m.Resources) == 0 {
		spec.ResourceMappings = nil
	}
	p, err := wireSpec[v1alpha1.LlmProviderTemplateParameters](spec)
	p.Labels, p.Annotations = maps.Clone(t.Metadata.Labels), userAnnotations(t.Metadata)
	return p, err
}

// PlanParameters returns the spec of a plan.
func PlanParameters(plan *gateway.SubscriptionPlan) v1alpha1.SubscriptionPlanParameters {
	p := v1alpha1.SubscriptionPlanParameters{PlanName: plan.PlanName}
	LateInitializePlan(&p, plan)
	if p.StopOnQuotaReach != nil && *p.StopOnQuotaReach {
		p.StopOnQuotaReach = nil
	}
	if p.Status != nil && *p.Status == v1alpha1.SubscriptionPlanActive {
		p.Status = nil
	}
	return p
}

// ManagedSecretParameters returns the spec of a detailed secret, and its owner, if it has one.
func ManagedSecretParameters(s *gateway.ManagedSecret) (p v1alpha1.ManagedSecretParameters, owner string) {
	if s.DisplayName != s.Name {
		p.DisplayName = s.DisplayName
	}
	p.Description, owner = SplitSecretDescription(s.Description)
	return p, owner
}
