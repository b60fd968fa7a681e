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
	"fmt"
	"slices"
)

// LLMProxy is an application's entry to LLM providers.
type LLMProxy = Artifact[LLMProxySpec]

// LLMProxyWrite creates an LLM proxy or replaces it.
type LLMProxyWrite = ArtifactWrite[LLMProxySpec]

// LLMProxies returns the calls for LLM proxies.
func (c *Client) LLMProxies() Artifacts[LLMProxySpec] { return ArtifactsOf[LLMProxySpec](c) }

// LLMProxySpec is everything a gateway accepts in the spec of an LLM proxy.
type LLMProxySpec struct {
	Common

	Provider            ProxyProvider   `json:"provider"`
	AdditionalProviders []ProxyProvider `json:"additionalProviders,omitempty"`
	InboundTemplate     string          `json:"inboundTemplate,omitempty" since:"2026.09.24"`

	LLMPolicies
}

// foldProviders rewrites the JSON of a spec that has the list providers, which gateways since 2026.09.24 accept in
// place of provider and additionalProviders. The gateway builds the same routes from both forms, so the provider
// knows only one. The gateway keeps no hidden credential when an update changes the form.
func foldProviders(src any) {
	spec, _ := src.(map[string]any)
	listed, _ := spec["providers"].([]any)
	primary := slices.IndexFunc(listed, func(item any) bool {
		entry, _ := item.(map[string]any)
		isPrimary, _ := boolean(entry["isPrimary"])
		return isPrimary
	})
	if primary < 0 || !isEmpty(spec["provider"]) {
		return // No release stores such a list, so it stays an unknown field.
	}
	for _, item := range listed {
		if entry, ok := item.(map[string]any); ok {
			entry["as"] = entry["alias"]
			delete(entry, "alias")
			delete(entry, "isPrimary")
		}
	}
	spec["provider"] = listed[primary]
	if len(listed) > 1 {
		spec["additionalProviders"] = slices.Delete(listed, primary, primary+1)
	}
	delete(spec, "providers")
}

// ProxyProvider names an LLM provider, with the API key that the proxy sends to it.
type ProxyProvider struct {
	ID   string `json:"id"`
	Auth *Auth  `json:"auth,omitempty"`
	// Before gateway 2026.09.24, only an additional provider has As and Transformer.

	As          string       `json:"as,omitempty"`
	Transformer *Transformer `json:"transformer,omitempty"`
}

// Transformer is a policy that translates requests and responses for another vendor.
type Transformer struct {
	Type    string `json:"type"`
	Version string `json:"version"`
	Params  Params `json:"params,omitempty"`
}

// Providers returns the proxy's LLM providers, the default one first.
func (s LLMProxySpec) Providers() []ProxyProvider {
	return append([]ProxyProvider{s.Provider}, s.AdditionalProviders...)
}

// ProviderIDs returns their handles.
func (s LLMProxySpec) ProviderIDs() (ids []string) {
	for _, p := range s.Providers() {
		ids = append(ids, p.ID)
	}
	return ids
}

// NeededProviders returns the handles of all LLM providers that the proxy names.
func (s LLMProxySpec) NeededProviders() []string {
	return slices.DeleteFunc(s.ProviderIDs(), func(id string) bool { return id == "" })
}

// Summary implements ArtifactSpec.
func (s LLMProxySpec) Summary() Summary { return s.summary(AuthenticatedUpstream{}, nil) }

// WithVhost implements ArtifactSpec.
func (s LLMProxySpec) WithVhost(host string) LLMProxySpec {
	s.Vhost = host
	return s
}

// Undeployed implements ArtifactSpec.
func (s LLMProxySpec) Undeployed() LLMProxySpec {
	s.DeploymentState = StateUndeployed
	return s
}

// WithAuth implements ArtifactSpec.
func (s LLMProxySpec) WithAuth(replace func(path string, a *Auth) *Auth) LLMProxySpec {
	s.Provider.Auth = replace("provider.auth", s.Provider.Auth)
	s.AdditionalProviders = slices.Clone(s.AdditionalProviders)
	for i, p := range s.AdditionalProviders {
		s.AdditionalProviders[i].Auth = replace(fmt.Sprintf("additionalProviders[%d].auth", i), p.Auth)
	}
	return s
}

func (LLMProxySpec) route() artifactRoute {
	return artifactRoute{KindLLMProxy, "llm-proxies", "proxies"}
}

func (s LLMProxySpec) droppedBy110() []FieldError {
	return append(s.LLMPolicies.droppedBy110(), removeIfSet(
		fieldUse{"resilience", s.Resilience.isSet()},
		fieldUse{"additionalProviders", len(s.AdditionalProviders) > 0})...)
}
