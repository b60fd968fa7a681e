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

package remedy

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: G9
func TestGatewayErrorsAreNoRemedy(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		pick := func(from ...string) string { return rapid.SampledFrom(from).Draw(t, "text") }
		e := &gateway.Error{
			Envelope: true, HTTPStatus: rapid.SampledFrom([]int{400, 401, 500}).Draw(t, "status"),
			Reason:  rapid.SampledFrom([]gateway.Reason{gateway.ReasonInvalid, gateway.ReasonUnauthorized, gateway.ReasonInUse}).Draw(t, "reason"),
			Message: pick("", "validation failed", "2 error(s): 1. a: is odd; use another; 2. b: is odd", "no context; name is required"),
		}
		if n := rapid.IntRange(0, 7).Draw(t, "errors"); n > 0 {
			for range n - 1 {
				e.FieldErrors = append(e.FieldErrors, gateway.FieldError{Field: pick("", "name", "spec.a[0]"), Message: pick("is odd", "is odd; expected v1", "is odd; use v1")})
			}
			e.FieldErrors = append(e.FieldErrors, gateway.FieldError{Field: "spec.b", Message: pick("is odd", "has to be set", "set is empty")})
		}
		cause := pick(e.Error(), e.Refusal("API")) + pick("", "; the provider retries", "; until then, the earlier token stays valid")
		advice := pick("", "create the plan.", "to end access, delete the key; it is not owned.", "if this persists, the platform team has to look at it.")
		if problem, remedy := Split(strings.TrimSuffix(cause+"; "+advice, "; ")); problem != cause || remedy != advice {
			t.Fatalf("got the problem %q and the remedy %q, want the remedy %q", problem, remedy, advice)
		}
	})
}
