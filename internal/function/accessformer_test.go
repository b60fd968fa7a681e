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

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// takesOver is the patch for a resource of takeOverFormer that has found nothing.
const takesOver = `{metadata: {annotations: {` + AnnotationTakeoverOnly + `: "true"}}, status: {deployed: false}}`

// contract: R11
func TestRefusedAfterRebuild(t *testing.T) {
	type outcome struct {
		// Gets is the Subscription's status and expiry, and whether it may create.
		Accepted, Gets string
	}
	const unowned = `status: {apis: [{name: v1, ready: true, restApi: books.v1, id: books.v1, unownedSubscriptions: 1}]}`
	gold, sunset := []string{wantsGold}, func(at string) string { return deprecatedV1(`{sunset: "` + at + `"}`) }
	cases := map[string]struct {
		reason string
		args   teamCase
		want   outcome
	}{
		"NothingUnowned":          {"An ordinary denial composes no Subscription.", teamCase{product: []string{denied("bronze")}}, outcome{grant.ReasonDenied, ""}},
		"Unapproved":              {"A request may be a migration, and ends nothing.", teamCase{access: gold, product: []string{unowned}}, outcome{grant.ReasonApprovalPending, ""}},
		"UnapprovedAndDeprecated": {"Nor does it for a deprecated API.", teamCase{access: gold, product: []string{unowned, sunset(future)}}, outcome{reasonAPIDeprecated, ""}},
		"Expired":                 {"An expired approval ends the former token.", teamCase{access: gold, product: []string{unowned, approvedUntil(past)}}, outcome{grant.ReasonApprovalExpired, "INACTIVE " + past + " no create"}},
		"Denied":                  {"So does a denial.", teamCase{product: []string{unowned, denied("bronze")}}, outcome{grant.ReasonDenied, "INACTIVE no create"}},
		"PastSunset":              {"And the sunset.", teamCase{product: []string{unowned, sunset(past)}}, outcome{reasonAPIDeprecated, "INACTIVE " + past + " no create"}},
		"BeforeSunset":            {"Before it, a former access goes on.", teamCase{product: []string{unowned, sunset(future)}}, outcome{reasonAPIDeprecated, "ACTIVE " + future + " no create"}},
		"Closed":                  {"A closed namespace learns nothing.", teamCase{namespace: []string{unlabelled}, product: []string{unowned}}, outcome{reasonProductMissing, ""}},
		"FoundNothing": {"The Subscription does not make a new access an old one.",
			teamCase{product: []string{unowned, sunset(future)}, subscription: []string{takesOver}}, outcome{reasonAPIDeprecated, "ACTIVE " + future + " no create"}},
		"NothingLeft": {"It goes with the last unowned subscription.", teamCase{access: gold, subscription: []string{specGold, takesOver}}, outcome{grant.ReasonApprovalPending, ""}},
		"TookOver": {"After a takeover it is an access like any other.",
			teamCase{product: []string{sunset(future)}, subscription: []string{takesOver, `status: {deployed: true}`}}, outcome{reasonAccepted, "ACTIVE " + future}},
		"Approved": {"So it is after an approval.", teamCase{access: gold, product: []string{unowned, approved}, subscription: []string{specGold, takesOver}}, outcome{reasonAccepted, "ACTIVE"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			rsp := tc.args.run(t, "access")
			spec := fields(composedIn(rsp, nameSubscription), "spec")
			gets := text(spec, "forProvider", "status") + " " + text(spec, "expiresAt")
			if spec["managementPolicies"] != nil {
				gets += " no create"
			}
			if diff := cmp.Diff(tc.want, outcome{conditionIn(rsp, TypeAccepted).GetReason(), strings.Join(strings.Fields(gets), " ")}); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}
