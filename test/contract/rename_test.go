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

package contract

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// blocked waits until an object is refused and has reached a back-off that is longer
// than any test waits.
func (w *world) blocked(clock *steppedClock, o resource.Managed) {
	w.t.Helper()
	w.says(o, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse)
	refusals := func() int {
		return w.told(o, "Waiting") + w.told(o, "CannotObserveExternalResource") + w.told(o, "CannotCreateExternalResource") + w.told(o, "CannotUpdateExternalResource")
	}
	for range 5 {
		before := refusals()
		clock.step(11 * time.Minute)
		framework.Eventually(w.t, patience, "it is refused again", func() error {
			if refusals() > before {
				return nil
			}
			// A label enqueues the object, and does not reset its back-off.
			framework.Edit(w.t, w.kube, o, func(o resource.Managed) { o.SetLabels(map[string]string{"try": o.GetResourceVersion()}) })
			return errNotYet
		})
	}
}

// A uniqueValue is a scenario in which one object waits for a value that something else has.
type uniqueValue struct {
	generation emulator.Generation
	// arrange returns the object that waits, and a function that frees the value.
	arrange func(w *world) (waiting resource.Managed, free func())
}

func (u uniqueValue) run(t *testing.T, pollInterval time.Duration) {
	t.Helper()
	in(t, u.generation, func(_ *testing.T, w *world) {
		clock := &steppedClock{}
		w.reconfigure(func(o *manager.Options) { o.Clock, o.Poll = clock, pollInterval })
		waiting, free := u.arrange(w)
		w.blocked(clock, waiting)
		free()
		w.ready(waiting)
	})
}

func (w *world) createReady(objects ...resource.Managed) {
	w.t.Helper()
	for _, o := range objects {
		framework.Create(w.t, w.kube, o)
	}
	w.ready(objects...)
}

// A resource that waits for a unique value continues as soon as another resource frees it, without
// waiting for a poll or the end of a back-off.
//
// contract: A13
func TestFollowsOurOwnFreeing(t *testing.T) {
	t.Parallel()
	renamedAPI := func(w *world) (old, renamed *gatewayv1alpha1.RestApi) {
		old, renamed = w.api("shop"), w.api("shop")
		renamed.Name = "shop-api"
		w.createReady(old)
		return old, renamed
	}
	sameToken := func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionTokenSecretRef.Name = "one" }
	for name, u := range nightly.AllOr(map[string]uniqueValue{
		"DisplayNameByDeletion": {arrange: func(w *world) (resource.Managed, func()) {
			old, renamed := renamedAPI(w)
			framework.Create(w.t, w.kube, renamed)
			return renamed, func() { framework.Delete(w.t, w.kube, old) }
		}},
		"DisplayNameByEdit": {arrange: func(w *world) (resource.Managed, func()) {
			old, other := w.api("shop"), w.api("other")
			w.createReady(old, other)
			framework.Edit(w.t, w.kube, other, func(a *gatewayv1alpha1.RestApi) { a.Spec.ForProvider.DisplayName = "shop" })
			return other, func() {
				framework.Edit(w.t, w.kube, old, func(a *gatewayv1alpha1.RestApi) { a.Spec.ForProvider.Version = "v0.9" })
			}
		}},
		"Handle": {arrange: func(w *world) (resource.Managed, func()) {
			old, renamed := renamedAPI(w)
			meta.SetExternalName(renamed, "shop")
			framework.Create(w.t, w.kube, renamed)
			return renamed, func() { framework.Delete(w.t, w.kube, old) }
		}},
		"PlanNameByDeletion": {arrange: func(w *world) (resource.Managed, func()) {
			old, renamed := w.plan("gold", "Gold"), w.plan("gold-plan", "Gold")
			w.createReady(old)
			framework.Create(w.t, w.kube, renamed)
			return renamed, func() { framework.Delete(w.t, w.kube, old) }
		}},
		"PlanNameByEdit": {arrange: func(w *world) (resource.Managed, func()) {
			gold, silver := w.plan("gold", "Gold"), w.plan("silver", "Silver")
			w.createReady(gold, silver)
			framework.Edit(w.t, w.kube, silver, func(p *gatewayv1alpha1.SubscriptionPlan) { p.Spec.ForProvider.PlanName = "Gold" })
			return silver, func() {
				framework.Edit(w.t, w.kube, gold, func(p *gatewayv1alpha1.SubscriptionPlan) { p.Spec.ForProvider.PlanName = "Platinum" })
			}
		}},
		"TokenByDeletion": {arrange: func(w *world) (resource.Managed, func()) {
			old, renamed := w.subscribed("one"), w.subscription("one", "api")
			renamed.Name = "renamed"
			framework.Create(w.t, w.kube, renamed)
			return renamed, func() { framework.Delete(w.t, w.kube, old) }
		}},
		"TokenByRotation": {generation: emulator.InPlace, arrange: func(w *world) (resource.Managed, func()) {
			one, two := w.subscribed("one"), w.subscribed("two")
			framework.Edit(w.t, w.kube, two, sameToken)
			framework.Create(w.t, w.kube, w.secret("new", map[string]string{"token": "a-new-token"}))
			return two, func() {
				framework.Edit(w.t, w.kube, one, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionTokenSecretRef.Name = "new" })
			}
		}},
		"ImportByOrphaning": {arrange: func(w *world) (resource.Managed, func()) {
			w.gw.AddAPI("api")
			w.gw.AddSubscription(emulator.Subscription{ID: "there", APIHandle: "api", ApplicationID: "app-one", Status: "REVOKED"}, "token-of-one")
			pins := func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, "there") }
			old, renamed := w.subscribed("one", pins), w.subscription("one", "api", pins)
			renamed.Name = "renamed"
			framework.Create(w.t, w.kube, renamed)
			w.t.Cleanup(func() {
				if at := w.only(); at.ID != "there" || at.Status != "REVOKED" {
					w.t.Errorf("want the import as it was, got %+v", at)
				}
			})
			return renamed, func() {
				framework.Edit(w.t, w.kube, old, func(s *gatewayv1alpha1.Subscription) {
					s.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
				})
				framework.Delete(w.t, w.kube, old)
			}
		}},
		"ExternalRefID": {generation: emulator.InPlace, arrange: func(w *world) (resource.Managed, func()) {
			asks := func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.ExternalRefID = ptr("shop") }
			old := w.subscribed("one", asks)
			w.gw.AddAPI("other")
			renamed := w.subscription("two", "other", asks, sameToken)
			framework.Create(w.t, w.kube, renamed)
			return renamed, func() { framework.Delete(w.t, w.kube, old) }
		}},
		"ExternalName": {generation: emulator.InPlace, arrange: func(w *world) (resource.Managed, func()) {
			pins := func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, "shop") }
			old, renamed := w.subscribed("one", pins), w.subscription("one", "api", pins)
			renamed.Name = "renamed"
			framework.Create(w.t, w.kube, renamed)
			return renamed, func() { framework.Delete(w.t, w.kube, old) }
		}},
	}, "DisplayNameByDeletion", "PlanNameByEdit", "TokenByRotation", "ExternalName") {
		t.Run(name, func(t *testing.T) { u.run(t, time.Hour) })
	}
}

// A poll notices that a unique value was freed at the gateway.
//
// contract: A13
func TestFollowsFreeingAtTheGateway(t *testing.T) {
	t.Parallel()
	byHand := func(w *world, application string) string {
		w.gw.AddAPI("api")
		s, _ := w.gw.AddSubscription(emulator.Subscription{ID: "by-hand", APIHandle: "api", ApplicationID: application}, "taken")
		framework.Create(w.t, w.kube, w.secret("taken", map[string]string{"token": "taken"}))
		return s.ID
	}
	takenToken := func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionTokenSecretRef.Name = "taken" }
	for name, u := range nightly.AllOr(map[string]uniqueValue{
		"DisplayNameToCreate": {arrange: func(w *world) (resource.Managed, func()) {
			w.gw.AddAPI("shop")
			a := w.api("shop")
			a.Name = "shop-api"
			framework.Create(w.t, w.kube, a)
			return a, func() { w.gw.DeleteAPI("shop") }
		}},
		"DisplayNameToUpdate": {arrange: func(w *world) (resource.Managed, func()) {
			w.gw.AddAPI("shop")
			a := w.api("other")
			w.createReady(a)
			framework.Edit(w.t, w.kube, a, func(a *gatewayv1alpha1.RestApi) { a.Spec.ForProvider.DisplayName = "shop" })
			return a, func() { w.gw.DeleteAPI("shop") }
		}},
		"PlanNameToUpdate": {arrange: func(w *world) (resource.Managed, func()) {
			gold, _ := w.gw.AddPlan("Gold")
			p := w.plan("silver", "Silver")
			w.createReady(p)
			framework.Edit(w.t, w.kube, p, func(p *gatewayv1alpha1.SubscriptionPlan) { p.Spec.ForProvider.PlanName = "Gold" })
			return p, func() { w.gw.DeletePlan(gold.ID) }
		}},
		"TokenToCreate": {generation: emulator.InPlace, arrange: func(w *world) (resource.Managed, func()) {
			id := byHand(w, "stranger")
			s := w.subscription("one", "api", takenToken)
			framework.Create(w.t, w.kube, s)
			return s, func() { w.gw.SetSubscriptionToken(id, "another") }
		}},
		"TokenToUpdate": {generation: emulator.InPlace, arrange: func(w *world) (resource.Managed, func()) {
			id := byHand(w, "stranger")
			s := w.subscribed("one")
			framework.Edit(w.t, w.kube, s, takenToken)
			return s, func() { w.gw.DeleteSubscription(id) }
		}},
		"ExternalName": {generation: emulator.InPlace, arrange: func(w *world) (resource.Managed, func()) {
			id := byHand(w, "stranger")
			s := w.subscription("one", "api", takenToken, func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, id) })
			framework.Create(w.t, w.kube, s)
			return s, func() { w.gw.DeleteSubscription(id) }
		}},
	}, "DisplayNameToCreate", "TokenToUpdate") {
		t.Run(name, func(t *testing.T) { u.run(t, poll) })
	}
}

// When a SubscriptionPlan is renamed, a plan in use passes to the new resource and keeps its ID.
//
// contract: P5, A13
func TestRenamedPlanInUse(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ pruneFirst, pinned bool }{"ApplyThenPrune": {}, "PruneThenApply": {pruneFirst: true}, "WithExternalName": {pinned: true}} {
		t.Run(name, func(t *testing.T) {
			inEither(t, func(t *testing.T, w *world) {
				clock := &steppedClock{}
				w.reconfigure(func(o *manager.Options) { o.Clock, o.Poll = clock, time.Hour })
				old := w.plan("gold", "Gold")
				w.createReady(old)
				id := externalName(old)
				s := w.subscribed("one", func(s *gatewayv1alpha1.Subscription) {
					s.Spec.ForProvider.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: "gold"}
				})
				renamed := w.plan("gold-plan", "Gold")
				renamed.Spec.ForProvider.BillingPlan = ptr("COMMERCIAL")
				if tc.pinned {
					meta.SetExternalName(renamed, id)
				}

				framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanIDRef.Name = "gold-plan" })
				if tc.pruneFirst {
					framework.Delete(w.t, w.kube, old)
					w.says(old, xpv2.TypeSynced, corev1.ConditionFalse, "in use by 1 subscription ")
					framework.Create(w.t, w.kube, renamed)
				} else {
					framework.Create(w.t, w.kube, renamed)
					w.blocked(clock, renamed)
					framework.Delete(w.t, w.kube, old)
				}
				framework.Gone(w.t, w.kube, patience, old)
				w.ready(renamed, s)
				if all := w.gw.Plans(); len(all) != 1 || all[0].ID != id || all[0].BillingPlan != "COMMERCIAL" || externalName(renamed) != id || w.only().SubscriptionPlanID != id {
					t.Errorf("want plan %s with the new spec; got external-name %q and %+v", id, externalName(renamed), all)
				}

				framework.Delete(w.t, w.kube, s, renamed)
				framework.Gone(w.t, w.kube, patience, s, renamed)
				if all := w.gw.Plans(); len(all) != 0 {
					t.Errorf("left behind: %+v", all)
				}
			})
		})
	}
}

// Renaming a SubscriptionPlan does not change the meaning of the fields that its spec leaves out.
//
// contract: P5, P2
func TestRenamedPlanKeepsItsHistory(t *testing.T) {
	t.Parallel()
	rename := func(w *world, old *gatewayv1alpha1.SubscriptionPlan) emulator.Plan {
		w.createReady(old)
		w.gw.AddAPI("api")
		w.gw.AddSubscription(emulator.Subscription{APIHandle: "api", SubscriptionPlanID: externalName(old)}, "token")
		framework.Delete(w.t, w.kube, old)
		w.createReady(w.plan("gold-plan", "Gold"))
		framework.Gone(w.t, w.kube, patience, old)
		w.polled(externalName(old), 2)
		return w.gw.Plans()[0]
	}
	t.Run("LimitRemovedInTheSameCommit", func(t *testing.T) {
		in(t, emulator.InPlace, func(t *testing.T, w *world) {
			if at := rename(w, w.limitedPlan(5, time.Now().Add(time.Hour))); at.ThrottleLimitCount != 0 || at.ExpiryTime != nil {
				t.Errorf("want limit and expiry time cleared, got %+v", at)
			}
		})
	})
	t.Run("Imported", func(t *testing.T) {
		in(t, emulator.InPlace, func(t *testing.T, w *world) {
			made, _ := w.gw.AddPlan("Gold")
			w.gw.Do(http.MethodPut, "/subscription-plans/"+made.ID, map[string]any{"status": "INACTIVE", "throttleLimitCount": 5, "throttleLimitUnit": "Min"})
			old := w.plan("gold", "Gold")
			meta.SetExternalName(old, made.ID)
			if at := rename(w, old); at.Status != "INACTIVE" || at.ThrottleLimitCount != 5 {
				t.Errorf("want the plan as it was imported, got %+v", at)
			}
		})
	})
}

// A plan in use passes to no other namespace.
//
// contract: P5, A5
func TestPlanInUseStaysInItsNamespace(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		other := w.neighbour()
		old := w.plan("gold", "Gold")
		w.createReady(old)
		w.subscribed("one", func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanID = ptr(externalName(old)) })
		framework.Delete(w.t, w.kube, old)
		w.says(old, xpv2.TypeSynced, corev1.ConditionFalse, "in use by 1 subscription ")

		stranger := other.plan("gold", "Gold")
		stranger.Spec.AdoptionPolicy = gatewayv1alpha1.SubscriptionPlanAdoptionIfUnique
		framework.Create(other.t, other.kube, stranger)
		other.refused(stranger, gatewayv1alpha1.ReasonConflict)
		if err := w.get(old); err != nil {
			t.Errorf("the owner is gone: %v", err)
		}
	})
}

// A resource of any kind is renamed in Git together with the references to it, and the old resource
// is pruned. Everything becomes ready again, nothing is left behind, and callers get through.
//
// contract: A14
func TestRenameEveryKind(t *testing.T) {
	t.Parallel()
	for name, tc := range nightly.AllOr(map[string]struct{ pruneFirst, pinned bool }{"ApplyThenPrune": {}, "PruneThenApply": {pruneFirst: true}, "WithExternalName": {pinned: true}}, "ApplyThenPrune") {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.Legacy, func(t *testing.T, w *world) {
				all, ca := w.newEstate()
				census, callers, text, pins := w.census(), w.allCallsPass(estateCallers()), estate, map[int]string{}
				for i, old := range slices.Clone(all) {
					t.Log("renaming", old.GetName())
					if text = strings.ReplaceAll(text, old.GetName(), old.GetName()+"-2"); tc.pinned && !strings.HasPrefix(old.GetKind(), "Subscription") {
						pins[i] = old.GetName()
					}
					all = w.parse(text)
					for n, handle := range pins {
						meta.SetExternalName(all[n], handle)
					}
					if tc.pruneFirst {
						framework.Delete(w.t, w.kube, old)
					}
					if w.sync(all...); !tc.pruneFirst {
						framework.Delete(w.t, w.kube, old)
					}
					framework.Gone(w.t, w.kube, patience, old)
					w.available(all...)

					// A generated credential goes with its resource. All others stay.
					if secret, _, _ := unstructured.NestedString(all[i].Object, "spec", "writeConnectionSecretToRef", "name"); secret != "" {
						callers = w.allCallsPass(callers)
					}
					for _, c := range callers {
						framework.Eventually(w.t, patience, "the earlier credential works", func() error { return c.call(w.gw) })
					}
					w.censusIs(census)
				}
				if err := w.gw.CanRestart(); err != nil || !w.gw.Trusts(ca) {
					t.Errorf("the gateway has lost its CA, or cannot start: %v", err)
				}

				// The manifest of a renamed LlmProvider does not show the handle that it has inherited.
				vendor := all[slices.IndexFunc(all, func(o *unstructured.Unstructured) bool { return o.GetKind() == gatewayv1alpha1.LlmProviderKind })]
				w.stop()
				framework.Delete(w.t, w.kube, w.typed(vendor))
				w.vanish(w.typed(vendor))
				w.sync(vendor)
				w.start(w.ns)
				w.available(all...)
				w.censusIs(census)
			})
		})
	}
}

// A new name for a connection Secret keeps the generated value.
//
// contract: A14
func TestRenamedConnectionSecret(t *testing.T) {
	inEither(t, func(_ *testing.T, w *world) {
		w.setEventPoll(100 * time.Millisecond)
		w.newEstate()
		callers := estateCallers()
		for i, c := range callers {
			if c.secret != "" {
				callers[i].secret += "-2"
			}
		}
		all := w.parse(strings.NewReplacer("{name: shop}", "{name: shop-2}", "{name: team}", "{name: team-2}").Replace(estate))
		w.sync(all...)
		w.allCallsPass(callers)
		for _, o := range all {
			if name := o.GetName(); name == "the-shop" || name == "the-team" {
				w.available(o)
			}
		}
		// The old Secrets have got no new value, so theirs work only if they were kept.
		w.allCallsPass(estateCallers())
	})
}
