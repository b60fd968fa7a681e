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

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const flag = "--secret-namespaces"

func TestDeniedSecretCreatesNothing(t *testing.T) {
	for name, source := range sources() {
		t.Run(name, func(t *testing.T) {
			k := newKey(source)
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			allow := w.DenySecrets()
			w.refused(k, 0, v1alpha1.ReasonRefused, flag)
			allow()
			w.wantCalls(true, w.ready(k, 1))
		})
	}
}

// Access ends without the Secrets, and returns with the same value.
func TestDeniedSecretEndsAccess(t *testing.T) {
	for name, tc := range map[string]struct {
		then   func(world, key)
		reason xpv2.ConditionReason
		text   string
		works  bool
	}{
		"Untouched": {func(world, key) {}, v1alpha1.ReasonRefused, flag, true},
		"Suspended": {func(w world, k key) { w.Edit(k, suspended(true)) }, v1alpha1.ReasonSuspended, "the key is suspended", false},
		"Expired":   {func(w world, k key) { w.Edit(k, expiresAt(w.Now())) }, v1alpha1.ReasonExpired, "the key expired", false},
		// The provider cannot compare the fingerprint, so any reported value may be this one.
		"OtherLeaked": {func(w world, k key) { w.Edit(k, leaked(theirs)) }, v1alpha1.ReasonRefused, flag, false},
	} {
		for sourceName, source := range sources() {
			t.Run(name+"/"+sourceName, func(t *testing.T) {
				k := newKey(source)
				w, value := startRoomy(t, k)
				allow := w.DenySecrets()
				w.Restart()
				tc.then(w, k)
				want := w.ended
				if tc.reason == v1alpha1.ReasonRefused {
					want = w.refused
				}
				want(k, map[bool]int{false: 1}[tc.works], tc.reason, tc.text)
				want(k, 0, tc.reason, tc.text)
				w.Advance(routerPoll)
				w.wantCalls(tc.works, value)

				allow()
				w.Edit(k, suspended(false), func(k key) { k.Spec.ForProvider.ExpiresAt = nil })
				w.Settle(k)
				w.Advance(time.Minute)
				if w.ready(k, 0) != value {
					t.Error("the value was replaced")
				}
				w.wantCalls(true, value)
			})
		}
	}
}

func TestDeniedSecretEndsLeak(t *testing.T) {
	k := newKey()
	w, value := startRoomy(t, k)
	allow := w.DenySecrets()
	w.Edit(k, leaked(value))
	w.refused(k, 1, v1alpha1.ReasonRefused, flag)
	w.wantLeaks(k, v1alpha1.LeakReported)
	w.Advance(routerPoll)
	w.wantCalls(false, value)

	allow()
	w.Settle(k)
	w.wantLeaks(k, v1alpha1.LeakRemoved)
	w.wantEnded(value)
	next := w.ready(k, 0)

	// A leak that has ended costs no key.
	w.DenySecrets()
	w.refused(k, 0, v1alpha1.ReasonRefused, flag)
	w.wantCalls(true, next)
}

func TestDeniedSecretDuringOverlap(t *testing.T) {
	k := newKey(overlap(time.Hour))
	w, previous := startRoomy(t, k)
	w.requestRotation(k, second)
	w.skim(k, 3*routerWait, previous)
	current := w.published()
	w.DenySecrets()
	w.refused(k, 0, v1alpha1.ReasonRefused, flag)
	w.wantCalls(true, previous, current)

	w.Edit(k, suspended(true))
	w.ended(k, 2, v1alpha1.ReasonSuspended, "the key is suspended")
	w.Advance(routerPoll)
	w.wantCalls(false, previous, current)
	w.DeleteAndWait(k)
}
