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

// contract: N4
func TestAgent(t *testing.T) {
	r := run(t, `
apiVersion: gateway.api-platform.wso2.com/v1alpha1
kind: Agent
metadata: {name: planner, namespace: travel}
spec:
  displayName: Planner
  version: v1.0
  upstream:
    url: http://planner.example.org
    auth: {type: api-key, header: X-Key, value: {valueFrom: {name: backend, key: token}}}
  a2a:
    protocolVersion: 1.0
    operationConfigs: {transports: [{protocolBinding: HTTP+JSON}]}
    agentCard: {public: {mode: managed, content: {name: Planner, skills: []}, signing: {enabled: false}}}
---
apiVersion: gateway.api-platform.wso2.com/v1alpha1
kind: ApiKey
metadata: {name: caller, namespace: travel}
spec:
  parentRef: {kind: Agent, name: planner}
  apiKey: {valueFrom: {name: caller, key: apiKey}}
`)
	all := resources(t, r.Stdout)
	if r.Code != 0 || all["Agent/planner"] == nil || all["ApiKey/caller"] == nil || strings.Contains(r.Stderr, "dropped") || !strings.Contains(r.Stdout, "skills: []") {
		t.Fatalf("got %+v", r)
	}
	if all["Agent/planner"].Text("spec", "forProvider", "upstream", "auth", "valueSecretRef", "name") != "backend" ||
		all["ApiKey/caller"].Text("spec", "forProvider", "parent", "idRef", "name") != "planner" {
		t.Errorf("a reference is missing:\n%s", r.Stdout)
	}
}
