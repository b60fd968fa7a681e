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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// burstSize is large enough for most resources to wait in the queue.
const burstSize = 40

// burst makes changes while the provider is down, so that all are due together however slow the
// machine is. It then starts the provider, waits, and returns the reads of a kind at the gateway.
func (w *world) burst(of emulator.Kind, change, wait func()) (reads int) {
	w.t.Helper()
	w.stop()
	change()
	// No poll adds a list.
	w.configure = func(o *manager.Options) { o.Poll = time.Hour }
	match := emulator.Match{Method: http.MethodGet, Kind: of}
	before := w.gw.Count(match)
	w.start(w.ns)
	wait()
	return w.gw.Count(match) - before
}

// patient gives the gateway its default timeout, since requests wait for each other in a burst.
func (w *world) patient(maxConcurrent *int32) {
	w.t.Helper()
	framework.Edit(w.t, w.kube, &v1alpha1.ProviderConfig{ObjectMeta: w.named("gateway")}, func(c *v1alpha1.ProviderConfig) {
		c.Spec.Timeout, c.Spec.MaxConcurrentRequests = nil, maxConcurrent
	})
}

// The changes of a burst share their reads, also if IDs are chosen and applications use several APIs.
//
// contract: A10
func TestBurstSharesReads(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		w.patient(nil)
		w.gw.AddAPI("api-0")
		w.gw.AddAPI("api-1")
		var all []*gatewayv1alpha1.Subscription
		each := func(do func(s *gatewayv1alpha1.Subscription)) func() {
			return func() {
				for _, s := range all {
					do(s)
				}
			}
		}
		for i := range burstSize {
			all = append(all, w.subscription(fmt.Sprint("s-", i), fmt.Sprint("api-", i%2), func(s *gatewayv1alpha1.Subscription) {
				s.Spec.ForProvider.ExternalRefID, s.Spec.ForProvider.ApplicationID = ptr(s.GetName()), ptr(fmt.Sprint("app-", i/2))
			}))
		}
		ready := each(func(s *gatewayv1alpha1.Subscription) { w.ready(s) })
		reads := map[string]int{
			"create": w.burst(emulator.Subscriptions, each(func(s *gatewayv1alpha1.Subscription) {
				framework.Create(w.t, w.kube, w.secret(s.GetName(), map[string]string{"token": "token-of-" + s.GetName()}), s)
			}), ready),
			"revocation": w.burst(emulator.Subscriptions, each(func(s *gatewayv1alpha1.Subscription) {
				framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
					s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
				})
			}), ready),
			"deletion": w.burst(emulator.Subscriptions, each(func(s *gatewayv1alpha1.Subscription) { framework.Delete(w.t, w.kube, s) }), each(func(s *gatewayv1alpha1.Subscription) { framework.Gone(w.t, w.kube, patience, s) })),
		}
		for change, n := range reads {
			// The first reconciles do not know of the burst yet.
			if n > burstSize/2 {
				t.Errorf("%d reads for a %s of %d subscriptions", n, change, burstSize)
			}
		}
		if n := w.writes(); n != 3*burstSize || len(w.gw.Subscriptions()) > 0 {
			t.Errorf("%d writes for %d changes left %d subscriptions", n, 3*burstSize, len(w.gw.Subscriptions()))
		}
	})
}

// A shared list still tells a stranger's subscription from the result of a lost create.
//
// contract: S11
func TestBurstKnowsExistingSubscriptions(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		w.patient(nil)
		w.gw.AddAPI("api")
		var all []resource.Managed
		var posts atomic.Int32
		w.gw.Inject(emulator.FailNext(3, emulator.Match{Method: http.MethodPost, Where: func(emulator.Request) bool { return posts.Add(1) > 10 }}, emulator.Cut().After()))
		w.burst(emulator.Subscriptions, func() {
			for i := range burstSize / 2 {
				s := w.subscription(fmt.Sprint("s-", i), "api")
				w.gw.Do(http.MethodPost, "/subscriptions", map[string]any{"apiId": "api", "applicationId": *s.Spec.ForProvider.ApplicationID, "subscriptionToken": fmt.Sprint("stranger-", i)})
				framework.Create(w.t, w.kube, w.secret(s.GetName(), map[string]string{"token": "token-of-" + s.GetName()}), s)
				all = append(all, s)
			}
		}, func() { w.ready(all...) })
		for _, s := range all {
			if !w.gw.HoldsToken(meta.GetExternalName(s), "token-of-"+s.GetName()) {
				t.Errorf("%s owns a stranger's subscription", s.GetName())
			}
		}
		if n := len(w.gw.Subscriptions()); n != burstSize {
			t.Errorf("%d subscriptions, want %d", n, burstSize)
		}
	})
}

// New APIs of a burst do not each cost a list of all APIs.
//
// contract: A10
func TestBurstOfAPIs(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		w.patient(nil)
		var all []resource.Managed
		w.burst(emulator.RestAPIs, func() {
			for i := range burstSize {
				all = append(all, w.api(fmt.Sprint("api-", i)))
				framework.Create(w.t, w.kube, all[i])
			}
		}, func() { w.ready(all...) })
		if n := w.gw.Count(emulator.Match{Kind: emulator.RestAPIs, Lists: true}); n > burstSize/2 {
			t.Errorf("%d lists for %d APIs", n, burstSize)
		}
	})
}

// The deleted APIs of a burst share the list of subscriptions, also beside the Subscriptions of another API, whose
// internal ID a new process knows only from their status. A hand-made customer still keeps its API.
//
// contract: A10
func TestBurstDeletesAPIs(t *testing.T) {
	for name, handMade := range map[string]bool{"Alone": false, "BesideAHandMadeCustomer": true} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.InPlace, func(t *testing.T, w *world) {
				w.patient(nil)
				w.subscribed("elsewhere")
				var all []resource.Managed
				for i := range burstSize {
					all = append(all, w.api(fmt.Sprint("api-", i)))
					framework.Create(w.t, w.kube, all[i])
				}
				w.ready(all...)
				reads := w.burst(emulator.Subscriptions, func() {
					if handMade {
						w.gw.Do(http.MethodPost, "/subscriptions", map[string]string{"apiId": "api-20", "subscriptionToken": "made-by-hand"})
					}
					for _, api := range all {
						framework.Delete(w.t, w.kube, api)
					}
				}, func() {
					for _, api := range all {
						framework.Gone(w.t, w.kube, patience, api)
					}
				})
				apis, subscriptions := len(w.gw.APIs()), len(w.gw.Subscriptions())
				if handMade && (apis != 2 || subscriptions != 2) || !handMade && (apis != 1 || reads > burstSize/2) {
					t.Errorf("%d reads of subscriptions left %d APIs and %d subscriptions", reads, apis, subscriptions)
				}
			})
		})
	}
}

// While other requests fill the limit, no further request is sent but a revocation.
//
// contract: A4, S23
func TestMaxConcurrentRequests(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.patient(ptr(int32(3)))
		revoked := w.subscribed("revoked")
		release, posts := make(chan struct{}), &atomic.Int32{}
		w.gw.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
			if r.Method != http.MethodPost {
				return nil
			}
			posts.Add(1)
			return ptr(emulator.Delay(release))
		}))
		var all []resource.Managed
		for i := range 3 {
			s := w.subscription(fmt.Sprint("s-", i), "api")
			framework.Create(w.t, w.kube, w.secret(s.GetName(), map[string]string{"token": "token-of-" + s.GetName()}), s)
			all = append(all, s)
		}
		framework.Eventually(w.t, patience, "all creates are about to be sent, and two are", func() error {
			for _, o := range all {
				if s, _ := o.(*gatewayv1alpha1.Subscription); w.get(s) != nil || s.Status.CreateAttempt == nil {
					return fmt.Errorf("%s is not about to be created", o.GetName())
				}
			}
			if n := posts.Load(); n < 2 {
				return fmt.Errorf("%d POSTs", n)
			}
			return nil
		})
		framework.Edit(w.t, w.kube, revoked, func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
		})
		w.ready(revoked)
		if n := posts.Load(); n != 2 {
			t.Errorf("%d POSTs at a time, want 2", n)
		}
		close(release)
		w.ready(all...)
	})
}

// Without usages, a provider config still counts its users, and outlives them.
//
// contract: C4
func TestWithoutUsages(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		w.reconfigure(func(o *manager.Options) { o.NoUsages = true })
		s, config := w.subscribed("s"), &v1alpha1.ProviderConfig{ObjectMeta: w.named("gateway")}
		framework.Delete(w.t, w.kube, config)
		framework.Eventually(w.t, patience, "the deleted provider config reports its user", func() error {
			if err := w.get(config); err != nil || config.GetUsers() != 1 || config.GetCondition(xpv2.TypeReady).Reason != xpv2.ReasonDeleting {
				return fmt.Errorf("%d users: %w", config.GetUsers(), err)
			}
			return nil
		})
		usages := &v1alpha1.ProviderConfigUsageList{}
		if err := w.kube.List(t.Context(), usages, client.InNamespace(w.ns)); err != nil || len(usages.Items) > 0 {
			t.Errorf("%d usages: %v", len(usages.Items), err)
		}
		framework.Delete(w.t, w.kube, s)
		framework.Gone(w.t, w.kube, patience, s, config)
	})
}
