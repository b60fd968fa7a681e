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

package translate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Hosts returns the host names of an artifact for its status, in one spelling. It is empty only for the private
// host of an undeployed artifact, which says nothing about where callers find the artifact.
func Hosts(vhosts *gateway.Vhosts) string {
	// The gateway stores its default hosts after a create, and no hosts after an update.
	const defaultMain, defaultSandbox = "*", "sandbox-*"
	v := cmp.Or(withoutDefaults(vhosts), &gateway.Vhosts{})
	if IsPrivateHost(v.Main) {
		return ""
	}
	hosts := strings.Split(cmp.Or(v.Main, defaultMain), ";")
	for i, host := range hosts {
		hosts[i] = strings.TrimSpace(host)
	}
	slices.Sort(hosts)
	if v.Sandbox != "" && v.Sandbox != defaultSandbox {
		hosts = append(hosts, v.Sandbox)
	}
	return strings.Join(slices.Compact(hosts), ";")
}
