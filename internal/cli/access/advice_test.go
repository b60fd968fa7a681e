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

package access

import (
	"context"
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const expired, expiring = "expiresAt: '2020-01-01T00:00:00Z'", "expiresAt: '2200-01-01T00:00:00Z'"

func jukebox(plan string) grant.Request {
	return grant.Request{Namespace: "shop", Name: "jukebox", Plan: plan}
}

// with returns a list of a product's spec, with an entry for shop/jukebox.
func with(in list, plan, more string) string {
	return fmt.Sprintf("%s: [{namespace: shop, name: jukebox, plan: %s, %s}], ", in, plan, more)
}

// follow sends the patch of the kubectl command in an output, as a shell reads it, and reports whether there is one.
func (w *world) follow(output string) bool {
	w.Helper()
	_, rest, found := strings.Cut(output, " --type json -p ")
	if arguments, _, _ := strings.Cut(rest, "\n"); found {
		operations, err := exec.CommandContext(w.Context(), "sh", "-c", "set -- "+arguments+`; printf %s "$1"`).Output()
		framework.Must(w.T, err)
		framework.Must(w.T, w.kube.Patch(w.Context(), emptyProduct(music), client.RawPatch(types.JSONPatchType, operations)))
	}
	return found
}

// Whatever entries the access had, an owner who meant another plan gets exactly those entries back.
//
// contract: G10
func TestGuessFromAnOldRoster(t *testing.T) {
	for plan, other := range map[string]string{"bronze": "gold", "gold": "bronze"} {
		model := fmt.Sprintf("llm: {}, approvals: [%s, {namespace: a, name: b, plan: gold}, %s], ", jukebox("tin"), jukebox(other))
		for _, approval := range []string{"", with(approvals, plan, `note: "it's"`), with(approvals, plan, expired), with(approvals, plan, expiring), model} {
			for _, denial := range []string{"", with(denials, plan, "reason: abuse"), with(denials, plan, expired)} {
				for _, verb := range []string{"approve", "deny"} {
					w := newWorld(t, "", approval+denial, "shop/jukebox "+plan+" ACTIVE")
					w.intercept.Patch = func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
						state := map[string]grant.State{"approve": grant.Active, "deny": grant.Inactive}[verb]
						w.setRoster(grant.Roster{Generation: 2, Accesses: []grant.Listing{{Request: jukebox(plan), State: state}, {Request: jukebox(other), State: grant.Requested}}})
						return c.Patch(ctx, o, p, opts...)
					}
					before := w.entries()
					got := w.run(verb, "shop/jukebox", "--expires", "30d")
					byHand := w.follow(got.Stderr)
					if diff := cmp.Diff(before, w.entries()); diff != "" || got.Code != 1 || !strings.Contains(got.Stderr, "again with --plan") {
						t.Errorf("%s %s with %s: %+v\n-before, +after:\n%s", verb, plan, approval+denial, got, diff)
					}
					// A denial stays until the owner undoes it. An expiry on a plan that worked must not.
					if verb == "deny" && !byHand || verb == "approve" && plan == "bronze" && approval+denial == "" && byHand {
						t.Errorf("%s %s with %s: %+v", verb, plan, approval+denial, got)
					}
				}
			}
		}
	}
}

func TestEntriesOfATeamThatLeft(t *testing.T) {
	for spec, isUnused := range map[string]bool{
		with(denials, "bronze", ""):                                                     false,
		with(denials, "bronze", expired):                                                true,
		with(approvals, "gold", ""):                                                     true,
		with(approvals, "gold", expired):                                                true,
		with(approvals, "bronze", ""):                                                   true,
		with(approvals, "bronze", expired):                                              false,
		with(approvals, "bronze", expiring):                                             false,
		"approvals: [{namespace: shop, name: coming, plan: gold}]":                      false,
		fmt.Sprintf("llm: {}, approvals: [%s, %s]", jukebox("bronze"), jukebox("gold")): false,
	} {
		w, both := newWorld(t, "", spec), []grant.Request{jukebox("bronze"), jukebox("gold")}
		w.setRoster(grant.Roster{Generation: 1, Former: grant.Former{Approvals: both, Denials: both}})
		if got := w.run("list", "-o", "wide"); strings.Contains(got.Stderr, "Unused:") != isUnused || strings.Contains(got.Stderr, "Warning") {
			t.Errorf("%s: got %+v", spec, got)
		}
	}
}

func TestFullList(t *testing.T) {
	full := func(in list, n int, last string) string {
		entries := make([]string, n)
		for i := range entries {
			entries[i] = fmt.Sprintf("{namespace: team, name: app-%d, plan: gold", i)
		}
		return fmt.Sprintf("%s: [%s, %s}]", in, strings.Join(entries, "}, "), last)
	}
	for name, tc := range map[string]struct{ spec, verb, state, says string }{
		"Approvals":       {full(approvals, 1000, ""), "approve", "ACTIVE", "a second product"},
		"Model":           {"llm: {}, " + full(approvals, 250, ""), "approve", "ACTIVE", "has 250 approvals"},
		"Denials":         {full(denials, 1000, ""), "deny", "INACTIVE", `close the product to namespace "shop"`},
		"ExpiredApproval": {full(approvals, 1000, expired), "approve", "ACTIVE", "/spec/approvals/999"},
		"ExpiredDenial":   {full(denials, 1000, expired), "deny", "INACTIVE", "/spec/denials/999"},
	} {
		w := newWorld(t, "", tc.spec, "shop/jukebox gold "+tc.state, "team/app-0 gold "+tc.state)
		if got := w.run(tc.verb, "team/app-0", "--note", "edited"); got.Code != 0 {
			t.Errorf("%s: the edit of an entry gives %+v", name, got)
		}
		got := w.run(tc.verb, "shop/jukebox")
		if got.Code != 2 || !strings.Contains(got.Stderr, tc.says) || w.follow(got.Stderr) && w.run(tc.verb, "shop/jukebox").Code != 0 {
			t.Errorf("%s: got %+v", name, got)
		}
	}

	w := newWorld(t, "", full(approvals, 1000, expired))
	w.setRoster(grant.Roster{Accesses: []grant.Listing{{Request: grant.Request{Namespace: "shop", Name: "jukebox", Plan: "gold"}, State: grant.Requested}}})
	if got := w.run("approve", "shop/jukebox"); got.Code != 2 || !strings.Contains(got.Stderr, "try again in a minute") {
		t.Errorf("a list from before the last edit gives %+v", got)
	}
}
