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

package v1alpha1

import (
	"encoding/json"
	"fmt"
)

// A PlanConditionType says what a condition of a plan counts.
// +kubebuilder:validation:Enum=request-count;tool-call-count;token-count;custom
type PlanConditionType string

// A PlanCondition is one of a plan's limits.
type PlanCondition struct {
	// Name of a custom condition: at most 63 lower-case letters, digits and hyphens,
	// beginning with a letter. The other types have the fixed names requests, tool-calls
	// and tokens, which you can leave out.
	// +optional
	ID string `json:"id,omitempty"`

	// What the condition counts: requests, calls of an MCP proxy's tools, or LLM tokens.
	// A custom condition only holds values for a policy of your own.
	Type PlanConditionType `json:"type"`

	// The condition's windows. A custom condition can have any other keys instead.
	Params PlanConditionParams `json:"params"`
}

// PlanConditionParams are the settings of a plan's condition.
// +kubebuilder:pruning:PreserveUnknownFields
type PlanConditionParams struct {
	// Windows that all apply at once. No two may have the same length.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Limits []PlanWindow `json:"limits,omitzero"`

	// Whether the gateway rejects calls over a limit, which is the default, or allows them.
	// +optional
	// +kubebuilder:validation:Enum=reject;allow
	OnExceed string `json:"onExceed,omitempty"`

	// Which LLM tokens a token-count condition counts. The default is total.
	// +optional
	// +kubebuilder:validation:Enum=total;prompt;completion
	TokenType string `json:"tokenType,omitempty"`

	// Custom has all other keys.
	Custom map[string]json.RawMessage `json:"-"`
}

// A PlanWindow allows a count in a length of time.
type PlanWindow struct {
	// Number that one token may use in the window.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=9007199254740992
	Count int64 `json:"count"`

	// Length of the window, in timeUnit. The default is 1.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=9007199254740992
	TimeAmount int64 `json:"timeAmount,omitempty"`

	// Unit of the window's length.
	// +kubebuilder:validation:Enum=MINUTE;HOUR;DAY;MONTH
	TimeUnit string `json:"timeUnit"`
}

// MarshalJSON writes the custom keys beside the others.
func (p PlanConditionParams) MarshalJSON() ([]byte, error) {
	type withoutMethods PlanConditionParams
	typed, err := json.Marshal(withoutMethods(p))
	if err != nil || len(p.Custom) == 0 {
		return typed, err
	}
	all := p.DeepCopy().Custom
	if err := json.Unmarshal(typed, &all); err != nil {
		return nil, err
	}
	return json.Marshal(all)
}

// UnmarshalJSON keeps the keys without a field in Custom.
func (p *PlanConditionParams) UnmarshalJSON(data []byte) error {
	*p = PlanConditionParams{}
	if err := json.Unmarshal(data, &p.Custom); err != nil {
		return err
	}
	for key, field := range map[string]any{"limits": &p.Limits, "onExceed": &p.OnExceed, "tokenType": &p.TokenType} {
		if value, has := p.Custom[key]; has {
			if err := json.Unmarshal(value, field); err != nil {
				return fmt.Errorf("params.%s: %w", key, err)
			}
			delete(p.Custom, key)
		}
	}
	if len(p.Custom) == 0 {
		p.Custom = nil
	}
	return nil
}
