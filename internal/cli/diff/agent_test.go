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

// contract: N3, N4
func TestAgent(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	agent := func(upstream string) string {
		return resourceYAML("Agent", "a", "planner", `forProvider: {displayName: planner, version: v1.0, context: /planner, upstream: {url: "http://backend.example.com"`+upstream+`},
  a2a: {protocolVersion: "1.0", operationConfigs: {transports: [{protocolBinding: JSONRPC, pathPrefix: /rpc}]}}}`)
	}
	key := resourceYAML("ApiKey", "travel", "", "forProvider: {parent: {kind: Agent, idRef: {name: a}}}, writeConnectionSecretToRef: {name: travel}")
	want := func(manifests string, parts ...string) {
		t.Helper()
		r := clitest.Run[Command](t, clitest.Options{Stdin: manifests}, "-f", "-", "--endpoint", gw.URL())
		for _, part := range parts {
			if !strings.Contains(r.Stdout+r.Stderr, part) {
				t.Errorf("want %q, got %+v", part, r)
			}
		}
	}
	want(agent(""), "Agent default/a: refused", "does not have the kind Agent")
	want(agent(", auth: {type: oauth2, policyParams: {a: b}}"), "the gateway ignores policyName")

	gw.SetVersion(emulator.Version20260924)
	want(agent("")+key, "Agent default/a: create", "ApiKey default/travel: create")
	gw.AddAgent("planner")
	want(agent(""), "Agent default/a: update", "spec.forProvider.a2a.operationConfigs.transports", "/rpc")
}
