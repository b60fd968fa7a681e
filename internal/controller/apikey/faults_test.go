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
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: Y3
func TestTakenValueEndsNoKey(t *testing.T) {
	taken := func(t *testing.T, quota int) (world, key) {
		t.Helper()
		k := newKey(own)
		w := startWith(t, scenario.Options{Gateway: emulator.Options{APIKeyQuota: quota}, Unrecorded: true}, k)
		w.ready(k, 1)
		addAPI(t, w.Gateway.Gateway, "music")
		w.Gateway.AddAPIKey("/rest-apis/music", "theirs", theirs)
		w.setOwn(theirs)
		return w, k
	}
	t.Run("Kept", func(t *testing.T) {
		w, k := taken(t, 2)
		for range 2 {
			w.refused(k, 1, v1alpha1.ReasonConflict, "the key keeps its old value, which still works: another key")
			w.wantCalls(true, first)
		}
		w.setOwn(second)
		w.ready(k, ownValueWrites)
		w.wantCalls(false, first)
	})
	t.Run("EarlierExpiry", func(t *testing.T) {
		w, k := taken(t, 2)
		w.Advance(2 * time.Hour)
		w.Edit(k, func(k key) { k.Spec.ForProvider.ExpiresIn = &v1alpha1.APIKeyLifetime{Duration: 1, Unit: "hours"} })
		w.ReconcileTimes(2, k)
		w.wantCalls(false, first)
	})
	t.Run("QuotaFull", func(t *testing.T) {
		w, k := taken(t, 1)
		w.refused(k, 1, v1alpha1.ReasonConflict, "the key keeps its old value")
		w.wantCalls(true, first)
		w.setOwn(second)
		w.ready(k, ownValueWrites)
	})
	t.Run("OneFailure", func(t *testing.T) {
		w, k := taken(t, 2)
		w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusInternalServerError, "no")))
		w.ReconcileTimes(2, k)
		w.wantCalls(true, first)
	})
	t.Run("UpdateRefused", func(t *testing.T) {
		w, k := taken(t, 2)
		w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Status(http.StatusBadRequest, "no")))
		w.refused(k, 2, v1alpha1.ReasonConflict, "callers are locked out")
		w.setOwn(second)
		w.ready(k, 1)
	})
	t.Run("StaleName", func(t *testing.T) {
		k := newKey(own)
		w := startOverwritten(t, k)
		w.Gateway.AddAPIKey(books, "theirs", theirs)
		w.setOwn(theirs)
		w.refused(k, 1, v1alpha1.ReasonConflict, "the key keeps its old value")
		w.Advance(routerWait)
		w.wantCalls(true, first)
	})
}

// contract: Y3
func TestKeysSwapValues(t *testing.T) {
	for name, values := range map[string][]string{"Two": {first, second}, "Three": {first, second, theirs}} {
		t.Run(name, func(t *testing.T) {
			w := startWith(t, scenario.Options{Unrecorded: true})
			uses := func(i int) func(key) {
				return func(k key) {
					k.Spec.ForProvider.APIKeySecretRef = &v1alpha1.APIKeySecretReference{Name: "own", Key: fmt.Sprint(i % len(values))}
				}
			}
			var keys []key
			for i, value := range values {
				w.editSecret("own", func(s *corev1.Secret) { s.Data[fmt.Sprint(i)] = []byte(value) })
				keys = append(keys, newKey(called(fmt.Sprint("key-", i)), uses(i)))
				w.Add(keys[i])
				w.ready(keys[i], 1)
			}
			for i, k := range keys {
				w.wantCalls(true, values...) // No key gives its value up before all of them have asked.
				w.Edit(k, uses(i+1))
				w.ReconcileTimes(1, k)
			}
			for _, k := range slices.Repeat(keys, len(keys)) {
				w.ReconcileTimes(1, k)
			}
			for i, k := range keys {
				if w.ready(k, 0) != values[(i+1)%len(values)] {
					t.Errorf("%s lacks its new value", k.Name)
				}
			}
		})
	}
}

// The PUT that tries a value is no other client's overwrite, which would ask for a restart of the controller.
//
// contract: Y3, Y12
func TestCrashAfterTryingAValue(t *testing.T) {
	for name, days := range map[string]int64{"Plain": 10, "WithHolder": 20} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own, expiresIn(10), parent(v1alpha1.LlmProviderKind, "books"))
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.addProvider("books")
			w.ready(k, 1)
			w.Edit(k, expiresIn(days))
			w.Settle(k)

			w.Advance(time.Hour)
			w.setOwn(theirs)
			w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().After()))
			w.ReconcileTimes(1, k)
			w.Restart()
			w.wantStale(k, "")
			if at := w.holder(w.ready(k, 0)); at.Name != "shop" || at.ExpiresAt.Sub(w.Now()) != time.Duration(days)*24*time.Hour || w.passesAt(at.Parent, first) {
				t.Errorf("the gateway has %+v, or still accepts the old value", at)
			}
			w.wantKeys(1)
		})
	}
}

// contract: Y1, Y3
func TestTriedKeyKeepsItsOwner(t *testing.T) {
	k := newKey(own)
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.ReconcileTimes(1, k) // Status does not have the key yet.
	w.setOwn(second)
	w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, emulator.Cut().After()))
	w.RefuseWrites(func() bool { return w.passesAt(books, second) })
	w.ReconcileTimes(1, k)
	w.wantCalls(true, second)

	w.RefuseWrites(func() bool { return false })
	w.Restart()
	w.deleteOverTime(k)
	w.wantCalls(false, first, second)
}

// A gateway that was rebuilt before the backup has lost nothing since, so a missing key was withdrawn.
//
// contract: S53
func TestRebuildBeforeTheBackupKeepsNoValue(t *testing.T) {
	for name, suspendedInBackup := range map[string]bool{"Active": false, "Suspended": true} {
		t.Run(name, func(t *testing.T) {
			k := newKey()
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			suspend := func(suspended bool) {
				w.Edit(k, func(k key) { k.Spec.Suspended = suspended })
				w.Settle(k)
			}
			withdrawn := w.ready(k, 1)
			suspend(suspendedInBackup)
			w.Advance(time.Hour)
			w.Gateway.Clear()
			addAPI(t, w.Gateway.Gateway, "books")
			w.Settle(k)

			w.Gateway.Do(http.MethodDelete, books+"/api-keys/shop", nil)
			w.editSecret("shop", func(s *corev1.Secret) { s.OwnerReferences = nil })
			w.Restart()
			w.Settle(k)
			suspend(false)
			w.wantCalls(false, withdrawn)
			w.wantCalls(true, w.published())
		})
	}
}
