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
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: Y5
func TestExpiredKeyStaysExpired(t *testing.T) {
	loseAnnotations := func(w world, k key) { w.Edit(k, func(k key) { k.Annotations = nil }) }
	loseStatus := func(w world, k key) { w.EditStatus(k, func(k key) { k.Status = v1alpha1.ApiKeyStatus{} }) }
	unpublished := func(k key) { own(k); k.Spec.WriteConnectionSecretToReference = nil }
	rebuild := func(source func(key)) func(world, key) {
		return func(w world, _ key) { w.rebuild(newKey(source, expiresIn(1)), true) }
	}
	for name, tc := range map[string]struct {
		source func(key)
		lose   func(world, key)
	}{
		"Generated/Annotations":   {func(key) {}, loseAnnotations},
		"Generated/Both":          {func(key) {}, rebuild(func(key) {})},
		"Own/Both":                {own, rebuild(own)},
		"Unpublished/Annotations": {unpublished, loseAnnotations},
		"Unpublished/Status":      {unpublished, loseStatus},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(tc.source, expiresIn(1))
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.Settle(k)
			old := first
			if k.Spec.ForProvider.APIKeySecretRef == nil {
				old = w.published()
			}
			w.wantCalls(true, old)
			w.Advance(48 * time.Hour)
			w.Gateway.Do(http.MethodDelete, books+"/api-keys/shop", nil)
			w.Settle(k)
			tc.lose(w, k)
			w.Restart()
			w.Settle(k)
			w.ended(k, 0, v1alpha1.ReasonExpired, "rotate")
			w.wantCalls(false, old)

			w.requestRotation(k, second)
			if at := w.Settle(k).Status.AtProvider; at.ExpiresAt.Sub(w.Now()) != 24*time.Hour {
				t.Errorf("the new value does not start anew: %+v", at)
			}
			w.wantCalls(false, old)
			if old == first {
				w.wantCalls(true, second)
			} else {
				w.wantCalls(true, w.published())
			}
		})
	}
}

// The message says to rotate first, and then to set a later time.
//
// contract: Y5
func TestRotationOfExpiredKey(t *testing.T) {
	for name, source := range sources() {
		t.Run(name, func(t *testing.T) {
			k := newKey(source, overlap(time.Hour))
			w, old := startSlow(t, k)
			w.Edit(k, expiresAt(w.Now()))
			w.Settle(k)
			w.requestRotation(k, second)
			w.ended(k, 0, v1alpha1.ReasonExpired, "rotate the key and then")
			w.Edit(k, expiresAt(w.Now().Add(24*time.Hour)))
			w.Settle(k)
			w.Advance(routerPoll)
			w.wantCalls(false, old)
			w.wantOnly(k, old)
		})
	}
}

// contract: Y5
func TestExpiryIsAnnounced(t *testing.T) {
	k := newKey(expiresIn(10))
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	due := w.Kind.Due(w.Settle(k))
	for _, days := range []int{3, 9, 10} {
		if !slices.ContainsFunc(due, w.Now().AddDate(0, 0, days).Equal) {
			t.Errorf("an idle key is reconciled at %v, and not after %d days", due, days)
		}
	}
	for _, want := range []int{0, 0, 1, 1, 1, 1, 1, 1, 2, 2} {
		w.Advance(24 * time.Hour)
		w.Settle(k)
		w.wantEvents("ExpiresSoon", want)
	}
	w.wantEvents("Expired", 1)
}

// contract: Y5
func TestExpiryBeforeEndOfOverlapIsAnnounced(t *testing.T) {
	k := newKey(overlap(2*time.Hour), every(23*time.Hour), expiresIn(1))
	w, old := startSlow(t, k)
	w.wantEvents("ExpiresSoon", 1)
	w.Advance(23 * time.Hour)
	w.run(k, 2*routerWait, old)
	w.Advance(time.Hour)
	w.wantCalls(false, old)
}

// contract: Y5
func TestAdviceForExpiringOwnValue(t *testing.T) {
	k := newKey(own, overlap(time.Hour), expiresIn(1))
	w, _ := startSlow(t, k)
	if got := w.Events.Messages("ExpiresSoon"); len(got) != 1 || !strings.Contains(got[0], `new value into Secret "own"`) {
		t.Errorf("events: %q", got)
	}
	w.Advance(23 * time.Hour)
	w.setOwn(second)
	w.wantOnly(k, first)
}

// contract: Y5
func TestLostValueRenewsNoExpiredKey(t *testing.T) {
	manifest := func() key { return newKey(overlap(time.Hour), expiresIn(1), rotate("in Git")) }
	for name, lose := range map[string]func(world, key){
		"Rebuild":       func(w world, _ key) { w.rebuild(manifest(), false) },
		"SecretDeleted": func(w world, _ key) { framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.secret("shop"))) },
		"RestoreThenSecretDeleted": func(w world, k key) {
			w.rebuild(manifest(), true)
			w.Settle(k)
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.secret("shop")))
		},
		"SuspendedThenRebuild": func(w world, k key) {
			w.Edit(k, suspended(true))
			w.Settle(k)
			w.rebuild(manifest(), false)
		},
	} {
		t.Run(name, func(t *testing.T) {
			k := manifest()
			w, old := startSlow(t, k)
			w.Advance(48 * time.Hour)
			w.Settle(k)
			lose(w, k)
			w.Settle(k)
			w.rebuild(manifest(), false)
			w.Settle(k)
			w.ended(k, 0, v1alpha1.ReasonExpired, v1alpha1.AnnotationRotateToken)
			w.Advance(routerPoll)
			w.wantCalls(false, old, w.published())

			w.Edit(k, rotate("again"))
			w.Settle(k)
			w.Advance(routerPoll)
			w.wantOnly(k, old)
		})
	}
}

// pollAtEachWrite has the router poll between any two writes. Calls with the values must pass each time.
func (w world) pollAtEachWrite(values ...string) (stop func()) {
	return w.Gateway.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		if !r.IsWrite() {
			return nil
		}
		w.Advance(routerPoll)
		if slices.ContainsFunc(values, func(value string) bool { return !w.passesAt(books, value) }) {
			w.t.Errorf("a call is refused before a %s", r.Method)
		}
		return nil
	}))
}

// startRoomy is startSlow with the gateway's default quota.
func startRoomy(t *testing.T, k key) (world, string) {
	t.Helper()
	w := startWith(t, scenario.Options{Gateway: emulator.Options{RouterPoll: routerPoll}, Unrecorded: true}, k)
	w.Settle(k)
	w.Advance(time.Minute)
	return w, w.ready(k, 0)
}

// contract: Y3, Y5
func TestNewExpiryRefusesNoCall(t *testing.T) {
	for name, source := range sources() {
		t.Run(name, func(t *testing.T) {
			k := newKey(source, expiresIn(10))
			w, value := startRoomy(t, k)
			w.pollAtEachWrite(value)
			for _, change := range []func(key){expiresIn(30), func(k key) { k.Spec.ForProvider.ExpiresIn = nil }, expiresIn(20)} {
				w.Edit(k, change)
				w.wantStale(k, "")
			}
			w.Advance(20*24*time.Hour - 2*time.Minute)
			w.wantCalls(true, value)
			w.Advance(2 * time.Minute)
			w.wantCalls(false, value)
		})
	}
}

// A PUT erases the key's record, which another key then holds.
//
// contract: Y2, Y3
func TestKeyWithNewExpiryStaysOwned(t *testing.T) {
	for name, tc := range map[string]struct {
		then  func(world, key)
		works bool
		keys  int
	}{
		"Rebuild": {func(w world, _ key) { w.rebuild(newKey(own, overlap(0), expiresIn(30)), false) }, true, 2},
		"HolderDeleted": {func(w world, _ key) {
			w.Gateway.Do(http.MethodDelete, books+"/api-keys/"+w.Gateway.APIKeys()[0].Name, nil)
		}, true, 1},
		"KeyDeleted":  {func(w world, _ key) { w.Gateway.Do(http.MethodDelete, books+"/api-keys/shop", nil) }, true, 1},
		"Overwritten": {func(w world, _ key) { w.Gateway.AddAPIKey(books, "shop", theirs) }, true, 1},
		"Rotate":      {func(w world, _ key) { w.setOwn(second) }, false, 1},
		"Suspend":     {func(w world, k key) { w.Edit(k, suspended(true)) }, false, 0},
		"Delete":      {func(w world, k key) { w.DeleteAndWait(k) }, false, 0},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own, overlap(0), expiresIn(10))
			w, _ := startRoomy(t, k)
			w.Edit(k, expiresIn(30))
			w.Settle(k)
			w.Advance(routerPoll)
			tc.then(w, k)
			for i := 0; i < 3 && w.Exists(k); i++ {
				w.Settle(k)
				w.Advance(routerWait)
			}
			w.wantCalls(tc.works, first)
			w.wantCalls(false, theirs)
			w.wantKeys(tc.keys)
		})
	}
}

// contract: Y3
func TestNewExpiryMeetsFault(t *testing.T) {
	failOnce := func(method string, f emulator.Fault) func(world) {
		return func(w world) { w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: method}, f)) }
	}
	for name, tc := range map[string]struct {
		fault func(world)
		keys  int
	}{
		"LostPost":    {failOnce(http.MethodPost, emulator.Cut().After()), 2},
		"LostPut":     {failOnce(http.MethodPut, emulator.Cut().After()), 2},
		"RefusedPost": {failOnce(http.MethodPost, emulator.Status(http.StatusInternalServerError, "no")), 1},
		"RefusedPut":  {failOnce(http.MethodPut, emulator.Status(http.StatusInternalServerError, "no")), 1},
		"Crowded": {func(w world) {
			for _, name := range []string{"one", "two", "three", "four"} {
				w.Gateway.AddAPIKey(books, name, "")
			}
		}, 5},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(expiresIn(30))
			w, value := startRoomy(t, k)
			tc.fault(w)
			w.Edit(k, expiresIn(1))
			w.wantStale(k, "")
			w.wantKeys(tc.keys)
			w.Advance(routerPoll)
			w.wantCalls(true, value)
			w.Advance(24 * time.Hour)
			w.wantCalls(false, value)
		})
	}
}

// contract: Y9
func TestEarlierExpiryReachesBothKeys(t *testing.T) {
	inOverlap := func(w world, k key) { w.skim(k, 2*routerWait) }
	for phase, reach := range map[string]func(world, key){
		"Pending": func(w world, k key) { w.run(k, routerPoll+time.Second) },
		"Overlap": inOverlap,
		"Refused": func(w world, _ key) { w.Gateway.AddAPIKey(books, "other", third); w.setOwn(third) },
		"Unusable": func(w world, k key) {
			inOverlap(w, k)
			w.setOwn("short")
		},
		"Crowded": func(w world, k key) {
			inOverlap(w, k)
			for _, name := range []string{"one", "two", "three"} {
				w.Gateway.AddAPIKey(books, name, "")
			}
		},
	} {
		for _, field := range []string{"expiresAt", "expiresIn"} {
			t.Run(phase+"/"+field, func(t *testing.T) {
				k := newKey(own, overlap(72*time.Hour))
				w, _ := startRoomy(t, k)
				w.setOwn(second)
				reach(w, k)
				w.Edit(k, map[string]func(key){"expiresAt": expiresAt(w.Now().Add(24 * time.Hour)), "expiresIn": expiresIn(1)}[field])
				w.ReconcileTimes(1, k)
				if c := w.Get(k).GetCondition(v1alpha1.TypeStaleAtRouter); c.Reason != "" {
					t.Errorf("StaleAtRouter is %+v", c)
				}

				// From here on, the provider is down.
				w.Advance(23 * time.Hour)
				w.wantCalls(true, first)
				w.wantCalls(phase != "Refused", second)
				w.Advance(time.Hour)
				w.wantCalls(false, first, second)
			})
		}
	}
}

// The gateway changes an expiry only together with the value.
//
// contract: Y9
func TestEarlierExpiryOfUnknownValue(t *testing.T) {
	for days, staysInOverlap := range map[int64]bool{1: false, 30: true} {
		t.Run(fmt.Sprint(days), func(t *testing.T) {
			k := newKey(overlap(72 * time.Hour))
			w, old := startRoomy(t, k)
			w.rebuild(newKey(overlap(72*time.Hour)), false)
			w.skim(k, 2*routerWait, old)
			w.Edit(k, expiresIn(days))
			w.Settle(k)
			w.Advance(24 * time.Hour)
			w.wantCalls(staysInOverlap, old)
		})
	}
}

// The old key is the one that was created last if its expiry could not be changed in place.
//
// contract: Y5
func TestExpiredOldKeyEndsNoNewerValue(t *testing.T) {
	manifest := func() key { return newKey(overlap(72*time.Hour), expiresIn(2)) }
	k := newKey(overlap(72*time.Hour), expiresIn(10))
	w, _ := startRoomy(t, k)
	for _, name := range []string{"one", "two"} {
		w.Gateway.AddAPIKey(books, name, "")
	}
	w.Advance(24 * time.Hour)
	w.Edit(k, rotate("1"))
	w.skim(k, 2*routerWait)
	w.Edit(k, expiresIn(20)) // The new key gets the last room for a holder.
	w.Settle(k)
	w.Edit(k, expiresIn(2))
	w.Settle(k)
	value := w.published()
	w.Advance(36 * time.Hour)
	w.rebuild(manifest(), false)
	w.skim(k, 3*routerWait, value)
}

// contract: Y9
func TestPassedExpiryEndsKeyDuringRotation(t *testing.T) {
	for name, reach := range map[string]func(world, key){
		"Pending": func(w world, k key) { w.ReconcileTimes(1, k) },
		"Refused": func(w world, _ key) { w.Gateway.AddAPIKey(books, "other", second) },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own, overlap(time.Hour))
			w, _ := startRoomy(t, k)
			w.Advance(48 * time.Hour)
			w.setOwn(second)
			reach(w, k)
			w.Edit(k, expiresIn(1))
			w.ReconcileTimes(1, k)
			w.Advance(routerPoll)
			w.wantCalls(false, first)
		})
	}
}
