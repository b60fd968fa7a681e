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
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// label an object that is there.
func label[T client.Object](w *world, o T, name, key, value string) {
	w.t.Helper()
	if err := w.kube.Get(w.t.Context(), clientKey(name), o); err != nil {
		w.t.Fatal(err)
	}
	o.SetLabels(map[string]string{key: value})
	if err := w.kube.Update(w.t.Context(), o); err != nil {
		w.t.Fatal(err)
	}
}

func planSelector(cr *v1alpha1.Subscription) {
	cr.Spec.ForProvider.SubscriptionPlanIDSelector = &v1alpha1.Selector{MatchLabels: map[string]string{"tier": "gold"}}
}

// A selector chooses the lowest name, and keeps its choice while that matches.
//
// contract: S25
func TestPlanSelector(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	ids := map[string]string{}
	add := func(name string) {
		ids[name] = w.addPlan(name).ID
		w.addManagedPlan(name, ids[name])
		label(w, &v1alpha1.SubscriptionPlan{}, name, "tier", "gold")
	}
	has := func(name string) {
		t.Helper()
		wantApplied(t, w.settle("s"))
		if got := w.only().SubscriptionPlanID; got != ids[name] {
			t.Errorf("its plan is %q, want that of %s: %v", got, name, ids)
		}
	}
	w.add(subscription("s", planSelector))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonPlanMissing)

	add("n")
	add("m")
	has("m")
	add("a")
	has("m")
	w.restart()
	has("m")
	// A plan that no longer matches is given up, and the new choice is kept too.
	label(w, &v1alpha1.SubscriptionPlan{}, "m", "tier", "silver")
	has("a")
	add("0")
	has("a")
	label(w, &v1alpha1.SubscriptionPlan{}, "m", "tier", "gold")
	has("a")

	// A selector that is added later keeps its choice too.
	w.edit("s", func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.SubscriptionPlanIDSelector = nil
	})
	has("")
	w.edit("s", planSelector)
	has("0")
	add("-")
	has("0")
}

// A selector keeps its API, whatever matches later.
//
// contract: S15, S25
func TestAPISelector(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.addAPI("films")
	w.add(subscription("s", func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDSelector = nil, &v1alpha1.Selector{MatchLabels: map[string]string{"a": "b"}}
	}))
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
	w.addRestAPI("n", "books")
	label(w, &v1alpha1.RestApi{}, "n", "a", "b")
	wantApplied(t, w.settle("s"))
	w.addRestAPI("m", "films")
	label(w, &v1alpha1.RestApi{}, "m", "a", "b")
	wantApplied(t, w.settle("s"))
	if got := w.only().APIHandle; got != "books" {
		t.Errorf("it is on %s", got)
	}
}

// A reference to another gateway is refused, and blocks no revocation.
//
// contract: S23, S25
func TestReferencesElsewhere(t *testing.T) {
	elsewhere := func(w *world, o client.Object, at *string) {
		t.Helper()
		*at = "https://elsewhere.example.org/api/management/v1"
		if err := w.kube.Status().Update(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	t.Run("Plan", func(t *testing.T) {
		w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
		w.settle("s")
		w.addManagedPlan("gold", w.addPlan("Gold").ID)
		o := &v1alpha1.SubscriptionPlan{}
		if err := w.kube.Get(t.Context(), clientKey("gold"), o); err != nil {
			t.Fatal(err)
		}
		elsewhere(w, o, &o.Status.AtProvider.Endpoint)
		w.edit("s", planRef("gold"), status(v1alpha1.SubscriptionRevoked))
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonPlanMissing)
		if got := w.only(); got.Status != "REVOKED" || got.SubscriptionPlanID != "" {
			t.Errorf("at the gateway: %+v", got)
		}
	})
	t.Run("API", func(t *testing.T) {
		w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
		w.addRestAPI("books", "books")
		o := &v1alpha1.RestApi{}
		if err := w.kube.Get(t.Context(), clientKey("books"), o); err != nil {
			t.Fatal(err)
		}
		w.add(subscription("s", func(cr *v1alpha1.Subscription) {
			cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDRef = nil, &v1alpha1.Reference{Name: "books"}
		}))
		w.settle("s")
		elsewhere(w, o, &o.Status.AtProvider.Endpoint)
		w.edit("s", status(v1alpha1.SubscriptionRevoked))
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonRefused)
		if got := w.only().Status; got != "REVOKED" {
			t.Errorf("it is %s", got)
		}
		w.add(subscription("new", func(cr *v1alpha1.Subscription) {
			cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDRef = nil, &v1alpha1.Reference{Name: "books"}
		}))
		cr, err = w.reconcile("new")
		wantRefused(t, cr, err, v1alpha1.ReasonRefused)
		w.only()

		// Another gateway answers under its address, and has a stranger's API of that handle.
		o.Status.AtProvider.Endpoint = w.stored("s").Status.AtProvider.Endpoint
		elsewhere(w, o, &o.Status.AtProvider.GatewayID)
		cr, err = w.reconcile("new")
		wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)

		// Nor is a deleted subscription recreated on that API.
		w.DeleteSubscription(w.only().ID)
		cr, err = w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
		if n := len(w.Subscriptions()); n != 0 {
			t.Errorf("%d subscriptions to a stranger's API", n)
		}
	})
}

// A Subscription is indexed by its references, its Secrets and its ID.
//
// contract: S25, S26, A6
func TestIndexes(t *testing.T) {
	attempts := func(cr *v1alpha1.Subscription) {
		record.WriteAttempt(cr, record.Attempt{APIID: "books", ApplicationID: "app", Outcome: record.Pending})
	}
	w := newWorld(t, emulator.InPlace,
		subscription("ref", planRef("gold"), func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.APIIDRef = &v1alpha1.Reference{Name: "books"} }),
		subscription("selector", planSelector, func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.APIIDSelector = &v1alpha1.Selector{} }),
		subscription("holds", func(cr *v1alpha1.Subscription) { record.WriteBaseline(cr, record.Baseline{ID: "id"}) }),
		subscription("attempts", attempts),
		subscription("forged", attempts),
		subscription("attempted", func(cr *v1alpha1.Subscription) {
			record.WriteAttempt(cr, record.Attempt{APIID: "books", ApplicationID: "app", Outcome: record.Refused})
		}),
		subscription("named", externalName("id")),
	)
	w.setStatus("attempts", v1alpha1.SubscriptionStatus{CreateAttempt: record.AttemptStatus(w.stored("attempts"))})
	find := func(index, key string) []string {
		l := &v1alpha1.SubscriptionList{}
		if err := w.kube.List(t.Context(), l, client.MatchingFields{index: key}); err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, o := range l.Items {
			names = append(names, o.GetName())
		}
		slices.Sort(names)
		return names
	}
	for _, tc := range []struct {
		index, key string
		want       []string
	}{
		{"references.RestApi", team + "/books", []string{"ref"}},
		{"references.RestApi", team + "/*", []string{"selector"}},
		{"references.RestApi", "books", nil},
		{"references.SubscriptionPlan", team + "/gold", []string{"ref"}},
		{"references.SubscriptionPlan", team + "/*", []string{"selector"}},
		// An external-name alone owns nothing.
		{indexID, "id", []string{"holds"}},
		{indexID, string(subscription("ref").GetUID()), []string{"ref"}},
		{indexPending, "create/books/app", []string{"attempts"}},
	} {
		if diff := cmp.Diff(tc.want, find(tc.index, tc.key)); diff != "" {
			t.Errorf("%s %s: -want, +got:\n%s", tc.index, tc.key, diff)
		}
	}
	got := strings.Join(secretNames(subscription("s", tokenIn("tok"), writesTo("conn"))), " ") + "," + strings.Join(secretNames(subscription("s", generated)), " ")
	if got != "tok conn,conn" {
		t.Errorf("Secrets that are used: %s", got)
	}
}

// All resources that name a plan share one list of plans per poll. A resource that waits for its
// plan continues once the plan exists.
//
// contract: A10, S25
func TestNamedPlansCostNothing(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.h.DriftInterval, w.h.PollInterval = 30*time.Second, 30*time.Second
	w.restart()
	names := []string{"a", "b", "c", "d", "e"}
	for _, name := range names {
		w.add(tokenSecret(name, name), subscription(name, tokenIn(name), application(name), func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanName = new("Gold") }))
		_, _ = w.reconcile(name)
	}
	lists := func() {
		t.Helper()
		w.ResetJournal()
		for range 31 {
			w.wait(time.Second)
			for _, name := range names {
				_, _ = w.reconcile(name)
			}
		}
		if n := w.Count(emulator.Match{Kind: emulator.SubscriptionPlans}); n != 1 {
			t.Errorf("%d lists in one poll, want one", n)
		}
	}
	lists()
	w.addPlan("Gold")
	w.wait(w.h.PollInterval + time.Second)
	for _, name := range names {
		w.settle(name)
	}
	lists()
}

// Status does not give the applied plan a name that is another plan's by now.
//
// contract: A1
func TestNameOfAnotherPlan(t *testing.T) {
	w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken), subscription("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanName = new("Gold") }))
	old := w.addPlan("Gold")
	before := w.settle("s").Status.AtProvider.SubscriptionPlanName
	w.Do(http.MethodPut, "/subscription-plans/"+old.ID, map[string]any{"planName": "Old"})
	w.addPlan("Gold")
	cr, _ := w.reconcile("s")
	if after := cr.Status.AtProvider.SubscriptionPlanName; before != "Gold" || after != "" {
		t.Errorf("it is %q, and then %q", before, after)
	}
}

// Once a reference resolves to another API, nothing is recreated under the first API's handle.
//
// contract: S30, R2
func TestDeletedWhileReferenceChanged(t *testing.T) {
	refersTo := func(name string) change {
		return func(cr *v1alpha1.Subscription) {
			cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDRef = nil, &v1alpha1.Reference{Name: name}
		}
	}
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", refersTo("books")))
	w.addRestAPI("books", "books")
	w.addRestAPI("films", "films")
	w.settle("s")
	w.edit("s", refersTo("films"))
	w.DeleteSubscription(w.only().ID)
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
	if n := len(w.Subscriptions()); n != 0 {
		t.Errorf("%d subscriptions to what may be a stranger's API", n)
	}

	w.edit("s", refersTo("books"))
	wantApplied(t, w.settle("s"))
	w.only()
}
