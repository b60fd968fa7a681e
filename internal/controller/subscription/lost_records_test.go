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
	"context"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// withoutBaseline removes the baseline.
func withoutBaseline(cr *v1alpha1.Subscription) { delete(cr.Annotations, v1alpha1.AnnotationBaseline) }

// Removing the baseline gains nothing: a refused edit stays refused, and a revoked subscription
// stays revoked.
//
// contract: S17, S19, S25
func TestBaselineRemoved(t *testing.T) {
	withoutLateInit := []xpv2.ManagementAction{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete}
	imported := func(w *world) {
		id := w.byHand(byHandLike(secretToken, "app", "theirs"))
		w.changeByHand(id, map[string]any{"status": "REVOKED"})
		w.add(subscription("s", application("app"), externalName(id), policies(withoutLateInit...)))
		w.settle("s")
	}
	refusedEdit := func(edit change) func(w *world) {
		return func(w *world) {
			w.addAPI("films")
			w.add(subscription("s", application("app"), writesTo("conn")))
			w.settle("s")
			w.edit("s", edit)
			cr, err := w.reconcile("s")
			wantRefused(w.t, cr, err, v1alpha1.ReasonImmutableField)
			if at := cr.Status.AtProvider; at.APIID != "books" {
				w.t.Errorf("it reports API %q", at.APIID)
			}
		}
	}
	cases := map[string]struct {
		reason  string
		before  func(w *world)
		refused bool
		status  string
	}{
		"Import":         {reason: "An import leaves its status as it is.", before: imported, status: "REVOKED"},
		"RestoredImport": {reason: "Also one whose status was lost before.", before: func(w *world) { imported(w); w.loseStatus("s"); w.restart(); w.settle("s") }, status: "REVOKED"},
		"RecreatedImport": {
			reason: "Also one that vanished and was created again.",
			before: func(w *world) { imported(w); w.deleteByHand("theirs"); w.settle("s") }, status: "REVOKED",
		},
		"GoneImport": {
			reason: "Also one that is gone, and may be created again only later.",
			before: func(w *world) {
				imported(w)
				w.edit("s", policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate))
				w.deleteByHand("theirs")
				if _, err := w.reconcile("s"); err != nil {
					w.t.Fatal(err)
				}
				w.edit("s", policies(withoutLateInit...))
			},
			status: "REVOKED",
		},
		"RefusedAPI": {reason: "Another API stays refused.", before: refusedEdit(api("films")), refused: true, status: "ACTIVE"},
		"RefusedRef": {reason: "Another ID stays refused.", before: refusedEdit(externalRef("other")), refused: true, status: "ACTIVE"},
		"RefusedApp": {reason: "Another application stays refused.", before: refusedEdit(application("other")), refused: true, status: "ACTIVE"},
		"PresetName": {
			reason: "An ID that was requested by the external name needs not stand in the spec.",
			before: func(w *world) { w.add(subscription("s", application("app"), externalName("chosen"))); w.settle("s") }, status: "ACTIVE",
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
			tc.before(w)
			w.edit("s", withoutBaseline)
			if tc.refused {
				for range 3 {
					cr, err := w.reconcile("s")
					wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
				}
			} else {
				wantApplied(t, w.settle("s"))
			}
			if got := w.only().Status; got != tc.status {
				t.Errorf("%s It is %s", tc.reason, got)
			}
		})
	}
}

// A selector keeps its plan even if the record of its choice is lost.
//
// contract: S17, S25
func TestPlanChoiceRemoved(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	add := func(name string) string {
		id := w.addPlan(name).ID
		w.addManagedPlan(name, id)
		label(w, &v1alpha1.SubscriptionPlan{}, name, "tier", "gold")
		return id
	}
	chosen := add("n")
	w.add(subscription("s", planSelector))
	w.settle("s")
	add("a")
	w.edit("s", withoutBaseline)
	wantApplied(t, w.settle("s"))
	if got := w.only().SubscriptionPlanID; got != chosen {
		t.Error("another plan was chosen")
	}
}

// A new token is published even if the first try failed and the old token was published meanwhile.
//
// contract: S27
func TestPublishedAfterRefusal(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app"), writesTo("conn")))
	w.settle("s")
	w.edit("s", application("other"))
	w.setToken("tok", otherToken)
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
	w.edit("s", application("app"))
	failures := 1
	w.h.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
		if _, ok := o.(*corev1.Secret); ok && failures > 0 {
			failures--
			return kerrors.NewBadRequest("a webhook refuses") // A passing failure would be repeated at once.
		}
		return c.Patch(ctx, o, p, opts...)
	}})
	cr, err = w.reconcile("s")
	if err == nil {
		t.Error("no error says that the token was not handed out")
	}
	if got := cr.GetCondition(v1alpha1.TypeApplied); got.Reason == v1alpha1.ReasonImmutableField {
		t.Errorf("it still says what was set right: %s", got.Message)
	}
	wantApplied(t, w.settle("s"))
	if got := string(w.secret("conn").Data[keyToken]); got != otherToken || !w.LetThrough("books", otherToken) {
		t.Errorf("the connection Secret has %q", got)
	}
}

// An unreadable generated token blocks no revocation, and is not taken for lost.
//
// contract: S23, S27
func TestUnreadableGeneratedTokenRevoke(t *testing.T) {
	w := newWorld(t, emulator.InPlace, subscription("s", application("app"), generated))
	w.settle("s")
	token := w.secret("conn").Data[keyToken]
	w.editSecret("conn", func(s *corev1.Secret) { s.Labels = map[string]string{"a": "b"} })
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	unreadable := true
	w.h.Intercept(interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, k client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		if _, ok := o.(*corev1.Secret); ok && unreadable {
			return kerrors.NewForbidden(corev1.Resource("secrets"), k.Name, nil)
		}
		return c.Get(ctx, k, o, opts...)
	}})
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonTokenSecretMissing)
	if got := w.only().Status; got != "REVOKED" {
		t.Errorf("it is %s", got)
	}
	unreadable = false
	wantApplied(t, w.settle("s"))
	if got := w.secret("conn").Data[keyToken]; !slices.Equal(got, token) || w.h.Events.Count("TokenRotated") > 0 {
		t.Error("the token was replaced")
	}
}

// An older resource with a forged status does not get an observed subscription.
//
// contract: S12, A5
func TestObserverOutranksForgedStatus(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	id := w.byHand(byHandLike(secretToken, "app", "theirs"))
	w.add(subscription("s", application("app"), externalName(id), policies(xpv2.ManagementActionObserve)))
	var held *v1alpha1.Subscription
	for range 2 {
		held, _ = w.reconcile("s")
	}
	at := held.Status.AtProvider
	thief := subscription("thief", application("app"), status(v1alpha1.SubscriptionRevoked))
	thief.CreationTimestamp.Time = held.CreationTimestamp.Add(-time.Hour)
	record.WriteBaseline(thief, record.Baseline{ID: id, Endpoint: at.Endpoint, GatewayID: at.GatewayID, APIInternalID: at.APIInternalID, Fields: map[string]string{fieldAPIID: "books", fieldApplicationID: "app"}})
	w.add(thief)
	w.setStatus("thief", held.Status)
	cr, err := w.reconcile("thief")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)
	if got := w.only().Status; got != "ACTIVE" {
		t.Errorf("it is %s", got)
	}
}

// A gateway with two endpoints is recognised by its ID, so a baseline for the other endpoint gets
// nothing.
//
// contract: S12, A5
func TestTwoEndpointsOneOwner(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app")))
	held := w.settle("s")
	w.addConfig("other", aliasOf(w.URL()), "")
	at := held.Status.AtProvider
	thief := subscription("thief", application("app"), status(v1alpha1.SubscriptionRevoked), through("other"))
	thief.CreationTimestamp.Time = held.CreationTimestamp.Add(time.Hour)
	record.WriteBaseline(thief, record.Baseline{ID: at.ID, Endpoint: aliasOf(at.Endpoint), GatewayID: at.GatewayID, APIInternalID: at.APIInternalID, Fields: map[string]string{fieldAPIID: "books", fieldApplicationID: "app"}})
	w.add(thief)
	cr, err := w.reconcile("thief")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)
	wantApplied(t, w.settle("s"))
	if got := w.only().Status; got != "ACTIVE" {
		t.Errorf("it is %s", got)
	}
}

// The operator's annotations are removed from every owner, whatever its origin.
//
// contract: S20
func TestOperatorAnnotationsAreRemoved(t *testing.T) {
	for name, before := range map[string]func(w *world){
		"Created": func(*world) {},
		"Adopted": func(w *world) { w.byHand(byHandLike(secretToken, "app", "acme")) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
			before(w)
			w.add(subscription("s", application("app"), externalRef("acme"), annotated(operatorAnnotations()[0], "x"), annotated("example.org/other", "y")))
			a := w.settle("s").GetAnnotations()
			if _, ok := a[operatorAnnotations()[0]]; ok || a["example.org/other"] != "y" {
				t.Errorf("annotations: %v", a)
			}
		})
	}
}

// The token is sent even if the operator's annotation names this version of the Secret.
//
// contract: S20
func TestOperatorTokenVersionIsIgnored(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	id := w.byHand(byHandLike(otherToken, "app", "theirs"))
	w.add(subscription("s", application("app"), externalName(id),
		annotated("gateway.api-platform.wso2.com/last-applied-subscription-token-secret-rv", w.secret("tok").ResourceVersion)))
	wantApplied(t, w.settle("s"))
	if !w.HoldsToken(id, secretToken) {
		t.Error("the token of the spec is not applied")
	}
}

// If several subscriptions may be a recreate's result, the user names the right one in the
// external-name, as the message says.
//
// contract: S11
func TestNamedAfterRecreate(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", application("app")))
	w.declareReal(emulator.Legacy)
	id := w.settle("s").Status.AtProvider.ID
	w.wait(24 * time.Hour)
	w.deleteByHand(id)
	w.loseResponse("s", emulator.Cut().After())
	made := w.idOf("app")
	w.byHand(byHandLike("stranger's", "app", ""))
	w.wait(2 * time.Minute)
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonAmbiguousAttempt)
	w.edit("s", externalName(made))
	for range 4 {
		cr, err = w.reconcile("s")
		w.wait(time.Minute)
	}
	if cr.Status.AtProvider.ID != made || !cr.Status.Deployed {
		t.Errorf("%s is named and not held: %v", made, err)
	}
}

// One wrong 404 for the API does not end a pending create.
//
// contract: S11, S31, S33
func TestAPIMissingOnceWhileCreatePending(t *testing.T) {
	for name, rotated := range map[string]bool{"SameToken": false, "TokenEdited": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
			w.declareReal(emulator.Legacy)
			w.add(subscription("s", application("app"), adopt(v1alpha1.SubscriptionAdoptNever)))
			w.loseResponse("s", emulator.Cut().After())
			if rotated {
				w.setToken("tok", otherToken)
			}
			w.wait(2 * time.Minute)
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodGet, Kind: emulator.Subscriptions}, emulator.Status(http.StatusNotFound, "API not found")))
			for range 6 {
				_, _ = w.reconcile("s")
				w.wait(time.Minute)
			}
			cr := w.stored("s")
			if n := len(w.Subscriptions()); n != 1 || !cr.Status.Deployed {
				t.Errorf("%d are there: %v", n, cr.GetCondition(v1alpha1.TypeApplied))
			}
			w.wantCleanDelete("s")
		})
	}
}

// An import does not silently orphan a lost create's result.
//
// contract: S11, S33, S34
func TestImportWithoutCreateWhilePending(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken))
			w.declareReal(g)
			theirs := w.byHand(byHandLike("by-hand", "app", "theirs"))
			w.wait(24 * time.Hour)
			w.add(subscription("s", application("app")))
			w.loseResponse("s", emulator.Cut().After())
			w.wait(2 * time.Minute)
			w.edit("s", externalName(theirs), policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate))
			w.reconcileThrice("s")
			w.edit("s", policies(xpv2.ManagementActionAll))
			w.reconcileThrice("s")
			w.remove("s")
			w.awaitGone("s")
			for _, s := range w.Subscriptions() {
				if s.ID != theirs && w.h.Events.Count("LeftBehind") != 1 {
					t.Errorf("%s is left behind, which is said %d times", s.ID, w.h.Events.Count("LeftBehind"))
				}
			}
		})
	}
}

// A stranger's subscription from a day after a create that never arrived is not recovered after a
// pause or an outage.
//
// contract: S9, S10, S11, A11
func TestLaterSubscriptionIsNoResult(t *testing.T) {
	for gname, g := range generations() {
		for name, deleted := range map[string]bool{"Held": false, "Deleted": true} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", otherToken))
				w.declareReal(g)
				w.add(subscription("s", application("app"), externalRef("acme"), adopt(v1alpha1.SubscriptionAdoptNever)))
				w.loseResponse("s", emulator.Cut().Before())
				w.wait(24 * time.Hour) // It is paused, or the provider is down.
				id := w.byHand(byHandLike("strangers-token", "app", "acme"))
				w.wait(24 * time.Hour)
				w.restart()
				if deleted {
					w.remove("s")
					w.awaitGone("s")
				} else {
					w.reconcileThrice("s")
				}
				if _, there := w.Subscription(id); !there || !w.HoldsToken(id, "strangers-token") {
					t.Errorf("it is taken or deleted; there: %t", there)
				}
				if cr := w.stored("s"); cr != nil && cr.Status.AtProvider.ID == id {
					t.Errorf("it is held: %v", cr.GetCondition(v1alpha1.TypeApplied))
				}
			})
		}
	}
}

// A resource restored with an old pending create does not recover a stranger's much later
// subscription with that ID.
//
// contract: S9, S10, S11, A5, A11
func TestOldPendingCreateRestored(t *testing.T) {
	for name, restoredStatus := range map[string]bool{"WithoutStatus": false, "WithStatus": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", otherToken))
			w.declareReal(emulator.InPlace)
			w.add(subscription("s", application("app"), externalRef("acme"), adopt(v1alpha1.SubscriptionAdoptNever)))
			w.loseResponse("s", emulator.Cut().After())
			backup := w.stored("s")
			w.settle("s")
			w.wantCleanDelete("s")
			w.wait(24 * time.Hour)
			w.byHand(byHandLike("strangers-token", "app", "acme"))
			w.wait(24 * time.Hour)
			w.restart()
			backup.ResourceVersion, backup.UID, backup.Finalizers = "", "uid-restored", nil
			backup.CreationTimestamp.Time = w.h.Now()
			st := backup.Status
			backup.Status = v1alpha1.SubscriptionStatus{}
			w.add(backup)
			if restoredStatus {
				w.setStatus("s", st)
			}
			w.reconcileThrice("s")
			if !w.HoldsToken("acme", "strangers-token") || w.stored("s").Status.Deployed {
				t.Errorf("it is taken: %v", w.stored("s").GetCondition(v1alpha1.TypeApplied))
			}
			w.remove("s")
			w.awaitGone("s")
			if _, there := w.Subscription("acme"); !there {
				t.Error("the stranger's is deleted")
			}
		})
	}
}

// A lost create is recovered much later without status, by the time in the runtime's annotation.
// That is no adoption.
//
// contract: S10, S11
func TestRecoveryWithoutStatus(t *testing.T) {
	for gname, g := range generations() {
		for _, policy := range []v1alpha1.SubscriptionAdoptionPolicy{v1alpha1.SubscriptionAdoptIfUnique, v1alpha1.SubscriptionAdoptIfProven, v1alpha1.SubscriptionAdoptNever} {
			t.Run(gname+"/"+string(policy), func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app"), adopt(policy)))
				w.declareReal(g)
				w.wait(24 * time.Hour)
				w.loseResponse("s", emulator.Cut().After())
				w.loseStatus("s")
				w.wait(24 * time.Hour)
				w.restart()
				at := w.settle("s").Status.AtProvider
				if n := w.count(http.MethodPost); at.ID != w.only().ID || at.Origin != v1alpha1.OriginCreated || n != 1 {
					t.Errorf("it holds %q, %s, after %d POSTs", at.ID, at.Origin, n)
				}
			})
		}
	}
}

// A lost create's result is revoked even if the reference to its API no longer resolves.
//
// contract: S11, S23
func TestLostResultIsRevokedWithoutAPI(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.declareReal(emulator.InPlace)
	w.add(subscription("s", application("app")))
	w.loseResponse("s", emulator.Cut().After())
	w.edit("s", status(v1alpha1.SubscriptionRevoked), func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.APIID = nil
		cr.Spec.ForProvider.APIIDRef = &v1alpha1.Reference{Name: "nope"}
	})
	for range 5 {
		_, _ = w.reconcile("s")
		w.wait(time.Minute)
	}
	if got := w.only(); got.Status != "REVOKED" {
		t.Errorf("it is %s: %v", got.Status, w.stored("s").GetCondition(v1alpha1.TypeApplied))
	}
}

// A recreated subscription whose baseline could not be stored is recovered, whatever status says.
//
// contract: S4, S11
func TestRecreatedAndNotRecorded(t *testing.T) {
	for refused := range 6 {
		t.Run(fmt.Sprint(refused), func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", application("app")))
			w.declareReal(emulator.Legacy)
			w.deleteByHand(w.settle("s").Status.AtProvider.ID)
			w.wait(time.Minute)
			n := 0
			w.h.RefuseWrites(func() bool { n++; return n == refused+1 })
			_, _ = w.reconcile("s")
			w.h.RefuseWrites(nil)
			w.wait(time.Minute)
			wantApplied(t, w.settle("s"))
			w.only()
		})
	}
}

// A create whose outcome could not be stored does not stay pending, whatever status says.
//
// contract: S11, A10
func TestCreatedAndNotRecorded(t *testing.T) {
	for gname, g := range generations() {
		for refused := range 7 {
			t.Run(fmt.Sprint(gname, refused), func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
				w.declareReal(g)
				n := 0
				w.h.RefuseWrites(func() bool { n++; return n == refused+1 })
				_, _ = w.reconcile("s")
				w.h.RefuseWrites(nil)
				w.wait(time.Minute)
				cr := w.settle("s")
				wantApplied(t, cr)
				if a := attemptOf(t, cr); a != nil {
					t.Errorf("an attempt is open: %+v", a)
				}
				w.only()
			})
		}
	}
}

// A lost create's result is not reported as left behind if it is the imported subscription.
//
// contract: S11, S34, A8
func TestLostIsImportedWithoutCreate(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken))
			w.declareReal(g)
			w.add(subscription("s", application("app")))
			w.loseResponse("s", emulator.Cut().After())
			made := w.idOf("app")
			w.edit("s", externalName(made), policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate))
			w.reconcileThrice("s")
			if cr := w.stored("s"); baselineOf(t, cr) == nil || baselineOf(t, cr).ID != made {
				t.Errorf("it is not held: %v", cr.GetCondition(v1alpha1.TypeApplied))
			}
			if n := w.h.Events.Count("LeftBehind"); n != 0 {
				t.Errorf("it is told of as left behind %d times", n)
			}
		})
	}
}

// Status has a copy of the pending create, so removing the annotation leaves nothing behind and
// creates nothing twice.
//
// contract: S11, S33
func TestPendingCreateRemoved(t *testing.T) {
	for name, then := range map[string]func(t *testing.T, w *world){
		"Deleted": func(t *testing.T, w *world) {
			w.remove("s")
			w.awaitGone("s")
			if left := w.Subscriptions(); len(left) != 0 {
				t.Errorf("%d subscriptions are left behind", len(left))
			}
		},
		"Edited": func(_ *testing.T, w *world) {
			w.setToken("tok", otherToken)
			w.wait(time.Hour)
			w.reconcileThrice("s")
			w.only()
		},
	} {
		for gname, g := range generations() {
			t.Run(name+gname, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app"), tokenIn("tok")))
				w.loseResponse("s", emulator.Cut().After())
				w.edit("s", func(cr *v1alpha1.Subscription) { cr.Annotations = nil })
				then(t, w)
			})
		}
	}
}

// A provider killed right before a create cannot know that nothing was sent. It waits for the
// settling time, unless repeating the create is harmless.
//
// contract: S11
func TestKilledBeforeSending(t *testing.T) {
	cases := map[string]struct {
		generation emulator.Generation
		declared   bool
		// at is how many creates are sent while the first one could still take effect.
		at int
	}{
		"InPlace":    {generation: emulator.InPlace, declared: true, at: 1},
		"Undeclared": {generation: emulator.InPlace},
		"Legacy":     {generation: emulator.Legacy, declared: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.generation, tokenSecret("tok", secretToken), subscription("s"))
			if tc.declared {
				w.declareReal(tc.generation)
			}
			writes := 0
			w.h.RefuseWrites(func() bool { writes++; return writes > 1 })
			_, _ = w.reconcile("s")
			if n := w.count(http.MethodPost); n > 0 || attemptOf(t, w.stored("s")) == nil {
				t.Fatalf("it was not killed right before it sent a create: %d creates, %+v", n, w.stored("s"))
			}
			w.h.RefuseWrites(nil)
			w.restart()
			for _, d := range []time.Duration{0, 0, 56 * time.Second} {
				w.wait(d)
				_, err := w.reconcile("s")
				if n := w.count(http.MethodPost); n != tc.at {
					t.Errorf("want %d creates %s after the restart, got %d: %v", tc.at, d, n, err)
				}
			}
			w.wait(3 * time.Second)
			wantApplied(t, w.settle("s"))
			if n := w.count(http.MethodPost); n != 1 {
				t.Errorf("%d creates", n)
			}
		})
	}
}

// An edit comes too late for a lost create, even if only status records that create.
//
// contract: S11, S16
func TestEditAfterPendingCreateRemoved(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			w.loseResponse("s", emulator.Cut().After())
			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Annotations = nil }, application("other"))
			w.restart()
			w.reconcileThrice("s")
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
			if got := w.only(); got.ApplicationID != "app" || got.ID != cr.Status.AtProvider.ID {
				t.Errorf("it holds %q, and the gateway has %+v", cr.Status.AtProvider.ID, got)
			}
		})
	}
}

// A tool removes the annotations while a recreate is on its way. Their repair keeps that recreate pending, so that
// a deletion does not leave its result behind.
//
// contract: S11, S17, S33
func TestPendingRecreateRemoved(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			w.deleteByHand(w.settle("s").Status.AtProvider.ID)
			w.loseResponse("s", emulator.Cut())
			w.edit("s", func(cr *v1alpha1.Subscription) { cr.Annotations = nil })
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodGet}, emulator.Status(http.StatusServiceUnavailable, "busy")))
			if cr, err := w.reconcile("s"); err == nil || baselineOf(t, cr) == nil {
				t.Fatalf("want a repaired baseline and a failed read, got %v and %v", cr.Annotations, err)
			}

			w.remove("s")
			if cr, _ := w.reconcile("s"); cr == nil {
				t.Fatal("the Subscription is gone, although its recreate may still take effect")
			}
			w.byHand(byHandLike(secretToken, "app", "uid-s"))
			if w.awaitGone("s"); w.LetThrough("books", secretToken) {
				t.Error("the token still passes")
			}
		})
	}
}
