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

package llmproxy_test

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmproxy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

type proxy = *v1alpha1.LlmProxy

var fixture = &lifecycletest.Fixture[proxy]{
	Kind:       llmproxy.Kind,
	Collection: emulator.LLMProxies,
	Name:       "chat",
	New: func(name string) proxy {
		return &v1alpha1.LlmProxy{Spec: v1alpha1.LlmProxySpec{
			AdoptionPolicy: v1alpha1.HandleAdoptionNever,
			ForProvider: v1alpha1.LlmProxyParameters{
				ArtifactParameters: v1alpha1.ArtifactParameters{DisplayName: "The " + name, Version: "v1.0", Context: new("/ai/$version")},
				Provider:           v1alpha1.LlmProxyProvider{ID: "vendor"},
			},
		}}
	},
	Adopt:     func(mg proxy) { mg.Spec.AdoptionPolicy = v1alpha1.HandleAdoptionTakeover },
	AddByHand: func(g *emulator.Server, name string) bool { return g.AddLLMProxy(name, "vendor") },
	Populate:  func(g *emulator.Gateway) { g.AddLLMProvider("vendor", "openai") },
	Field:     []string{"spec", "context"}, Value: "/ai/$version", OtherValue: "/other",
	Change: func(mg proxy) { mg.Spec.ForProvider.Context = new("/other") },
}

// contract: L1
func TestLifecycle(t *testing.T) {
	nightly.Only(t, "RestApi, ManagedSecret and LlmProvider run the same scenarios")
	fixture.RunCommon(t)
}

// contract: L1
func TestLifecycleByHandle(t *testing.T) {
	nightly.Only(t, "RestApi, ManagedSecret and LlmProvider run the same scenarios")
	fixture.RunByHandle(t)
}

// contract: L1
func TestBodies(t *testing.T) { fixture.RunBodies(t) }

// contract: U1, U2, U3
func TestUnknownFields(t *testing.T) { fixture.RunUnknownFields(t) }

// contract: U9, U10, U11
func TestOptInField(t *testing.T) {
	fixture.RunOptInField(t, "operationFaultPolicies", `[{"name": "log-message", "version": "v1", "paths": [{"path": "/*", "methods": ["POST"]}]}]`)
}
