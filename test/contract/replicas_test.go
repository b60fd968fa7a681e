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
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// Of two replicas only the leader works. When the leader stops, the other replica takes over soon
// and loses no state.
func TestReplicas(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.reconfigure(func(o *manager.Options) {
			// The other replica would wait an hour for a Lease that is not released.
			o.LeaderElection, o.LeaderElectionNamespace, o.LeaseDuration, o.RenewDeadline = true, w.ns, time.Hour, time.Minute
		})
		s := w.subscribed("s")
		end := w.stop
		w.start(w.ns)

		puts := emulator.Match{Method: http.MethodPut}
		set := func(status gatewayv1alpha1.SubscriptionStatusValue) {
			t.Helper()
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.Status = &status })
			w.ready(s)
		}
		set(gatewayv1alpha1.SubscriptionInactive)
		w.polled(s.Status.AtProvider.ID, 3)
		if n := w.gw.Count(puts); n != 1 {
			t.Errorf("%d updates by two replicas, want 1", n)
		}

		if err := w.get(s); err != nil {
			t.Fatal(err)
		}
		before := s.GetResourceVersion()
		end()
		looks := looks(w.gw, s.Status.AtProvider.ID)
		seen := w.gw.Count(looks)
		framework.Eventually(w.t, patience, "the other replica reads the gateway", func() error {
			if w.gw.Count(looks) == seen {
				return errors.New("it does not")
			}
			return nil
		})
		if err := w.get(s); err != nil || s.GetResourceVersion() != before {
			t.Errorf("the other replica wrote to what is settled: %v", err)
		}
		set(gatewayv1alpha1.SubscriptionActive)
		if n := w.gw.Count(puts); n != 2 {
			t.Errorf("%d updates, want 2", n)
		}
	})
}

// A new replica does not wait for a Lease whose holder died long ago.
//
// contract: A16
func TestExpiredLease(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		l := &coordinationv1.Lease{
			ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "leader"},
			Spec:       coordinationv1.LeaseSpec{HolderIdentity: ptr("dead"), LeaseDurationSeconds: ptr[int32](3600)},
		}
		framework.Create(w.t, w.kube, l)
		// The API server ignores an update of only the time.
		l.ManagedFields[0].Manager, l.ManagedFields[0].Time = "dead", &metav1.Time{Time: time.Now().Add(-2 * time.Hour)}
		if err := w.kube.Update(t.Context(), l); err != nil {
			t.Fatal(err)
		}
		w.reconfigure(func(o *manager.Options) {
			o.LeaderElection, o.LeaderElectionNamespace, o.LeaderElectionID = true, w.ns, l.Name
		})
		w.subscribed("s")
	})
}

// A leader stops when its requests for the Lease hang, and when another replica has the Lease. On
// its own, client-go would first try to release the Lease, or wait for the renew deadline.
//
// contract: A16
func TestLeaderStops(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		renewDeadline time.Duration
		hangs         bool
	}{
		"RequestsHang": {renewDeadline: 3 * time.Second, hangs: true},
		"LeaseIsTaken": {renewDeadline: time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.InPlace, func(t *testing.T, w *world) {
				w.stop()
				cfg, o := w.providerOptions(w.ns)
				o.LeaderElection, o.LeaderElectionNamespace, o.LeaderElectionID = true, w.ns, "leader"
				o.LeaseDuration, o.RenewDeadline = 2*time.Hour, tc.renewDeadline
				var hanging atomic.Bool
				cfg.Wrap(func(next http.RoundTripper) http.RoundTripper {
					return hangingLeases{next, &hanging, t.Context().Done()}
				})
				mgr, err := manager.New(t.Context(), cfg, o)
				if err != nil {
					t.Fatal(err)
				}
				ended := make(chan error, 1)
				go func() { ended <- mgr.Start(t.Context()) }()
				<-mgr.Elected()

				hanging.Store(tc.hangs)
				if !tc.hangs {
					l := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "leader"}}
					if err := w.kube.Patch(t.Context(), l, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"holderIdentity":"another"}}`))); err != nil {
						t.Fatal(err)
					}
				}
				select {
				case err := <-ended:
					if !errors.As(err, &manager.RestartError{}) {
						t.Errorf("the leader ended with: %v", err)
					}
				case <-time.After(patience.Timeout):
					t.Error("the leader works on")
				}
			})
		})
	}
}

// hangingLeases holds requests for Leases until the test ends, so that no timeout helps the leader.
type hangingLeases struct {
	next    http.RoundTripper
	hanging *atomic.Bool
	until   <-chan struct{}
}

func (h hangingLeases) RoundTrip(r *http.Request) (*http.Response, error) {
	if h.hanging.Load() && strings.Contains(r.URL.Path, "/leases/") {
		<-h.until
	}
	return h.next.RoundTrip(r)
}

// Two providers that reconcile the same resources get in each other's way, but create nothing twice
// and lose nothing. This happens briefly during a rollout without leader election.
//
// contract: S11
func TestTwoAtWork(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		stop := w.stop
		w.start(w.ns)
		defer stop()
		w.gw.AddAPI("api")
		var all []*gatewayv1alpha1.Subscription
		for i := range 10 {
			name := fmt.Sprint("s", i)
			s := w.subscription(name, "api")
			framework.Create(w.t, w.kube, w.secret(name, map[string]string{"token": "token-of-" + name}), s)
			all = append(all, s)
		}
		for _, s := range all {
			w.ready(s)
		}
		for _, s := range all {
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
				s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionStatusValue("INACTIVE"))
			})
		}
		for _, s := range all {
			w.ready(s)
			got, ok := w.gw.Subscription(s.Status.AtProvider.ID)
			if !ok || got.Status != "INACTIVE" || w.locksOut(s) != nil {
				t.Errorf("%s has %+v", s.GetName(), got)
			}
		}
		if n := len(w.gw.Subscriptions()); n != len(all) {
			t.Errorf("%d subscriptions at the gateway, want %d", n, len(all))
		}
		framework.Delete(w.t, w.kube, asObjects(all)...)
		framework.Gone(w.t, w.kube, patience, asObjects(all)...)
		if n := len(w.gw.Subscriptions()); n != 0 {
			t.Errorf("%d subscriptions are left", n)
		}
	})
}

func asObjects[T client.Object](all []T) []client.Object {
	out := make([]client.Object, 0, len(all))
	for _, o := range all {
		out = append(out, o)
	}
	return out
}
