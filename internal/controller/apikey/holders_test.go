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
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func TestConflictNamesOnlyANeighbour(t *testing.T) {
	holder := newKey(called("holder"), own, externalName("taken"))
	sameName, sameValue, stranger := newKey(externalName("taken")), newKey(called("same-value"), own), newKey(otherTeam, externalName("taken"))
	w := startWith(t, scenario.Options{Unrecorded: true}, holder, sameName, sameValue, stranger)
	w.ready(holder, 1)
	w.refused(sameName, 0, v1alpha1.ReasonConflict, `ApiKey "holder" has the same external name`)
	w.refused(sameValue, 1, v1alpha1.ReasonConflict, `ApiKey "holder" in the same namespace reads that Secret too`)
	w.refused(stranger, 0, v1alpha1.ReasonConflict, "does not own it; if you have renamed an ApiKey within its namespace,")
}
