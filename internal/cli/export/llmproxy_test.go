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

// contract: U5
func TestListedProviders(t *testing.T) {
	gw := must(emulator.Start(t.Context(), emulator.Options{Version: emulator.Version2026100}))
	t.Cleanup(gw.Close)
	gw.AddLLMProvider("first", "openai")
	gw.AddLLMProvider("second", "anthropic")
	clitest.Fill(t, gw.Do, `- {path: /llm-proxies, body: {kind: LlmProxy, metadata: {name: chat}, spec: {displayName: Chat, version: v1.0, context: /chat, inboundTemplate: openai,
   providers: [{id: first, alias: spare, isPrimary: false}, {id: second, isPrimary: true}]}}}`)
	r := run(t, gw, clitest.Options{}, 0, "--manage")
	contains(t, strings.Join(strings.Fields(r.Stdout), " "), "provider: idRef: name: second", "additionalProviders: - idRef: name: first as: spare", "inboundTemplate: openai")
	if strings.Contains(r.Stdout, "Observe") {
		t.Errorf("got %+v", r)
	}
}
