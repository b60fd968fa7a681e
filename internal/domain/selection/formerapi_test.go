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

package selection

import (
	"fmt"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// contract: A14
func TestWayBack(t *testing.T) {
	s := &v1alpha1.CredentialStatus{}
	Lead{Missing: "books-resource"}.NoteLoss(s, "books")
	if (Lead{Missing: "books-resource"}).IsBack(s, "books") {
		t.Error("a token that has not moved goes back")
	}
	Lead{Handle: "films"}.NoteLoss(s, "books")
	// The new API is deleted too, before the revert arrives.
	Lead{Missing: "films"}.NoteLoss(s, "films")
	for lead, want := range map[Lead]bool{{Handle: "books"}: true, {Missing: "books"}: false, {Missing: "books-resource"}: true, {}: false, {Missing: "typo"}: false, {Handle: "films"}: false, {Handle: "songs"}: false} {
		if got := lead.IsBack(s, "films"); got != want {
			t.Errorf("%+v leads back: %t, with %+v", lead, got, s.FormerAPIs)
		}
	}
	for i := range 2 * maxFormerAPIs {
		Lead{Handle: "next"}.NoteLoss(s, fmt.Sprint(i))
	}
	if len(s.FormerAPIs) != maxFormerAPIs || !(Lead{Handle: "15"}).IsBack(s, "next") {
		t.Errorf("want the last %d APIs, got %+v", maxFormerAPIs, s.FormerAPIs)
	}
}

// contract: A14
func TestTheNameOfTheNewAPILeadsNotBack(t *testing.T) {
	for _, name := range []string{"next", "books"} {
		s := &v1alpha1.CredentialStatus{}
		Lead{Missing: name}.NoteLoss(s, "books")
		Resolved(s, &v1alpha1.Reference{Name: name}, "films").NoteLoss(s, "books")
		Resolved(s, &v1alpha1.Reference{Name: name}, "films")
		if (Lead{Missing: name}).IsBack(s, "films") {
			t.Errorf("the token leaves its API when the resource %q goes: %+v", name, s.FormerAPIs)
		}
	}
}
