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
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/flapping"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// The old subscription stays until the router knows the new token and consumers have got it.
//
// contract: S37, S39
func TestReplaceWithNewToken(t *testing.T) {
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", k.spec, application("app"), zeroDowntime))
			oldID, old, gold := w.settle("s").Status.AtProvider.ID, w.published(), w.addPlan("gold")
			k.rotate(w, otherToken)
			w.edit("s", planID(gold.ID))

			w.reconcileThrice("s")
			w.wait(routerWait - time.Second)
			cr := w.reconcileThrice("s")
			if len(w.Subscriptions()) != 2 || w.published() != old || appliedReason(cr) != v1alpha1.ReasonReplacing || cr.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
				t.Errorf("want two subscriptions, the old token published, and a Ready resource that reports Replacing: %+v", cr.Status)
			}

			w.wait(time.Second)
			cr = w.reconcileThrice("s")
			if w.published() == old || cr.Status.AtProvider.Retiring == nil || cr.Status.AtProvider.Retiring.ID != oldID {
				t.Errorf("want the new token published, and the old subscription retiring: %+v", cr.Status)
			}
			w.wantWorking(true, old, w.published())

			w.wait(routerWait)
			w.reconcileThrice("s")
			s := w.wantFinished()
			if s.ID == oldID || s.SubscriptionPlanID != gold.ID || s.ApplicationID != "app" {
				t.Errorf("want a new subscription of app with the new plan: %+v", s)
			}
			if got := w.h.Events.Messages("Replaced"); len(got) != 1 || !strings.Contains(got[0], oldID) || !strings.Contains(got[0], s.ID) {
				t.Errorf("want one event with both IDs: %q", got)
			}
			wantTokenCondition(t, w.stored("s"), corev1.ConditionTrue)
			w.wantCount("apiplatform_token_rotations_total", 1)
			w.wantNoLeak(old, w.published())
		})
	}
}

// contract: S37
func TestReplaceLostToken(t *testing.T) {
	w := newWorld(t, emulator.Legacy, subscription("s", generated))
	w.settle("s")
	old := w.published()
	w.deleteSecret("conn")
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
	if !strings.Contains(err.Error(), `Secret "conn"`) || !strings.Contains(err.Error(), "rotate-token") {
		t.Errorf("the message names neither the Secret nor the way out: %v", err)
	}
	w.edit("s", zeroDowntime)
	w.finish()
	w.wantFinished()
	w.wantWorking(false, old)
}

// A refused token or plan leaves the old subscription working, and does not hold back a revocation. A resumption
// waits for a new token.
//
// contract: S37, S38
func TestReplacementRefused(t *testing.T) {
	for name, tc := range sorted(map[string]struct {
		arrange func(w *world)
		want    xpv2.ConditionReason
	}{
		"TokenTaken": {func(w *world) {
			w.byHand(byHandLike(otherToken, "stranger", ""))
			w.setToken("tok", otherToken)
		}, v1alpha1.ReasonConflict},
		"NewTokenAndMissingPlan": {func(w *world) {
			w.setToken("tok", otherToken)
			w.edit("s", planID("aaaaaaaa-0000-4000-8000-999999999999"))
		}, v1alpha1.ReasonPlanMissing},
		"InactivePlan": {func(w *world) {
			p := w.addPlan("gold")
			w.SetPlanStatus(p.ID, "INACTIVE")
			w.edit("s", planID(p.ID))
		}, v1alpha1.ReasonPlanMissing},
		"PlanAloneWithoutDowntime": {func(w *world) { w.edit("s", zeroDowntime, planID(w.addPlan("gold").ID)) }, v1alpha1.ReasonLegacyGateway},
		"Never": {func(w *world) {
			w.edit("s", replacing(v1alpha1.ReplaceNever))
			w.setToken("tok", otherToken)
		}, v1alpha1.ReasonLegacyGateway},
		"MayNotDelete": {func(w *world) {
			w.edit("s", policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate))
			w.setToken("tok", otherToken)
		}, v1alpha1.ReasonRefused},
		"TokenUnknown": {func(w *world) {
			w.byHand(byHandLike(otherToken, "stranger", ""))
			w.restore()
			w.edit("s", planID(w.addPlan("gold").ID))
		}, v1alpha1.ReasonLegacyGateway},
	}) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", application("app"), allowDowntime))
			id := w.settle("s").Status.AtProvider.ID
			tc.arrange(w)
			before := len(w.Subscriptions())
			for _, s := range []v1alpha1.SubscriptionStatusValue{v1alpha1.SubscriptionRevoked, v1alpha1.SubscriptionActive} {
				w.edit("s", status(s))
				_, _ = w.reconcile("s")
				w.wantWorking(s == v1alpha1.SubscriptionActive && string(w.secret("tok").Data[keyToken]) == secretToken, secretToken)
				w.reconcileThrice("s")
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, tc.want)
				if _, again := w.reconcile("s"); again.Error() != err.Error() {
					t.Errorf("the message changes from %q to %q", err, again)
				}
			}
			if !w.HoldsToken(id, secretToken) || len(w.Subscriptions()) != before || w.count(http.MethodDelete) != 0 {
				t.Errorf("the subscriptions have changed: %+v", w.Subscriptions())
			}
		})
	}
}

// contract: S38
func TestReplaceWithSameToken(t *testing.T) {
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", k.spec, allowDowntime))
			w.settle("s")
			token, gold := w.published(), w.addPlan("gold")
			w.restart()
			w.edit("s", planID(gold.ID))
			if _, err := w.reconcile("s"); err != nil || w.only().SubscriptionPlanID != gold.ID {
				t.Fatalf("one reconcile did not change the plan: %v", err)
			}
			w.reconcileThrice("s")
			if w.wantFinished(); w.published() != token {
				t.Error("the token has changed")
			}
			w.wantEvents("Recreated", 0)
		})
	}
}

// duringNext calls a function when the gateway gets the next request with a method.
func (w *world) duringNext(method string, do func()) {
	var once sync.Once
	w.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		if r.Method == method {
			once.Do(do)
		}
		return nil
	}))
}

// contract: S38
func TestPlanRestored(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
	bronze, gold := w.addPlan("bronze"), w.addPlan("gold")
	w.add(subscription("s", writesTo("conn"), allowDowntime, planID(bronze.ID)))
	w.settle("s")
	w.duringNext(http.MethodDelete, func() { w.SetPlanStatus(gold.ID, "INACTIVE") })
	w.edit("s", planID(gold.ID))
	_, _ = w.reconcile("s")
	if s := w.only(); s.SubscriptionPlanID != bronze.ID || !w.HoldsToken(s.ID, secretToken) {
		t.Errorf("the old plan is not restored: %+v", s)
	}
	w.wantEvents("PlanRestored", 1)

	w.SetPlanStatus(gold.ID, "ACTIVE")
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonPlanMissing)
	if w.count(http.MethodDelete) != 1 || keys(w.secret("conn"))[keySubscriptionID] != w.only().ID {
		t.Error("want a pause before the next delete, and the new ID published")
	}
	w.wait(flapping.Pause)
	w.reconcileThrice("s")
	if s := w.wantFinished(); s.SubscriptionPlanID != gold.ID {
		t.Errorf("the plan is not changed after the pause: %+v", s)
	}
}

// The old plan is restored, and the new ID published, if a restart comes between a delete and its
// late effect, and another restart before the connection Secret is written.
//
// contract: S38, S39
func TestPlanRestoredAfterLateDelete(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", writesTo("conn"), allowDowntime))
	w.settle("s")
	first, gold := w.only(), w.addPlan("gold")
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Cut()))
	w.edit("s", planID(gold.ID))
	_, _ = w.reconcile("s")

	w.SetPlanStatus(gold.ID, "INACTIVE")
	w.restart()
	_, _ = w.reconcile("s")
	w.DeleteSubscription(first.ID)
	_, _ = w.reconcile("s")
	restored := w.only()
	if restored.SubscriptionPlanID != "" || !w.HoldsToken(restored.ID, secretToken) {
		t.Errorf("the old plan is not restored: %+v", restored)
	}

	w.restart()
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonPlanMissing)
	if id := keys(w.secret("conn"))[keySubscriptionID]; id != restored.ID {
		t.Errorf("the connection Secret names subscription %q, want %q", id, restored.ID)
	}
}

// A gateway that keeps failing on the new plan does not keep the subscription away.
//
// contract: S38
func TestPlanRestoredAfterServerErrors(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", allowDowntime))
	w.settle("s")
	var failures atomic.Int32
	w.duringNext(http.MethodDelete, func() { failures.Store(2) })
	w.Inject(emulator.While(func() bool { return true }, emulator.Match{Method: http.MethodPost, Where: func(emulator.Request) bool { return failures.Add(-1) >= 0 }}, emulator.Status(http.StatusInternalServerError, "oops")))
	w.edit("s", planID(w.addPlan("gold").ID))
	if cr, _ := w.reconcile("s"); cr.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse {
		t.Error("Ready without a subscription")
	}
	_, _ = w.reconcile("s")
	if s := w.only(); s.SubscriptionPlanID != "" || !w.HoldsToken(s.ID, secretToken) {
		t.Errorf("the old plan is not restored: %+v", s)
	}
}

// An edit of a token Secret that the provider did not see is settled by a create.
//
// contract: S37
func TestReplaceUnknownToken(t *testing.T) {
	for name, tc := range sorted(map[string]struct {
		token    string
		stranger bool
		want     corev1.ConditionStatus
	}{
		"New":                 {otherToken, false, corev1.ConditionTrue},
		"Same":                {secretToken + "\n", false, corev1.ConditionTrue},
		"SameBesideAStranger": {secretToken + "\n", true, corev1.ConditionUnknown},
	}) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", zeroDowntime))
			w.settle("s")
			if tc.stranger {
				w.byHand(byHandLike(thirdToken, "stranger", ""))
			}
			posts := w.count(http.MethodPost)
			w.setToken("tok", tc.token)
			w.restart()
			w.finish()
			w.restart()
			cr := w.finish()
			wantApplied(t, cr)
			wantTokenCondition(t, cr, tc.want)
			if n := w.count(http.MethodPost) - posts; n != 1 || !w.HoldsToken(cr.Status.AtProvider.ID, strings.TrimSpace(tc.token)) {
				t.Errorf("want one create and the token in force, got %d creates", n)
			}
		})
	}
}

// A manifest that pins an imported ID can be applied again after any number of replacements.
//
// contract: S39
func TestPinnedExternalName(t *testing.T) {
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.Legacy}, Unrecorded: true})
	pinned := w.byHand(map[string]any{"apiId": "books", "applicationId": "app", "subscriptionToken": secretToken, "billingCustomerId": "c-1"})
	w.add(subscription("s", generated, application("app"), externalName(pinned), zeroDowntime))
	w.settle("s")
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "first"))
	w.finish()
	w.wantFinished()
	for i := range maxFormerIDs + 1 {
		// kubectl replace also drops the baseline.
		w.edit("s", externalName(pinned), withoutBaseline, annotated(v1alpha1.AnnotationRotateToken, strconv.Itoa(i)))
		cr := w.finish()
		if meta.GetExternalName(cr) != pinned || appliedReason(cr) != v1alpha1.ReasonApplied || !w.HoldsToken(cr.Status.AtProvider.ID, w.published()) {
			t.Fatalf("rotation %d: external-name is %s: %+v", i, meta.GetExternalName(cr), cr.Status)
		}
	}
	if s, ids := w.only(), w.stored("s").Status.FormerIDs; s.BillingCustomerID != "c-1" || len(ids) != maxFormerIDs {
		t.Errorf("want the billing ID kept and the former IDs limited: %+v, %v", s, ids)
	}
	w.remove("s")
	if w.awaitGone("s"); len(w.Subscriptions()) != 0 {
		t.Errorf("left: %+v", w.Subscriptions())
	}
}

// One apply edits the token Secret and then the plan.
//
// contract: S37
func TestPlanFollowsToken(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", writesTo("conn"), zeroDowntime))
	w.settle("s")
	gold := w.addPlan("gold")
	w.setToken("tok", otherToken)
	w.reconcileThrice("s")
	w.edit("s", planID(gold.ID))
	w.finish()
	if s := w.wantFinished(); s.SubscriptionPlanID != gold.ID || w.published() != otherToken {
		t.Errorf("want the new plan and the new token: %+v", s)
	}
}

// A restore makes a token unknown, which must not break a subscription whose plan takes no new ones.
//
// contract: S37
func TestRestoreOnInactivePlan(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken))
			plan := w.addPlan("bronze")
			w.add(subscription("s", planID(plan.ID), zeroDowntime, overlap(time.Hour)))
			w.settle("s")
			w.SetPlanStatus(plan.ID, "INACTIVE")
			w.restore()
			// After the first create and the refused one, a legacy gateway gets a token check in place of an update.
			want := map[emulator.Generation]int{emulator.InPlace: 2, emulator.Legacy: 3}[g]
			if wantApplied(t, w.finish()); w.count(http.MethodPost) != want {
				t.Errorf("%d creates, want %d", w.count(http.MethodPost), want)
			}
			w.wantWorking(true, secretToken)
		})
	}
}

// contract: S27
func TestRotationOfOwnTokenIgnored(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
	w.settle("s")
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "now"))
	w.reconcileThrice("s")
	w.wantEvents("RotationIgnored", 1)
	w.wantWorking(true, secretToken)
}

// One commit has a new token, a new SubscriptionPlan and a reference to that plan. The token arrives first.
//
// contract: S37
func TestUndeployedPlanFollowsToken(t *testing.T) {
	for name, changes := range map[string][]change{"FromNoPlan": nil, "FromAnotherPlan": {planName("Bronze")}} {
		t.Run(name, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.Legacy}, Unrecorded: true},
				tokenSecret("tok", secretToken), subscription("s", append(changes, zeroDowntime)...))
			w.addPlan("Bronze")
			w.settle("s")
			w.setToken("tok", otherToken)
			w.reconcileThrice("s")

			w.addManagedPlan("gold", "")
			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanName = nil }, planRef("gold"))
			w.wait(routerWait)
			w.h.ReconcileTimes(3, w.stored("s"))
			gold := w.addPlan("Gold")
			w.deployPlan("gold", gold.ID)
			w.h.ReconcileTimes(3, w.stored("s"))

			cr := w.finish()
			if wantApplied(t, cr); cr.Status.AtProvider.SubscriptionPlanID != gold.ID || !w.passes(otherToken) {
				t.Errorf("the plan is %q, and the new token passes: %t", cr.Status.AtProvider.SubscriptionPlanID, w.passes(otherToken))
			}
		})
	}
}
