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

package llmprovidertemplate_test

import (
	"net/http"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: U5
func TestKeptWhileProxyNamesIt(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: emulator.Version20260924}}, mg)
	s.SettleReady(mg)
	s.Gateway.AddLLMProvider("vendor", "openai")
	clitest.Fill(t, s.Gateway.Do, `- {path: /llm-proxies, body: {kind: LlmProxy, metadata: {name: chat},
   spec: {displayName: Chat, version: v1.0, context: /chat, provider: {id: vendor}, inboundTemplate: acme}}}`)
	s.Delete(mg)
	s.WantCondition(s.WantTransientError(mg), xpv2.TypeSynced, corev1.ConditionFalse, `in use by LLM proxies at the gateway: "chat"`)
	framework.Must(t, s.Gateway.CanRestart())

	s.Gateway.Do(http.MethodDelete, "/llm-proxies/chat", nil)
	s.ReconcileUntilGone(mg)
	s.WantObjects()
}
