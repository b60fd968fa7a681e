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
	"net/url"
	"slices"
)

const urlNotPermitted = "An upstream or policy URL is not permitted by the gateway's network access control."

// PermitHosts stands for the network access control of gateway 2.0.0-alpha: a write with the URL of a backend on any
// other host is refused, also one that undeploys. Artifacts stay deployed, as they do until a gateway's next start.
func (g *Gateway) PermitHosts(hosts ...string) {
	g.store.lock()
	defer g.store.mu.Unlock()
	g.store.permittedHosts = hosts
}

// refusesBackend reports whether a rendered spec of any kind has a backend that is not permitted.
func refusesBackend[Spec any](s *store, spec Spec) bool {
	if s.permittedHosts == nil {
		return false
	}
	type target struct{ URL string }
	backends := recast[struct {
		Upstream struct {
			URL           string
			Main, Sandbox target
		}
		UpstreamDefinitions []struct{ Upstreams []target }
	}](spec)
	all := []target{{backends.Upstream.URL}, backends.Upstream.Main, backends.Upstream.Sandbox}
	for _, d := range backends.UpstreamDefinitions {
		all = append(all, d.Upstreams...)
	}
	return slices.ContainsFunc(all, func(t target) bool {
		u, err := url.Parse(t.URL)
		return err == nil && u.Host != "" && !slices.Contains(s.permittedHosts, u.Hostname())
	})
}
