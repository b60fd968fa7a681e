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
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// afterEachLoss runs a test for each way to lose what is known of Subscription s. The provider
// restarts with the loss, so that its memory does not help.
func afterEachLoss(t *testing.T, test func(t *testing.T, w *world, lose func())) {
	t.Helper()
	// kubectl replace keeps only the manifest's annotations.
	annotations := func(w *world) {
		w.edit("s", func(cr *v1alpha1.Subscription) {
			request := cr.Annotations[v1alpha1.AnnotationRotateToken]
			if cr.Annotations = nil; request != "" {
				annotated(v1alpha1.AnnotationRotateToken, request)(cr)
			}
		})
	}
	status := func(w *world) { w.loseStatus("s") }
	object := func(w *world) { w.deleteByHand(w.stored("s").Status.AtProvider.ID) }
	losses := map[string][]func(*world){
		"Annotations": {annotations}, "Status": {status}, "Object": {object},
		"ObjectAndAnnotations": {object, annotations}, "ObjectAndStatus": {object, status},
	}
	for gname, g := range sorted(generations()) {
		for name, steps := range sorted(losses) {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, tokenSecret("tok", secretToken))
				test(t, w, func() {
					for _, step := range steps {
						step(w)
					}
					w.restart()
				})
			})
		}
	}
}

// pass lets time go by with polls that are close enough for a rotation to finish.
func (w *world) pass(d time.Duration) {
	w.t.Helper()
	w.wait(d - 2*routerWait)
	for range 2 {
		w.reconcileThrice("s")
		w.wait(routerWait)
	}
	w.reconcileThrice("s")
}

// contract: S42
func TestExpiryOutlastsLoss(t *testing.T) {
	afterEachLoss(t, func(t *testing.T, w *world, lose func()) {
		w.add(subscription("s", application("app"), expiresAt(w.h.Now().Add(time.Hour))))
		w.settle("s")
		lose()
		w.pass(30 * time.Minute)
		w.wantWorking(true, secretToken)
		w.pass(31 * time.Minute)
		w.wantWorking(false, secretToken)

		lose()
		for range 4 {
			_, _ = w.reconcile("s")
			w.wantWorking(false, secretToken)
		}
		if is := appliedReason(w.settle("s")); is != v1alpha1.ReasonExpired {
			t.Errorf("the reason is %s", is)
		}
	})
}

// A token lives no longer than rotation.every, and a loss does not rotate it early.
//
// contract: S41
func TestScheduleOutlastsLoss(t *testing.T) {
	afterEachLoss(t, func(_ *testing.T, w *world, lose func()) {
		w.add(subscription("s", application("app"), generated, zeroDowntime, every(24*time.Hour)))
		w.settle("s")
		for range 2 {
			token := w.published()
			w.wait(12 * time.Hour)
			lose()
			w.pass(time.Minute)
			w.pass(11 * time.Hour)
			w.wantWorking(true, token)
			w.pass(time.Hour + time.Minute)
			w.pass(time.Minute)
			w.wantWorking(false, token)
			w.wantWorking(true, w.published())
		}
	})
}

// contract: S40
func TestOverlapOutlastsLoss(t *testing.T) {
	for name, k := range sorted(tokenKinds()) {
		t.Run(name, func(t *testing.T) {
			afterEachLoss(t, func(_ *testing.T, w *world, lose func()) {
				w.add(subscription("s", k.spec, application("app"), zeroDowntime, overlap(time.Hour)))
				w.settle("s")
				old := w.published()
				k.rotate(w, otherToken)
				w.propagate()
				token := w.published()
				w.wait(30 * time.Minute)
				lose()
				w.pass(time.Minute)
				w.wantWorking(true, token)
				w.pass(30 * time.Minute)
				w.wantWorking(false, old)
				w.wantWorking(true, token)
				w.wantFinished()
			})
		})
	}
}
