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

package celnote

import (
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func TestNotes(t *testing.T) {
	for condition, want := range map[string]string{
		``:                                      "",
		`request.Method == "POST"`:              "",
		`!("authorization" in request.Headers)`: "",
		`request.Metadata["authenticated"]`:     "",
		`response.ResponseStatus >= 400`:        "",
		`{{ env "CONDITION" }}`:                 "",
		`${DEBUG} && true`:                      "",
		`request.Metadata[SECRET] != true`:      "does not compile at line 1, column 18",
		`request.method == "POST"`:              "does not compile at line 1, column 8",
		`request.Headers["a"] == "SECRET"`:      "does not compile",
		`request.Path == "SECRET`:               "does not compile",
		`request.Path`:                          "neither true nor false",
	} {
		// The policy is on each of the proxy's operations, and gets one note.
		got := Notes(gateway.MCPSpec{
			Policies:      []gateway.Policy{{Name: "cors", ExecutionCondition: condition}},
			FaultPolicies: []gateway.Policy{{Name: "log-message", ExecutionCondition: "fault.Status == 401"}},
		})
		if text := fmt.Sprint(got); len(got) != min(len(want), 1) || !strings.Contains(text, want) || strings.Contains(text, "SECRET") {
			t.Errorf("%s: want %q, got %s", condition, want, text)
		}
	}
}
