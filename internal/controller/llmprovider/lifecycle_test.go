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

package llmprovider_test

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovider"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

type provider = *v1alpha1.LlmProvider

var fixture = &lifecycletest.Fixture[provider]{
	Kind:       llmprovider.Kind,
	Collection: emulator.LLMProviders,
	Name:       "vendor",
	New: func(name string) provider {
		return &v1alpha1.LlmProvider{Spec: v1alpha1.LlmProviderSpec{
			AdoptionPolicy: v1alpha1.HandleAdoptionNever,
			ForProvider: v1alpha1.LlmProviderParameters{
				ArtifactParameters: v1alpha1.ArtifactParameters{DisplayName: "The " + name, Version: "v1.0", Context: new("/ai/$version")},
				Template:           "openai",
				Upstream:           v1alpha1.AuthenticatedUpstream{Upstream: v1alpha1.Upstream{URL: new("https://vendor.example.org")}},
				AccessControl:      v1alpha1.LlmAccessControl{Mode: v1alpha1.AccessModeAllowAll},
			},
		}}
	},
	Adopt:     func(mg provider) { mg.Spec.AdoptionPolicy = v1alpha1.HandleAdoptionTakeover },
	AddByHand: func(g *emulator.Server, name string) bool { return g.AddLLMProvider(name, "openai") },
	Field:     []string{"spec", "context"}, Value: "/ai/$version", OtherValue: "/other",
	Change: func(mg provider) { mg.Spec.ForProvider.Context = new("/other") },
}

// contract: L1
func TestLifecycle(t *testing.T) { fixture.RunCommon(t) }

// contract: L1
func TestLifecycleByHandle(t *testing.T) { fixture.RunByHandle(t) }

// contract: L1
func TestBodies(t *testing.T) { fixture.RunBodies(t) }

// contract: U1, U2, U3
func TestUnknownFields(t *testing.T) { fixture.RunUnknownFields(t) }

// contract: U9, U10, U11
func TestOptInField(t *testing.T) {
	fixture.RunOptInField(t, "globalFaultPolicies", lifecycletest.FaultPolicies)
}
