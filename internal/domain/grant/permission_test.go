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

package grant

import (
	"testing"
	"time"
)

// contract: R7, R10
func TestPermit(t *testing.T) {
	const past, future = "2030-01-01T00:00:00Z", "2030-01-03T00:00:00Z"
	now := time.Date(2030, time.January, 2, 0, 0, 0, 0, time.UTC)
	request := Request{Namespace: "shop", Name: "web", Plan: "gold"}
	manual, approved := []Plan{{Name: "gold", Approval: ApprovalManual}}, []Approval{{request, future}}
	for name, tc := range map[string]struct {
		rules    Rules
		earlier  Permission
		excluded bool
		want     string
	}{
		"Approved":          {rules: Rules{Plans: manual, Approvals: approved}},
		"NotApproved":       {rules: Rules{Plans: manual}, want: ReasonApprovalWithdrawn},
		"ApprovalExpired":   {rules: Rules{Plans: manual, Approvals: []Approval{{request, past}}}, want: ReasonApprovalExpired},
		"ApprovedAndDenied": {rules: Rules{Plans: manual, Approvals: approved, Denials: []Denial{{Request: request}}}, want: ReasonDenied},
		"DenialExpired":     {rules: Rules{Plans: manual, Approvals: approved, Denials: []Denial{{Request: request, ExpiresAt: past}}}},
		"NamespaceClosed":   {rules: Rules{Plans: manual, Approvals: approved}, excluded: true, want: ReasonNamespaceNotAllowed},
		"BeforeSunset":      {rules: Rules{APIs: []API{{"books", &Deprecation{Sunset: future}}}}},
		"AfterSunset":       {rules: Rules{APIs: []API{{"books", &Deprecation{Sunset: past}}}}, want: ReasonSunset},
		"RetiredAPIRemoved": {earlier: Permission{Sunset: past}, want: ReasonSunset},
		"ManualPlanRemoved": {earlier: Permission{ManualPlans: []string{"gold"}}, want: ReasonApprovalWithdrawn},
		"RemovalSuspends":   {rules: Rules{RemovalPolicy: RemovalSuspend}, want: ReasonRemoved},
	} {
		t.Run(name, func(t *testing.T) {
			access := Access{Namespace: request.Namespace, Name: request.Name, API: "books", Excluded: tc.excluded}
			if got := tc.rules.Permit(access, tc.earlier, now, request.Plan); got.Withheld != tc.want {
				t.Errorf("want the reason %q, got %+v", tc.want, got)
			}
		})
	}
}
