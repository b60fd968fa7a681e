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
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

// setStatus writes the status of a Subscription, as only the provider should be able to.
func (w *world) setStatus(name string, s v1alpha1.SubscriptionStatus) {
	w.t.Helper()
	w.h.EditStatus(subscription(name), func(cr *v1alpha1.Subscription) { cr.Status = s })
}

// loseStatus clears the status of a Subscription, as a restore does.
func (w *world) loseStatus(name string) {
	w.t.Helper()
	w.setStatus(name, v1alpha1.SubscriptionStatus{})
}

// An older resource with a forged status has all of the owner's evidence, but is not the last known
// owner.
//
// contract: S12, A5
func TestForgedStatus(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			held := w.settle("s")
			thief := subscription("thief", application("app"), status(v1alpha1.SubscriptionRevoked))
			thief.Annotations = held.Annotations
			thief.CreationTimestamp.Time = held.CreationTimestamp.Add(-time.Hour)
			w.add(thief)
			for range 3 {
				w.setStatus("thief", held.Status)
				cr, err := w.reconcile("thief")
				wantRefused(t, cr, err, v1alpha1.ReasonConflict)
				if at := cr.Status.AtProvider; at.ID != "" || cr.Status.Deployed {
					t.Errorf("it still reports what it does not hold: %+v", at)
				}
				wantApplied(t, w.settle("s"))
			}
			w.setStatus("thief", held.Status)
			w.remove("thief")
			w.awaitGone("thief")
			wantApplied(t, w.settle("s"))
			if got := w.only(); got.Status != "ACTIVE" || got.ID != held.Status.AtProvider.ID || w.count(http.MethodPut) != 0 {
				t.Errorf("the thief changed something: %+v", got)
			}
		})
	}
}

// After a restart there is no last known owner, so a forged status wins. The subscription is
// neither doubled nor lost.
//
// contract: S12, A11
func TestForgedStatusAfterRestart(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			held := w.settle("s")
			thief := subscription("thief", application("app"))
			thief.Annotations = held.Annotations
			thief.CreationTimestamp.Time = held.CreationTimestamp.Add(-time.Hour)
			w.add(thief)
			w.setStatus("thief", held.Status)
			w.restart()

			for range 2 {
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonConflict)
				wantApplied(t, w.settle("thief"))
			}
			w.remove("s")
			w.awaitGone("s")
			wantApplied(t, w.settle("thief"))
			if got := w.only(); got.ID != held.Status.AtProvider.ID || got.Status != "ACTIVE" || !w.HoldsToken(got.ID, secretToken) {
				t.Errorf("it is not what it was: %+v", got)
			}
			if posts, deletes := w.count(http.MethodPost), w.count(http.MethodDelete); posts != 1 || deletes != 0 {
				t.Errorf("%d POSTs and %d DELETEs", posts, deletes)
			}
		})
	}
}

// A restored or paused owner keeps an externally deleted ID, if it is older.
//
// contract: S12, S30
func TestRestoredOwnerKeepsAbsentID(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app"), externalRef("acme")))
	held := w.settle("s")
	w.deleteByHand("acme")
	w.loseStatus("s")
	w.restart()

	late := subscription("late", application("app"), externalRef("acme"))
	late.CreationTimestamp.Time = held.CreationTimestamp.Add(time.Hour)
	w.add(late)
	cr, err := w.reconcile("late")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)

	typed := subscription("typed", application("app"))
	typed.CreationTimestamp.Time = held.CreationTimestamp.Add(2 * time.Hour)
	record.WriteBaseline(typed, record.Baseline{ID: "acme", Endpoint: w.Endpoint(), Fields: map[string]string{fieldAPIID: "books", fieldApplicationID: "app"}})
	w.add(typed)
	cr, err = w.reconcile("typed")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)

	wantApplied(t, w.settle("s"))
	if got := w.only(); got.ID != "acme" {
		t.Errorf("it holds %q", got.ID)
	}
}

// Removed annotations are restored, and the subscription is still deleted with its resource.
//
// contract: S1, S17, S32
func TestAnnotationsRemoved(t *testing.T) {
	stripped := map[string]change{
		"All":          func(cr *v1alpha1.Subscription) { cr.Annotations = nil },
		"Baseline":     func(cr *v1alpha1.Subscription) { delete(cr.Annotations, v1alpha1.AnnotationBaseline) },
		"Garbled":      annotated(v1alpha1.AnnotationBaseline, "{"),
		"GarbledID":    annotated(v1alpha1.AnnotationBaseline, `{"v":1,"id":"../films"}`),
		"ExternalName": func(cr *v1alpha1.Subscription) { delete(cr.Annotations, meta.AnnotationKeyExternalName) },
	}
	for gname, g := range generations() {
		for name, strip := range stripped {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
				id := w.settle("s").Status.AtProvider.ID
				w.ResetJournal()
				w.edit("s", strip)
				cr := w.settle("s")
				wantApplied(t, cr)
				if b := baselineOf(t, cr); b == nil || b.ID != id || meta.GetExternalName(cr) != id {
					t.Errorf("not put back: %v", cr.Annotations)
				}
				if n := w.Writes(); n != 0 {
					t.Errorf("%d writes at the gateway", n)
				}
				w.edit("s", strip)
				w.remove("s")
				w.awaitGone("s")
				if n := len(w.Subscriptions()); n != 0 {
					t.Error("the subscription was left behind")
				}
			})
		}
	}
}

// A restore brings back annotations that are older than the applied token. The create's token is
// not taken for applied.
//
// contract: S26
func TestRestoredTokenVersionIsIgnored(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("second", otherToken), subscription("s", application("app")))
	before := w.settle("s").DeepCopy()
	w.edit("s", tokenIn("second"))
	wantApplied(t, w.settle("s"))
	if !w.LetThrough("books", otherToken) || w.LetThrough("books", secretToken) {
		t.Fatal("the token was not changed")
	}
	w.edit("s", tokenIn("tok"), func(cr *v1alpha1.Subscription) { cr.Annotations = before.Annotations })
	w.loseStatus("s")
	w.restart()
	cr := w.settle("s")
	wantApplied(t, cr)
	wantTokenCondition(t, cr, corev1.ConditionTrue)
	if !w.LetThrough("books", secretToken) || w.LetThrough("books", otherToken) {
		t.Error("the token of the spec is not applied")
	}
}

// An externally set token is corrected even if status, which would have revealed it, was lost.
//
// contract: S22, S26
func TestExternalTokenWhileStatusIsLost(t *testing.T) {
	for name, restarted := range map[string]bool{"Running": false, "Restarted": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app")))
			held := w.settle("s").Status.AtProvider.ID
			w.SetSubscriptionToken(held, otherToken)
			w.loseStatus("s")
			if restarted {
				w.restart()
			}
			wantApplied(t, w.settle("s"))
			if !w.LetThrough("books", secretToken) || w.LetThrough("books", otherToken) {
				t.Error("the token of the spec is not applied")
			}
		})
	}
}

// A resource is not Ready while the gateway is known to differ, whatever blocks the update.
//
// contract: A1
func TestNotReadyWhileItDiffers(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app")))
	w.settle("s")
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusServiceUnavailable, "busy")))
	w.edit("s", status(v1alpha1.SubscriptionInactive))
	cr, err := w.reconcile("s")
	if err == nil {
		t.Fatal("no error")
	}
	if r := cr.GetCondition(xpv2.TypeReady); r.Status != corev1.ConditionFalse || !strings.Contains(r.Message, fieldStatus) {
		t.Errorf("Ready is %s: %s", r.Status, r.Message)
	}
	w.wait(time.Minute)
	wantApplied(t, w.settle("s"))
}

// A token that cannot be published blocks the rotation, but not a revocation.
//
// contract: S23
func TestUnpublishableTokenRevoke(t *testing.T) {
	w := newWorld(t, emulator.InPlace, subscription("s", application("app"), generated))
	w.settle("s")
	w.deleteSecret("conn")
	w.h.RefuseSecretWrites(func() bool { return true })
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	if _, err := w.reconcile("s"); err == nil {
		t.Error("no error says that the token cannot be handed out")
	}
	if got := w.only().Status; got != "REVOKED" {
		t.Errorf("it is %s", got)
	}
	w.h.RefuseSecretWrites(nil)
	wantApplied(t, w.settle("s"))
}

// A token is applied only if it can be published, which an immutable Secret, a role or a webhook
// may prevent. If that shows only later, the resource is not Ready.
//
// contract: S27, A1
func TestUnwritableConnectionSecret(t *testing.T) {
	w := newWorld(t, emulator.InPlace, subscription("s", application("app"), generated))
	wantApplied(t, w.settle("s"))
	token := string(w.secret("conn").Data[keyToken])
	unwritable, rehearsed := true, true
	w.h.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
		dry := len((&client.PatchOptions{}).ApplyOptions(opts).DryRun) > 0
		if _, ok := o.(*corev1.Secret); ok && unwritable && (rehearsed || !dry) {
			return kerrors.NewForbidden(corev1.Resource("secrets"), o.GetName(), nil)
		}
		return c.Patch(ctx, o, p, opts...)
	}})
	w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1"))
	for range 3 {
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonRefused)
	}
	if w.count(http.MethodPut) != 0 || !w.LetThrough("books", token) {
		t.Errorf("%d PUTs, and the token that was handed out is applied: %t", w.count(http.MethodPut), w.LetThrough("books", token))
	}

	rehearsed = false
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonRefused)
	wantTokenCondition(t, cr, corev1.ConditionUnknown)

	unwritable = false
	wantApplied(t, w.settle("s"))
	if is := string(w.secret("conn").Data[keyToken]); is == token || !w.LetThrough("books", is) {
		t.Error("the token was not rotated in the end")
	}
}

// The connection Secret is kept up to date while a part of the spec is refused.
//
// contract: S27
func TestPublishedWhileRefused(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app"), writesTo("conn")))
	w.settle("s")
	w.edit("s", application("other"))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
	w.deleteSecret("conn")
	cr, err = w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
	if got := string(w.secret("conn").Data[keyToken]); got != secretToken {
		t.Errorf("the connection Secret has %q", got)
	}
}

// A revoked subscription stays revoked when it is recreated, even much later.
//
// contract: S19, S34
func TestGoneWithoutCreateStaysRevoked(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	id := w.byHand(byHandLike(secretToken, "app", "theirs"))
	w.changeByHand(id, map[string]any{"status": "REVOKED"})
	w.add(subscription("s", application("app"), externalName(id), policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate)))
	w.settle("s")
	w.deleteByHand(id)
	for range 2 {
		if _, err := w.reconcile("s"); err != nil {
			t.Fatal(err)
		}
	}
	w.edit("s", policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete))
	w.settle("s")
	if got := w.only().Status; got != "REVOKED" {
		t.Errorf("it came back %s", got)
	}
}

// A mismatching import backs off, and is retried once it matches.
//
// contract: S18, A3
func TestImportMatchesLater(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.addAPI("films")
	film := map[string]any{"apiId": "films", "subscriptionToken": secretToken, "applicationId": "app", "externalRefId": "theirs"}
	w.byHand(film)
	w.add(subscription("s", application("app"), externalName("theirs")))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
	w.deleteByHand("theirs")
	w.byHand(byHandLike(secretToken, "app", "theirs"))
	wantApplied(t, w.settle("s"))
}

// The create succeeds once the conflicting subscription is gone.
//
// contract: S9, A3
func TestConflictIsRetriedOnceGone(t *testing.T) {
	reasons := map[v1alpha1.SubscriptionAdoptionPolicy]xpv2.ConditionReason{
		v1alpha1.SubscriptionAdoptIfUnique: v1alpha1.ReasonConflict,
		v1alpha1.SubscriptionAdoptNever:    v1alpha1.ReasonAdoptionRefused,
	}
	for name, g := range generations() {
		for policy, reason := range reasons {
			t.Run(name+"/"+string(policy), func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken))
				w.declareReal(g)
				stranger := w.byHand(byHandLike(secretToken, "stranger", "acme"))
				w.add(subscription("s", application("app"), externalRef("acme"), adopt(policy)))
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, reason)
				w.deleteByHand(stranger)
				wantApplied(t, w.settle("s"))
			})
		}
	}
}

// The gateway's misleading message for a taken token is replaced.
//
// contract: S23
func TestTakenTokenMessage(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app")))
	w.settle("s")
	w.byHand(byHandLike("taken", "stranger", "theirs"))
	w.setToken("tok", "taken")
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)
	got := cr.GetCondition(v1alpha1.TypeApplied).Message
	if !strings.Contains(got, "token") || strings.Contains(strings.ToLower(got), "already subscribed") || strings.Contains(got, "stranger") || strings.Contains(got, "theirs") {
		t.Errorf("it says: %s", got)
	}
}

// forgedBaseline sets a baseline, as a rival would on its own resource.
func forgedBaseline(b record.Baseline) change {
	return func(cr *v1alpha1.Subscription) {
		b.Fields = map[string]string{fieldAPIID: "books", fieldApplicationID: "app"}
		record.WriteBaseline(cr, b)
		meta.SetExternalName(cr, b.ID)
		// So that it is reconciled even if it is deleted at once.
		cr.Finalizers = []string{managed.FinalizerName}
		cr.CreationTimestamp.Time = time.Unix(1000, 0)
		status(v1alpha1.SubscriptionRevoked)(cr)
	}
}

// A baseline for another endpoint allows neither an update nor a deletion of a subscription that is
// owned here, whichever resource is older.
//
// contract: S12, S17, S32, A5, A11
func TestBaselineOfAnotherEndpoint(t *testing.T) {
	for gname, g := range generations() {
		for name, deleted := range map[string]bool{"Changed": false, "Deleted": true} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app")))
				held := w.settle("s").Status.AtProvider
				w.add(subscription("thief", application("app"), tokenIn("other"), forgedBaseline(record.Baseline{ID: held.ID, Endpoint: "http://elsewhere"})))
				// The status comes from the rival's own gateway.
				w.setStatus("thief", v1alpha1.SubscriptionStatus{Deployed: true, AtProvider: v1alpha1.SubscriptionObservation{ID: held.ID, Endpoint: "http://elsewhere", APIID: "books", ApplicationID: "app"}})
				// The rival's own subscription may still exist, so the rival keeps its records until this gateway is accepted.
				cr, err := w.reconcile("thief")
				wantRefused(t, cr, err, v1alpha1.ReasonGatewayChanged)
				w.config(accepted)
				if deleted {
					w.remove("thief")
					w.awaitGone("thief")
				} else {
					for range 2 {
						cr, err := w.reconcile("thief")
						wantRefused(t, cr, err, v1alpha1.ReasonConflict)
					}
				}
				wantApplied(t, w.settle("s"))
				if got := w.only(); got.ID != held.ID || got.Status != "ACTIVE" || w.count(http.MethodPut)+w.count(http.MethodDelete) != 0 || !w.LetThrough("books", secretToken) {
					t.Errorf("it was written: %+v", got)
				}
			})
		}
	}
}

// A baseline with the wrong API or application updates and deletes nothing, even if the
// subscription is unowned.
//
// contract: S17
func TestMismatchingBaseline(t *testing.T) {
	cases := map[string]struct {
		api, application string
		fits             bool
	}{
		"Fits":        {api: "books", application: "app", fits: true},
		"API":         {api: "films", application: "app"},
		"Application": {api: "books", application: "stranger"},
	}
	for name, tc := range cases {
		for dname, deleted := range map[string]bool{"Changed": false, "Deleted": true} {
			t.Run(name+"/"+dname, func(t *testing.T) {
				w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
				w.addAPI("films")
				books, _ := w.API("books")
				id := w.byHand(map[string]any{"apiId": tc.api, "applicationId": tc.application, "subscriptionToken": "x"})
				w.add(subscription("s", application("app"), forgedBaseline(record.Baseline{ID: id, Endpoint: w.Endpoint(), GatewayID: w.GatewayID(), APIInternalID: books.InternalID})))
				if deleted {
					w.remove("s")
					w.awaitGone("s")
				} else {
					w.reconcileThrice("s")
				}
				if n := w.Writes(); (n > 0) != tc.fits {
					t.Errorf("%d writes; it fits: %t", n, tc.fits)
				}
			})
		}
	}
}

// forgedCreate sets the record of a create that matches another resource's.
func forgedCreate(w *world, id string) change {
	return func(cr *v1alpha1.Subscription) {
		record.WriteAttempt(cr, record.Attempt{RequestedID: id, AbsentBefore: true, Endpoint: w.Endpoint(), APIID: "books", ApplicationID: "app", Known: []string{}, Outcome: record.Pending})
		meta.SetExternalCreatePending(cr, w.h.Now())
	}
}

// The result of a create in flight, or lost with the process, goes to the resource that sent it.
//
// contract: S11, S12, A5
func TestForgedRecordRecoversNothing(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
			w.declareReal(g)
			victim := subscription("s", application("app"), externalRef("acme"))
			victim.CreationTimestamp.Time = w.h.Now().Add(-time.Minute)
			w.add(victim)
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
			if _, err := w.reconcile("s"); err == nil {
				t.Fatal("no error")
			}
			w.add(subscription("thief", application("app"), tokenIn("other"), adopt(v1alpha1.SubscriptionAdoptNever), status(v1alpha1.SubscriptionRevoked), forgedCreate(w, "acme")))
			for range 2 {
				if cr, err := w.reconcile("thief"); err == nil || baselineOf(t, cr) != nil {
					t.Fatalf("it took what is another's: %v", err)
				}
				w.restart()
			}
			wantApplied(t, w.settle("s"))
			if got := w.ownedBy("s"); got.Status != "ACTIVE" {
				t.Errorf("it is %s", got.Status)
			}
		})
	}
}

// ownedBy is the subscription that a Subscription owns.
func (w *world) ownedBy(name string) emulator.Subscription {
	w.t.Helper()
	s, ok := w.Subscription(baselineOf(w.t, w.stored(name)).ID)
	if !ok {
		w.t.Fatalf("%s holds nothing that is there", name)
	}
	return s
}

// A lost create is recovered even if a younger resource records the result, or a create dated in
// the future.
//
// contract: S10, S11, S33, A5
func TestLostCreateIsNotHidden(t *testing.T) {
	hides := map[string]func(w *world) change{
		"Record": func(w *world) change {
			return func(cr *v1alpha1.Subscription) {
				for _, s := range w.Subscriptions() {
					record.WriteBaseline(cr, record.Baseline{ID: s.ID, Endpoint: w.Endpoint()})
				}
			}
		},
		"Attempt": func(w *world) change {
			return func(cr *v1alpha1.Subscription) {
				forgedCreate(w, "zzz")(cr)
				meta.SetExternalCreatePending(cr, time.Date(2999, time.January, 1, 0, 0, 0, 0, time.UTC))
			}
		},
	}
	for gname, g := range generations() {
		for name, hide := range hides {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app"), externalRef("acme"), adopt(v1alpha1.SubscriptionAdoptNever)))
				w.declareReal(g)
				w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
				if _, err := w.reconcile("s"); err == nil {
					t.Fatal("no error")
				}
				w.wait(time.Second)
				w.add(subscription("z", application("app"), hide(w), annotated(meta.AnnotationKeyReconciliationPaused, "true")))
				w.restart()
				wantApplied(t, w.settle("s"))
				w.remove("s")
				w.awaitGone("s")
				if n := len(w.Subscriptions()); n != 0 {
					t.Errorf("%d subscriptions are left behind", n)
				}
			})
		}
	}
}

// Overwriting the baseline does not keep the subscription from being deleted with its resource.
//
// contract: S17, S32
func TestOverwrittenBaseline(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app"), adopt(v1alpha1.SubscriptionAdoptNever)))
			id := w.settle("s").Status.AtProvider.ID
			overwrite := func(cr *v1alpha1.Subscription) {
				b := *baselineOf(t, cr)
				b.ID = "nope"
				record.WriteBaseline(cr, b)
			}
			w.edit("s", overwrite, status(v1alpha1.SubscriptionInactive))
			wantApplied(t, w.settle("s"))
			if got := w.only(); got.ID != id || got.Status != "INACTIVE" {
				t.Errorf("it is %+v", got)
			}
			w.edit("s", overwrite, externalName("nope"))
			w.remove("s")
			w.awaitGone("s")
			if n := len(w.Subscriptions()); n != 0 {
				t.Error("the subscription is left behind")
			}
		})
	}
}

// A date in the future causes neither a wait nor a loop of requests.
//
// contract: A3, S11
func TestFutureDate(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
	w.declareReal(emulator.Legacy)
	w.add(subscription("s", application("app"), func(cr *v1alpha1.Subscription) {
		forgedCreate(w, "zzz")(cr)
		meta.SetExternalCreatePending(cr, time.Date(9999, time.December, 31, 23, 59, 59, 0, time.UTC))
	}))
	wantApplied(t, w.settle("s"))
}

// An ID that no URL can carry blocks no deletion if it is in the baseline, and no revocation if it
// is in status.
//
// contract: S23, S32
func TestUnusableID(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			held := w.settle("s")
			bad := held.Status
			bad.AtProvider.ID = ".."
			w.setStatus("s", bad)
			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			w.settle("s")
			if got := w.only(); got.Status != "REVOKED" {
				t.Errorf("it is %s", got.Status)
			}

			w.loseStatus("s")
			w.edit("s", func(cr *v1alpha1.Subscription) {
				b := *baselineOf(t, cr)
				b.ID = ".."
				record.WriteBaseline(cr, b)
				meta.SetExternalName(cr, "..")
			})
			w.remove("s")
			w.awaitGone("s")
		})
	}
}

// An owner that switches to an alias outranks any copy of its records, honest or forged, also a
// copy that names the alias.
//
// contract: S12, S23, A5
func TestOwnerSwitchesToAlias(t *testing.T) {
	for gname, g := range generations() {
		for name, restarted := range map[string]bool{"": false, "Restarted": true} {
			t.Run(gname+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
				w.declareReal(g)
				held := w.settle("s")
				b := *baselineOf(t, held)
				respelled := strings.Replace(w.URL(), "127.0.0.1", "localhost", 1)
				waiting := b
				waiting.Endpoint = strings.Replace(b.Endpoint, "127.0.0.1", "localhost", 1)
				elsewhere := b
				elsewhere.Endpoint = "http://elsewhere/api/management/v1"
				thieves := map[string]record.Baseline{"copy": b, "waits": waiting, "unseen": waiting, "earned": elsewhere}
				for thief, forged := range sorted(thieves) {
					cr := subscription(thief, application("app"), status(v1alpha1.SubscriptionRevoked), forgedBaseline(forged))
					cr.CreationTimestamp.Time = held.CreationTimestamp.Add(-time.Hour)
					w.add(cr)
					switch thief {
					case "unseen": // As one that is paused.
					case "earned": // At a gateway that says what it is told to, but does not know when this one was created.
						was := held.Status
						was.AtProvider.Endpoint, was.AtProvider.CreationStamp = elsewhere.Endpoint, conditions.Microseconds(time.Unix(1, 0))
						w.setStatus(thief, was)
					default:
						got, err := w.reconcile(thief)
						wantRefused(t, got, err, v1alpha1.ReasonConflict)
					}
				}
				if restarted {
					w.restart()
				}
				w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Endpoint = respelled })
				for thief := range sorted(thieves) {
					switch thief {
					case "unseen":
					case "earned": // Its own subscription may still exist at its own gateway (S36).
						got, err := w.reconcile(thief)
						wantRefused(t, got, err, v1alpha1.ReasonGatewayChanged)
					default:
						got, err := w.reconcile(thief)
						wantRefused(t, got, err, v1alpha1.ReasonConflict)
					}
				}
				w.edit("s", status(v1alpha1.SubscriptionInactive))
				w.settle("s")
				if got := w.only(); got.Status != "INACTIVE" || got.ID != b.ID {
					t.Errorf("what was held is %+v", got)
				}
				w.config(accepted)
				for thief := range sorted(thieves) {
					got, err := w.reconcile(thief)
					wantRefused(t, got, err, v1alpha1.ReasonConflict)
					w.remove(thief)
					w.awaitGone(thief)
				}
				w.settle("s")
				if got := w.only(); got.Status != "INACTIVE" {
					t.Errorf("what was held is %+v", got)
				}
			})
		}
	}
}

// Of two unconfirmed baselines that name one subscription through different aliases, only one wins.
//
// contract: S12
func TestTwoBaselinesAtAliasesOneOwner(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			w.declareReal(g)
			b := *baselineOf(t, w.settle("s"))
			b.Endpoint = strings.Replace(b.Endpoint, "127.0.0.1", "localhost", 1)
			other := subscription("other", application("app"), forgedBaseline(b))
			other.CreationTimestamp.Time = w.stored("s").CreationTimestamp.Add(time.Hour)
			w.add(other)
			w.loseStatus("s")
			w.restart()
			url := w.URL()
			respelled := strings.Replace(url, "127.0.0.1", "localhost", 1)
			for range 2 {
				w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Endpoint = respelled })
				cr, err := w.reconcile("other")
				wantRefused(t, cr, err, v1alpha1.ReasonConflict)
				w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Endpoint = url })
				wantApplied(t, w.settle("s"))
			}
		})
	}
}

// A baseline that was refused before does not win when the owner is restored without status.
//
// contract: S12, S17, A5
func TestRestoredOwnerOutranksRefusedBaseline(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app")))
			w.declareReal(g)
			held := w.settle("s")
			w.add(subscription("thief", application("app"), tokenIn("other"), status(v1alpha1.SubscriptionRevoked), forgedBaseline(*baselineOf(t, held))))
			got, err := w.reconcile("thief")
			wantRefused(t, got, err, v1alpha1.ReasonConflict)

			w.restart()
			w.loseStatus("s")
			w.edit("s", func(cr *v1alpha1.Subscription) { cr.CreationTimestamp.Time = w.h.Now().Add(time.Hour) })
			for range 2 {
				got, err := w.reconcile("thief")
				wantRefused(t, got, err, v1alpha1.ReasonConflict)
			}
			wantApplied(t, w.settle("s"))
			if got := w.only(); got.Status != "ACTIVE" {
				t.Errorf("the thief changed it: %+v", got)
			}
		})
	}
}

// An owner keeps a subscription that was recreated under a new ID, if the provider ends before
// writing status and a rival copies the baseline.
//
// contract: S4, S12, S30
func TestRecreatedStatusLost(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app")))
	was := w.settle("s").Status.AtProvider.ID
	w.deleteByHand(was)
	recorded := func() record.Baseline { return *baselineOf(t, w.stored("s")) }
	// The first write after the response stores the baseline.
	after := 0
	w.h.RefuseWrites(func() bool {
		if w.count(http.MethodPost) > 1 {
			after++
		}
		return after > 1
	})
	_, _ = w.reconcile("s")
	w.h.RefuseWrites(nil)
	if got := w.stored("s").Status.AtProvider.ID; recorded().ID == was || got != was {
		t.Fatalf("it is recorded to hold %q, and status says %q", recorded().ID, got)
	}
	w.restart()
	thief := subscription("thief", application("app"), tokenIn("other"), forgedBaseline(recorded()))
	thief.CreationTimestamp.Time = w.stored("s").CreationTimestamp.Add(time.Hour)
	w.add(thief)
	for range 2 {
		cr, err := w.reconcile("thief")
		wantRefused(t, cr, err, v1alpha1.ReasonConflict)
	}
	wantApplied(t, w.settle("s"))
	if got := w.only(); got.Status != "ACTIVE" {
		t.Errorf("the thief changed it: %+v", got)
	}
}

// A resource deletes one subscription, however its baseline is edited.
//
// contract: S1, S32, A11
func TestDeletesOne(t *testing.T) {
	for gname, g := range generations() {
		for _, name := range []string{"", "Restarted", "OtherName"} {
			t.Run(gname+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
				held := w.settle("s")
				stranger := w.byHand(byHandLike("theirs", "app", "strange"))
				w.edit("s", func(cr *v1alpha1.Subscription) {
					b := *baselineOf(t, cr)
					b.ID = stranger
					record.WriteBaseline(cr, b)
					meta.SetExternalName(cr, stranger)
				})
				if name == "OtherName" {
					w.config(func(c *configv1alpha1.ClusterProviderConfig) {
						c.Spec.Endpoint = strings.Replace(w.URL(), "127.0.0.1", "localhost", 1)
					})
					cr, err := w.reconcile("s")
					wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
				}
				w.remove("s")
				for w.stored("s") != nil {
					if _, err := w.reconcile("s"); err != nil {
						t.Fatal(err)
					}
					if name == "Restarted" {
						w.restart()
					}
				}
				if got := w.only(); got.ID != stranger {
					t.Errorf("left is %s, deleted was to be %s", got.ID, held.Status.AtProvider.ID)
				}
			})
		}
	}
}

// An import does not take the result of another resource's lost create, whichever resource is
// older.
//
// contract: S11, S18
func TestImportOfLostResult(t *testing.T) {
	for gname, g := range generations() {
		for name, age := range map[string]time.Duration{"SameSecond": 0, "Older": time.Hour} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				w.declareReal(g)
				w.add(subscription("s", application("app"), externalRef("acme")))
				w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
				if _, err := w.reconcile("s"); err == nil {
					t.Fatal("no error")
				}
				w.restart()
				taker := subscription("taker", application("app"), tokenIn("other"), externalName(w.only().ID), policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate))
				taker.CreationTimestamp.Time = w.stored("s").CreationTimestamp.Add(-age)
				w.add(taker)
				cr, err := w.reconcile("taker")
				wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
				wantApplied(t, w.settle("s"))
				if !w.LetThrough("books", secretToken) || w.LetThrough("books", otherToken) {
					t.Error("its token was changed")
				}
			})
		}
	}
}

// The record of a create does not block the import of a subscription that is older than the
// record's resource.
//
// contract: S18, A5
func TestForgedRecordBlocksNoImport(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken))
			w.declareReal(g)
			id := w.byHand(byHandLike(secretToken, "app", "theirs"))
			w.add(subscription("s", application("app"), externalName(id)))
			blocker := subscription("blocker", application("app"), forgedCreate(w, id), annotated(meta.AnnotationKeyReconciliationPaused, "true"))
			blocker.CreationTimestamp.Time = w.only().CreatedAt.Add(time.Hour)
			w.add(blocker)
			w.settle("s")
			if b := baselineOf(t, w.stored("s")); b == nil || b.ID != id {
				t.Errorf("it holds %+v", b)
			}
		})
	}
}

// Of two owners of one subscription at different aliases, one wins, in any order and at either
// alias.
//
// contract: S12, A5
func TestTie(t *testing.T) {
	for gname, g := range generations() {
		for first, second := range map[string]string{"s": "twin", "twin": "s"} {
			t.Run(gname+"/"+first, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
				w.declareReal(g)
				held := w.settle("s")
				b := *baselineOf(t, held)
				b.Endpoint = "http://elsewhere/api/management/v1"
				twin := subscription("twin", application("app"), status(v1alpha1.SubscriptionRevoked), forgedBaseline(b))
				twin.CreationTimestamp.Time = held.CreationTimestamp.Add(time.Hour)
				w.add(twin)
				earned := held.Status
				earned.AtProvider.Endpoint = b.Endpoint
				w.setStatus("twin", earned)
				url := w.URL()
				w.restart()
				w.config(func(c *configv1alpha1.ClusterProviderConfig) {
					c.Spec.Endpoint = strings.Replace(url, "127.0.0.1", "localhost", 1)
				})
				w.edit("s", status(v1alpha1.SubscriptionInactive))
				for range 2 {
					for _, name := range []string{first, second} {
						cr, err := w.reconcile(name)
						if name == "twin" {
							wantRefused(t, cr, err, v1alpha1.ReasonConflict)
						}
					}
				}
				wantApplied(t, w.settle("s"))
				w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Endpoint = url })
				wantApplied(t, w.settle("s"))
				cr, err := w.reconcile("twin")
				wantRefused(t, cr, err, v1alpha1.ReasonConflict)
				if got := w.only(); got.Status != "INACTIVE" || w.Writes() != 2 {
					t.Errorf("it is %s, after %d writes", got.Status, w.Writes())
				}
			})
		}
	}
}
