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
	"maps"
	"slices"
)

// priceFields are the fields of a template and of its resource mappings that only the policy llm-cost
// reads. They came with gateway 2026.09.24.
type priceFields struct {
	AudioInputTokens   *extraction `json:"audioInputTokens,omitempty"`
	AudioOutputTokens  *extraction `json:"audioOutputTokens,omitempty"`
	CacheAccounting    *string     `json:"cacheAccounting,omitempty"`
	CacheWrite1hTokens *extraction `json:"cacheWrite1hTokens,omitempty"`
	CacheWriteTokens   *extraction `json:"cacheWriteTokens,omitempty"`
	CachedTokens       *extraction `json:"cachedTokens,omitempty"`
	ReasoningTokens    *extraction `json:"reasoningTokens,omitempty"`
	ServiceTier        *extraction `json:"serviceTier,omitempty"`
}

func (s *templateSpec) dropPriceFields() {
	s.ProviderFields = nil
	s.extractions.dropPriceFields()
	resources := value(value(s.ResourceMappings).Resources)
	for i := range resources {
		resources[i].dropPriceFields()
	}
}

func (e *extractions) dropPriceFields() {
	e.priceFields = priceFields{}
	for _, x := range e.byName() {
		x.FallbackIdentifiers, x.ValueMap = nil, nil
	}
}

func (r *report) providerFields(fields map[string]extraction) {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if name == "" {
			r.add("spec.providerFields", "a name must not be empty")
		}
		r.extraction("spec.providerFields."+name, fields[name])
	}
}

// pricesCalls reports whether llm-cost finds tokens and a model through the template. Otherwise every
// call costs nothing since gateway 2026.09.24. The emulator does not evaluate the identifiers, and has none
// for the built-in templates, which all have prices.
func (t *templateRow) pricesCalls() bool {
	var tokens, model bool
	spec := t.doc.Spec
	for _, m := range append([]resourceMapping{{extractions: spec.extractions}}, value(value(spec.ResourceMappings).Resources)...) {
		tokens = tokens || m.PromptTokens != nil || m.CompletionTokens != nil
		model = model || m.RequestModel != nil || m.ResponseModel != nil
	}
	return t.seq == 0 || tokens && model
}
