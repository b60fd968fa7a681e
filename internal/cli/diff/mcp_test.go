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

const (
	toolsProxy = `{kind: Mcp, metadata: {name: tools}, spec: {forProvider: {displayName: Tools, version: v1.0, context: /tools,
  upstream: {url: "http://backend.example.com"}, policies: [{name: subscription-validation, version: v1}]}}}`
	// The records of this API tell diff the ID of the cluster.
	bystander = `{kind: RestApi, metadata: {name: other}, spec: {forProvider: {displayName: Other, version: v1.0, context: /other,
  upstream: {main: {url: "http://backend.example.com"}}, operations: [{method: GET, path: /}]}}}`
	toolsCustomer = `{kind: Subscription, metadata: {name: atlas}, spec: {forProvider: {apiKind: Mcp, apiId: tools}, writeConnectionSecretToRef: {name: atlas}}}`
)

// contract: S55
func TestDiffPredictsTheSoftDeleteOfAnMcp(t *testing.T) {
	type want = map[string]string
	w, base := newWorldWith(t, emulator.Options{Version: emulator.Version200Alpha}), documents([]string{bystander, toolsProxy, toolsCustomer})
	w.checkCommits("", gatedCommit{files: base, want: want{"RestApi/other": "create", "Mcp/tools": "create", "Subscription/atlas": "create"}})
	w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "tools"}, "by-hand")
	w.checkCommits(base,
		gatedCommit{
			files: documents([]string{bystander, toolsCustomer}), want: want{"Mcp/tools": "delete soft", "Subscription/atlas": "refused ApiMissing"},
			says: want{"Mcp/tools": "nobody can create again"},
		},
		gatedCommit{files: base, want: want{"Mcp/tools": "update resume"}},
	)
	if !w.Gateway.LetThrough("tools", "by-hand") {
		t.Error("after the revert, the customer is refused")
	}
}

// contract: S55
func TestDiffKnowsTheKindOfAnAPI(t *testing.T) {
	subscription := func(fields string) string {
		return resourceYAML("Subscription", "atlas", "", "forProvider: {"+fields+"}, writeConnectionSecretToRef: {name: token}")
	}
	for name, tc := range map[string]struct {
		version      emulator.Version
		fields, want string
	}{
		"Mcp":          {emulator.Version200Alpha, "apiKind: Mcp, apiId: tools", "Subscription default/atlas: create"},
		"NoKind":       {emulator.Version200Alpha, "apiId: tools", `has no API "tools"`},
		"BothKinds":    {emulator.Version200Alpha, "apiKind: Mcp, apiId: both", "give the Mcp another name"},
		"OlderGateway": {emulator.Version2026100, "apiKind: Mcp, apiId: tools", "2.0.0-alpha"},
	} {
		t.Run(name, func(t *testing.T) {
			gw := startGateway(t, emulator.Options{Version: tc.version})
			gw.AddMCP("tools")
			gw.AddMCP("both")
			gw.AddAPI("both")
			if r := clitest.Run[Command](t, clitest.Options{Stdin: subscription(tc.fields)}, "-f", "-", "--endpoint", gw.URL()); !strings.Contains(r.Stdout, tc.want) {
				t.Errorf("want %q, got %+v", tc.want, r)
			}
		})
	}
}
