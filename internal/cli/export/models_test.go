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
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U13
func TestModels(t *testing.T) {
	gw := must(emulator.Start(t.Context(), emulator.Options{Version: emulator.Version200Alpha, Budgets: true}))
	t.Cleanup(gw.Close)
	if r := run(t, gw, clitest.Options{}, 0); strings.Contains(r.Stderr, "left out") {
		t.Errorf("a fresh gateway gives\n%s", r.Stderr)
	}
	gw.AddProviderForModels("vendor")
	gw.AddModel("chat", "vendor", nil)
	gw.Do(http.MethodPost, "/budgets", map[string]map[string]string{"metadata": {"name": "monthly"}, "spec": {}})
	r := run(t, gw, clitest.Options{}, 0, "--manage")
	contains(t, r.Stderr, `Budget "monthly" is left out`, `Model "chat" is left out`, `ModelEndpoint "openai" is left out`, `LlmProvider "vendor" is left out: it serves only Models`)
	if r.Stdout != "" {
		t.Errorf("got the manifests\n%s", r.Stdout)
	}
}
