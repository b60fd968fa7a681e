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
	"maps"
	"slices"
	"time"
)

// Each change of a product's status reconciles all of its accesses. So new counts wait until no
// access has arrived for countsQuiet, and are at least countsEvery apart.
const (
	countsQuiet = 10 * time.Second
	countsEvery = 30 * time.Second
)

// maxUnmatched bounds status.unmatchedApprovals.
const maxUnmatched = 20

// Reasons of the condition ApprovalsMatched.
const (
	reasonMatched   = "Matched"
	reasonUnmatched = "Unmatched"
)

// An accessCounts is what a product's status says about its accesses.
type accessCounts struct {
	// total, apis and plans count the accesses that the product does not suspend.
	total       int
	apis, plans map[string]int
	// unmatched are the first approvals for which there is neither an access nor a request.
	unmatched []planRequest
}

func (a accessCounts) equal(b accessCounts) bool {
	return a.total == b.total && maps.Equal(a.apis, b.apis) && maps.Equal(a.plans, b.plans) && slices.Equal(a.unmatched, b.unmatched)
}

// countAccesses counts the Usages. listed has the APIs and plans that the status will show.
func (c productFacts) countAccesses(listed map[string]any) accessCounts {
	apis, plans, total, known := map[string]int{}, map[string]int{}, 0, map[planRequest]bool{}
	for _, usage := range c.Requests {
		known[requestIn(usage)] = true
	}
	for _, usage := range c.Usages {
		if usage.GetDeletionTimestamp() != nil {
			continue
		}
		known[requestIn(usage)] = true
		if a := usage.GetAnnotations(); a[AnnotationWithheld] == "" {
			total++
			apis[a[AnnotationAPI]]++
			plans[a[AnnotationPlan]]++
		}
	}
	n := accessCounts{total: total, apis: onlyListed(apis, objects(listed, "apis")), plans: onlyListed(plans, objects(listed, "plans"))}
	for _, a := range c.Spec.Approvals {
		// An access to a model takes its plan from the approval, even a mistyped one.
		_, offered := c.Spec.plan(a.Plan)
		if (!known[a.planRequest] || c.Spec.LLM != nil && (!offered || c.Spec.isSuperseded(a.planRequest))) && len(n.unmatched) < maxUnmatched {
			n.unmatched = append(n.unmatched, a.planRequest)
		}
	}
	return n
}

func onlyListed(counts map[string]int, parts []map[string]any) map[string]int {
	maps.DeleteFunc(counts, func(name string, _ int) bool {
		return !slices.ContainsFunc(parts, func(p map[string]any) bool { return p["name"] == name })
	})
	return counts
}

// publishedCounts reads the status back.
func (c productFacts) publishedCounts() accessCounts {
	counts := func(parts []partStatus) map[string]int {
		all := map[string]int{}
		for _, p := range parts {
			if p.Accesses > 0 {
				all[p.Name] = p.Accesses
			}
		}
		return all
	}
	return accessCounts{total: c.Status.AccessCount, apis: counts(c.Status.APIs), plans: counts(c.Status.Plans), unmatched: c.Status.UnmatchedApprovals}
}

// countsDue returns when the status may show new counts. An access may be about to follow a new
// composed resource, so that counts as an arrival too. An arrival lasts until Ready, which in a
// large burst is long after the creation.
func (c productFacts) countsDue() instant {
	due, arrivals := parseInstant(c.Status.CountedAt).time().Add(countsEvery), slices.Concat(c.Usages, c.Requests)
	for _, r := range c.Observed {
		arrivals = append(arrivals, r.Object)
	}
	for _, o := range arrivals {
		ready, _ := conditionOf(o, typeReady)
		for _, at := range []time.Time{o.GetCreationTimestamp().Time, parseInstant(ready.Since).time()} {
			if quiet := at.Add(countsQuiet); quiet.After(due) {
				due = quiet
			}
		}
	}
	return instantOf(due)
}

// showCounts adds the counts and the unmatched approvals to a product's status.
func (c productFacts) showCounts(v *decision) {
	n, countedAt := c.publishedCounts(), parseInstant(c.Status.CountedAt)
	if fresh := c.countAccesses(v.Status); c.UsagesLookedUp && !fresh.equal(n) {
		if v.Until = c.countsDue(); v.Until.hasPassed(c.Now) {
			n, countedAt = fresh, instantOf(c.Now)
		}
	}

	v.Status["accessCount"] = n.total
	if countedAt != "" {
		v.Status["countedAt"] = string(countedAt)
	}
	for field, counts := range map[string]map[string]int{"apis": n.apis, "plans": n.plans} {
		parts, _ := v.Status[field].([]any)
		for _, p := range parts {
			if entry, ok := p.(map[string]any); ok {
				entry["accesses"] = counts[text(entry, "name")]
			}
		}
	}

	var entries []any
	var names []string
	for _, r := range n.unmatched {
		entries, names = append(entries, r.fields()), append(names, r.String())
	}
	switch {
	case len(entries) > 0:
		v.Status["unmatchedApprovals"] = entries
		v.Conditions = append(v.Conditions, condition{Type: TypeApprovalsMatched, Status: isFalse, Reason: reasonUnmatched, Message: fmt.Sprintf(
			"no access uses or awaits these approvals: %s; compare them with status.waiting and spec.plans, and check whether the access is refused for another reason; remove an entry that is not needed, since it admits any later access of that name", list(names))})
	case len(c.Spec.Approvals) > 0 || c.Status.Conditions.has(TypeApprovalsMatched):
		v.Conditions = append(v.Conditions, condition{Type: TypeApprovalsMatched, Status: isTrue, Reason: reasonMatched})
	}
}
