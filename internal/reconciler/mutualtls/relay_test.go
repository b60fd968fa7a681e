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

package mutualtls_test

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: X7
func TestRelayIsNoClientCA(t *testing.T) {
	w, api, edge := start(t, emulator.Version2026100), payments(accept("edge")), ca("edge", forCallers)
	edge.Spec.ForProvider.Role = v1alpha1.CertificateRoleRelay
	w.apply(edge, api)
	w.wantProblem(api, v1alpha1.ReasonRefused, `Certificate "edge" has the role relay`)
}
