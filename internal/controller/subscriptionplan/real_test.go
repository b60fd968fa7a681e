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

package subscriptionplan_test

import (
	"context"
	"crypto/rand"
	"math"
	"os"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A plan reads back unchanged from the gateway at GATEWAY_URL, or else the emulator, and the provider
// understands that gateway's refusals.
//
// contract: P1, P3, P4, P5
func TestAgainstGateway(t *testing.T) {
	url := os.Getenv("GATEWAY_URL")
	if url == "" {
		url = scenario.NewEnv(t, scenario.Options{}).Gateway.URL()
	}
	// The gateway may have objects of others, which the test must not touch.
	handle := "test-gateway-" + strings.ToLower(rand.Text()[:6])
	mg := fixture.Resource(func(mg plan) {
		p := &mg.Spec.ForProvider
		p.PlanName, p.BillingPlan, p.ThrottleLimitCount = handle+"-gold", new("X"), new(int64(1<<53))
	})
	s := fixture.StartAt(t, url, mg)
	gw := s.Connection()
	t.Cleanup(func() {
		ctx := context.Background()
		_ = gw.DeleteRestAPI(ctx, handle)
		plans, _ := gw.ListSubscriptionPlans(ctx)
		for _, p := range plans {
			if strings.HasPrefix(p.PlanName, handle+"-") {
				_ = gw.DeleteSubscriptionPlan(ctx, p.ID)
			}
		}
	})

	silver := gateway.SubscriptionPlanWrite{PlanName: handle + "-silver", ThrottleLimitCount: mg.Spec.ForProvider.ThrottleLimitCount, ThrottleLimitUnit: "Hour"}
	if _, err := gw.CreateSubscriptionPlan(t.Context(), silver); err != nil {
		if answer := gateway.AsError(err); os.Getenv("GATEWAY_URL") == "" || answer == nil || !answer.Envelope {
			t.Fatal(err)
		}
		t.Logf("trying a limit of 32 bits, the most that PostgreSQL and SQL Server store, after: %v", err)
		silver.ThrottleLimitCount = new(int64(math.MaxInt32))
		if _, err := gw.CreateSubscriptionPlan(t.Context(), silver); err != nil {
			t.Fatal(err)
		}
		s.Edit(mg, func(mg plan) { mg.Spec.ForProvider.ThrottleLimitCount = silver.ThrottleLimitCount })
	}

	before := s.GatewayWrites()
	for range 5 {
		if meta.GetExternalName(s.WantSuccess(mg)) == "" {
			t.Fatal("no external name")
		}
	}
	s.WantReady(s.Get(mg))
	if n := s.GatewayWrites() - before; n != 1 {
		t.Errorf("%d writes, want 1", n)
	}

	s.Edit(mg, named(handle+"-silver"))
	s.WantRefused(mg, v1alpha1.ReasonConflict)
	s.Edit(mg, named(handle+"-gold"), func(mg plan) { mg.Spec.ForProvider.BillingPlan = new("") })
	s.WantSuccess(mg)
	got := s.WantSuccess(mg)
	s.WantReady(got)

	if _, err := gw.CreateRestAPI(t.Context(), gateway.RestAPIWrite{Name: handle, Spec: gateway.RestAPISpec{
		DisplayName: handle, Version: "v1.0", Context: "/" + handle,
		Upstream:   gateway.Upstreams{Main: gateway.Upstream{URL: "http://a"}},
		Operations: []gateway.Operation{{Method: "GET", Path: "/"}},
	}}); err != nil {
		t.Fatal(err)
	}
	sub, err := gw.CreateSubscription(t.Context(), gateway.SubscriptionCreate{
		APIID: handle, SubscriptionPlanID: meta.GetExternalName(got), SubscriptionToken: gateway.Secret(handle + "-token"),
	})
	if err != nil {
		t.Fatal(err)
	}
	s.Delete(mg)
	wantInUse(t, s, mg, "1 subscription")
	if err := gw.DeleteSubscription(t.Context(), sub.ID); err != nil {
		t.Fatal(err)
	}
	s.ReconcileUntilGone(mg)
}
