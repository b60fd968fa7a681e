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
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

// maxSuggestions is how many names an error offers in place of a mistyped one.
const maxSuggestions = 3

func nameOf(r grant.Request) string { return r.Namespace + "/" + r.Name }

// chooseProduct returns the product that lists an access, or else has an entry for it. access is namespace/name.
func chooseProduct(products []product, access string) (product, grant.Request, error) {
	namespace, name, _ := strings.Cut(access, "/")
	r := grant.Request{Namespace: namespace, Name: name}
	found := slices.DeleteFunc(slices.Clone(products), func(p product) bool { return len(p.listings(r)) == 0 })
	if len(found) == 0 {
		// The roster lacks an approved access that waits for its product, and that access gets its token or key later.
		found = slices.DeleteFunc(slices.Clone(products), func(p product) bool { return len(p.plansInEntries(r)) == 0 })
	}
	switch len(found) {
	case 0:
		return product{}, r, unknownAccess(products, access)
	case 1:
		return found[0], r, nil
	}
	return product{}, r, fmt.Errorf("both %s and %s have an access %s; choose one with --product", found[0], found[1], access)
}

func unknownAccess(products []product, access string) error {
	var names, gaps []string
	for _, p := range products {
		if gap := p.gap(); gap != "" {
			gaps = append(gaps, gap)
		}
		for _, l := range cmp.Or(p.roster, &grant.Roster{}).Accesses {
			names = append(names, nameOf(l.Request))
		}
	}
	where := fmt.Sprintf("an APIProduct in namespace %q", products[0].Namespace)
	if len(products) == 1 {
		where = products[0].String()
	}
	advice := "a new request is listed within seconds"
	if len(names) > 0 {
		advice = "the nearest are " + strings.Join(nearest(access, names), ", ")
	}
	return fmt.Errorf("no access %q has or asks for a plan of %s; %s", access, where, strings.Join(append([]string{advice}, gaps...), "; "))
}

// nearest returns the names that differ least from a text, which may lack the namespace.
func nearest(text string, names []string) []string {
	distances := map[string]int{}
	for _, name := range names {
		_, short, _ := strings.Cut(name, "/")
		distances[name] = min(editDistance(text, name), editDistance(text, short))
	}
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(distances[a], distances[b]), cmp.Compare(a, b)) })
	names = slices.Compact(names)
	return names[:min(len(names), maxSuggestions)]
}

// editDistance is Levenshtein's distance, in bytes.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0]++
		for j := range len(b) {
			replace := diagonal
			if a[i] != b[j] {
				replace++
			}
			diagonal, row[j+1] = row[j+1], min(replace, row[j]+1, row[j+1]+1)
		}
	}
	return row[len(b)]
}

// choosePlan returns the plan that a decision is about. named is the value of --plan.
func choosePlan(p product, access grant.Request, named string) (string, error) {
	listed, inEntries := p.listedPlans(access), p.plansInEntries(access)
	plans := listed
	if len(listed) == 0 {
		plans = inEntries
	}
	switch {
	case slices.Contains(listed, named), slices.Contains(inEntries, named):
		return named, nil
	case named != "":
		return "", fmt.Errorf("%s neither has nor asks for plan %q; pass %s", nameOf(access), named, planFlags(plans...))
	case len(plans) == 1:
		return plans[0], nil
	case len(listed) == 0:
		return "", fmt.Errorf("%s has entries for several plans of %s; pass %s", p, nameOf(access), planFlags(plans...))
	}
	// A guess could cut off a team whose owner meant only to decline its move to another plan, or grant that move
	// when the owner meant to extend the current plan.
	var choices []string
	for _, l := range p.listings(access) {
		choices = append(choices, fmt.Sprintf("%s (%s)", planFlags(l.Plan), l.State))
	}
	return "", fmt.Errorf("%s has or asks for several plans; pass %s", nameOf(access), strings.Join(choices, " or "))
}

// planFlags returns the flag for each plan, as alternatives.
func planFlags(plans ...string) string {
	var flags []string
	for _, plan := range plans {
		flags = append(flags, shell.Command("--plan %s", plan))
	}
	return strings.Join(flags, " or ")
}

// listedPlans returns the plans that an access has or asks for, according to the roster.
func (p product) listedPlans(access grant.Request) (plans []string) {
	for _, l := range p.listings(access) {
		plans = append(plans, l.Plan)
	}
	return slices.Compact(plans)
}

// plansInEntries returns the plans of an access's approvals and denials.
func (p product) plansInEntries(access grant.Request) (plans []string) {
	for _, e := range slices.Concat(p.entries[approvals], p.entries[denials]) {
		if nameOf(e.Request) == nameOf(access) {
			plans = append(plans, e.Plan)
		}
	}
	slices.Sort(plans)
	return slices.Compact(plans)
}
