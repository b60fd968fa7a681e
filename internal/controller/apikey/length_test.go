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
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const short = "a-value-of-old"

// startImport returns a world in which a customer has the key "legacy", and an ApiKey that imports it.
func startImport(t *testing.T, o emulator.Options, value string, changes ...func(key)) (world, key) {
	t.Helper()
	k := newKey(append([]func(key){own, externalName("legacy")}, changes...)...)
	w := startWith(t, scenario.Options{Unrecorded: true, Gateway: o}, k)
	w.Gateway.AddAPIKey(books, "legacy", value)
	w.setOwn(value)
	w.Advance(time.Hour)
	return w, k
}

// rest reconciles a key until the repair of its imported name is over.
func (w world) rest(k key) key {
	for range 4 {
		w.ReconcileTimes(3, k)
		w.Advance(time.Minute)
	}
	return w.Get(k)
}

func (w world) wantImported(k key, value string) {
	w.t.Helper()
	if c := w.rest(k).GetCondition(v1alpha1.TypeApplied); c.Status != corev1.ConditionTrue || w.holder(value).ExternalRefID == "" {
		w.t.Fatalf("Applied is %+v, and the keys are %+v", c, w.Gateway.APIKeys())
	}
	w.ready(k, 0)
}

func (w world) wantLeftAlone(k key, value string, reason xpv2.ConditionReason, advice string) {
	w.t.Helper()
	w.Gateway.ResetJournal()
	c := w.rest(k).GetCondition(v1alpha1.TypeApplied)
	if c.Reason != reason || !strings.Contains(c.Message, "the key works and is left as it is") || !strings.Contains(c.Message, advice) {
		w.t.Errorf("Applied is %+v", c)
	}
	if w.wantCalls(true, value); w.Gateway.Count(emulator.Match{Method: http.MethodDelete}) > 0 {
		w.t.Error("a key was deleted")
	}
}

// contract: Y17
func TestImportOfAnyLength(t *testing.T) {
	for name, value := range map[string]string{"Short": short, "FullyMasked": "q7x", "Long": strings.Repeat(first, 4)} {
		t.Run(name, func(t *testing.T) {
			w, k := startImport(t, emulator.Options{}, value)
			w.wantImported(k, value)
			w.Edit(k, suspended(true))
			w.rest(k)
			w.wantCalls(false, value)
			w.Edit(k, suspended(false))
			w.wantImported(k, value)
			w.Delete(k)
			for i := 0; i < 10 && w.Exists(k); i++ {
				w.ReconcileTimes(1, k)
				w.Advance(time.Minute)
			}
			w.wantCalls(false, value)
			w.wantKeys(0)
		})
	}
}

// contract: Y17
func TestShortKey(t *testing.T) {
	t.Run("SuspendedAtOnce", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short, suspended(true))
		w.Gateway.LimitAPIKeyLength(36, 128)
		w.rest(k)
		w.wantCalls(false, short)
	})
	t.Run("Leaked", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short)
		w.wantImported(k, short)
		w.Edit(k, leaked(short))
		w.rest(k)
		w.wantCalls(false, short)
	})
	t.Run("WrongValue", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short)
		w.setOwn("a-value-of-others")
		w.refused(k, 0, v1alpha1.ReasonConflict, "is wrong for that key")
	})
	t.Run("WrongValueThatEndsAlike", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short)
		w.setOwn(short[1:])
		if c := w.rest(k).GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonConflict || !strings.Contains(c.Message, "only ends like") {
			t.Errorf("Applied is %+v", c)
		}
		w.wantCalls(true, short)
		w.wantCalls(false, short[1:])
		w.setOwn(short)
		w.wantImported(k, short)
	})
	for name, secret := range map[string]*xpv2.LocalSecretReference{"GatewayHasLostIt": {Name: "connection"}, "GatewayHasLostItWithoutConnectionSecret": nil} {
		t.Run(name, func(t *testing.T) {
			w, k := startImport(t, emulator.Options{}, short, func(k key) { k.SetWriteConnectionSecretToReference(secret) })
			w.rest(k)
			w.Gateway.Do(http.MethodDelete, books+"/api-keys/"+w.holder(short).Name, nil)
			w.rest(k)
			w.wantCalls(true, short)
		})
	}
	t.Run("GatewayNeverHadIt", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short)
		w.Gateway.Do(http.MethodDelete, books+"/api-keys/legacy", nil)
		w.refused(k, 0, v1alpha1.ReasonTokenSecretMissing, "too short")
		w.wantKeys(0)
	})
	t.Run("ResumedAfterASuspendedImport", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short, suspended(true))
		w.rest(k)
		w.Edit(k, suspended(false))
		w.wantImported(k, short)
	})
	t.Run("OwnSecretIsDropped", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short)
		w.wantImported(k, short)
		w.Edit(k, func(k key) { k.Spec.ForProvider.APIKeySecretRef = nil }, suspended(true))
		w.rest(k)
		w.Edit(k, suspended(false))
		w.wantImported(k, short)
	})
	t.Run("Rotated", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short)
		w.wantImported(k, short)
		w.setOwn(short[1:])
		w.refused(k, 0, v1alpha1.ReasonTokenSecretMissing, "too short")
		w.wantCalls(true, short)
		w.setOwn(first)
		w.wantImported(k, first)
		w.wantCalls(false, short)
	})
}

// contract: Y17
func TestImportKeepsAKeyThatCannotReturn(t *testing.T) {
	for name, tc := range map[string]struct {
		value        string
		least, quota int
	}{
		"Short":           {value: short, least: 36},
		"RaisedMinimum":   {value: first, least: 48},
		"ShortAtTheQuota": {value: short, least: 36, quota: 1},
	} {
		t.Run(name, func(t *testing.T) {
			w, k := startImport(t, emulator.Options{APIKeyQuota: tc.quota}, tc.value)
			w.Gateway.LimitAPIKeyLength(tc.least, 128)
			w.wantLeftAlone(k, tc.value, v1alpha1.ReasonRefused, "api_key.min_key_length")
			w.Gateway.LimitAPIKeyLength(1, 128)
			w.wantImported(k, tc.value)
		})
	}
	t.Run("NewValue", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short)
		w.Gateway.LimitAPIKeyLength(36, 128)
		w.wantLeftAlone(k, short, v1alpha1.ReasonRefused, "a new value")
		w.setOwn(first)
		w.wantImported(k, first)
		w.wantCalls(false, short)
	})
	t.Run("ExpiryAfterAnUpgrade", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, short)
		w.wantImported(k, short)
		w.Gateway.LimitAPIKeyLength(36, 128)
		w.Edit(k, func(k key) { k.Spec.ForProvider.ExpiresAt = &metav1.Time{Time: w.Now().Add(time.Hour)} })
		w.wantLeftAlone(k, short, v1alpha1.ReasonRefused, "api_key.min_key_length")
		w.Advance(time.Hour)
		w.rest(k)
		w.wantCalls(false, short)
	})
	t.Run("KeyOfAnotherUserAtTheQuota", func(t *testing.T) {
		k := newKey(own, externalName("legacy"))
		w := startWith(t, scenario.Options{Unrecorded: true}, k)
		body := fmt.Sprintf(`{"name": "legacy", "apiKey": %q}`, first)
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, w.Gateway.Endpoint()+books+"/api-keys", strings.NewReader(body))
		framework.Must(t, err)
		r.SetBasicAuth("portal", "any")
		r.Header.Set("Content-Type", "application/json")
		response, err := http.DefaultClient.Do(r)
		framework.Must(t, err)
		framework.Must(t, response.Body.Close())
		for i := range 10 {
			w.Gateway.AddAPIKey(books, fmt.Sprint("other-", i), "")
		}
		w.wantLeftAlone(k, first, v1alpha1.ReasonQuotaExceeded, "api_keys_per_user_per_api")
		w.Gateway.Do(http.MethodDelete, books+"/api-keys/other-0", nil)
		w.wantImported(k, first)
	})
}
