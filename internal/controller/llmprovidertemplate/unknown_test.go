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

package llmprovidertemplate_test

import (
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// No known gateway has a further field in a template, so the test adds one to the responses.
//
// contract: U1, U2, U3
func TestUnknownFields(t *testing.T) {
	const path = "spec.imageTokens"
	mg := fixture.Resource(fixture.Adopt)
	s := fixture.Start(t, mg)
	s.Gateway.AddTemplate(fixture.Name)
	s.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet}, emulator.Rewrite(func(object map[string]any) {
		if spec, ok := object["spec"].(map[string]any); ok {
			spec["imageTokens"] = map[string]any{"location": "payload", "identifier": "$.cached"}
		}
	})))
	s.Gateway.ResetJournal()
	s.WantNothingOwned(s.WantRefused(mg, v1alpha1.ReasonRefused, path, "spec.unknownFields"))
	s.WantWrites(0)

	s.Edit(mg, func(mg template) { mg.Spec.UnknownFields = v1alpha1.UnknownFieldsErase })
	if diff := cmp.Diff([]string{path}, s.SettleReady(mg).Status.AtProvider.UnknownFields); diff != "" {
		t.Errorf("unknown fields in status: -want, +got:\n%s", diff)
	}
	s.WantWrites(1)

	s.Gateway.ResetJournal()
	s.Edit(mg, func(mg template) { mg.Spec.UnknownFields = v1alpha1.UnknownFieldsRefuse })
	s.Edit(mg, fixture.Change)
	s.SettleReady(mg)
	s.WantWrites(1)
}
