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

package conformance

import (
	"net/http"
	"os"
	"strings"
	"testing"
)

func imageChecks() []check {
	return []check{{fact: "a policy that the image has lost is skipped, and only a write reveals that", run: forEachKind(checkLostPolicy)}}
}

func checkLostPolicy(t *testing.T, g *gatewayUnderTest, r routed) {
	const complaint = "policy 'api-key-auth' major version 'v1' not found in loaded policy definitions"
	guarded, undeployed := r.withPolicies(checksKeys()), with("deploymentState", "undeployed")
	handle := r.create(t, guarded)
	path := r.path + "/" + handle
	g.wantCall(t, "a call without a key", http.StatusUnauthorized, r.get(handle))
	before := g.get(t, path)

	restore := g.loseKeyPolicy(t)
	defer restore()
	g.wantCall(t, "a call without a key, on the new image", http.StatusOK, r.get(handle))
	wantEqual(t, "the object", before, g.get(t, path))

	// The manual's check relies on this: an incomplete API is not stored, and its policies are still validated.
	incomplete := obj{"kind": "RestApi", "spec": obj{"policies": []obj{checksKeys()}}}
	if a := g.want(t, http.StatusBadRequest, http.MethodPost, "/rest-apis", incomplete); !strings.Contains(a.raw, complaint) {
		t.Errorf("an incomplete API gets %s", a.raw)
	}

	status, text := http.StatusBadRequest, complaint
	if r.kind == "Mcp" {
		status, text = http.StatusNotFound, "MCP configuration"
	}
	if a := g.want(t, status, http.MethodPut, path, r.doc(handle, guarded, undeployed)); !strings.Contains(a.raw, text) {
		t.Errorf("undeploying gets %s", a.raw)
	}
	r.put(t, handle, undeployed)
	g.wantCall(t, "a call after undeploying without the policy", http.StatusNotFound, r.get(handle))
}

// loseKeyPolicy restarts the controller without api-key-auth, or ends the test if it cannot.
func (g *gatewayUnderTest) loseKeyPolicy(t *testing.T) (restore func()) {
	t.Helper()
	if g.emulator != nil {
		g.emulator.RestartWithout("api-key-auth")
		return func() { g.emulator.RestartWithout() }
	}
	file := os.Getenv("GATEWAY_KEY_POLICY_FILE")
	if file == "" {
		t.Skip("the rest needs GATEWAY_KEY_POLICY_FILE")
	}
	if err := os.Rename(file, file+".hidden"); err != nil {
		t.Fatal(err)
	}
	// The controller reads its definitions only at the start, so the file can return at once.
	defer func() {
		if err := os.Rename(file+".hidden", file); err != nil {
			t.Error(err)
		}
	}()
	g.restart(t)
	return func() { g.restart(t) }
}
