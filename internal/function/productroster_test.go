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
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// requestOf returns the Usage that an access composes, as the product finds it.
func requestOf(t *testing.T, tc teamCase, patches ...string) testObject {
	t.Helper()
	return testObject{Is: "usage", Change: joined(composedIn(tc.run(t, "access"), prefixRequest+"platform/books"), patched(t, "", patches...).Change)}
}

func rosterIn(t *testing.T, rsp *fnv1.RunFunctionResponse) (roster grant.Roster) {
	t.Helper()
	if err := json.Unmarshal([]byte(text(composedIn(rsp, nameRoster), "data", grant.RosterKey)), &roster); err != nil {
		t.Fatal(err)
	}
	return roster
}

func linesOf(roster grant.Roster) (lines []string) {
	for _, l := range roster.Accesses {
		lines = append(lines, strings.Join(strings.Fields(fmt.Sprintln(l.API, l.Plan, l.State, l.Reason, l.ExpiresAt, l.Purpose, l.Warning)), " "))
	}
	return lines
}

// contract: R12
func TestRoster(t *testing.T) {
	const (
		inactive   = `status: {atProvider: {status: INACTIVE}}`
		noStatus   = `status: null`
		forDemo    = `spec: {purpose: demo}`
		isRenewing = `status: {replacement: {oldId: x}, conditions: [{type: Synced, status: "False"}]}`
	)
	bronze, asksGold := teamCase{}, teamCase{access: []string{wantsGold, forDemo}}
	onGold := func(product string, patches ...string) testObject {
		return composedBy(t, teamCase{access: []string{wantsGold}, product: []string{product}}, append([]string{hasGold}, patches...)...)
	}
	type objects = []testObject
	cases := map[string]struct {
		reason             string
		product            string
		accesses, requests objects
		want               []string
	}{
		"Holder":   {"An access that has all it asks for has no reason.", asIs, objects{composedBy(t, bronze)}, nil, []string{"v1 bronze ACTIVE"}},
		"Request":  {"A request has its API and purpose.", asIs, nil, objects{requestOf(t, asksGold)}, []string{"v1 gold REQUESTED ApprovalPending demo"}},
		"Approved": {"An approved request stays listed until it has a token.", approved, nil, objects{requestOf(t, asksGold)}, []string{"v1 gold REQUESTED Pending demo"}},
		"Gone":     {"A deleted request is not listed.", asIs, nil, objects{requestOf(t, asksGold, `metadata: {deletionTimestamp: "`+past+`"}`)}, nil},
		"Moves": {"An access that asks for another plan has two listings.", asIs, objects{composedBy(t, bronze)}, objects{requestOf(t, asksGold)},
			[]string{"v1 bronze ACTIVE", "v1 gold REQUESTED ApprovalPending demo"}},
		"MoveNotApplied": {"The plan at the gateway is the one to deny.", approved, objects{onGold(approved, unapplied, `status: {atProvider: {subscriptionPlanId: plan-id-1}}`)}, nil,
			[]string{"v1 bronze ACTIVE LegacyGateway", "v1 gold REQUESTED LegacyGateway"}},
		"AsksAgain": {"A holder without its approval has one listing.", asIs, objects{onGold(approved, inactive)}, objects{requestOf(t, asksGold)}, []string{"v1 gold INACTIVE ApprovalWithdrawn demo"}},
		"Expires":   {"The expiry is the Subscription's.", approvedUntil(future), objects{onGold(approvedUntil(future))}, nil, []string{"v1 gold ACTIVE " + future}},
		"Extended":  {"The Subscription would still expire at the former time.", approvedUntil(farFuture), objects{onGold(approvedUntil(future))}, nil, []string{"v1 gold ACTIVE Pending " + future}},
		"Suspended": {"The team has suspended it.", asIs, objects{composedBy(t, teamCase{access: []string{`spec: {suspended: true}`}}, inactive)}, nil, []string{"v1 bronze INACTIVE Suspended"}},
		"Excluded": {"Only the access knows its namespace's labels.", asIs, objects{composedBy(t, teamCase{namespace: []string{unlabelled}, subscription: []string{asIs}}, inactive)}, nil,
			[]string{"v1 bronze INACTIVE NamespaceNotAllowed"}},

		"JustDenied":     {"A denial alone is no proof.", denied("bronze"), objects{composedBy(t, bronze)}, nil, []string{"v1 bronze ACTIVE Denied"}},
		"Denied":         {"The gateway's answer is.", denied("bronze"), objects{composedBy(t, bronze, inactive)}, nil, []string{"v1 bronze INACTIVE Denied"}},
		"Restored":       {"A lost status is no proof.", denied("bronze"), objects{composedBy(t, bronze, noStatus)}, nil, []string{"v1 bronze UNKNOWN Denied"}},
		"LostResponse":   {"The create may have worked.", denied("bronze"), objects{composedBy(t, bronze, inactive, `status: {createAttempt: {apiId: books.v1}}`)}, nil, []string{"v1 bronze UNKNOWN Denied"}},
		"FailedRotation": {"The second subscription may be active.", denied("bronze"), objects{composedBy(t, bronze, inactive, isRenewing)}, nil, []string{"v1 bronze UNKNOWN Denied"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			rsp := runArgs(t, testArgs{
				XR: "openProduct", Change: patched(t, "", tc.product, `metadata: {generation: 7}`).Change,
				Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: tc.accesses, requireRequests: tc.requests},
			})
			roster := rosterIn(t, rsp)
			if diff := cmp.Diff(tc.want, linesOf(roster)); diff != "" || roster.Generation != 7 {
				t.Errorf("%s\ngeneration %d; -want, +got:\n%s", tc.reason, roster.Generation, diff)
			}
			for _, l := range roster.Accesses {
				if l.Namespace != "shop" || l.Name != "web-shop" || l.Application != "web-shop" {
					t.Errorf("it lists %+v", l)
				}
			}
		})
	}
}

// A suspension keeps nobody out of an API that does not ask for a token.
//
// contract: R12
func TestRosterWarnsOfAnOpenAPI(t *testing.T) {
	holder := composedBy(t, teamCase{}, `status: {atProvider: {status: INACTIVE}}`)
	for status, want := range map[string]string{
		"{subscriptionValidation: Enforced}":                                 "",
		"{subscriptionValidation: Conditional}":                              `calls to API "v1" still pass if`,
		"{subscriptionValidation: Missing}":                                  `calls to API "v1" still pass, because`,
		"{subscriptionValidation: Missing, publicOperations: [GET /health]}": "",
	} {
		api := testObject{Is: "apiV1", Change: changes(t, fmt.Sprintf(`status: {atProvider: %s}`, status))}
		rsp := runArgs(t, testArgs{
			XR: "openProduct", Change: changes(t, denied("bronze")), Observed: map[string]testObserved{prefixAPI + "v1": {testObject: api}},
			Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: {holder}, requireRequests: nil},
		})
		got := rosterIn(t, rsp).Accesses[0]
		if got.State != grant.Inactive || !strings.HasPrefix(got.Warning, want) || (got.Warning == "") != (want == "") {
			t.Errorf("%s: want the warning %q, got %+v", status, want, got)
		}
	}
}

// A key is of no use until its proxy has the plan's budget.
//
// contract: R12
func TestRosterOfAModel(t *testing.T) {
	key := settledModelAccess(t, "access").Observed[nameKey].testObject
	for want, observed := range map[string]map[string]testObserved{"small ACTIVE": settledProduct(t), "small ACTIVE ProductNotReady": nil} {
		rsp := runArgs(t, testArgs{XR: "modelProduct", Observed: observed, Required: map[string][]testObject{
			requireProvider: {{Is: "llmProvider"}}, requireAccesses: nil, requireOtherAccesses: {key},
		}})
		if diff := cmp.Diff([]string{want}, linesOf(rosterIn(t, rsp))); diff != "" {
			t.Errorf("-want, +got:\n%s", diff)
		}
	}
}

// contract: R12
func TestRosterIsBounded(t *testing.T) {
	listings := make([]grant.Listing, 5000)
	for i := range listings {
		listings[i] = grant.Listing{
			Request:     grant.Request{Namespace: strings.Repeat("n", 63), Name: strings.Repeat("a", 63), Plan: strings.Repeat("p", 63)},
			Application: strings.Repeat("x", 255), Purpose: strings.Repeat("y", 200), API: "v1", State: grant.Requested, Reason: grant.ReasonApprovalPending,
		}
	}
	for n, complete := range map[int]bool{1000: true, 5000: false} {
		encoded, roster := encodeRoster(1, listings[:n], grant.Former{}), grant.Roster{}
		if err := json.Unmarshal([]byte(encoded), &roster); err != nil {
			t.Fatal(err)
		}
		if len(encoded) > maxRosterSize || len(roster.Accesses)+roster.Omitted != n || (roster.Omitted == 0) != complete {
			t.Errorf("of %d accesses, %d are listed in %d bytes, and %d omitted", n, len(roster.Accesses), len(encoded), roster.Omitted)
		}
	}
}

func TestRosterWarnsOfFormerGateway(t *testing.T) {
	moved := composedBy(t, teamCase{}, `status: {atProvider: {status: INACTIVE}, grant: {withdrawn: denied}}`, `metadata: {annotations: {`+v1alpha1.AnnotationFormerGateways+`: "http://old"}}`)
	rsp := runArgs(t, testArgs{XR: "openProduct", Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: {moved}}})
	if got := rosterIn(t, rsp).Accesses[0]; !strings.Contains(got.Warning, "a former gateway may still accept the token") {
		t.Errorf("got %+v", got)
	}
}
