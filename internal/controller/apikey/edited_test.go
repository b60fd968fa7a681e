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
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func (w world) editPublished(value string) {
	w.t.Helper()
	w.editSecret("shop", func(s *corev1.Secret) { s.Data["apiKey"] = []byte(value) })
}

// keepCalling reconciles for long enough to publish a value. Calls with the given values must pass all the time.
func (w world) keepCalling(k key, values ...string) {
	w.t.Helper()
	for range 3 * routerWait / time.Second {
		w.ReconcileTimes(1, k)
		w.wantCalls(true, values...)
		w.Advance(time.Second)
	}
}

// contract: Y9
func TestAnEditedGeneratedValueGetsTheOverlap(t *testing.T) {
	for name, before := range map[string]func(world, key){
		"Once":    func(world, key) {},
		"Restart": func(w world, k key) { w.EditStatus(k, func(k key) { k.Status = v1alpha1.ApiKeyStatus{} }); w.Restart() },
		"Typo":    func(w world, k key) { w.editPublished(third); w.ReconcileTimes(1, k); w.Advance(time.Second) },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(overlap(time.Hour))
			w, old := startSlow(t, k)
			before(w, k)
			w.editPublished(second)
			w.keepCalling(k, old)
			w.Advance(59 * time.Minute)
			w.keepCalling(k, old, second)
			if w.wantOnly(k, old, third); w.published() != second {
				t.Error("the edit is undone")
			}
			w.wantEvents("Drifted", 0)
			w.wantEvents("TokenRotated", 1)
		})
	}
}

// contract: Y9
func TestAnEditBackToThePreviousValueGetsTheOverlap(t *testing.T) {
	k := newKey(overlap(time.Hour))
	w, previous, current := startOverlap(t, k)
	w.editPublished(previous)
	w.keepCalling(k, previous, current)
	w.wantOnly(k, current)
	w.wantCalls(true, previous)
}

// contract: Y3
func TestAnEditedGeneratedValueBlamesNobody(t *testing.T) {
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	old := w.ready(k, 1)
	for _, value := range []string{second, third} {
		w.Advance(time.Minute)
		if w.editPublished(value); w.ready(k, 1) != value {
			t.Fatal("the edit is undone")
		}
		w.wantCalls(false, old)
		old = value
	}
	w.wantEvents("Drifted", 0)
}

// contract: Y5
func TestAnEditRenewsNoExpiredKey(t *testing.T) {
	k := newKey(overlap(time.Hour), expiresIn(1))
	w, _ := startSlow(t, k)
	w.Advance(25 * time.Hour)
	w.editPublished(second)
	w.ended(k, 0, v1alpha1.ReasonExpired, "expired")
}
