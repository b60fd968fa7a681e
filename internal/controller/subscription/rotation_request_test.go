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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A value of rotate-token rotates if, and only if, the published token is older than that value.
//
// contract: S27
func TestRotationRequestWithoutStatus(t *testing.T) {
	request := func(w *world, value string) {
		// A generated token is identified by its time.
		w.wait(time.Second)
		w.edit("s", annotated(v1alpha1.AnnotationRotateToken, value))
	}
	failCreate := func(f emulator.Fault) func(*world) {
		return func(w *world) { w.h.FailCreate(subscription("s"), f) }
	}
	rotated := func(w *world) {
		w.settle("s")
		request(w, "1")
		w.finish()
	}
	cases := map[string]struct {
		reason string
		before func(w *world)
		// value is that of rotate-token afterwards.
		value   string
		rotates bool
	}{
		"StatusLost": {reason: "The provider stopped between the create and its first status.", value: "1", rotates: true,
			before: func(w *world) { _, _ = w.reconcile("s"); w.loseStatus("s"); w.restart() }},
		"ResponseLost":  {reason: "The create is found later.", before: failCreate(emulator.Cut().After()), value: "1", rotates: true},
		"RequestLost":   {reason: "The create is sent again with its token.", before: failCreate(emulator.Cut().Before()), value: "1", rotates: true},
		"CreateRefused": {reason: "The token is published before the create.", before: failCreate(emulator.Status(http.StatusBadRequest, "no")), value: "1", rotates: true},
		"Initial": {reason: "The value was there before the token.", value: "1",
			before: func(w *world) { request(w, "1"); _, _ = w.reconcile("s"); w.loseStatus("s"); w.restart() }},
		"InitialResponseLost": {reason: "The value was there before the token.", value: "1",
			before: func(w *world) { request(w, "1"); failCreate(emulator.Cut().After())(w) }},
		"RestoredHandled": {reason: "The rotation was done before the backup.", before: func(w *world) { rotated(w); w.restore() }, value: "1"},
		"RestoredOpen":    {reason: "The backup has a newer request.", before: func(w *world) { rotated(w); w.restore() }, value: "2", rotates: true},
		"RestoredDuringRotation": {reason: "The token was published before the later request.", value: "2", rotates: true, before: func(w *world) {
			w.settle("s")
			request(w, "1")
			w.reconcileThrice("s")
			w.wait(routerWait)
			if w.stored("s").Status.Replacement != nil {
				_, _ = w.reconcile("s")
			}
			request(w, "2")
			w.restore()
		}},
		"EarlierRelease": {reason: "A Secret without the record proves no request.", value: "1", before: func(w *world) {
			rotated(w)
			s := w.secret("conn")
			delete(s.Annotations, v1alpha1.AnnotationRotateToken)
			if err := w.kube.Update(w.t.Context(), s); err != nil {
				w.t.Fatal(err)
			}
			w.restore()
		}},
	}
	for gname, g := range generations() {
		for name, tc := range cases {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, subscription("s", generated, application("app"), zeroDowntime))
				w.declareReal(g)
				tc.before(w)
				old := w.published()
				request(w, tc.value)
				w.finish()
				cr := w.finish()
				w.wantFinished()
				if got := w.published() != old; got != tc.rotates || cr.Status.AtProvider.HandledRotation != tc.value {
					t.Errorf("%s\nrotated: %t, want %t; handledRotation is %q", tc.reason, got, tc.rotates, cr.Status.AtProvider.HandledRotation)
				}
				w.wantWorking(true, w.published())
				w.wantWorking(!tc.rotates, old)
			})
		}
	}
}
