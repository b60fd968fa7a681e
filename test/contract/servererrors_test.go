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
	"net/http"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A provider config is not Ready while its gateway's database is down, whether or not it has users.
//
// contract: C3
func TestConfigWithTheDatabaseDown(t *testing.T) {
	t.Parallel()
	for name, inUse := range map[string]bool{"Idle": false, "InUse": true} {
		t.Run(name, func(t *testing.T) {
			in(t, emulator.Legacy, func(_ *testing.T, w *world) {
				if inUse {
					a := w.api("books")
					framework.Create(w.t, w.kube, a)
					w.ready(a)
				}
				c := w.itsConfig()
				w.usable(c)
				w.gw.SetDatabaseDown(true)
				w.says(c, xpv2.TypeReady, corev1.ConditionFalse, "500 Internal Server Error", "database")
				w.gw.SetDatabaseDown(false)
				w.usable(c)
			})
		})
	}
}

// A proxy's refusal names its status and the proxy, for every kind.
func TestProxyRefusesALargeRequest(t *testing.T) {
	in(t, emulator.InPlace, func(_ *testing.T, w *world) {
		w.gw.AddAPI("api")
		w.gw.Inject(emulator.Always(emulator.Match{Writes: true}, emulator.HTML(http.StatusRequestEntityTooLarge)))
		a, p := w.api("books"), w.plan("gold", "Gold")
		framework.Create(w.t, w.kube, a, p)
		for _, o := range []resource.Managed{a, p, w.asked("one")} {
			w.says(o, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse,
				"request was refused with 413 Request Entity Too Large, probably by a proxy in front of the gateway")
		}
		w.usable(w.itsConfig())
	})
}
