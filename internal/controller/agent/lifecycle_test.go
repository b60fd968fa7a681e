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

package agent_test

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/agent"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

type proxy = *v1alpha1.Agent

var fixture = &lifecycletest.Fixture[proxy]{
	Kind:       agent.Kind,
	Collection: emulator.Agents,
	Name:       "planner",
	New: func(name string) proxy {
		return &v1alpha1.Agent{Spec: v1alpha1.AgentSpec{
			AdoptionPolicy: v1alpha1.HandleAdoptionNever,
			ForProvider: v1alpha1.AgentParameters{
				ArtifactParameters: v1alpha1.ArtifactParameters{DisplayName: "The " + name, Version: "v1.0", Context: new("/ai/$version")},
				Upstream:           v1alpha1.AuthenticatedUpstream{Upstream: v1alpha1.Upstream{URL: new("https://vendor.example.org")}},
				A2A: v1alpha1.A2A{ProtocolVersion: "1.0", OperationConfigs: v1alpha1.A2AOperationConfigs{
					Transports: []v1alpha1.A2ATransport{{ProtocolBinding: "JSONRPC"}, {ProtocolBinding: "HTTP+JSON", PathPrefix: "/rest"}},
				}},
			},
		}}
	},
	Populate:  func(g *emulator.Gateway) { g.SetVersion(emulator.Version20260924) },
	Adopt:     func(mg proxy) { mg.Spec.AdoptionPolicy = v1alpha1.HandleAdoptionTakeover },
	AddByHand: func(g *emulator.Server, name string) bool { return g.AddAgent(name) },
	Field:     []string{"spec", "context"}, Value: "/ai/v1.0", OtherValue: "/other",
	Change: func(mg proxy) { mg.Spec.ForProvider.Context = new("/other") },
}

// contract: N1
func TestLifecycle(t *testing.T) {
	nightly.Only(t, "RestApi, ManagedSecret and LlmProvider run the same scenarios")
	fixture.RunCommon(t)
}

// contract: N1
func TestLifecycleByHandle(t *testing.T) {
	nightly.Only(t, "RestApi, ManagedSecret and LlmProvider run the same scenarios")
	fixture.RunByHandle(t)
}

// contract: N1
func TestBodies(t *testing.T) { fixture.RunBodies(t) }

// contract: N1, U1, U2, U3
func TestUnknownFields(t *testing.T) { fixture.RunUnknownFields(t) }

// contract: U9, U10, U11
func TestOptInField(t *testing.T) {
	fixture.RunOptInField(t, "a2a.operationConfigs.faultPolicies", lifecycletest.FaultPolicies)
}
