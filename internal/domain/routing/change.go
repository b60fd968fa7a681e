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

package routing

import (
	"fmt"
	"maps"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Opened returns the sorted names of the operations that an update opens to unknown callers:
//
//   - those with calls that were checked, and now meet no check at all, also if another
//     operation takes those calls now;
//   - new ones that are checked less than some former operation. So a public API may grow.
//
// Paths count from the context, so that a move to another context or host opens nothing. If before is nil
// or undeployed, every unchecked operation counts.
func Opened(before, after gateway.AnySpec) []string {
	was, is := Within(before).tree(), Within(after).tree()
	// The guard that a new operation must keep.
	var usual Guard
	if provider, _ := before.(gateway.LLMProviderSpec); len(was.routes) == 0 || provider.AccessControl.Mode == gateway.DenyAll {
		usual = Guard{denial}
	}
	for _, r := range was.routes {
		usual = append(usual, r.guard...)
	}
	usual = usual.sorted()

	opened := map[*Route]bool{}
	for _, r := range is.routes {
		if own := r.takes[0]; !r.guard.keeps(usual) && r.Name != gateway.PublicCardOperation && was.taker(own) == nil && is.taker(own) == r {
			opened[r] = true
		}
	}
	findHandovers(was, is,
		func(h Handover) bool { return !h.To.guard.keeps(h.From.guard) && !opened[narrower(h.To, h.From)] },
		func(h Handover) { opened[narrower(h.To, h.From)] = true })
	var names []string
	for r := range opened {
		names = append(names, NameOf(r.ServedOperation))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// A CheckChange says that some or all calls of an operation must pass other checks after an update.
type CheckChange struct {
	Operation string
	// Lost and Gained are the sorted names of policies. A policy whose condition changes is in both.
	Lost, Gained []string
	// Weakens is true if some calls lose a check and gain none.
	Weakens bool
}

// ChangedChecks compares, by their names, the checks that each call must pass before and after an update. Another
// operation may take the call afterwards. Calls that are denied or have no route, before or after, are left out.
func ChangedChecks(before, after gateway.AnySpec) (changes []CheckChange) {
	// The narrower route names the change, however many routes with one guard it crosses.
	seen := map[*Route][]Handover{}
	isNews := func(h Handover) bool {
		isAlike := func(other Handover) bool {
			return slices.Equal(other.From.guard, h.From.guard) && slices.Equal(other.To.guard, h.To.guard)
		}
		return !h.From.Denied && !h.To.Denied && !slices.Equal(h.From.guard, h.To.guard) && !slices.ContainsFunc(seen[narrower(h.To, h.From)], isAlike)
	}
	findHandovers(Within(before).tree(), Within(after).tree(), isNews, func(h Handover) {
		r, was, is := narrower(h.To, h.From), h.From.guard, h.To.guard
		seen[r] = append(seen[r], h)
		if lost, gained := was.beyond(is), is.beyond(was); len(lost)+len(gained) > 0 {
			changes = append(changes, CheckChange{NameOf(r.ServedOperation), lost.Policies(), gained.Policies(), is.weakens(was)})
		}
	})
	return changes
}

// A Handover is a route's loss of some calls to another route.
type Handover struct {
	From, To *Route
	// Taken is true if To is new or changed. Otherwise From has left the calls to it.
	Taken bool
}

// Handovers returns the checked calls that a change hands to another artifact, which checks them less. Invoked is
// a host that callers are known to use, or "".
func Handovers(before, after Router, invoked string) (found []Handover) {
	seen, taking := map[[2]string]bool{}, map[*Route]bool{}
	wanted := func(h Handover) bool {
		return h.From.Of != h.To.Of && h.To.Name != gateway.PublicCardOperation && !taking[h.To] && h.To.guard.weakens(h.From.guard)
	}
	for _, host := range slices.Concat([]string{invoked}, slices.Sorted(maps.Keys(before.byHost)), slices.Sorted(maps.Keys(after.byHost))) {
		was, is := before.vhostFor(host), after.vhostFor(host)
		// The default host answers to every name, but nobody calls its APIs by the name that another API brings.
		hasNoCallers := was != is && was == anyHost && host != invoked
		if was == "" || is == "" || hasNoCallers || seen[[2]string{was, is}] {
			continue
		}
		seen[[2]string{was, is}] = true
		findHandovers(before.byHost[was], after.byHost[is], wanted, func(h Handover) {
			// If the host has lost its last route, a wider host gets the calls with the routes that it had.
			h.Taken = h.Taken && (after.byHost[was] != nil || before.byHost[is] == nil)
			found = append(found, h)
			// One handover is enough for a new route. But taking calls from a catch-all can be harmless, and must not
			// hide that the route also takes those of another API.
			taking[h.To] = taking[h.To] || h.Taken && !h.From.IsCatchAll()
		})
	}
	return found
}

// findHandovers starts from the routes that have changed, because two that stay keep their order.
func findHandovers(was, is *tree, wanted func(Handover) bool, report func(Handover)) {
	stays := unchanged(was.routes, is.routes)
	for _, to := range is.routes {
		if !stays[to] {
			eachRival(to, is, was,
				func(from *Route) bool { return !(from.outranks(to) && stays[from]) && wanted(Handover{from, to, true}) },
				func(from *Route) { report(Handover{from, to, true}) })
		}
	}
	for _, from := range was.routes {
		if !stays[from] {
			eachRival(from, was, is,
				func(to *Route) bool { return !to.outranks(from) && stays[to] && wanted(Handover{From: from, To: to}) },
				func(to *Route) { report(Handover{From: from, To: to}) })
		}
	}
}

// eachRival visits the wanted routes of another tree that get a call which a route gets in its own.
func eachRival(r *Route, own, other *tree, wanted func(*Route) bool, visit func(*Route)) {
	for _, c := range r.takes {
		for rival, both := range other.reached(c, wanted) {
			if own.taker(both) == r {
				visit(rival)
			}
		}
	}
}

// unchanged returns the routes of both lists for which the other has one with the same calls and guard.
func unchanged(was, is []*Route) map[*Route]bool {
	type identity struct {
		of                                 ID
		method, path, rest, headers, guard string
		exact                              bool
	}
	alike := map[identity][2][]*Route{}
	for side, routes := range [][]*Route{was, is} {
		for _, r := range routes {
			id := identity{r.Of, r.Method, r.Key.Path, gateway.WithoutParameterNames(r.Path), r.Key.Headers, fmt.Sprintf("%q", r.guard), r.Exact}
			sides := alike[id]
			sides[side] = append(sides[side], r)
			alike[id] = sides
		}
	}
	stays := map[*Route]bool{}
	for _, sides := range alike {
		for _, r := range slices.Concat(sides[:]...) {
			stays[r] = len(sides[0]) > 0 && len(sides[1]) > 0
		}
	}
	return stays
}
