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
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// newCachingWorld is a world whose provider caches reads, as it does in production.
func newCachingWorld(t *testing.T, g emulator.Generation, changes ...change) *world {
	t.Helper()
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, DriftInterval: time.Minute}, tokenSecret("tok", secretToken), subscription("s", changes...))
	w.declareReal(g)
	return w
}

// askVersion is the request without a login that all creates and lists of a minute share.
const askVersion = "GET /health"

// wantRequests reconciles "s" once after a moment, and checks the requests to the gateway.
func (w *world) wantRequests(step string, want ...string) {
	w.t.Helper()
	w.wait(time.Second)
	w.ResetJournal()
	_, _ = w.reconcile("s")
	var got []string
	for _, r := range w.Requests(emulator.Match{}) {
		if r.IsList() {
			r.Method = "list " + string(r.Kind)
		} else if r.Kind == "" {
			r.Method = askVersion
		}
		got = append(got, r.Method)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		w.t.Errorf("%s: -want, +got requests:\n%s", step, diff)
	}
}

// contract: S6, S17, S23, S33, A10
func TestOneRequestPerChange(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newCachingWorld(t, g)
			if g == emulator.Legacy {
				w.wantRequests("create", askVersion, "list subscriptions", "POST")
			} else {
				w.wantRequests("create", askVersion, "POST")
			}
			wantApplied(t, w.stored("s"))
			w.wantRequests("after the create")

			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			w.wantRequests("revocation", "PUT")
			wantApplied(t, w.stored("s"))
			w.wantRequests("after the revocation")

			// A read has other digits than the responses had, which is no change.
			before := w.stored("s").Status.AtProvider
			w.restart()
			w.wantRequests("restart", "list subscriptions")
			if diff := cmp.Diff(before, w.stored("s").Status.AtProvider); diff != "" {
				t.Errorf("the first read changed the status: -before, +after:\n%s", diff)
			}

			w.edit("s", status(v1alpha1.SubscriptionActive))
			w.wantRequests("reactivation", "GET", "PUT")

			w.remove("s")
			w.h.Intercept(interceptor.Funcs{SubResourceUpdate: func(context.Context, client.Client, string, client.Object, ...client.SubResourceUpdateOption) error {
				t.Error("status is written for a resource that is about to go")
				return nil
			}})
			w.wantRequests("deletion", "DELETE")
			if w.stored("s") != nil || len(w.Subscriptions()) > 0 {
				t.Error("one reconcile did not finish the deletion")
			}
		})
	}
}

// An ID that a user chose may name a stranger's subscription by now.
//
// contract: S17
func TestChosenIDIsReadFirst(t *testing.T) {
	w := newCachingWorld(t, emulator.InPlace, externalRef("acme"))
	w.wantRequests("create", "GET", askVersion, "POST")
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	w.wantRequests("revocation", "GET", "PUT")
	w.remove("s")
	w.wantRequests("deletion", "GET", "DELETE")
}

// A revocation without a read finds out that the subscription is gone, and the recreated
// subscription grants no access.
//
// contract: S23, S30
func TestRevocationOfDeletedSubscription(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s"))
			w.deleteByHand(w.settle("s").Status.AtProvider.ID)
			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			w.wantRequests("revocation", "PUT")
			if wantApplied(t, w.settle("s")); w.only().Status != gateway.SubscriptionRevoked || w.count(http.MethodPut) > 1 {
				t.Errorf("the subscription is %s after %d PUTs", w.only().Status, w.count(http.MethodPut))
			}
		})
	}
}

// No read follows a delete, so only the gateway's own response may end a deletion.
//
// contract: S31
func TestDeleteAnsweredByProxy(t *testing.T) {
	for name, f := range sorted(map[string]emulator.Fault{
		"Empty200": emulator.Raw(http.StatusOK, "text/plain", ""),
		"JSON200":  emulator.Raw(http.StatusOK, "application/json", `{"message":"please log in"}`),
		"HTML404":  emulator.HTML(http.StatusNotFound),
	}) {
		t.Run(name, func(t *testing.T) {
			w := newCachingWorld(t, emulator.Legacy)
			w.settle("s")
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, f.Before()))
			w.remove("s")
			if cr, err := w.reconcile("s"); cr == nil || err == nil {
				t.Fatalf("the resource is gone, or reports no error: %v", err)
			}
			if w.awaitGone("s"); len(w.Subscriptions()) > 0 {
				t.Error("the subscription is left behind")
			}
		})
	}
}

// A database that keeps local time without a zone shows another updatedAt than the response had.
// That costs one more update, and no more.
//
// contract: S22
func TestResponseTimeDiffersFromStoredTime(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s"))
	w.Inject(emulator.Always(emulator.Match{Writes: true}, emulator.SetField("updatedAt", "2026-01-01T00:00:00+05:30")))
	w.h.ReconcileTimes(6, subscription("s"))
	w.edit("s", status(v1alpha1.SubscriptionInactive))
	w.h.ReconcileTimes(3, subscription("s"))
	cr := w.stored("s")
	if wantApplied(t, cr); w.count(http.MethodPut) != 2 || cr.GetCondition(v1alpha1.TypeContested).Status == corev1.ConditionTrue {
		t.Errorf("%d PUTs, want that one and the edit; Contested is %s", w.count(http.MethodPut), cr.GetCondition(v1alpha1.TypeContested).Status)
	}
}
