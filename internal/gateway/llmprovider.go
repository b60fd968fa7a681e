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

import "context"

// LLMProvider is the part of an LLM provider that shows which template it uses. The rest is not
// decoded: gateway 1.1.0 includes the vendor's key.
type LLMProvider struct {
	Metadata Metadata        `json:"metadata"`
	Spec     LLMProviderSpec `json:"spec"`
}

// LLMProviderSpec is the decoded part of an LLM provider's spec.
type LLMProviderSpec struct {
	// Template is the handle of a template, or an expression that the gateway renders to a handle.
	Template string `json:"template"`
}

// ListLLMProviders returns all LLM providers, deployed or not.
func (c *Client) ListLLMProviders(ctx context.Context) ([]LLMProvider, error) {
	return listAll(ctx, c, resource[LLMProvider]{
		kind: KindLLMProvider, path: "llm-providers", list: "providers",
		id:          func(p *LLMProvider) string { return p.Metadata.Name },
		gatewayInfo: func(*LLMProvider) Outcome { return Outcome{} },
	}, nil)
}
