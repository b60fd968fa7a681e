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
	"bytes"
	"slices"
)

// A matcher is a spec whose Served leaves out something that decides a single call.
type matcher interface{ matched() []ServedOperation }

// Matched returns the operations of a spec as the router matches a call against them, with the
// params of their policies.
func Matched(spec AnySpec) []ServedOperation {
	if m, ok := spec.(matcher); ok {
		return m.matched()
	}
	return spec.Served()
}

func (s LLMProviderSpec) matched() []ServedOperation { return withParams(s.Served(), s.LLMPolicies) }

func (s LLMProxySpec) matched() []ServedOperation { return withParams(s.Served(), s.LLMPolicies) }

// withParams gives the policies of an LLM provider's or proxy's paths their params, if all paths have the
// same. The others get params that cannot be read, since the gateway chooses among them.
func withParams(operations []ServedOperation, p LLMPolicies) []ServedOperation {
	params := map[string]Params{}
	for _, policy := range slices.Concat(p.OperationPolicies, p.Policies) {
		for _, on := range policy.Paths {
			if had, ok := params[policy.Name]; ok && !bytes.Equal(had, on.Params) {
				on.Params = Params("differ")
			}
			params[policy.Name] = on.Params
		}
	}
	for i, o := range operations {
		if o.Denied {
			operations[i].Policies = p.GlobalPolicies
			continue
		}
		for j := len(p.GlobalPolicies); j < len(o.Policies); j++ {
			o.Policies[j].Params = params[o.Policies[j].Name]
		}
	}
	return operations
}
