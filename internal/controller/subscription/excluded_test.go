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
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// allow sets or removes the label that both the product and the provider config select.
func (w *productWorld) allow(allowed bool) { w.h.AllowNamespace(clientKey("s").Namespace, allowed) }

// excludeFromConfigOnly leaves the product open to the namespace.
func (w *productWorld) excludeFromConfigOnly() {
	w.product(`allowedNamespaces: {}`)
	w.allow(false)
	w.h.Gateway.ResetJournal()
}

func (w *productWorld) wantRequests(m emulator.Match, want int) {
	w.t.Helper()
	if got := w.h.Gateway.Requests(m); len(got) != want {
		w.t.Errorf("want %d requests like %+v, got %+v", want, m, got)
	}
}

func wantExcluded(t *testing.T, cr *v1alpha1.Subscription, reason xpv2.ConditionReason, text string) {
	t.Helper()
	applied := cr.GetCondition(v1alpha1.TypeApplied)
	if applied.Reason != reason || !strings.Contains(applied.Message, text) || cr.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse ||
		!strings.Contains(cr.GetCondition(xpv2.TypeSynced).Message, "may not use it") {
		t.Errorf("want an unready resource with %s and %q, got %+v", reason, text, cr.Status.Conditions)
	}
}

// contract: C5, R10
func TestLabelOfProductAndConfigRemoved(t *testing.T) {
	for gname, g := range sorted(generations()) {
		t.Run(gname, func(t *testing.T) {
			w := newProductWorld(t, g, "gold")
			w.allow(false)
			w.h.Gateway.ResetJournal()
			wantExcluded(t, w.wantAfterReconcile(false), v1alpha1.ReasonWithdrawn, "no longer allows namespace")

			// The provider has forgotten the product.
			w.restart()
			wantExcluded(t, w.wantAfterReconcile(false), v1alpha1.ReasonWithdrawn, "no longer allows namespace")
			w.wantRequests(emulator.Match{Writes: true}, 1)
			w.wantRequests(emulator.Match{Lists: true}, 0)
			w.changeByHand(w.only().ID, map[string]any{"status": "ACTIVE"})
			w.wantAfterReconcile(false)

			// The product alone cannot reopen it.
			w.excludeFromConfigOnly()
			wantExcluded(t, w.wantAfterReconcile(false), v1alpha1.ReasonGatewayUnavailable, "may not use it")
			w.wantRequests(emulator.Match{}, 0)

			w.product()
			w.allow(true)
			wantApplied(t, w.wantAfterReconcile(true))
		})
	}
}

// contract: C5
func TestExcludedNamespaceOnlyCloses(t *testing.T) {
	for name, tc := range map[string]struct {
		then func(*productWorld)
		// reason is empty if the token goes on working.
		reason xpv2.ConditionReason
	}{
		"Untouched": {func(*productWorld) {}, ""},
		"Edited": {func(w *productWorld) {
			w.edit("s", w.onPlan("bronze"), annotated(v1alpha1.AnnotationRotateToken, "once"))
		}, ""},
		"MayNotUpdate": {func(w *productWorld) {
			w.edit("s", status(v1alpha1.SubscriptionRevoked), policies(xpv2.ManagementActionObserve))
		}, ""},
		"Denied":  {func(w *productWorld) { w.product(`allowedNamespaces: {}`, deniesGold) }, v1alpha1.ReasonWithdrawn},
		"Revoked": {func(w *productWorld) { w.edit("s", status(v1alpha1.SubscriptionRevoked), w.onPlan("bronze")) }, v1alpha1.ReasonSuspended},
		"Expired": {func(w *productWorld) { w.edit("s", expiresAt(w.h.Now())) }, v1alpha1.ReasonExpired},
		"Deleted": {func(w *productWorld) { w.remove("s") }, v1alpha1.ReasonSuspended},
	} {
		t.Run(name, func(t *testing.T) {
			w := newProductWorld(t, emulator.InPlace, "gold")
			w.excludeFromConfigOnly()
			tc.then(w)
			cr := w.wantAfterReconcile(tc.reason == "")
			if tc.reason == "" {
				w.wantRequests(emulator.Match{}, 0)
				return
			}
			wantExcluded(t, cr, tc.reason, "access has ended")
			if got := w.only(); got.SubscriptionPlanID != w.plans["gold"] || got.Status != cr.Status.AtProvider.Status {
				t.Errorf("the gateway has %+v, and status has %+v", got, cr.Status.AtProvider)
			}
		})
	}
}

// contract: C5, R10
func TestExcludedDuringOverlap(t *testing.T) {
	for gname, g := range sorted(generations()) {
		t.Run(gname, func(t *testing.T) {
			w := newProductWorld(t, g, "gold", zeroDowntime, overlap(time.Hour))
			w.wait(time.Second)
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "once"))
			w.propagate()
			w.wantWorking(true, w.token, w.published())
			w.allow(false)
			wantExcluded(t, w.wantAfterReconcile(false), v1alpha1.ReasonWithdrawn, "access has ended")
			w.wantWorking(false, w.published())

			w.allow(true)
			w.propagate()
			w.wantWorking(true, w.token, w.published())
		})
	}
}

// contract: C5, R10
func TestExcludedDuringOutage(t *testing.T) {
	w := newProductWorld(t, emulator.InPlace, "gold")
	w.allow(false)
	w.h.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusInternalServerError, "no")))
	cr, err := w.reconcile("s")
	wantExcluded(t, cr, v1alpha1.ReasonGatewayUnavailable, "may still work")
	if scheduling.IsBlocked(err) {
		t.Errorf("the suspension waits for a change: %v", err)
	}
	w.wait(time.Minute)
	w.wantAfterReconcile(false)
}

// Only status proves which subscription a resource owns, and only for the gateway that it names.
//
// contract: C5
func TestExcludedWithoutProof(t *testing.T) {
	for name, tc := range map[string]struct {
		lose  func(*productWorld)
		reads int
	}{
		"NoStatus": {func(w *productWorld) {
			w.h.EditStatus(w.stored("s"), func(cr *v1alpha1.Subscription) { cr.Status = v1alpha1.SubscriptionStatus{} })
		}, 0},
		"OtherEndpoint": {func(w *productWorld) { w.h.Use(w.h.NewAlias()) }, 0},
		"IDReused": {func(w *productWorld) {
			was := w.only()
			w.deleteByHand(was.ID)
			w.wait(time.Second)
			w.h.Gateway.AddSubscription(emulator.Subscription{ID: was.ID, APIHandle: "books", ApplicationID: "app"}, w.token)
		}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := newProductWorld(t, emulator.InPlace, "gold")
			tc.lose(w)
			w.allow(false)
			w.h.Gateway.ResetJournal()
			wantExcluded(t, w.wantAfterReconcile(true), v1alpha1.ReasonGatewayUnavailable, "may still work")
			w.wantRequests(emulator.Match{}, tc.reads)
		})
	}
}

// contract: C5, S54
func TestExcludedNamespaceRepeatsAnUnansweredWithdrawal(t *testing.T) {
	w := newProductWorld(t, emulator.Legacy, "gold")
	w.allow(false)
	w.loseNext(http.MethodPut)
	w.wantAfterReconcile(false)
}
