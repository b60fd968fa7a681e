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
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// Drift at the gateway is corrected.
//
// contract: S22, S30
func TestDrift(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		gold, _ := w.gw.AddPlan("Gold")
		s := w.subscribed("one", func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionActive)
		})
		id := externalName(s)
		for what, change := range map[string]func(*emulator.Subscription){
			"status": func(s *emulator.Subscription) { s.Status = "INACTIVE" },
			"plan":   func(s *emulator.Subscription) { s.SubscriptionPlanID = gold.ID },
		} {
			before := w.only()
			w.gw.EditSubscription(id, change)
			framework.Eventually(w.t, patience, what+" is corrected", func() error {
				at := w.only()
				if at.Status != before.Status || at.SubscriptionPlanID != before.SubscriptionPlanID {
					return fmt.Errorf("it is %+v", at)
				}
				return nil
			})
		}
		w.ready(s)

		// The token cannot be read, so somebody else's write may have changed it.
		w.polled(id, 2)
		w.gw.SetSubscriptionToken(id, "stolen")
		framework.Eventually(w.t, patience, "our token is applied again", func() error {
			if !w.gw.LetThrough("api", "token-of-one") || w.gw.LetThrough("api", "stolen") {
				return fmt.Errorf("it is not")
			}
			return nil
		})
		// Whoever goes on writing is answered once, and then named.
		w.polled(id, 3)
		puts := w.gw.Count(emulator.Match{Method: "PUT"})
		w.gw.SetSubscriptionToken(id, "stolen again")
		framework.Eventually(w.t, patience, "it is contested", func() error {
			if err := w.get(s); err != nil {
				return err
			}
			if c := s.GetCondition(gatewayv1alpha1.TypeContested); c.Status != corev1.ConditionTrue {
				return fmt.Errorf("conditions: %s", conditionsOf(s))
			}
			return nil
		})
		w.polled(id, 3)
		if n := w.gw.Count(emulator.Match{Method: "PUT"}); n != puts {
			t.Errorf("want no further PUT for ten minutes, got %d", n-puts)
		}
	})
}

// A subscription that is deleted externally, alone or with its API, is recreated with its token. On
// an in-place gateway it keeps its ID.
//
// contract: S3, S30
func TestVanished(t *testing.T) {
	inBoth(t, func(t *testing.T, w *world) {
		s := w.subscribed("one", func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.BillingCustomerID = ptr("customer") })
		id := externalName(s)
		back := func(what string) {
			t.Helper()
			framework.Eventually(w.t, patience, "it is back after "+what, func() error {
				if !w.gw.LetThrough("api", "token-of-one") {
					return fmt.Errorf("the token is not let through")
				}
				return nil
			})
			framework.Eventually(w.t, patience, "the new ID is recorded", func() error {
				if err := w.get(s); err != nil || externalName(s) != w.only().ID {
					return fmt.Errorf("external-name is %q: %w", externalName(s), err)
				}
				return nil
			})
			w.ready(s)
			at := w.only()
			if at.ID != externalName(s) || w.inPlace && at.ID != id || at.BillingCustomerID != "customer" {
				t.Errorf("after %s: it was %q, external-name is %q, and at the gateway is %+v", what, id, externalName(s), at)
			}
		}
		w.gw.DeleteSubscription(id)
		back("it was deleted")
		w.gw.DeleteAPI("api")
		w.refused(s, gatewayv1alpha1.ReasonAPIMissing)
		w.gw.AddAPI("api")
		back("its API was deleted and made again")
	})
}

// A revocation is sent even if a problem blocks the rest of the spec, and that problem stays
// visible.
//
// contract: S23, S24
func TestStatusFirst(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		spoil  func(w *world, s *gatewayv1alpha1.Subscription)
		reason xpv2.ConditionReason
	}{
		"TokenSecretMissing": {func(w *world, _ *gatewayv1alpha1.Subscription) { framework.Delete(w.t, w.kube, w.secret("one", nil)) }, gatewayv1alpha1.ReasonTokenSecretMissing},
		"TokenTaken": {func(w *world, _ *gatewayv1alpha1.Subscription) {
			w.gw.AddSubscription(emulator.Subscription{APIHandle: "api", ApplicationID: "x"}, "taken")
			framework.Edit(w.t, w.kube, w.secret("one", nil), func(s *corev1.Secret) { s.Data = map[string][]byte{"token": []byte("taken")} })
		}, gatewayv1alpha1.ReasonConflict},
		"PlanInactive": {func(w *world, s *gatewayv1alpha1.Subscription) {
			p, _ := w.gw.AddPlan("Off")
			w.gw.SetPlanStatus(p.ID, "INACTIVE")
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanID = &p.ID })
		}, gatewayv1alpha1.ReasonPlanMissing},
		"PlanObjectMissing": {func(w *world, s *gatewayv1alpha1.Subscription) {
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
				s.Spec.ForProvider.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: "nowhere"}
			})
		}, gatewayv1alpha1.ReasonPlanMissing},
		"IllegalEdit": {func(w *world, s *gatewayv1alpha1.Subscription) {
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.ApplicationID = nil })
		}, gatewayv1alpha1.ReasonImmutableField},
	}
	for name, tc := range nightly.AllOr(cases, "TokenSecretMissing", "IllegalEdit") {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.InPlace, func(t *testing.T, w *world) {
				s := w.subscribed("one")
				tc.spoil(w, s)
				w.refused(s, tc.reason)
				framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
					s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
				})
				w.revoked(s)
				w.refused(s, tc.reason)
				// Also while the rest is held back, nobody can give access again.
				w.gw.SetSubscriptionStatus(externalName(s), "ACTIVE")
				w.revoked(s)
				framework.Delete(w.t, w.kube, s)
				framework.Gone(w.t, w.kube, patience, s)
				if _, ok := w.gw.Subscription(externalName(s)); ok {
					t.Error("it is still at the gateway")
				}
			})
		})
	}
}

// A legacy gateway accepts a change of plan or token and ignores it. Under the policy Never, the provider sends the change
// once, reports that it was ignored, and does not retry.
//
// contract: S4, S28
func TestLegacyGateway(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		gold := w.plan("gold", "Gold")
		framework.Create(w.t, w.kube, gold)
		w.ready(gold)
		s := w.subscribed("one")
		framework.Edit(w.t, w.kube, s, withPolicy(gatewayv1alpha1.ReplaceNever))
		w.ready(s)
		put := emulator.Match{Method: "PUT", Kind: emulator.Subscriptions}
		puts := w.gw.Count(put)
		for what, change := range map[string]struct {
			to, back func()
		}{
			"plan": {
				func() {
					framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
						s.Spec.ForProvider.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: "gold"}
					})
				},
				func() {
					framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanIDRef = nil })
				},
			},
			"token": {
				func() {
					framework.Edit(w.t, w.kube, w.secret("one", nil), func(s *corev1.Secret) { s.Data = map[string][]byte{"token": []byte("rotated")} })
				},
				func() {
					framework.Edit(w.t, w.kube, w.secret("one", nil), func(s *corev1.Secret) { s.Data = map[string][]byte{"token": []byte("token-of-one")} })
				},
			},
		} {
			change.to()
			message := w.refused(s, gatewayv1alpha1.ReasonLegacyGateway)
			if !strings.Contains(message, "the "+what) || s.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse {
				t.Errorf("want the %s reported, and Ready false: %s", what, conditionsOf(s))
			}
			w.polled(externalName(s), 3)
			puts++
			if n := w.gw.Count(put); n != puts {
				t.Errorf("%s: want one PUT per change, got %d more", what, n-puts)
			}
			change.back()
			w.ready(s)
		}
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
		})
		w.ready(s)
		w.revoked(s)
	})
}

// A generated token is in the connection Secret before the gateway gets it. It survives restarts
// and repairs, and is rotated on request.
//
// contract: S27
func TestGeneratedToken(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.gw.AddAPI("api")
		s := w.subscription("one", "api", func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.SubscriptionTokenSecretRef = nil
			s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "connection"}
		})
		framework.Create(w.t, w.kube, s)
		w.ready(s)
		connection := w.secret("connection", nil)
		token := func() string {
			t.Helper()
			if err := w.get(connection); err != nil {
				t.Fatal(err)
			}
			return string(connection.Data["token"])
		}
		first := token()
		if len(first) < 32 || !w.gw.LetThrough("api", first) || string(connection.Data["subscriptionId"]) != externalName(s) || string(connection.Data["apiId"]) != "api" {
			t.Errorf("want a strong token that is let through, the ID and the API; keys: %d, token of %d characters", len(connection.Data), len(first))
		}
		// No url, as none is configured.
		if keys := slices.Sorted(maps.Keys(connection.Data)); !slices.Equal(keys, []string{"apiId", "subscriptionId", "token"}) {
			t.Errorf("its keys are %v", keys)
		}
		writes := w.writes()
		w.restart()
		w.ready(s)
		w.polled(externalName(s), 2)
		if token() != first || w.writes() != writes {
			t.Errorf("a restart changed the token or wrote %d times", w.writes()-writes)
		}

		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
			meta.AddAnnotations(s, map[string]string{gatewayv1alpha1.AnnotationRotateToken: "1"})
		})
		framework.Eventually(w.t, patience, "the token is rotated", func() error {
			if is := token(); is == first || !w.gw.LetThrough("api", is) || w.gw.LetThrough("api", first) {
				return fmt.Errorf("it is not")
			}
			return nil
		})
		second := token()
		w.polled(externalName(s), 3)
		if token() != second {
			t.Error("one request for a rotation rotated twice")
		}
		framework.Edit(w.t, w.kube, connection, func(c *corev1.Secret) { delete(c.Data, "token") })
		framework.Eventually(w.t, patience, "a deleted token is replaced", func() error {
			if is := token(); is == "" || is == second || !w.gw.LetThrough("api", is) {
				return fmt.Errorf("it is not")
			}
			return nil
		})
		w.ready(s)

		// One that cannot be written keeps its token in force.
		third := token()
		framework.Edit(w.t, w.kube, connection, func(c *corev1.Secret) { c.Immutable = ptr(true) })
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
			meta.AddAnnotations(s, map[string]string{gatewayv1alpha1.AnnotationRotateToken: "2"})
		})
		w.refused(s, gatewayv1alpha1.ReasonRefused)
		if !w.gw.LetThrough("api", third) {
			t.Error("a token that cannot be published was applied")
		}
		if err := w.kube.Delete(t.Context(), connection); err != nil {
			t.Fatal(err)
		}
		w.ready(s)
		if is := token(); is == third || !w.gw.LetThrough("api", is) {
			t.Error("the token was not rotated once it could be handed out")
		}
		framework.Delete(w.t, w.kube, s)
		framework.Gone(w.t, w.kube, patience, s)
	})
}

// The connection Secret has the keys that a consumer needs, and is restored. A Secret with another
// owner is never used.
//
// contract: S27
func TestConnectionSecret(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		s := w.subscribed("one", func(s *gatewayv1alpha1.Subscription) {
			s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "connection"}
		})
		connection := w.secret("connection", nil)
		holds := func(token string) func() error {
			return func() error {
				if err := w.get(connection); err != nil {
					return err
				}
				if string(connection.Data["token"]) != token || string(connection.Data["subscriptionId"]) != externalName(s) {
					return fmt.Errorf("it has %d keys", len(connection.Data))
				}
				return nil
			}
		}
		framework.Eventually(w.t, patience, "it is there", holds("token-of-one"))
		writes := w.writes()
		framework.Delete(w.t, w.kube, connection)
		connection = w.secret("connection", nil)
		framework.Eventually(w.t, patience, "it is published again", holds("token-of-one"))
		if n := w.writes(); n != writes {
			t.Errorf("want no write at the gateway, got %d", n-writes)
		}
		framework.Edit(w.t, w.kube, w.secret("one", nil), func(s *corev1.Secret) { s.Data = map[string][]byte{"token": []byte("rotated")} })
		framework.Eventually(w.t, patience, "the rotated token is published", holds("rotated"))

		framework.Create(w.t, w.kube, w.secret("foreign", map[string]string{"mine": "mine"}), w.secret("two", map[string]string{"token": "two"}))
		two := w.subscription("two", "api", func(s *gatewayv1alpha1.Subscription) {
			s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "foreign"}
		})
		framework.Create(w.t, w.kube, two)
		if message := w.refused(two, gatewayv1alpha1.ReasonRefused); !strings.Contains(message, `"foreign"`) {
			t.Errorf("want the Secret named, got: %s", message)
		}
		if n := len(w.gw.Subscriptions()); n != 1 {
			t.Errorf("want nothing created, got %d subscriptions", n)
		}
	})
}

// A create waits for its references, and later changes of the references are followed.
//
// contract: S24, S25
func TestReferences(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		s := w.subscription("one", "", func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.APIID = nil
			s.Spec.ForProvider.APIIDSelector = &gatewayv1alpha1.Selector{MatchLabels: map[string]string{"team": "a"}}
			s.Spec.ForProvider.SubscriptionPlanIDSelector = &gatewayv1alpha1.Selector{MatchLabels: map[string]string{"team": "a"}}
		})
		framework.Create(w.t, w.kube, s, w.secret("one", map[string]string{"token": "token-of-one"}))
		w.refused(s, gatewayv1alpha1.ReasonAPIMissing)
		labelled := map[string]string{"team": "a"}
		api := w.api("api-m", "M", "A", "Z")
		api.Labels = labelled
		framework.Create(w.t, w.kube, api)
		w.refused(s, gatewayv1alpha1.ReasonPlanMissing)
		plan := w.plan("m", "M")
		plan.Labels = labelled
		framework.Create(w.t, w.kube, plan)
		w.ready(s, api, plan)
		if at := w.only(); at.SubscriptionPlanID != externalName(plan) || at.APIHandle != "api-m" {
			t.Errorf("want the plan and API that match, got %+v", at)
		}
		// A choice is kept although another one would now come first.
		first := w.plan("a", "A")
		first.Labels = labelled
		firstAPI := w.api("api-a")
		firstAPI.Labels = labelled
		writes := w.gw.Count(emulator.Match{Kind: emulator.Subscriptions, Writes: true})
		framework.Create(w.t, w.kube, first, firstAPI)
		w.ready(first, firstAPI)
		w.polled(externalName(s), 3)
		if n := w.gw.Count(emulator.Match{Kind: emulator.Subscriptions, Writes: true}); n != writes {
			t.Errorf("want the choice kept, got %d writes", n-writes)
		}
		w.ready(s)

		// A deleted plan never blocks deletion.
		framework.Delete(w.t, w.kube, s, plan, api)
		framework.Gone(w.t, w.kube, patience, s, plan, api)
	})
}

// Resources that depend on each other can be applied at once, in any order.
//
// contract: S24, S25, A6
func TestAnyOrder(t *testing.T) {
	t.Parallel()
	for first := range 5 {
		t.Run(fmt.Sprint(first), func(t *testing.T) {
			in(t, emulator.InPlace, func(t *testing.T, w *world) {
				p, a := w.plan("gold", "Gold"), w.api("books", "Gold")
				s := w.subscription("one", "", func(s *gatewayv1alpha1.Subscription) {
					s.Spec.ForProvider.APIID, s.Spec.ForProvider.APIIDRef = nil, &gatewayv1alpha1.Reference{Name: "books"}
					s.Spec.ForProvider.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: "gold"}
				})
				for _, mg := range []resource.ModernManaged{p, a, s} {
					mg.GetProviderConfigReference().Name = "later"
				}
				// The later ones are what the earlier ones need.
				all := []client.Object{s, a, p, w.secret("one", map[string]string{"token": "token-of-one"}), w.config("later", w.gw.URL())}
				for i := range all {
					framework.Create(w.t, w.kube, all[(first+i)%len(all)])
				}
				w.ready(p, a, s)
				if at := w.only(); at.SubscriptionPlanID != externalName(p) || at.APIHandle != "books" || !w.gw.LetThrough("books", "token-of-one") {
					t.Errorf("it has %+v", at)
				}
			})
		})
	}
}

// An import must describe its subscription, is late-initialised once, and then shows no drift.
//
// contract: S18, S19
func TestImport(t *testing.T) {
	inBoth(t, func(t *testing.T, w *world) {
		w.gw.AddAPI("api")
		plan, _ := w.gw.AddPlan("Gold")
		there, ok := w.gw.AddSubscription(emulator.Subscription{
			ID: "there", APIHandle: "api", ApplicationID: "app-one", SubscriptionPlanID: plan.ID, BillingCustomerID: "customer", Status: "INACTIVE",
		}, "token-of-one")
		if !ok {
			t.Fatal("cannot make it by hand")
		}
		s := w.subscription("one", "api", func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, there.ID) })
		framework.Create(w.t, w.kube, w.secret("one", map[string]string{"token": "token-of-one"}), s)
		w.ready(s)
		p := s.Spec.ForProvider
		if p.Status != nil || s.Status.KeptStatus != "INACTIVE" || p.SubscriptionPlanID == nil || *p.SubscriptionPlanID != plan.ID || p.BillingCustomerID == nil || *p.BillingCustomerID != "customer" {
			t.Errorf("want the spec filled in and the status kept, got %+v and %q", p, s.Status.KeptStatus)
		}
		at := w.only()
		at.UpdatedAt = there.UpdatedAt
		if at != there {
			t.Errorf("want it as it was:\n%+v\ngot\n%+v", there, at)
		}
		if n := w.gw.Count(emulator.Match{Method: "POST"}); n != 0 {
			t.Errorf("want no POST, got %d", n)
		}
		// From now on an absent plan means no plan.
		if !w.inPlace {
			return
		}
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanID = nil })
		w.ready(s)
		if at := w.only(); at.SubscriptionPlanID != "" {
			t.Errorf("want no plan, got %q", at.SubscriptionPlanID)
		}
	})
}

// A subscription that does not match the spec is not imported, and is reported like a missing
// subscription.
//
// contract: S18, S32, A5
func TestImportOfAStranger(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.gw.AddAPI("api")
		w.gw.AddAPI("other")
		theirs, _ := w.gw.AddSubscription(emulator.Subscription{ID: "theirs", APIHandle: "api", ApplicationID: "somebody", Status: "ACTIVE"}, "secret")
		elsewhere, _ := w.gw.AddSubscription(emulator.Subscription{ID: "elsewhere", APIHandle: "other", ApplicationID: "app-one", Status: "ACTIVE"}, "secret")
		observe := func(name, id string) *gatewayv1alpha1.Subscription {
			return w.subscription(name, "api", func(s *gatewayv1alpha1.Subscription) {
				meta.SetExternalName(s, id)
				s.Spec.ForProvider.ApplicationID = ptr("app-one")
			})
		}
		for name, id := range map[string]string{"a": theirs.ID, "b": elsewhere.ID} {
			s := observe(name, id)
			framework.Create(w.t, w.kube, w.secret(name, map[string]string{"token": name}), s)
			message := w.refused(s, gatewayv1alpha1.ReasonImmutableField)
			if strings.Contains(message, "somebody") {
				t.Errorf("the message reveals too much: %s", message)
			}
			if s.Status.AtProvider.ID != "" || s.Status.Deployed {
				t.Errorf("status reveals too much: %+v", s.Status.AtProvider)
			}
			framework.Delete(w.t, w.kube, s)
			framework.Gone(w.t, w.kube, patience, s)
		}
		for _, s := range []emulator.Subscription{theirs, elsewhere} {
			if is, _ := w.gw.Subscription(s.ID); is != s {
				t.Errorf("a stranger's subscription was changed from %+v to %+v", s, is)
			}
		}
	})
}

// An observe-only resource never writes to the gateway, and reports the fields that differ.
//
// contract: S34
func TestObserveOnly(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.gw.AddAPI("api")
		w.gw.AddSubscription(emulator.Subscription{ID: "there", APIHandle: "api", ApplicationID: "app-one", Status: "INACTIVE"}, "secret")
		s := w.subscription("one", "api", func(s *gatewayv1alpha1.Subscription) {
			meta.SetExternalName(s, "there")
			s.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
			s.Spec.ForProvider.SubscriptionTokenSecretRef = nil
			s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionActive)
		})
		framework.Create(w.t, w.kube, s)
		framework.Eventually(w.t, patience, "it says that the status differs", func() error {
			if err := w.get(s); err != nil {
				return err
			}
			if c := s.GetCondition(gatewayv1alpha1.TypeDrifted); c.Status != corev1.ConditionTrue || !strings.Contains(c.Message, "status") || s.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
				return fmt.Errorf("conditions: %s", conditionsOf(s))
			}
			return nil
		})
		framework.Delete(w.t, w.kube, s)
		framework.Gone(w.t, w.kube, patience, s)
		if n := w.writes(); n != 0 {
			t.Errorf("want no write, got %d", n)
		}
		absent := w.subscription("two", "api", func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate}
		})
		framework.Create(w.t, w.kube, absent, w.secret("two", map[string]string{"token": "two"}))
		framework.Eventually(w.t, patience, "it says that it may not create", func() error {
			if err := w.get(absent); err != nil {
				return err
			}
			if c := absent.GetCondition(xpv2.TypeReady); c.Status != corev1.ConditionFalse || !strings.Contains(c.Message, "may not create") {
				return fmt.Errorf("conditions: %s", conditionsOf(absent))
			}
			return nil
		})
		if n := w.writes(); n != 0 {
			t.Errorf("want no write, got %d", n)
		}
	})
}

// An observe-only resource whose external-name is changed follows the new subscription.
//
// contract: S30, S34
func TestObserveAnother(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.gw.AddAPI("api")
		for _, id := range []string{"first", "second"} {
			w.gw.AddSubscription(emulator.Subscription{ID: id, APIHandle: "api", ApplicationID: "app-one"}, "token-of-"+id)
		}
		s := w.subscription("one", "api", func(s *gatewayv1alpha1.Subscription) {
			meta.SetExternalName(s, "first")
			s.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
			s.Spec.ForProvider.SubscriptionTokenSecretRef = nil
		})
		shows := func(id, status string) {
			t.Helper()
			framework.Eventually(w.t, patience, "it shows "+id+" as "+status, func() error {
				if err := w.get(s); err != nil {
					return err
				}
				if is := s.Status.AtProvider; is.ID != id || is.Status != status {
					return fmt.Errorf("it shows %q as %s; conditions: %s", is.ID, is.Status, conditionsOf(s))
				}
				return nil
			})
		}
		framework.Create(w.t, w.kube, s)
		shows("first", "ACTIVE")
		w.polled("first", 2)
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, "second") })
		shows("second", "ACTIVE")
		w.gw.Do(http.MethodPut, "/subscriptions/second", map[string]any{"status": "REVOKED"})
		shows("second", "REVOKED")
	})
}

// A revocation is undone while its request is under way. Status gets the result for the spec that was read.
//
// contract: A19
func TestEditDuringAnUpdate(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		s := w.subscribed("one")
		put, releases := emulator.Match{Method: http.MethodPut}, []chan struct{}{make(chan struct{}), make(chan struct{})}
		defer close(releases[1])
		var revoked int64
		for i, status := range []gatewayv1alpha1.SubscriptionStatusValue{gatewayv1alpha1.SubscriptionInactive, gatewayv1alpha1.SubscriptionActive} {
			w.gw.Inject(emulator.FailOnce(put, emulator.Delay(releases[i]).Before()))
			framework.Edit(t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.Status = &status })
			if i == 0 {
				revoked = s.GetGeneration()
			} else {
				close(releases[0])
			}
			framework.Eventually(t, patience, "the update is under way", func() error {
				if w.gw.Count(put) <= i {
					return errors.New("it is not")
				}
				return nil
			})
		}
		framework.Must(t, w.kube.Get(t.Context(), client.ObjectKeyFromObject(s), s))
		if s.Status.AtProvider.Status != "INACTIVE" || s.Status.ObservedGeneration != revoked {
			t.Errorf("status shows %s for the generation %d, want INACTIVE for %d", s.Status.AtProvider.Status, s.Status.ObservedGeneration, revoked)
		}
	})
}

// An update that timed out takes effect after a later revocation, while lists fail. The provider
// revokes the subscription again.
//
// contract: S23
func TestRevocationIsOvertaken(t *testing.T) {
	inEither(t, func(_ *testing.T, w *world) {
		ask := func(status gatewayv1alpha1.SubscriptionStatusValue) func(*gatewayv1alpha1.Subscription) {
			return func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.Status = &status }
		}
		s := w.subscribed("one", ask(gatewayv1alpha1.SubscriptionInactive))
		w.gw.Inject(emulator.Always(emulator.Match{Lists: true}, emulator.Status(http.StatusServiceUnavailable, "no")))
		w.says(s, xpv2.TypeSynced, corev1.ConditionFalse)

		put, late := emulator.Match{Method: http.MethodPut}, make(chan struct{})
		w.gw.Inject(emulator.FailOnce(put, emulator.Delay(late)))
		framework.Edit(w.t, w.kube, s, ask(gatewayv1alpha1.SubscriptionActive))
		framework.Eventually(w.t, patience, "the update is under way", func() error {
			if w.gw.Count(put) == 0 {
				return errors.New("it is not")
			}
			return nil
		})
		framework.Edit(w.t, w.kube, s, ask(gatewayv1alpha1.SubscriptionRevoked))
		w.ready(s)
		// Not by the one look that follows each update.
		one := emulator.Match{Method: http.MethodGet, Where: func(r emulator.Request) bool { return r.ID == externalName(s) }}
		reads := w.gw.Count(one)
		framework.Eventually(w.t, patience, "it is read by its ID", func() error {
			if n := w.gw.Count(one) - reads; n < 3 {
				return fmt.Errorf("%d times", n)
			}
			return nil
		})

		close(late)
		framework.Eventually(w.t, patience, "it is revoked again", func() error {
			if first := w.gw.Requests(put)[0]; !first.Committed || w.locksOut(s) != nil {
				return fmt.Errorf("it is %s; the late update is carried out: %t", w.only().Status, first.Committed)
			}
			return nil
		})
	})
}
