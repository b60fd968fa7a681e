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
	"slices"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// An owner that switches to an alias can still revoke and delete its subscription, while a rival
// requests the ID at that alias.
//
// contract: S12, S23, S32
func TestAliasWithRivalCreate(t *testing.T) {
	for gname, g := range generations() {
		for _, what := range []string{"Revoked", "Deleted", "Stolen", "Recovers"} {
			t.Run(gname+"/"+what, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
				w.declareReal(g)
				id := w.settle("s").Status.AtProvider.ID
				w.wait(24 * time.Hour)
				w.addConfig("other", aliasOf(w.URL()), configv1alpha1.GatewayGeneration(g))
				// The thief requests the ID through the alias, and gets no response.
				w.add(subscription("asker", application("app"), tokenIn("other"), externalRef(id), through("other")))
				w.loseResponse("asker", emulator.Cut().Before())
				w.add(subscription("thief", application("app"), tokenIn("other"), through("other"), func(cr *v1alpha1.Subscription) {
					record.WriteBaseline(cr, record.Baseline{ID: id, Endpoint: aliasOf(w.Endpoint()), GatewayID: w.GatewayID(), APIInternalID: w.only().APIID, Fields: map[string]string{fieldAPIID: "books", fieldApplicationID: "app"}})
					meta.SetExternalName(cr, id)
				}, w.aged(-time.Hour), paused)) // Younger.
				w.useAlias("localhost")
				switch what {
				case "Recovers":
					w.edit("thief", func(cr *v1alpha1.Subscription) { cr.Finalizers = nil })
					w.remove("thief")
					cr, err := w.reconcile("s")
					if err != nil {
						t.Errorf("s loses: %v %v", err, cr.Status)
					}
					w.wait(3 * time.Minute)
					wantApplied(t, w.settle("s"))
					return
				case "Deleted":
					w.remove("s")
					w.awaitGone("s")
					if _, there := w.Subscription(id); there {
						t.Error("it is left behind")
					}
					return
				case "Revoked":
					w.edit("s", status(v1alpha1.SubscriptionRevoked))
					_, err := w.reconcile("s")
					if got, _ := w.Subscription(id); got.Status != "REVOKED" {
						t.Errorf("it is %s: %v", got.Status, err)
					}
					return
				}
				_, _ = w.reconcile("s")
				w.edit("thief", resumed)
				w.wait(3 * time.Minute)
				w.reconcileThrice("thief")
				w.wantNotOwned("thief", id)
				w.reconcileThrice("s")
				wantApplied(t, w.stored("s"))
			})
		}
	}
}

// An owner keeps its subscription if the provider ends after recording the alias in the baseline,
// and before status.
//
// contract: S11, S12, S32
func TestAliasThenKilled(t *testing.T) {
	for gname, g := range generations() {
		for name, deleted := range map[string]bool{"Held": false, "Deleted": true} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
				w.declareReal(g)
				id := w.settle("s").Status.AtProvider.ID
				w.wait(24 * time.Hour)
				w.add(subscription("thief", application("app"), tokenIn("other"), forgedBaseline(record.Baseline{ID: id, Endpoint: aliasOf(w.Endpoint()), GatewayID: w.GatewayID(), APIInternalID: w.only().APIID}), paused))
				w.useAlias("localhost")
				writes := 0
				w.h.RefuseWrites(func() bool { writes++; return writes > 1 })
				_, _ = w.reconcile("s")
				w.h.RefuseWrites(nil)
				if b, at := baselineOf(t, w.stored("s")), w.stored("s").Status.AtProvider; b.Endpoint == at.Endpoint {
					t.Fatalf("%v %v", b, at)
				}
				w.restart()
				if deleted {
					w.remove("s")
					w.awaitGone("s")
					if _, there := w.Subscription(id); there {
						t.Error("it is left behind")
					}
					return
				}
				w.edit("thief", resumed)
				_, _ = w.reconcile("s")
				for range 3 {
					_, _ = w.reconcile("thief")
				}
				w.wantNotOwned("thief", id)
				w.reconcileThrice("s")
				wantApplied(t, w.stored("s"))
				if got := w.only(); got.Status != "ACTIVE" {
					t.Errorf("it is %s", got.Status)
				}
			})
		}
	}
}

// confirmUnsent has status confirm a create that never arrives.
func (w *world) confirmUnsent(name string) {
	w.t.Helper()
	w.loseResponse(name, emulator.Cut().Before())
	if w.stored(name).Status.CreateAttempt == nil {
		w.t.Fatal("not vouched")
	}
	w.wait(2 * time.Minute)
}

// Status confirms no create that is not sent, whether the ID is taken or the record cannot be
// stored.
//
// contract: S11, S12, A5
func TestUnsentCreateIsNotConfirmed(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
			w.declareReal(g)
			id := w.settle("s").Status.AtProvider.ID
			w.deleteByHand(id)
			posts := w.count(http.MethodPost)
			for name, asks := range sorted(map[string]change{"by-id": externalRef(id), "by-uid": externalRef("uid-s"), "unstored": application("apart")}) {
				w.add(subscription(name, application("app"), tokenIn("other"), asks, w.aged(time.Hour)))
				w.h.RefuseWrites(func() bool { return name == "unstored" })
				for range 3 {
					_, _ = w.reconcile(name)
					w.wait(time.Minute)
				}
				w.h.RefuseWrites(nil)
				if cr := w.stored(name); w.count(http.MethodPost) == posts && cr.Status.CreateAttempt != nil {
					t.Errorf("%s is confirmed: %+v", name, cr.Status.CreateAttempt)
				}
			}
		})
	}
}

// No create is sent if the API server refuses its confirmation in status.
//
// contract: S11
func TestUnconfirmedCreateIsNotSent(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			w.declareReal(g)
			writes := 0
			w.h.RefuseWrites(func() bool { writes++; return writes == 2 })
			_, _ = w.reconcile("s")
			cr := w.stored("s")
			if a := attemptOf(t, cr); w.count(http.MethodPost) != 0 || cr.Status.CreateAttempt != nil || a == nil || a.Outcome == record.Pending {
				t.Errorf("%d creates are sent, attempt %+v, confirmed is %+v", w.count(http.MethodPost), a, cr.Status.CreateAttempt)
			}
			wantApplied(t, w.settle("s"))
			w.only()
		})
	}
}

// An older resource with a matching create that never recovers it does not block a later
// subscription, or its deletion, for long.
//
// contract: S11, S33, A3
func TestIdleOlderRivalBlocksBriefly(t *testing.T) {
	for name, c := range map[string]struct {
		g        emulator.Generation
		declared bool
		keep     change
		between  time.Duration
	}{
		"LegacyPaused":       {g: emulator.Legacy, declared: true, keep: paused, between: 2 * time.Minute},
		"LegacyAway":         {g: emulator.Legacy, declared: true, keep: through("nowhere"), between: 2 * time.Minute},
		"UndeclaredPaused":   {g: emulator.InPlace, keep: paused, between: 2 * time.Minute},
		"UndeclaredAway":     {g: emulator.InPlace, keep: through("nowhere"), between: 2 * time.Minute},
		"SameIDAway":         {g: emulator.InPlace, declared: true, keep: through("nowhere"), between: time.Second},
		"SameIDPausedAtOnce": {g: emulator.InPlace, declared: true, keep: paused, between: time.Second},
	} {
		for dname, deleted := range map[string]bool{"Held": false, "Deleted": true} {
			t.Run(name+"/"+dname, func(t *testing.T) {
				w := newWorld(t, c.g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				if c.declared {
					w.declareReal(c.g)
				}
				w.wait(10 * time.Minute)
				w.add(subscription("b", application("app"), tokenIn("other")))
				w.loseResponse("b", emulator.Cut().Before())
				w.edit("b", c.keep)
				w.wait(c.between)
				if c.between < time.Minute {
					w.restart()
				}
				w.add(subscription("s", application("app")))
				w.loseResponse("s", emulator.Cut().After())
				if deleted {
					w.remove("s")
				}
				for range 20 {
					cr, err := w.reconcile("s")
					if cr == nil || err == nil && baselineOf(t, cr) != nil {
						break
					}
					w.wait(time.Minute)
				}
				if cr := w.stored("s"); deleted && (cr != nil || len(w.Subscriptions()) != 0) {
					t.Errorf("it is not gone, or left behind: %+v", w.Subscriptions())
				} else if !deleted {
					wantApplied(t, w.settle("s"))
					w.only()
				}
			})
		}
	}
}

// Of two unanswered creates for one ID, the older resource recovers first, at any alias. It has ten
// minutes from the settling time or a restart, and none if it is paused or its create had settled
// before the other was sent.
//
// contract: S11
func TestOlderRecoversFirst(t *testing.T) {
	cases := map[string]struct {
		paused bool
		// later is the delay of the younger resource's create, and down the provider's downtime after it.
		later, down time.Duration
		waits       bool
	}{
		"Paused":      {paused: true},
		"Over":        {later: 3 * time.Minute},
		"Silent":      {waits: true},
		"AfterAStart": {down: time.Hour, waits: true},
	}
	for _, config := range []string{"default", "other"} {
		for name, tc := range cases {
			t.Run(config+"/"+name, func(t *testing.T) {
				w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				w.declareReal(emulator.InPlace)
				w.addConfig("other", aliasOf(w.URL()), configv1alpha1.GatewayGenerationInPlace)
				w.add(subscription("older", application("app"), tokenIn("other"), externalRef("acme"), through(config), w.aged(time.Hour)))
				w.add(subscription("s", application("app"), externalRef("acme")))
				w.loseResponse("older", emulator.Cut().Before())
				if tc.paused {
					w.edit("older", paused)
				}
				// So that the ID is not reserved for the older one, and the start is long ago.
				w.restart()
				w.controller.start.Do(func() { w.controller.started = w.h.Now().Add(-time.Hour) })
				w.wait(tc.later)
				w.loseResponse("s", emulator.Cut().After())
				if tc.down > 0 {
					w.wait(tc.down)
					w.restart()
				}
				if tc.waits {
					for _, d := range []time.Duration{0, 10*time.Minute - time.Second} {
						w.wait(d)
						if cr, err := w.reconcile("s"); err == nil || baselineOf(t, cr) != nil {
							t.Fatalf("the older one is not waited for after %s: %v", d, err)
						}
					}
					// A create is over after the time-out and 30 s.
					w.wait(time.Minute + 2*time.Second)
				}
				wantApplied(t, w.settle("s"))
				w.only()
			})
		}
	}
}

// A subscription in one resource's status is not the result of an older resource's pending create.
//
// contract: S12
func TestStatusOutranksPendingCreate(t *testing.T) {
	for name, restarted := range map[string]bool{"Running": false, "Restarted": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
			w.declareReal(emulator.InPlace)
			w.add(subscription("thief", application("app"), tokenIn("other"), externalRef("acme"), w.aged(time.Hour)))
			w.confirmUnsent("thief")
			w.edit("thief", paused)
			w.add(subscription("s", application("app"), externalRef("acme")))
			if _, err := w.reconcile("s"); err != nil {
				t.Fatal(err)
			}
			if at := w.stored("s").Status.AtProvider; at.ID != "acme" {
				t.Fatalf("%+v", at)
			}
			w.edit("thief", w.forgeBaseline("acme"), func(cr *v1alpha1.Subscription) { delete(cr.Annotations, v1alpha1.AnnotationCreateAttempt) })
			if restarted {
				w.restart()
			}
			_, _ = w.reconcile("s")
			w.edit("thief", resumed)
			w.reconcileThrice("thief")
			w.wantNotOwned("thief", "acme")
			w.reconcileThrice("s")
			wantApplied(t, w.stored("s"))
		})
	}
}

// An old create at another endpoint does not count against an owner that is restored without
// status.
//
// contract: S11, S12
func TestOldCreateElsewhereLosesToRestoredOwner(t *testing.T) {
	for gname, g := range generations() {
		for name, steal := range map[string]bool{"Held": false, "Robbed": true} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				w.declareReal(g)
				w.add(subscription("s", application("app")))
				id := w.settle("s").Status.AtProvider.ID
				w.wait(5 * time.Minute)
				// Younger; its gateway is declared to choose IDs.
				elsewhere := w.newGateway(emulator.Legacy, "mine")
				w.addConfig("elsewhere", elsewhere.URL(), configv1alpha1.GatewayGenerationLegacy)
				w.add(subscription("thief", application("app"), tokenIn("other"), through("elsewhere")))
				elsewhere.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().Before()))
				if _, err := w.reconcile("thief"); err == nil {
					t.Fatal("no error")
				}
				w.edit("thief", paused)
				w.wait(100 * 24 * time.Hour)
				w.loseStatus("s")
				w.restart()
				for range 3 {
					_, _ = w.reconcile("s")
					w.wait(time.Minute)
				}
				if steal {
					w.edit("thief", resumed, w.forgeBaseline(id), through("default"), func(cr *v1alpha1.Subscription) { delete(cr.Annotations, v1alpha1.AnnotationCreateAttempt) })
					for range 3 {
						_, _ = w.reconcile("thief")
					}
					w.wantNotOwned("thief", id)
				}
				w.reconcileThrice("s")
				wantApplied(t, w.stored("s"))
			})
		}
	}
}

// A resource with only a baseline leaves a pending create's result alone: for an hour if the
// baseline names this endpoint and the create went to another, and otherwise for longer.
//
// contract: S11
func TestBaselineWaitsForPendingCreate(t *testing.T) {
	cases := map[string]struct {
		// config is the one through which the create was sent.
		config           string
		recordHere, held bool
	}{
		"Here":      {config: "other", recordHere: true, held: true},
		"Elsewhere": {config: "other"},
		"SentHere":  {config: "default", recordHere: true},
	}
	for gname, g := range generations() {
		for name, tc := range cases {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken))
				w.declareReal(g)
				w.addConfig("other", aliasOf(w.URL()), configv1alpha1.GatewayGeneration(g))
				w.add(subscription("asker", application("app"), externalRef("acme"), through(tc.config)))
				w.loseResponse("asker", emulator.Cut().After())
				b := record.Baseline{ID: w.only().ID, Endpoint: "http://elsewhere"}
				if tc.recordHere {
					b.Endpoint = w.Endpoint()
				}
				w.add(subscription("s", application("app"), forgedBaseline(b)))
				w.wait(59 * time.Minute)
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonConflict)
				w.wait(2 * time.Minute)
				if cr, err := w.reconcile("s"); cr.Status.Deployed != tc.held {
					t.Errorf("after an hour it is held: %t, want %t: %v", cr.Status.Deployed, tc.held, err)
				}
			})
		}
	}
}

// A younger resource does not get the result of an older resource's create, by a baseline or by a
// matching create.
//
// contract: S11, S12, A5
func TestBaselineLosesToCreateInFlight(t *testing.T) {
	for _, what := range []string{"UnderWay", "Lost", "LostAttempt"} {
		t.Run(what, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
			w.declareReal(emulator.InPlace)
			w.wait(10 * time.Minute)
			w.add(subscription("s", application("app"), externalRef("acme"), api("films"))) // Waits for its API.
			_, _ = w.reconcile("s")
			w.wait(time.Minute)
			w.add(subscription("thief", application("app"), tokenIn("other"), externalRef("acme"), api("films")))
			// The missing API is forgotten, so that the create is sent again.
			w.restart()
			w.confirmUnsent("thief")
			attempt := record.Attempt{Version: 1, RequestedID: "acme", AbsentBefore: true, Endpoint: w.Endpoint(), APIID: "films", ApplicationID: "app", Outcome: record.Pending}
			w.edit("thief", func(cr *v1alpha1.Subscription) {
				if what == "LostAttempt" {
					record.WriteAttempt(cr, attempt)
					if record.ReadConfirmedAttempt(cr, cr.Status.CreateAttempt) == nil {
						t.Fatal("not the same attempt")
					}
					return
				}
				delete(cr.Annotations, v1alpha1.AnnotationCreateAttempt)
				record.WriteBaseline(cr, record.Baseline{ID: "acme", Endpoint: w.Endpoint(), Fields: map[string]string{fieldAPIID: "films", fieldApplicationID: "app"}})
				meta.SetExternalName(cr, "acme")
				policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate)(cr)
			})
			w.addAPI("films")
			switch what {
			case "UnderWay":
				answer := w.createInFlight("s")
				for range 2 {
					_, _ = w.reconcile("thief")
				}
				answer()
			case "Lost":
				w.loseResponse("s", emulator.Cut().After())
				for range 2 {
					_, _ = w.reconcile("thief")
				}
			case "LostAttempt":
				w.loseResponse("s", emulator.Cut().After())
				w.wait(2 * time.Minute)
				for range 3 {
					_, _ = w.reconcile("thief")
				}
			}
			for range 3 {
				_, _ = w.reconcile("s")
			}
			w.wantNotOwned("thief", "acme")
			wantApplied(t, w.stored("s"))
		})
	}
}

// On a legacy gateway, recovery does not take the result of another resource's create in flight,
// even a younger resource's.
//
// contract: S11, S12
func TestRecoveryWaitsForCreateInFlight(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
	w.declareReal(emulator.Legacy)
	w.add(subscription("older", application("app"), tokenIn("other"), w.aged(time.Minute)))
	w.loseResponse("older", emulator.Cut().Before())
	w.wait(2 * time.Minute)
	w.add(subscription("s", application("app")))
	answer := w.createInFlight("s")
	id := w.idOf("app")
	for range 2 {
		_, _ = w.reconcile("older")
	}
	answer()
	w.wantNotOwned("older", id)
	wantApplied(t, w.settle("s"))
	wantApplied(t, w.settle("older"))
}

// A created or adopted subscription stays reserved until the cache shows its baseline.
//
// contract: S12
func TestReservedUntilCached(t *testing.T) {
	for _, what := range []string{"Create", "Adopt"} {
		t.Run(what, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
			w.declareReal(emulator.InPlace)
			if what == "Adopt" {
				w.byHand(byHandLike(secretToken, "app", "acme"))
				w.wait(24 * time.Hour)
			}
			w.add(subscription("a", application("app"), externalRef("acme")))
			w.add(subscription("b", application("app"), tokenIn("other"), externalRef("acme"), w.aged(-time.Hour)))
			lags := false
			w.h.Intercept(interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
				if err := c.List(ctx, l, opts...); err != nil {
					return err
				}
				if sl, ok := l.(*v1alpha1.SubscriptionList); ok && lags {
					// The indexes do not lead to it yet.
					sl.Items = slices.DeleteFunc(sl.Items, func(o v1alpha1.Subscription) bool { return o.Name == "a" })
				}
				return nil
			}})
			lags = true
			if _, err := w.reconcile("a"); err != nil {
				t.Fatal(err)
			}
			_, _ = w.reconcile("b")
			lags = false
			for range 3 {
				_, _ = w.reconcile("b")
				_, _ = w.reconcile("a")
			}
			w.wantNotOwned("b", "acme")
			w.reconcileThrice("a")
			wantApplied(t, w.stored("a"))
		})
	}
}

// An import whose baseline cannot be stored does not reserve the ID for long.
//
// contract: S11
func TestReservationsExpire(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
	w.declareReal(emulator.InPlace)
	w.add(subscription("s", application("app"), externalRef("acme"), api("films")))
	_, _ = w.reconcile("s")
	w.wait(time.Minute)
	w.byHand(byHandLike(secretToken, "app", "acme"))
	w.add(subscription("thief", application("app"), tokenIn("other"), externalName("acme")))
	w.h.RefuseWrites(func() bool { return true })
	_, _ = w.reconcile("thief")
	w.h.RefuseWrites(nil)
	w.edit("thief", paused)
	w.deleteByHand("acme")
	w.addAPI("films")
	w.wait(48 * time.Hour)
	for range 3 {
		_, _ = w.reconcile("s")
		w.wait(time.Hour)
	}
	wantApplied(t, w.stored("s"))
}

// Resources whose create cannot be recorded do not hold the create lock.
//
// contract: S11, A3
func TestNoLockWithoutCreate(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
	w.declareReal(emulator.Legacy)
	w.wait(10 * time.Minute)
	names := []string{"t1", "t2", "t3"}
	for _, n := range names {
		w.add(subscription(n, application("app"), tokenIn("other")))
	}
	w.add(subscription("s", application("app")))
	for range 20 {
		for _, n := range names {
			w.h.RefuseWrites(func() bool { return true })
			_, _ = w.reconcile(n)
			w.h.RefuseWrites(nil)
		}
		cr, err := w.reconcile("s")
		if err == nil && baselineOf(t, cr) != nil {
			return
		}
		w.wait(61 * time.Second)
	}
	_, err := w.reconcile("s")
	t.Errorf("it was not created in 20 minutes: %v", err)
}

// On a legacy gateway, a younger resource with an earlier matching create does not recover an older
// resource's lost recreate.
//
// contract: S11, S12
func TestLostRecreateGoesToOlder(t *testing.T) {
	for name, established := range map[string]bool{"Established": true, "New": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
			w.declareReal(emulator.Legacy)
			w.add(subscription("s", application("app")))
			if established {
				id := w.settle("s").Status.AtProvider.ID
				w.wait(24 * time.Hour)
				w.deleteByHand(id)
			}
			w.wait(time.Minute)
			w.add(subscription("thief", application("app"), tokenIn("other")))
			w.confirmUnsent("thief")
			a := record.Attempt{Version: 1, RequestedID: "uid-thief", AbsentBefore: true, Endpoint: w.Endpoint(), APIID: "books", ApplicationID: "app", Known: []string{}, Outcome: record.Pending}
			w.edit("thief", paused, func(cr *v1alpha1.Subscription) {
				record.WriteAttempt(cr, a)
				if record.ReadConfirmedAttempt(cr, cr.Status.CreateAttempt) == nil {
					t.Fatal("not the same attempt")
				}
			})
			w.wait(2 * time.Minute)
			w.loseResponse("s", emulator.Cut().After())
			id := w.idOf("app")
			w.wait(2 * time.Minute)
			// It says that it was sent only now, so that nothing was sent later.
			w.edit("thief", resumed, func(cr *v1alpha1.Subscription) { meta.SetExternalCreatePending(cr, w.h.Now()) })
			for range 3 {
				_, _ = w.reconcile("thief")
			}
			for range 3 {
				_, _ = w.reconcile("s")
				w.wait(2 * time.Minute)
			}
			w.wantNotOwned("thief", id)
			wantApplied(t, w.stored("s"))
		})
	}
}

// A resource that was refused an ID, and then requested it, does not take it from its creator.
//
// contract: S12
func TestRefusedResourceLosesToCreator(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), tokenSecret("third", "third-token"))
	w.declareReal(emulator.InPlace)
	w.add(subscription("thief", application("app"), tokenIn("other"), paused))
	w.add(subscription("mine", application("app"), tokenIn("third"), externalRef("acme")))
	w.settle("mine")
	w.edit("thief", resumed, w.forgeBaseline("acme"))
	cr, err := w.reconcile("thief")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)
	w.remove("mine")
	w.awaitGone("mine")
	w.edit("thief", func(cr *v1alpha1.Subscription) { cr.Annotations = nil }, externalRef("acme"))
	w.confirmUnsent("thief")
	w.edit("thief", func(cr *v1alpha1.Subscription) { cr.Annotations = nil }, w.forgeBaseline("acme"), paused)
	w.wait(5 * time.Minute)

	w.add(subscription("s", application("app"), externalRef("acme")))
	for range 2 {
		_, _ = w.reconcile("s")
	}
	w.edit("thief", resumed)
	for range 2 {
		_, _ = w.reconcile("thief")
	}
	w.wantNotOwned("thief", "acme")
	w.reconcileThrice("s")
	wantApplied(t, w.stored("s"))
}

// A create through an alias does not get the subscription of an owner that is restored without
// status.
//
// contract: S7, S12, S18
func TestAliasCreateLosesToRestoredOwner(t *testing.T) {
	for _, how := range []string{"Ask", "Import", "ImportWithAttempt"} {
		t.Run(how, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
			w.declareReal(emulator.InPlace)
			w.add(subscription("s", application("app"), externalRef("acme")))
			w.settle("s")
			w.wait(24 * time.Hour)
			w.addConfig("other", aliasOf(w.URL()), configv1alpha1.GatewayGenerationInPlace)
			w.loseStatus("s")
			w.restart()
			w.add(subscription("thief", application("app"), tokenIn("other"), through("other")))
			switch how {
			case "Ask":
				w.edit("thief", externalRef("acme"))
			case "Import":
				w.edit("thief", externalName("acme"))
			default:
				w.loseResponse("thief", emulator.Cut().Before())
				w.edit("thief", externalName("acme"))
				w.wait(5 * time.Minute)
			}
			for range 3 {
				_, _ = w.reconcile("thief")
			}
			w.wantNotOwned("thief", "acme")
			w.reconcileThrice("s")
			wantApplied(t, w.stored("s"))
		})
	}
}

// A resource whose create cannot be recorded blocks no other create, recovery or deletion.
//
// contract: S11, S32
func TestUnrecordedCreateBlocksNobody(t *testing.T) {
	for _, what := range []string{"New", "Lost", "LostDeleted"} {
		t.Run(what, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
			w.declareReal(emulator.Legacy)
			w.wait(10 * time.Minute)
			w.add(subscription("thief", application("app"), tokenIn("other")))
			w.add(subscription("s", application("app")))
			if what != "New" {
				w.loseResponse("s", emulator.Cut().After())
				w.wait(61 * time.Second)
			}
			for range 60 {
				w.h.RefuseWrites(func() bool { return true })
				_, _ = w.reconcile("thief")
				w.h.RefuseWrites(nil)
				if what == "LostDeleted" && w.stored("s") != nil && w.stored("s").DeletionTimestamp == nil {
					w.remove("s")
				}
				cr, err := w.reconcile("s")
				if cr == nil || err == nil && baselineOf(t, cr) != nil {
					return
				}
				w.wait(30 * time.Second)
			}
			_, err := w.reconcile("s")
			t.Errorf("not in half an hour: %v", err)
		})
	}
}

// The gateway's clock may be minutes behind the cluster's.
//
// contract: S11, S12, S32
func TestClockBehind(t *testing.T) {
	for _, what := range []string{"Never", "TokenEdited", "Deleted"} {
		t.Run(what, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
			w.declareReal(emulator.Legacy)
			w.add(subscription("s", application("app"), w.aged(-6*time.Minute)))
			if what == "Never" {
				w.edit("s", adopt(v1alpha1.SubscriptionAdoptNever))
			}
			w.loseResponse("s", emulator.Cut().After())
			if what == "TokenEdited" {
				w.setToken("tok", otherToken)
			}
			w.wait(2 * time.Minute)
			if what == "Deleted" {
				w.remove("s")
				w.awaitGone("s")
				if n := len(w.Subscriptions()); n != 0 {
					t.Errorf("%d left behind, events %d", n, w.h.Events.Count("LeftBehind"))
				}
				return
			}
			w.edit("s", never)
			for range 4 {
				_, _ = w.reconcile("s")
				w.wait(time.Minute)
			}
			w.wantLostCreateFound(what == "TokenEdited")
			if n := len(w.Subscriptions()); n != 1 {
				t.Errorf("%d are there", n)
			}
		})
	}
}

// A baseline alone does not take a subscription from an observe-only resource.
//
// contract: S12
func TestObserverOutranksBaseline(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
	w.declareReal(emulator.InPlace)
	id := w.byHand(byHandLike("by-hand", "app", "acme"))
	w.wait(24 * time.Hour)
	w.add(subscription("s", application("app"), externalName(id), policies(xpv2.ManagementActionObserve)))
	_, _ = w.reconcile("s")
	_, _ = w.reconcile("s")
	w.add(subscription("thief", application("app"), tokenIn("other"), w.forgeBaseline(id), w.aged(-time.Hour)))
	for range 3 {
		_, _ = w.reconcile("thief")
		_, _ = w.reconcile("s")
	}
	w.wantNotOwned("thief", id)
	if w.stored("s").Status.AtProvider.ID != id {
		t.Error("it is not observed any more")
	}
}

// Another resource's unanswered create reserves the same ID, but cannot have made a subscription that was there before.
//
// contract: S11, S12
func TestLostCreateOutlastsARivalsReservation(t *testing.T) {
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true},
		tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("shared")))
	w.h.FailCreate(w.stored("s"), emulator.Cut().After())
	w.edit("s", application("edited"), externalRef("edited"))
	w.wait(20 * time.Minute)
	w.add(subscription("rival", application("rival"), externalRef("shared"), tokenIn("other")))
	w.h.FailCreate(w.stored("rival"), emulator.Cut())

	for range 3 {
		_, _ = w.reconcile("s")
		_, _ = w.reconcile("rival")
		w.wait(time.Minute)
	}
	if b := baselineOf(t, w.stored("s")); b == nil || b.ID != w.only().ID {
		t.Errorf("no resource owns the subscription, whose token works: %v", w.stored("s").Status.Conditions)
	}
}
