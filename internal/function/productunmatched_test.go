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

package function

import "testing"

// contract: R8
func TestOnlyPossibleTyposAreUnmatched(t *testing.T) {
	// A step has the product's entries and Subscriptions, and gets the roster of the step before.
	type step struct {
		entries  string
		accesses []testObject
	}
	onBronze := []testObject{composedBy(t, teamCase{})}
	onGold := []testObject{composedBy(t, teamCase{access: []string{wantsGold}, product: []string{approved}})}
	bronzeDenied := denied("bronze")
	for name, tc := range map[string]struct {
		steps []step
		want  string
	}{
		"ExpiredDenial":      {[]step{{deniedUntil(past), nil}}, reasonMatched},
		"ExpiredApproval":    {[]step{{approvedUntil(past), nil}}, reasonMatched},
		"DeniedTeamLeaves":   {[]step{{bronzeDenied, onBronze}, {bronzeDenied, nil}, {bronzeDenied, nil}}, reasonMatched},
		"ApprovedTeamLeaves": {[]step{{approved, onGold}, {approved, nil}, {approved, nil}}, reasonMatched},
		"ApprovedTeamMoves":  {[]step{{approved, onGold}, {approved, onBronze}}, reasonMatched},
		"TypoStays":          {[]step{{denied("gold"), onBronze}, {denied("gold"), onBronze}}, reasonUnmatched},
		"DenialComesTooLate": {[]step{{approved, onGold}, {denied("gold"), onBronze}}, reasonUnmatched},
		"DenialOfFormerPlan": {[]step{{approved, onGold}, {approved, onBronze}, {denied("gold"), onBronze}}, reasonUnmatched},
	} {
		t.Run(name, func(t *testing.T) {
			args, got := testArgs{XR: "openProduct"}, ""
			for _, s := range tc.steps {
				args.Change, args.Required = patch(t, s.entries), map[string][]testObject{requireAccesses: nil, requireOtherAccesses: s.accesses}
				rsp := runArgs(t, args)
				args.Observed = map[string]testObserved{nameRoster: {testObject: testObject{Is: "namespace", Change: composedIn(rsp, nameRoster)}}}
				got = conditionIn(rsp, TypeApprovalsMatched).GetReason()
			}
			if got != tc.want {
				t.Errorf("want %s, got %s", tc.want, got)
			}
		})
	}
}
