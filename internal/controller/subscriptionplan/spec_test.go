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
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

var generations = []emulator.Generation{emulator.Legacy, emulator.InPlace}

func named(name string) func(plan) { return func(mg plan) { fixture.Rename(mg, name) } }

// A create is one POST whatever stopOnQuotaReach says.
//
// contract: A10
func TestStopOnQuotaReach(t *testing.T) {
	for name, stop := range map[string]*bool{"Absent": nil, "True": new(true), "False": new(false)} {
		t.Run(name, func(t *testing.T) {
			mg := fixture.Resource(func(mg plan) { mg.Spec.ForProvider.StopOnQuotaReach = stop })
			s := fixture.Start(t, mg)
			s.WantSuccess(mg)
			for range 10 {
				s.WantReady(s.WantSuccess(mg))
			}
			s.WantWrites(1)
			if at := s.Get(mg).Status.AtProvider; at.Origin != v1alpha1.OriginCreated || at.PlanName != "Gold" || at.Status != "ACTIVE" || at.GatewayID == "" {
				t.Errorf("atProvider is %+v", at)
			}
		})
	}
}

// contract: S18, S19
func TestImport(t *testing.T) {
	start := func(t *testing.T, values map[string]any, changes ...func(plan)) (*lifecycletest.Scenario[plan], plan) {
		t.Helper()
		s := fixture.Start(t)
		p, _ := s.Gateway.AddPlan("Gold")
		s.Gateway.Do(http.MethodPut, "/subscription-plans/"+p.ID, values)
		mg := fixture.Resource(append(changes, fixture.ExternalName(p.ID))...)
		mg.Spec.ForProvider = v1alpha1.SubscriptionPlanParameters{PlanName: "Gold"}
		s.Add(mg)
		return s, mg
	}
	t.Run("LateInitializes", func(t *testing.T) {
		s, mg := start(t, map[string]any{"stopOnQuotaReach": false, "status": "INACTIVE", "billingPlan": "X"})
		got := s.SettleReady(mg)
		want := v1alpha1.SubscriptionPlanParameters{PlanName: "Gold", BillingPlan: new("X"), StopOnQuotaReach: new(false), Status: new(v1alpha1.SubscriptionPlanInactive)}
		if diff := cmp.Diff(want, got.Spec.ForProvider); diff != "" {
			t.Errorf("spec: -want, +got:\n%s", diff)
		}
		s.WantWrites(0)
		if b, _ := record.ReadBaseline(got); b == nil || len(b.LateInitialized) != 3 {
			t.Errorf("the baseline is %+v", b)
		}
		s.WantOrigin(got, v1alpha1.OriginImported)
		s.WantEvents("Imported", 1)
		s.Edit(mg, func(mg plan) { mg.Spec.ForProvider.BillingPlan = nil })
		if s.Settle(mg).Spec.ForProvider.BillingPlan != nil {
			t.Error("billingPlan was late-initialized again")
		}
	})
	t.Run("SharedByTwoTeams", func(t *testing.T) {
		s, mg := start(t, map[string]any{"status": "ACTIVE"})
		s.SettleReady(mg)
		second := mg.DeepCopy()
		second.ObjectMeta = metav1.ObjectMeta{Namespace: "other", Name: mg.Name, Annotations: map[string]string{meta.AnnotationKeyExternalName: meta.GetExternalName(mg)}}
		second.Status = v1alpha1.SubscriptionPlanStatus{}
		s.Add(second)
		_, _ = s.Reconcile(second)
		if message := s.Get(second).GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(message, "subscriptionPlanName") || !strings.Contains(message, "export again") {
			t.Errorf("the second plan reports %q", message)
		}
	})
	t.Run("WithoutLateInitialize", func(t *testing.T) {
		s, mg := start(t, map[string]any{"stopOnQuotaReach": false, "status": "INACTIVE"},
			fixture.Policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete))
		if got := s.SettleReady(mg).Spec.ForProvider; got.Status != nil {
			t.Errorf("the spec is %+v", got)
		}
		s.WantWrites(0)
	})
}

// contract: S30
func TestDriftInAllFields(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	id := meta.GetExternalName(s.Settle(mg))
	s.Advance(time.Minute)
	s.Gateway.Do(http.MethodPut, "/subscription-plans/"+id, map[string]any{
		"throttleLimitCount": 7, "throttleLimitUnit": "Min", "expiryTime": "2031-01-01T00:00:00Z", "status": "INACTIVE", "stopOnQuotaReach": false,
	})
	s.SettleReady(mg)
	if p, _ := s.Gateway.Plan(id); p.ThrottleLimitCount != 1000 || p.ThrottleLimitUnit != "Hour" || !p.ExpiryTime.Equal(expiryTime) || p.Status != "ACTIVE" || !p.StopOnQuotaReach {
		t.Errorf("the plan is %+v", p)
	}
	s.WantEvents("Drifted", 1)
}

// contract: P4
func TestRenameToTakenName(t *testing.T) {
	for _, g := range generations {
		t.Run(string(g), func(t *testing.T) {
			mg := fixture.Resource()
			s := fixture.StartWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}}, mg)
			s.Settle(mg)
			s.Gateway.AddPlan("Silver")
			s.Edit(mg, named("Silver"))
			s.WantRefused(mg, v1alpha1.ReasonConflict, "Silver", "spec.forProvider.planName")
			s.Edit(mg, named("Platinum"))
			s.SettleReady(mg)
		})
	}
	// A legacy gateway answers a taken name with the same 500.
	t.Run("PlainFailure", func(t *testing.T) {
		mg := fixture.Resource()
		s := fixture.Start(t, mg)
		s.Settle(mg)
		s.Edit(mg, named("Silver"))
		s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusInternalServerError, "Failed to update subscription plan")))
		s.WantTransientError(mg)
		s.SettleReady(mg)
	})
}

// contract: P5
func TestDeleteInUse(t *testing.T) {
	for _, g := range generations {
		t.Run(string(g), func(t *testing.T) {
			mg := fixture.Resource()
			s := fixture.StartWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}}, mg)
			id := meta.GetExternalName(s.Settle(mg))
			s.Gateway.AddAPI("books")
			sub, ok := s.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books", SubscriptionPlanID: id}, "token-1")
			if !ok {
				t.Fatal("cannot subscribe")
			}
			s.Delete(mg)
			wantInUse(t, s, mg, "1 subscription")
			s.Gateway.DeleteSubscription(sub.ID)
			s.ReconcileUntilGone(mg)
			s.WantObjects()
		})
	}
}

func wantInUse(t *testing.T, s *lifecycletest.Scenario[plan], mg plan, count string) {
	t.Helper()
	got, err := s.Reconcile(mg)
	if got == nil || err == nil || !regexp.MustCompile(`\b`+count+`\b`).MatchString(err.Error()) {
		t.Fatalf("got error %v, want the plan kept for %s", err, count)
	}
	s.WantCondition(got, xpv2.TypeSynced, corev1.ConditionFalse, count)
}

// The error counts the subscriptions of this plan, and no others.
//
// contract: P5
func TestSubscriptionsAreCounted(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	gold := meta.GetExternalName(s.Settle(mg))
	silver, _ := s.Gateway.AddPlan("Silver")
	s.Gateway.AddAPI("books")
	for n, id := range []string{gold, silver.ID, gold, ""} {
		if _, ok := s.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books", SubscriptionPlanID: id}, fmt.Sprint("token-", n)); !ok {
			t.Fatal("cannot subscribe")
		}
	}
	s.Delete(mg)
	wantInUse(t, s, mg, "2 subscriptions")
}

// An unknown status or field in an answer is not drift.
//
// contract: S29
func TestUnknownValues(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.Settle(mg)
	s.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet}, emulator.Rewrite(func(o map[string]any) {
		if _, ok := o["planName"]; ok {
			o["status"], o["extra"] = "SUSPENDED", map[string]any{"x": 1}
		}
	})))
	s.Gateway.ResetJournal()
	if got := s.Settle(mg).Status.AtProvider.Status; got != "SUSPENDED" {
		t.Errorf("the status is %q", got)
	}
	s.WantWrites(0)
}
