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

package diff

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U4, U9
func TestOptInFields(t *testing.T) {
	const proxy = `displayName: Tools, version: v1, context: /tools, upstream: {url: "http://backend"}`
	gw := startGateway(t, emulator.Options{Version: emulator.Version2026100})
	clitest.Fill(t, gw.Do, `- {path: /mcp-proxies, body: {kind: Mcp, metadata: {name: tools}, spec: {`+proxy+`, faultPolicies: [{name: log-message, version: v1}]}}}`)
	for more, want := range map[string]string{
		"": "the update erases fields that the spec does not set: spec.faultPolicies",
		", faultPolicies: [{name: log-message, version: v2}]":                                     "faultPolicies[0].version",
		`, upstreamDefinitions: [{name: b, upstreams: [{url: "https://b"}], tls: {identity: a}}]`: "this kind cannot have tls",
	} {
		manifest := resourceYAML("Mcp", "a", "tools", "unknownFields: Erase, forProvider: {"+proxy+more+"}")
		r := clitest.Run[Command](t, clitest.Options{Stdin: manifest}, "-f", "-", "--endpoint", gw.URL())
		if !strings.Contains(r.Stdout+r.Stderr, want) || strings.Contains(r.Stdout, "annotations") {
			t.Errorf("with %q, want %q and no annotation, got %+v", more, want, r)
		}
	}
}
