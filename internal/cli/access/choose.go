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
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/grant"
)

// maxSuggestions is how many names an error offers in place of a mistyped one.
const maxSuggestions = 3

func nameOf(r grant.Request) string { return r.Namespace + "/" + r.Name }

// chooseProduct returns the product that lists an access, which is written namespace/name.
func chooseProduct(products []product, access string) (product, grant.Request, error) {
	namespace, name, _ := strings.Cut(access, "/")
	r := grant.Request{Namespace: namespace, Name: name}
	found := slices.DeleteFunc(slices.Clone(products), func(p product) bool { return len(p.listings(r)) == 0 })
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
func choosePlan(p product, access grant.Request, in list, named string, now time.Time) (string, error) {
	var all, open []string
	for _, l := range p.listings(access) {
		all = append(all, l.Plan)
		// Of two plans, the user means the one for which the decision changes something.
		if refusal := p.rules.Answer(l.Request, now).Refusal; in == approvals && refusal != "" || in == denials && refusal != grant.ReasonDenied {
			open = append(open, l.Plan)
		}
	}
	all, open = slices.Compact(all), slices.Compact(open)
	switch {
	case slices.Contains(all, named):
		return named, nil
	case named != "":
		return "", fmt.Errorf("%s neither has nor asks for plan %q; pass --plan %s", nameOf(access), named, strings.Join(all, " or --plan "))
	case len(all) == 1:
		return all[0], nil
	case len(open) == 1:
		return open[0], nil
	}
	// A guess could cut off a team whose owner meant only to decline its move to another plan.
	var choices []string
	for _, l := range p.listings(access) {
		choices = append(choices, fmt.Sprintf("--plan %s (%s)", l.Plan, l.State))
	}
	return "", fmt.Errorf("%s has or asks for several plans; pass %s", nameOf(access), strings.Join(choices, " or "))
}
