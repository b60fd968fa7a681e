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

package restapi

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func TestOpenToAll(t *testing.T) {
	checks, other := []gateway.Policy{{Name: "subscription-validation", Version: "v1"}}, []gateway.Policy{{Name: "set-headers"}}
	cases := map[string]struct {
		reason string
		s      gateway.RestAPISpec
		want   bool
	}{
		"NoPlans":    {reason: "Nobody can expect that a subscription is needed.", s: gateway.RestAPISpec{Operations: []gateway.Operation{{}}}},
		"Open":       {reason: "Plans alone have nothing checked.", s: gateway.RestAPISpec{SubscriptionPlans: []string{"Gold"}, Policies: other, Operations: []gateway.Operation{{}}}, want: true},
		"Checked":    {reason: "The policy does.", s: gateway.RestAPISpec{SubscriptionPlans: []string{"Gold"}, Policies: checks, Operations: []gateway.Operation{{}}}},
		"Everywhere": {reason: "Also on each operation.", s: gateway.RestAPISpec{SubscriptionPlans: []string{"Gold"}, Operations: []gateway.Operation{{Policies: checks}, {Policies: checks}}}},
		"Sometimes":  {reason: "A condition lets some calls pass unchecked.", s: gateway.RestAPISpec{SubscriptionPlans: []string{"Gold"}, Policies: []gateway.Policy{{Name: "subscription-validation", ExecutionCondition: "false"}}, Operations: []gateway.Operation{{}}}, want: true},
		"Somewhere":  {reason: "One that lacks it is open.", s: gateway.RestAPISpec{SubscriptionPlans: []string{"Gold"}, Operations: []gateway.Operation{{Policies: checks}, {}}}, want: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := openToAll(tc.s); (got != "") != tc.want {
				t.Errorf("%s\ngot %q", tc.reason, got)
			}
		})
	}
}
