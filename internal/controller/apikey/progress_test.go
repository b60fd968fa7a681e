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
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: A17
func TestOnlyALastingErrorFails(t *testing.T) {
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	for _, want := range []kstatus.Status{kstatus.InProgressStatus, kstatus.FailedStatus} {
		w.failNextPost(emulator.Status(http.StatusInternalServerError, "failed"))
		got, _ := w.Reconcile(k)
		w.WantKStatus(got, want)
		w.Advance(progress.GracePeriod)
	}
	w.WantKStatus(w.Settle(k), kstatus.CurrentStatus)
}

// contract: A17
func TestForbiddenEndOfAValueFails(t *testing.T) {
	for name, end := range map[string]func(world, key){
		"Suspended": func(w world, k key) { w.Edit(k, func(k key) { k.Spec.Suspended = true }) },
		"Changed":   func(w world, _ key) { w.setOwn(strings.Repeat("b", 40)) },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own)
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.setOwn(strings.Repeat("a", 40))
			w.Settle(k)
			w.Edit(k, policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate))
			w.WantKStatus(w.Settle(k), kstatus.CurrentStatus)
			end(w, k)
			w.WantKStatus(w.Settle(k), kstatus.FailedStatus)
		})
	}
}

// Helm rolls a release back if it does not become current, and the rollback would bring the key back.
//
// contract: A17, Y5, Y11
func TestAnEndedKeyIsCurrent(t *testing.T) {
	for name, end := range map[string]func(world) func(key){
		"Suspended": func(world) func(key) { return suspended(true) },
		"Expired":   func(w world) func(key) { return expiresAt(w.Now()) },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey()
			w, value := startSlow(t, k)
			want := func(ready corev1.ConditionStatus, status kstatus.Status) {
				t.Helper()
				w.ReconcileTimes(2, k)
				got := w.Get(k)
				if w.WantKStatus(got, status); got.GetCondition(xpv2.TypeReady).Status != ready {
					t.Fatalf("want Ready %s, got %+v", ready, got.Status.Conditions)
				}
			}
			fail := func(m emulator.Match) (mend func()) {
				return w.Gateway.Inject(emulator.Always(m, emulator.Status(http.StatusServiceUnavailable, "no")))
			}

			mend := fail(emulator.Match{Writes: true})
			w.Edit(k, end(w))
			want(corev1.ConditionFalse, kstatus.InProgressStatus)
			w.wantCalls(true, value)
			mend()
			w.Advance(time.Minute)
			want(corev1.ConditionTrue, kstatus.CurrentStatus)
			w.Advance(routerPoll)
			w.wantCalls(false, value)

			// The key is to come back, so its end no longer makes the resource ready.
			mend = fail(emulator.Match{})
			w.Restart()
			w.Edit(k, suspended(false), func(k key) { k.Spec.ForProvider.ExpiresAt = nil })
			want(corev1.ConditionFalse, kstatus.InProgressStatus)
			mend()
			w.Advance(time.Minute)
			want(corev1.ConditionTrue, kstatus.CurrentStatus)
			w.Advance(routerPoll)
			w.wantCalls(true, value)
		})
	}
}

// contract: Y11
func TestSuspendedKeyIsNotReadyWhileACreateMayArrive(t *testing.T) {
	k := newKey(own)
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.failNextPost(emulator.Cut())
	w.ReconcileTimes(1, k)
	w.Edit(k, suspended(true))
	w.refused(k, 0, v1alpha1.ReasonSuspended, "the key is suspended")
	w.Advance(10 * time.Minute)
	w.ended(k, 0, v1alpha1.ReasonSuspended, "the key is suspended")
}
