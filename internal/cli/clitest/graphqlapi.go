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

package clitest

import (
	"encoding/json"
	"net/http"
	"testing"
)

// Park gives a GraphQL API at an emulated gateway the form in which the provider undeploys it. It spells that
// form out, because soft-deleted APIs keep it across releases.
func Park(t testing.TB, do func(method, path string, body any) (int, map[string]any), handle string) {
	t.Helper()
	path := "/graphql-apis/" + handle
	status, api := do(http.MethodGet, path, nil)
	metadata, _ := api["metadata"].(map[string]any)
	spec, _ := api["spec"].(map[string]any)
	fields, err := json.Marshal(map[string]any{"context": spec["context"], "upstream": spec["upstream"]})
	if metadata == nil || spec == nil || err != nil {
		t.Fatalf("GET %s: %d %v %v", path, status, api, err)
		return
	}
	annotations, _ := metadata["annotations"].(map[string]any)
	if annotations == nil {
		annotations = map[string]any{}
	}
	annotations["apiplatform.crossplane.io/parked"], metadata["annotations"] = string(fields), annotations
	spec["context"], spec["deploymentState"] = "/undeployed?"+handle, "undeployed"
	spec["upstream"] = map[string]any{"main": map[string]any{"url": "http://undeployed.invalid."}}
	if status, answer := do(http.MethodPut, path, api); status != http.StatusOK {
		t.Fatalf("PUT %s: %d %v", path, status, answer)
	}
}
