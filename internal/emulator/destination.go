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
	"cmp"
	"net/url"
	"strings"
)

// A destination is the upstream of a route. Of a URL, a gateway keeps only these parts.
type destination struct {
	scheme, hostAndPort, hostname string
	// path takes the place of the context. It is empty for the root.
	path string
	// cluster names Envoy's connections. The name lacks the scheme, so routes of both schemes can share them.
	cluster string
	// keepsHost is true for hostRewrite: manual.
	keepsHost bool
}

// destinationOf takes the first URL of a definition, regardless of weights, as gateways do. The slot is
// main or sandbox.
func destinationOf(slot string, u upstream, definitions *[]upstreamDefinition) destination {
	address, basePath := strings.TrimSpace(value(u.URL)), ""
	for _, d := range value(definitions) {
		if d.Name == strings.TrimSpace(value(u.Ref)) && len(d.Upstreams) > 0 {
			address, basePath = strings.TrimSuffix(d.Upstreams[0].URL, "/"), value(d.BasePath)
			break
		}
	}
	parsed, err := url.Parse(address)
	if err != nil {
		return destination{}
	}
	port := "80"
	if parsed.Scheme == "https" {
		port = "443"
	}
	d := destination{
		scheme: parsed.Scheme, hostAndPort: parsed.Host, hostname: parsed.Hostname(), path: parsed.Path + basePath,
		cluster: slot + " " + parsed.Hostname() + " " + cmp.Or(parsed.Port(), port), keepsHost: value(u.HostRewrite) == "manual",
	}
	if d.path == "/" {
		d.path = ""
	}
	return d
}

// upstreamURL returns the URL that a route's upstream gets. Rest is the call's path after the context.
func (r *router) upstreamURL(matched ownedRoute, rest string) string {
	to := matched.upstream
	rivals := r.routesWhere(func(o ownedRoute) bool {
		return o.owner.deployed && o.upstream.cluster == to.cluster && o.upstream.scheme != to.scheme
	})
	if len(rivals) > 0 {
		to.scheme = takeTurns([]ownedRoute{matched, rivals[0]}, r.snapshot).upstream.scheme
	}
	switch {
	case matched.fixed:
		rest = ""
	case matched.path == "/":
		rest = "/"
	}
	return to.scheme + "://" + to.hostAndPort + cmp.Or(to.path+rest, "/")
}

// host returns the Host header that the upstream gets. Envoy rewrites it after the policies have run.
func (d destination) host(sent string, chain []step) string {
	if !d.keepsHost {
		return d.hostname
	}
	for _, s := range chain {
		if s.name == "host-rewrite" {
			sent = s.text("host")
		}
	}
	return sent
}
