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

package inventory

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// HasAgents reports whether the gateway has shown that it has the kind Agent, and so is 2026.09.24 or later. The
// read must have included that kind.
func (g *Gateway) HasAgents() bool {
	return g.Failed[gateway.KindAgent] == nil && !slices.Contains(g.Lacks, gateway.KindAgent)
}

// HasModels reports whether the gateway has shown that it has model endpoints, and so is 2.0.0-alpha or later. The
// read must have included that kind.
func (g *Gateway) HasModels() bool {
	return g.Failed[gateway.KindModelEndpoint] == nil && !slices.Contains(g.Lacks, gateway.KindModelEndpoint)
}
