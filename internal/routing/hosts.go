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
	"net"
	"strings"
)

// HostFit is greater for the virtual host that Envoy prefers, and 0 for one that does not match.
func HostFit(vhost, host string) int {
	const prefix, suffix, exact = 1 << 10, 2 << 10, 3 << 10
	if vhost == host {
		return exact + 1 // A virtual host with the call's port goes before one for all ports.
	}
	if name, _, err := net.SplitHostPort(host); err == nil && !strings.Contains(vhost, ":") {
		host = name
	}
	before, after, wild := strings.Cut(vhost, "*")
	switch {
	case vhost == host:
		return exact
	case !wild || len(host) < len(vhost) || !strings.HasPrefix(host, before) || !strings.HasSuffix(host, after):
		return 0
	case before == "" && after != "":
		return suffix + len(after)
	}
	return prefix + len(before)
}
