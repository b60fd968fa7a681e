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
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strconv"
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

// BackendURLs returns every URL to which an artifact may send calls. That includes the definitions which no upstream
// names, because the policy dynamic-endpoint can choose any of them. An LLM proxy has the URLs of its providers. A URL
// that is not known is "".
func BackendURLs(spec gateway.AnySpec, all map[ID]gateway.AnySpec) (urls []string) {
	if proxy, ok := spec.(gateway.LLMProxySpec); ok {
		for _, handle := range proxy.NeededProviders() {
			if provider := all[ID{gateway.KindLLMProvider, handle}]; provider != nil {
				urls = append(urls, BackendURLs(provider, nil)...)
			} else {
				urls = append(urls, "")
			}
		}
		return urls
	}
	s := spec.Summary()
	for _, upstream := range []*gateway.Upstream{&s.Upstream.Upstream, s.Sandbox} {
		if upstream != nil && upstream.Ref == "" {
			urls = append(urls, upstream.URL)
		}
	}
	for _, d := range s.UpstreamDefinitions {
		for _, target := range d.Upstreams {
			urls = append(urls, target.URL)
		}
	}
	return urls
}

// BackendsDiffer reports whether it is proven that no URL of one list leads to a backend of the other.
func BackendsDiffer(a, b []string) bool {
	servers := map[server]bool{}
	for _, address := range a {
		s, literal := serverOf(address)
		if !literal {
			return false
		}
		servers[s] = true
	}
	mayBeShared := func(address string) bool {
		s, literal := serverOf(address)
		return !literal || servers[s]
	}
	return len(a) > 0 && len(b) > 0 && !slices.ContainsFunc(b, mayBeShared)
}

// A server is the part of a URL that all spellings of one backend have in common.
type server struct {
	// name is an IP address, or the first label of a host name. A resolver's search path can supply the other
	// labels, so shop, shop.prod.svc and shop.prod.svc.cluster.local may be one Service.
	name string
	// port is 0 for the ports of http and https, since one server often answers at both.
	port int
}

var literalHost = regexp.MustCompile(`^[a-z0-9_-]+(\.[a-z0-9_-]+)*\.?$`)

// serverOf reports false for a URL whose host or port has a variable or a template, and so may be any.
func serverOf(address string) (s server, literal bool) {
	u, err := url.Parse(strings.TrimSpace(address))
	if err != nil {
		return s, false
	}
	if port, _ := strconv.Atoi(u.Port()); port != 80 && port != 443 {
		s.port = port
	}
	host := strings.ToLower(u.Hostname())
	if ip, err := netip.ParseAddr(host); err == nil {
		s.name = ip.Unmap().String()
		return s, true
	}
	s.name, _, _ = strings.Cut(host, ".")
	return s, literalHost.MatchString(host)
}
