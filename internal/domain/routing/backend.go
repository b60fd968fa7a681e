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

package routing

import (
	"net/url"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Backend returns the URL to which the routes of an upstream lead, and its definition if it has one. The
// gateway takes the first URL of a definition, whatever the weights.
func Backend(s gateway.Summary, u gateway.Upstream) (address string, definition gateway.UpstreamDefinition) {
	for _, d := range s.UpstreamDefinitions {
		if d.Name == u.Ref && len(d.Upstreams) > 0 {
			return d.Upstreams[0].URL, d
		}
	}
	return strings.TrimSpace(u.URL), definition
}

// ReachesHost reports whether an artifact's calls go to a host. Those of an LLM proxy go to its providers' backends.
func ReachesHost(spec gateway.AnySpec, all map[ID]gateway.AnySpec, host string) bool {
	proxy, _ := spec.(gateway.LLMProxySpec)
	return BackendHost(spec) == host || slices.ContainsFunc(proxy.NeededProviders(), func(handle string) bool {
		provider := all[ID{gateway.KindLLMProvider, handle}]
		return provider != nil && BackendHost(provider) == host
	})
}

// BackendHost returns the host and port of an artifact's main backend. It is empty for an LLM proxy, which has none.
func BackendHost(spec gateway.AnySpec) string {
	address, _ := Backend(spec.Summary(), spec.Summary().Upstream.Upstream)
	if u, err := url.Parse(address); err == nil {
		return HostOf(u)
	}
	return address
}
