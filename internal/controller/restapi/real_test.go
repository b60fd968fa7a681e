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
	"context"
	"crypto/rand"
	"os"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// Each spec reads back unchanged from the gateway at GATEWAY_URL, or else the emulator. Otherwise the
// provider would update the API for ever.
//
// contract: R4
func TestAgainstGateway(t *testing.T) {
	url, policy := os.Getenv("GATEWAY_URL"), os.Getenv("GATEWAY_POLICY")
	if url == "" {
		url, policy = scenario.NewEnv(t, scenario.Options{}).Gateway.URL(), "anything"
	}
	// The gateway may have objects of others, which the test must not touch.
	handle := "test-gateway-" + strings.ToLower(rand.Text()[:6])
	params := `{"z":2.0,"a":1e3,"big":12345678901234567890,"neg":-0.0,"list":[],"map":{},"null":null,"deep":[{"x":[1.50,null,"<&>"]}],"t":"{{ env \"X\" }}","u":"ü\u2028"}`
	if policy == "" {
		// A real gateway checks the parameters against the policy's schema.
		policy, params = "set-headers", `{"request":{"headers":[{"name":"X-Text","value":"<&>"}]}}`
	}
	timeout := v1alpha1.TimeoutDuration("1.5m")
	full := func(mg restAPI) {
		p := &mg.Spec.ForProvider
		p.Policies = nil
		p.UpstreamDefinitions = []v1alpha1.UpstreamDefinition{{
			Name: "b", BasePath: new("/api/v2"), Timeout: &v1alpha1.UpstreamTimeout{Connect: &timeout},
			Upstreams: []v1alpha1.UpstreamTarget{{URL: "http://b:5000", Weight: new(int64(0))}, {URL: "http://c", Weight: new(int64(20))}},
		}}
		p.Upstream = v1alpha1.RestApiUpstreams{
			Main:    v1alpha1.Upstream{Ref: new("b"), HostRewrite: new(v1alpha1.HostRewrite("auto"))},
			Sandbox: &v1alpha1.Upstream{URL: new(`{{ env "NOWHERE" | default "http://sandbox" }}`), HostRewrite: new(v1alpha1.HostRewrite("manual"))},
		}
		// A host that one API names loses the routes of the default host, so these are hosts that nobody calls.
		p.Vhosts = &v1alpha1.VirtualHosts{Main: "api.invalid; *.api.invalid", Sandbox: new(handle + "-*")}
		p.SubscriptionPlans = []v1alpha1.PlanName{"Silver", "Gold"}
		p.Resilience = &v1alpha1.Resilience{Timeout: &timeout, IdleTimeout: new(v1alpha1.TimeoutDuration("0s"))}
		p.Operations = []v1alpha1.Operation{
			{
				Method: new(v1alpha1.HTTPMethod("GET")), Path: new("/b/{id}"), Resilience: &v1alpha1.Resilience{Timeout: &timeout},
				Policies: []v1alpha1.Policy{{
					Name: policy, Version: new("v1"), ExecutionCondition: new(`request.Method == "GET"`),
					Params: &runtime.RawExtension{Raw: []byte(params)},
				}},
			},
			{Match: &v1alpha1.OperationMatch{
				Method: "POST", Path: v1alpha1.PathMatch{Value: "/a", Type: new(v1alpha1.PathMatchType("PathPrefix"))},
				Headers: []v1alpha1.HeaderMatch{{Name: "x-a", Value: "1", Type: new(v1alpha1.HeaderMatchType("Exact"))}, {Name: "x-b", Value: "2"}},
			}},
		}
		p.Annotations = map[string]string{"example.org/a": "b"}
	}
	cases := map[string]func(restAPI){
		"Small": func(mg restAPI) { mg.Spec.ForProvider.Policies = nil },
		"Full":  full,
		"NoVersion": func(mg restAPI) {
			mg.Spec.ForProvider.Policies = []v1alpha1.Policy{{Name: policy, Params: &runtime.RawExtension{Raw: []byte(params)}}}
		},
		"Undeployed": func(mg restAPI) {
			mg.Spec.ForProvider.Policies = nil
			mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed)
		},
	}
	for name, change := range cases {
		t.Run(name, func(t *testing.T) {
			mg := fixture.Resource(change, withContext("/"+handle+"/$version"))
			mg.Name, mg.Spec.ForProvider.DisplayName = handle, handle
			s := fixture.StartAt(t, url, mg)
			gw := s.Connection()
			if err := gw.Probe(t.Context()); err != nil {
				t.Fatalf("check GATEWAY_URL, GATEWAY_USER and GATEWAY_PASSWORD: %v", err)
			}
			if name == "Full" && strings.HasSuffix(gw.Location().String(), "/v0.9") {
				t.Skip("gateway 1.1.0 lacks fields of this spec")
			}
			t.Cleanup(func() { _ = gw.DeleteRestAPI(context.Background(), handle) })

			want := s.GatewayWrites() + 1
			if mg.Spec.ForProvider.DeploymentState != nil {
				// A create ignores the state.
				want++
			}
			wantWrites := func(when string) {
				t.Helper()
				if got := s.GatewayWrites(); got != want {
					t.Errorf("%d writes too many %s: %v", got-want, when, s.Get(mg).Status.Conditions)
				}
			}
			for range 3 {
				s.WantSuccess(mg)
			}
			wantWrites("for the create")
			for range 3 {
				s.WantReady(s.WantSuccess(mg))
			}
			wantWrites("while idle")
			s.Edit(mg, withContext("/"+handle+"/other"))
			want++
			for range 2 {
				s.WantSuccess(mg)
			}
			wantWrites("after an edit")
			s.DeleteAndWait(mg)
			if _, err := gw.GetRestAPI(t.Context(), handle); !gateway.IsNotFound(err) {
				t.Errorf("the API is left behind: %v", err)
			}
		})
	}
}
