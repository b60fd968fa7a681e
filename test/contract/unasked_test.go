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
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// replace an object by its manifest, as kubectl replace does: the provider's annotations
// and the late-initialised fields go, and status stays.
func (w *world) replace(manifest resource.Managed) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the object is replaced", func() error {
		stored, _ := manifest.DeepCopyObject().(resource.Managed)
		if err := w.get(stored); err != nil {
			return err
		}
		replacement, _ := manifest.DeepCopyObject().(resource.Managed)
		replacement.SetResourceVersion(stored.GetResourceVersion())
		return w.kube.Update(w.t.Context(), replacement)
	})
}

// recorded asks for a reconcile, and waits until the provider has written its record of an object.
func (w *world) recorded(o resource.Managed) {
	w.t.Helper()
	o.SetAnnotations(nil)
	w.prodded(o)
	framework.Eventually(w.t, patience, "the record is back", func() error {
		o.SetAnnotations(nil)
		if err := w.get(o); err != nil {
			return err
		}
		if o.GetAnnotations()[gatewayv1alpha1.AnnotationBaseline] == "" {
			return errNotYet
		}
		return nil
	})
}

// Without Update, an external resource that already exists is never written.
//
// contract: S34
func TestCreatePolicyOverwritesNothing(t *testing.T) {
	t.Parallel()
	createOnly := xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate}
	noPUT := func(t *testing.T, w *world) {
		t.Helper()
		if puts := w.gw.Requests(emulator.Match{Method: http.MethodPut}); len(puts) > 0 {
			t.Errorf("%d PUTs: %+v", len(puts), puts)
		}
	}
	for name, takeOver := range map[string]func(*gatewayv1alpha1.RestApi){
		"RestApiByExternalName": func(a *gatewayv1alpha1.RestApi) { meta.SetExternalName(a, "books") },
		"RestApiByTakeover":     func(a *gatewayv1alpha1.RestApi) { a.Spec.AdoptionPolicy = gatewayv1alpha1.RestApiAdoptionTakeover },
	} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.Legacy, func(t *testing.T, w *world) {
				w.gw.AddAPI("books")
				a := w.api("books")
				a.Spec.ManagementPolicies = createOnly
				takeOver(a)
				framework.Create(w.t, w.kube, a)
				w.says(a, gatewayv1alpha1.TypeDrifted, corev1.ConditionTrue, "spec.upstream.main.url")
				noPUT(t, w)
			})
		})
	}
	t.Run("RestApiOfAnotherOwner", func(t *testing.T) {
		in(t, emulator.Legacy, func(t *testing.T, w *world) {
			first := w.api("books")
			first.Spec.ManagementPolicies = createOnly
			framework.Create(w.t, w.kube, first)
			w.ready(first)
			framework.Delete(w.t, w.kube, first)
			framework.Gone(w.t, w.kube, patience, first)
			a := w.api("second")
			a.Spec.ManagementPolicies, a.Spec.AdoptionPolicy = createOnly, gatewayv1alpha1.RestApiAdoptionTakeover
			meta.SetExternalName(a, "books")
			framework.Create(w.t, w.kube, a)
			w.says(a, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse, "add Update to spec.managementPolicies")
			noPUT(t, w)
		})
	})
	t.Run("SubscriptionPlan", func(t *testing.T) {
		in(t, emulator.Legacy, func(t *testing.T, w *world) {
			made, _ := w.gw.AddPlan("Gold")
			w.gw.SetPlanStatus(made.ID, "INACTIVE")
			p := w.plan("gold", "Gold")
			p.Spec.ManagementPolicies, p.Spec.AdoptionPolicy = createOnly, gatewayv1alpha1.SubscriptionPlanAdoptionIfUnique
			framework.Create(w.t, w.kube, p)
			w.says(p, gatewayv1alpha1.TypeDrifted, corev1.ConditionTrue, "status")
			noPUT(t, w)
		})
	})
	t.Run("Subscription", func(t *testing.T) {
		in(t, emulator.InPlace, func(t *testing.T, w *world) {
			w.gw.AddAPI("api")
			w.gw.AddSubscription(emulator.Subscription{APIHandle: "api", ApplicationID: "app-one", Status: "REVOKED"}, "token-of-one")
			s := w.subscription("one", "api", func(s *gatewayv1alpha1.Subscription) { s.Spec.ManagementPolicies = createOnly })
			framework.Create(w.t, w.kube, w.secret("one", map[string]string{"token": "token-of-one"}), s)
			w.refused(s, gatewayv1alpha1.ReasonConflict)
			noPUT(t, w)
		})
	})
}

// Replacing an imported resource with its original manifest changes nothing at the gateway.
//
// contract: S17, S19
func TestReplacedImportStaysAsItIs(t *testing.T) {
	t.Parallel()
	noLateInitialize := xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete}
	for name, policies := range map[string]xpv2.ManagementPolicies{"Plan": nil, "PlanWithoutLateInitialize": noLateInitialize} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.InPlace, func(t *testing.T, w *world) {
				made, _ := w.gw.AddPlan("Gold")
				w.gw.Do(http.MethodPut, "/subscription-plans/"+made.ID, map[string]any{
					"status": "INACTIVE", "stopOnQuotaReach": false, "throttleLimitCount": 5, "throttleLimitUnit": "Min", "expiryTime": "2031-01-01T00:00:00Z",
				})
				manifest := w.plan("gold", "Gold")
				manifest.Spec.ManagementPolicies = policies
				meta.SetExternalName(manifest, made.ID)
				p := manifest.DeepCopy()
				framework.Create(w.t, w.kube, p)
				w.ready(p)

				w.replace(manifest)
				w.recorded(p)
				w.ready(p)
				w.polled(made.ID, 3)
				if n := w.writes(); n != 0 || p.Status.AtProvider.Origin != gatewayv1alpha1.OriginImported {
					t.Errorf("%d writes, origin %s, at the gateway %+v", n, p.Status.AtProvider.Origin, w.gw.Plans())
				}
			})
		})
	}
	t.Run("Subscription", func(t *testing.T) {
		inEither(t, func(t *testing.T, w *world) {
			w.gw.AddAPI("api")
			gold, _ := w.gw.AddPlan("Gold")
			w.gw.AddSubscription(emulator.Subscription{ID: "there", APIHandle: "api", ApplicationID: "app-one", SubscriptionPlanID: gold.ID, Status: "INACTIVE"}, "token-of-one")
			manifest := w.subscription("one", "api", func(s *gatewayv1alpha1.Subscription) {
				meta.SetExternalName(s, "there")
				s.Spec.ForProvider.SubscriptionTokenSecretRef = nil
				s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "one"}
			})
			s := manifest.DeepCopy()
			framework.Create(w.t, w.kube, s)
			w.ready(s)

			w.replace(manifest)
			w.recorded(s)
			w.ready(s)
			w.polled("there", 3)
			if at := w.only(); w.writes() != 0 || at.SubscriptionPlanID != gold.ID || at.Status != "INACTIVE" {
				t.Errorf("%d writes, at the gateway %+v", w.writes(), at)
			}

			w.gw.SetSubscriptionStatus("there", "ACTIVE")
			framework.Eventually(w.t, patience, "the suspension is still enforced", func() error {
				if w.only().Status != "INACTIVE" {
					return errNotYet
				}
				return nil
			})
		})
	})
}

// A mistyped import creates no second subscription, and succeeds once the cause is gone.
//
// contract: S18
func TestMistypedImport(t *testing.T) {
	t.Parallel()
	const id = "0b0e7c1e-5a4f-4c57-9a0c-0d6f3a1b2c3d"
	for name, tc := range map[string]struct {
		cure func(w *world, s *gatewayv1alpha1.Subscription)
		want int
	}{
		"Corrected": {want: 1, cure: func(w *world, s *gatewayv1alpha1.Subscription) {
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, id) })
		}},
		"AskedFor": {want: 2, cure: func(w *world, s *gatewayv1alpha1.Subscription) {
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
				s.Spec.ForProvider.ExternalRefID = ptr(externalName(s))
			})
		}},
		"TheOtherIsDeleted": {want: 1, cure: func(w *world, _ *gatewayv1alpha1.Subscription) { w.gw.DeleteSubscription(id) }},
	} {
		t.Run(name, func(t *testing.T) {
			inEither(t, func(t *testing.T, w *world) {
				clock := &steppedClock{}
				w.reconfigure(func(o *manager.Options) { o.Clock = clock })
				w.gw.AddAPI("api")
				w.gw.AddSubscription(emulator.Subscription{ID: id, APIHandle: "api", ApplicationID: "app-one"}, "the-old-token")
				s := w.subscription("one", "api", func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, strings.ToUpper(id)) })
				framework.Create(w.t, w.kube, w.secret("one", map[string]string{"token": "token-of-one"}), s)
				w.says(s, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse, strings.ToUpper(id), `"app-one"`, `"api"`, id)
				if n := w.writes(); n != 0 {
					t.Fatalf("%d writes", n)
				}
				w.blocked(clock, s)
				tc.cure(w, s)
				w.ready(s)
				if all := w.gw.Subscriptions(); len(all) != tc.want {
					t.Errorf("want %d subscriptions, got %+v", tc.want, all)
				}
			})
		})
	}
	t.Run("BesideAnOwnedOne", func(t *testing.T) {
		inEither(t, func(t *testing.T, w *world) {
			w.subscribed("one")
			w.subscribed("two", func(s *gatewayv1alpha1.Subscription) {
				meta.SetExternalName(s, "chosen")
				s.Spec.ForProvider.ApplicationID = ptr("app-one")
			})
			if all := w.gw.Subscriptions(); len(all) != 2 {
				t.Errorf("want two subscriptions, got %+v", all)
			}
		})
	})
}
