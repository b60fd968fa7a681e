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

package connection

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An cacheFixture is a pool that reads an emulated gateway for all.
type cacheFixture struct {
	*fixture
	*emulator.Server

	mu    sync.Mutex
	woken []string
}

func newCacheFixture(t *testing.T) *cacheFixture {
	t.Helper()
	return newCacheFixtureOf(t, emulator.InPlace)
}

func newCacheFixtureOf(t *testing.T, generation emulator.Generation) *cacheFixture {
	t.Helper()
	g, err := emulator.Start(t.Context(), emulator.Options{Generation: generation})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(g.Close)
	w := &cacheFixture{fixture: newFixture(t, config(g.URL(), without)), Server: g}
	w.o.DriftInterval = 30 * time.Second
	w.o.Enqueue = func(of gateway.Kind, cause gatewaycache.Cause, who []types.NamespacedName) {
		w.mu.Lock()
		defer w.mu.Unlock()
		for _, name := range who {
			w.woken = append(w.woken, string(of)+" "+name.Name+" "+string(cause))
		}
	}
	return w
}

func cachedRead(name string) ReadOptions {
	return ReadOptions{Subscriber: types.NamespacedName{Namespace: "team", Name: name}}
}

// tick reads what is due.
func (w *cacheFixture) tick(ctx context.Context) []string {
	for _, o := range w.activeCaches() {
		o.refresh(ctx)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	out := w.woken
	w.woken = nil
	slices.Sort(out)
	return out
}

// Many managed resources of all kinds cost one list per kind, and those are woken whose
// object changed.
//
// contract: A10, S30
func TestObserve(t *testing.T) {
	w := newCacheFixture(t)
	w.AddAPI("books")
	plan, _ := w.AddPlan("Gold")
	var ids []string
	for _, name := range []string{"a", "b", "c"} {
		status, s := w.Do(http.MethodPost, "/subscriptions", map[string]any{"apiId": "books", "subscriptionToken": name, "externalRefId": name})
		if status != http.StatusCreated {
			t.Fatalf("cannot create by hand: %d %v", status, s)
		}
		ids = append(ids, name)
	}
	w.ResetJournal()
	gw := w.must(t)
	for range 3 {
		for _, id := range ids {
			if s, err := gw.ObserveSubscription(t.Context(), cachedRead(id), id); err != nil || s.ID != id {
				t.Fatalf("%v, %v", s, err)
			}
		}
		if p, err := gw.ObserveSubscriptionPlan(t.Context(), cachedRead("gold"), plan.ID); err != nil || p.PlanName != "Gold" {
			t.Fatalf("%v, %v", p, err)
		}
		if a, err := gw.ObserveRestAPI(t.Context(), cachedRead("books"), "books"); err != nil || a.Metadata.Name != "books" || !a.Listed {
			t.Fatalf("%v, %v", a, err)
		}
		if woken := w.tick(t.Context()); len(woken) > 0 {
			t.Errorf("woken: %v", woken)
		}
	}
	if n := w.Count(emulator.Match{}); n != 3 {
		t.Errorf("%d requests, want one list of each kind", n)
	}

	w.SetSubscriptionStatus("b", "INACTIVE")
	w.DeletePlan(plan.ID)
	w.clock.advance(29 * time.Second)
	want := []string{"Subscription b changed", "SubscriptionPlan gold vanished"}
	if woken := w.tick(t.Context()); !slices.Equal(woken, want) {
		t.Errorf("woken: %v, want %v", woken, want)
	}
}

// A resource can subscribe to a second object, which shares the list.
//
// contract: S40
func TestObserveSecond(t *testing.T) {
	w := newCacheFixture(t)
	w.AddAPI("books")
	gw, read := w.must(t), cachedRead("s")
	for _, id := range []string{"a", "b"} {
		w.Do(http.MethodPost, "/subscriptions", map[string]any{"apiId": "books", "subscriptionToken": id, "externalRefId": id})
	}
	change := func(id, status string, want ...string) {
		t.Helper()
		w.SetSubscriptionStatus(id, status)
		w.clock.advance(30 * time.Second)
		if got := w.tick(t.Context()); !slices.Equal(got, want) {
			t.Errorf("%s is %s: enqueued %v, want %v", id, status, got, want)
		}
	}
	for _, id := range []string{"a", "b"} {
		read.Second = id == "b"
		if _, err := gw.ObserveSubscription(t.Context(), read, id); err != nil {
			t.Fatal(err)
		}
	}
	change("b", "INACTIVE", "Subscription s changed")
	gw.ForgetSecond(Subscriber{Kind: gateway.KindSubscription, Name: read.Subscriber})
	change("b", "REVOKED")
	change("a", "INACTIVE", "Subscription s changed")
}

// What was written is read again for itself, whatever was read for all.
//
// contract: A10
func TestObserveOwnWrite(t *testing.T) {
	w := newCacheFixture(t)
	w.AddAPI("books")
	gw := w.must(t)
	if _, err := gw.ObserveSubscription(t.Context(), cachedRead("s"), "acme"); !gateway.IsNotFound(err) {
		t.Fatalf("it is not there yet: %v", err)
	}
	if _, err := gw.CreateSubscription(t.Context(), gateway.SubscriptionCreate{ExternalRefID: "acme", APIID: "books", SubscriptionToken: "token"}); err != nil {
		t.Fatal(err)
	}
	if s, err := gw.ObserveSubscription(t.Context(), cachedRead("s"), "acme"); err != nil || s.Status != "ACTIVE" {
		t.Fatalf("it was created: %v, %v", s, err)
	}
	if _, err := gw.UpdateSubscription(t.Context(), "acme", gateway.SubscriptionUpdate{Status: "INACTIVE"}); err != nil {
		t.Fatal(err)
	}
	if s, err := gw.ObserveSubscription(t.Context(), cachedRead("s"), "acme"); err != nil || s.Status != "INACTIVE" {
		t.Errorf("it was changed: %v, %v", s, err)
	}
	if err := gw.DeleteSubscription(t.Context(), "acme"); err != nil {
		t.Fatal(err)
	}
	if s, err := gw.ObserveSubscription(t.Context(), cachedRead("s"), "acme"); !gateway.IsNotFound(err) {
		t.Errorf("it was deleted: %v, %v", s, err)
	}
}

// A managed resource looks through one connection: nothing is read for one that looks
// elsewhere, or is gone.
//
// contract: A7
func TestSubscribesThroughOneClient(t *testing.T) {
	w := newCacheFixture(t)
	w.AddAPI("books")
	before := w.must(t)
	if _, err := before.ObserveRestAPI(t.Context(), cachedRead("books"), "books"); err != nil {
		t.Fatal(err)
	}
	pc := get(t, w.fixture, "team", "pc", &v1alpha1.ProviderConfig{})
	pc.Spec.Endpoint, pc.Generation = w.URL()+"/", pc.Generation+1
	pc.Spec.Timeout = nil
	pc.Spec.TLS = &v1alpha1.TLSSettings{InsecureSkipVerify: true}
	w.update(t, pc)
	after := w.must(t)
	if before.gate == after.gate {
		t.Fatal("it is the same connection")
	}
	if woken, want := w.tick(t.Context()), []string{"RestApi books reconnected"}; !slices.Equal(woken, want) {
		t.Errorf("nobody reads for it any more; woken: %v, want %v", woken, want)
	}
	if len(w.endpoints) != 1 {
		t.Errorf("%d endpoints are remembered", len(w.endpoints))
	}
	who := Subscriber{gateway.KindRestAPI, cachedRead("books").Subscriber}
	if _, err := after.ObserveRestAPI(t.Context(), cachedRead("books"), "books"); err != nil || !w.IsSubscribed(who) {
		t.Fatalf("it is not watched: %v", err)
	}
	w.BeginRead(who)
	if w.IsSubscribed(who) {
		t.Error("it is watched although nobody has looked again")
	}
	if n := before.gate.caches.caches[restAPIs].Subscribers(); n != 0 {
		t.Errorf("%d look through the former connection", n)
	}
	w.Unsubscribe(who)
	w.ResetJournal()
	w.clock.advance(time.Minute)
	w.tick(t.Context())
	if n := w.Count(emulator.Match{}); n != 0 || w.IsSubscribed(who) {
		t.Errorf("%d requests for nobody", n)
	}
}

// Nothing is read with what a configuration no longer says, and all goes on once it
// says it again.
//
// contract: C2
func TestObserveWithoutConfig(t *testing.T) {
	w := newCacheFixture(t)
	w.AddAPI("books")
	gw := w.must(t)
	if _, err := gw.ObserveRestAPI(t.Context(), cachedRead("books"), "books"); err != nil {
		t.Fatal(err)
	}
	pc := get(t, w.fixture, "team", "pc", &v1alpha1.ProviderConfig{})
	says := func(ca *v1alpha1.TLSSettings) {
		pc.Spec.TLS, pc.Generation = ca, pc.Generation+1
		w.update(t, pc)
	}
	before := pc.Spec.TLS
	says(&v1alpha1.TLSSettings{CASecretRef: &v1alpha1.SecretKeyReference{Name: "nowhere", Key: "ca"}})
	if _, err := w.For(t.Context(), Ref{Kind: v1alpha1.ProviderConfigKind, Namespace: "team", Name: "pc"}, "team"); ProblemOf(err) == "" {
		t.Fatalf("want it broken, got %v", err)
	}
	w.ResetJournal()
	w.clock.advance(time.Minute)
	w.tick(t.Context())
	if n := w.Count(emulator.Match{}); n != 0 {
		t.Errorf("%d requests with a configuration that is broken", n)
	}
	says(before)
	w.must(t)
	w.DeleteAPI("books")
	if woken, want := w.tick(t.Context()), []string{"RestApi books vanished"}; !slices.Equal(woken, want) {
		t.Errorf("woken: %v, want %v", woken, want)
	}
}

// Nothing in an API tells its gateway's ID. An object that has recorded none would fill any
// gateway, and no Subscription can refer to one that has recorded another.
//
// contract: A10, S36
func TestNewGatewayIDEnqueuesAPIs(t *testing.T) {
	w := newCacheFixture(t)
	gw := w.must(t)
	w.AddAPI("books")
	w.AddPlan("Gold")
	if _, err := gw.ObserveRestAPI(t.Context(), cachedRead("books"), "books"); err != nil {
		t.Fatal(err)
	}
	wakes := func(reason string, want ...string) {
		t.Helper()
		if _, err := gw.ListSubscriptionPlans(t.Context()); err != nil {
			t.Fatal(err)
		}
		if got := w.tick(t.Context()); !slices.Equal(got, want) {
			t.Errorf("%s\nwoken: %v, want %v", reason, got, want)
		}
	}
	wakes("An API is mostly there before anything tells the ID.", "RestApi books reconnected")
	w.SetGatewayID("other")
	wakes("It is another one.", "RestApi books reconnected")
	wakes("Once.")
}

// All who know their plan by its name share one list, whatever the names and whether they are
// there, and are woken when theirs comes to mean another plan.
//
// contract: A10, S25
func TestObservePlanID(t *testing.T) {
	w := newCacheFixture(t)
	gw := w.must(t)
	finds := func(reason string, l ReadOptions, name, want string, lists int) {
		t.Helper()
		w.ResetJournal()
		got, err := gw.ObservePlanID(t.Context(), l, name)
		if n := w.Count(emulator.Match{}); err != nil || got != want || n != lists {
			t.Errorf("%s\ngot %q, %v by %d lists, want %q by %d", reason, got, err, n, want, lists)
		}
	}
	wakes := func(reason string, lists int, want ...string) {
		t.Helper()
		w.ResetJournal()
		w.clock.advance(w.o.DriftInterval)
		if got, n := w.tick(t.Context()), w.Count(emulator.Match{}); !slices.Equal(got, want) || n != lists {
			t.Errorf("%s\n%v are woken by %d lists, want %v by %d", reason, got, n, want, lists)
		}
	}
	gold, _ := w.AddPlan("Gold")
	w.BeginRead(Subscriber{gateway.KindSubscription, cachedRead("a").Subscriber})
	finds("Nothing is read yet.", cachedRead("a"), "Gold", gold.ID, 1)
	if w.IsSubscribed(Subscriber{gateway.KindSubscription, cachedRead("a").Subscriber}) {
		t.Error("who has looked at a plan's name alone is said to be woken for its subscription")
	}
	finds("What is missing takes no list of its own.", cachedRead("b"), "Silver", "", 0)
	wakes("Nothing changed.", 1)

	silver, _ := w.AddPlan("Silver")
	wakes("A plan has come.", 1, "Subscription b vanished")
	finds("It is in that list.", cachedRead("b"), "Silver", silver.ID, 0)

	w.Do(http.MethodPut, "/subscription-plans/"+gold.ID, map[string]any{"planName": "Old"})
	gold, _ = w.AddPlan("Gold")
	wakes("The name is another plan's.", 1, "Subscription a changed")

	w.clock.advance(time.Second)
	finds("Somebody waits.", cachedRead("a").Live(), "Gold", gold.ID, 1)

	for _, name := range []string{"a", "b"} {
		w.Unsubscribe(Subscriber{gateway.KindSubscription, cachedRead(name).Subscriber})
	}
	wakes("Nobody is left.", 0)
}

// An outage is told again when the gateway answers with another status, and not with other words.
//
// contract: A10
func TestOutageHasAnotherCause(t *testing.T) {
	w := newCacheFixture(t)
	plan, _ := w.AddPlan("Gold")
	if _, err := w.must(t).ObserveSubscriptionPlan(t.Context(), cachedRead("gold"), plan.ID); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		fault emulator.Fault
		told  int
	}{
		{emulator.Status(http.StatusServiceUnavailable, "busy"), 1},
		{emulator.Status(http.StatusServiceUnavailable, "still busy"), 0},
		{emulator.Denied(http.StatusUnauthorized), 1},
		{emulator.Cut(), 1},
	} {
		mend := w.Inject(emulator.Always(emulator.Match{}, step.fault))
		var woken []string
		for range 6 {
			w.clock.advance(30 * time.Second)
			woken = append(woken, w.tick(t.Context())...)
		}
		if len(woken) != step.told {
			t.Errorf("%+v: woken %v, want %d times", step.fault, woken, step.told)
		}
		mend()
	}
}

// A kind without a cache is read live, and its writes and subscribers are ignored.
func TestKindWithoutCache(t *testing.T) {
	w := newCacheFixture(t)
	w.AddAPI("books")
	g := w.must(t)
	unlisted := &collection[ObservedRestAPI]{subscriber: "Unlisted", source: restAPIs.source}
	if api, err := unlisted.get(t.Context(), g, cachedRead("books"), "books"); err != nil || api.Metadata.Name != "books" {
		t.Errorf("get: %v, %v", api, err)
	}
	g.gate.caches.writing(gateway.Call{Kind: "Unlisted", Verb: gateway.VerbDelete, ID: "books"})()
	g.gate.caches.forget(Subscriber{Kind: "Unlisted", Name: cachedRead("books").Subscriber})
}

// contract: A10
func TestReadersOfPlansShareOneList(t *testing.T) {
	w := newCacheFixture(t)
	gw := w.must(t)
	gold, _ := w.AddPlan("Gold")
	_, byID := gw.ObserveSubscriptionPlan(t.Context(), cachedRead("a"), gold.ID)
	_, byName := gw.ObserveSubscriptionPlanByName(t.Context(), cachedRead("b"), "Gold")
	_, referred := gw.ObservePlanID(t.Context(), cachedRead("a"), "Gold")
	if byID != nil || byName != nil || referred != nil {
		t.Fatal(byID, byName, referred)
	}
	wakes := func(edit map[string]any, want ...string) {
		t.Helper()
		w.Do(http.MethodPut, "/subscription-plans/"+gold.ID, edit)
		w.ResetJournal()
		w.clock.advance(w.o.DriftInterval)
		got := w.tick(t.Context())
		slices.Sort(got)
		if n := w.Count(emulator.Match{}); !slices.Equal(got, want) || n != 1 {
			t.Errorf("after %v, %v are woken by %d lists, want %v by 1", edit, got, n, want)
		}
	}
	wakes(map[string]any{"billingPlan": "paid"}, "SubscriptionPlan a changed", "SubscriptionPlan b changed")
	wakes(map[string]any{"planName": "Old"}, "Subscription a vanished", "SubscriptionPlan a changed", "SubscriptionPlan b vanished")

	if _, err := gw.ObserveSubscriptionPlan(t.Context(), cachedRead("c"), planByName+"Old"); gateway.ReasonOf(err) != gateway.ReasonUnsafeID {
		t.Errorf("a key by name passes for an ID: %v", err)
	}
}

// Without a cache, a kind would cost a request per resource and poll.
func TestEveryManagedKindHasCache(t *testing.T) {
	cached := map[gateway.Kind]int{}
	for _, c := range newCacheFixture(t).must(t).gate.caches.caches {
		cached[c.subscriber]++
	}
	for _, kind := range gateway.ManagedKinds() {
		if cached[kind] != 1 {
			t.Errorf("%s has %d caches, want 1", kind, cached[kind])
		}
	}
}
