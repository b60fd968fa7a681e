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
	"maps"
	"net/http"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Fill posts a YAML list of paths and bodies to an emulated gateway's Do. In a body, $PLAN stands
// for the ID of the first plan.
func Fill(t testing.TB, do func(method, path string, body any) (int, map[string]any), requests string) {
	t.Helper()
	var all []struct {
		Path string          `json:"path"`
		Body json.RawMessage `json:"body"`
	}
	if err := yaml.UnmarshalStrict([]byte(requests), &all); err != nil {
		t.Fatal(err)
	}
	plan := ""
	for _, r := range all {
		status, answer := do(http.MethodPost, r.Path, json.RawMessage(strings.ReplaceAll(string(r.Body), "$PLAN", plan)))
		if status != http.StatusCreated {
			t.Fatalf("POST %s: %d %v", r.Path, status, answer)
		}
		if plan == "" && r.Path == "/subscription-plans" {
			plan, _ = answer["id"].(string)
		}
	}
}

// SoftDelete undeploys and marks the API at a path of an emulated gateway, as the provider does for the deleted
// resource owner. The fields of more replace those of the API's spec.
func SoftDelete(t testing.TB, do func(method, path string, body any) (int, map[string]any), path, owner string, more map[string]any) {
	t.Helper()
	status, api := do(http.MethodGet, path, nil)
	metadata, _ := api["metadata"].(map[string]any)
	spec, _ := api["spec"].(map[string]any)
	if metadata == nil || spec == nil {
		t.Fatalf("GET %s: %d %v", path, status, api)
		return
	}
	metadata["annotations"] = map[string]string{v1alpha1.AnnotationOwner: owner, v1alpha1.AnnotationSoftDeleted: "true"}
	spec["deploymentState"] = "undeployed"
	maps.Copy(spec, more)
	delete(api, "status")
	if status, answer := do(http.MethodPut, path, api); status != http.StatusOK {
		t.Fatalf("PUT %s: %d %v", path, status, answer)
	}
}
