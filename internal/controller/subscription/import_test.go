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
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// observeOnly never writes to the gateway.
var observeOnly = policies(xpv2.ManagementActionObserve) //nolint:gochecknoglobals // A constant.

// An import has to match the spec. The message is the same for an absent, mismatching or owned
// subscription.
//
// contract: S18, A5
func TestImportCheck(t *testing.T) {
	type theirs struct{ application, api string }
	cases := map[string]struct {
		reason string
		// theirs is the existing subscription with the ID, if any.
		theirs *theirs
		// held is true if another resource owns it.
		held   bool
		change []change
		fits   bool
	}{
		"Fits":        {reason: "It is listed under the API and of the application.", theirs: &theirs{"app", "books"}, fits: true},
		"Missing":     {reason: "It is not there."},
		"Application": {reason: "It belongs to another application.", theirs: &theirs{"stranger", "books"}},
		"NoApp":       {reason: "It belongs to none.", theirs: &theirs{"", "books"}},
		"API":         {reason: "It is on another API.", theirs: &theirs{"app", "films"}},
		"Held":        {reason: "Another object holds it.", theirs: &theirs{"app", "books"}, held: true},
		"ExternalRef": {reason: "An ID that it reports is compared.", theirs: &theirs{"app", "books"}, change: []change{externalRef("theirs")}, fits: true},
	}
	kinds := map[string]change{
		"ObserveOnly":   observeOnly,
		"ObserveDelete": policies(xpv2.ManagementActionObserve, xpv2.ManagementActionDelete),
		"NoCreate":      policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate),
	}
	for kname, k := range kinds {
		for name, tc := range cases {
			t.Run(kname+"/"+name, func(t *testing.T) {
				texts := map[string][]string{}
				for _, there := range []bool{false, true} {
					w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
					w.addAPI("films")
					if there && tc.theirs != nil {
						w.byHand(map[string]any{"apiId": tc.theirs.api, "subscriptionToken": "x", "applicationId": tc.theirs.application, "externalRefId": "theirs"})
					}
					if there && tc.held {
						theirs := tokenSecret("tok", secretToken)
						theirs.Namespace = "team-b"
						w.add(theirs, subscription("team-b/holder", externalName("theirs"), application("app")))
						wantApplied(t, w.settle("team-b/holder"))
					}
					w.add(subscription("s", append([]change{externalName("theirs"), application("app"), k}, tc.change...)...))
					writes := w.Writes()
					for range 2 {
						cr, err := w.reconcile("s")
						key := map[bool]string{true: "there", false: "missing"}[there]
						if err != nil {
							texts[key] = append(texts[key], err.Error())
						}
						for _, c := range []xpv2.ConditionType{v1alpha1.TypeApplied, xpv2.TypeReady, xpv2.TypeSynced} {
							got := cr.GetCondition(c)
							texts[key] = append(texts[key], strings.Join([]string{string(got.Type), string(got.Status), string(got.Reason), got.Message}, " "))
						}
						if !there || !tc.fits {
							if diff := cmp.Diff(v1alpha1.SubscriptionObservation{}, cr.Status.AtProvider); diff != "" {
								t.Errorf("%s: status tells about others: %s", tc.reason, diff)
							}
							if cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
								t.Errorf("%s: Ready", tc.reason)
							}
							continue
						}
						if got := cr.Status.AtProvider; got.ID != "theirs" || got.Origin != v1alpha1.OriginImported {
							t.Errorf("%s: status reports %+v", tc.reason, got)
						}
					}
					if kname != "NoCreate" && w.Writes() != writes {
						t.Errorf("%s: it wrote", tc.reason)
					}
				}
				if diff := cmp.Diff(texts["missing"], texts["there"]); diff != "" && !tc.fits {
					t.Errorf("%s: it can be told from one that is missing:\n%s", tc.reason, diff)
				}
			})
		}
	}
}

// A resource that may create learns only that the ID is taken, and sends nothing.
//
// contract: S18
func TestRefusedImportThatMayCreate(t *testing.T) {
	taken := map[string]func(w *world){
		"Application": func(w *world) { w.byHand(byHandLike("x", "stranger", "theirs")) },
		"API": func(w *world) {
			w.addAPI("films")
			w.byHand(map[string]any{"apiId": "films", "subscriptionToken": "x", "applicationId": "app", "externalRefId": "theirs"})
		},
		"Held": func(w *world) {
			w.add(subscription("holder", externalRef("theirs"), application("app"), tokenIn("other")))
			w.settle("holder")
		},
	}
	said := map[string]string{}
	for name, take := range sorted(taken) {
		w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken))
		take(w)
		writes := w.Writes()
		w.add(subscription("s", externalName("theirs"), application("app"), status(v1alpha1.SubscriptionRevoked)))
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
		said[cr.GetCondition(xpv2.TypeSynced).Message] = name
		if n := w.Writes() - writes; n != 0 {
			t.Errorf("%s: %d writes", name, n)
		}
	}
	if len(said) != 1 {
		t.Errorf("they are told apart: %v", said)
	}
}

// An import fills absent fields once. Afterwards an absent plan means no plan.
//
// contract: S19, S20, S15
func TestLateInitialize(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	plan := w.addPlan("Gold")
	fields := byHandLike(secretToken, "app", "theirs")
	fields["subscriptionPlanId"], fields["billingCustomerId"], fields["status"] = plan.ID, "customer", "INACTIVE"
	w.byHand(fields)
	w.add(subscription("s", externalName("theirs"), application("app"), observeOnly))

	cr, err := w.reconcile("s")
	if err != nil {
		t.Fatal(err)
	}
	wantObserved(t, cr)
	if baselineOf(t, cr) != nil || w.Writes() != 0 {
		t.Error("something was recorded or written by observing only")
	}

	w.edit("s", policies(xpv2.ManagementActionAll), annotated(operatorAnnotations()[0], "x"))
	if _, err := w.reconcile("s"); err != nil {
		t.Fatal(err)
	}
	cr = w.settle("s")
	wantApplied(t, cr)
	p := cr.Spec.ForProvider
	if value(p.SubscriptionPlanID) != plan.ID || value(p.BillingCustomerID) != "customer" || p.BillingSubscriptionID != nil || p.Status != nil || p.ExternalRefID != nil {
		t.Errorf("spec was filled with %+v", p)
	}
	b := baselineOf(t, cr)
	if diff := cmp.Diff([]string{"subscriptionPlanId", "billingCustomerId"}, b.LateInitialized); diff != "" || !b.Imported {
		t.Errorf("late-initialized fields: -want, +got:\n%s", diff)
	}
	if diff := cmp.Diff(map[string]string{"apiId": "books", "applicationId": "app", "billingCustomerId": "customer"}, b.Fields); diff != "" {
		t.Errorf("baseline: -want, +got:\n%s", diff)
	}
	if _, ok := cr.GetAnnotations()[operatorAnnotations()[0]]; ok {
		t.Error("what the gateway's operator left is still there")
	}
	if n := w.count(http.MethodPost); n != 0 {
		t.Errorf("%d POSTs", n)
	}
	if got := w.only(); got.Status != "INACTIVE" || got.SubscriptionPlanID != plan.ID {
		t.Errorf("the import changed it: %+v", got)
	}

	// A field that was filled in may be absent again, and the plan is taken away.
	w.edit("s", func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.SubscriptionPlanID, cr.Spec.ForProvider.BillingCustomerID = nil, nil
	})
	cr = w.settle("s")
	wantApplied(t, cr)
	if got := w.only(); got.SubscriptionPlanID != "" || got.BillingCustomerID != "customer" {
		t.Errorf("an absent plan means no plan: %+v", got)
	}
	if cr.Spec.ForProvider.SubscriptionPlanID != nil || cr.Spec.ForProvider.BillingCustomerID != nil {
		t.Error("the spec was filled again")
	}
}

// contract: S19
func TestLateInitializedFields(t *testing.T) {
	type parameters = v1alpha1.SubscriptionParameters
	there := &gateway.Subscription{
		ID: "id", ExternalRefID: "id", APIID: "api", ApplicationID: "app",
		SubscriptionPlanID: "plan", BillingCustomerID: "customer", BillingSubscriptionID: "billing", Status: "INACTIVE",
	}
	given := parameters{SubscriptionPlanID: new("mine"), BillingCustomerID: new("mine"), BillingSubscriptionID: new("mine"), Status: new(v1alpha1.SubscriptionRevoked)}
	cases := map[string]struct {
		reason     string
		args, want parameters
	}{
		"Open": {
			reason: "Plan and billing IDs are filled in, and neither the status nor who it belongs to.",
			want:   parameters{SubscriptionPlanID: new("plan"), BillingCustomerID: new("customer"), BillingSubscriptionID: new("billing")},
		},
		"Given": {reason: "What the spec says stays.", args: given, want: given},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			cr := &v1alpha1.Subscription{Spec: v1alpha1.SubscriptionSpec{ForProvider: *tc.args.DeepCopy()}}
			lateInitialize(cr, there)
			if diff := cmp.Diff(tc.want, cr.Spec.ForProvider); diff != "" {
				t.Errorf("%s lateInitialize(...): -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// No plan ID is filled in if a reference or a name gives the plan.
//
// contract: S19
func TestLateInitializeWithReferences(t *testing.T) {
	cases := map[string]struct {
		reason string
		change change
	}{
		"Ref":      {reason: "A reference leads to it.", change: planRef("gold")},
		"Name":     {reason: "Its name does.", change: func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanName = new("Gold") }},
		"Selector": {reason: "A selector chooses it.", change: planSelector},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
			plan := w.addPlan("Gold")
			w.addManagedPlan("gold", plan.ID)
			label(w, &v1alpha1.SubscriptionPlan{}, "gold", "tier", "gold")
			fields := byHandLike(secretToken, "app", "theirs")
			fields["subscriptionPlanId"], fields["billingCustomerId"] = plan.ID, "customer"
			w.byHand(fields)
			w.add(subscription("s", externalName("theirs"), application("app"), tc.change))
			cr := w.settle("s")
			wantApplied(t, cr)
			if p := cr.Spec.ForProvider; p.SubscriptionPlanID != nil || value(p.BillingCustomerID) != "customer" {
				t.Errorf("%s The spec was filled with %+v", tc.reason, p)
			}
			if got := w.only().SubscriptionPlanID; got != plan.ID {
				t.Errorf("%s The plan is %q, want %q", tc.reason, got, plan.ID)
			}
		})
	}
}

func wantObserved(t *testing.T, cr *v1alpha1.Subscription) {
	t.Helper()
	for _, c := range []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced} {
		if got := cr.GetCondition(c); got.Status != corev1.ConditionTrue {
			t.Errorf("%s is %s: %s %s", c, got.Status, got.Reason, got.Message)
		}
	}
}

// Without LateInitialize the spec is unchanged, and an absent plan removes the plan, after an
// event.
//
// contract: S19
func TestImportWithoutLateInitialize(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	plan := w.addPlan("Gold")
	fields := byHandLike(secretToken, "app", "theirs")
	fields["subscriptionPlanId"], fields["status"] = plan.ID, "REVOKED"
	w.byHand(fields)
	w.add(subscription("s", externalName("theirs"), application("app"), policies("Observe", "Create", "Update", "Delete")))
	cr := w.settle("s")
	wantApplied(t, cr)
	if p := cr.Spec.ForProvider; p.SubscriptionPlanID != nil || p.Status != nil {
		t.Errorf("the spec was filled: %+v", p)
	}
	if got := w.only(); got.SubscriptionPlanID != "" || got.Status != "REVOKED" {
		t.Errorf("want no plan and the status as it was: %+v", got)
	}
	if w.h.Events.Count("PlanCleared") != 1 {
		t.Error("no event says that the plan was taken away")
	}

	// The recreated subscription equals the old one, so it stays revoked.
	w.DeleteAPI("books")
	w.addAPI("books")
	cr = w.settle("s")
	wantApplied(t, cr)
	if got := w.only(); got.Status != "REVOKED" {
		t.Errorf("a revoked subscription was created again as %s", got.Status)
	}
}

// A lost baseline is recorded again after a check, without a second subscription. A refused edit
// stays refused.
//
// contract: S1, S17, S18
func TestBaselineRestored(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			held := baselineOf(t, w.settle("s"))
			strip := func(cr *v1alpha1.Subscription) { meta.RemoveAnnotations(cr, v1alpha1.AnnotationBaseline) }

			w.edit("s", strip, application("other"))
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
			if n := w.Writes(); n != 1 {
				t.Errorf("%d writes, want 1", n)
			}

			w.edit("s", application("app"))
			cr = w.settle("s")
			wantApplied(t, cr)
			if got := baselineOf(t, cr); got.ID != held.ID {
				t.Errorf("it holds %q, want %q", got.ID, held.ID)
			}
			w.only()

			w.edit("s", func(cr *v1alpha1.Subscription) { meta.RemoveAnnotations(cr, meta.AnnotationKeyExternalName) })
			cr = w.settle("s")
			wantApplied(t, cr)
			if meta.GetExternalName(cr) != held.ID {
				t.Error("a removed external-name is not restored")
			}
			w.edit("s", externalName("other"))
			cr, err = w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
		})
	}
}

// After a change of the external-name, nothing is sent but a revocation.
//
// contract: S1, S23
func TestChangedExternalName(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app"), status(v1alpha1.SubscriptionInactive)))
			held := w.settle("s").Status.AtProvider.ID
			moved := func(want string, puts int, changes ...change) {
				t.Helper()
				w.edit("s", append(changes, externalName("other"))...)
				for range 2 {
					cr, err := w.reconcile("s")
					wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
				}
				if got := w.only(); got.Status != want || w.count(http.MethodPut) != puts {
					t.Errorf("it is %s after %d PUTs, want %s and %d", got.Status, w.count(http.MethodPut), want, puts)
				}
			}
			moved("INACTIVE", 0, status(v1alpha1.SubscriptionActive))
			// Nor is the name restored when the gateway's ID changes.
			w.SetGatewayID("renamed")
			moved("INACTIVE", 0)
			moved("REVOKED", 1, status(v1alpha1.SubscriptionRevoked))
			moved("REVOKED", 1, status(v1alpha1.SubscriptionInactive), policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate))
			w.deleteByHand(held)
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonImmutableField)
			if n := w.count(http.MethodPost); n != 1 {
				t.Errorf("%d POSTs, want 1", n)
			}
		})
	}
}

// Two observe-only resources cannot own one subscription, and a resource that names another
// subscription releases the first.
//
// contract: S12
func TestObserversAreOwners(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.byHand(byHandLike("x", "app", "one"))
	w.byHand(byHandLike("y", "app", "two"))
	w.add(subscription("a", externalName("one"), application("app"), observeOnly))
	w.add(subscription("b", externalName("one"), application("app"), observeOnly))
	for range 2 {
		cr, err := w.reconcile("a")
		if err != nil {
			t.Fatal(err)
		}
		wantObserved(t, cr)
		if _, err := w.reconcile("b"); err == nil {
			t.Error("both hold it")
		}
	}
	w.edit("a", externalName("two"))
	if _, err := w.reconcile("a"); err != nil {
		t.Fatal(err)
	}
	cr, err := w.reconcile("b")
	if err != nil {
		t.Fatal("what one let go of the other cannot hold: ", err)
	}
	wantObserved(t, cr)
}

// Without Update, drift is reported and not corrected, and the report has no secret.
//
// contract: S34
func TestDriftIsReported(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.byHand(byHandLike(secretToken, "app", "theirs"))
	w.add(subscription("s", externalName("theirs"), application("app"), observeOnly, status(v1alpha1.SubscriptionActive)))
	if _, err := w.reconcile("s"); err != nil {
		t.Fatal(err)
	}
	w.changeByHand("theirs", map[string]any{"status": "INACTIVE"})
	cr, err := w.reconcile("s")
	if err != nil {
		t.Fatal(err)
	}
	wantObserved(t, cr)
	if c := cr.GetCondition(v1alpha1.TypeDrifted); c.Status != corev1.ConditionTrue || !strings.Contains(c.Message, "status") {
		t.Errorf("Drifted is %s: %s", c.Status, c.Message)
	}
	w.changeByHand("theirs", map[string]any{"status": "ACTIVE"})
	cr, _ = w.reconcile("s")
	if c := cr.GetCondition(v1alpha1.TypeDrifted); c.Status != corev1.ConditionFalse {
		t.Errorf("Drifted is %s: %s", c.Status, c.Message)
	}
	if n := w.Writes(); n != 0 {
		t.Errorf("%d writes", n)
	}
	w.wantNoLeak(secretToken)
}

// An observed subscription is looked up under its API once, and then costs no request, even after a
// restart. If the API was replaced, it is looked up again.
//
// contract: A10, S18
func TestObservingCostsNothing(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	w.h.DriftInterval = 30 * time.Second
	w.restart()
	w.byHand(byHandLike(otherToken, "app", "theirs"))
	w.add(subscription("s", externalName("theirs"), application("app"), observeOnly))
	look := func(want xpv2.ConditionReason) {
		t.Helper()
		w.wait(w.h.DriftInterval + time.Second)
		cr, _ := w.reconcile("s")
		if is := cr.GetCondition(v1alpha1.TypeApplied).Reason; is != want {
			t.Errorf("Applied is %s, want %s", is, want)
		}
	}
	ofAPI := emulator.Match{Kind: emulator.Subscriptions, Where: func(r emulator.Request) bool { return len(r.Query) > 0 }}
	look(v1alpha1.ReasonApplied)
	w.restart()
	w.ResetJournal()
	for range 5 {
		look(v1alpha1.ReasonApplied)
	}
	if n, all := w.Count(ofAPI), w.Count(emulator.Match{}); n != 0 || all > 5 {
		t.Errorf("want one list for all per interval, got %d requests, %d of them about the API", all, n)
	}
	w.DeleteAPI("books")
	look(v1alpha1.ReasonAPIMissing)
	w.addAPI("books")
	look(v1alpha1.ReasonImmutableField)
	w.byHand(byHandLike(otherToken, "app", "theirs"))
	look(v1alpha1.ReasonApplied)
}

// Every set of policies that the runtime accepts behaves as it says.
//
// contract: S34
func TestPolicies(t *testing.T) {
	for name, tc := range scenario.PolicySets() {
		t.Run(name, func(t *testing.T) {
			// Nothing is there.
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", policies(tc.Policies...)))
			for range 3 {
				cr, _ := w.reconcile("s")
				if !tc.Create && cr.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
					t.Error("Ready although there is nothing")
				}
				if !tc.Create && name != scenario.Paused && cr.GetCondition(v1alpha1.TypeApplied).Message == "" {
					t.Error("it does not say that there is nothing")
				}
			}
			if n := len(w.Subscriptions()); (n == 1) != tc.Create {
				t.Errorf("%d subscriptions were created", n)
			}

			// Something is there, and changes.
			w = newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
			w.byHand(byHandLike(secretToken, "app", "theirs"))
			w.add(subscription("s", externalName("theirs"), application("app"), status(v1alpha1.SubscriptionRevoked), policies(tc.Policies...)))
			for range 3 {
				_, _ = w.reconcile("s")
			}
			if got := w.only().Status; (got == "REVOKED") != tc.Update {
				t.Errorf("its status is %s", got)
			}

			// The subscription is deleted externally.
			if name == scenario.Paused {
				return
			}
			w.deleteByHand("theirs")
			for range 3 {
				_, _ = w.reconcile("s")
			}
			if n := len(w.Subscriptions()); (n == 1) != tc.Create {
				t.Errorf("after it vanished there are %d", n)
			}
			if len(w.Subscriptions()) == 0 {
				w.byHand(byHandLike(secretToken, "app", "theirs"))
				_, _ = w.reconcile("s")
			}
			// Without the policy Update, the provider has never sent the token.
			w.edit("s", annotated(v1alpha1.AnnotationDeleteCredentials, "true"))
			w.remove("s")
			w.awaitGone("s")
			if n := len(w.Subscriptions()); (n == 0) != tc.Delete {
				t.Errorf("after deletion there are %d", n)
			}
			if !tc.Create && !tc.Update && !tc.Delete && w.Writes() != 0 {
				t.Errorf("%d writes", w.Writes())
			}
		})
	}
}

// An externally deleted subscription is recreated with its ID and token, but not over and over.
//
// contract: S3, S30
func TestRecreate(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", application("app")))
			first := baselineOf(t, w.settle("s")).ID
			w.DeleteAPI("books")
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
			w.addAPI("books")
			for n := range 3 {
				cr = w.settle("s")
				wantApplied(t, cr)
				if id := baselineOf(t, cr).ID; (id == first) != (g == emulator.InPlace) || !w.HoldsToken(id, secretToken) {
					t.Errorf("it came back as %q with another ID or token", id)
				}
				if n := w.h.Events.Count("Recreated"); n == 0 {
					t.Error("no event")
				}
				if n < 2 {
					w.deleteByHand(baselineOf(t, cr).ID)
				}
			}
			w.deleteByHand(w.ownedID())
			posts := w.count(http.MethodPost)
			for range 3 {
				cr, err = w.reconcile("s")
				wantRefused(t, cr, err, v1alpha1.ReasonRefused)
			}
			if w.count(http.MethodPost) != posts {
				t.Error("it is created again without a pause")
			}
			w.wait(11 * time.Minute)
			wantApplied(t, w.settle("s"))
		})
	}
}

// A lost response to a recreate does not repeat an earlier rotation.
//
// contract: S11, S27, S30
func TestRecreateRotatesNothing(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w := newWorld(t, g, subscription("s", generated, annotated(v1alpha1.AnnotationRotateToken, "1")))
			w.settle("s")
			token := string(w.secret("conn").Data["token"])
			w.deleteByHand(w.ownedID())
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut().After()))
			_, _ = w.reconcile("s")
			w.wait(time.Minute)
			wantApplied(t, w.settle("s"))
			if got := string(w.secret("conn").Data["token"]); got != token || !w.HoldsToken(w.ownedID(), token) {
				t.Error("the token was rotated although nobody requested it")
			}
		})
	}
}

// A rotation that is requested while the subscription is gone happens once it is back.
//
// contract: S27, S30
func TestRotateWhileGone(t *testing.T) {
	for name, before := range map[string]change{"First": func(*v1alpha1.Subscription) {}, "Second": annotated(v1alpha1.AnnotationRotateToken, "1")} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, subscription("s", generated))
			w.settle("s")
			w.edit("s", before)
			w.settle("s")
			leaked := string(w.secret("conn").Data["token"])
			w.DeleteAPI("books")
			_, _ = w.reconcile("s")
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "2"))
			_, _ = w.reconcile("s")
			w.addAPI("books")
			wantApplied(t, w.settle("s"))
			if token := string(w.secret("conn").Data["token"]); token == leaked || w.LetThrough("books", leaked) || !w.LetThrough("books", token) {
				t.Error("the old token is applied again")
			}
		})
	}
}

// A recreate sends a valid status, whatever the gateway reported before.
//
// contract: S29, S30
func TestRecreateAfterUnknownStatus(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	w.byHand(byHandLike(secretToken, "app", "theirs"))
	remove := w.Inject(emulator.Always(emulator.Match{Method: http.MethodGet}, emulator.Rewrite(func(o map[string]any) {
		if _, ok := o["id"]; ok {
			o["status"] = "SUSPENDED"
		}
	})))
	w.add(subscription("s", externalName("theirs"), application("app"), policies("Observe", "Create", "Update", "Delete")))
	w.settle("s")
	remove()
	w.deleteByHand("theirs")
	wantApplied(t, w.settle("s"))
	w.only()
}

// Naming a subscription to import does not orphan the result of a pending create.
//
// contract: S11, S18
func TestImportWhileCreatePending(t *testing.T) {
	for name, fault := range map[string]emulator.Fault{"Committed": emulator.Cut().After(), "Late": emulator.Cut()} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
			w.add(subscription("s", application("app"), externalName("mine")))
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, fault))
			if _, err := w.reconcile("s"); err == nil {
				t.Fatal("no error")
			}
			theirs := w.byHand(byHandLike("x", "app", "other"))
			w.edit("s", externalName("other"))
			_, _ = w.reconcile("s")
			if name == "Late" {
				w.byHand(byHandLike(secretToken, "app", "mine"))
			}
			w.wait(time.Second)
			for range 3 {
				_, _ = w.reconcile("s")
			}
			w.wait(2 * time.Minute)
			_, _ = w.reconcile("s")
			w.remove("s")
			w.awaitGone("s")
			if got := w.only(); got.ID != theirs {
				t.Errorf("%q is left, want %q", got.ID, theirs)
			}
		})
	}
	t.Run("NothingCame", func(t *testing.T) {
		w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
		w.add(subscription("s", application("app"), externalName("mine")))
		w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, emulator.Cut()))
		_, _ = w.reconcile("s")
		w.byHand(byHandLike("x", "app", "other"))
		w.edit("s", externalName("other"))
		w.wait(2 * time.Minute)
		wantApplied(t, w.settle("s"))
		if got := w.ownedID(); got != "other" {
			t.Errorf("it holds %q", got)
		}
	})
}
