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

package gateway

import (
	"reflect"
	"testing"
)

// The cache keeps every artifact as an AnyArtifact, so a field that is lost here never reaches a controller.
func TestAnyArtifactLosesNothing(t *testing.T) {
	want := &MCP{
		APIVersion: apiVersion, Kind: "Mcp", Metadata: Metadata{Name: "tools"}, Spec: MCPSpec{SpecVersion: "2025-06-18"},
		Status: &ResourceStatus{State: StateDeployed}, Unknown: []string{"spec.new"},
	}
	for field, value := range reflect.ValueOf(*want).Fields() {
		if value.IsZero() {
			t.Errorf("set the field %s in this test", field.Name)
		}
	}
	all := []AnyArtifact{*(&RestAPI{}).asAny(), *want.asAny()}
	if got := Only[MCPSpec](all); !reflect.DeepEqual(got, []MCP{*want}) {
		t.Errorf("got %+v, want only %+v", got, want)
	}
}
