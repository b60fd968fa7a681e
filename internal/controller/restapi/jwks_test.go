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

package restapi_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: O5
func TestRouteOfSigningKeys(t *testing.T) {
	mg := routed("keys", "/.well-known")
	mg.Spec.ForProvider.Operations[0].Path = new("/jwks")
	s := startRouted(t, mg)
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "signing.jwks_endpoint_enabled")
	wantRoute(t, s, "/.well-known/jwks", "keys")

	s.Gateway.SetVersion(emulator.Version2026100)
	if a := s.Gateway.Call(emulator.Call{Path: "/.well-known/jwks"}); !a.JWKS {
		t.Errorf("after the upgrade, a call gets %+v", a)
	}
	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.Operations[0].Path = new("/jwks.json") })
	if note := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied).Message; note != "" {
		t.Errorf("after the move, Applied says %q", note)
	}
	wantRoute(t, s, "/.well-known/jwks.json", "keys")
}
