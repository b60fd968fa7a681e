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
)

// anyHost is the gateway's default host, unless its operator has configured another.
const anyHost = "*"

// IsPlainHost reports whether a host is text, with at most one star at its start or end.
func IsPlainHost(host string) bool {
	text, isSuffix := strings.CutPrefix(host, "*")
	if !isSuffix {
		text = strings.TrimSuffix(host, "*")
	}
	return !strings.Contains(text, "*")
}

// HostOf returns the header Host that clients send for a URL. They leave out the scheme's own port.
func HostOf(u *url.URL) string {
	port := ":80"
	if u.Scheme == "https" {
		port = ":443"
	}
	return strings.TrimSuffix(strings.ToLower(u.Host), port)
}

// HostFit is greater for the virtual host that Envoy prefers, and 0 for one that does not match.
func HostFit(vhost, host string) int {
	if strings.Contains(vhost, ":") {
		return domainFit(vhost, host)
	}
	// The gateway adds a domain for all ports. Envoy knows only one star, so *.example.org:* matches nothing.
	return max(domainFit(vhost, host), domainFit(vhost+":*", host))
}

// domainFit follows findVirtualHost in https://github.com/envoyproxy/envoy/blob/main/source/common/router/config_impl.cc.
func domainFit(domain, host string) int {
	const prefix, suffix, exact = 1 << 10, 2 << 10, 3 << 10
	switch {
	case domain == anyHost:
		return 1
	case domain == host:
		return exact
	case len(host) < len(domain):
		return 0
	case strings.HasPrefix(domain, "*") && strings.HasSuffix(host, domain[1:]):
		return suffix + len(domain)
	case strings.HasSuffix(domain, "*") && strings.HasPrefix(host, domain[:len(domain)-1]):
		return prefix + len(domain)
	}
	return 0
}
