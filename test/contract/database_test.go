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
	"fmt"
	"net/http"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// While its database is down, the gateway answers its own 404 for an API. The provider does not
// take that for absence: it recreates nothing and removes no finalizer.
//
// contract: S31
func TestDatabaseDown(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		edited, deleted, observed := w.api("edited"), w.api("deleted"), w.api("observed")
		w.gw.AddAPI("observed")
		observed.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
		framework.Create(w.t, w.kube, observed)
		w.createReady(edited, deleted)
		w.says(observed, xpv2.TypeReady, corev1.ConditionTrue)
		writes := w.writes()

		w.gw.SetDatabaseDown(true)
		framework.Edit(w.t, w.kube, edited, func(a *gatewayv1alpha1.RestApi) { a.Spec.ForProvider.Version = "v2.0" })
		framework.Edit(w.t, w.kube, observed, func(a *gatewayv1alpha1.RestApi) { a.Spec.ForProvider.Version = "v2.0" })
		framework.Delete(w.t, w.kube, deleted)
		for _, a := range []*gatewayv1alpha1.RestApi{edited, deleted, observed} {
			framework.Eventually(w.t, patience, a.GetName()+" says that the gateway fails", func() error {
				if err := w.get(a); err != nil {
					return err
				}
				if c := a.GetCondition(gatewayv1alpha1.TypeApplied); c.Reason != gatewayv1alpha1.ReasonGatewayUnavailable || c.ObservedGeneration != a.GetGeneration() {
					return fmt.Errorf("conditions: %s", conditionsOf(a))
				}
				return nil
			})
			if a.Status.AtProvider.ID != a.GetName() {
				t.Errorf("%s has lost its status: %+v", a.GetName(), a.Status.AtProvider)
			}
		}
		if n := w.writes() - writes; n != 0 {
			t.Errorf("%d writes while the database is down", n)
		}

		w.gw.SetDatabaseDown(false)
		framework.Gone(w.t, w.kube, patience, deleted)
		w.ready(edited)
		if _, there := w.gw.API("deleted"); there {
			t.Error("the deleted API is still at the gateway")
		}
	})
}

// A 404 does not mean that an API is absent if a later list has the API.
//
// contract: S31
func TestFalse404ForAnAPI(t *testing.T) {
	t.Parallel()
	for _, method := range []string{http.MethodGet, http.MethodDelete} {
		t.Run(method, func(t *testing.T) {
			in(t, emulator.Legacy, func(t *testing.T, w *world) {
				a := w.api("books")
				w.createReady(a)
				one := emulator.Match{Method: method, Where: func(r emulator.Request) bool { return r.ID == "books" }}
				w.gw.Inject(emulator.FailNext(2, one, emulator.Status(http.StatusNotFound, "RestAPI with handle 'books' not found")))
				framework.Delete(w.t, w.kube, a)
				framework.Gone(w.t, w.kube, patience, a)
				if all := w.gw.APIs(); len(all) != 0 {
					t.Errorf("left behind: %+v", all)
				}
			})
		})
	}
}

// An API does not count as deleted because another gateway at the same address lacks it.
//
// contract: S36
func TestDeletedAPIAtAnotherGateway(t *testing.T) {
	in(t, emulator.Legacy, func(_ *testing.T, w *world) {
		w.createReady(w.plan("gold", "Gold"))
		a := w.api("books")
		w.createReady(a)
		w.stop()
		w.gw.DeleteAPI("books")
		w.gw.SetGatewayID("another")
		// Only the API is left to notice that the gateway's ID has changed.
		framework.Edit(w.t, w.kube, w.plan("gold", "Gold"), func(p *gatewayv1alpha1.SubscriptionPlan) {
			meta.AddAnnotations(p, map[string]string{meta.AnnotationKeyReconciliationPaused: "true"})
		})
		framework.Delete(w.t, w.kube, a)
		w.start(w.ns)
		w.refusedWhileDeleted(a, gatewayv1alpha1.ReasonGatewayChanged)
	})
}

// Observed APIs that are missing share one list, and cost no request of their own per poll.
//
// contract: A10
func TestMissingAPIsShareAList(t *testing.T) {
	aloneIn(t, emulator.Legacy, func(t *testing.T, w *world) {
		missing := make([]*gatewayv1alpha1.RestApi, 8)
		for i := range missing {
			missing[i] = w.api(fmt.Sprint("missing-", i))
			missing[i].Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
			framework.Create(w.t, w.kube, missing[i])
		}
		p := w.plan("clock", "Clock")
		w.createReady(p)
		for _, a := range missing {
			w.refused(a, gatewayv1alpha1.ReasonAPIMissing)
		}

		const polls = 8
		reads := emulator.Match{Method: http.MethodGet, Kind: emulator.RestAPIs}
		before := w.gw.Count(reads)
		w.polled(externalName(p), polls)
		if n := w.gw.Count(reads) - before; n > 3*polls {
			t.Errorf("%d reads of APIs in %d polls", n, polls)
		}
		w.gw.AddAPI("missing-0")
		w.says(missing[0], xpv2.TypeReady, corev1.ConditionTrue)
	})
}
