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

package routing

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func TestAConditionThatSparesPreflightsStillChecks(t *testing.T) {
	for condition, checks := range map[string]bool{
		``: true, `request.Method != "OPTIONS"`: true, `request.Method != 'OPTIONS' && request.Method != "HEAD"`: true, `!(request.Method in ["OPTIONS", "HEAD"])`: true,
		`false`: false, `request.Method != "GET"`: false, `request.Method == "POST"`: false, `request.Method != "OPTIONS" && "x-check" in request.Headers`: false,
	} {
		spec := gateway.RestAPISpec{
			Policies:   []gateway.Policy{{Name: PolicyKey, ExecutionCondition: condition}},
			Operations: []gateway.Operation{{Method: "GET", Path: "/"}},
		}
		if ChecksNothing(spec) == checks {
			t.Errorf("with the condition %q, want a check: %t", condition, checks)
		}
	}
}
