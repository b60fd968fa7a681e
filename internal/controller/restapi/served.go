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

package restapi

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// notServed says why the gateway would store an API and then fail to route it, or returns ""
// if it would not. The gateway answers such a write with success, and an edited API silently
// keeps its former policies.
func notServed(s gateway.RestAPISpec, servesMixedSchemes bool) string {
	if s.DeploymentState == gateway.StateUndeployed {
		return ""
	}
	for _, d := range s.UpstreamDefinitions {
		if !servesMixedSchemes && hasScheme(d, "http") && hasScheme(d, "https") {
			return fmt.Sprintf("the upstream definition %q in spec.forProvider.upstreamDefinitions mixes http and https, which the gateway accepts and does not serve; use one scheme for all of its upstreams", d.Name)
		}
	}
	if v := s.Vhosts; v != nil && v.Sandbox != "" && s.Upstream.Sandbox != nil {
		// Unless it is configured otherwise, the gateway's default main host is *.
		for host := range strings.SplitSeq(cmp.Or(v.Main, "*"), ";") {
			if strings.TrimSpace(host) == v.Sandbox {
				return fmt.Sprintf("spec.forProvider.vhosts.sandbox is %q, which is also in vhosts.main; the gateway accepts that and does not serve the API; choose another sandbox host, or remove spec.forProvider.upstream.sandbox", v.Sandbox)
			}
		}
	}
	return ""
}

func hasScheme(d gateway.UpstreamDefinition, scheme string) bool {
	return slices.ContainsFunc(d.Upstreams, func(u gateway.UpstreamTarget) bool {
		return strings.HasPrefix(strings.ToLower(u.URL), scheme+"://")
	})
}
