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

package commits

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/sets"
)

// A correction is an intended difference from a release. The changelog must name each.
type correction struct {
	name string
	// commits and changes are regular expressions. A change reads like "doctor: 1 -> 0".
	commits, changes string
}

// corrections lists them by the release that had the wrong result.
func corrections() map[string][]correction {
	// Those releases lose the token only if the old Subscription goes at the wrong moment.
	keptToken := correction{"a renamed Subscription always keeps its generated token", "Rename-the-shop.*", "former call of the-shop: refused -> the-api"}
	variables := correction{"a variable hides only its own field", "Variable-.*", `diff --fail-on \w+: 0 -> 1|diff of .*: unknown -> (conflict|update, open)`}
	notes := correction{"a closed plan and a public operation are notes", "Close-plan|Revoke-beside-a-public-operation", "doctor: 1 -> 0"}
	resumes := correction{"diff says that an ended token or key works again", "Redeploy-.*", "diff of .*: update -> update, resume"}
	const deploys = "kstatus: Failed -> Current"
	pausedRevocation := correction{"diff refuses a withdrawal without effect beside a variable", "Company-paused-revocation", "diff --fail-on refused: 0 -> 1|diff of Subscription/the-partner: unknown -> refused"}
	modelRequest := correction{"a request for a model plan is not refused", ".*", "diff of APIAccess/company-assistant: refused -> create|example gate: 1 -> 0"}
	heldSuspension := correction{"diff refuses a suspension that the management policies hold back", "Company-orphaning-suspension", "diff --fail-on refused: 0 -> 1|diff of ApiKey/the-bot: unchanged -> refused"}
	sharedBackend := correction{"an open route that may reach a catch-all's backend opens it", "Company-open-route-to-the-vendor|Example-restapi-template", "diff --fail-on open: 0 -> 1|diff of RestApi/(hello|weather): (create|unknown) -> create, open"}
	lostCheck := correction{"an operation that loses one of its checks is open", "Remove-one-of-two-checks", "diff --fail-on open: 0 -> 1|diff of RestApi/the-api: update -> update, open"}
	brokenProxy := correction{"diff refuses a proxy that its provider's update locks out", "Wrong-key-header", "diff --fail-on refused: 0 -> 1|diff of LlmProxy/the-proxy: unchanged -> refused"}
	observers := correction{
		"an observer reports within a poll that its object has an owner", "Adopt-observed-plan",
		"(Applied|Ready|Synced) of Subscription(Plan)?/platinum: True .* -> False .*|doctor: 0 -> 1|kstatus: Current -> InProgress",
	}
	return map[string][]correction{
		"v0.5.0": {
			keptToken, variables, notes, resumes, lostCheck, brokenProxy, observers,
			{"a commit that needs an edit fails", "Wrong-.*", "kstatus: (Current|InProgress) -> Failed"},
			{"doctor reports the resources that fail", "(Wrong|Variable-takes-route)-.*", "doctor: 0 -> 1"},
			{"diff refuses a withdrawal without effect", "Wrong-(observed|paused)-revocation", "diff: 0 -> 1|diff of Subscription/the-partner: unchanged -> refused"},
			// This shows only if the test calls more than a minute after the commit.
			{"a removed CA is locked out", "Wrong-ca-name", "call to payments at default: 200 -> 401"},
		},
		"v0.6.0": {
			keptToken, variables, notes, resumes, lostCheck, brokenProxy, observers,
			{"a problem that passes by itself fails no deployment", "(Rename|ServerError)-.*", deploys},
			{
				"a resource that may not write fails only for a withdrawal or rotation",
				"Pause-by-policies|Example-(llmprovidertemplate-built-in|restapi-import|subscription-observe-only)", deploys + "|doctor: 1 -> 0",
			},
			{"two keys can swap their values", "Swap-two-keys", deploys + "|doctor: 1 -> 0|.*: False .* -> True .*|(former )?call of .* -> the-.*|diff of .*: conflict -> update"},
			{"a mistyped CA fails the deployment before it refuses callers", "Wrong-ca-name", "kstatus: InProgress -> Failed|call to payments at default: 401 -> 200"},
		},
		"v0.7.0": {
			variables, notes, lostCheck, brokenProxy, observers,
			{"an undeploy leaves apiUrl unchanged", "Undeploy-the-graph", `apiUrl in Secret .*\.invalid/countries -> https://api.example.org/countries`},
			{"an observe-only resource that needs an edit fails", "Wrong-observed-subscription", "kstatus: InProgress -> Failed"},
		},
		"v0.8.0": {
			pausedRevocation, modelRequest, heldSuspension, sharedBackend, lostCheck, brokenProxy, observers,
			{"a variable in a Secret is no new credential", ".*", "diff of LlmProvider/company-vendor: update -> unknown"},
		},
		"v0.9.0": {
			pausedRevocation, modelRequest, heldSuspension, lostCheck, brokenProxy, observers,
			{"a variable in a Secret is not refused", ".*", "diff of LlmProvider/company-vendor: refused -> (unknown|update)"},
			{"a public route beside a catch-all opens nothing", "(Company|Example|Import|ServerError)-.*", "diff of .*: (create, open -> create|update, open -> update)"},
		},
		"v0.10.0": {heldSuspension, sharedBackend, lostCheck, brokenProxy, observers},
		"v0.11.0": {
			lostCheck, brokenProxy, observers,
			{
				// Without Crossplane the product has no resources yet, so a product that stays would create them.
				"a protected product goes with its namespace", "Prune-namespace-of-protected-product",
				`diff of APIProduct/maps: refused -> delete|diff of \w+/maps\.\w+: create -> `,
			},
			{"an edited token of an import is checked", "Revert-imported-token-on-legacy", "diff of Subscription/the-partner: unchanged -> unknown"},
		},
		"v0.12.0": {
			observers,
			{"diff refuses a protected product that goes with its namespace", "Prune-namespace-of-protected-product", "diff --fail-on refused: 0 -> 1"},
			{"diff passes the revert of an ignored token", "Revert-imported-token-on-legacy", "diff of Subscription/the-partner: refused -> unknown|example gate: 1 -> 0"},
		},
	}
}

func (c correction) covers(commit, change string) bool {
	return regexp.MustCompile("^("+c.commits+")$").MatchString(commit) && regexp.MustCompile("^("+c.changes+")$").MatchString(change)
}

// differences returns the changes between two builds by the name of their correction, and under "" those without one.
func differences(known []correction, then, now map[string]outcome) map[string][]string {
	found := map[string][]string{}
	for _, commit := range slices.Sorted(maps.Keys(then)) {
		for _, subject := range sets.List(sets.KeySet(then[commit]).Union(sets.KeySet(now[commit]))) {
			was, is := then[commit][subject], now[commit][subject]
			if was == is {
				continue
			}
			name, change := "", fmt.Sprintf("%s: %s -> %s", subject, was, is)
			if i := slices.IndexFunc(known, func(c correction) bool { return c.covers(commit, change) }); i >= 0 {
				name = known[i].name
			}
			found[name] = append(found[name], commit+": "+change)
		}
	}
	return found
}

func compare(t *testing.T, release string, then, now map[string]outcome) {
	t.Helper()
	if len(then) == 0 {
		t.Fatalf("%s has accepted no commit", release)
	}
	t.Logf("compared %d of %d commits with %s", len(then), len(now), release)
	for name, changes := range differences(corrections()[release], then, now) {
		for _, change := range changes {
			if name == "" {
				t.Errorf("no correction explains %s", change)
			} else {
				t.Logf("%s (%s)", change, name)
			}
		}
	}
}

func TestDifferences(t *testing.T) {
	known := []correction{{name: "mended", commits: "Rename-.*", changes: "doctor: 1 -> 0"}}
	then := map[string]outcome{"Rename-a": {"doctor": "1", "diff": "0"}, "Rename-b": {"doctor": "0"}, "Pause": {"doctor": "1", "call": "200"}}
	now := map[string]outcome{"Rename-a": {"doctor": "0", "diff": "0"}, "Rename-b": {"doctor": "1"}, "Pause": {"doctor": "0"}, "New": {"doctor": "0"}}
	want := map[string][]string{
		"mended": {"Rename-a: doctor: 1 -> 0"},
		"":       {"Pause: call: 200 -> ", "Pause: doctor: 1 -> 0", "Rename-b: doctor: 0 -> 1"},
	}
	if diff := cmp.Diff(want, differences(known, then, now)); diff != "" {
		t.Errorf("a correction covers only its own commits and direction: -want, +got:\n%s", diff)
	}
}
