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

package subscription

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const day = 24 * time.Hour

// wantDue checks the next time at which the clock triggers a reconcile.
func wantDue(t *testing.T, cr *v1alpha1.Subscription, want time.Time) {
	t.Helper()
	if due := dueTimes(cr); len(due) != 1 || due[0].Sub(want).Abs() > time.Second {
		t.Errorf("due at %v, want %s", due, want)
	}
}

// contract: S41
func TestScheduledRotation(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, g, subscription("s", generated, zeroDowntime, every(day)))
			wantDue(t, w.settle("s"), w.h.Now().Add(day))
			first := w.published()
			w.wait(day - 2*time.Second)
			if w.reconcileThrice("s"); w.published() != first {
				t.Error("rotated early")
			}

			// Several rotations are missed, and one is made up for.
			w.wait(5 * day)
			w.restart()
			rotated := w.h.Now()
			w.finish()
			w.wantFinished()
			w.wantWorking(false, first)
			w.wantEvents("TokenRotated", 1)
			w.wantEvents("TokenLost", 0)
			wantDue(t, w.stored("s"), rotated.Add(day))

			// The Secret keeps the schedule through a restore.
			w.restore()
			wantDue(t, w.finish(), rotated.Add(day))
			w.wantEvents("TokenRotated", 1)
		})
	}
}

// contract: S41
func TestScheduleWaitsWhileSuspended(t *testing.T) {
	w := newWorld(t, emulator.InPlace, subscription("s", generated, every(day), status(v1alpha1.SubscriptionInactive)))
	w.settle("s")
	first := w.published()
	w.wait(2 * day)
	if cr := w.reconcileThrice("s"); w.published() != first || len(dueTimes(cr)) != 0 {
		t.Errorf("rotated, or due at %v", dueTimes(cr))
	}
	w.edit("s", status(v1alpha1.SubscriptionActive))
	if w.reconcileThrice("s"); w.published() == first {
		t.Error("not rotated")
	}
}

// contract: S41
func TestScheduleNeedsReplacementPolicy(t *testing.T) {
	w := newWorld(t, emulator.Legacy, subscription("s", generated, every(day), never))
	if c := w.settle("s").GetCondition(v1alpha1.TypeApplied); !strings.Contains(c.Message, "remove replacementPolicy: Never") {
		t.Errorf("nothing warns that the schedule cannot work: %+v", c)
	}
	w.wait(day)
	cr, err := w.reconcile("s")
	wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
	w.wantWorking(true, w.published())
}

// contract: S42
func TestExpiry(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		w, old := overlapping(t, g, k)
		w.edit("s", expiresAt(w.h.Now().Add(time.Minute)))
		w.reconcileThrice("s")
		w.wantWorking(true, old, w.published())

		w.wait(time.Minute)
		_, _ = w.reconcile("s")
		w.wantWorking(false, old, w.published())
		cr := w.finish()
		if s := w.wantFinished(); s.Status != "INACTIVE" || appliedReason(cr) != v1alpha1.ReasonExpired || len(dueTimes(cr)) != 0 {
			t.Errorf("the subscription is %s, the reason %s, and work is due at %v", s.Status, appliedReason(cr), dueTimes(cr))
		}
		w.wantEvents("Expired", 1)

		later := w.h.Now().Add(day)
		w.edit("s", expiresAt(later))
		wantDue(t, w.settle("s"), later)
		w.wantWorking(true, w.published())
	})
}

// contract: S42
func TestExpiryOverridesOnlyActive(t *testing.T) {
	for name, tc := range sorted(map[string]struct {
		change change
		want   string
	}{
		"Created": {func(*v1alpha1.Subscription) {}, "INACTIVE"},
		"Revoked": {status(v1alpha1.SubscriptionRevoked), "REVOKED"},
	}) {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.Legacy, tokenSecret("tok", secretToken))
			w.add(subscription("s", tc.change, expiresAt(w.h.Now().Add(-time.Hour))))
			if w.settle("s"); w.only().Status != tc.want || w.count(http.MethodPut) != 0 {
				t.Errorf("want it created as %s: %+v", tc.want, w.only())
			}
		})
	}
}

// contract: S23, S42
func TestExpiryDespiteProblem(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken))
	at := w.h.Now().Add(time.Hour)
	w.add(subscription("s", expiresAt(at)))
	w.settle("s")
	w.deleteSecret("tok")
	wantDue(t, w.reconcileThrice("s"), at)
	w.wait(time.Hour)
	_, _ = w.reconcile("s")
	w.wantWorking(false, secretToken)
}
