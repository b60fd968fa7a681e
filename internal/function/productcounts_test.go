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
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// contract: R8
func TestCounts(t *testing.T) {
	// usageOf returns the Usage that an access composes, as the product finds it.
	usageOf := func(tc teamCase, name string, more ...string) testObject {
		return testObject{Is: "usage", Change: joined(composedIn(tc.run(t, "access"), name), patched(t, "", more...).Change)}
	}
	const access = prefixUsage + "books"
	now := time.Now().Add(time.Hour).UTC().Format(time.RFC3339) // However slow the test, this is recent.
	bronze, onGold := teamCase{}, teamCase{access: []string{wantsGold}, product: []string{approved}}
	withdrawn := teamCase{access: []string{wantsGold}, subscription: []string{specGold, hasGold}}
	const published = `status: {accessCount: 7, apis: [{name: v1, accesses: 7}], plans: [{name: gold, accesses: 7}]}`
	cases := map[string]struct {
		reason           string
		product          []string
		usages, requests []testObject
		want             string
	}{
		"Counts": {"Each API and plan has its count.", []string{approved}, []testObject{usageOf(bronze, access), usageOf(onGold, access)}, nil, "2: v1 2, v2 0, bronze 1, gold 1, Matched"},
		"Gone": {"Neither a suspended nor a deleted access counts.", []string{published},
			[]testObject{usageOf(withdrawn, access), usageOf(bronze, access, `metadata: {deletionTimestamp: "`+past+`"}`)}, nil, "0: v1 0, v2 0, bronze 0, gold 0, "},
		"Typo": {"An approval for another plan, or name, matches nothing.", []string{approved}, []testObject{usageOf(bronze, access)}, nil, "1: v1 1, v2 0, bronze 1, gold 0, Unmatched"},
		"JustApproved": {"The request matches until the access follows.", []string{approved}, nil,
			[]testObject{usageOf(teamCase{access: []string{wantsGold}}, prefixRequest+"platform/books")}, "0: v1 0, v2 0, bronze 0, gold 0, Matched"},
		"Burst": {"A new status would reconcile all accesses while more arrive.", []string{published},
			[]testObject{usageOf(bronze, access, `metadata: {creationTimestamp: "`+now+`"}`)}, nil, "7: v1 7, v2 0, bronze 0, gold 7, "},
		"BurstGoesOn": {"In a large burst, Crossplane sets up the Usages long after their creation.", []string{published},
			[]testObject{usageOf(bronze, access, `status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "`+now+`"}]}`)}, nil, "7: v1 7, v2 0, bronze 0, gold 7, "},
		"JustCounted": {"Counts are some time apart.", []string{published, `status: {countedAt: "` + now + `"}`}, []testObject{}, nil, "7: v1 7, v2 0, bronze 0, gold 7, "},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			args := testArgs{XR: "openProduct", Change: patched(t, "", tc.product...).Change, Required: map[string][]testObject{requireUsages: tc.usages, requireRequests: tc.requests}}
			rsp := runArgs(t, args)
			status := statusIn(rsp)
			got := fmt.Sprint(status["accessCount"], ": ")
			for _, p := range append(objects(status, "apis"), objects(status, "plans")...) {
				got += fmt.Sprint(p["name"], " ", p["accesses"], ", ")
			}
			if got += conditionIn(rsp, TypeApprovalsMatched).GetReason(); got != tc.want {
				t.Errorf("%s\nwant %q, got %q", tc.reason, tc.want, got)
			}

			for key, want := range rsp.GetRequirements().GetResources()[requireUsages].GetMatchLabels().GetLabels() {
				if got := text(usageOf(bronze, access).Change, "metadata", "labels", key); got != want {
					t.Errorf("the product selects %s=%s, and the Usage has %q", key, want, got)
				}
			}
			// Crossplane's first call has no Usages, and must not change the status either.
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
