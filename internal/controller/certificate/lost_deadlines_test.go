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

package certificate_test

import (
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// The expiry that the alert reads outlasts every loss, and an expired bundle is not sent again.
//
// contract: X5
func TestExpiryOutlastsLoss(t *testing.T) {
	for name, lost := range map[string]struct{ annotations, status, object bool }{
		"Annotations": {annotations: true}, "Status": {status: true}, "Object": {object: true},
		"AnnotationsAndStatus": {annotations: true, status: true}, "All": {true, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			end := w.Now().Add(time.Hour)
			bundle := certtest.Until("short", end)
			mg := w.add("a", bundle)
			w.ready(mg)
			lose := func() {
				if lost.annotations {
					w.Edit(mg, func(mg cert) { mg.Annotations = nil })
				}
				if lost.status {
					w.EditStatus(mg, func(mg cert) { mg.Status = v1alpha1.CertificateStatus{} })
				}
				if lost.object {
					w.deleteAtGateway()
				}
				w.Restart()
			}
			wantExpiry := func(got cert) {
				t.Helper()
				if at := got.Status.AtProvider.NotAfter; at == nil || !at.Time.Equal(end) {
					t.Errorf("the expiry is %v, want %s", at, end)
				}
				w.has(bundle)
			}
			lose()
			wantExpiry(w.ready(mg))

			w.Advance(time.Hour)
			lose()
			if got := w.reports(mg, v1alpha1.ReasonCertificateExpired, ""); lost.object {
				w.has()
			} else {
				wantExpiry(got)
			}
			w.Edit(mg, with(second))
			w.ready(mg)
			w.has(second)
		})
	}
}
