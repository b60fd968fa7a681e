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
	"iter"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The gateway gives each spelling of a host a virtual host of its own. Envoy refuses the routes of all artifacts if
// two virtual hosts share a domain.

// PlainSpelling is the same for all spellings of a host that share a domain. Envoy ignores case, and the gateway
// adds the domain host:* to a host without a port.
func PlainSpelling(host string) string {
	host = strings.ToLower(host)
	if name, ok := strings.CutSuffix(host, ":*"); ok && !strings.Contains(name, ":") {
		return name
	}
	return host
}

// NewSpellings returns the hosts of a write that no artifact has in that spelling yet. Only these can keep the write
// from being sent, so that two spellings that exist already block no edit, and no correction.
func NewSpellings(desired gateway.Routed, all iter.Seq[gateway.Routed]) []string {
	hosts := slices.Clone(desired.Spellings)
	for other := range all {
		if len(hosts) == 0 {
			break
		}
		hosts = slices.DeleteFunc(hosts, func(host string) bool { return slices.Contains(other.Spellings, host) })
	}
	return hosts
}

// SpellingConflicts returns the artifacts that spell one of some hosts in another way, sorted.
func SpellingConflicts(self ID, hosts []string, all iter.Seq[gateway.Routed]) (found []Conflict) {
	for _, host := range hosts {
		plain := PlainSpelling(host)
		for other := range all {
			for _, spelling := range other.Spellings {
				if spelling != host && PlainSpelling(spelling) == plain && IDOf(other) != self {
					found = append(found, Conflict{Route: gateway.Route{Host: host}, With: other, Spelling: spelling})
				}
			}
		}
	}
	slices.SortFunc(found, Conflict.compare)
	return found
}

// hostKeys stand for hosts in a table's indexes of routes.
func hostKeys(hosts ...string) (keys []gateway.Route) {
	for _, host := range hosts {
		keys = append(keys, gateway.Route{Host: PlainSpelling(host)})
	}
	return keys
}

// checkSpellings returns a conflict if a write would bring a second spelling of a host to the router.
func (t *Table[W]) checkSpellings(watcher W, desired gateway.Routed, added []gateway.Route) *Conflict {
	stored := func(yield func(gateway.Routed) bool) {
		for _, e := range t.artifacts {
			if !yield(e.Routed) {
				return
			}
		}
	}
	self, hosts := IDOf(desired), NewSpellings(desired, stored)
	found := SpellingConflicts(self, hosts, stored)
	// Artifacts that change a spelling together would wait for each other. The last to ask goes first.
	if !slices.ContainsFunc(found, func(c Conflict) bool { return !t.waitsToRespell(c) }) {
		found = nil
	}
	for _, r := range t.reserved {
		found = append(found, SpellingConflicts(self, hosts, slices.Values([]gateway.Routed{r.Routed}))...)
	}
	if len(found) == 0 {
		return nil
	}
	t.setWatch(watcher, &watch{id: self, added: slices.Concat(added, hostKeys(hosts...)), spellings: desired.Spellings, against: found[0].With.Kind})
	return &found[0]
}

// waitsToRespell reports whether the other artifact of a conflict wants the same spelling.
func (t *Table[W]) waitsToRespell(c Conflict) bool {
	for _, w := range t.watches {
		if w.id == IDOf(c.With) && slices.Contains(w.spellings, c.Route.Host) {
			return true
		}
	}
	return false
}

func (c changes) addSpellings(id ID, before, after []string) {
	for _, host := range slices.Concat(before, after) {
		if slices.Contains(before, host) != slices.Contains(after, host) {
			key := hostKeys(host)[0]
			c[key] = append(c[key], id)
		}
	}
}
