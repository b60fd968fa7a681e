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

package specnote

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Gateway has the facts for the checks that look beyond one spec.
type Gateway struct {
	Specs map[routing.ID]gateway.AnySpec
	// InvocationURL is that of the provider config, or "".
	InvocationURL string
	// OtherVersion is true if the gateway is known not to be 1.2.0.
	OtherVersion bool
	// HasModels is true if the gateway is known to be 2.0.0-alpha or later, whose start breaks no route.
	HasModels bool
}

// ByArtifact has the notes on each artifact.
type ByArtifact map[routing.ID][]Note

func (all ByArtifact) add(id routing.ID, notes ...Note) { all[id] = append(all[id], notes...) }

var gatewayChecks = []func(Gateway, ByArtifact){sharedClusters, takenHost, proxyTimeouts, brokenByRestart}

// Notes returns the notes of Of, and those that depend on the gateway and its other artifacts.
func (g Gateway) Notes() ByArtifact {
	g.Specs = maps.Clone(g.Specs)
	maps.DeleteFunc(g.Specs, func(_ routing.ID, s gateway.AnySpec) bool {
		return s.Summary().DeploymentState == gateway.StateUndeployed
	})
	all := ByArtifact{}
	for _, check := range gatewayChecks {
		check(g, all)
	}
	for id, spec := range g.Specs {
		all[id] = append(Of(spec), merge(all[id])...)
	}
	return all
}

// sharedClusters follows addUpstreamCluster, which leaves the scheme out of a cluster's name:
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/gateway/gateway-controller/pkg/transform/restapi.go.
func sharedClusters(g Gateway, out ByArtifact) {
	type cluster struct {
		host, port   string
		sandbox, tls bool
	}
	type use struct {
		cluster
		id    routing.ID
		field string
	}
	var uses []use
	used := map[cluster]bool{}
	for id, spec := range g.Specs {
		for _, b := range backendsOf(spec) {
			address, definition := routing.Backend(spec.Summary(), b.Upstream)
			u, err := url.Parse(address)
			// A definition with TLS settings gets a cluster of its own.
			if err != nil || u.Hostname() == "" || definition.TLS != nil {
				continue
			}
			c := cluster{host: u.Hostname(), port: cmp.Or(u.Port(), "80"), sandbox: b.sandbox}
			if u.Scheme == "https" {
				c.tls, c.port = true, cmp.Or(u.Port(), "443")
			}
			used[c], uses = true, append(uses, use{c, id, b.field})
		}
	}
	for _, u := range uses {
		rival := u.cluster
		if rival.tls = !u.tls; used[rival] {
			out.add(u.id, Note{
				Effect:     "has a host and port that the gateway calls with both http and https, and it picks one of the two for all APIs, so calls can fail or go without TLS",
				Correction: "use one scheme for that host and port in all APIs, or another name for the host",
			}.at(u.field))
		}
	}
}

// takenHost finds the artifacts that name the host of invocationURL, and those that they displace: Envoy
// chooses one virtual host for a call, and tries no other.
func takenHost(g Gateway, out ByArtifact) {
	u, err := url.Parse(g.InvocationURL)
	if err != nil || u.Host == "" {
		return
	}
	fits := func(host string) bool { return host != "*" && routing.HostFit(host, routing.HostOf(u)) > 0 }
	// A proxy calls its providers under the router's own address.
	behindProxy := map[routing.ID]bool{}
	for _, spec := range g.Specs {
		for _, id := range providersOf(spec) {
			behindProxy[id] = true
		}
	}
	takers, displaced := map[routing.ID]string{}, []routing.ID{}
	for id, spec := range g.Specs {
		api, _ := spec.(gateway.RestAPISpec)
		switch hosts := spec.Summary().Hosts(); {
		case slices.ContainsFunc(hosts, fits):
			takers[id] = hostField(spec)
		case api.Upstream.Sandbox != nil && api.Vhosts != nil && fits(strings.ToLower(api.Vhosts.Sandbox)):
			takers[id] = "vhosts.sandbox"
		case slices.Contains(hosts, "*") && !behindProxy[id] && !gateway.ServesOnlyModels(spec):
			displaced = append(displaced, id)
		}
	}
	if len(takers) == 0 || len(displaced) == 0 || mayBeDefaultHost(g, fits) {
		return
	}
	const correction = "name that host in all APIs or in none, unless it is the gateway's default host"
	for id, field := range takers {
		out.add(id, Note{Effect: "covers the host of the provider config's invocationURL, so every API that names no host gives 404 there", Correction: correction}.at(field))
	}
	for _, id := range displaced {
		out.add(id, Note{
			Field: "the spec", Effect: "names no host, and gives 404 at the provider config's invocationURL, because that host has routes of its own",
			Correction: correction, Circumstantial: true,
		})
	}
}

// mayBeDefaultHost reports whether the gateway may have filled in a host by itself. A create stores both default
// hosts, even for an API without a sandbox, and an update stores none.
func mayBeDefaultHost(g Gateway, isHost func(string) bool) (filledIn bool) {
	for _, spec := range g.Specs {
		switch api, _ := spec.(gateway.RestAPISpec); {
		case api.Vhosts == nil:
		case api.Vhosts.Main == "*":
			return false
		case isHost(strings.ToLower(api.Vhosts.Main)) && api.Vhosts.Sandbox != "" && api.Upstream.Sandbox == nil:
			filledIn = true
		}
	}
	return filledIn
}

func hostField(spec gateway.AnySpec) string {
	if kindOf(spec) == gateway.KindRestAPI {
		return "vhosts.main"
	}
	return "vhost"
}

func providersOf(spec gateway.AnySpec) (ids []routing.ID) {
	proxy, _ := spec.(gateway.LLMProxySpec)
	for _, handle := range proxy.NeededProviders() {
		ids = append(ids, routing.ID{Kind: gateway.KindLLMProvider, Handle: handle})
	}
	return ids
}

// proxyTimeouts gives the provider a note too, because a commit that raises its timeout may touch no proxy.
func proxyTimeouts(g Gateway, out ByArtifact) {
	for id, spec := range g.Specs {
		proxy, _ := spec.(gateway.LLMProxySpec)
		for _, providerID := range providersOf(spec) {
			provider, _ := g.Specs[providerID].(gateway.LLMProviderSpec)
			if notes := OfProxy(proxy, provider); len(notes) > 0 {
				out.add(id, notes...)
				out.add(providerID, Note{
					Effect:     "does not extend the calls through an LLM proxy that has the default timeouts",
					Correction: setProxyTimeouts, Circumstantial: true, Lacks: "resilience",
				}.at("resilience"))
			}
		}
	}
}
