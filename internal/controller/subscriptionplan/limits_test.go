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
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

// Limits as a spec has them, and as DescribeConditions shows them.
const (
	noLimit    = ``
	throttle   = `throttleLimitCount: 100, throttleLimitUnit: Min`
	oneWindow  = `conditions: [{type: request-count, params: {limits: [{count: 5, timeUnit: HOUR}], onExceed: allow}}]`
	twoWindows = `conditions: [{type: request-count, params: {limits: [{count: 100, timeUnit: MINUTE}, {count: 1000, timeUnit: DAY}]}}]`
	sevenDays  = `conditions: [{type: request-count, params: {limits: [{count: 1000, timeAmount: 7, timeUnit: DAY}]}}]`
	allTypes   = `conditions: [{type: tool-call-count, params: {limits: [{count: 9, timeUnit: MONTH}]}}, ` +
		`{id: tokens, type: token-count, params: {limits: [{count: 8, timeAmount: 1, timeUnit: DAY}], tokenType: prompt, onExceed: reject}}, ` +
		`{id: region, type: custom, params: {in: [eu], share: 0.5, nested: {deep: true}}}]`
)

var described = map[string]string{
	noLimit: "no limit", throttle: "100 calls per minute", oneWindow: "5 calls per hour (not enforced)",
	twoWindows: "100 calls per minute, 1000 calls per day", sevenDays: "1000 calls per 7 days",
	allTypes: `9 tool calls per month, 8 prompt tokens per day, the custom condition "region"`,
}

var alpha = emulator.Options{Version: emulator.Version200Alpha, Generation: emulator.InPlace}

// A limitsWorld has one SubscriptionPlan, at the emulator or at a real gateway.
type limitsWorld struct {
	*lifecycletest.Scenario[plan]

	t  *testing.T
	mg plan
}

func startLimits(t *testing.T, o emulator.Options) limitsWorld {
	t.Helper()
	return limitsWorld{fixture.StartWith(t, scenario.Options{Unrecorded: true, Gateway: o}), t, fixture.Resource()}
}

func (w limitsWorld) parameters(limits string) (p v1alpha1.SubscriptionPlanParameters) {
	w.t.Helper()
	framework.Must(w.t, yaml.UnmarshalStrict([]byte("{"+limits+"}"), &p))
	p.PlanName = w.mg.Spec.ForProvider.PlanName
	return p
}

func (w limitsWorld) declare(limits string, changes ...func(plan)) {
	w.mg.Spec.ForProvider = w.parameters(limits)
	for _, change := range changes {
		change(w.mg)
	}
	w.Add(w.mg)
}

func (w limitsWorld) commit(limits string) {
	w.Edit(w.mg, func(mg plan) { mg.Spec.ForProvider = w.parameters(limits) })
}

// byHand creates the plan at the gateway, and returns the change that imports it.
func (w limitsWorld) byHand(limits string) func(plan) {
	w.t.Helper()
	created, err := w.Connection().CreateSubscriptionPlan(w.t.Context(), translate.Plan(w.parameters(limits)))
	framework.Must(w.t, err)
	return fixture.ExternalName(created.ID)
}

func (w limitsWorld) editByHand(limits string) {
	w.t.Helper()
	_, err := w.Connection().UpdateSubscriptionPlan(w.t.Context(), w.atGateway().ID, translate.Plan(w.parameters(limits)))
	framework.Must(w.t, err)
	w.Advance(time.Hour)
}

func (w limitsWorld) atGateway() *gateway.SubscriptionPlan {
	w.t.Helper()
	p, err := w.Connection().GetSubscriptionPlan(w.t.Context(), meta.GetExternalName(w.Get(w.mg)))
	framework.Must(w.t, err)
	return p
}

func (w limitsWorld) wantLimits(limits string) {
	w.t.Helper()
	if got := translate.DescribeConditions(w.atGateway()); got != described[limits] {
		w.t.Errorf("the plan allows %s, want %s", got, described[limits])
	}
}

// wantApplied checks that the resource becomes ready with so many writes, and then rests.
func (w limitsWorld) wantApplied(writes int) plan {
	w.t.Helper()
	before := w.GatewayWrites()
	for range 4 {
		w.WantSuccess(w.mg)
	}
	if n := w.GatewayWrites() - before; n != writes {
		w.t.Errorf("%d writes, want %d", n, writes)
	}
	got := w.Get(w.mg)
	w.WantReady(got)
	return got
}

func (w limitsWorld) wantHeld(fragments ...string) {
	w.t.Helper()
	before := w.GatewayWrites()
	w.WantRefused(w.mg, v1alpha1.ReasonRefused, fragments...)
	if n := w.GatewayWrites() - before; n != 0 {
		w.t.Errorf("%d writes, want none", n)
	}
}

func billedAs(name string) func(plan) {
	return func(mg plan) { mg.Spec.ForProvider.BillingPlan = &name }
}

// Each commit is one write, so that the plan is never without a limit in between, and its revert undoes it.
//
// contract: P6
func TestCommitAndRevertOfLimits(t *testing.T) {
	for from := range described {
		for to := range described {
			if from == to {
				continue
			}
			t.Run(described[from]+" to "+described[to], func(t *testing.T) {
				commitAndRevert(startLimits(t, alpha), from, to, false)
				commitAndRevert(startLimits(t, alpha), from, to, true)
			})
		}
	}
}

func commitAndRevert(w limitsWorld, from, to string, imported bool) {
	w.t.Helper()
	if imported {
		w.declare(from, w.byHand(from))
		w.wantApplied(0)
	} else {
		w.declare(from)
		w.wantApplied(1)
	}
	for _, limits := range []string{to, from} {
		w.commit(limits)
		w.wantApplied(1)
		w.wantLimits(limits)
	}
}

// contract: P6
func TestImportOfConditions(t *testing.T) {
	for _, limits := range []string{twoWindows, sevenDays, allTypes} {
		t.Run(described[limits], func(t *testing.T) { importAndEdit(startLimits(t, alpha), limits) })
	}
}

func importAndEdit(w limitsWorld, limits string) {
	w.t.Helper()
	w.declare(noLimit, w.byHand(limits))
	got := w.wantApplied(0)
	if p := got.Spec.ForProvider; len(p.Conditions) == 0 || p.ThrottleLimitCount != nil || p.StopOnQuotaReach != nil || len(got.Status.AtProvider.Conditions) != len(p.Conditions) {
		w.t.Errorf("the spec is %+v, and status %+v", p, got.Status.AtProvider)
	}
	w.Edit(w.mg, billedAs("X"))
	w.wantApplied(1)
	w.wantLimits(limits)

	w.editByHand(throttle)
	w.wantApplied(1)
	w.wantLimits(limits)
}

// Release v0.15.0 late-initialised and exported only the window that the throttle fields show.
//
// contract: P7
func TestSpecOfAnEarlierRelease(t *testing.T) {
	t.Run("TwoWindows", func(t *testing.T) {
		keepsWindows(startLimits(t, alpha), twoWindows, throttle+", stopOnQuotaReach: true")
	})
	t.Run("SevenDays", func(t *testing.T) {
		keepsWindows(startLimits(t, alpha), sevenDays, "throttleLimitCount: 1000, throttleLimitUnit: Day")
	})
	t.Run("OtherTypes", func(t *testing.T) {
		w := startLimits(t, alpha)
		w.declare(noLimit)
		w.wantApplied(1)
		w.editByHand(allTypes)
		w.wantApplied(0)
		for _, limits := range []string{throttle, noLimit} {
			w.commit(limits)
			w.wantApplied(1)
		}
		w.wantLimits(allTypes)
	})
	t.Run("CreatedWithoutALimit", func(t *testing.T) {
		w := startLimits(t, alpha)
		w.declare(noLimit)
		w.wantApplied(1)
		w.editByHand(twoWindows)
		w.WantCondition(w.wantApplied(0), v1alpha1.TypeApplied, corev1.ConditionTrue, described[twoWindows])
	})
	t.Run("Adoption", func(t *testing.T) {
		w := startLimits(t, alpha)
		w.byHand(sevenDays)
		w.declare(throttle, fixture.Adopt)
		w.wantHeld(described[sevenDays])
	})
}

func keepsWindows(w limitsWorld, limits, earlierSpec string) {
	w.t.Helper()
	w.declare(earlierSpec, w.byHand(limits))
	w.WantCondition(w.wantApplied(0), v1alpha1.TypeApplied, corev1.ConditionTrue, described[limits])
	w.Edit(w.mg, billedAs("X"))
	w.wantApplied(1)
	w.wantLimits(limits)

	for _, edit := range []string{"throttleLimitCount: 7, throttleLimitUnit: Min", noLimit} {
		w.commit(edit)
		w.wantHeld(described[limits], "spec.forProvider.conditions")
	}
	// The move to conditions, and its revert.
	for _, spec := range []string{earlierSpec, limits, earlierSpec} {
		w.commit(spec)
		w.wantApplied(0)
	}
	w.wantLimits(limits)

	w.commit("conditions: []")
	w.wantApplied(1)
	w.wantLimits(noLimit)
}

// contract: P8
func TestConditionsAtAnOlderGateway(t *testing.T) {
	for name, o := range map[string]emulator.Options{
		"1.1.0": {Version: emulator.Version110}, "1.2.0": {}, "2026.10.0": {Version: emulator.Version2026100, Generation: emulator.InPlace},
	} {
		t.Run(name, func(t *testing.T) { refusesConditions(startLimits(t, o)) })
	}
	t.Run("Upgrade", func(t *testing.T) {
		w := startLimits(t, emulator.Options{Version: emulator.Version2026100, Generation: emulator.InPlace})
		w.Gateway.AddPlan("Other")
		w.declare(twoWindows)
		w.wantHeld(gateway.PlanConditionsSince)
		w.Gateway.SetVersion(emulator.Version200Alpha)
		w.wantApplied(1)
		w.wantLimits(twoWindows)
	})
	t.Run("RevertKeepsAnUnspecifiedLimit", func(t *testing.T) {
		w := startLimits(t, emulator.Options{Version: emulator.Version2026100, Generation: emulator.InPlace})
		w.declare(noLimit, w.byHand(throttle), fixture.Policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate))
		w.wantApplied(0)
		w.commit(twoWindows)
		w.wantHeld(gateway.PlanConditionsSince)
		w.commit(noLimit)
		w.wantApplied(0)
	})
	t.Run("OlderReplicaAnswersTheCreate", func(t *testing.T) {
		w := startLimits(t, emulator.Options{Version: emulator.Version2026100, Generation: emulator.InPlace})
		w.Gateway.AddPlan("Other")
		w.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet}, emulator.SetField("conditions", []any{})))
		w.declare(twoWindows)
		w.WantRefused(w.mg, v1alpha1.ReasonRefused, gateway.PlanConditionsSince)
		w.WantObjects("Other")
	})
	t.Run("HealthIsForbidden", func(t *testing.T) {
		w := startLimits(t, alpha)
		w.Gateway.Inject(emulator.Always(emulator.Match{Where: func(r emulator.Request) bool { return r.Kind != emulator.SubscriptionPlans }}, emulator.Status(http.StatusForbidden, "")))
		w.declare(twoWindows)
		w.wantHeld("create any plan")
		w.Gateway.AddPlan("Other")
		w.wantApplied(1)
	})
}

func refusesConditions(w limitsWorld) {
	w.t.Helper()
	w.declare(twoWindows)
	w.wantHeld("spec.forProvider.conditions", gateway.PlanConditionsSince)
	w.commit(throttle)
	w.wantApplied(1)
	w.commit(sevenDays)
	w.Edit(w.mg, billedAs("X"))
	w.wantHeld("spec.forProvider.conditions", gateway.PlanConditionsSince)
	w.commit(throttle)
	w.wantApplied(0)
}

// contract: U14
func TestUnknownPartsOfAPlan(t *testing.T) {
	for path, addition := range map[string]string{
		"conditions[bytes]":                 `[{"id": "bytes", "type": "bandwidth", "params": {}}]`,
		"conditions[tool-calls]":            `[{"id": "tool-calls", "type": "tool-call-count", "params": {"limits": [{"count": 1, "timeUnit": "WEEK"}]}}]`,
		"conditions[requests].params.burst": `[]`,
	} {
		t.Run(path, func(t *testing.T) {
			w := startLimits(t, alpha)
			w.declare(twoWindows, w.byHand(twoWindows))
			var more []any
			framework.Must(t, json.Unmarshal([]byte(addition), &more))
			w.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet}, emulator.Rewrite(func(o map[string]any) {
				if conditions, isPlan := o["conditions"].([]any); isPlan {
					if o["tier"], o["conditions"] = 3, append(conditions, more...); len(more) == 0 {
						conditions[0].(map[string]any)["params"].(map[string]any)["burst"] = 5
					}
				}
			})))
			w.WantCondition(w.wantApplied(0), v1alpha1.TypeApplied, corev1.ConditionTrue, path, "tier")

			// The gateway merges these.
			w.Edit(w.mg, billedAs("X"), func(mg plan) { mg.Spec.ForProvider.Status = new(v1alpha1.SubscriptionPlanInactive) })
			w.wantApplied(1)
			w.WantEvents("ErasesFields", 0)

			w.commit(sevenDays)
			w.wantHeld(path, "spec.unknownFields")
			w.Edit(w.mg, func(mg plan) { mg.Spec.UnknownFields = v1alpha1.UnknownFieldsErase })
			w.wantApplied(1)
			w.WantEvents("ErasesFields", 1)
		})
	}
}
