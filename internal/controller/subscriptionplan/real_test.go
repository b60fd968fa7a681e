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
	"encoding/json"
	"math"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
)

// A plan reads back unchanged from the gateway at GATEWAY_URL, or else the emulator, and the provider
// understands that gateway's refusals.
//
// contract: P1, P3, P4, P5, P6, P7, P8
func TestAgainstGateway(t *testing.T) {
	urls := []string{os.Getenv("GATEWAY_URL")}
	if urls[0] == "" {
		urls = []string{scenario.NewEnv(t, scenario.Options{}).Gateway.URL(), scenario.NewEnv(t, scenario.Options{Gateway: alpha}).Gateway.URL()}
	}
	for _, url := range urls {
		t.Run("Life", func(t *testing.T) { lifeAt(t, url) })
		t.Run("Conditions", func(t *testing.T) { conditionsAt(t, url) })
	}
}

// startLimitsAt starts a world whose plan has a name of its own, and is deleted after the test.
func startLimitsAt(t *testing.T, url string) limitsWorld {
	t.Helper()
	name := "test-gateway-" + strings.ToLower(rand.Text()[:6])
	w := limitsWorld{fixture.StartAt(t, url), t, fixture.Resource(named(name))}
	gw := w.Connection()
	t.Cleanup(func() {
		ctx := context.Background()
		_ = gw.DeleteRestAPI(ctx, name)
		plans, _ := gw.ListSubscriptionPlans(ctx)
		for _, p := range plans {
			if p.PlanName == name {
				_ = gw.DeleteSubscriptionPlan(ctx, p.ID)
			}
		}
	})
	return w
}

func conditionsAt(t *testing.T, url string) {
	// The provider's own check is under test, so the gateway's answer to a create tells what to expect.
	w := startLimitsAt(t, url)
	w.declare(noLimit, w.byHand(twoWindows))
	if p := w.atGateway(); p.Conditions == nil {
		framework.Must(t, w.Connection().DeleteSubscriptionPlan(t.Context(), p.ID))
		refusesConditions(startLimitsAt(t, url))
		return
	}
	framework.Must(t, w.Connection().DeleteSubscriptionPlan(t.Context(), w.atGateway().ID))
	t.Run("CommitAndRevert", func(t *testing.T) {
		for _, pair := range [][2]string{{twoWindows, throttle}, {throttle, allTypes}, {oneWindow, throttle}, {sevenDays, noLimit}, {noLimit, oneWindow}} {
			commitAndRevert(startLimitsAt(t, url), pair[0], pair[1], false)
			commitAndRevert(startLimitsAt(t, url), pair[0], pair[1], true)
		}
	})
	t.Run("EarlierRelease", func(t *testing.T) {
		keepsWindows(startLimitsAt(t, url), twoWindows, throttle+", stopOnQuotaReach: true")
		keepsWindows(startLimitsAt(t, url), sevenDays, "throttleLimitCount: 1000, throttleLimitUnit: Day")
	})
	t.Run("Import", func(t *testing.T) {
		w := startLimitsAt(t, url)
		importAndEdit(w, twoWindows)
		w.wantAtRouter(twoWindows)
	})
	t.Run("Export", func(t *testing.T) {
		original, duplicate := startLimitsAt(t, url), startLimitsAt(t, url)
		original.declare(noLimit, original.byHand(sevenDays))
		name := duplicate.mg.Spec.ForProvider.PlanName
		duplicate.declare(noLimit, func(mg plan) { mg.Spec.ForProvider = translate.PlanParameters(original.atGateway()) }, named(name))
		duplicate.wantApplied(1)
		duplicate.wantLimits(sevenDays)
		duplicate.wantAtRouter(sevenDays)
	})
}

// wantAtRouter checks the limits that a real gateway's policy engine gets for a subscriber of the plan.
func (w limitsWorld) wantAtRouter(limits string) {
	w.t.Helper()
	addresses := os.Getenv("GATEWAY_XDS")
	if addresses == "" {
		return
	}
	p, gw := w.atGateway(), w.Connection()
	addAPI(w.t, gw.Client, p.PlanName)
	_, err := gw.CreateSubscription(w.t.Context(), gateway.SubscriptionCreate{APIID: p.PlanName, SubscriptionPlanID: p.ID, SubscriptionToken: gateway.Secret(p.PlanName + "-token")})
	framework.Must(w.t, err)
	var got string
	for end := time.Now().Add(time.Minute); got != described[limits]; time.Sleep(200 * time.Millisecond) {
		if time.Now().After(end) {
			w.t.Fatalf("the router allows %s, want %s", got, described[limits])
		}
		snapshots, err := xds.Read(w.t.Context(), addresses)
		framework.Must(w.t, err)
		var atRouter gateway.SubscriptionPlan
		if raw := snapshots.ConditionsOf(p.PlanName + "-token"); raw != nil {
			framework.Must(w.t, json.Unmarshal(raw, &atRouter.Conditions))
		}
		got = translate.DescribeConditions(&atRouter)
	}
}

func addAPI(t *testing.T, gw *gateway.Client, handle string) {
	t.Helper()
	_, err := gw.CreateRestAPI(t.Context(), gateway.RestAPIWrite{Name: handle, Spec: gateway.RestAPISpec{
		DisplayName: handle, Version: "v1.0", Context: "/" + handle,
		Upstream:   gateway.Upstreams{Main: gateway.Upstream{URL: "http://a"}},
		Operations: []gateway.Operation{{Method: "GET", Path: "/"}},
	}})
	framework.Must(t, err)
}

func lifeAt(t *testing.T, url string) {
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

	addAPI(t, gw.Client, handle)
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
