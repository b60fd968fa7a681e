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

package why

import (
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: S55
func TestTokenAtMCP(t *testing.T) {
	w := newWorld(t)
	w.gw.SetVersion(emulator.Version200Alpha)
	w.add("/mcp-proxies", "Mcp", "tools", `{"displayName":"t","version":"v1.0","context":"/tools","upstream":{"url":"http://backend.example.org"},
		"policies":[{"name":"subscription-validation","version":"v1"}]}`)
	cases := map[string]string{"ACTIVE": "Passes", "REVOKED": "the subscription is REVOKED"}
	for status := range cases {
		s, _ := w.subscribe(strings.ToLower(status), "tools", status, "")
		s.Spec.ForProvider.APIKind, s.Status.AtProvider.APIKind = "Mcp", "Mcp"
	}
	for status, want := range cases {
		if got := w.ask(strings.ToLower(status), http.MethodPost, "http://example.org/tools/mcp"); !strings.Contains(got.Stdout, want) {
			t.Errorf("%s: want %q, got %+v", status, want, got)
		}
	}
}
