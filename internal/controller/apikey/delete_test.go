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

package apikey_test

import (
	"net/http"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// startBusy returns a world with a new key, whose event waits behind an edit of its API until catchUp is called.
func startBusy(t *testing.T, k key) (w world, catchUp func()) {
	t.Helper()
	w = startWith(t, scenario.Options{Unrecorded: true}, k)
	w.AllowNamespace(team, true)
	catchUp = w.Gateway.PauseEvents()
	askForKey(t, w.Gateway.Gateway, books, "policies")
	w.Settle(k)
	w.Gateway.ResetJournal()
	return w, catchUp
}

// wantRouterToEndWith lets the provider delete its placeholders, and counts the keys that are left.
func (w world) wantRouterToEndWith(k key, want int) {
	w.t.Helper()
	for range 3 {
		w.Advance(2 * time.Minute)
		w.Run(client.ObjectKeyFromObject(k))
	}
	if got := w.Gateway.RouterCredentials("books"); len(got) != want {
		w.t.Errorf("the router has %+v, want %d keys", got, want)
	}
}

// contract: Y15
func TestNewKeyEndsAtTheRouter(t *testing.T) {
	for name, tc := range map[string]struct {
		end  func(world, key)
		left int
	}{
		"Suspend":        {func(w world, k key) { w.Edit(k, suspended(true)) }, 0},
		"Expire":         {func(w world, k key) { w.Edit(k, expiresAt(w.Now())) }, 0},
		"Leak":           {func(w world, k key) { w.Edit(k, leaked(first)) }, 0},
		"LeakAndReplace": {func(w world, k key) { w.Edit(k, leaked(first)); w.setOwn(second) }, 1},
		"Delete":         {func(w world, k key) { w.Delete(k) }, 0},
		"Rotate":         {func(w world, _ key) { w.setOwn(second) }, 1},
		"Exclude":        {func(w world, k key) { w.AllowNamespace(team, false); w.Edit(k, suspended(true)) }, 0},
		"Overlap": {func(w world, k key) {
			w.Edit(k, overlap(0))
			w.setOwn(second)
			w.ReconcileTimes(1, k)
			w.Advance(routerWait)
		}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own)
			w, catchUp := startBusy(t, k)
			tc.end(w, k)
			w.ReconcileTimes(1, k)
			if _, stored := w.Gateway.APIKeyWithValue(first); stored {
				t.Error("the withdrawal has waited")
			}
			w.Restart()
			w.Advance(20 * time.Second)
			w.ReconcileTimes(2, k)
			catchUp()
			w.wantCalls(false, first)
			if pending := withdrawal.Judge(w.Get(k), w.Now()).Pending; pending != "" {
				t.Error(pending)
			}
			w.wantRouterToEndWith(k, tc.left)
			w.wantKeys(tc.left)
			if w.Exists(k) == (name == "Delete") {
				t.Errorf("the resource exists: %t", w.Exists(k))
			}
		})
	}
}

// contract: Y15
func TestWithdrawalIsPendingWithoutPlaceholder(t *testing.T) {
	for name, end := range map[string]func(key){"Suspend": suspended(true), "Leak": leaked(first)} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own)
			w, catchUp := startBusy(t, k)
			stop := w.Gateway.Inject(emulator.While(func() bool { return true }, emulator.Match{Method: http.MethodPost}, emulator.Status(http.StatusInternalServerError, "no")))
			w.Edit(k, end)
			w.ReconcileTimes(2, k)
			catchUp()
			w.wantCalls(true, first)
			w.wantEvents("Suspended", 0)
			if got := w.Get(k); withdrawal.Judge(got, w.Now()).Pending == "" || got.GetCondition(v1alpha1.TypeStaleAtRouter).Reason != v1alpha1.ReasonRepairing {
				t.Errorf("status hides that the key passes: %+v", got.Status)
			}

			stop()
			w.wantRouterToEndWith(k, 0)
			if pending := withdrawal.Judge(w.Get(k), w.Now()).Pending; pending != "" {
				t.Error(pending)
			}
		})
	}
}

// contract: Y15
func TestCrashAfterEarlyDeletion(t *testing.T) {
	k := newKey(own)
	w, catchUp := startBusy(t, k)
	crashed := func() bool { return len(w.Gateway.APIKeys()) == 0 }
	w.RefuseWrites(crashed)
	stop := w.Gateway.Inject(emulator.While(func() bool { return true }, emulator.Match{Method: http.MethodPost}, emulator.Cut()))
	w.Edit(k, suspended(true))
	w.ReconcileTimes(1, k)
	catchUp()
	w.wantCalls(true, first)

	stop()
	w.RefuseWrites(func() bool { return false })
	w.Restart()
	w.Advance(time.Hour)
	w.wantRouterToEndWith(k, 0)
}

// contract: Y15
func TestResumeDoesNotWaitForPlaceholder(t *testing.T) {
	k := newKey(own)
	w, catchUp := startBusy(t, k)
	w.Edit(k, suspended(true))
	w.Settle(k)
	catchUp()
	w.Edit(k, suspended(false))
	if at := w.holder(w.ready(k, 1)); at.Name != "shop" {
		t.Errorf("the key has come back as %q", at.Name)
	}
	w.wantStale(k, "")
}

// contract: Y15
func TestOlderKeyCostsOneDelete(t *testing.T) {
	k := newKey(own)
	w, catchUp := startBusy(t, k)
	catchUp()
	w.Advance(61 * time.Second)
	askForKey(t, w.Gateway.Gateway, books, "policies")
	w.Edit(k, suspended(true))
	w.ended(k, 1, v1alpha1.ReasonSuspended, "to restore access")
	if got := w.Gateway.Requests(emulator.Match{}); len(got) != 3 {
		t.Errorf("want a DELETE between two lists, got %+v", got)
	}
	w.wantCalls(false, first)
}

// contract: Y15
func TestPlaceholderKeepsNoParent(t *testing.T) {
	k := newKey(own, func(k key) { k.Spec.WriteConnectionSecretToReference = nil })
	w, catchUp := startBusy(t, k)
	addAPI(t, w.Gateway.Gateway, "music")
	w.Edit(k, suspended(true))
	w.Settle(k)
	w.Edit(k, suspended(false), parent(v1alpha1.RestApiKind, "music"))
	w.ReconcileTimes(2, k)
	catchUp()
	w.wantRouterToEndWith(k, 0)
	if at := w.holder(first); at.Parent != "/rest-apis/music" {
		t.Errorf("the key is %+v", at)
	}
}

// contract: Y15
func TestRefusedPlaceholderEndsInAWarning(t *testing.T) {
	k := newKey(own)
	w, _ := startBusy(t, k)
	w.Gateway.Inject(emulator.While(func() bool { return true }, emulator.Match{Method: http.MethodPost}, emulator.Status(http.StatusInternalServerError, "no")))
	w.Delete(k)
	if w.ReconcileTimes(3, k); !w.Exists(k) {
		t.Fatal("the provider has given up at once")
	}
	w.ReconcileUntilGone(k)
	w.wantEvents("StaleAtRouter", 1)
}

// contract: A17
func TestNoPendingWithdrawalBehindFinalizer(t *testing.T) {
	k := newKey(own)
	w, catchUp := startBusy(t, k)
	catchUp()
	w.Advance(time.Hour)
	w.RefuseFinalizerRemoval()
	w.Delete(k)
	w.ReconcileTimes(3, k)
	w.wantCalls(false, first)
	if pending := withdrawal.Judge(w.Get(k), w.Now()).Pending; pending != "" {
		t.Error(pending)
	}
}
