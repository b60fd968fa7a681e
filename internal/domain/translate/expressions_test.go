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

package translate

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func TestRestAPIExpression(t *testing.T) {
	const expression = "{{ env `X` }}"
	params := func(raw string) gateway.RestAPISpec {
		return gateway.RestAPISpec{Policies: []gateway.Policy{{Params: gateway.Params(raw)}}}
	}
	cases := map[string]struct {
		reason string
		spec   gateway.RestAPISpec
		got    *gateway.RestAPI
		want   string
	}{
		"None":      {reason: "Single braces are part of paths.", spec: gateway.RestAPISpec{Context: "/{a}", Operations: []gateway.Operation{{Path: "/{b}/{c}"}}}},
		"Name":      {reason: "Any text is evaluated.", spec: gateway.RestAPISpec{DisplayName: expression}, want: "spec.forProvider.displayName"},
		"Bare":      {reason: "An unterminated expression counts.", spec: gateway.RestAPISpec{Version: "a{{"}, want: "spec.forProvider.version"},
		"Plan":      {reason: "The names of plans are evaluated too.", spec: gateway.RestAPISpec{SubscriptionPlans: []string{"gold", expression}}, want: "the plan name \"{{ env `X` }}\""},
		"PlanThere": {reason: "A plan name that the gateway already has is not new.", spec: gateway.RestAPISpec{SubscriptionPlans: []string{expression}}, got: &gateway.RestAPI{Spec: gateway.RestAPISpec{SubscriptionPlans: []string{expression}}}},
		"Nested":    {reason: "Nested fields are evaluated.", spec: gateway.RestAPISpec{UpstreamDefinitions: []gateway.UpstreamDefinition{{Upstreams: []gateway.UpstreamTarget{{}, {URL: "http://" + expression}}}}}, want: "spec.forProvider.upstreamDefinitions[0].upstreams[1].url"},
		"Params":    {reason: "Params have keys of any kind.", spec: params(`{"a.b":[{"c":"\u007b{"}]}`), want: `spec.forProvider.policies[0].params["a.b"][0].c`},
		"Key":       {reason: "Keys are not evaluated.", spec: params(`{"{{ a }}":"b"}`)},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got, err := RestAPIExpression(tc.spec, tc.got)
			if err != nil || got != tc.want {
				t.Errorf("%s RestAPIExpression(...): got %q, %v, want %q", tc.reason, got, err, tc.want)
			}
		})
	}
}
