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

package contract

import (
	"fmt"
	"math"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// limitedPlan is a SubscriptionPlan with a limit and an expiry time.
func (w *world) limitedPlan(count int64, expiry time.Time) *gatewayv1alpha1.SubscriptionPlan {
	p := w.plan("gold", "Gold")
	f := &p.Spec.ForProvider
	f.ThrottleLimitCount, f.ThrottleLimitUnit, f.ExpiryTime = &count, ptr(gatewayv1alpha1.ThrottleLimitUnitMin), &metav1.Time{Time: expiry}
	return p
}

func removeLimitAndExpiry(p *gatewayv1alpha1.SubscriptionPlan) {
	f := &p.Spec.ForProvider
	f.ThrottleLimitCount, f.ThrottleLimitUnit, f.ExpiryTime = nil, nil, nil
}

// A limit or an expiry time that is removed from the spec is cleared at the gateway, independently
// of the other.
//
// contract: P2
func TestPlanLimitIsCleared(t *testing.T) {
	t.Parallel()
	for name, imported := range map[string]bool{"Created": false, "Imported": true} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.InPlace, func(t *testing.T, w *world) {
				p := w.limitedPlan(5, time.Now().Add(time.Hour))
				if imported {
					made, _ := w.gw.AddPlan("Gold")
					meta.SetExternalName(p, made.ID)
				}
				w.createReady(p)

				framework.Edit(w.t, w.kube, p, func(p *gatewayv1alpha1.SubscriptionPlan) { p.Spec.ForProvider.ExpiryTime = nil })
				w.ready(p)
				if at := w.gw.Plans()[0]; at.ExpiryTime != nil || at.ThrottleLimitCount != 5 {
					t.Errorf("want only the expiry time cleared, got %+v", at)
				}
				framework.Edit(w.t, w.kube, p, removeLimitAndExpiry)
				w.ready(p)
				if at := w.gw.Plans()[0]; at.ThrottleLimitCount != 0 || at.ThrottleLimitUnit != "" {
					t.Errorf("want the limit cleared, got %+v", at)
				}
				writes := w.writes()
				w.polled(externalName(p), 3)
				if n := w.writes() - writes; n != 0 {
					t.Errorf("%d more writes", n)
				}
			})
		})
	}
	t.Run("AddedByHand", func(t *testing.T) {
		in(t, emulator.InPlace, func(_ *testing.T, w *world) {
			p := w.plan("gold", "Gold")
			w.createReady(p)
			w.gw.Do(http.MethodPut, "/subscription-plans/"+externalName(p), map[string]any{"throttleLimitCount": 5, "throttleLimitUnit": "Min"})
			framework.Eventually(w.t, patience, "it is cleared", func() error {
				if at := w.gw.Plans()[0]; at.ThrottleLimitCount != 0 {
					return fmt.Errorf("at the gateway: %+v", at)
				}
				return nil
			})
		})
	})
	t.Run("CameWithAnAdoptedPlan", func(t *testing.T) {
		in(t, emulator.InPlace, func(t *testing.T, w *world) {
			made, _ := w.gw.AddPlan("Gold")
			w.gw.Do(http.MethodPut, "/subscription-plans/"+made.ID, map[string]any{"throttleLimitCount": 5, "throttleLimitUnit": "Min"})
			p := w.plan("gold", "Gold")
			p.Spec.AdoptionPolicy = gatewayv1alpha1.SubscriptionPlanAdoptionIfUnique
			framework.Create(w.t, w.kube, p)
			w.says(p, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, "a limit of 5 per Min")
			if n := w.writes(); n != 0 {
				t.Errorf("%d writes", n)
			}
		})
	})
}

// A gateway that cannot clear a limit or an expiry time gets at most one such update, and the plan
// reports the values that remain.
//
// contract: P2, A1
func TestPlanLimitCannotBeCleared(t *testing.T) {
	t.Parallel()
	for name, o := range map[string]emulator.Options{
		"Legacy":         {Generation: emulator.Legacy},
		"InPlaceIgnores": {Generation: emulator.InPlace, IgnorePlanNulls: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, o)
			p := w.limitedPlan(5, time.Date(2031, 1, 1, 0, 0, 0, 0, time.UTC))
			w.createReady(p)

			framework.Edit(w.t, w.kube, p, removeLimitAndExpiry)
			w.refused(p, gatewayv1alpha1.ReasonLegacyGateway)
			w.says(p, xpv2.TypeReady, corev1.ConditionFalse, "a limit of 5 per Min", "2031-01-01T00:00:00Z")
			w.polled(externalName(p), 5)
			if n := w.gw.Count(planRequests(http.MethodPut)); n != 1 {
				t.Errorf("%d PUTs", n)
			}

			// Other edits go on working.
			framework.Edit(w.t, w.kube, p, func(p *gatewayv1alpha1.SubscriptionPlan) {
				p.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionPlanInactive)
			})
			framework.Eventually(w.t, patience, "it is inactive", func() error {
				if at := w.gw.Plans()[0]; at.Status != "INACTIVE" {
					return errNotYet
				}
				return nil
			})
			framework.Edit(w.t, w.kube, p, func(p *gatewayv1alpha1.SubscriptionPlan) {
				p.Spec.ForProvider = w.limitedPlan(6, time.Now().Add(time.Hour)).Spec.ForProvider
			})
			w.ready(p)
		})
	}
}

// As soon as its expiry time has passed, a plan reports that the gateway does not enforce that
// time.
//
// contract: P2
func TestPlanPastItsExpiry(t *testing.T) {
	in(t, emulator.Legacy, func(_ *testing.T, w *world) {
		p := w.limitedPlan(5, time.Now().Add(3*time.Second))
		framework.Create(w.t, w.kube, p)
		w.says(p, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, "is not enforced")
		w.ready(p)
	})
}

// A limit that is too large for the gateway's database is reported as a refusal, not as an outage.
//
// contract: P3
func TestPlanLimitOverflows(t *testing.T) {
	t.Parallel()
	for _, g := range []emulator.Generation{emulator.Legacy, emulator.InPlace} {
		t.Run(string(g), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Options{Generation: g, ThrottleLimit32Bit: true})
			p := w.limitedPlan(math.MaxInt32+1, time.Now().Add(time.Hour))
			limit := func(count int64) {
				framework.Edit(w.t, w.kube, p, func(p *gatewayv1alpha1.SubscriptionPlan) { p.Spec.ForProvider.ThrottleLimitCount = &count })
			}
			refused := func() {
				t.Helper()
				if m := w.refused(p, gatewayv1alpha1.ReasonRefused); !strings.Contains(m, "throttleLimitCount is 2147483648") || !strings.Contains(m, "2147483647") {
					t.Errorf("message %q", m)
				}
			}
			framework.Create(w.t, w.kube, p)
			refused()
			if p.Status.CreateAttempt != nil {
				t.Errorf("the refused create is still pending, which delays a deletion: %+v", p.Status.CreateAttempt)
			}
			limit(math.MaxInt32)
			w.ready(p)
			limit(math.MaxInt32 + 1)
			refused()
		})
	}
}

// The API server keeps a custom condition's keys and an empty list, and the advice in its refusal works.
//
// contract: P6
func TestPlanConditions(t *testing.T) {
	t.Parallel()
	w := newWorld(t, emulator.Options{Version: emulator.Version200Alpha, Generation: emulator.InPlace})
	p := w.limitedPlan(5, time.Now().Add(time.Hour))
	w.createReady(p)
	patch := func(fields string) error {
		return w.kube.Patch(t.Context(), p, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"forProvider": {`+fields+`}}}`)))
	}
	const conditions = `"conditions": [{"id": "region", "type": "custom", "params": {"zones": ["eu"], "share": 0.5}},
		{"type": "request-count", "params": {"limits": [{"count": 1000, "timeAmount": 7, "timeUnit": "DAY"}]}}]`
	if err := patch(conditions); err == nil || !strings.Contains(err.Error(), "set them to null") {
		t.Fatalf("conditions beside the throttle fields: %v", err)
	}
	framework.Must(t, patch(conditions+`, "throttleLimitCount": null, "throttleLimitUnit": null, "stopOnQuotaReach": null`))
	w.ready(p)
	if at := p.Status.AtProvider.Conditions; len(at) != 2 || string(at[0].Params.Custom["zones"]) != `["eu"]` || at[1].Params.Limits[0].TimeAmount != 7 {
		t.Errorf("status has %+v", at)
	}
	framework.Must(t, patch(`"conditions": []`))
	w.ready(p)
	writes := w.writes()
	w.polled(externalName(p), 3)
	if n := w.writes() - writes; n != 0 || p.Spec.ForProvider.Conditions == nil || len(p.Status.AtProvider.Conditions) > 0 {
		t.Errorf("%d more writes, the spec %+v, and status %+v", n, p.Spec.ForProvider, p.Status.AtProvider)
	}
}
