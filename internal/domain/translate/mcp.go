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
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// noCredentialHeader takes the place of the credential of an MCP proxy that no longer has one.
const noCredentialHeader = "X-No-Credential" //nolint:gosec // The name of a header.

// MCP returns the body for a spec. Owner is the value of the owner annotation, if any. The auth has
// no value yet.
func MCP(handle string, p v1alpha1.McpParameters, owner string) (gateway.MCPWrite, error) {
	out, err := artifact[gateway.MCPSpec](handle, p, p.Labels, p.Annotations, owner)
	if a := out.Spec.Upstream.Auth; a != nil && a.Type != gateway.AuthAPIKey && !a.HasPolicy() {
		// Gateway 1.2.0 refuses an auth without a header and a value.
		out.Spec.Upstream.Auth = nil
	}
	return out, err
}

// ReplaceMCPAuth makes an update without auth overwrite the proxy's credential with a header that
// means nothing. The gateway would keep the credential, and has no way to remove it.
func ReplaceMCPAuth(w gateway.MCPWrite, observed *gateway.MCP) gateway.MCPWrite {
	if w.Spec.Upstream.Auth == nil && observed.Spec.Upstream.Auth != nil {
		w.Spec.Upstream.Auth = &gateway.Auth{Type: gateway.AuthNone, Header: noCredentialHeader, Value: "true"}
	}
	return w
}

// MCPAuth returns the auth of an MCP proxy as the gateway applies it: nil if there is no
// credential. Without a policy it has the type api-key, since gateway 1.2.0 ignores the type.
func MCPAuth(s gateway.MCPSpec) *gateway.Auth {
	a := s.Upstream.Auth
	switch {
	case a == nil, a.Type == gateway.AuthNone && (a.Header == "" || a.Header == noCredentialHeader):
		return nil
	case a.HasPolicy():
		return a.AsShown()
	}
	return &gateway.Auth{Type: gateway.AuthAPIKey, Header: a.Header}
}

// DiffMCP is DiffArtifact for an MCP proxy.
func DiffMCP(desired gateway.MCPWrite, observed *gateway.MCP) ([]string, error) {
	return FirstDifferences(MCPChanges(desired, observed))
}

// MCPChanges returns all differences of DiffMCP, with their values.
func MCPChanges(desired gateway.MCPWrite, observed *gateway.MCP) ([]Change, error) {
	proxy := *observed
	proxy.Spec.Upstream.Auth = MCPAuth(proxy.Spec)
	return ArtifactChanges(desired, &proxy)
}
