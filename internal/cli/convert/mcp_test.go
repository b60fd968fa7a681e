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

import "testing"

// contract: S55
func TestSubscriptionToMCP(t *testing.T) {
	proxy := source("Mcp", "tools", `{displayName: Tools, version: v1.0, context: /tools, upstream: {url: "http://backend"}, subscriptionPlans: [Gold]}`)
	r := run(t, proxy+source("Subscription", "agent", "{apiId: tools, subscriptionToken: {value: hunter2}}"), "--new")
	s := resources(t, r.Stdout)["Subscription/agent"]
	if s == nil || s.Text("spec", "forProvider", "apiKind") != "Mcp" || s.Text("spec", "forProvider", "apiIdRef", "name") != "tools" {
		t.Errorf("got %+v", r)
	}
}
