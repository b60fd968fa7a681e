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

package export

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U9
func TestOptInFields(t *testing.T) {
	gw := must(emulator.Start(t.Context(), emulator.Options{Version: emulator.Version2026100}))
	t.Cleanup(gw.Close)
	const definitions = `upstreamDefinitions: [{name: b, upstreams: [{url: "https://backend"}], tls: {verifyHostName: false}}]`
	clitest.Fill(t, gw.Do, api("books", "", backend+definitions+", faultPolicies: [{name: log-message, version: v1}]")+
		`- {path: /llm-provider-templates, body: {kind: LlmProviderTemplate, metadata: {name: acme}, spec: {displayName: Acme, cacheAccounting: additive,
   serviceTier: {location: payload, identifier: $.tier, valueMap: {default: ""}}}}}`)
	r := run(t, gw, clitest.Options{}, 0, "--manage")
	contains(t, r.Stdout, "faultPolicies:", "verifyHostName: false", "cacheAccounting: additive", `default: ""`)

	clitest.Fill(t, gw.Do, `- {path: /mcp-proxies, body: {kind: Mcp, metadata: {name: tools}, spec: {displayName: Tools, version: v1.0, context: /tools, upstream: {ref: b}, `+definitions+`}}}`)
	contains(t, run(t, gw, clitest.Options{}, 0, "--manage").Stdout, "spec.upstreamDefinitions[*].tls", "- Observe")
}
