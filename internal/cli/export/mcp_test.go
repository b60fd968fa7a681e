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
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: S55
func TestSubscriptionsToMCP(t *testing.T) {
	gw := must(emulator.Start(t.Context(), emulator.Options{Version: emulator.Version200Alpha}))
	t.Cleanup(gw.Close)
	clitest.Fill(t, gw.Do, `- {path: /mcp-proxies, body: {kind: Mcp, metadata: {name: tools}, spec: {displayName: Tools, version: v1.0, context: /mcp-tools,
   upstream: {url: "http://backend"}, subscriptionPlans: [Gold]}}}
`)
	gw.AddSubscription(emulator.Subscription{APIHandle: "tools", ApplicationID: "agent"}, "of-the-proxy")
	gw.AddAPI("tools")
	gw.AddSubscription(emulator.Subscription{APIHandle: "tools", ApplicationID: "shop"}, "of-the-api")

	r := run(t, gw, clitest.Options{}, 0)
	contains(t, r.Stdout, "subscriptionPlans:\n      - Gold", "applicationId: agent", "applicationId: shop")
	for manifest := range strings.SplitSeq(r.Stdout, "---") {
		if strings.Contains(manifest, "apiKind: Mcp") != strings.Contains(manifest, "applicationId: agent") {
			t.Errorf("this names the wrong kind:%s", manifest)
		}
	}
}
