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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// forgeries are the records by which an older resource could try to get the result of a lost
// create.
func forgeries(w *world, victim string) map[string]change {
	copied := w.stored(victim).GetAnnotations()
	id := w.only().ID
	baseline := record.Baseline{
		ID: id, Endpoint: w.Endpoint(), APIInternalID: w.only().APIID,
		Fields: map[string]string{fieldAPIID: "books", fieldApplicationID: "app", fieldExternalRefID: "acme"},
	}
	return map[string]change{
		"Import": func(cr *v1alpha1.Subscription) { meta.SetExternalName(cr, id) },
		"Baseline": func(cr *v1alpha1.Subscription) {
			meta.SetExternalName(cr, id)
			record.WriteBaseline(cr, baseline)
		},
		"Attempt": func(cr *v1alpha1.Subscription) { meta.AddAnnotations(cr, copied) },
		"All": func(cr *v1alpha1.Subscription) {
			meta.AddAnnotations(cr, copied)
			meta.SetExternalName(cr, id)
			record.WriteBaseline(cr, baseline)
		},
	}
}

// A create that was lost with the process is recovered by its sender, whatever an older resource
// records. Its revocation does not wait.
//
// contract: S7, S11, S12, S23, S32, A5
func TestLostCreateIsNotTaken(t *testing.T) {
	for gname, g := range generations() {
		for _, forgery := range []string{"Import", "Baseline", "Attempt", "All"} {
			for name, again := range map[string]bool{"Created": false, "CreatedAgain": true} {
				t.Run(gname+"/"+forgery+"/"+name, func(t *testing.T) {
					w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
					w.declareReal(g)
					if again {
						w.settle("s")
						w.deleteByHand(w.only().ID)
					}
					w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
					if _, err := w.reconcile("s"); err == nil {
						t.Fatal("no error")
					}
					// Without its Secret the resource is stuck, and would keep its create lock.
					thief := subscription("thief", application("app"), tokenIn("other"), status(v1alpha1.SubscriptionActive), forgeries(w, "s")[forgery])
					thief.CreationTimestamp.Time = w.stored("s").CreationTimestamp.Add(-time.Hour)
					w.add(thief)
					w.restart()
					for range 3 {
						_, _ = w.reconcile("thief")
					}
					w.edit("s", status(v1alpha1.SubscriptionRevoked))
					cr := w.settle("s")
					if got := w.ownedBy("s"); got.Status != "REVOKED" || !cr.Status.Deployed {
						t.Errorf("it is %s", got.Status)
					}
					if w.count(http.MethodPost) > 2 && g == emulator.InPlace {
						t.Errorf("%d POSTs", w.count(http.MethodPost))
					}
					held := w.ownedBy("s").ID
					if b := baselineOf(t, w.stored("thief")); b != nil && b.ID == held && w.stored("thief").Status.Deployed {
						t.Error("the thief holds it too")
					}
					w.remove("thief")
					w.wait(2 * time.Minute)
					w.awaitGone("thief")
					if _, ok := w.Subscription(held); !ok {
						t.Error("it was deleted with the thief")
					}
				})
			}
		}
	}
}

// The record of a create that status does not confirm blocks no other create.
//
// contract: S11, A3, A5
func TestForgedRecordBlocksNoCreate(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken))
			w.declareReal(g)
			blocker := subscription("blocker", application("app"), tokenIn("nowhere"), forgedCreate(w, "zzz"))
			blocker.CreationTimestamp.Time = w.h.Now().Add(-time.Hour)
			w.add(blocker, subscription("s", application("app")))
			w.restart()
			_, _ = w.reconcile("blocker")
			cr, err := w.reconcile("s")
			if err != nil || baselineOf(t, cr) == nil {
				t.Errorf("it waits for a record: %v", err)
			}
		})
	}
}

// A pending create that cannot be recovered delays others only until it has settled.
//
// contract: S11, A3
func TestPendingCreateBlocksUntilSettled(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("gone", otherToken), subscription("a", application("app"), tokenIn("gone")))
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut()))
	if _, err := w.reconcile("a"); err == nil {
		t.Fatal("no error")
	}
	w.deleteSecret("gone")
	w.wait(70 * time.Second)
	w.restart()
	w.add(subscription("b", application("app")))
	if _, err := w.reconcile("b"); err != nil {
		t.Errorf("it waits for what cannot happen any more: %v", err)
	}
}

// An unanswered create keeps its lock and its ID for the config's timeout plus 30 s, and no longer.
//
// contract: S11
func TestPendingCreateSettles(t *testing.T) {
	cases := map[string]struct {
		generation emulator.Generation
		asks       change
		restarted  bool
	}{
		"Turn":             {generation: emulator.Legacy, asks: application("app")},
		"TurnAfterRestart": {generation: emulator.Legacy, asks: application("app"), restarted: true},
		"ID":               {generation: emulator.InPlace, asks: externalRef("acme")},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.generation, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("a", tc.asks, tokenIn("other")), subscription("b", tc.asks))
			w.declareReal(tc.generation)
			w.config(func(c *configv1alpha1.ClusterProviderConfig) {
				c.Spec.Timeout = &metav1.Duration{Duration: time.Minute}
			})
			w.loseResponse("a", emulator.Cut().Before())
			over := w.h.Now().Add(90 * time.Second)
			if tc.restarted {
				w.restart()
			}
			// Status tells the time in whole seconds.
			w.h.SetTime(over.Add(-2 * time.Second))
			if _, err := w.reconcile("b"); err == nil || w.count(http.MethodPost) != 1 {
				t.Fatalf("it does not wait, although the other create may still take effect: %v", err)
			}
			w.h.SetTime(over.Add(time.Second))
			wantApplied(t, w.settle("b"))
		})
	}
}

// useAlias points the config at an alias of the gateway.
func (w *world) useAlias(name string) {
	w.t.Helper()
	w.config(func(c *configv1alpha1.ClusterProviderConfig) {
		c.Spec.Endpoint = strings.Replace(strings.Replace(c.Spec.Endpoint, "127.0.0.1", name, 1), "localhost", name, 1)
	})
}

// Another resource may create an externally deleted ID through an alias, as aliases cannot be
// recognised. One of the two then owns it, and the other reports a conflict.
//
// contract: S12, A11
func TestDeletedIDHasOneOwner(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
	wantApplied(t, w.settle("s"))
	w.deleteByHand("acme")
	w.wait(time.Second)
	w.useAlias("localhost")
	w.add(subscription("taker", application("app"), tokenIn("other"), externalRef("acme")))
	wantApplied(t, w.settle("taker"))
	w.useAlias("127.0.0.1")
	for range 2 {
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonConflict)
		w.useAlias("localhost")
		wantApplied(t, w.settle("taker"))
		w.useAlias("127.0.0.1")
		w.restart()
	}
	w.remove("s")
	w.awaitGone("s")
	if got := w.only(); got.ID != "acme" || !w.HoldsToken("acme", otherToken) {
		t.Errorf("what the other holds is %+v", got)
	}
}

// An owner restored with its status is refused a subscription that another resource owns by now, at
// any alias.
//
// contract: S12
func TestRestoredOwnerLosesToNewOwner(t *testing.T) {
	for gname, g := range generations() {
		for name, restarted := range map[string]bool{"Running": false, "Restarted": true} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app")))
				w.declareReal(g)
				backup := w.settle("s").DeepCopy()
				w.edit("s", func(cr *v1alpha1.Subscription) { cr.Finalizers = nil })
				w.remove("s")
				w.useAlias("localhost")
				w.add(subscription("now", application("app"), tokenIn("other"), externalName(w.only().ID)))
				wantApplied(t, w.settle("now"))

				restored := backup.DeepCopy()
				restored.ResourceVersion, restored.UID, restored.CreationTimestamp.Time = "", "restored", w.h.Now().Add(time.Hour)
				w.add(restored)
				w.setStatus("s", backup.Status)
				if restarted {
					w.restart()
				}
				w.useAlias("127.0.0.1")
				for range 2 {
					cr, err := w.reconcile("s")
					wantRefused(t, cr, err, v1alpha1.ReasonConflict)
				}
				wantApplied(t, w.settle("now"))
				w.useAlias("localhost")
				wantApplied(t, w.settle("now"))
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonConflict)
			})
		}
	}
}

// A forged baseline reveals neither whether a subscription exists nor its owner.
//
// contract: S17, S18, A5
func TestForgedBaselineRevealsNothing(t *testing.T) {
	for gname, g := range generations() {
		for where, endpoint := range map[string]string{"Here": "", "Nowhere": "http://nowhere"} {
			t.Run(gname+"/"+where, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("elsewhere/tok", secretToken), tokenSecret("other", otherToken), subscription("elsewhere/s", application("app"), externalRef("held")))
				w.declareReal(g)
				held := w.settle("elsewhere/s").Status.AtProvider.ID
				strange := w.byHand(byHandLike("stranger", "stranger", "theirs"))
				said := map[string]string{}
				for name, id := range sorted(map[string]string{"held": held, "strange": strange, "missing": "00000000-0000-4000-8000-000000000000"}) {
					b := record.Baseline{ID: id, Endpoint: w.Endpoint()}
					if endpoint != "" {
						b.Endpoint = endpoint
					}
					w.add(subscription(name, application("app"), tokenIn("other"), forgedBaseline(b), policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate)))
					for range 2 {
						cr, err := w.reconcile(name)
						wantRefused(t, cr, err, v1alpha1.ReasonConflict)
						said[cr.GetCondition(v1alpha1.TypeApplied).Message] = name
						if !w.stored(name).Status.Deployed && w.stored(name).Status.AtProvider.ID != "" {
							t.Errorf("%s is told of", name)
						}
					}
				}
				if len(said) != 1 {
					t.Errorf("they are told apart: %v", said)
				}
			})
		}
	}
}

// An observe-only resource keeps its subscription, whatever create is in flight when the provider
// ends.
//
// contract: S11, S12, S18
func TestObserverOutranksPendingCreate(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
	id := w.byHand(byHandLike("theirs", "app", "theirs"))
	w.add(subscription("observer", application("app"), externalName(id), policies(xpv2.ManagementActionObserve)))
	if _, err := w.reconcile("observer"); err != nil {
		t.Fatal(err)
	}
	w.add(subscription("asker", application("app")))
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut()))
	if _, err := w.reconcile("asker"); err == nil {
		t.Fatal("no error")
	}
	w.restart()
	for range 2 {
		if cr, err := w.reconcile("observer"); err != nil || cr.Status.AtProvider.ID != id {
			t.Errorf("it lost sight of it: %v", err)
		}
	}
}

// Of two unanswered creates for one ID, the older resource recovers the result, in any order after
// a restart.
//
// contract: S7, S11, S12
func TestOlderRecoversSharedID(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
	w.declareReal(emulator.InPlace)
	older := subscription("older", application("app"), externalRef("acme"))
	older.CreationTimestamp.Time = w.h.Now().Add(-time.Hour)
	w.add(older, subscription("younger", application("app"), tokenIn("other"), externalRef("acme")))
	for _, lost := range []struct {
		name  string
		fault emulator.Fault
	}{{"younger", emulator.Cut().Before()}, {"older", emulator.Cut().After()}} {
		w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, lost.fault))
		if _, err := w.reconcile(lost.name); err == nil {
			t.Fatal("no error")
		}
		w.restart()
	}
	if cr, err := w.reconcile("younger"); err == nil || baselineOf(t, cr) != nil {
		t.Errorf("the younger one takes what the other's create made: %v", err)
	}
	wantApplied(t, w.settle("older"))
	if got := w.only(); got.ID != "acme" || !w.HoldsToken("acme", secretToken) {
		t.Errorf("it was taken: %+v", got)
	}
	cr, err := w.reconcile("younger")
	wantRefused(t, cr, err, v1alpha1.ReasonConflict)
}

// If the annotations are removed before status is complete, they are restored, or the subscription
// is deleted with its resource.
//
// contract: S17, S32
func TestAnnotationsRemovedBeforeFirstRead(t *testing.T) {
	for gname, g := range generations() {
		for name, tc := range map[string]struct{ deleted, adopted bool }{
			"Held": {}, "Deleted": {deleted: true}, "Adopted": {adopted: true}, "AdoptedAndDeleted": {adopted: true, deleted: true},
		} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken))
				w.declareReal(g)
				policy := v1alpha1.SubscriptionAdoptNever
				if tc.adopted {
					w.byHand(byHandLike(secretToken, "app", "theirs"))
					policy = v1alpha1.SubscriptionAdoptIfUnique
				}
				w.add(subscription("s", application("app"), adopt(policy)))
				if _, err := w.reconcileUnread("s"); err != nil {
					t.Fatal(err)
				}
				w.edit("s", func(cr *v1alpha1.Subscription) { cr.Annotations = nil })
				if tc.deleted {
					w.wantCleanDelete("s")
					return
				}
				w.reconcileThrice("s")
				w.wantCleanDelete("s")
			})
		}
	}
}

// Another application in the baseline blocks neither the revocation nor the deletion of the owned
// subscription.
//
// contract: S17, S23, S32
func TestBaselineOfAnotherApplication(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			b := baselineOf(t, w.settle("s"))
			b.Fields[fieldApplicationID] = "another"
			forge := func(cr *v1alpha1.Subscription) { record.WriteBaseline(cr, *b) }

			w.edit("s", forge, status(v1alpha1.SubscriptionRevoked))
			w.reconcileThrice("s")
			if got := w.only().Status; got != "REVOKED" {
				t.Errorf("it is %s", got)
			}
			if got := baselineOf(t, w.stored("s")).Fields[fieldApplicationID]; got != "app" {
				t.Errorf("the record is not put back: it names %q", got)
			}

			w.edit("s", forge)
			w.remove("s")
			w.awaitGone("s")
			if left := w.Subscriptions(); len(left) > 0 {
				t.Errorf("it is left behind: %v", left)
			}
		})
	}
}

// Another application in the baseline yields no subscription of that application, existing or new.
//
// contract: S17, A1
func TestBaselineOfAnotherApplicationGetsNothing(t *testing.T) {
	for name, replaced := range map[string]bool{"Replaced": true, "Vanished": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app"), externalRef("acme")))
			b := baselineOf(t, w.settle("s"))
			b.Fields[fieldApplicationID] = "another"
			w.deleteByHand("acme")
			want := "app"
			if replaced {
				want = "another"
				w.byHand(byHandLike(otherToken, want, "acme"))
			}
			w.ResetJournal()

			w.edit("s", status(v1alpha1.SubscriptionRevoked), func(cr *v1alpha1.Subscription) { record.WriteBaseline(cr, *b) })
			w.reconcileThrice("s")
			if got := w.only().ApplicationID; got != want {
				t.Errorf("want a subscription of %q, got one of %q", want, got)
			}
			if replaced && reportsTokenApplied(w.stored("s")) {
				t.Error("its token is said to be applied")
			}
			w.remove("s")
			w.awaitGone("s")
			if n := w.Writes(); replaced && n > 0 {
				t.Errorf("%d writes to a stranger's", n)
			}
		})
	}
}
