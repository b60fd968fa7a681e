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

// DefaultTemplateManagedBy is the value that gateway 1.2.0 stores if a write leaves managedBy out.
const DefaultTemplateManagedBy = "organization"

// LLMProviderTemplate says where an LLM vendor's API reports token counts and model names. Its
// identity is the handle, Metadata.Name.
type LLMProviderTemplate struct {
	APIVersion string                  `json:"apiVersion,omitempty"`
	Kind       string                  `json:"kind,omitempty"`
	Metadata   Metadata                `json:"metadata"`
	Spec       LLMProviderTemplateSpec `json:"spec"`
	Status     *ResourceStatus         `json:"status,omitempty"`

	// Unknown has the paths of the fields that the gateway returned and that this type lacks.
	Unknown []string `json:"-"`
}

// LLMProviderTemplateSpec is everything a gateway accepts in the spec of a template.
type LLMProviderTemplateSpec struct {
	DisplayName string `json:"displayName"`
	// GroupID and Version cannot change. An update that leaves them out asks for their defaults.
	GroupID   string `json:"groupId,omitempty"`
	Version   string `json:"version,omitempty"`
	ManagedBy string `json:"managedBy,omitempty"`

	Extractions

	ResourceMappings *ResourceMappings `json:"resourceMappings,omitempty"`

	ProviderFields map[string]Extraction `json:"providerFields,omitempty" since:"2026.09.24"`
}

// Extractions say where token counts and model names are.
type Extractions struct {
	PromptTokens     *Extraction `json:"promptTokens,omitempty"`
	CompletionTokens *Extraction `json:"completionTokens,omitempty"`
	TotalTokens      *Extraction `json:"totalTokens,omitempty"`
	RemainingTokens  *Extraction `json:"remainingTokens,omitempty"`
	RequestModel     *Extraction `json:"requestModel,omitempty"`
	ResponseModel    *Extraction `json:"responseModel,omitempty"`

	CachedTokens       *Extraction `json:"cachedTokens,omitempty" since:"2026.09.24"`
	CacheWriteTokens   *Extraction `json:"cacheWriteTokens,omitempty" since:"2026.09.24"`
	CacheWrite1hTokens *Extraction `json:"cacheWrite1hTokens,omitempty" since:"2026.09.24"`
	ReasoningTokens    *Extraction `json:"reasoningTokens,omitempty" since:"2026.09.24"`
	AudioInputTokens   *Extraction `json:"audioInputTokens,omitempty" since:"2026.09.24"`
	AudioOutputTokens  *Extraction `json:"audioOutputTokens,omitempty" since:"2026.09.24"`
	ServiceTier        *Extraction `json:"serviceTier,omitempty" since:"2026.09.24"`
	// CacheAccounting is inclusive or additive.
	CacheAccounting string `json:"cacheAccounting,omitempty" since:"2026.09.24"`
}

// Extraction locates a value in a request or response.
type Extraction struct {
	// Location is payload, header, queryParam or pathParam.
	Location   string `json:"location"`
	Identifier string `json:"identifier"`

	FallbackIdentifiers []string          `json:"fallbackIdentifiers,omitempty" since:"2026.09.24"`
	ValueMap            map[string]string `json:"valueMap,omitempty" since:"2026.09.24"`
}

// ResourceMappings override a template's extractions for single paths.
type ResourceMappings struct {
	Resources []ResourceMapping `json:"resources,omitempty"`
}

// ResourceMapping holds the extractions of one path.
type ResourceMapping struct {
	Resource string `json:"resource"`

	Extractions
}

// LLMProviderTemplateWrite creates a template or replaces it as a whole.
type LLMProviderTemplateWrite struct {
	// Name is the handle.
	Name        string
	Labels      map[string]string
	Annotations map[string]string
	Spec        LLMProviderTemplateSpec
}

func (w LLMProviderTemplateWrite) wire(at Endpoint) any {
	return LLMProviderTemplate{
		APIVersion: at.apiVersion(), Kind: string(KindLLMProviderTemplate),
		Metadata: Metadata{Name: w.Name, Labels: w.Labels, Annotations: w.Annotations},
		Spec:     w.Spec,
	}
}

func (w LLMProviderTemplateWrite) secrets() []Secret { return nil }

func (w LLMProviderTemplateWrite) droppedBy110() []FieldError {
	s := w.Spec
	return removeIfSet(fieldUse{"groupId", s.GroupID != ""}, fieldUse{"version", s.Version != ""}, fieldUse{"managedBy", s.ManagedBy != ""})
}

func llmProviderTemplates() resource[LLMProviderTemplate] {
	return resource[LLMProviderTemplate]{
		kind: KindLLMProviderTemplate, path: "llm-provider-templates", list: "templates",
		id:          func(t *LLMProviderTemplate) string { return t.Metadata.Name },
		gatewayInfo: func(*LLMProviderTemplate) Outcome { return Outcome{} },
	}
}

// ListLLMProviderTemplates returns all templates, including the built-in ones.
func (c *Client) ListLLMProviderTemplates(ctx context.Context) ([]LLMProviderTemplate, error) {
	return listAll(ctx, c, llmProviderTemplates(), nil)
}

// GetLLMProviderTemplate returns the template with a handle. Unlike that of an API, its 404 proves
// absence: a failure of the gateway's database is a 500.
func (c *Client) GetLLMProviderTemplate(ctx context.Context, handle string) (*LLMProviderTemplate, error) {
	return getOne(ctx, c, llmProviderTemplates(), handle)
}

// CreateLLMProviderTemplate creates a template under the handle w.Name.
func (c *Client) CreateLLMProviderTemplate(ctx context.Context, w LLMProviderTemplateWrite) (*LLMProviderTemplate, error) {
	return createOne(ctx, c, llmProviderTemplates(), w.Name, w, &w.Name)
}

// UpdateLLMProviderTemplate replaces the template with a handle, whatever w.Name is.
func (c *Client) UpdateLLMProviderTemplate(ctx context.Context, handle string, w LLMProviderTemplateWrite) (*LLMProviderTemplate, error) {
	w.Name = handle
	return updateOne(ctx, c, llmProviderTemplates(), handle, w)
}

// DeleteLLMProviderTemplate deletes a template, even if an LLM provider names it. The gateway then
// fails at its next start, so list the LLM providers first.
func (c *Client) DeleteLLMProviderTemplate(ctx context.Context, handle string) error {
	return deleteOne(ctx, c, llmProviderTemplates(), handle)
}
