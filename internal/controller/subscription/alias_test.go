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
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

// aliasOf returns another spelling of a gateway's URL or endpoint.
func aliasOf(url string) string { return strings.Replace(url, "127.0.0.1", "localhost", 1) }

// wantCleanDelete deletes a Subscription, and expects an empty gateway.
func (w *world) wantCleanDelete(name string) {
	w.t.Helper()
	w.remove(name)
	w.awaitGone(name)
	if n := len(w.Subscriptions()); n != 0 {
		w.t.Errorf("%d are left behind", n)
	}
}

// addConfig adds a provider config that leads to a URL, where the generation may be
// declared.
func (w *world) addConfig(name, url string, declared configv1alpha1.GatewayGeneration) {
	w.t.Helper()
	c := &configv1alpha1.ClusterProviderConfig{
		ObjectMeta: metav1.ObjectMeta{Name: name, Generation: 1},
		Spec: configv1alpha1.ClusterProviderConfigSpec{
			ConnectionSettings: configv1alpha1.ConnectionSettings{Endpoint: url},
			Credentials:        configv1alpha1.ClusterCredentials{Source: configv1alpha1.CredentialsNone},
		},
	}
	if declared != "" {
		c.Spec.Gateway = &configv1alpha1.GatewaySettings{Generation: declared}
	}
	w.add(c)
}

// through another provider config than the default.
func through(config string) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ProviderConfigReference.Name = config }
}

// paused until resumed.
func paused(cr *v1alpha1.Subscription) {
	annotated(meta.AnnotationKeyReconciliationPaused, "true")(cr)
}

func resumed(cr *v1alpha1.Subscription) {
	delete(cr.Annotations, meta.AnnotationKeyReconciliationPaused)
}

// aged dates a resource's creation back, or forward if the duration is negative.
func (w *world) aged(by time.Duration) change {
	return func(cr *v1alpha1.Subscription) { cr.CreationTimestamp.Time = w.h.Now().Add(-by) }
}

// loseResponse reconciles with a fault in the create, which may or may not take effect.
func (w *world) loseResponse(name string, f emulator.Fault) {
	w.t.Helper()
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, f))
	if _, err := w.reconcile(name); err == nil {
		w.t.Fatal("no error")
	}
}

// createInFlight starts a create whose response waits for the returned function, which in turn
// waits for the reconcile.
func (w *world) createInFlight(name string) (answer func()) {
	w.t.Helper()
	release, done := make(chan struct{}), make(chan struct{})
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Delay(release).After()))
	go func() {
		defer close(done)
		_, _ = w.reconcile(name)
	}()
	for len(w.Subscriptions()) == 0 {
		select {
		case <-done:
			w.t.Fatal("nothing is created")
		case <-time.After(time.Millisecond):
		}
	}
	return func() {
		close(release)
		<-done
	}
}

// accepted has the configuration confirm that it leads where it does.
func accepted(c *configv1alpha1.ClusterProviderConfig) {
	c.Annotations = map[string]string{configv1alpha1.AnnotationAcceptGateway: c.Spec.Endpoint}
}

// reconcileThrice returns the stored Subscription after three reconciles.
func (w *world) reconcileThrice(name string) (cr *v1alpha1.Subscription) {
	w.t.Helper()
	for range 3 {
		cr, _ = w.reconcile(name)
	}
	return cr
}

// wantNotOwned fails the test if a rival owns a subscription, or its token is applied there.
func (w *world) wantNotOwned(thief, id string) {
	w.t.Helper()
	if cr := w.stored(thief); cr != nil && (cr.Status.Deployed || cr.Status.AtProvider.ID != "") && cr.Status.AtProvider.ID == id {
		w.t.Errorf("%s holds %s", thief, id)
	}
	if w.HoldsToken(id, otherToken) {
		w.t.Errorf("%s has the token of %s", id, thief)
	}
}

// forgeBaseline has a Subscription record another resource's subscription.
func (w *world) forgeBaseline(id string) change {
	return func(cr *v1alpha1.Subscription) {
		record.WriteBaseline(cr, record.Baseline{ID: id, Endpoint: w.Endpoint(), Fields: map[string]string{fieldAPIID: "books", fieldApplicationID: "app"}})
		meta.SetExternalName(cr, id)
		application("app")(cr)
		status(v1alpha1.SubscriptionActive)(cr)
	}
}

// addUnread adds an older Subscription that is paused between its acknowledged create and the first
// read, so that its status keeps the create.
func (w *world) addUnread(name string, changes ...change) {
	w.t.Helper()
	w.add(subscription(name, append([]change{tokenIn("other"), w.aged(time.Hour)}, changes...)...))
	if cr, err := w.reconcileUnread(name); err != nil || cr.Status.CreateAttempt == nil {
		w.t.Fatalf("status confirms nothing: %v", err)
	}
	w.edit(name, paused)
}

// Status confirms one create, and no baseline that names another subscription. That subscription's
// owner keeps, updates and deletes it.
//
// contract: S12, S23, S32, A5
func TestConfirmedCreateCoversOneSubscription(t *testing.T) {
	for gname, g := range generations() {
		for _, what := range []string{"Idle", "Revoked", "Deleted"} {
			t.Run(gname+"/"+what, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				w.declareReal(g)
				w.addUnread("thief", application("mine"))
				w.add(subscription("s", application("app"), externalRef("acme")))
				id := w.settle("s").Status.AtProvider.ID
				w.edit("thief", w.forgeBaseline(id))
				w.restart()
				switch what {
				case "Revoked":
					w.edit("s", status(v1alpha1.SubscriptionRevoked))
					wantApplied(t, w.settle("s"))
				case "Deleted":
					w.remove("s")
					w.awaitGone("s")
				}
				w.edit("thief", resumed)
				w.reconcileThrice("thief")
				w.wantNotOwned("thief", id)
				got, there := w.Subscription(id)
				switch {
				case what == "Deleted" && there:
					t.Errorf("it is left behind: %+v", got)
				case what == "Revoked" && got.Status != "REVOKED", what == "Idle" && got.Status != "ACTIVE":
					t.Errorf("it is %s", got.Status)
				}
				if what == "Idle" {
					wantApplied(t, w.settle("s"))
				}
			})
		}
	}
}

// A confirmed create does not cover the result of another resource's lost create.
//
// contract: S11, S12, A5
func TestConfirmedCreateCoversNoLostResult(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
			w.declareReal(g)
			w.addUnread("thief", application("mine"))
			w.add(subscription("s", application("app"), externalRef("acme")))
			w.loseResponse("s", emulator.Cut().After())
			id := w.idOf("app")
			w.edit("thief", w.forgeBaseline(id), resumed)
			w.reconcileThrice("thief")
			wantApplied(t, w.settle("s"))
			w.wantNotOwned("thief", id)
			if held := w.ownedBy("s").ID; held != id {
				t.Errorf("it holds %s, and %s was made for it", held, id)
			}
		})
	}
}

// A create at another endpoint does not cover a lost create's result here, even if its record is
// edited to name this endpoint.
//
// contract: S11, S12, A5
func TestCreateElsewhereCoversNoLostResult(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
			w.declareReal(g)
			w.loseResponse("s", emulator.Cut().After())
			got := w.only()
			w.add(subscription("thief", tokenIn("other"), w.forgeBaseline(got.ID), forgedCreate(w, got.ID), w.aged(time.Hour)))
			w.setStatus("thief", v1alpha1.SubscriptionStatus{CreateAttempt: &v1alpha1.CreateAttempt{
				Endpoint: "http://elsewhere", Record: "x", ID: got.ID, APIID: "books", ApplicationID: "app", Time: new(metav1.NewTime(got.CreatedAt)),
			}})
			w.restart()
			for range 2 {
				cr, err := w.reconcile("thief")
				wantRefused(t, cr, err, v1alpha1.ReasonConflict)
			}
			wantApplied(t, w.settle("s"))
			w.wantNotOwned("thief", got.ID)
			if held := w.ownedBy("s").ID; held != got.ID {
				t.Errorf("it holds %s, and %s was made for it", held, got.ID)
			}
		})
	}
}

// idOf the one subscription of an application.
func (s testGateway) idOf(application string) string {
	s.t.Helper()
	id := ""
	for _, o := range s.Subscriptions() {
		if o.ApplicationID != application {
			continue
		}
		if id != "" {
			s.t.Fatalf("several subscriptions of %s", application)
		}
		id = o.ID
	}
	if id == "" {
		s.t.Fatalf("no subscription of %s", application)
	}
	return id
}

// Of two baselines, the winner has a confirmed create that can have made the subscription: by the
// requested ID or, if the gateway chooses IDs, by API and application, at that endpoint and within
// ten minutes.
//
// contract: S12, A5
func TestConfirmedCreateRanksFirst(t *testing.T) {
	type cheque = v1alpha1.CreateAttempt
	byID := func(v *cheque, id string) { v.ID = id }
	byApplication := func(v *cheque, _ string) { v.APIID, v.ApplicationID = "books", "app" }
	cases := map[string]struct {
		reason string
		change func(v *cheque, id string)
		// at is when the create was sent, relative to the subscription's creation.
		at   time.Duration
		wins bool
	}{
		"ID":                 {reason: "It was requested.", change: byID, wins: true},
		"Within":             {reason: "Clocks need not be the same.", change: byID, at: -9 * time.Minute, wins: true},
		"Before":             {reason: "The create was over by then.", change: byID, at: -11 * time.Minute},
		"After":              {reason: "It was there before the create.", change: byID, at: 11 * time.Minute},
		"AnotherID":          {reason: "Another one was requested.", change: func(*cheque, string) {}},
		"AnotherEndpoint":    {reason: "It was requested elsewhere.", change: func(v *cheque, id string) { v.ID, v.Endpoint = id, "http://elsewhere" }},
		"Application":        {reason: "Any ID may be the one that the gateway chose.", change: byApplication, wins: true},
		"AnotherApplication": {reason: "But for no other application.", change: func(v *cheque, _ string) { v.APIID, v.ApplicationID = "books", "mine" }},
		"AnotherAPI":         {reason: "Nor on another API.", change: func(v *cheque, _ string) { v.APIID, v.ApplicationID = "films", "app" }},
		"LongAgo":            {reason: "Nor at another time.", change: byApplication, at: -11 * time.Minute},
	}
	for gname, g := range generations() {
		for name, tc := range cases {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				w.declareReal(g)
				id := w.byHand(byHandLike(secretToken, "app", "acme"))
				w.add(subscription("older", w.forgeBaseline(id), w.aged(time.Hour)), subscription("younger", tokenIn("other"), w.forgeBaseline(id), w.aged(-time.Hour)))
				v := &cheque{Endpoint: w.Endpoint(), Record: "x", ID: "asked", Time: new(metav1.NewTime(w.only().CreatedAt.Add(tc.at)))}
				tc.change(v, id)
				w.setStatus("younger", v1alpha1.SubscriptionStatus{CreateAttempt: v})
				loser := "younger"
				if tc.wins {
					loser = "older"
				}
				for range 2 {
					cr, err := w.reconcile(loser)
					wantRefused(t, cr, err, v1alpha1.ReasonConflict)
					_, _ = w.reconcile("younger")
				}
				if has := w.stored("younger").Status.AtProvider.ID == id; has != tc.wins {
					t.Errorf("%s It is held: %t", tc.reason, has)
				}
			})
		}
	}
}

// A creator keeps its subscription if the provider ends before writing status and an older resource
// copies the baseline, whoever chose the ID.
//
// contract: S4, S11, S12
func TestCreatedStatusLost(t *testing.T) {
	for gname, g := range generations() {
		for name, where := range map[string]change{"Here": func(*v1alpha1.Subscription) {}, "AnotherName": through("other")} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
				w.declareReal(g)
				w.addConfig("other", aliasOf(w.URL()), "")
				// The first write after the response stores the baseline.
				after := 0
				w.h.RefuseWrites(func() bool {
					if w.count(http.MethodPost) > 0 {
						after++
					}
					return after > 1
				})
				_, _ = w.reconcile("s")
				w.h.RefuseWrites(nil)
				b := *baselineOf(t, w.stored("s"))
				if at := w.stored("s").Status.AtProvider; b.ID != w.only().ID || at.ID != "" {
					t.Fatalf("it is recorded to hold %q, and status says %q", b.ID, at.ID)
				}
				if name == "AnotherName" {
					b.Endpoint = aliasOf(b.Endpoint)
				}
				w.restart()
				w.add(subscription("thief", application("app"), tokenIn("other"), forgedBaseline(b), where))
				for range 2 {
					cr, err := w.reconcile("thief")
					wantRefused(t, cr, err, v1alpha1.ReasonConflict)
				}
				wantApplied(t, w.settle("s"))
				w.wantNotOwned("thief", b.ID)
				if got := w.only(); got.Status != "ACTIVE" {
					t.Errorf("the thief changed it: %+v", got)
				}
			})
		}
	}
}

// A resource that uses an alias does not get a subscription that was just created and is not in
// status yet.
//
// contract: S12, A5
func TestUnreadResultIsSafeFromAlias(t *testing.T) {
	for gname, g := range generations() {
		for name, restarted := range map[string]bool{"Running": false, "Restarted": true} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
				w.declareReal(g)
				w.addConfig("other", aliasOf(w.URL()), "")
				if _, err := w.reconcileUnread("s"); err != nil {
					t.Fatal(err)
				}
				got := w.only()
				b := record.Baseline{ID: got.ID, Endpoint: aliasOf(w.Endpoint()), GatewayID: w.GatewayID(), APIInternalID: got.APIID}
				w.add(subscription("thief", application("app"), tokenIn("other"), through("other"), forgedBaseline(b)))
				w.add(subscription("importer", application("app"), tokenIn("other"), through("other"), externalName(got.ID)))
				if restarted {
					w.restart()
				}
				for range 2 {
					cr, err := w.reconcile("thief")
					wantRefused(t, cr, err, v1alpha1.ReasonConflict)
					cr, err = w.reconcile("importer")
					wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
				}
				w.edit("s", status(v1alpha1.SubscriptionInactive))
				wantApplied(t, w.settle("s"))
				if got := w.only(); got.Status != "INACTIVE" {
					t.Errorf("it is %s", got.Status)
				}
			})
		}
	}
}

// addOwnerElsewhere adds an older Subscription that owns a subscription on its own gateway, which
// copies the real gateway's IDs but not its creation times.
func (w *world) addOwnerElsewhere(name, id string) {
	w.t.Helper()
	api := ""
	for _, a := range w.APIs() {
		if a.Handle == "books" {
			api = a.InternalID
		}
	}
	b := record.Baseline{ID: id, Endpoint: "http://elsewhere/api/management/v1", GatewayID: w.GatewayID(), APIInternalID: api}
	w.add(subscription(name, application("app"), tokenIn("other"), forgedBaseline(b)))
	w.setStatus(name, v1alpha1.SubscriptionStatus{Deployed: true, AtProvider: v1alpha1.SubscriptionObservation{
		ID: id, ExternalRefID: id, Endpoint: b.Endpoint, GatewayID: b.GatewayID, APIInternalID: api, APIID: "books", ApplicationID: "app", Status: "ACTIVE",
		CreationStamp: conditions.Microseconds(time.Unix(1, 0)),
	}})
}

// An owner on another gateway with the same gateway ID blocks no create, adoption, recovery,
// deletion or recreate here.
//
// contract: S7, S11, S12, S30, S33, A5, A11
func TestOwnerElsewhereBlocksNothing(t *testing.T) {
	recreated := func(happens func(w *world)) func(w *world) {
		return func(w *world) {
			held := w.settle("s").Status.AtProvider.ID
			w.addOwnerElsewhere("thief", held)
			w.deleteByHand(held)
			happens(w)
		}
	}
	asked := func(w *world) { w.addOwnerElsewhere("thief", "acme") }
	unanswered := func(w *world) { asked(w); w.loseResponse("s", emulator.Cut().After()) }
	cases := map[string]struct {
		happens func(w *world)
		deleted bool
	}{
		"Created":            {happens: asked},
		"FoundAgain":         {happens: unanswered},
		"FoundAfterRestart":  {happens: func(w *world) { unanswered(w); w.restart() }},
		"Deleted":            {happens: unanswered, deleted: true},
		"Adopted":            {happens: func(w *world) { w.addOwnerElsewhere("thief", w.byHand(byHandLike(secretToken, "app", "acme"))) }},
		"CreatedAgain":       {happens: recreated(func(*world) {})},
		"AgainByAnotherName": {happens: recreated(func(w *world) { w.useAlias("localhost"); w.config(accepted) })},
		"AgainWithoutStatus": {happens: recreated(func(w *world) { w.loseStatus("s") })},
	}
	for gname, g := range generations() {
		for name, tc := range cases {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
				w.declareReal(g)
				tc.happens(w)
				if tc.deleted {
					w.wantCleanDelete("s")
					return
				}
				w.edit("s", status(v1alpha1.SubscriptionInactive))
				wantApplied(t, w.settle("s"))
				got := w.only()
				if got.Status != "INACTIVE" || !w.HoldsToken(got.ID, secretToken) || w.count(http.MethodDelete) > 1 {
					t.Errorf("it is %+v, after %d DELETEs", got, w.count(http.MethodDelete))
				}
			})
		}
	}
}

// An owner recognises its subscription on a moved gateway. A baseline forged for the new address
// gets nothing, whatever the gateway's ID.
//
// contract: S12, S23, S36, A5
func TestGatewayMoves(t *testing.T) {
	for gname, g := range generations() {
		for name, id := range map[string]string{"SameID": "", "AnotherID": "new"} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
				w.declareReal(g)
				held := w.settle("s").Status.AtProvider.ID
				w.add(subscription("thief", application("app"), tokenIn("other"), forgedBaseline(record.Baseline{ID: held, Endpoint: aliasOf(w.Endpoint()), APIInternalID: w.only().APIID})))
				if id != "" {
					w.SetGatewayID(id)
				}
				w.useAlias("localhost")
				w.edit("s", status(v1alpha1.SubscriptionInactive))
				wantApplied(t, w.settle("s"))
				for range 2 {
					cr, err := w.reconcile("thief")
					wantRefused(t, cr, err, v1alpha1.ReasonConflict)
				}
				w.wantNotOwned("thief", held)
				if got := w.only(); got.Status != "INACTIVE" {
					t.Errorf("it is %s", got.Status)
				}
			})
		}
	}
}

// A pending create is recovered through an alias, and nothing is created twice. If the gateway
// chose the ID, a deletion reports what may be left behind.
//
// contract: S10, S11, S33, S36
func TestAliasWhileCreatePending(t *testing.T) {
	cases := map[string]func(w *world){
		"Plain":       func(*world) {},
		"NoAdoption":  func(w *world) { w.edit("s", adopt(v1alpha1.SubscriptionAdoptNever)) },
		"TokenEdited": func(w *world) { w.setToken("tok", otherToken) },
		"Restarted":   func(w *world) { w.restart() },
		"Back":        func(w *world) { _, _ = w.reconcile("s"); w.useAlias("127.0.0.1") },
		"Deleted":     func(w *world) { w.remove("s") },
	}
	for gname, g := range generations() {
		for name, happens := range cases {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
				w.declareReal(g)
				w.loseResponse("s", emulator.Cut().After())
				w.useAlias("localhost")
				happens(w)
				if name != "Deleted" {
					w.wait(time.Minute)
					checks := w.wantLostCreateFound(g == emulator.Legacy && name == "TokenEdited")
					cr := w.stored("s")
					if got := w.only(); got.ID != cr.Status.AtProvider.ID || w.count(http.MethodDelete) != checks {
						t.Errorf("it holds %q of %+v, after %d DELETEs", cr.Status.AtProvider.ID, got, w.count(http.MethodDelete))
					}
					return
				}
				w.awaitGone("s")
				if n := len(w.Subscriptions()); n != 0 && (g == emulator.InPlace || w.h.Events.Count("LeftBehind") == 0) {
					t.Errorf("%d are left behind, and %d events say so", n, w.h.Events.Count("LeftBehind"))
				}
			})
		}
	}
}

// Only the gateway that acknowledged a create can lag behind it.
//
// contract: S36
func TestEndpointChangesBeforeTheFirstRead(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			if _, err := w.reconcile("s"); err != nil || w.count(http.MethodPost) != 1 {
				t.Fatalf("create: %d POSTs, error %v", w.count(http.MethodPost), err)
			}
			other := w.newGateway(g, "another")
			w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Endpoint = other.Endpoint() })
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonGatewayChanged)
		})
	}
}

// An unanswered delete is repeated through an alias. An absence there counts only once the config
// accepts that gateway.
//
// contract: S33, S36
func TestAliasDuringDelete(t *testing.T) {
	for gname, g := range generations() {
		for name, f := range map[string]emulator.Fault{"NotDone": emulator.Cut().Before(), "Done": emulator.Cut().After()} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
				w.declareReal(g)
				w.settle("s")
				w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, f))
				w.remove("s")
				if _, err := w.reconcile("s"); err == nil {
					t.Fatal("no error")
				}
				w.useAlias("localhost")
				if name == "Done" {
					cr, err := w.reconcile("s")
					wantRefused(t, cr, err, v1alpha1.ReasonGatewayChanged)
					w.config(accepted)
				}
				w.awaitGone("s")
				if n := len(w.Subscriptions()); n != 0 {
					t.Errorf("%d are left behind", n)
				}
			})
		}
	}
}

// A paused resource's reservation on a silent gateway with the same gateway ID blocks nothing on
// the real gateway.
//
// contract: S11, S12, S18, S23, S32, A3, A5
func TestReservationElsewhereBlocksNothing(t *testing.T) {
	held := func(w *world) { w.settle("s") }
	later := func(w *world) { w.wait(24 * time.Hour) }
	foundAgain := func(w *world) { w.loseResponse("s", emulator.Cut().After()) }
	cases := map[string]struct {
		// before and after run before and after the reservation.
		before, after func(w *world)
		deleted       bool
	}{
		"Created":      {},
		"FoundAgain":   {after: foundAgain},
		"FoundAndGone": {after: foundAgain, deleted: true},
		"Imported": {after: func(w *world) {
			later(w)
			w.byHand(byHandLike(secretToken, "app", "acme"))
			w.edit("s", externalName("acme"))
		}},
		"Adopted":       {after: func(w *world) { later(w); w.byHand(byHandLike(secretToken, "app", "acme")) }},
		"Respelled":     {before: held, after: func(w *world) { later(w); w.useAlias("localhost") }},
		"RespelledSoon": {before: held, after: func(w *world) { w.useAlias("localhost") }},
		"Deleted":       {before: held, after: func(w *world) { w.useAlias("localhost") }, deleted: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
			w.declareReal(emulator.InPlace)
			if tc.before != nil {
				tc.before(w)
			}
			elsewhere := w.newGateway(emulator.InPlace, w.GatewayID())
			w.addConfig("elsewhere", elsewhere.URL(), configv1alpha1.GatewayGenerationInPlace)
			// The gateway reveals its ID with each subscription.
			elsewhere.byHand(byHandLike("x", "x", "x"))
			w.add(subscription("peek", application("x"), tokenIn("other"), externalName("x"), through("elsewhere")))
			w.settle("peek")
			w.add(subscription("thief", application("app"), tokenIn("other"), externalRef("acme"), through("elsewhere"), w.aged(time.Hour)))
			elsewhere.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().Before()))
			if _, err := w.reconcile("thief"); err == nil {
				t.Fatal("no error")
			}
			w.edit("thief", paused)
			if tc.after != nil {
				tc.after(w)
			}
			if tc.deleted {
				w.wantCleanDelete("s")
				return
			}
			w.edit("s", status(v1alpha1.SubscriptionInactive))
			wantApplied(t, w.settle("s"))
			if got := w.only(); got.ID != "acme" || got.Status != "INACTIVE" {
				t.Errorf("it is %+v", got)
			}
			// At no moment is a baseline alone enough.
			w.add(subscription("record", application("app"), tokenIn("other"), forgedBaseline(record.Baseline{ID: "acme", Endpoint: aliasOf(w.Endpoint()), GatewayID: w.GatewayID(), APIInternalID: w.only().APIID})))
			cr, err := w.reconcile("record")
			wantRefused(t, cr, err, v1alpha1.ReasonConflict)
			wantApplied(t, w.settle("s"))
		})
	}
}

// A paused resource's pending create does not block the import of a much later subscription.
//
// contract: S11, S18, A5
func TestOldPendingCreateBlocksNoImport(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("asker", application("app"), tokenIn("other"), externalRef("acme")))
			w.declareReal(g)
			w.loseResponse("asker", emulator.Cut().Before())
			w.edit("asker", paused)
			imports := func(after time.Duration) (*v1alpha1.Subscription, error) {
				w.wait(after)
				name := fmt.Sprint("s", after)
				id := w.byHand(byHandLike(secretToken, "app", "acme"))
				w.add(subscription(name, application("app"), externalName(id)))
				cr, err := w.reconcile(name)
				w.deleteByHand(id)
				return cr, err
			}
			cr, err := imports(5 * time.Minute)
			wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
			if cr, err = imports(6 * time.Minute); err != nil || !cr.Status.Deployed {
				t.Errorf("it is not imported: %v", err)
			}
		})
	}
}

// A subscription that existed before a create is neither recovered nor deleted, even if another
// resource has a record of it or owns its twin elsewhere.
//
// contract: S11, A5, A11
func TestExistingSubscriptionIsNoResult(t *testing.T) {
	for name, hide := range map[string]func(w *world, id string){
		"Record": func(w *world, id string) {
			w.add(subscription("thief", application("app"), forgedBaseline(record.Baseline{ID: id, Endpoint: w.Endpoint()}), paused))
		},
		"EarnedElsewhere": func(w *world, id string) { w.addOwnerElsewhere("thief", id) },
	} {
		for when, stays := range map[string]bool{"Stays": true, "Goes": false} {
			t.Run(name+"/"+when, func(t *testing.T) {
				w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), adopt(v1alpha1.SubscriptionAdoptNever)))
				w.declareReal(emulator.Legacy)
				id := w.byHand(byHandLike("by-hand", "app", ""))
				hide(w, id)
				w.loseResponse("s", emulator.Cut().Before())
				if !stays {
					w.edit("thief", func(cr *v1alpha1.Subscription) { cr.Finalizers = nil })
					w.remove("thief")
				}
				if cr := w.settle("s"); cr.Status.AtProvider.ID == id {
					t.Error("it holds what was made by hand")
				}
				w.remove("s")
				w.awaitGone("s")
				if got := w.only(); got.ID != id {
					t.Errorf("left is %+v", got)
				}
			})
		}
	}
}

// The message about an ambiguous result lists IDs only if status confirms the create.
//
// contract: S11, A5
func TestUnconfirmedRecordRevealsNoIDs(t *testing.T) {
	for name, asked := range map[string]bool{"Asked": true, "Forged": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
			w.declareReal(emulator.Legacy)
			if asked {
				w.add(subscription("s", application("app")))
				w.loseResponse("s", emulator.Cut().Before())
			}
			ids := []string{w.byHand(byHandLike("a", "app", "")), w.byHand(byHandLike("b", "app", ""))}
			if !asked {
				w.add(subscription("s", application("nobody"), forgedCreate(w, "zzz")))
			}
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonAmbiguousAttempt)
			said := cr.GetCondition(v1alpha1.TypeApplied).Message
			for _, id := range ids {
				if strings.Contains(said, id) != asked {
					t.Errorf("it says: %s", said)
				}
			}
			if !asked {
				// As the message advises.
				w.edit("s", func(cr *v1alpha1.Subscription) { delete(cr.Annotations, v1alpha1.AnnotationCreateAttempt) })
				wantApplied(t, w.settle("s"))
			}
		})
	}
}

// If a create races the ID's owner at an alias, the subscription exists once and is not deleted,
// whoever wins.
//
// contract: S12, A11
func TestCreateRacesOwnerAtAlias(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app"), externalRef("acme")))
	w.declareReal(emulator.InPlace)
	w.settle("s")
	w.addConfig("other", aliasOf(w.URL()), "")
	w.add(subscription("taker", application("app"), tokenIn("other"), externalRef("acme"), through("other")))
	w.deleteByHand("acme")
	deletes := w.count(http.MethodDelete)
	answer := w.createInFlight("taker")
	_, _ = w.reconcile("s")
	answer()
	for range 3 {
		_, _ = w.reconcile("taker")
		_, _ = w.reconcile("s")
	}
	if got := w.only(); got.ID != "acme" || w.count(http.MethodDelete) != deletes {
		t.Errorf("it is %+v, after %d DELETEs", got, w.count(http.MethodDelete)-deletes)
	}
	if w.stored("s").Status.Deployed == w.stored("taker").Status.Deployed {
		t.Error("not one of them has it")
	}
}

// A list that briefly misses a lost create's result causes no second subscription, as long as the
// same create is repeated.
//
// contract: S11
func TestListMissesLostResult(t *testing.T) {
	cases := map[string]struct {
		generation emulator.Generation
		edited     bool
	}{
		"InPlace":       {generation: emulator.InPlace},
		"InPlaceEdited": {generation: emulator.InPlace, edited: true},
		"Legacy":        {generation: emulator.Legacy},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.generation, tokenSecret("tok", secretToken), subscription("s", application("app")))
			w.declareReal(tc.generation)
			w.loseResponse("s", emulator.Cut().After())
			if tc.edited {
				w.setToken("tok", otherToken)
			}
			w.wait(2 * time.Minute)
			empty := emulator.Raw(http.StatusOK, "application/json", `{"count":0,"subscriptions":[]}`)
			w.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
				if r.IsList() {
					return &empty
				}
				return nil
			}))
			_, _ = w.reconcile("s")
			w.ClearFaults()
			wantApplied(t, w.settle("s"))
			if n := len(w.Subscriptions()); n != 1 {
				t.Errorf("%d are there", n)
			}
		})
	}
}

// Of two resources that request one ID through different aliases, one wins and nothing is created
// twice, in any order and with any lost response.
//
// contract: S11, S12
func TestTwoAliasesOneOwner(t *testing.T) {
	faults := map[string]*emulator.Fault{"Answered": nil, "LostAfter": new(emulator.Cut().After()), "LostBefore": new(emulator.Cut().Before())}
	for gname, g := range generations() {
		for fname, f := range faults {
			for first, second := range map[string]string{"older": "younger", "younger": "older"} {
				t.Run(gname+"/"+fname+"/"+first, func(t *testing.T) {
					w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
					w.declareReal(g)
					w.addConfig("other", aliasOf(w.URL()), "")
					w.add(subscription("older", application("app"), externalRef("acme"), w.aged(time.Second)))
					w.add(subscription("younger", application("app"), externalRef("acme"), through("other")))
					if f != nil {
						w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, *f))
					}
					holders := func() (n int) {
						for _, name := range []string{first, second} {
							if w.stored(name).Status.Deployed {
								n++
							}
						}
						return n
					}
					for round := range 6 {
						for _, name := range []string{first, second} {
							_, _ = w.reconcile(name)
							if holders() > 1 {
								t.Fatal("both hold it")
							}
						}
						if round == 3 {
							w.restart()
						}
						w.wait(20 * time.Second)
					}
					if n := len(w.Subscriptions()); n != 1 || holders() != 1 {
						t.Errorf("%d are there, and %d objects hold one", n, holders())
					}
				})
			}
		}
	}
}

// A lost create's result on a legacy gateway is not taken through an alias, nor through a config
// that declares the gateway in-place.
//
// contract: S11, S12, S18, A5
func TestLostResultIsSafeFromAlias(t *testing.T) {
	ways := map[string]func(w *world) (endpoint string){
		"OtherName": func(w *world) string {
			w.addConfig("other", aliasOf(w.URL()), "")
			return aliasOf(w.Endpoint())
		},
		"Declared": func(w *world) string {
			w.addConfig("other", w.URL(), configv1alpha1.GatewayGenerationInPlace)
			return w.Endpoint()
		},
	}
	for how, way := range ways {
		for _, what := range []string{"Import", "Attempt"} {
			for name, restarted := range map[string]bool{"Running": false, "Restarted": true} {
				t.Run(how+"/"+what+"/"+name, func(t *testing.T) {
					w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("s", application("app")))
					w.declareReal(emulator.Legacy)
					endpoint := way(w)
					w.loseResponse("s", emulator.Cut().After())
					if restarted {
						w.restart()
					}
					id := w.only().ID
					forged := externalName(id)
					if what == "Attempt" {
						forged = func(cr *v1alpha1.Subscription) {
							record.WriteAttempt(cr, record.Attempt{RequestedID: "zzz", AbsentBefore: true, Endpoint: endpoint, APIID: "books", ApplicationID: "app", Known: []string{}, Outcome: record.Pending})
						}
					}
					w.add(subscription("thief", application("app"), tokenIn("other"), through("other"), status(v1alpha1.SubscriptionRevoked), forged))
					w.reconcileThrice("thief")
					wantApplied(t, w.settle("s"))
					w.wantNotOwned("thief", id)
					if got := w.ownedBy("s"); got.ID != id || got.Status != "ACTIVE" {
						t.Errorf("it is %+v, and %s was made for it", got, id)
					}
				})
			}
		}
	}
}

// An edited spec waits until the pending create has settled, even through an alias.
//
// contract: S11, S33
func TestEditAndAliasWhileCreatePending(t *testing.T) {
	for gname, g := range generations() {
		for rname, respelled := range map[string]bool{"Stays": false, "Respelled": true} {
			t.Run(gname+"/"+rname, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken))
				w.declareReal(g)
				w.add(subscription("s", application("app")))
				w.loseResponse("s", emulator.Cut().Before())
				w.setToken("tok", otherToken)
				if g == emulator.InPlace {
					w.edit("s", externalRef("acme"))
				}
				if respelled {
					w.useAlias("localhost")
					w.declareReal(g)
				}
				for range 3 {
					_, _ = w.reconcile("s")
				}
				early := len(w.Subscriptions())
				w.byHand(byHandLike(secretToken, "app", "uid-s")) // The create takes effect late.
				for range 6 {
					_, _ = w.reconcile("s")
					w.wait(time.Minute)
				}
				if n := len(w.Subscriptions()); n != 1 {
					t.Errorf("%d are there, %d of them before the create took effect", n, early)
				}
				w.wantCleanDelete("s")
			})
		}
	}
}

// An event reports a lost create's result that may remain when the resource moves to another config
// or gateway.
//
// contract: S11, S33, S36
func TestMovedWhileCreatePending(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken))
			w.declareReal(g)
			w.add(subscription("s", application("app")))
			w.loseResponse("s", emulator.Cut().After())
			elsewhere := w.newGateway(g, "another")
			w.addConfig("elsewhere", elsewhere.URL(), configv1alpha1.GatewayGeneration(g))
			w.edit("s", through("elsewhere"))
			for range 4 {
				_, _ = w.reconcile("s")
				w.wait(time.Minute)
			}
			if said := w.h.Events.Messages("LeftBehind"); len(said) != 1 || !strings.Contains(said[0], w.Endpoint()) || !strings.Contains(said[0], "uid-s") {
				t.Errorf("want to be told once where which ID was requested, got %q", said)
			}
			w.remove("s")
			w.awaitGone("s")
			if n, m := len(w.Subscriptions()), len(elsewhere.Subscriptions()); n+m != 0 && w.h.Events.Count("LeftBehind") == 0 {
				t.Errorf("%d and %d are left behind, and nothing says so", n, m)
			}
		})
	}
}

// A younger resource with a matching lost create at an alias does not take an older resource's lost
// or unreported result.
//
// contract: S11, S12, A5
func TestOlderResultIsSafeFromAliasCreate(t *testing.T) {
	for gname, g := range generations() {
		for _, what := range []string{"Lost", "Unreported", "JustCreated", "Deleted"} {
			t.Run(gname+"/"+what, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
				w.declareReal(g)
				w.addConfig("other", aliasOf(w.URL()), configv1alpha1.GatewayGeneration(g))
				w.add(subscription("s", application("app"), externalRef("acme"), w.aged(time.Hour)))
				w.add(subscription("thief", application("app"), tokenIn("other"), externalRef("acme"), through("other")))
				w.loseResponse("thief", emulator.Cut().Before())
				switch what {
				case "Unreported":
					w.createWithoutStatus("s")
				case "JustCreated":
					if _, err := w.reconcile("s"); err != nil {
						t.Fatal(err)
					}
				default:
					w.loseResponse("s", emulator.Cut().After())
				}
				id := w.idOf("app")
				w.wait(3 * time.Minute)
				if what == "Deleted" {
					w.remove("thief")
					w.reconcileThrice("thief")
					if _, there := w.Subscription(id); !there {
						t.Error("what s requested is deleted with another object")
					}
					return
				}
				w.reconcileThrice("thief")
				w.reconcileThrice("s")
				w.wantNotOwned("thief", id)
				wantApplied(t, w.stored("s"))
			})
		}
	}
}

// An empty replacement looks like data loss until it answers a create. That create is rolled back,
// and the original can be revoked once its gateway is back.
//
// contract: S36, S23
func TestReplacedByEmptyGateway(t *testing.T) {
	cases := map[string]struct {
		reason   string
		refusing bool
		left     int
	}{
		"TakenBack": {reason: "Nothing stays at the wrong gateway."},
		"Left":      {reason: "What cannot be deleted is told of.", refusing: true, left: 1},
	}
	for gname, g := range generations() {
		for name, tc := range cases {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s"))
				w.settle("s")
				first, held := w.GatewayID(), w.only()
				w.SetGatewayID("another")
				w.DeleteSubscription(held.ID)
				if tc.refusing {
					w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Status(http.StatusForbidden, "no")))
				}
				for range 3 {
					cr, err := w.reconcile("s")
					wantRefused(t, cr, err, v1alpha1.ReasonGatewayChanged)
				}
				left := w.Subscriptions()
				if told, posts := w.h.Events.Count("LeftBehind"), w.count(http.MethodPost); len(left) != tc.left || told != tc.left || posts != 2 {
					t.Errorf("%s\n%d are left and %d told of, after %d POSTs", tc.reason, len(left), told, posts)
				}

				for _, s := range left {
					w.DeleteSubscription(s.ID)
				}
				w.SetGatewayID(first)
				w.AddSubscription(held, secretToken)
				w.edit("s", status(v1alpha1.SubscriptionRevoked))
				w.settle("s")
				if got := w.only(); got.ID != held.ID || got.Status != "REVOKED" {
					t.Errorf("the first gateway has %+v", got)
				}
			})
		}
	}
}

// A subscription's absence on a gateway with another ID does not end the deletion, unless it was
// deleted there.
//
// contract: S32, S36
func TestDeletedAtAnotherGatewayID(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("lacked"), subscription("there", tokenIn("other")))
	w.addPlan("Gold")
	w.settle("there")
	w.DeleteSubscription(w.settle("lacked").Status.AtProvider.ID)
	w.SetGatewayID("another")
	w.remove("lacked")
	if _, err := w.reconcile("lacked"); err == nil || !strings.Contains(err.Error(), `gateway "another" answers`) {
		t.Errorf("want the deletion to wait, got %v", err)
	}
	w.remove("there")
	w.awaitGone("there")
}

// Once the first gateway is back, its subscription is not taken for deleted, and the back-off ends.
//
// contract: S36, A10
func TestFirstGatewayIsBack(t *testing.T) {
	for name, after := range map[string]time.Duration{"BeforeTheNextList": time.Second, "AfterIt": time.Minute} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s"))
			w.h.DriftInterval = 30 * time.Second
			w.restart()
			w.addPlan("Gold")
			w.settle("s")
			first, held := w.GatewayID(), w.only()
			w.SetGatewayID("another")
			w.DeleteSubscription(held.ID)
			w.wait(time.Minute)
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonGatewayChanged)

			w.SetGatewayID(first)
			w.AddSubscription(held, secretToken)
			w.ResetJournal()
			w.wait(after)
			if _, err := w.reconcile("s"); err != nil || w.count(http.MethodPost) != 0 {
				t.Errorf("%d POSTs: %v", w.count(http.MethodPost), err)
			}
		})
	}
}

// Without a response it is unknown which gateway got a create. A possible result on another gateway
// is neither owned nor deleted, and is reported once.
//
// contract: S36
func TestResponseOfAnotherGatewayIsLost(t *testing.T) {
	cases := map[string]struct {
		generation       emulator.Generation
		hasPlan, deleted bool
	}{
		"APlanTellsItsID":       {generation: emulator.Legacy, hasPlan: true},
		"WhatIsFoundTellsItsID": {generation: emulator.Legacy},
		"Deleted":               {generation: emulator.Legacy, deleted: true},
		"UnderTheSameID":        {generation: emulator.InPlace},
		"DeletedUnderTheSameID": {generation: emulator.InPlace, deleted: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.generation, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			held := w.only().ID
			w.SetGatewayID("another")
			w.DeleteSubscription(held)
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
			if _, err := w.reconcile("s"); err == nil {
				t.Fatal("want the answer lost")
			}
			if tc.deleted {
				w.remove("s")
			}
			if tc.hasPlan {
				w.addPlan("Gold")
			}
			for range 3 {
				cr, err := w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonGatewayChanged)
			}
			if left, told := len(w.Subscriptions()), w.h.Events.Count("LeftBehind"); left != 1 || told != 1 || w.ownedID() != held {
				t.Errorf("%d are left and %d told of; it holds %s, want %s", left, told, w.ownedID(), held)
			}
		})
	}
}

// leaveCopy replaces the first gateway by another, and loses the response to the recreate.
func (w *world) leaveCopy() {
	w.t.Helper()
	w.wait(time.Minute)
	w.SetGatewayID("another")
	w.DeleteSubscription(w.only().ID)
	w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
	if _, err := w.reconcile("s"); err == nil {
		w.t.Fatal("want the answer lost")
	}
}

// swapFor replaces the gateway by another that has the given subscription, with its own creation
// time.
func (w *world) swapFor(gatewayID string, s emulator.Subscription) {
	w.wait(time.Minute)
	w.DeleteSubscription(s.ID)
	w.SetGatewayID(gatewayID)
	w.AddSubscription(s, secretToken)
}

// contract: S36
func TestCopyIsOwnedOnlyIfAccepted(t *testing.T) {
	cases := map[string]func(*world){
		"Later":        func(*world) {},
		"Deleted":      func(w *world) { w.remove("s") },
		"CreatedAgain": func(w *world) { w.wait(time.Hour); w.DeleteSubscription("uid-s"); w.settle("s") },
	}
	for name, meanwhile := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			first, held := w.GatewayID(), w.only()
			w.leaveCopy()
			w.swapFor(first, held)
			wantApplied(t, w.settle("s"))
			meanwhile(w)

			w.swapFor("another", held)
			w.restart()
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonGatewayChanged)
			if got := baselineOf(t, cr).GatewayID; got != first {
				t.Errorf("it is held at gateway %q, want %q", got, first)
			}

			w.config(accepted)
			if _, err := w.reconcile("s"); err != nil {
				t.Errorf("once it is confirmed: %v", err)
			}
		})
	}
}

// contract: S36
func TestRenamedGatewayHasNoCopy(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
	w.settle("s")
	w.DeleteSubscription("uid-s")
	w.settle("s")
	w.SetGatewayID("renamed")
	wantApplied(t, w.settle("s"))
}

// A copy grants access as the original did, so it is revoked too.
//
// contract: S23, S36
func TestCopyIsRevoked(t *testing.T) {
	cases := map[string]struct {
		reason string
		before func(*world)
		asked  v1alpha1.SubscriptionStatusValue
		want   string
	}{
		"Revoked":   {reason: "Access is taken away.", before: func(*world) {}, asked: v1alpha1.SubscriptionRevoked, want: "REVOKED"},
		"Suspended": {reason: "Also for a while.", before: func(*world) {}, asked: v1alpha1.SubscriptionInactive, want: "INACTIVE"},
		"RevokedAgain": {
			reason: "Nobody gives it back.", asked: v1alpha1.SubscriptionRevoked, want: "REVOKED",
			before: func(w *world) {
				_, _ = w.reconcile("s")
				w.changeByHand("uid-s", map[string]any{"status": "ACTIVE"})
			},
		},
		"NotGiven": {
			reason: "None is given at a gateway that nobody confirmed.", asked: v1alpha1.SubscriptionActive, want: "INACTIVE",
			before: func(w *world) {
				w.changeByHand("uid-s", map[string]any{"status": "INACTIVE"})
			},
		},
		"ByAnotherName": {
			reason: "It is a copy under any address while its create is open.", asked: v1alpha1.SubscriptionRevoked, want: "REVOKED",
			before: func(w *world) {
				w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Endpoint = aliasOf(c.Spec.Endpoint) })
			},
		},
		"ObservedOnly": {
			reason: "Management policies hold.", asked: v1alpha1.SubscriptionRevoked, want: "ACTIVE",
			before: func(w *world) { w.edit("s", policies("Observe")) },
		},
		"Stranger": {
			reason: "What merely has the ID is left alone.", asked: v1alpha1.SubscriptionRevoked, want: "ACTIVE",
			before: func(w *world) {
				s := w.only()
				s.ApplicationID = "stranger"
				w.swapFor("another", s)
			},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
			w.settle("s")
			w.leaveCopy()
			w.edit("s", status(tc.asked))
			tc.before(w)
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonGatewayChanged)
			if got := w.only().Status; got != tc.want {
				t.Errorf("%s\nit is %s, want %s", tc.reason, got, tc.want)
			}
			if got := cr.Status.AtProvider.Status; got != "ACTIVE" {
				t.Errorf("status tells that the original is %s", got)
			}
		})
	}
}

// A resource cannot revoke another resource's subscription by passing it off as a copy.
//
// contract: S36
func TestForgedCopy(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app")))
	b := *baselineOf(t, w.settle("s"))
	b.Endpoint, b.GatewayID, b.RecreateSent = aliasOf(b.Endpoint), "former", true
	w.addConfig("alias", b.Endpoint, "")
	w.add(subscription("thief", through("alias"), application("app"), forgedBaseline(b), status(v1alpha1.SubscriptionRevoked)))
	w.reconcileThrice("thief")
	if n := w.count(http.MethodPut); n != 0 {
		t.Errorf("%d PUTs; it is %s", n, w.only().Status)
	}
}
