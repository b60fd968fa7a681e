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

import (
	"strings"
	"testing"
)

// reportsUngranted runs a product whose parts are ready, and reports whether it waits for a withdrawal.
func reportsUngranted(t *testing.T, args testArgs) bool {
	t.Helper()
	args.Observed = map[string]testObserved{}
	for name, r := range runArgs(t, args).GetDesired().GetResources() {
		args.Observed[name] = testObserved{testObject: settled(t, r.GetResource().AsMap())}
	}
	c := conditionIn(runArgs(t, args), typeReconciling)
	if c != nil && !strings.Contains(c.GetMessage(), "the gateway may still admit an access") {
		t.Fatalf("the product waits for something else: %v", c)
	}
	return c != nil
}

// contract: R12
func TestProductReportsUngrantedHolders(t *testing.T) {
	const onlyBilling = `spec: {allowedNamespaces: {matchLabels: {team: null, kubernetes.io/metadata.name: billing}}}`
	for name, tc := range map[string]struct {
		product []string
		want    bool
	}{
		"Granted":           {[]string{approved}, false},
		"OtherPlanDenied":   {[]string{approved, denied("bronze")}, false},
		"Denied":            {[]string{approved, denied("gold")}, true},
		"ApprovalWithdrawn": {[]string{asIs}, true},
		"ApprovalExpired":   {[]string{approvedUntil(past)}, true},
		"Sunset":            {[]string{approved, deprecatedV1(`{sunset: "` + past + `"}`)}, true},
		"PlanKept":          {[]string{approved, onlyBronze}, false},
		"PlanRemoved":       {[]string{approved, onlyBronze, suspendsRemoved}, true},
		"Excluded":          {[]string{approved, onlyBilling}, true},
	} {
		t.Run(name, func(t *testing.T) {
			for state, want := range map[string]bool{"ACTIVE": tc.want, "INACTIVE": false, `""`: tc.want} {
				holder := composedBy(t, teamCase{access: []string{wantsGold}, product: []string{approved}}, hasGold, `status: {deployed: true, atProvider: {id: a, status: `+state+`}}`)
				args := testArgs{
					XR: "openProduct", Change: patched(t, "", tc.product...).Change,
					Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: {holder}, requireRequests: nil},
				}
				if got := reportsUngranted(t, args); got != want {
					t.Errorf("with a holder that is %s, the product waits: %t", state, got)
				}
			}
		})
	}
}

// The key of a model keeps working when the owner approves another plan for it.
//
// contract: R12
func TestModelReportsUngrantedHolders(t *testing.T) {
	key := settledModelAccess(t, "access").Observed[nameKey].testObject
	for approvals, want := range map[string]bool{"[]": true, "[{namespace: shop, name: web-shop, plan: large}]": false} {
		args := testArgs{XR: "modelProduct", Change: patch(t, "spec: {approvals: "+approvals+"}"), Required: map[string][]testObject{
			requireProvider: {{Is: "llmProvider"}}, requireAccesses: nil, requireOtherAccesses: {key}, requireRequests: nil,
		}}
		if got := reportsUngranted(t, args); got != want {
			t.Errorf("with the approvals %s, the product waits: %t", approvals, got)
		}
	}
}
