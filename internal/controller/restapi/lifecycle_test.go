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

package restapi_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

type (
	restAPI = *v1alpha1.RestApi
	harness = *lifecycletest.Scenario[restAPI]
)

var fixture = &lifecycletest.Fixture[restAPI]{
	Kind:       restapi.Kind,
	Collection: emulator.RestAPIs,
	Name:       "books",
	Model:      true,
	New: func(name string) restAPI {
		return &v1alpha1.RestApi{Spec: v1alpha1.RestApiSpec{
			AdoptionPolicy: v1alpha1.RestApiAdoptionNever,
			ForProvider: v1alpha1.RestApiParameters{
				DisplayName: "API of " + name,
				Version:     "v1.0",
				Context:     "/books/$version",
				Upstream:    v1alpha1.RestApiUpstreams{Main: v1alpha1.Upstream{URL: new("http://books.example.org:80/x")}},
				Policies: []v1alpha1.Policy{{
					Name: "rate", Version: new("v1"),
					Params: &runtime.RawExtension{Raw: []byte(`{"b":2.0,"a":1e3,"list":[],"template":"{{ env \"X\" }}"}`)},
				}},
				Operations: []v1alpha1.Operation{
					{Method: new(v1alpha1.HTTPMethod("GET")), Path: new("/b/{id}")},
					{Method: new(v1alpha1.HTTPMethod("GET")), Path: new("/a")},
				},
				Labels: map[string]string{"team": "a"},
			},
		}}
	},
	Adopt: func(mg restAPI) { mg.Spec.AdoptionPolicy = v1alpha1.RestApiAdoptionTakeover },
	AddByHand: func(g *emulator.Server, name string) bool {
		_, ok := g.AddAPI(name)
		return ok
	},
	Field: []string{"spec", "context"}, Value: "/books/$version", OtherValue: "/other",
	Change: withContext("/other"),
}

func withContext(path string) func(restAPI) {
	return func(mg restAPI) { mg.Spec.ForProvider.Context = path }
}

// contract: R1, R4, S11, S17, S30, S31, S32, S33, S34, S36, A8, A10, A11, A14
func TestLifecycle(t *testing.T) { fixture.RunCommon(t) }

// contract: R1, R2, S12, S30, S32, S33, S34, S36, A1, A5, A8, A11
func TestLifecycleByHandle(t *testing.T) { fixture.RunByHandle(t) }

// contract: R1
func TestBodies(t *testing.T) { fixture.RunBodies(t) }

// contract: U1, U2, U3
func TestUnknownFields(t *testing.T) { fixture.RunUnknownFields(t) }

// contract: U9, U10, U11
func TestOptInField(t *testing.T) {
	fixture.RunOptInField(t, "faultPolicies", lifecycletest.FaultPolicies)
}
