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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/scenario"
)

// A value of rotate-token rotates if, and only if, the published value is older than the request.
//
// contract: Y3
func TestRotationRequestWithoutStatus(t *testing.T) {
	for request, writes := range map[string]int{"initial": 0, "later": 1} {
		t.Run(request, func(t *testing.T) {
			k := newKey(rotate("initial"))
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.ReconcileTimes(1, k)
			old := w.published()
			w.EditStatus(k, func(k key) { k.Status = v1alpha1.ApiKeyStatus{} })
			w.Restart()
			w.Edit(k, rotate(request))
			if rotated := w.ready(k, writes) != old; rotated != (writes > 0) {
				t.Errorf("rotated: %t", rotated)
			}
		})
	}
}
