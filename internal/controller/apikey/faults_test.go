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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/scenario"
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
		w.refused(k, 1, v1alpha1.ReasonRefused, "the key keeps its old value")
		w.refused(k, 2, v1alpha1.ReasonConflict, "callers are locked out")
		w.refused(k, 1, v1alpha1.ReasonConflict, "callers are locked out")
		w.setOwn(second)
		w.ready(k, 1)
	})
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
