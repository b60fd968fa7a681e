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

// BackendHosts returns the host and port of an artifact's main and sandbox backends. An LLM proxy has the
// backends of those of its providers that are in all.
func BackendHosts(spec gateway.AnySpec, all map[ID]gateway.AnySpec) (hosts []string) {
	s := spec.Summary()
	for _, upstream := range []*gateway.Upstream{&s.Upstream.Upstream, s.Sandbox} {
		if upstream == nil {
			continue
		}
		host, _ := Backend(s, *upstream)
		if u, err := url.Parse(host); err == nil {
			host = HostOf(u)
		}
		if host != "" {
			hosts = append(hosts, host)
		}
	}
	proxy, _ := spec.(gateway.LLMProxySpec)
	for _, handle := range proxy.NeededProviders() {
		if provider := all[ID{gateway.KindLLMProvider, handle}]; provider != nil {
			hosts = append(hosts, BackendHosts(provider, nil)...)
		}
	}
	return hosts
}
