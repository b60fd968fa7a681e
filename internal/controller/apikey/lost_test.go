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

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func (w world) loseKeys() {
	for _, k := range w.Gateway.APIKeys() {
		w.Gateway.Do(http.MethodDelete, k.Parent+"/api-keys/"+k.Name, nil)
	}
	w.Advance(routerWait)
}

// An import needs the key's value, so the caller keeps that value.
//
// contract: Y7
func TestARecreatedImportKeepsItsValue(t *testing.T) {
	k := newKey(own, externalName("by-hand"))
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.Gateway.AddAPIKey("/rest-apis/books", "by-hand", first)
	w.Advance(routerWait)
	if !w.Settle(k).Status.Deployed {
		t.Fatal("the key is not imported")
	}
	w.loseKeys()
	w.Settle(k)
	w.wantCalls(true, first)
	w.wantEvents("TokenLost", 0)
}

// contract: Y7
func TestARecreateSaysThatTheValueIsLost(t *testing.T) {
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	old := w.ready(k, 1)
	w.loseKeys()
	framework.Must(t, w.Kube.Delete(t.Context(), w.secret("shop")))
	w.Settle(k)
	w.wantCalls(false, old)
	w.wantEvents("TokenLost", 1)
}

// contract: Y7
func TestAnEndedLeakHidesNoLostValue(t *testing.T) {
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.report(k, w.ready(k, 1))
	w.Settle(k)
	old := w.published()
	w.wantCalls(true, old)
	w.wantEvents("TokenLost", 0)

	w.loseKeys()
	framework.Must(t, w.Kube.Delete(t.Context(), w.secret("shop")))
	w.Settle(k)
	w.wantCalls(false, old)
	w.wantEvents("TokenLost", 1)
}

// secretLosses are the ways in which another controller takes a generated value from the connection Secret.
func secretLosses() map[string]func(world) {
	return map[string]func(world){
		"Emptied": func(w world) { w.editSecret("shop", func(s *corev1.Secret) { s.Data = nil }) },
		"Deleted": func(w world) { framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.secret("shop"))) },
	}
}

// startWithQuota is startSlow with the quota of a real gateway.
func startWithQuota(t *testing.T, k key) (world, string) {
	t.Helper()
	w := startWith(t, scenario.Options{Gateway: emulator.Options{RouterPoll: routerPoll, APIKeyQuota: 10}, Unrecorded: true}, k)
	w.Settle(k)
	w.Advance(time.Minute)
	return w, w.ready(k, 0)
}

// replace returns the value that follows a loss. Calls with the others must pass all the time.
func (w world) replace(k key, lose func(world), others ...string) string {
	w.t.Helper()
	lose(w)
	w.skim(k, 2*routerWait, others...)
	return w.ready(k, 0)
}

// contract: Y9
func TestALostValueShortensNoOverlap(t *testing.T) {
	for name, lose := range secretLosses() {
		t.Run(name, func(t *testing.T) {
			k := newKey(overlap(24 * time.Hour))
			w, oldest := startWithQuota(t, k)
			values := []string{oldest, w.replace(k, lose, oldest)}
			until := w.Get(k).Status.AtProvider.Retiring.Until
			for range 2 {
				w.Advance(time.Hour)
				w.Restart()
				values = append(values, w.replace(k, lose, values...))
			}
			if got := w.Get(k).Status.AtProvider.Retiring.Until; !got.Equal(&until) {
				t.Errorf("the first overlap was to end at %s, and now ends at %s", until, got)
			}

			w.Advance(until.Sub(w.Now()) - routerWait)
			w.skim(k, routerWait, values...)
			w.skim(k, 2*routerWait, values[1:]...)
			w.wantCalls(false, oldest)
			w.Advance(time.Hour)
			w.wantOnly(k, values[:3]...)
		})
	}
}

// The quota is shared with the other ApiKeys of the parent, so the keys must not pile up.
//
// contract: Y9
func TestRepeatedLossesKeepTheValuesThatCallersHave(t *testing.T) {
	k := newKey(overlap(24 * time.Hour))
	w, oldest := startAfterRotation(t, k)
	lose := secretLosses()["Emptied"]
	rotated := w.published()
	w.Advance(time.Hour)
	last := rotated
	for range 12 {
		last = w.replace(k, lose, oldest, rotated, last)
	}
	w.wantKeys(4)
}

func startAfterRotation(t *testing.T, k key) (w world, oldest string) {
	t.Helper()
	w, oldest = startWithQuota(t, k)
	w.Edit(k, rotate("1"))
	w.skim(k, 2*routerWait, oldest)
	return w, oldest
}

// contract: Y9, Y11, Y13
func TestAWithdrawalReachesTheOverlapsOfLostValues(t *testing.T) {
	for name, end := range map[string]func(w world, k key, oldest string){
		"Suspended": func(w world, k key, _ string) { w.Edit(k, suspended(true)) },
		"Expired":   func(w world, k key, _ string) { w.Edit(k, expiresAt(w.Now())) },
		"Deleted":   func(w world, k key, _ string) { w.Delete(k) },
		"Leaked":    func(w world, k key, oldest string) { w.Edit(k, leaked(oldest)) },
		"Rotated":   func(w world, k key, _ string) { w.Edit(k, rotate("2")) },
		"NoOverlap": func(w world, k key, _ string) { w.Edit(k, overlap(0)) },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(overlap(24 * time.Hour))
			w, oldest := startAfterRotation(t, k)
			lose := secretLosses()["Emptied"]
			old := []string{oldest}
			for range 2 {
				old = append(old, w.published())
				w.replace(k, lose, old...)
			}
			w.Advance(time.Minute)
			end(w, k, oldest)
			w.ReconcileTimes(1, k)
			w.Advance(routerPoll)
			w.wantCalls(false, old...)
		})
	}
}

// contract: Y9
func TestALongerOverlapReachesTheOldestLostValue(t *testing.T) {
	k := newKey(overlap(time.Hour))
	w, oldest := startAfterRotation(t, k)
	lose := secretLosses()["Emptied"]
	w.replace(k, lose, oldest)
	w.Edit(k, overlap(3*time.Hour))
	w.Advance(2 * time.Hour)
	w.skim(k, 2*routerWait, oldest)
}
