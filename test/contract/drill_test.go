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

package contract

import (
	"testing"
	"time"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// Cluster and gateway are both rebuilt from Git and the Secrets. A generated value stays only if it is
// ten minutes older than its new API, as docs/backup.md says.
//
// contract: A15
func TestRecoveryDrill(t *testing.T) {
	t.Parallel()
	for name, age := range nightly.AllOr(map[string]time.Duration{"Young": time.Minute, "Old": 10*time.Minute + time.Second}, "Old") {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.Legacy, func(t *testing.T, w *world) {
				empty := w.census()
				git, _ := w.newEstate()
				before := w.allCallsPass(estateCallers())
				w.available(git...)
				saved := w.export(w.secret("shop", nil), w.secret("link", nil), w.secret("team", nil))
				for _, o := range git {
					framework.Delete(w.t, w.kube, o)
				}
				w.censusIs(empty)
				for _, o := range git {
					framework.Gone(w.t, w.kube, patience, w.typed(o))
				}
				for _, secret := range saved {
					framework.Gone(w.t, w.kube, patience, w.secret(secret.GetName(), nil))
					annotations := secret.GetAnnotations()
					for _, key := range []string{gatewayv1alpha1.AnnotationTokenIssuedAt, gatewayv1alpha1.AnnotationAPISeenAt} {
						if at, err := time.Parse(time.RFC3339, annotations[key]); err == nil {
							annotations[key] = at.Add(-age).Format(time.RFC3339)
						}
					}
					secret.SetAnnotations(annotations)
				}

				w.restore(saved, false)
				w.sync(git...)
				w.available(git...)
				for i, now := range w.allCallsPass(estateCallers()) {
					generated := now.secret == "shop" || now.secret == "team"
					if kept := now.value == before[i].value; generated && kept != (name == "Old") {
						t.Errorf("Secret %s has kept its value: %t", now.secret, kept)
					}
				}
			})
		})
	}
}
