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
	"maps"
	"net/url"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func opening(text string) note { return note{text: "OPEN TO EVERYBODY: " + text, opens: true} }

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
	taken, exposed, left := map[routing.ID][]string{}, map[routing.ID][]string{}, map[routing.ID][]string{}
	for _, h := range routing.Handovers(routing.RouterOf(s.specsBefore), routing.RouterOf(after), invoked) {
		if !h.Taken && hasUnknownSuccessor && after[h.From.Of] == nil {
			// The new artifact may take the pruned artifact's calls, as after a rename.
			continue
		}
		list, own := left, h.From
		if h.Taken {
			list, own = taken, h.To
		} else if host := backendHost(after[h.To.Of]); host != "" && host == backendHost(s.specsBefore[h.From.Of]) {
			list = exposed
		}
		list[own.Of] = append(list[own.Of], routing.NameOf(own.ServedOperation))
	}
	for _, it := range changed {
		id, _ := it.servedAs()
		it.noteOperations(opening("these operations take calls that another API checks now, and check them less; protect them, or choose another context or host"), taken[id])
		it.noteOperations(opening("another API that checks less then takes the calls of these operations to the same backend; keep them, or protect that API's wider route"), exposed[id])
		it.noteOperations(note{text: "another API that checks less then takes the calls of these operations, with their tokens and keys; move their callers first"}, left[id])
	}
	if len(doubtful) == 0 {
		return
	}
	for _, h := range routing.Handovers(routing.RouterOf(s.specsBefore), routing.RouterOf(g.Specs), invoked) {
		if it := doubtful[h.To.Of]; h.Taken && it != nil {
			it.mayOpen()
			delete(doubtful, h.To.Of)
		}
	}
}

func backendHost(spec gateway.AnySpec) string {
	address, _ := routing.Backend(spec.Summary(), spec.Summary().Upstream.Upstream)
	if u, err := url.Parse(address); err == nil {
		return routing.HostOf(u)
	}
	return address
}
