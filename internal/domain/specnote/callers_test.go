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

package specnote

import (
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: L6
func TestLLMProviderIsOpen(t *testing.T) {
	route := func(path string, methods ...string) gateway.LLMRoute {
		return gateway.LLMRoute{Path: path, Methods: methods}
	}
	on := func(name string, r gateway.LLMRoute) gateway.LLMPolicies {
		return gateway.LLMPolicies{Policies: []gateway.PathPolicy{{Name: name, Paths: []gateway.PolicyPath{{LLMRoute: r}}}}}
	}
	global := func(p gateway.Policy) gateway.LLMPolicies {
		return gateway.LLMPolicies{GlobalPolicies: []gateway.Policy{p}}
	}
	all := gateway.AccessControl{Mode: gateway.AllowAll}
	chat := gateway.AccessControl{Mode: gateway.DenyAll, Exceptions: []gateway.LLMRoute{route("/chat/completions", "POST", "GET")}}
	for name, tc := range map[string]struct {
		access   gateway.AccessControl
		policies gateway.LLMPolicies
		state    string
		want     bool
	}{
		"NoPolicy":        {access: all, want: true},
		"Undeployed":      {access: all, state: gateway.StateUndeployed},
		"NoRoute":         {access: gateway.AccessControl{Mode: gateway.DenyAll}},
		"Global":          {access: all, policies: global(gateway.Policy{Name: "jwt-auth"})},
		"Conditional":     {access: all, policies: global(gateway.Policy{Name: "jwt-auth", ExecutionCondition: "false"}), want: true},
		"OnlyToTheVendor": {access: all, policies: global(gateway.Policy{Name: "aws-authentication"}), want: true},
		"AllPaths":        {access: all, policies: on("api-key-auth", route("/*", "*"))},
		"OnePathOfAll":    {access: all, policies: on("api-key-auth", route("/chat/*", "*")), want: true},
		"TheOnlyPath":     {access: chat, policies: on("api-key-auth", route("/chat/*", "*"))},
		"AllDenied":       {access: gateway.AccessControl{Mode: gateway.AllowAll, Exceptions: []gateway.LLMRoute{route("/*", "*")}}},
		"RouteOfAnotherPolicy": {access: all, want: true, policies: gateway.LLMPolicies{
			Policies: on("api-key-auth", route("/*", "*")).Policies, OperationPolicies: on("set-headers", route("/models", "HEAD")).Policies,
		}},
		"OneMethodOfTwo": {access: chat, policies: on("api-key-auth", route("/chat/completions", "POST")), want: true},
	} {
		spec := gateway.LLMProviderSpec{Common: gateway.Common{DeploymentState: tc.state}, AccessControl: tc.access, LLMPolicies: tc.policies}
		if got := strings.Contains(fmt.Sprint(Of(spec)), "anybody"); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}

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
			if got := Of(tc.s); (len(got) > 0) != tc.want {
				t.Errorf("%s\ngot %q", tc.reason, got)
			}
		})
	}
}
