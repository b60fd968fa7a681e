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

package doctor

import (
	"net/http"
	"slices"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U5
func TestMissingInboundTemplate(t *testing.T) {
	f := newFixture(t, emulator.Options{Version: emulator.Version20260924})
	f.gw.AddTemplate("acme")
	f.gw.AddLLMProvider("vendor", "openai")
	f.do(http.MethodPost, "/llm-proxies", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "LlmProxy", "metadata": fields{"name": "chat"}, "spec": fields{
		"displayName": "Chat", "version": "v1.0", "context": "/chat", "provider": fields{"id": "vendor"}, "inboundTemplate": "acme",
	}})
	f.do(http.MethodDelete, "/llm-provider-templates/acme", nil)
	if _, lines := f.check(1); !slices.Contains(lines, "startup error chat") || f.gw.CanRestart() == nil {
		t.Errorf("got %q, or the gateway can restart", lines)
	}
}
