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

package gateway

import "cmp"

// Types of Auth. On gateway 1.2.0, an MCP proxy sends its header whatever the type.
const (
	AuthAPIKey = "api-key"
	AuthOAuth2 = "oauth2"
	AuthOther  = "other"
	AuthNone   = "none"
)

// Auth is the credential that an artifact sends to its backend.
type Auth struct {
	Type   string `json:"type"`
	Header string `json:"header,omitempty"`
	// Value is a template expression that names a secret, never the credential itself. It is empty
	// in every response: gateway 1.2.0 hides it, and the client drops the value that 1.1.0 shows.
	Value string `json:"value,omitempty"`

	// The policy that authenticates, since gateway 2026.09.24. No response has its params.
	PolicyName    string `json:"policyName,omitempty"`
	PolicyVersion string `json:"policyVersion,omitempty"`
	PolicyParams  Params `json:"policyParams,omitempty"`
}

// HasPolicy reports whether an auth names or configures a policy. It is false for nil.
func (a *Auth) HasPolicy() bool {
	return a != nil && (a.PolicyName != "" || a.PolicyVersion != "" || a.HasParams())
}

// HasParams reports whether an auth has policyParams, also if a response has left them out. The gateway
// stores no auth that needs params without them. It is false for nil.
func (a *Auth) HasParams() bool {
	switch {
	case a == nil:
		return false
	case len(a.PolicyParams) > 0:
		return true
	case a.Type == AuthOther:
		return a.PolicyName != ""
	}
	return (a.Type == AuthAPIKey || a.Type == AuthOAuth2) && a.Header == ""
}

// IsBareOther reports whether an auth has the type other and no policy. Gateway 1.2.0 takes that for
// none, and later gateways refuse it.
func (a *Auth) IsBareOther() bool { return a != nil && a.Type == AuthOther && !a.HasPolicy() }

// Auths returns the auths that a spec has, by path.
func Auths[S ArtifactSpec[S]](spec S) map[string]*Auth {
	all := map[string]*Auth{}
	spec.WithAuth(func(path string, a *Auth) *Auth {
		if a != nil {
			all[path] = a
		}
		return a
	})
	return all
}

// AsShown returns a copy without the value and the params, which the gateway hides, or nil for nil.
func (a *Auth) AsShown() *Auth {
	if a == nil {
		return nil
	}
	out := *a
	out.Value, out.PolicyParams = "", nil
	return &out
}

// onWire returns the auth that a write sends, so that the gateway keeps nothing of the stored auth. See
// https://github.com/wso2/api-platform/blob/gateway/v2026.09.24/gateway/gateway-controller/pkg/utils/credential_inheritance.go.
func (a *Auth) onWire(kind Kind, at Endpoint) *Auth {
	switch {
	case at.is110() && (a == nil || a.Type != AuthAPIKey):
		// Gateway 1.1.0 knows no other type, and takes absence for no credential.
		return nil
	case a == nil && kind != KindMCP:
		// Gateway 1.2.0 would keep the stored credential, and send it to a changed URL.
		return &Auth{Type: AuthNone}
	case a.IsBareOther() && kind != KindMCP:
		return &Auth{Type: AuthNone}
	case a != nil && a.Type != AuthAPIKey && len(a.PolicyParams) > 0:
		// The gateway merges the params into the stored ones, unless the auth has a value. These types never send it.
		out := *a
		out.Value = "unused"
		return &out
	}
	return a
}

// IsKeyWithParams reports whether an auth has the type api-key and params. The gateway refuses a value beside
// those, and so merges the params of each update into the stored ones.
func (a *Auth) IsKeyWithParams() bool { return a.HasParams() && a.Type == AuthAPIKey }

// AsOther returns an auth of the type api-key as the same policy under the type other.
func (a *Auth) AsOther() *Auth {
	out := *a
	out.Type, out.PolicyName = AuthOther, cmp.Or(a.PolicyName, "set-headers")
	return &out
}
