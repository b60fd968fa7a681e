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
	"encoding/json"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// AcceptedCAs returns the names in the accept lists of a spec's mtls-auth policies. others is true if the
// spec may also admit the callers of a CA that it does not name.
func AcceptedCAs(policies []v1alpha1.Policy, operations []v1alpha1.Operation) (names []string, others bool) {
	policies = slices.Clip(policies)
	for _, o := range operations {
		policies = append(policies, o.Policies...)
	}
	for _, p := range policies {
		if p.Name != PolicyMutualTLS {
			continue
		}
		var params struct {
			Accept []struct {
				CA string `json:"ca"`
			} `json:"accept"`
		}
		if p.Params != nil {
			_ = json.Unmarshal(p.Params.Raw, &params) // A reference to a Secret, or any other type, leaves its field empty.
		}
		others = others || len(params.Accept) == 0
		for _, entry := range params.Accept {
			if entry.CA == "" || strings.Contains(entry.CA, ExpressionStart) {
				others = true
			} else {
				names = append(names, entry.CA)
			}
		}
	}
	return names, others || len(names) == 0
}
