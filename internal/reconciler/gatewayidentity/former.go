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

package gatewayidentity

import (
	"net/url"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// Former names the gateway of a baseline, or returns "" if that is this gateway. The name is the endpoint,
// followed by # and the gateway's ID if this gateway has the same endpoint.
func (t Target) Former(b *record.Baseline) string {
	switch {
	case b == nil, b.Endpoint == "", t.Matches(b.Endpoint, b.GatewayID):
		return ""
	case b.Endpoint == t.Endpoint:
		return nameWithID(b.Endpoint, b.GatewayID)
	}
	return b.Endpoint
}

// HasName reports whether a result of Former names this gateway, as after a move back.
func (t Target) HasName(name string) bool {
	return name == t.Endpoint || name == nameWithID(t.Endpoint, t.GatewayID)
}

// WithID returns the target with the gateway ID in a response.
func (t Target) WithID(gatewayID string) Target {
	t.GatewayID = gatewayID
	return t
}

func nameWithID(endpoint, gatewayID string) string { return endpoint + "#" + url.PathEscape(gatewayID) }
