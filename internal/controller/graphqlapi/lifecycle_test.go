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

package graphqlapi_test

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/graphqlapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

type api = *v1alpha1.GraphQLApi

const backend, endpoint = "https://countries.example.org/graphql", "/countries/v1.0"

var fixture = &lifecycletest.Fixture[api]{
	Kind:       graphqlapi.Kind,
	Collection: emulator.GraphQLAPIs,
	Name:       "countries",
	New: func(name string) api {
		return &v1alpha1.GraphQLApi{Spec: v1alpha1.GraphQLApiSpec{
			AdoptionPolicy: v1alpha1.HandleAdoptionNever,
			ForProvider: v1alpha1.GraphQLApiParameters{
				DisplayName: "The " + name, Version: "v1.0", Context: "/countries/$version",
				Upstream: v1alpha1.GraphQLUpstreams{Main: v1alpha1.GraphQLUpstream{URL: backend}},
			},
		}}
	},
	Populate:  func(g *emulator.Gateway) { g.SetVersion(emulator.Version2026100) },
	Adopt:     func(mg api) { mg.Spec.AdoptionPolicy = v1alpha1.HandleAdoptionTakeover },
	AddByHand: func(g *emulator.Server, name string) bool { return g.AddGraphQLAPI(name) },
	Field:     []string{"spec", "context"}, Value: "/countries/$version", OtherValue: "/other",
	Change: func(mg api) { mg.Spec.ForProvider.Context = "/other" },
}

// contract: Q1
func TestLifecycle(t *testing.T) {
	nightly.Only(t, "RestApi, ManagedSecret and LlmProvider run the same scenarios")
	fixture.RunCommon(t)
}

// contract: Q1
func TestLifecycleByHandle(t *testing.T) {
	nightly.Only(t, "RestApi, ManagedSecret and LlmProvider run the same scenarios")
	fixture.RunByHandle(t)
}

// contract: Q1
func TestBodies(t *testing.T) { fixture.RunBodies(t) }
