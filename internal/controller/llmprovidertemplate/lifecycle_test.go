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

package llmprovidertemplate_test

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovidertemplate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

type template = *v1alpha1.LlmProviderTemplate

var fixture = &lifecycletest.Fixture[template]{
	Kind:       llmprovidertemplate.Kind,
	Collection: emulator.LLMProviderTemplates,
	Name:       "acme",
	New: func(name string) template {
		return &v1alpha1.LlmProviderTemplate{Spec: v1alpha1.LlmProviderTemplateSpec{
			AdoptionPolicy: v1alpha1.HandleAdoptionNever,
			ForProvider: v1alpha1.LlmProviderTemplateParameters{
				DisplayName:    "Acme AI",
				LlmExtractions: v1alpha1.LlmExtractions{TotalTokens: &v1alpha1.ExtractionIdentifier{Location: "payload", Identifier: "$.total"}},
				Labels:         map[string]string{"vendor": name},
			},
		}}
	},
	Adopt:     func(mg template) { mg.Spec.AdoptionPolicy = v1alpha1.HandleAdoptionTakeover },
	AddByHand: func(g *emulator.Server, name string) bool { return g.AddTemplate(name) },
	BuiltIn:   func(name string) bool { return translate.IsBuiltInTemplate(name, nil) },
	Field:     []string{"spec", "displayName"}, Value: "Acme AI", OtherValue: "Other",
	Change: func(mg template) { mg.Spec.ForProvider.DisplayName = "Other" },
}

// contract: R1, S30, S31, S32, S33, S34, S36, A8, A10, A11
func TestLifecycle(t *testing.T) {
	nightly.Only(t, "RestApi, ManagedSecret and LlmProvider run the same scenarios")
	fixture.RunCommon(t)
}

// contract: R1, R2, S30, S32, S33, S34, S36, A1, A5, A8, A11
func TestLifecycleByHandle(t *testing.T) {
	nightly.Only(t, "RestApi, ManagedSecret and LlmProvider run the same scenarios")
	fixture.RunByHandle(t)
}

// contract: R1
func TestBodies(t *testing.T) { fixture.RunBodies(t) }

// contract: U9, U10, U11
func TestOptInField(t *testing.T) {
	fixture.RunOptInFieldSince(t, "2026.09.24", "providerFields", `{"region": {"location": "payload", "identifier": "$.geo", "fallbackIdentifiers": ["$.region"]}}`)
}
