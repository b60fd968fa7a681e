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
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A restore can bring back an import, which is suspended, together with a later subscription, which is deleted.
//
// contract: S53
func TestThePlanOfALeakNamesEachWriteToFormerSubscriptions(t *testing.T) {
	steps := strays{former: formerWithdrawal{ids: []string{"import"}, status: gateway.SubscriptionInactive, leaked: true}, revived: true}.steps()
	var actions []writeplan.Action
	for _, s := range steps {
		if actions = append(actions, s.Action); s.Reason != writeplan.Leaked || !strings.Contains(s.Notes[0], "leaked token") {
			t.Errorf("a step does not name the leak: %+v", s)
		}
	}
	if want := []writeplan.Action{writeplan.Update, writeplan.Delete}; !slices.Equal(actions, want) {
		t.Errorf("the actions are %v, want %v", actions, want)
	}
}
