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

package diff

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func opening(text string) note { return note{text: "OPEN TO EVERYBODY: " + text, opens: true} }

// bypassing is for calls that lose a check to another artifact, which may still make other checks.
func bypassing(text string) note { return note{text: "CHECK BYPASSED: " + text, opens: true} }

// noteBypasses reports the protected paths that are in fact open. Before is nil for a create.
func (it *item) noteBypasses(before, after gateway.AnySpec) {
	bypassed := routing.Within(after).Bypassed()
	if len(bypassed) == 0 {
		return
	}
	keyOf := func(spec gateway.AnySpec, d routing.Detour) (key gateway.Route) {
		if key = (gateway.Route{Method: d.Method, Path: d.Path, Headers: d.HeaderKey()}); !it.hasUnknownRoutes() {
			key.Path = routing.ContextOf(spec) + d.Path
		}
		return key
	}
	known := map[gateway.Route]bool{}
	for _, d := range routing.Within(before).Bypassed() {
		known[keyOf(before, d)] = true
	}
	var open, forwarded []string
	for _, d := range bypassed {
		isPlaceholder := it.unknowns.isIn(d.Path)
		switch name := routing.NameOf(d.ServedOperation); {
		case !d.AlwaysCounts() && (known[keyOf(after, d)] || isPlaceholder):
		case d.LetsAnybodyIn():
			open = append(open, name)
		default:
			forwarded = append(forwarded, name)
		}
	}
	if it.unknowns.has(nameOfPolicy.MatchString) && len(open)+len(forwarded) > 0 {
		it.mayOpen()
		return
	}
	it.noteOperations(opening("calls of these protected operations take a wider route, which lets them in without a token or key"), open)
	it.noteOperations(note{text: "DENIAL HAS NO EFFECT: calls of these denied operations take a wider route to the vendor", opens: true}, forwarded)
}

// mayOpen doubts the write of an item whose made-up values open checked calls, because the true values may do so too.
func (it *item) mayOpen() {
	if !it.isRefusedOrConflict() {
		it.doubt.write = true
		it.note(errOpaque.Error())
	}
}

// noteOperations adds a note that ends with a list of operations, if there are any.
func (it *item) noteOperations(n note, operations []string) {
	if n.text += ": " + firstOf(operations); len(operations) > 0 {
		it.notes = append(it.notes, n)
	}
}

// hasUnknownRoutes reports whether a placeholder may make an artifact look as if it moved.
func (it *item) hasUnknownRoutes() bool {
	return it.unknowns.has(func(path string) bool { return !isParam(path) && fieldOfRoute.MatchString(path) })
}

// noteHandovers reports the checked calls that pass from one artifact to another. Each note names only its own
// item's operations, because the other artifact may be another tenant's.
func (p *preview) noteHandovers(s *site, items []*item, g specnote.Gateway) {
	changed := slices.DeleteFunc(slices.Clone(items), func(it *item) bool { return !it.Pruned && it.routes() == nil })
	if len(changed) == 0 {
		return
	}
	after, hasUnknownSuccessor := maps.Clone(g.Specs), false
	doubtful := map[routing.ID]*item{}
	for _, it := range p.items {
		if id, ok := it.servedAs(); ok && it.site == s && (it.hasUnknownRoutes() || it.unknowns.has(nameOfPolicy.MatchString)) {
			after[id], doubtful[id] = s.specsBefore[id], it
			hasUnknownSuccessor = hasUnknownSuccessor || after[id] == nil
		}
	}
	invoked := ""
	if u, err := url.Parse(g.InvocationURL); err == nil {
		invoked = routing.HostOf(u)
	}
	backends := p.backendsAround(s.specsBefore, g.Specs)
	operations := map[note]map[routing.ID][]string{takesChecked: {}, mayBypassCatchAll: {}, takesFromCatchAll: {}, leavesBackendOpen: {}, leavesCalls: {}}
	for _, h := range routing.Handovers(routing.RouterOf(s.specsBefore), routing.RouterOf(after), invoked) {
		isPruned := after[h.From.Of] == nil || slices.ContainsFunc(changed, func(it *item) bool {
			id, _ := it.servedAs()
			return it.softDeleted && id == h.From.Of
		})
		if !h.Taken && hasUnknownSuccessor && isPruned {
			// The new artifact may take the pruned artifact's calls, as after a rename.
			continue
		}
		own, n := noteOnHandover(h, backends)
		operations[n][own.Of] = append(operations[n][own.Of], routing.NameOf(own.ServedOperation))
	}
	for _, it := range changed {
		id, _ := it.servedAs()
		for _, n := range []note{takesChecked, mayBypassCatchAll, takesFromCatchAll, leavesBackendOpen, leavesCalls} {
			it.noteOperations(n, operations[n][id])
		}
	}
	if len(doubtful) == 0 {
		return
	}
	for _, h := range routing.Handovers(routing.RouterOf(s.specsBefore), routing.RouterOf(g.Specs), invoked) {
		if _, n := noteOnHandover(h, backends); h.Taken && n.opens && doubtful[h.To.Of] != nil {
			doubtful[h.To.Of].mayOpen()
			delete(doubtful, h.To.Of)
		}
	}
}

var (
	takesChecked      = bypassing("calls that another API protects now would go to these operations, which check fewer credentials; protect them, or choose another context or host")
	mayBypassCatchAll = bypassing("calls that another API's /* protects now would go to these operations, which check fewer credentials and may have the same backend; " +
		"protect them, choose another context or host, or replace any variable or template in the backends' hosts. " +
		"Hosts count as one backend if they have the same port, and the same name before the first dot")
	takesFromCatchAll = note{text: "calls that go to another API's /* now would go to these operations; their backend is another host, so that API's backend stays protected"}
	leavesBackendOpen = bypassing("calls of these operations may reach the same backend through another API, which checks fewer credentials; keep the operations, or protect that API's wider route")
	leavesCalls       = note{text: "calls of these operations would go, with their tokens and keys, to another API that checks fewer credentials; move their callers first"}
)

// backendsAround returns the lookup of an artifact's backends before and after a change. Both count, because two
// artifacts may move to one new backend, and the provider may write either of them first.
func (p *preview) backendsAround(before, after map[routing.ID]gateway.AnySpec) func(routing.ID) []string {
	texts := p.madeUpTexts()
	return func(id routing.ID) (urls []string) {
		for _, specs := range []map[routing.ID]gateway.AnySpec{before, after} {
			if specs[id] != nil {
				urls = append(urls, routing.BackendURLs(specs[id], specs)...)
			}
		}
		for i, address := range urls {
			urls[i] = cmp.Or(texts[maskURL(address)], address) // A made-up host would differ from every other.
		}
		return urls
	}
}

// noteOnHandover returns the route whose change has caused a handover, and the note for it.
func noteOnHandover(h routing.Handover, backends func(routing.ID) []string) (*routing.Route, note) {
	differ := routing.BackendsDiffer(backends(h.From.Of), backends(h.To.Of))
	switch {
	case h.Taken && !h.From.IsCatchAll():
		return h.To, takesChecked
	case h.Taken && differ:
		// Every new route takes calls from a catch-all, and these calls cannot reach the backend that it protects.
		return h.To, takesFromCatchAll
	case h.Taken:
		return h.To, mayBypassCatchAll
	case differ:
		return h.From, leavesCalls
	}
	return h.From, leavesBackendOpen
}
