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

package subscription

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func TestConflictNamesOnlyANeighbour(t *testing.T) {
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true},
		subscription("holder", application("first"), externalRef("taken")), tokenSecret("tok", "a-token-of-the-holder"), tokenSecret("elsewhere/tok", "a-token-of-the-holder"))
	w.settle("holder")
	for name, tc := range sorted(map[string]struct {
		changes []change
		want    string
	}{
		"id":              {[]change{externalRef("taken"), generated}, `Subscription "holder" in the same namespace owns the subscription "taken"`},
		"token":           {nil, `Subscription "holder" in the same namespace also uses the token in Secret "tok"`},
		"elsewhere/id":    {[]change{externalRef("taken"), generated}, ""},
		"elsewhere/token": {[]change{externalRef("free")}, ""},
	}) {
		w.add(subscription(name, append(tc.changes, application(name))...))
		cr, _ := w.reconcile(name)
		if c := cr.GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonConflict || !strings.Contains(c.Message, tc.want) || tc.want == "" && strings.Contains(c.Message, "holder") {
			t.Errorf("%s: Applied is %s: %s", name, c.Reason, c.Message)
		}
	}
}
