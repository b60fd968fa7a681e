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

package lifecycletest

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// RunLostPolicy runs the scenario of a gateway whose new image lacks api-key-auth. The field of
// spec.forProvider holds the policies of all routes.
func (f *Fixture[T]) RunLostPolicy(t *testing.T, kind emulator.Kind, field string) {
	mg := f.Resource()
	s := f.StartWith(t, scenario.Options{Unrecorded: true}, mg)
	set := func(path, value string) { s.setInSpec(mg, optInField{path: path}, value) }
	guard := func(version string) {
		set(field, fmt.Sprintf(`[{"name": "api-key-auth", "version": %q, "params": {"key": "X-Key", "in": "header"}}]`, version))
	}
	wantCall := func(want int) {
		t.Helper()
		if got := s.Gateway.CallWith(kind, f.Name, "").Status; got != want {
			t.Fatalf("a call without a key gets %d, want %d", got, want)
		}
	}
	wantRefused := func(skipped bool) {
		t.Helper()
		s.WantRefused(mg, v1alpha1.ReasonRefused)
		applied, ready := s.Get(mg).GetCondition(v1alpha1.TypeApplied), s.Get(mg).GetCondition(xpv2.TypeReady)
		if strings.Contains(applied.Message, "without api-key-auth v1") != skipped || (ready.Reason == v1alpha1.ReasonPolicySkipped) != skipped {
			t.Fatalf("want a skipped policy: %t, got %+v and %+v", skipped, applied, ready)
		}
	}
	guard("v1")
	s.SettleReady(mg)

	// A typo is refused in the same words, but leaves the stored policy running.
	guard("v9")
	wantRefused(false)
	wantCall(http.StatusUnauthorized)

	s.Gateway.RestartWithout("api-key-auth")
	guard("v1")
	set("displayName", `"Edited"`)
	wantRefused(kind != emulator.MCPProxies) // The refusal of an MCP proxy names no cause.
	wantCall(http.StatusOK)

	set("deploymentState", `"undeployed"`)
	wantRefused(false)
	wantCall(http.StatusNotFound)

	// The stored object has no policies now, and must not be deployed like that.
	set("deploymentState", `"deployed"`)
	wantRefused(false)
	wantCall(http.StatusNotFound)

	s.Gateway.RestartWithout()
	s.SettleReady(mg)
	wantCall(http.StatusUnauthorized)
}
