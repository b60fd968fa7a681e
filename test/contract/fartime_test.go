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

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A time that is in the year 10000 in UTC works in every kind, and blocks no edit or deletion.
// The test patches, because a typed client would write the year with five digits.
func TestTimeAfterTheYear9999(t *testing.T) {
	const far = `"9999-12-31T23:59:59-05:00"`
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		patch := func(o client.Object, spec string) {
			t.Helper()
			if err := w.kube.Patch(t.Context(), o, client.RawPatch(types.MergePatchType, []byte(`{"spec":`+spec+`}`))); err != nil {
				t.Fatal(err)
			}
		}
		a, p := w.api("books"), w.plan("gold", "Gold")
		w.createReady(a, p)
		s, k := w.subscribed("one"), w.apiKey("key", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: ptr("books")})
		w.createReady(k)

		patch(p, `{"forProvider":{"expiryTime":`+far+`}}`)
		patch(s, `{"expiresAt":`+far+`}`)
		patch(k, `{"forProvider":{"expiresAt":`+far+`}}`)
		w.ready(p, s, k)
		for _, at := range []int{p.Status.AtProvider.ExpiryTime.UTC().Year(), k.Status.AtProvider.ExpiresAt.UTC().Year()} {
			if at != 9999 {
				t.Errorf("status has the year %d", at)
			}
		}

		// Another client's time reaches status too.
		w.gw.Do(http.MethodPut, "/subscription-plans/"+externalName(p), map[string]any{"expiryTime": "9999-12-31T23:00:00-05:00"})
		writes := w.writes()
		w.polled(externalName(p), 2)
		w.says(p, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue)
		if n := w.writes() - writes; n != 0 {
			t.Errorf("%d more writes", n)
		}

		patch(s, `{"forProvider":{"status":"REVOKED"}}`)
		if w.ready(s); w.only().Status != "REVOKED" {
			t.Errorf("at the gateway: %+v", w.only())
		}
		framework.Delete(w.t, w.kube, k, s, p)
		framework.Gone(w.t, w.kube, patience, k, s, p)
	})
}
