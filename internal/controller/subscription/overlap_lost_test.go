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
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// overlappingGenerated is overlapping for a generated token, without a recording.
func overlappingGenerated(t *testing.T, g emulator.Generation) (w *world, old string) {
	t.Helper()
	w = newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, subscription("s", generated, application("app"), zeroDowntime, overlap(time.Hour)))
	w.settle("s")
	old = w.published()
	tokenKinds()["Generated"].rotate(w, otherToken)
	w.propagate()
	return w, old
}

// inEachLoss runs a test for each way to lose a generated token, in an overlap of an hour that has just begun.
func inEachLoss(t *testing.T, test func(t *testing.T, w *world, old string, lose func())) {
	t.Helper()
	for gname, g := range sorted(generations()) {
		for name, lose := range sorted(map[string]func(*world){
			"Emptied": func(w *world) { w.editSecret("conn", func(s *corev1.Secret) { s.Data = nil }) },
			"Deleted": func(w *world) { w.deleteSecret("conn") },
		}) {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, old := overlappingGenerated(t, g)
				test(t, w, old, func() { lose(w) })
			})
		}
	}
}

// contract: S40
func TestALostTokenShortensNoOverlap(t *testing.T) {
	inEachLoss(t, func(t *testing.T, w *world, old string, lose func()) {
		t.Helper()
		// After a further rotation, an in-place gateway has the two tokens the other way round.
		for _, rotatesAgain := range []bool{false, true} {
			if rotatesAgain {
				old = w.published()
				tokenKinds()["Generated"].rotate(w, thirdToken)
				w.propagate()
			}
			until := w.stored("s").Status.AtProvider.Retiring.Until
			for range 3 {
				lost := w.published()
				w.wait(2 * time.Minute)
				lose()
				cr := w.propagate()
				wantApplied(t, cr)
				w.wantWorking(true, old, w.published())
				w.wantWorking(false, lost)
				if r := cr.Status.AtProvider.Retiring; r == nil || !r.Until.Equal(&until) {
					t.Fatalf("retiring is %+v, want it until %s", r, until)
				}
			}
		}
		w.finish()
		w.wantFinished()
		w.wantWorking(false, old)
	})
}

// Callers may have either token, and the gateway has no room for a third.
//
// contract: S40
func TestALostTokenInUseIsReplacedAfterTheOverlap(t *testing.T) {
	inEachLoss(t, func(t *testing.T, w *world, old string, lose func()) {
		t.Helper()
		lost := w.published()
		w.wait(30 * time.Minute)
		lose()
		w.propagate()
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonTokenSecretMissing)
		w.wantWorking(true, old, lost)

		w.wait(30 * time.Minute)
		w.reconcileThrice("s")
		wantApplied(t, w.propagate())
		w.wantWorking(false, old)
		w.wantWorking(true, lost, w.published())
	})
}

// contract: S40, S50
func TestARequestEndsTheOverlapOfALostToken(t *testing.T) {
	for name, tc := range sorted(map[string]struct {
		request  func(old string) change
		replaces bool
	}{
		"Revoked":   {func(string) change { return status(v1alpha1.SubscriptionRevoked) }, false},
		"Leaked":    {func(old string) change { return annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(old)) }, true},
		"Rotated":   {func(string) change { return annotated(v1alpha1.AnnotationRotateToken, "again") }, true},
		"NoOverlap": {func(string) change { return overlap(0) }, true},
	}) {
		t.Run(name, func(t *testing.T) {
			inEachLoss(t, func(t *testing.T, w *world, old string, lose func()) {
				t.Helper()
				w.wait(30 * time.Minute)
				lose()
				w.propagate()
				w.edit("s", tc.request(old))
				_, _ = w.reconcile("s")
				if w.wantWorking(false, old); tc.replaces {
					w.propagate()
					w.propagate()
					w.wantWorking(true, w.published())
				}
			})
		})
	}
}

// A legacy gateway deletes the lost token's subscription first.
//
// contract: S40
func TestAFailedReplacementOfALostTokenShortensNoOverlap(t *testing.T) {
	for name, fault := range sorted(map[string]emulator.Fault{
		"Unavailable": emulator.Status(http.StatusServiceUnavailable, "no"),
		"Refused":     emulator.Status(http.StatusBadRequest, "no"),
		"Unanswered":  emulator.Cut(),
	}) {
		t.Run(name, func(t *testing.T) {
			w, old := overlappingGenerated(t, emulator.Legacy)
			mend := w.Inject(emulator.Always(emulator.Match{Method: http.MethodPost}, fault))
			w.deleteSecret("conn")
			for i := range 6 {
				if i == 3 {
					mend()
				}
				w.reconcileThrice("s")
				w.wantWorking(true, old)
				w.wait(3 * time.Minute)
				w.restart()
			}
			wantApplied(t, w.reconcileThrice("s"))
			w.wantWorking(true, old, w.published())
		})
	}
}
