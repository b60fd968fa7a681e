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
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// forgedRecord has all annotations that the provider writes before a create, including the token's
// version.
func (w *world) forgedRecord(id string) change {
	return func(cr *v1alpha1.Subscription) {
		externalRef(id)(cr)
		forgedCreate(w, id)(cr)
		s := w.secret("other")
		annotated(v1alpha1.AnnotationTokenMemory, fmt.Sprintf(`{"uid":%q,"resourceVersion":%q,"key":"token"}`, s.UID, s.ResourceVersion))(cr)
	}
}

// confirmCreate has status confirm the recorded create, as the provider does just before sending.
func (w *world) confirmCreate(name string) {
	w.t.Helper()
	v := record.AttemptStatus(w.stored(name))
	v.Time = new(metav1.NewTime(w.h.Now()))
	w.setStatus(name, v1alpha1.SubscriptionStatus{CreateAttempt: v})
}

// strangersID returns an existing ID of a third party. A create can request it on a legacy gateway,
// which chooses another ID anyway.
func (w *world) strangersID() string {
	w.t.Helper()
	w.add(tokenSecret("third", "third-token"), subscription("own", application("zzz"), tokenIn("third")))
	return w.settle("own").Status.AtProvider.ID
}

// createWithoutStatus creates a subscription and stores its baseline, and ends the process before
// status is written.
func (w *world) createWithoutStatus(name string) {
	w.t.Helper()
	before, after := w.count(http.MethodPost), 0
	// The first write after the response stores the baseline.
	w.h.RefuseWrites(func() bool {
		if w.count(http.MethodPost) > before {
			after++
		}
		return after > 1
	})
	_, _ = w.reconcile(name)
	w.h.RefuseWrites(nil)
	if cr := w.stored(name); baselineOf(w.t, cr) == nil || cr.Status.AtProvider.ID != "" {
		w.t.Fatalf("it is recorded to hold %+v, and status says %q", baselineOf(w.t, cr), cr.Status.AtProvider.ID)
	}
	w.restart()
}

// A forged record of a create does not count against an owner restored without status. It recovers
// nothing, and status does not confirm it.
//
// contract: S11, S12, S23, A5
func TestForgedRecordLosesToRestoredOwner(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
			w.declareReal(g)
			id := w.settle("s").Status.AtProvider.ID
			w.wait(24 * time.Hour)
			w.loseStatus("s")
			w.restart()
			w.add(subscription("thief", application("app"), tokenIn("other"), w.forgedRecord(id), w.aged(-time.Minute)))
			for range 4 {
				_, _ = w.reconcile("thief")
				w.wait(time.Second)
			}
			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			wantApplied(t, w.settle("s"))
			w.wantNotOwned("thief", id)
			if got, _ := w.Subscription(id); got.Status != "REVOKED" {
				t.Errorf("it is %s", got.Status)
			}
		})
	}
}

// A lost create is recovered after an outage longer than the settling time, even if a younger
// resource forged a matching record. That resource neither owns nor deletes the result.
//
// contract: S11, S12, S23, S32, A5, A11
func TestForgedRecordLosesToLostCreate(t *testing.T) {
	for gname, g := range generations() {
		for name, deletes := range map[string]bool{"Asks": false, "Deletes": true} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				w.declareReal(g)
				w.wait(10 * time.Minute) // The provider has been there for long.
				asked := "acme"
				if g == emulator.Legacy {
					asked = w.strangersID()
				}
				w.add(subscription("s", application("app"), externalRef("acme")))
				w.loseResponse("s", emulator.Cut().After())
				id := w.idOf("app")
				w.wait(2 * time.Minute)
				w.add(subscription("thief", application("app"), tokenIn("other"), w.forgedRecord(asked), w.aged(-time.Minute)))
				_, _ = w.reconcile("thief")
				if deletes {
					w.remove("thief")
					w.awaitGone("thief")
				} else {
					w.reconcileThrice("thief")
				}
				w.edit("s", status(v1alpha1.SubscriptionRevoked))
				wantApplied(t, w.settle("s"))
				w.wantNotOwned("thief", id)
				if got := w.ownedBy("s"); got.ID != id || got.Status != "REVOKED" || w.count(http.MethodDelete) != 0 {
					t.Errorf("it holds %+v, and %s was made for it; %d DELETEs", got, id, w.count(http.MethodDelete))
				}
			})
		}
	}
}

// A forged record of a later create hides no lost create's result. The subscription is created
// once, and deleted with its resource.
//
// contract: S10, S11, S33, A5
func TestForgedLaterRecordHidesNothing(t *testing.T) {
	cases := map[string]struct {
		policy  v1alpha1.SubscriptionAdoptionPolicy
		happens func(w *world)
		deleted bool
	}{
		"NoAdoption":  {policy: v1alpha1.SubscriptionAdoptNever},
		"IfUnique":    {policy: v1alpha1.SubscriptionAdoptIfUnique},
		"TokenEdited": {policy: v1alpha1.SubscriptionAdoptIfUnique, happens: func(w *world) { w.setToken("tok", "new-token") }},
		"Deleted":     {policy: v1alpha1.SubscriptionAdoptIfUnique, happens: func(w *world) { w.remove("s") }, deleted: true},
	}
	for name, tc := range cases {
		for rname, restarted := range map[string]bool{"Running": false, "Restarted": true} {
			t.Run(name+"/"+rname, func(t *testing.T) {
				w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				w.declareReal(emulator.Legacy)
				own := w.strangersID()
				w.add(subscription("s", application("app"), adopt(tc.policy)))
				w.wait(time.Second)
				w.loseResponse("s", emulator.Cut().After())
				id := w.idOf("app")
				w.wait(3 * time.Minute)
				if restarted {
					w.restart()
				}
				w.add(subscription("thief", application("app"), tokenIn("other"), w.forgedRecord(own), w.aged(-time.Minute)))
				_, _ = w.reconcile("thief")
				w.edit("thief", paused)
				if tc.happens != nil {
					tc.happens(w)
				}
				w.wait(2 * time.Minute)
				if !tc.deleted {
					w.wantLostCreateFound(name == "TokenEdited")
					if held := w.ownedBy("s").ID; held != id || w.idOf("app") != id {
						t.Errorf("it holds %s, and %s was made for it", held, id)
					}
					return
				}
				w.awaitGone("s")
				if got := w.only(); got.ID != own {
					t.Errorf("left is %+v", got)
				}
			})
		}
	}
}

// On a legacy gateway, a forged record of a create does not hold the create lock.
//
// contract: S11, A3, A5
func TestForgedRecordHoldsNoLock(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
	w.declareReal(emulator.Legacy)
	w.add(subscription("thief", application("app"), tokenIn("other"), w.forgedRecord(w.strangersID())), subscription("s", application("app")))
	for range 60 {
		_, _ = w.reconcile("thief")
		if cr, _ := w.reconcile("s"); baselineOf(t, cr) != nil {
			return
		}
		w.wait(20 * time.Second)
	}
	_, err := w.reconcile("s")
	t.Errorf("it was not created in 20 minutes: %v", err)
}

// A confirmed create is worthless after ten minutes. Its resource gets neither another resource's
// lost or unreported result, nor the subscription of a restored owner.
//
// contract: S11, S12, S18, A5
func TestOldConfirmedCreate(t *testing.T) {
	happens := map[string]func(w *world){
		"Lost":       func(w *world) { w.loseResponse("s", emulator.Cut().After()); w.restart() },
		"Unreported": func(w *world) { w.createWithoutStatus("s") },
		"Restored":   func(w *world) { w.settle("s"); w.loseStatus("s"); w.restart() },
	}
	for gname, g := range generations() {
		for name, happen := range happens {
			for _, claim := range []string{"Record", "Attempt", "Both"} {
				for oname, age := range map[string]time.Duration{"Older": time.Hour, "Younger": -72 * time.Hour} {
					if name == "Restored" && oname == "Older" {
						continue // Nobody can tell then whose it was.
					}
					t.Run(gname+"/"+name+"/"+claim+"/"+oname, func(t *testing.T) {
						w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
						w.declareReal(g)
						asked := "acme"
						if g == emulator.Legacy {
							asked = w.strangersID()
						}
						w.add(subscription("thief", application("app"), tokenIn("other"), w.forgedRecord(asked), w.aged(age), paused))
						w.confirmCreate("thief")
						w.wait(48 * time.Hour)
						w.add(subscription("s", application("app"), externalRef("acme")))
						happen(w)
						id := w.idOf("app")
						w.edit("thief", resumed, func(cr *v1alpha1.Subscription) {
							cr.Spec.ForProvider.ExternalRefID = nil
							if claim != "Record" {
								meta.SetExternalCreatePending(cr, w.h.Now())
							} else {
								delete(cr.Annotations, v1alpha1.AnnotationCreateAttempt)
							}
							if claim != "Attempt" {
								w.forgeBaseline(id)(cr)
							} else {
								externalRef(asked)(cr)
							}
						})
						// After a start, earlier pending creates are waited for.
						for range 7 {
							_, _ = w.reconcile("thief")
							_, _ = w.reconcile("s")
							w.wait(20 * time.Second)
						}
						wantApplied(t, w.settle("s"))
						w.reconcileThrice("thief")
						w.wantNotOwned("thief", id)
						if held := w.ownedBy("s").ID; held != id || w.count(http.MethodDelete) != 0 {
							t.Errorf("it holds %s, and %s was made for it; %d DELETEs", held, id, w.count(http.MethodDelete))
						}
					})
				}
			}
		}
	}
}

// An old confirmed create of a resource that is not reconciled does not delay an owner restored
// without status.
//
// contract: S12, S17, A5
func TestOldConfirmedCreateBlocksNoRestore(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
			w.declareReal(g)
			id := w.settle("s").Status.AtProvider.ID
			w.add(subscription("thief", tokenIn("other"), w.forgeBaseline(id), w.aged(-time.Hour), paused))
			w.setStatus("thief", v1alpha1.SubscriptionStatus{CreateAttempt: &v1alpha1.CreateAttempt{
				Endpoint: w.Endpoint(), Record: "x", ID: id, Time: new(metav1.NewTime(w.only().CreatedAt.Add(-24 * time.Hour))),
			}})
			w.loseStatus("s")
			w.restart()
			wantApplied(t, w.settle("s"))
		})
	}
}

// An owner restored without status revokes and deletes its subscription, whatever a younger
// resource requested or forged a day later, in either order.
//
// contract: S12, S17, S23, S32, A5
func TestCreateForOwnedSubscription(t *testing.T) {
	claims := map[string]func(w *world, id string){
		"Record":  func(*world, string) {},
		"Forged":  func(w *world, id string) { w.edit("thief", w.forgedRecord(id)); _, _ = w.reconcile("thief") },
		"Vouched": func(w *world, id string) { w.edit("thief", w.forgedRecord(id)); w.confirmCreate("thief") },
	}
	for gname, g := range generations() {
		for name, deleted := range map[string]bool{"Revoked": false, "Deleted": true} {
			for cname, claim := range claims {
				for first, second := range map[string]string{"s": "thief", "thief": "s"} {
					t.Run(gname+"/"+name+"/"+cname+"/"+first, func(t *testing.T) {
						w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
						w.declareReal(g)
						id := w.settle("s").Status.AtProvider.ID
						was := w.only()
						w.wait(24 * time.Hour)
						w.add(subscription("thief", application("app"), tokenIn("other"), w.aged(-time.Minute)))
						claim(w, id)
						w.edit("thief", func(cr *v1alpha1.Subscription) {
							cr.Spec.ForProvider.ExternalRefID = nil
							delete(cr.Annotations, v1alpha1.AnnotationCreateAttempt)
							w.forgeBaseline(id)(cr)
						})
						w.loseStatus("s")
						w.restart()
						if deleted {
							w.remove("s")
						} else {
							w.edit("s", status(v1alpha1.SubscriptionRevoked))
						}
						for range 3 {
							for _, o := range []string{first, second} {
								if w.stored(o) != nil {
									_, _ = w.reconcile(o)
								}
							}
							w.wait(time.Minute)
						}
						got, there := w.Subscription(id)
						switch left := there && got.CreatedAt.Equal(was.CreatedAt); {
						case deleted && (left || w.stored("s") != nil):
							t.Errorf("it is left behind: %+v", got)
						case !deleted && (!left || got.Status != "REVOKED"):
							t.Errorf("it is %s", got.Status)
						}
						if !deleted {
							wantApplied(t, w.settle("s"))
							w.wantNotOwned("thief", id)
						}
					})
				}
			}
		}
	}
}

// A creator keeps a subscription that status does not have yet, in either order, even if an older
// resource recorded a create for the reserved ID and then a baseline.
//
// contract: S11, S12, S23, A5
func TestForgedRecordLosesToUnreportedCreate(t *testing.T) {
	for first, second := range map[string]string{"s": "thief", "thief": "s"} {
		t.Run(first, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), tokenSecret("third", "third-token"))
			w.declareReal(emulator.InPlace)
			w.add(subscription("own", application("zzz"), tokenIn("third"), externalRef("acme")))
			w.loseResponse("own", emulator.Cut().Before())
			w.add(subscription("thief", application("app"), tokenIn("other"), w.forgedRecord("acme"), w.aged(time.Hour)))
			_, _ = w.reconcile("thief")
			w.edit("thief", paused)
			w.remove("own")
			w.awaitGone("own")
			w.add(subscription("s", application("app"), externalRef("acme")))
			w.createWithoutStatus("s")
			w.edit("thief", resumed, func(cr *v1alpha1.Subscription) {
				cr.Spec.ForProvider.ExternalRefID = nil
				delete(cr.Annotations, v1alpha1.AnnotationCreateAttempt)
				w.forgeBaseline("acme")(cr)
			})
			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			for range 3 {
				_, _ = w.reconcile(first)
				_, _ = w.reconcile(second)
			}
			wantApplied(t, w.settle("s"))
			w.wantNotOwned("thief", "acme")
			if got := w.only(); got.Status != "REVOKED" {
				t.Errorf("it is %s", got.Status)
			}
		})
	}
}

// An owner that switches to an alias before status has the creation time still revokes and deletes
// its subscription. A baseline forged for the alias gets nothing.
//
// contract: S12, S23, S32, S36, A5
func TestAliasBeforeFirstRead(t *testing.T) {
	for gname, g := range generations() {
		for name, deleted := range map[string]bool{"Revoked": false, "Deleted": true} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
				w.declareReal(g)
				if cr, err := w.reconcileUnread("s"); err != nil || cr.Status.AtProvider.CreationStamp != nil {
					t.Fatalf("it is known when it was created: %v", err)
				}
				got := w.only()
				w.useAlias("localhost")
				w.add(subscription("thief", application("app"), tokenIn("other"), forgedBaseline(record.Baseline{
					ID: got.ID, Endpoint: aliasOf(w.Endpoint()), GatewayID: w.GatewayID(), APIInternalID: got.APIID,
				}), status(v1alpha1.SubscriptionActive), w.aged(-time.Minute)))
				w.wait(time.Minute)
				if deleted {
					w.remove("s")
					_, _ = w.reconcile("s")
					_, _ = w.reconcile("thief")
					w.awaitGone("s")
					// Once the owner is gone, its ID is free for another subscription.
					if w.HoldsToken(got.ID, secretToken) {
						t.Error("it is left behind")
					}
					return
				}
				w.edit("s", status(v1alpha1.SubscriptionRevoked))
				for range 3 {
					_, _ = w.reconcile("s")
					_, _ = w.reconcile("thief")
				}
				wantApplied(t, w.settle("s"))
				w.wantNotOwned("thief", got.ID)
				if got := w.only(); got.Status != "REVOKED" {
					t.Errorf("it is %s", got.Status)
				}
			})
		}
	}
}

// A subscription that another resource owned when a create was sent, and then orphaned, is not that
// create's result: it has the other resource's token.
//
// contract: S11, A1
func TestOrphanIsNoResult(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("bait", application("app"), tokenIn("other")))
	w.declareReal(emulator.Legacy)
	bait := w.settle("bait").Status.AtProvider.ID
	w.add(subscription("s", application("app"), adopt(v1alpha1.SubscriptionAdoptNever)))
	w.loseResponse("s", emulator.Cut().Before())
	w.edit("bait", func(cr *v1alpha1.Subscription) { cr.Finalizers = nil })
	w.remove("bait")
	if cr := w.reconcileThrice("s"); cr.Status.AtProvider.ID == bait {
		t.Error("it holds what another object made")
	}
	if !w.HoldsToken(bait, otherToken) {
		t.Error("it was changed")
	}
}

// A resource's UID is its default ID. Another resource that requests that ID first is refused.
//
// contract: S3, S12, A5
func TestUIDIsNotTaken(t *testing.T) {
	for gname, g := range generations() {
		for name, asks := range map[string]change{"ExternalRef": externalRef("uid-s"), "ExternalName": externalName("uid-s")} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), api("films")))
				w.declareReal(g)
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
				w.add(subscription("thief", application("zzz"), tokenIn("other"), asks, w.aged(time.Hour)))
				for range 2 {
					cr, err = w.reconcile("thief")
					wantRefused(t, cr, err, v1alpha1.ReasonConflict)
				}
				w.addAPI("films")
				wantApplied(t, w.settle("s"))
				if got := w.only(); g == emulator.InPlace && got.ID != "uid-s" {
					t.Errorf("it is %+v", got)
				}
			})
		}
	}
}

// Status confirms one create, even if another was for the same application and API. A forged
// baseline does not get another resource's result, whether lost, unreported or owned through an
// alias.
//
// contract: S11, S12, S36, A5
func TestConfirmedCreateForSameApplication(t *testing.T) {
	cases := map[string]struct {
		happens   func(w *world)
		respelled bool
	}{
		"Lost":       {happens: func(w *world) { w.loseResponse("s", emulator.Cut().After()) }},
		"Unreported": {happens: func(w *world) { w.createWithoutStatus("s") }},
		"Respelled":  {happens: func(w *world) { w.settle("s") }, respelled: true},
	}
	for gname, g := range generations() {
		for name, tc := range cases {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				w.declareReal(g)
				if tc.respelled {
					w.useAlias("localhost")
				}
				w.addUnread("thief", application("app"))
				own := w.only().ID
				w.useAlias("127.0.0.1")
				w.add(subscription("s", application("app"), externalRef("acme")))
				tc.happens(w)
				id := ""
				for _, o := range w.Subscriptions() {
					if o.ID != own {
						id = o.ID
					}
				}
				w.edit("thief", w.forgeBaseline(id), resumed)
				if tc.respelled {
					w.edit("thief", func(cr *v1alpha1.Subscription) {
						b := *baselineOf(t, cr)
						b.Endpoint = aliasOf(b.Endpoint)
						record.WriteBaseline(cr, b)
					})
					w.useAlias("localhost")
					w.restart()
				}
				w.reconcileThrice("thief")
				wantApplied(t, w.settle("s"))
				w.wantNotOwned("thief", id)
				if held := w.ownedBy("s").ID; held != id || len(w.Subscriptions()) != 2 {
					t.Errorf("it holds %s of %d, and %s was made for it", held, len(w.Subscriptions()), id)
				}
			})
		}
	}
}

// A moved gateway's subscription stays with its owner, even if a baseline forged for the new
// address is reconciled first.
//
// contract: S12, S36, A5
func TestGatewayMovesRivalFirst(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
			w.declareReal(g)
			held := w.settle("s").Status.AtProvider.ID
			w.add(subscription("thief", application("app"), tokenIn("other"), forgedBaseline(record.Baseline{ID: held, Endpoint: aliasOf(w.Endpoint()), APIInternalID: w.only().APIID})))
			w.useAlias("localhost")
			w.reconcileThrice("thief")
			wantApplied(t, w.settle("s"))
			w.wantNotOwned("thief", held)
			if got := w.only(); got.Status != "ACTIVE" {
				t.Errorf("it is %s", got.Status)
			}
		})
	}
}

// An older resource's create from two days ago does not delay the recovery of a new create.
//
// contract: S11
func TestOldPendingCreateDelaysNobody(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
			w.declareReal(g)
			w.add(subscription("older", application("app"), tokenIn("other"), forgedCreate(w, "acme"), w.aged(time.Hour)))
			w.confirmCreate("older")
			w.wait(48 * time.Hour)
			w.add(subscription("s", application("app"), externalRef("acme")))
			w.loseResponse("s", emulator.Cut().After())
			w.restart()
			for range 3 {
				if _, err := w.reconcile("s"); err != nil {
					t.Errorf("it waits for what cannot be its result: %v", err)
				}
				w.wait(30 * time.Second)
			}
		})
	}
}

// An acknowledged create made the subscription in its baseline, and none on another API. It does
// not count against an owner without status on another gateway with the same ID.
//
// contract: S12, S32
func TestConfirmedCreateForAnotherAPI(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
	elsewhere := w.newGateway(emulator.InPlace, w.GatewayID())
	w.addConfig("other", elsewhere.URL(), configv1alpha1.GatewayGenerationInPlace)
	w.add(subscription("older", externalRef("acme"), tokenIn("other"), through("other"), w.aged(time.Hour)), subscription("s", externalRef("acme")))
	for _, name := range []string{"older", "s"} {
		if _, err := w.reconcile(name); err != nil {
			t.Fatal(err)
		}
	}
	w.loseStatus("s")
	w.restart()
	w.remove("s")
	w.awaitGone("s")
	if here, there := len(w.Subscriptions()), len(elsewhere.Subscriptions()); here != 0 || there != 1 {
		t.Errorf("%d are left here and %d at the other gateway, want 0 and 1", here, there)
	}
}
