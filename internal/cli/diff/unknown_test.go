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

// contract: U4
func TestUnknownFields(t *testing.T) {
	gw := startGateway(t, emulator.Options{Version: emulator.Version20260924})
	gw.StoreFutureField()
	clitest.Fill(t, gw.Do, `- {path: /rest-apis, body: {kind: RestApi, metadata: {name: books}, spec: {displayName: books, version: v1.0, context: /books,
   upstream: {main: {url: "http://backend.example.com"}}, operations: [{method: GET, path: /}], resilience: {retry: {statusCodes: [587]}}}}}`)
	for spec, want := range map[string]string{
		"managementPolicies: [Observe], ": "unchanged",
		"unknownFields: Refuse, ":         "refused",
		"unknownFields: Erase, ":          "update",
	} {
		r := clitest.Run[Command](t, clitest.Options{Stdin: resourceYAML("RestApi", "a", "books", spec+apiSpec("books", ""))}, "-f", "-", "--endpoint", gw.URL())
		if !strings.HasPrefix(r.Stdout, "RestApi default/a: "+want) || !strings.Contains(r.Stdout, "spec.resilience.retry") || strings.Contains(r.Stdout, "587") {
			t.Errorf("%swant %s with the field and without its value, got %+v", spec, want, r)
		}
	}
}

// contract: G2
func TestAuthPolicyIsMasked(t *testing.T) {
	gw := startGateway(t, emulator.Options{Version: emulator.Version20260924})
	clitest.Fill(t, gw.Do, `- {path: /mcp-proxies, body: {kind: Mcp, metadata: {name: tools}, spec: {displayName: Tools, version: v1, context: /tools,
   upstream: {url: "http://backend", auth: {type: oauth2, policyParams: {clientId: gateway, clientSecret: SECRET}}}}}}`)
	for auth, changed := range map[string]string{"": "upstream.auth", ", auth: {type: oauth2, policyParams: {clientId: gateway}}": "credentials"} {
		manifest := resourceYAML("Mcp", "a", "tools", `forProvider: {displayName: Tools, version: v1, context: /tools, upstream: {url: "http://backend"`+auth+`}}`)
		r := clitest.Run[Command](t, clitest.Options{Stdin: manifest}, "-f", "-", "--endpoint", gw.URL())
		if !strings.Contains(r.Stdout, changed) || strings.Contains(r.Stdout+r.Stderr, "SECRET") {
			t.Errorf("want a change of %s without the params, got %+v", changed, r)
		}
	}
}

// contract: U7
func TestRulesOfAuth(t *testing.T) {
	const key, params = "header: X-Key, valueSecretRef: {name: a, key: b}", "policyParams: {a: b}"
	gw := startGateway(t, emulator.Options{})
	for auth, admitted := range map[string]bool{
		key: true, key + ", policyName: p": true, params: true, "type: other": true,
		"type: oauth2, " + params: true, "type: other, policyName: p, " + params: true,

		key + ", " + params: false, "type: oauth2": false, "type: oauth2, header: X-Key, " + params: false,
		"type: other, policyName: p": false, "type: other, " + params: false, "type: none, " + params: false,
	} {
		manifest := resourceYAML("Mcp", "a", "", `forProvider: {displayName: Tools, version: v1, context: /tools, upstream: {url: "http://backend", auth: {`+auth+`}}}`)
		r := clitest.Run[Command](t, clitest.Options{Stdin: manifest}, "-f", "-", "--endpoint", gw.URL())
		if strings.Contains(r.Stderr, "would not be admitted") == admitted {
			t.Errorf("%s: want admitted: %t, got %+v", auth, admitted, r)
		}
	}
}
