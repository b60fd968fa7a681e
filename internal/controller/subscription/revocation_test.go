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
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// failLists has all lists of the gateway fail from now on.
func (w *world) failLists(f emulator.Fault) (mend func()) {
	return w.Inject(emulator.Always(emulator.Match{Lists: true}, f))
}

// passes reports whether the router lets a call with a token through to the API books.
func (w *world) passes(token string) bool { return w.LetThrough("books", token) }

// revoked reports whether the router refuses secretToken, although its subscription still has it.
func (w *world) revoked() bool {
	return w.HoldsToken(w.only().ID, secretToken) && !w.passes(secretToken)
}

// A revocation is sent even if status still shows an earlier revocation that was undone.
//
// contract: S23
func TestRevocationDespiteStaleStatus(t *testing.T) {
	revokeAgain := func(t *testing.T, o scenario.Options, fault emulator.Fault) {
		t.Helper()
		w := newWorldWith(t, o, tokenSecret("tok", secretToken), subscription("s", status(v1alpha1.SubscriptionRevoked)))
		w.settle("s")
		w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, fault.After()))
		w.edit("s", status(v1alpha1.SubscriptionActive))
		_, _ = w.reconcile("s")
		back := w.Inject(emulator.Always(emulator.Match{}, emulator.Status(http.StatusServiceUnavailable, "no")))
		w.edit("s", status(v1alpha1.SubscriptionRevoked))
		if cr, _ := w.reconcile("s"); cr.Status.AtProvider.Status != "REVOKED" || !w.passes(secretToken) {
			t.Fatalf("want status to be wrong; it says %s", cr.Status.AtProvider.Status)
		}
		back()
		w.failLists(emulator.Status(http.StatusServiceUnavailable, "no"))
		w.h.DriftInterval = time.Minute
		w.restart()
		if _, err := w.reconcile("s"); !w.revoked() {
			t.Errorf("it is not revoked: %v", err)
		}
	}
	for name, g := range generations() {
		o := scenario.Options{Gateway: emulator.Options{Generation: g}}
		t.Run(name, func(t *testing.T) { revokeAgain(t, o, emulator.Cut()) })
		// The gateway's own error sets no status.unansweredWrite, so only the edit shows that status may be stale.
		t.Run(name+"Answered", func(t *testing.T) {
			revokeAgain(t, scenario.Options{Gateway: o.Gateway, Unrecorded: true}, emulator.Status(http.StatusInternalServerError, "oops"))
		})
	}
}

// A subscription that was revoked long ago costs no request while lists fail.
//
// contract: A10
func TestRevokedWaitsForLists(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", status(v1alpha1.SubscriptionRevoked)))
	w.settle("s")
	w.failLists(emulator.Status(http.StatusServiceUnavailable, "no"))
	w.h.DriftInterval = time.Minute
	w.restart()
	for range 2 {
		if _, err := w.reconcile("s"); !gatewaycache.IsShared(err) {
			t.Errorf("want the error of the list, got %v", err)
		}
	}
}

// Through an alias, verifying a subscription needs a list, but revoking it does not.
//
// contract: S23
func TestRevocationThroughAlias(t *testing.T) {
	for gname, g := range generations() {
		for name, hangs := range map[string]bool{"Fails": false, "Hangs": true} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				t.Parallel()
				w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s"))
				w.settle("s")
				f := emulator.Status(http.StatusServiceUnavailable, "no")
				if hangs {
					f = emulator.Delay(t.Context().Done())
				}
				mend := w.failLists(f)
				w.useAlias("localhost")
				w.edit("s", status(v1alpha1.SubscriptionRevoked))
				cr, err := w.reconcile("s")
				if !w.revoked() || err == nil {
					t.Errorf("want it revoked, and to be looked at again; it is %s: %v", w.only().Status, err)
				}
				if b := baselineOf(t, cr); b.Endpoint != w.Endpoint() {
					t.Errorf("it is held at %s unchecked", b.Endpoint)
				}
				mend()
				wantApplied(t, w.settle("s"))
			})
		}
	}
}

// Failing lists do not let a resource revoke a subscription that does not match its baseline.
//
// contract: S17
func TestRevocationNeedsMatchingBaseline(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", application("app"), externalRef("acme")))
	w.settle("s")
	w.deleteByHand("acme")
	w.byHand(byHandLike(otherToken, "stranger", "acme"))
	w.failLists(emulator.Status(http.StatusServiceUnavailable, "no"))
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	if _, err := w.reconcile("s"); !w.passes(otherToken) {
		t.Errorf("a stranger's is revoked: %v", err)
	}
}

// An unanswered update may restore access after a revocation. The provider watches for that,
// without lists, until the update has settled.
//
// contract: S23
func TestRevocationIsUndoneLate(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, tokenSecret("tok", secretToken), subscription("s", status(v1alpha1.SubscriptionInactive)))
			w.h.DriftInterval = 10 * time.Second
			w.restart()
			id := w.settle("s").Status.AtProvider.ID
			w.failLists(emulator.Status(http.StatusServiceUnavailable, "no"))
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().Before()))
			w.edit("s", status(v1alpha1.SubscriptionActive))
			_, _ = w.reconcile("s")
			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			w.settle("s")

			w.wait(55 * time.Second)
			wantApplied(t, w.settle("s"))
			w.changeByHand(id, map[string]any{"status": "ACTIVE"}) // It is carried out now.
			w.wait(time.Minute)
			if _, err := w.reconcile("s"); !w.revoked() {
				t.Fatalf("it is not revoked again: %v", err)
			}
			w.settle("s")
			w.wait(time.Minute)
			if _, err := w.reconcile("s"); !gatewaycache.IsShared(err) {
				t.Errorf("want it to wait for lists like all others, got %v", err)
			}
		})
	}
}

// Gateways also answer 500 to invalid input. Access is then revoked, but not granted.
//
// contract: S23
func TestRevocationAfter500(t *testing.T) {
	for from, to := range map[v1alpha1.SubscriptionStatusValue]v1alpha1.SubscriptionStatusValue{
		v1alpha1.SubscriptionActive:   v1alpha1.SubscriptionRevoked,
		v1alpha1.SubscriptionInactive: v1alpha1.SubscriptionActive,
	} {
		t.Run(string(to), func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), subscription("s", status(from)))
			w.settle("s")
			w.setToken("tok", otherToken)
			w.edit("s", status(to))
			w.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusInternalServerError, "no")))
			if _, err := w.reconcile("s"); err == nil || w.passes(secretToken) || w.passes(otherToken) {
				t.Errorf("want the failure, and no access; it is %s: %v", w.only().Status, err)
			}
			wantApplied(t, w.settle("s"))
			if !w.HoldsToken("uid-s", otherToken) || w.passes(otherToken) != (to == v1alpha1.SubscriptionActive) {
				t.Error("the rest does not follow")
			}
		})
	}
}
