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

// A value of rotate-token rotates if, and only if, the published value is older than the request.
//
// contract: Y3
func TestRotationRequestWithoutStatus(t *testing.T) {
	for request, writes := range map[string]int{"initial": 0, "later": 1} {
		t.Run(request, func(t *testing.T) {
			k := newKey(rotate("initial"))
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.ReconcileTimes(1, k)
			old := w.published()
			w.EditStatus(k, func(k key) { k.Status = v1alpha1.ApiKeyStatus{} })
			w.Restart()
			w.Edit(k, rotate(request))
			if rotated := w.ready(k, writes) != old; rotated != (writes > 0) {
				t.Errorf("rotated: %t", rotated)
			}
		})
	}
}

// contract: Y14
func TestOldRotationRequestDoesNotFire(t *testing.T) {
	k := newKey(overlap(time.Hour), rotate("january"))
	w, _ := startSlow(t, k)
	w.EditStatus(k, func(k key) { k.Status.PastRotations = nil }) // As an earlier release left it.
	request := func(value string, working ...string) string {
		t.Helper()
		w.Edit(k, rotate(value))
		w.skim(k, 3*routerWait, working...)
		if got := w.Get(k).Status.AtProvider.HandledRotation; got != value {
			t.Errorf("handledRotation is %q, want %q", got, value)
		}
		return w.ready(k, 0)
	}
	previous := w.published()
	current := request("february")
	for _, value := range []string{"january", "february", "january"} {
		w.Restart()
		if request(value, previous) != current {
			t.Fatalf("%s has rotated the key again", value)
		}
	}

	// A revert in the middle of a rotation starts no further one.
	w.Edit(k, rotate("march"))
	w.run(k, routerPoll, current)
	if request("january", current) == current {
		t.Error("march has not rotated the key")
	}
	request("march", current)
	w.wantEvents("TokenRotated", 2)
}

// A Secret from before the last request must not make the value that was to end the current one again.
//
// contract: Y14
func TestRestoredSecretRepeatsLastRequest(t *testing.T) {
	k := newKey(overlap(time.Hour))
	w, old := startSlow(t, k)
	backup := w.secret("shop")
	w.Edit(k, rotate("1"))
	w.skim(k, 3*routerWait, old)
	w.editSecret("shop", func(s *corev1.Secret) { s.Data, s.Annotations = backup.Data, backup.Annotations })
	w.skim(k, 3*routerWait)
	w.wantOnly(k, old)
}
