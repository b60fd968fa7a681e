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
	"sync/atomic"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A read that does not show the provider's own create yet causes no second POST and no false event.
//
// contract: S6, A8
func TestReadLagsAfterCreate(t *testing.T) {
	t.Parallel()
	kinds := map[emulator.Kind]func(w *world) resource.Managed{
		emulator.RestAPIs:          func(w *world) resource.Managed { return w.api("books") },
		emulator.SubscriptionPlans: func(w *world) resource.Managed { return w.plan("gold", "Gold") },
		emulator.Subscriptions: func(w *world) resource.Managed {
			w.gw.AddAPI("api")
			framework.Create(w.t, w.kube, w.secret("one", map[string]string{"token": "token-of-one"}))
			return w.subscription("one", "api")
		},
	}
	// lag makes the next reads of a kind miss its objects, and returns how many reads of one object did.
	lag := func(w *world, kind emulator.Kind, while func(missed int32) bool) *atomic.Int32 {
		missed := &atomic.Int32{}
		w.gw.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
			switch {
			case r.Method != http.MethodGet || r.Kind != kind || !while(missed.Load()):
				return nil
			case r.IsList():
				return ptr(emulator.Raw(http.StatusOK, "application/json", `{"status":"success","count":0,"apis":[],"subscriptionPlans":[],"subscriptions":[]}`))
			}
			missed.Add(1)
			return ptr(emulator.Status(http.StatusNotFound, "not found"))
		}))
		return missed
	}
	for kind, object := range kinds {
		post := emulator.Match{Method: http.MethodPost, Kind: kind}
		t.Run(fmt.Sprint(kind), func(t *testing.T) {
			inEither(t, func(t *testing.T, w *world) {
				var posted atomic.Bool
				w.gw.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
					posted.CompareAndSwap(false, post.Matches(r))
					return nil
				}))
				missed := lag(w, kind, func(missed int32) bool { return posted.Load() && missed < 3 })
				o := object(w)
				framework.Create(w.t, w.kube, o)
				framework.Eventually(w.t, patience, "three reads have lagged", func() error {
					if n := missed.Load(); n < 3 {
						return fmt.Errorf("%d have", n)
					}
					return nil
				})
				w.ready(o)
				if n := w.gw.Count(post); n != 1 {
					t.Errorf("%d POSTs after %d reads that lagged", n, missed.Load())
				}
				w.tells(o, "CreatedExternalResource")
				if w.told(o, "Recreated")+w.told(o, "Adopted") > 0 {
					t.Errorf("events: %v", w.events(o))
				}
			})
		})
		t.Run(fmt.Sprint(kind, "/DeletedMeanwhile"), func(t *testing.T) {
			in(t, emulator.InPlace, func(t *testing.T, w *world) {
				var posted, over atomic.Bool
				w.gw.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
					posted.CompareAndSwap(false, post.Matches(r))
					return nil
				}))
				lag(w, kind, func(int32) bool { return posted.Load() && !over.Load() })
				o := object(w)
				framework.Create(w.t, w.kube, o)
				w.says(o, xpv2.TypeSynced, corev1.ConditionFalse, "does not show")
				framework.Delete(w.t, w.kube, o)
				// A Subscription sends its DELETE although the read misses.
				if kind != emulator.Subscriptions {
					framework.Eventually(w.t, patience, "the deletion waits", func() error {
						if err := w.get(o); err != nil || o.GetCondition(xpv2.TypeReady).Reason != xpv2.ReasonDeleting {
							return fmt.Errorf("conditions: %s: %w", conditionsOf(o), err)
						}
						return nil
					})
					over.Store(true)
				}
				framework.Gone(w.t, w.kube, patience, o)
				if n := w.gw.Count(emulator.Match{Method: http.MethodDelete, Kind: kind}); n != 1 {
					t.Errorf("%d DELETEs", n)
				}
			})
		})
	}
}

// A subscription that one read misses, long after its create, is neither created again nor adopted.
//
// contract: A8
func TestReadMissesASubscription(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		s := w.subscribed("one")
		// Until a list has shown the subscription, a 404 counts as read lag.
		w.polled(externalName(s), 2)
		post := emulator.Match{Method: http.MethodPost}
		var refused atomic.Bool
		w.gw.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
			if refused.CompareAndSwap(false, post.Matches(r)); refused.Load() || r.Method != http.MethodGet || r.ID != externalName(s) {
				return nil
			}
			return ptr(emulator.Status(http.StatusNotFound, "not found"))
		}))
		w.prodded(s.DeepCopy())
		framework.Eventually(w.t, patience, "the provider asks for it again", func() error {
			now := s.DeepCopy()
			if err := w.get(now); err != nil || refused.Load() {
				return err
			}
			// Beside a list that runs at the same moment, the reconcile can end without a create. Ask for another.
			if requested, _ := meta.GetReconcileRequest(now); now.GetLastHandledReconcileAt() == requested {
				w.prodded(now)
			}
			return errNotYet
		})
		w.polled(externalName(s), 3)
		is := s.DeepCopy()
		w.ready(is)
		if w.told(s, "Recreated")+w.told(s, "Adopted") > 0 || is.Status.AtProvider.Origin != gatewayv1alpha1.OriginCreated || w.only().ID != externalName(s) {
			t.Errorf("origin %s, events: %v", is.Status.AtProvider.Origin, w.events(s))
		}
	})
}

// Plans that are observed by name share one list per poll, and follow changes at the gateway.
//
// contract: A10
func TestObservedPlansShareAList(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		const n = 12
		plans := make([]*gatewayv1alpha1.SubscriptionPlan, n)
		for i := range plans {
			plans[i] = w.plan(fmt.Sprint("plan-", i), fmt.Sprint("Plan ", i))
			plans[i].Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
			if i%2 == 0 {
				w.gw.AddPlan(plans[i].Spec.ForProvider.PlanName)
			}
			framework.Create(w.t, w.kube, plans[i])
		}
		a := w.api("clock")
		w.createReady(a)
		for i, p := range plans {
			w.says(p, xpv2.TypeReady, map[bool]corev1.ConditionStatus{true: corev1.ConditionTrue, false: corev1.ConditionFalse}[i%2 == 0])
		}

		const polls = 8
		before := w.gw.Count(planRequests(http.MethodGet))
		w.polled("clock", polls)
		if reads := w.gw.Count(planRequests(http.MethodGet)) - before; reads > 3*polls {
			t.Errorf("%d reads of plans in %d polls", reads, polls)
		}

		w.gw.AddPlan("Plan 1")
		w.ready(plans[1])
		w.gw.DeletePlan(plans[0].Status.AtProvider.ID)
		w.refused(plans[0], gatewayv1alpha1.ReasonPlanMissing)
	})
}
