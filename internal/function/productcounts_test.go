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
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// composedBy returns the Subscription that an access composes, as the product finds it.
func composedBy(t *testing.T, tc teamCase, patches ...string) testObject {
	t.Helper()
	return testObject{Is: "teamSubscription", Change: joined(composedIn(tc.run(t, "access"), nameSubscription), patched(t, "", patches...).Change)}
}

// contract: R8
func TestCounts(t *testing.T) {
	request := testObject{Is: "usage", Change: composedIn(teamCase{access: []string{wantsGold}}.run(t, "access"), prefixRequest+"platform/books")}
	deniedRequest := requestOf(t, teamCase{access: []string{wantsGold}, product: []string{denied("gold")}})
	now := time.Now().Add(time.Hour).UTC().Format(time.RFC3339) // However slow the test, this is recent.
	bronze, onGold := teamCase{}, teamCase{access: []string{wantsGold}, product: []string{approved}}
	withdrawn := teamCase{access: []string{wantsGold}, subscription: []string{specGold, hasGold}}
	const published = `{metadata: {generation: 1}, status: {observedGeneration: 1, accessCount: 7, apis: [{name: v1, accesses: 7}], plans: [{name: gold, accesses: 7}]}}`
	cases := map[string]struct {
		reason             string
		product            []string
		accesses, requests []testObject
		want               string
	}{
		"Counts": {"Each API and plan has its count.", []string{approved}, []testObject{composedBy(t, bronze), composedBy(t, onGold)}, nil, "2: v1 2, v2 0, bronze 1, gold 1, Matched"},
		"Gone": {"Neither a suspended nor a deleted access counts.", []string{published},
			[]testObject{composedBy(t, withdrawn), composedBy(t, bronze, `status: {grant: {withdrawn: closed}}`), composedBy(t, bronze, `metadata: {deletionTimestamp: "`+past+`"}`)}, nil, "0: v1 0, v2 0, bronze 0, gold 0, "},
		"SuspendedByTeam": {"The product still grants an access that its team suspends.", []string{approved},
			[]testObject{composedBy(t, onGold, `status: {grant: {withdrawn: suspended, reason: Suspended}}`)}, nil, "1: v1 1, v2 0, bronze 0, gold 1, Matched"},
		"Typo": {"An approval for another plan, or name, matches nothing.", []string{approved}, []testObject{composedBy(t, bronze)}, nil, "1: v1 1, v2 0, bronze 1, gold 0, Unmatched"},
		"JustApproved": {"The request matches and counts until the access follows.", []string{approved}, nil,
			[]testObject{request}, "1: v1 1, v2 0, bronze 0, gold 1, Matched"},
		"RestoredRequest": {"A request with two Usages counts once.", []string{approved}, nil, []testObject{request, request}, "1: v1 1, v2 0, bronze 0, gold 1, Matched"},
		"FormerRequest": {"Crossplane can keep the Usage of a former request.", []string{approved}, nil,
			[]testObject{{Is: "usage", Change: joined(patch(t, `metadata: {deletionTimestamp: "`+past+`"}`), request.Change)}}, "0: v1 0, v2 0, bronze 0, gold 0, Matched"},
		"DeniedHolder":      {"A denial matches the plan that an access has.", []string{denied("bronze")}, []testObject{composedBy(t, bronze, withheld)}, nil, "0: v1 0, v2 0, bronze 0, gold 0, Matched"},
		"DeniedRequest":     {"Or the plan that it asks for.", []string{denied("gold")}, nil, []testObject{deniedRequest}, "0: v1 0, v2 0, bronze 0, gold 0, Matched"},
		"DeniedOtherPlan":   {"A denial of another plan ends nothing.", []string{denied("gold")}, []testObject{composedBy(t, bronze)}, nil, "1: v1 1, v2 0, bronze 1, gold 0, Unmatched"},
		"DeniedUnknownPlan": {"Nor does one of a plan that does not exist.", []string{denied("tin")}, []testObject{composedBy(t, bronze)}, nil, "1: v1 1, v2 0, bronze 1, gold 0, Unmatched"},
		"Burst": {"A new status would reconcile all accesses while more arrive.", []string{published},
			[]testObject{composedBy(t, bronze, `metadata: {creationTimestamp: "`+now+`"}`)}, nil, "7: v1 7, v2 0, bronze 0, gold 7, "},
		"BurstGoesOn": {"In a large burst, Subscriptions are Ready long after their creation.", []string{published},
			[]testObject{composedBy(t, bronze, `status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "`+now+`"}]}`)}, nil, "7: v1 7, v2 0, bronze 0, gold 7, "},
		"JustCounted": {"Counts are some time apart.", []string{published, `status: {countedAt: "` + now + `"}`}, []testObject{}, nil, "7: v1 7, v2 0, bronze 0, gold 7, "},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			args := testArgs{XR: "openProduct", Change: patched(t, "", tc.product...).Change, Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: tc.accesses, requireRequests: tc.requests}}
			rsp := runArgs(t, args)
			status := statusIn(rsp)
			got := fmt.Sprint(status["accessCount"], ": ")
			for _, p := range append(objects(status, "apis"), objects(status, "plans")...) {
				got += fmt.Sprint(p["name"], " ", p["accesses"], ", ")
			}
			if got += conditionIn(rsp, TypeApprovalsMatched).GetReason(); got != tc.want {
				t.Errorf("%s\nwant %q, got %q", tc.reason, tc.want, got)
			}

			for key, want := range rsp.GetRequirements().GetResources()[requireOtherAccesses].GetMatchLabels().GetLabels() {
				if got := text(composedBy(t, bronze).Change, "metadata", "labels", key); got != want {
					t.Errorf("the product selects %s=%s, and the Subscription has %q", key, want, got)
				}
			}
			// Crossplane's first call has no Subscriptions, and must not change the status either.
			args.Change["status"] = status
			for _, required := range []map[string][]testObject{args.Required, nil} {
				args.Required = required
				if diff := cmp.Diff(status, statusIn(runArgs(t, args))); diff != "" {
					t.Errorf("the status changes at rest:\n%s", diff)
				}
			}
		})
	}
}

// Each new status reconciles all accesses, so a decision brings its counts before the access follows it.
//
// contract: R8
func TestDecisionChangesCountsOnce(t *testing.T) {
	asks := []testObject{requestOf(t, teamCase{access: []string{wantsGold}})}
	onBronze, onGold := composedBy(t, teamCase{}), composedBy(t, teamCase{access: []string{wantsGold}, product: []string{approved}})
	suspended := composedBy(t, teamCase{access: []string{wantsGold}, subscription: []string{specGold, hasGold}})
	for name, tc := range map[string]struct {
		decision         []string
		requests, before []testObject
		after            testObject
		want             string
	}{
		"Approval":   {[]string{approved}, asks, nil, onGold, "1: bronze 0, gold 1"},
		"NewPlan":    {[]string{approved}, asks, []testObject{onBronze}, onGold, "1: bronze 0, gold 1"},
		"Return":     {[]string{approved}, nil, []testObject{suspended}, onGold, "1: bronze 0, gold 1"},
		"Withdrawal": {nil, asks, []testObject{onGold}, suspended, "0: bronze 0, gold 0"},
		"Denial":     {[]string{approved, denied("gold")}, nil, []testObject{onGold}, suspended, "0: bronze 0, gold 0"},
	} {
		t.Run(name, func(t *testing.T) {
			edited := `{metadata: {generation: 2}, status: {observedGeneration: 1, accessCount: 7, countedAt: "` + time.Now().Add(time.Hour).UTC().Format(time.RFC3339) + `"}}`
			for when, required := range map[string]map[string][]testObject{
				"before": {requireAccesses: nil, requireOtherAccesses: tc.before, requireRequests: tc.requests},
				"after":  {requireAccesses: nil, requireOtherAccesses: {tc.after}, requireRequests: nil},
			} {
				status := statusIn(runArgs(t, testArgs{XR: "openProduct", Change: patched(t, "", append(tc.decision, edited)...).Change, Required: required}))
				plans := objects(status, "plans")
				if got := fmt.Sprintf("%v: bronze %v, gold %v", status["accessCount"], plans[0]["accesses"], plans[1]["accesses"]); got != tc.want {
					t.Errorf("%s the access follows: want %q, got %q", when, tc.want, got)
				}
			}
		})
	}
}

// contract: R8
func TestMistypedDenial(t *testing.T) {
	// Without a plan that needs approval, only the denial makes the product look for requests.
	rsp := runArgs(t, testArgs{
		XR: "openProduct", Change: patched(t, "", onlyBronze, `spec: {denials: [{namespace: shop, name: web-shpo, plan: bronze}]}`).Change,
		Required: map[string][]testObject{requireAccesses: nil, requireOtherAccesses: {composedBy(t, teamCase{})}},
	})
	unmatched := objects(statusIn(rsp), "unmatchedDenials")
	if c := conditionIn(rsp, TypeApprovalsMatched); len(unmatched) != 1 || !strings.Contains(c.GetMessage(), "in these denials: {namespace: shop, name: web-shpo, plan: bronze}") {
		t.Errorf("the product lists %v, and says %v", unmatched, c)
	}
	if rsp.GetRequirements().GetResources()[requireRequests] == nil {
		t.Error("the product does not look for denied requests")
	}
}

// A product reports the tokens that none of its decisions reaches.
//
// contract: R11
func TestUnownedAreReported(t *testing.T) {
	args := testArgs{XR: "openProduct", Required: map[string][]testObject{requireAccesses: nil}, Observed: map[string]testObserved{
		"api-v1": {testObject: patched(t, "apiV1", `status: {atProvider: {unownedSubscriptions: 2}}`)},
	}}
	rsp := runArgs(t, args)
	if c, api := conditionIn(rsp, TypeSubscriptionsOwned), objects(statusIn(rsp), "apis")[0]; c.GetReason() != reasonUnowned || !strings.Contains(c.GetMessage(), `API "v1" has 2`) || api["unownedSubscriptions"] != 2.0 {
		t.Errorf("the product says %v, and of its API %v", c, api)
	}
	args.Change, args.Observed = patch(t, `status: {apis: [{name: v1, unownedSubscriptions: 2}], conditions: [{type: SubscriptionsOwned}]}`), nil
	if c := conditionIn(runArgs(t, args), TypeSubscriptionsOwned); c.GetReason() != reasonOwned {
		t.Errorf("once they are gone, the product says %v", c)
	}
}
