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

package convert

import (
	"strings"
	"testing"
)

// contract: P6
func TestConditionsOfAPlan(t *testing.T) {
	r := run(t, withID("SubscriptionPlan", "gold", `{planName: Gold, conditions: [
  {type: token-count, params: {limits: [{count: 1000, timeAmount: 7, timeUnit: DAY}], tokenType: prompt}}, {id: own, type: custom, params: {token: gold}}]}`, "p-1"))
	for _, want := range []string{"count: 1000", "timeAmount: 7", "tokenType: prompt", "token: gold"} {
		if r.Code != 0 || !strings.Contains(r.Stdout, want) || strings.Contains(r.Stdout, "valueFrom") {
			t.Errorf("want %q, got %+v", want, r)
		}
	}
}

// contract: U4
func TestDroppedLimitFails(t *testing.T) {
	const api = `displayName: a, version: v1.0, context: /a, upstream: {main: {url: "http://a"}}, operations: [{method: GET, path: /}], `
	for _, tc := range []struct {
		kind, spec string
		code       int
	}{
		{"SubscriptionPlan", "planName: Gold, burst: 5", 2},
		{"SubscriptionPlan", "planName: Gold, description: The best", 0},
		{"SubscriptionPlan", "planName: Gold, burst: []", 0},
		{"Subscription", "apiId: a, subscriptionToken: {value: hunter2}, networks: [192.0.2.0/24]", 2},
		{"RestApi", api + "rateLimit: {count: 5}", 2},
		{"RestApi", api + "author: Ann", 0},
	} {
		r := run(t, withID(tc.kind, "a", "{"+tc.spec+"}", "id-1"))
		if fails := tc.code != 0; r.Code != tc.code || strings.Contains(r.Stderr, "may limit callers") != fails || strings.Contains(r.Stdout, "kind: "+tc.kind) == fails {
			t.Errorf("%s: want exit code %d, got %+v", tc.spec, tc.code, r)
		}
	}
}
