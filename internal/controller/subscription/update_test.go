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

package subscription

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// One PUT has status, plan and token, and an absent plan is removed.
//
// contract: S15, S21
func TestUpdate(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("tok2", "another token"))
	gold, silver := w.addPlan("Gold"), w.addPlan("Silver")
	w.add(subscription("s", planID(gold.ID)), subscription("bystander", tokenIn("tok2")))
	w.settle("s")
	w.settle("bystander")
	w.edit("s", planID(silver.ID), status(v1alpha1.SubscriptionInactive))
	w.setToken("tok", otherToken)
	wantApplied(t, w.settle("s"))
	if n := w.count(http.MethodPut); n != 1 {
		t.Errorf("%d PUTs, want 1", n)
	}
	got, _ := w.Subscription("uid-s")
	if got.SubscriptionPlanID != silver.ID || got.Status != "INACTIVE" || !w.HoldsToken("uid-s", otherToken) {
		t.Errorf("not all of it is applied: %+v", got)
	}
	w.edit("s", func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.SubscriptionPlanID, cr.Spec.ForProvider.Status = nil, nil
	})
	wantApplied(t, w.settle("s"))
	if got, _ = w.Subscription("uid-s"); got.SubscriptionPlanID != "" || got.Status != "ACTIVE" {
		t.Errorf("an absent plan is no plan, and an absent status ACTIVE: %+v", got)
	}
	if n := w.Count(emulator.Match{Method: http.MethodPut, ID: "uid-bystander"}); n != 0 {
		t.Errorf("%d PUTs to another subscription", n)
	}
}

// A problem with plan or token does not block the status, and stays visible. Once it is cured, one
// PUT sends the rest.
//
// contract: S23, S24, A1
func TestStatusFirst(t *testing.T) {
	cases := map[string]struct {
		reason string
		setup  []change
		// breaks makes it impossible to apply more than the status.
		breaks func(w *world)
		want   xpv2.ConditionReason
		cure   func(w *world)
	}{
		"SecretGone": {
			reason: "The Secret with the token is gone.", want: v1alpha1.ReasonTokenSecretMissing,
			breaks: func(w *world) { w.deleteSecret("tok") }, cure: func(w *world) { w.add(tokenSecret("tok", otherToken)) },
		},
		"KeyGone": {
			reason: "Its key is gone.", want: v1alpha1.ReasonTokenSecretMissing,
			breaks: func(w *world) {
				w.editSecret("tok", func(s *corev1.Secret) { s.Data = map[string][]byte{"other": nil} })
			},
			cure: func(w *world) {
				w.editSecret("tok", func(s *corev1.Secret) { s.Data = map[string][]byte{"token": []byte(otherToken)} })
			},
		},
		"TokenTaken": {
			reason: "The new token is taken.", want: v1alpha1.ReasonConflict,
			breaks: func(w *world) {
				w.byHand(byHandLike("taken", "stranger", "stranger"))
				w.setToken("tok", "taken")
			},
			cure: func(w *world) { w.setToken("tok", otherToken) },
		},
		"PlanUnknown": {
			reason: "The plan is not there.", want: v1alpha1.ReasonPlanMissing,
			breaks: func(w *world) { w.edit("s", planID("nowhere")) },
			cure: func(w *world) {
				w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanID = nil })
				w.setToken("tok", otherToken)
			},
		},
		"PlanObjectGone": {
			reason: "The plan's object is gone.", want: v1alpha1.ReasonPlanMissing, setup: []change{planRef("gold")},
			breaks: func(w *world) {
				if err := w.kube.Delete(w.t.Context(), &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "gold"}}); err != nil {
					w.t.Fatal(err)
				}
			},
			cure: func(w *world) {
				w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanIDRef = nil })
				w.setToken("tok", otherToken)
			},
		},
		"IllegalEdit": {
			reason: "A field was changed that cannot be.", want: v1alpha1.ReasonImmutableField,
			breaks: func(w *world) { w.edit("s", application("other")) },
			cure:   func(w *world) { w.edit("s", application("app")); w.setToken("tok", otherToken) },
		},
		"OtherAPI": {
			reason: "The API is another one.", want: v1alpha1.ReasonImmutableField,
			breaks: func(w *world) { w.edit("s", api("films")) },
			cure:   func(w *world) { w.edit("s", api("books")); w.setToken("tok", otherToken) },
		},
	}
	for name, tc := range cases {
		for _, s := range []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionRevoked, v1alpha1.SubscriptionInactive} {
			t.Run(name+"/"+string(s), func(t *testing.T) {
				w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
				w.addAPI("films")
				w.addManagedPlan("gold", w.addPlan("Gold").ID)
				w.add(subscription("s", append([]change{application("app")}, tc.setup...)...))
				w.settle("s")
				tc.breaks(w)
				w.edit("s", status(s))
				for range 3 {
					cr, err := w.reconcile("s")
					wantRefused(t, cr, err, tc.want)
				}
				got, _ := w.Subscription("uid-s")
				if got.Status != string(s) {
					t.Errorf("%s The status is %s, want %s", tc.reason, got.Status, s)
				}
				if n := w.h.Events.Count("StatusApplied"); n != 1 {
					t.Errorf("%s %d events, want 1", tc.reason, n)
				}
				w.wantCount("apiplatform_status_only_updates_total", 1)
				// Also if the status is changed back externally while the rest cannot be applied.
				w.changeByHand("uid-s", map[string]any{"status": "ACTIVE"})
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, tc.want)
				if got, _ = w.Subscription("uid-s"); got.Status != string(s) {
					t.Errorf("%s The status was set back and is %s", tc.reason, got.Status)
				}

				tc.cure(w)
				w.ResetJournal()
				cr = w.settle("s")
				wantApplied(t, cr)
				if n := w.count(http.MethodPut); n != 1 {
					t.Errorf("%s %d PUTs after the cure, want 1", tc.reason, n)
				}
				if got, _ = w.Subscription("uid-s"); got.Status != string(s) || !w.HoldsToken("uid-s", otherToken) {
					t.Errorf("%s Not all of it is applied: %+v", tc.reason, got)
				}
				w.wantNoLeak(secretToken, otherToken)
			})
		}
	}
}

// The status is not sent alone if the status itself was refused, the subscription is gone or the
// gateway is down.
//
// contract: S23
func TestStatusAloneOnlyIfUseful(t *testing.T) {
	for name, f := range map[string]emulator.Fault{
		"Status": emulator.Status(http.StatusBadRequest, "invalid status: REVOKED"),
		"Gone":   emulator.Status(http.StatusNotFound, "Subscription not found"),
		"Outage": emulator.Status(http.StatusServiceUnavailable, "no"),
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			w.setToken("tok", otherToken)
			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, f))
			if _, err := w.reconcile("s"); err == nil {
				t.Error("no error")
			}
			if n := w.count(http.MethodPut); n != 1 {
				t.Errorf("%d PUTs, want 1", n)
			}
			wantApplied(t, w.settle("s"))
		})
	}
}

// The status is sent alone whether the gateway refuses token or plan, with any code.
//
// contract: S23
func TestStatusAloneAfterRefusal(t *testing.T) {
	for name, f := range map[string]emulator.Fault{
		"Token400": emulator.Status(http.StatusBadRequest, "subscriptionToken is too short"),
		"Plan409":  emulator.Status(http.StatusConflict, "Subscription plan is full"),
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			w.setToken("tok", otherToken)
			w.edit("s", planID(w.addPlan("Gold").ID), status(v1alpha1.SubscriptionRevoked))
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, f))
			if _, err := w.reconcile("s"); !scheduling.IsBlocked(err) {
				t.Errorf("not a refusal: %v", err)
			}
			if got := w.only(); got.Status != "REVOKED" || got.SubscriptionPlanID != "" || !w.HoldsToken("uid-s", secretToken) {
				t.Errorf("want the status alone applied: %+v", got)
			}
		})
	}
}

// An update waits for a pending plan, so that one request has everything. A revocation waits one
// minute at most.
//
// contract: S24, S25
func TestPendingPlan(t *testing.T) {
	pending := func(t *testing.T, c ...change) *world {
		t.Helper()
		w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
		w.settle("s")
		w.addManagedPlan("gold", "")
		w.edit("s", append(c, planRef("gold"))...)
		return w
	}
	t.Run("Waits", func(t *testing.T) {
		w := pending(t)
		w.setToken("tok", otherToken)
		for range 5 {
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonPlanPending)
			w.wait(time.Minute)
		}
		if n := w.count(http.MethodPut); n != 0 {
			t.Errorf("%d PUTs, want none", n)
		}
		plan := w.addPlan("Gold")
		w.deployPlan("gold", plan.ID)
		wantApplied(t, w.settle("s"))
		if n := w.count(http.MethodPut); n != 1 || w.only().SubscriptionPlanID != plan.ID || !w.HoldsToken("uid-s", otherToken) {
			t.Errorf("%d PUTs, want 1 that brings all", n)
		}
	})
	t.Run("LessAccess", func(t *testing.T) {
		w := pending(t, status(v1alpha1.SubscriptionInactive))
		for _, d := range []time.Duration{0, time.Second, 900 * time.Millisecond} {
			w.wait(d)
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonPlanPending)
			if !scheduling.IsRetryAfter(err) {
				t.Errorf("it waits for something else than the end of the two seconds: %v", err)
			}
			if got := w.only().Status; got != "ACTIVE" {
				t.Fatalf("the status went out alone although the plan may come any moment")
			}
		}
		w.wait(2 * time.Second)
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonPlanPending)
		if got := w.only().Status; got != "INACTIVE" {
			t.Errorf("after two seconds the status is still %s", got)
		}
	})
	t.Run("LessAccessWhileRestarted", func(t *testing.T) {
		w := pending(t, status(v1alpha1.SubscriptionRevoked))
		for i := range 4 {
			_, _ = w.reconcile("s")
			if i == 0 {
				// Conditions are dated in real time, and not by the scenario's clock.
				w.h.EditStatus(subscription("s"), func(cr *v1alpha1.Subscription) {
					for j := range cr.Status.Conditions {
						cr.Status.Conditions[j].LastTransitionTime.Time = w.h.Now()
					}
				})
			}
			w.wait(800 * time.Millisecond)
			w.restart()
		}
		if got := w.only().Status; got != "REVOKED" {
			t.Errorf("a process that ends every second leaves it %s", got)
		}
	})
	t.Run("MoreAccess", func(t *testing.T) {
		w := pending(t, status(v1alpha1.SubscriptionInactive))
		w.wait(2 * time.Minute)
		_, _ = w.reconcile("s")
		_, _ = w.reconcile("s")
		w.wait(2 * time.Minute)
		w.changeByHand("uid-s", map[string]any{"status": "REVOKED"})
		w.edit("s", status(v1alpha1.SubscriptionActive))
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonPlanPending)
		if got := w.only().Status; got != "REVOKED" {
			t.Errorf("access was given before the plan was there: %s", got)
		}
	})
}

// A changed reference switches the plan, a removed reference removes it, and a recreated plan is
// followed. A selector keeps its choice.
//
// contract: S25
func TestPlanReferences(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	gold, silver := w.addPlan("Gold"), w.addPlan("Silver")
	w.addManagedPlan("gold", gold.ID)
	w.addManagedPlan("silver", silver.ID)
	w.add(subscription("s", planRef("gold")))
	has := func(want string) {
		t.Helper()
		wantApplied(t, w.settle("s"))
		if got := w.only().SubscriptionPlanID; got != want {
			t.Errorf("its plan is %q, want %q", got, want)
		}
	}
	has(gold.ID)
	w.edit("s", planRef("silver"))
	has(silver.ID)
	again := w.addPlan("Silver again")
	w.deployPlan("silver", again.ID)
	has(again.ID)
	w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanIDRef = nil })
	has("")
	w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanName = new("Gold") })
	has(gold.ID)
	if n := w.Count(emulator.Match{Method: http.MethodPut}); n != 4 {
		t.Errorf("%d PUTs, want 4", n)
	}
}

// Editing the reference does not change the API, and a deleted RestApi blocks nothing.
//
// contract: S24, S25
func TestAPIReference(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.addAPI("films")
	w.addRestAPI("books", "books")
	w.addRestAPI("films", "films")
	ref := func(name string) change {
		return func(cr *v1alpha1.Subscription) {
			cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDRef = nil, &v1alpha1.Reference{Name: name}
		}
	}
	w.add(subscription("s", ref("books")))
	wantApplied(t, w.settle("s"))
	w.edit("s", ref("films"))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
	// A value instead of a reference is no change.
	w.edit("s", func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDRef = new("books"), nil
	})
	wantApplied(t, w.settle("s"))
	w.edit("s", ref("gone"), status(v1alpha1.SubscriptionInactive))
	w.setToken("tok", otherToken)
	for range 3 {
		_, _ = w.reconcile("s")
	}
	if got := w.only(); got.Status != "INACTIVE" || !w.HoldsToken("uid-s", otherToken) {
		t.Errorf("a reference that leads nowhere stands in the way: %+v", got)
	}
}

// An edit of an immutable field is refused with both values. The gateway's own value may be added
// to the spec.
//
// contract: S1, S15, S16, S17
func TestImmutableFields(t *testing.T) {
	edits := map[string]change{
		"externalRefId": externalRef("other"), "apiId": api("films"), "applicationId": application("other"),
		"billingCustomerId":     func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.BillingCustomerID = new("other") },
		"billingSubscriptionId": func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.BillingSubscriptionID = nil },
	}
	for field, edit := range edits {
		t.Run(field, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app"), externalRef("mine"), func(cr *v1alpha1.Subscription) {
				cr.Spec.ForProvider.BillingCustomerID, cr.Spec.ForProvider.BillingSubscriptionID = new("customer"), new("billing")
			}))
			w.addAPI("films")
			before := w.settle("s").Spec.DeepCopy()
			writes := w.Writes()
			w.edit("s", edit)
			for range 2 {
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
				if m := cr.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(m, "spec.forProvider."+field) {
					t.Errorf("the message does not name the field: %s", m)
				}
			}
			if w.Writes() != writes {
				t.Error("something was sent")
			}
			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec = *before })
			wantApplied(t, w.settle("s"))
			if w.Writes() != writes {
				t.Error("setting it back sent something")
			}
		})
	}
	t.Run("WhatTheGatewayHas", func(t *testing.T) {
		w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
		w.settle("s")
		w.edit("s", externalRef("uid-s"))
		wantApplied(t, w.settle("s"))
		if n := w.Writes(); n != 1 {
			t.Errorf("%d writes, want 1", n)
		}
	})
}

// After a failed create, every field may still change.
//
// contract: S15
func TestAllChangesBeforeItIsDeployed(t *testing.T) {
	billed := func(customer, id string) change {
		return func(cr *v1alpha1.Subscription) {
			cr.Spec.ForProvider.BillingCustomerID, cr.Spec.ForProvider.BillingSubscriptionID = &customer, &id
		}
	}
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", externalRef("first"), application("app"), billed("customer", "billing")))
	w.addAPI("films")
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Status(http.StatusBadRequest, "not now")))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonRefused)

	w.edit("s", externalRef("second"), api("films"), application("other"), billed("other-customer", "other-billing"))
	wantApplied(t, w.settle("s"))
	got := w.only()
	want := []string{"second", "films", "other", "other-customer", "other-billing"}
	if diff := cmp.Diff(want, []string{got.ID, got.APIHandle, got.ApplicationID, got.BillingCustomerID, got.BillingSubscriptionID}); diff != "" {
		t.Errorf("at the gateway: -want, +got:\n%s", diff)
	}
}

// Drift is corrected, and until then the resource is not Ready.
//
// contract: S30, A1
func TestDriftIsCorrected(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken))
			plan := w.addPlan("Gold")
			w.add(subscription("s"))
			w.settle("s")
			id := w.only().ID
			w.changeByHand(id, map[string]any{"status": "REVOKED"})
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusBadRequest, "not now")))
			cr, err := w.reconcile("s")
			if !scheduling.IsBlocked(err) || cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
				t.Errorf("it is ready although it is revoked: %v", err)
			}
			wantApplied(t, w.settle("s"))
			if got := w.only().Status; got != "ACTIVE" {
				t.Errorf("it was not set back: %s", got)
			}
			if n := w.h.Events.Count("Drifted"); n != 1 {
				t.Errorf("it was told %d times what was changed, want once", n)
			}
			if g == emulator.InPlace {
				w.changeByHand(id, map[string]any{"subscriptionPlanId": plan.ID})
				wantApplied(t, w.settle("s"))
				if got := w.only().SubscriptionPlanID; got != "" {
					t.Errorf("the plan was not set back: %s", got)
				}
			}
		})
	}
}

// An external write that only updatedAt shows may have changed the token, so a full update follows:
// once, and then at most every ten minutes. Revocations are never delayed.
//
// contract: S22, A8
func TestExternalWrites(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
	w.settle("s")
	foreign := func() { w.changeByHand("uid-s", map[string]any{"subscriptionToken": "stolen"}) }
	puts := func(want int, when string) {
		t.Helper()
		if n := w.count(http.MethodPut); n != want {
			t.Errorf("%s: %d PUTs, want %d", when, n, want)
		}
	}
	foreign()
	wantApplied(t, w.settle("s"))
	puts(1, "after one foreign write")
	if !w.HoldsToken("uid-s", secretToken) {
		t.Error("the token was not set back")
	}
	for range 10 {
		foreign()
		cr, err := w.reconcile("s")
		if err != nil {
			t.Fatal(err)
		}
		if c := cr.GetCondition(v1alpha1.TypeContested); c.Status != corev1.ConditionTrue {
			t.Errorf("Contested is %s", c.Status)
		}
		w.wait(time.Minute)
	}
	puts(1, "while somebody keeps writing")
	if n := w.h.Events.Count("Contested"); n != 1 {
		t.Errorf("it is told %d times that it is contested, want 1", n)
	}
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	_, _ = w.reconcile("s")
	puts(2, "when access is taken away")
	if got := w.only().Status; got != "REVOKED" {
		t.Errorf("the revocation is delayed: %s", got)
	}
	cr, _ := w.reconcile("s")
	if c := cr.GetCondition(v1alpha1.TypeContested); c.Status == corev1.ConditionTrue {
		t.Error("Contested although nobody writes any more")
	}
	w.wait(11 * time.Minute)
	foreign()
	wantApplied(t, w.settle("s"))
	puts(3, "ten minutes later")
	foreign()
	_, _ = w.reconcile("s")
	puts(3, "right after that")
	w.restart()
	_, _ = w.reconcile("s")
	puts(4, "by the next process, which does not know")
}

// Unexpected values from a gateway cause neither a crash nor a loop of writes.
//
// contract: S29, S23
func TestUnknownValues(t *testing.T) {
	// set a field of subscriptions, and not of error messages.
	set := func(field string, value any) emulator.Fault {
		return emulator.Rewrite(func(o map[string]any) {
			if _, ok := o["id"]; ok {
				o[field] = value
			}
		})
	}
	cases := map[string]emulator.Fault{
		"LowerCase": set("status", "active"), "NewStatus": set("status", "SUSPENDED"), "NoStatus": set("status", nil),
		"OtherPlan": set("subscriptionPlanId", "other"), "NumericPlan": set("subscriptionPlanId", 1e6),
		"ExtraField": set("extra", map[string]any{"a": 1}), "NoStamps": set("updatedAt", nil), "OddStamp": set("updatedAt", "yesterday"),
		"NoGatewayID": set("gatewayId", nil), "NumericGatewayID": set("gatewayId", 7),
	}
	// The status that is reported, and the field that is named as contested.
	shown := map[string]string{"LowerCase": "active", "NewStatus": "SUSPENDED"}
	names := map[string]string{"NewStatus": "status", "OtherPlan": "plan"}
	for name, f := range cases {
		for gname, g := range generations() {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s"))
				w.settle("s")
				w.Inject(emulator.Always(emulator.Match{Kind: emulator.Subscriptions}, f))
				for range 10 {
					_, _ = w.reconcile("s")
					w.wait(time.Second)
				}
				if n := w.count(http.MethodPut); n > 4 {
					t.Errorf("%d PUTs in ten passes", n)
				}
				cr := w.stored("s")
				if want, ok := shown[name]; ok && cr.Status.AtProvider.Status != want {
					t.Errorf("its status is shown as %q, want %q", cr.Status.AtProvider.Status, want)
				}
				if m := cr.Status.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(strings.ToLower(m), names[name]) {
					t.Errorf("it does not name %s: %s", names[name], m)
				}
				w.edit("s", status(v1alpha1.SubscriptionRevoked))
				for range 3 {
					_, _ = w.reconcile("s")
				}
				if got := w.only().Status; got != "REVOKED" {
					t.Errorf("it cannot be revoked: %s", got)
				}
				w.remove("s")
				w.awaitGone("s")
				if n := len(w.Subscriptions()); n != 0 {
					t.Errorf("%d left behind", n)
				}
			})
		}
	}
}

// A legacy gateway is sent a new plan once. The resource is then not Ready, and can still be
// revoked.
//
// contract: S28
func TestLegacyPlan(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
	w.declare(configv1alpha1.GatewayGenerationLegacy)
	plan := w.addPlan("Gold")
	w.add(subscription("s"))
	w.settle("s")
	w.edit("s", planID(plan.ID))
	for range 4 {
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
		w.restart()
	}
	if n := w.count(http.MethodPut); n != 1 {
		t.Errorf("%d PUTs, want 1", n)
	}
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	for range 3 {
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
	}
	if got := w.only().Status; got != "REVOKED" {
		t.Errorf("it is %s", got)
	}
	if n := w.count(http.MethodPut); n > 3 {
		t.Errorf("%d PUTs", n)
	}
	w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanID = nil })
	wantApplied(t, w.settle("s"))
}

// The advice keeps the customer's token, in whichever order the user follows it.
func TestLegacyPlanOfAnImport(t *testing.T) {
	steps := map[rune]func(*world){
		'D': func(w *world) { w.edit("s", allowDowntime) },
		'C': func(w *world) {
			w.edit("s", confirmed(w.reconcileThrice("s").Status.AtProvider.ID, secretToken))
		},
		'T': func(w *world) {
			w.edit("s", func(cr *v1alpha1.Subscription) {
				cr.Spec.ForProvider.SubscriptionTokenSecretRef = subscription("s").Spec.ForProvider.SubscriptionTokenSecretRef
			})
		},
	}
	for _, order := range []string{"TDC", "TCD", "DTC", "DCT", "CTD", "CDT"} {
		t.Run(order, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.Legacy}, Unrecorded: true}, tokenSecret("tok", secretToken))
			gold := w.addPlan("Gold").ID
			// Beside another customer, a 409 alone does not prove whose the token is.
			other := w.twin(otherToken, "applicationId", "other")
			w.add(subscription("s", generated, application("app"), externalName(w.twin(secretToken, "applicationId", "app"))))
			w.settle("s")
			w.edit("s", planID(gold))
			for i, step := range order {
				for range 4 {
					_, _ = w.reconcile("s")
				}
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
				if i == 0 && !regexp.MustCompile(`token-belongs-to.*subscriptionTokenSecretRef.*AllowDowntime.*rotate the token, which ends`).MatchString(cr.GetCondition(v1alpha1.TypeApplied).Message) {
					t.Errorf("want the safe way first, got %v", cr.GetCondition(v1alpha1.TypeApplied))
				}
				w.wantCalls(true, secretToken)
				steps[step](w)
			}
			wantApplied(t, w.finish())
			w.wantCalls(true, secretToken, otherToken)
			if w.DeleteSubscription(other); w.only().SubscriptionPlanID != gold {
				t.Errorf("the plan is not applied: %+v", w.only())
			}
		})
	}
}

// The provider's write is not taken for external if status could not be stored afterwards, as when
// a user edits the resource at that moment.
//
// contract: S22
func TestOwnWriteUnreported(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.add(subscription("s", application("app")))
	w.settle("s")
	w.edit("s", status("REVOKED"))
	w.h.RefuseWrites(func() bool { return w.count(http.MethodPut) > 0 })
	_, _ = w.reconcile("s")
	w.h.RefuseWrites(nil)

	w.settle("s")
	if n := w.count(http.MethodPut); n != 1 {
		t.Errorf("%d PUTs, want one", n)
	}
	if s := w.only(); s.Status != "REVOKED" {
		t.Errorf("the status is %s", s.Status)
	}
}

// The provider's own write does not hide an externally replaced token.
//
// contract: S22
func TestExternalWriteBesideOwnWrite(t *testing.T) {
	steal := func(w *world) { w.changeByHand("uid-s", map[string]any{"subscriptionToken": "stolen"}) }
	suspend := func(w *world, changes ...change) {
		w.edit("s", append(changes, status(v1alpha1.SubscriptionInactive))...)
		_, _ = w.reconcile("s")
	}
	cases := map[string]func(*world){
		"AfterAFullUpdate":     func(w *world) { suspend(w); steal(w) },
		"AfterTheStatusAlone":  func(w *world) { suspend(w, planRef("missing")); steal(w) },
		"BeforeTheStatusAlone": func(w *world) { steal(w); suspend(w, planRef("missing")) },
		"UnseenBeforeTheStatusAlone": func(w *world) {
			stamp := w.only().UpdatedAt
			steal(w)
			puts := w.count(http.MethodPut)
			unwritten := func() bool { return w.count(http.MethodPut) == puts }
			w.Inject(emulator.While(unwritten, emulator.Match{Method: http.MethodGet}, emulator.SetField("updatedAt", stamp)))
			suspend(w, planRef("missing"))
		},
		"AfterTheStatusAloneWithNoStampKnown": func(w *world) {
			written := func() bool { return w.count(http.MethodPut) > 0 }
			remove := w.Inject(emulator.While(written, emulator.Match{Method: http.MethodGet}, emulator.Status(http.StatusInternalServerError, "no")))
			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			_, _ = w.reconcile("s")
			remove()
			suspend(w, planRef("missing"))
			steal(w)
		},
		"SoonAfterAnother": func(w *world) { steal(w); w.settle("s"); suspend(w, planRef("missing")); steal(w) },
		"SeenWhenTheStampIsRead": func(w *world) {
			written := func() bool { return w.count(http.MethodPut) > 0 }
			remove := w.Inject(emulator.While(written, emulator.Match{Method: http.MethodGet}, emulator.SetField("status", "ACTIVE")))
			suspend(w)
			remove()
			steal(w)
		},
	}
	for name, happens := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			happens(w)
			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanIDRef = nil })
			wantApplied(t, w.settle("s"))
			if !w.HoldsToken("uid-s", secretToken) {
				t.Error("the token was not set back")
			}
		})
	}
}

// The reconcile that sends an edit reports all of it. If the next list had to, all edited resources
// would write status at once and delay the next edit.
func TestEditIsReportedOnce(t *testing.T) {
	cases := map[string]func(*world){
		"Status": func(w *world) { w.edit("s", status(v1alpha1.SubscriptionInactive)) },
		"Plan":   func(w *world) { w.addManagedPlan("gold", w.addPlan("Gold").ID); w.edit("s", planRef("gold")) },
		"Token":  func(w *world) { w.setToken("tok", "another-token") },
	}
	for name, edit := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			edit(w)
			sent, err := w.reconcile("s")
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(sent.Status, w.settle("s").Status); diff != "" {
				t.Errorf("-after the edit, +after the next look:\n%s", diff)
			}
		})
	}
}

// An unanswered update is repeated, and its updatedAt is not taken for an external write, which
// would use up the one correction in ten minutes.
//
// contract: S22
func TestUnansweredUpdateIsNoExternalWrite(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
	w.settle("s")
	for _, edit := range []change{status(v1alpha1.SubscriptionInactive), status(v1alpha1.SubscriptionActive)} {
		w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().After()))
		w.edit("s", edit)
		wantApplied(t, w.settle("s"))
	}
	if n := w.h.Events.Count("Rewritten") + w.h.Events.Count("Contested"); n != 0 {
		t.Errorf("somebody else is blamed %d times", n)
	}
	w.changeByHand("uid-s", map[string]any{"subscriptionToken": "stolen"})
	w.settle("s")
	if n := w.h.Events.Count("Rewritten"); n != 1 || !w.HoldsToken("uid-s", secretToken) {
		t.Errorf("want the token set back, and that told once; it is told %d times", n)
	}
}

// The full update after a status-only update reports no external write, even after a restart.
//
// contract: S22, S23
func TestStatusAloneIsNoExternalWrite(t *testing.T) {
	cases := map[string]struct{ lost, restarted bool }{"Answered": {}, "Lost": {lost: true}, "Restarted": {restarted: true}}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			if tc.lost {
				w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().After()))
			}
			w.edit("s", planRef("missing"), status(v1alpha1.SubscriptionInactive))
			_, _ = w.reconcile("s")
			if tc.restarted {
				w.restart()
			}
			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanIDRef = nil })
			wantApplied(t, w.settle("s"))
			if puts, blamed := w.count(http.MethodPut), w.h.Events.Count("Rewritten"); puts != 2 || blamed != 0 {
				t.Errorf("%d PUTs, want 2; somebody else is blamed %d times", puts, blamed)
			}
		})
	}
}

// contract: S22
func TestExternalWriteAfterFailedUpdate(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
	w.settle("s")
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().Before()))
	w.edit("s", status(v1alpha1.SubscriptionInactive))
	_, _ = w.reconcile("s")
	w.edit("s", status(v1alpha1.SubscriptionActive))
	w.settle("s")
	w.changeByHand("uid-s", map[string]any{"subscriptionToken": "stolen"})
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().Before()))
	w.settle("s")
	if n := w.h.Events.Count("Rewritten"); n != 1 {
		t.Errorf("it is told %d times, want once", n)
	}
}

// Repeating a revocation or suspension does not depend on lists.
//
// contract: S23, A4, A10
func TestRevocationWhileListsFail(t *testing.T) {
	cases := map[string]struct {
		fault emulator.Fault
		asked v1alpha1.SubscriptionStatusValue
	}{
		"Refused":    {fault: emulator.Status(http.StatusInternalServerError, "no"), asked: v1alpha1.SubscriptionRevoked},
		"Unanswered": {fault: emulator.Cut(), asked: v1alpha1.SubscriptionRevoked},
		"Suspension": {fault: emulator.Cut(), asked: v1alpha1.SubscriptionInactive},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().Before()))
			w.edit("s", status(tc.asked))
			if _, err := w.reconcile("s"); err == nil {
				t.Fatal("want the first try to fail")
			}
			w.Inject(emulator.While(func() bool { return true }, emulator.Match{Lists: true}, tc.fault))
			w.h.DriftInterval = time.Minute
			w.restart()
			// Another resource's unanswered lists make the gateway count as down.
			w.add(subscription("other", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanName = new("Gold") }))
			for range 2 {
				w.wait(2 * time.Minute)
				_, _ = w.reconcile("other")
			}
			if _, err := w.reconcile("s"); w.only().Status != string(tc.asked) {
				t.Errorf("it is not %s: %v", tc.asked, err)
			}
		})
	}
}

// contract: S23
func TestRevocationWhilePlansHang(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.h.DriftInterval = time.Minute
	w.restart()
	w.addPlan("Gold")
	w.add(subscription("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanName = new("Gold") }))
	w.settle("s")
	release := make(chan struct{})
	w.Inject(emulator.While(func() bool { return true }, emulator.Match{Lists: true}, emulator.Delay(release)))
	w.wait(time.Second)
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	_, err := w.reconcile("s")
	close(release)
	if got := w.only().Status; got != "REVOKED" || err == nil || !strings.Contains(err.Error(), "its plans within 2s") {
		t.Errorf("want it revoked before the list times out; it is %s: %v", got, err)
	}
	wantApplied(t, w.settle("s"))
}
