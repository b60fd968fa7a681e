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

package export

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// dropTLS removes the tls blocks of a kind whose CRD refuses them.
func (d *draft) dropTLS(definitions []v1alpha1.UpstreamDefinition) {
	if slices.ContainsFunc(definitions, func(u v1alpha1.UpstreamDefinition) bool { return u.TLS != nil }) {
		d.lacks([]string{"spec.upstreamDefinitions[*].tls"})
	}
	for i := range definitions {
		definitions[i].TLS = nil
	}
}
