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

// corrections lists the differences from the newest release.
func corrections() []correction {
	const undeploy = "an undeployed GraphQLApi serves no calls"
	return []correction{
		{undeploy, "Undeploy-the-graph", `(Applied|Ready|Synced) of GraphQLApi/the-graph: False \w+ -> True \w+|(former )?call of the-graph-key: the-graph -> refused|doctor: 1 -> 0`},
		{undeploy, "Redeploy-the-graph", "diff of GraphQLApi/the-graph: update -> update, resume"},
		// The release's refusal of the undeploy turns Failed after a while, on a slow machine before the redeploy.
		{undeploy, "(Undeploy|Redeploy)-the-graph", "kstatus: (InProgress|Failed) -> Current"},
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
	for name, changes := range differences(corrections(), then, now) {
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
