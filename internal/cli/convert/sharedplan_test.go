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

package convert

import (
	"strings"
	"testing"
)

// teamWithPlan returns a namespace's copy of the plan Silver, and a subscription to it.
func teamWithPlan(namespace, metadata, limit, id string) string {
	return withID("SubscriptionPlan", "silver, namespace: "+namespace+metadata, "{planName: Silver, throttleLimitUnit: Min, throttleLimitCount: "+limit+"}", id) +
		withID("Subscription", namespace+", namespace: "+namespace, "{apiId: orders, subscriptionPlanId: silver, subscriptionToken: {value: hunter2}}", namespace)
}

// contract: F3
func TestSharedPlan(t *testing.T) {
	team := func(namespace, limit string) string { return teamWithPlan(namespace, "", limit, "p-1") }
	for name, tc := range map[string]struct {
		text string
		// owner is the namespace of the written plan. It is empty if the copies differ.
		owner string
		code  int
	}{
		"Equal":        {team("a", "5") + team("b", "5"), "a", 0},
		"Different":    {team("a", "5") + team("b", "6"), "", 1},
		"ThirdDiffers": {team("a", "5") + team("b", "5") + team("c", "6"), "", 1},
		"FirstRefused": {teamWithPlan("a", ", deletionTimestamp: x", "5", "p-1") + team("b", "5"), "b", 1},
	} {
		for _, mode := range [][]string{nil, {"--manage"}, {"--new"}} {
			r, differs := run(t, tc.text, mode...), tc.owner == ""
			if r.Code != tc.code || strings.Contains(r.Stderr, "differ in throttleLimitCount;") != differs || differs && strings.Contains(r.Stderr, "written once") {
				t.Fatalf("%s %v: want exit code %d, got %+v", name, mode, tc.code, r)
			}
			wantPlanIn(t, r.Stdout, tc.owner)
		}
	}
}

// A plan was deleted and created again, and only one namespace's copy has the new ID.
//
// contract: F3
func TestSharedPlanWithAnOutdatedID(t *testing.T) {
	gw := startGateway(t)
	plan, _ := gw.AddPlan("Silver")
	for limit, want := range map[string]struct {
		owner string
		code  int
	}{"1000": {"b", 0}, "10": {"", 1}} {
		r := run(t, teamWithPlan("a", "", limit, "p-1")+teamWithPlan("b", "", "1000", plan.ID), "--manage", "--endpoint", gw.Endpoint())
		if r.Code != want.code {
			t.Errorf("with the limit %s in the outdated copy, want exit code %d, got %+v", limit, want.code, r)
		}
		wantPlanIn(t, r.Stdout, want.owner)
	}
}

// wantPlanIn checks that only one namespace has the plan, or none for "", and that the others use the plan's name.
func wantPlanIn(t *testing.T, stdout, owner string) {
	t.Helper()
	all, plans := resources(t, stdout), strings.Count(stdout, "kind: SubscriptionPlan")
	if plans != min(len(owner), 1) || plans == 1 && all["SubscriptionPlan/silver"].Text("metadata", "namespace") != owner {
		t.Fatalf("want the plan in %q only:\n%s", owner, stdout)
	}
	for _, namespace := range []string{"a", "b"} {
		s := all["Subscription/"+namespace]
		byReference, byName := s.Text("spec", "forProvider", "subscriptionPlanIdRef", "name") == "silver", s.Text("spec", "forProvider", "subscriptionPlanName") == "Silver"
		if byReference != (namespace == owner) || byName == byReference {
			t.Errorf("want a reference to the plan in %q, and its name elsewhere:\n%s", owner, stdout)
		}
	}
}
