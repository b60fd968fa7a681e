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

package managedsecret_test

import (
	"net/http"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U14
func TestUnknownFields(t *testing.T) {
	s, mg := start(t, fixture.ExternalName(handle))
	s.Gateway.AddSecret(handle, "made-by-hand")
	s.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet}, emulator.Rewrite(func(o fields) {
		if spec, ok := o["spec"].(fields); ok {
			spec["vault"] = "main"
		}
	})))
	s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.vault", "spec.unknownFields")
	wantValue(t, s, "made-by-hand")

	s.Edit(mg, func(mg secret) { mg.Spec.UnknownFields = v1alpha1.UnknownFieldsErase })
	s.SettleReady(mg)
	wantValue(t, s, firstValue)
	s.WantEvents("ErasesFields", 1)
}
