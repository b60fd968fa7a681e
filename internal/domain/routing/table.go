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
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Table has the routes of all artifacts at one gateway, as the provider's requests have shown them,
// and tells watchers of changes. W identifies a watcher. It is safe for concurrent use.
type Table[W comparable] struct {
	// notify is called without the lock, and must not block.
	notify func(W)

	mu sync.Mutex
	// seq increases when a request begins or a write ends, and so orders them.
	seq       uint64
	artifacts map[ID]entry
	named     map[uniqueName]ID
	lists     map[gateway.Kind]Mark
	reserved  []*reservation
	watches   map[W]*watch
	// holders indexes the routes of artifacts, and claimants the added routes of watches.
	holders   index[ID]
	claimants index[*watch]
}

// NewTable returns an empty table.
func NewTable[W comparable](notify func(W)) *Table[W] {
	return &Table[W]{
		notify: notify, artifacts: map[ID]entry{}, named: map[uniqueName]ID{}, lists: map[gateway.Kind]Mark{}, watches: map[W]*watch{},
		holders: newIndex[ID](), claimants: newIndex[*watch](),
	}
}

// An entry without routes is a deleted artifact, which an older list must not bring back.
type entry struct {
	gateway.Routed

	seq uint64
}

// A uniqueName is the display name and version of an artifact of a kind.
type uniqueName struct {
	kind gateway.Kind
	name string
}

// A Mark is a moment in a table's order of events.
type Mark struct {
	seq  uint64
	Time time.Time
}

// After reports whether a mark was taken after another.
func (m Mark) After(other Mark) bool { return m.seq > other.seq }

// Mark returns the present moment.
func (t *Table[W]) Mark(now time.Time) Mark {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.seq++
	return Mark{t.seq, now}
}

// Listed returns when the last successful list of a kind began.
func (t *Table[W]) Listed(kind gateway.Kind) Mark {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.lists[kind]
}

// Lacks reports whether the last list lacked an artifact, no request has shown it since, and no write
// of it is under way or unanswered.
func (t *Table[W]) Lacks(id ID) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	_, shown := t.artifacts[id]
	return !shown && !slices.ContainsFunc(t.reserved, func(r *reservation) bool { return IDOf(r.Routed) == id })
}

// Get returns an artifact as the last request has shown it, or zero.
func (t *Table[W]) Get(id ID) gateway.Routed {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.artifacts[id].Routed
}

// Named returns the artifact with a display name and version, or zero.
func (t *Table[W]) Named(kind gateway.Kind, name string) gateway.Routed {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.artifacts[t.named[uniqueName{kind, name}]].Routed
}

// Select returns the artifacts that match, in no order.
func (t *Table[W]) Select(matches func(gateway.Routed) bool) (found []gateway.Routed) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, e := range t.artifacts {
		if matches(e.Routed) {
			found = append(found, e.Routed)
		}
	}
	return found
}

// rename keeps the index of names up to date. The new name is empty for a deleted artifact.
func (t *Table[W]) rename(id ID, from, to string) {
	if was := (uniqueName{id.Kind, from}); t.named[was] == id {
		delete(t.named, was)
	}
	if to != "" {
		t.named[uniqueName{id.Kind, to}] = id
	}
}

// StoreList records all artifacts of a kind, from a request that began at a mark.
func (t *Table[W]) StoreList(kind gateway.Kind, began Mark, listed []gateway.Routed) {
	t.change(func(changed changes) {
		if !began.After(t.lists[kind]) {
			return
		}
		t.lists[kind] = began
		for _, a := range listed {
			t.store(changed, IDOf(a), entry{a, began.seq})
		}
		for id, e := range t.artifacts {
			if id.Kind == kind && e.seq < began.seq {
				changed.add(id, e.Routes, nil)
				changed.addSpellings(id, e.Spellings, nil)
				t.holders.move(id, e.Routes, nil)
				t.rename(id, e.Name, "")
				delete(t.artifacts, id)
			}
		}
		t.endReservations(changed, func(r *reservation) bool { return r.Kind == kind && r.lostAt != 0 && r.lostAt < began.seq })
	})
}

// Store records one artifact as of a mark: the beginning of a read, or the end of a write. A deleted
// artifact has no routes.
func (t *Table[W]) Store(at Mark, a gateway.Routed) {
	t.change(func(changed changes) {
		if at.After(t.lists[a.Kind]) {
			t.store(changed, IDOf(a), entry{a, at.seq})
		}
	})
}

func (t *Table[W]) store(changed changes, id ID, e entry) {
	if was := t.artifacts[id]; was.seq < e.seq {
		changed.add(id, was.Routes, e.Routes)
		changed.addSpellings(id, was.Spellings, e.Spellings)
		t.holders.move(id, was.Routes, e.Routes)
		t.rename(id, was.Name, e.Name)
		t.artifacts[id] = e
	}
}

// changes has the routes that each artifact has gained or lost.
type changes map[gateway.Route][]ID

func (c changes) add(id ID, before, after []gateway.Route) {
	if slices.Equal(before, after) {
		return
	}
	had, has := setOf(before), setOf(after)
	for _, r := range slices.Concat(before, after) {
		if had[r] != has[r] {
			c[r] = append(c[r], id)
		}
	}
}

// change runs a function with the lock held, and then notifies the watchers of the changed routes.
func (t *Table[W]) change(do func(changes)) {
	t.mu.Lock()
	changed := changes{}
	do(changed)
	routes := slices.Collect(maps.Keys(changed))
	holders, claimants := t.holders.candidates(routes), t.claimants.candidates(routes)
	var affected []W
	for watcher, w := range t.watches {
		if len(changed) == 0 {
			break
		}
		if !holders[w.id] && !claimants[w] {
			continue
		}
		byOther := func(r gateway.Route) bool {
			return slices.ContainsFunc(changed[r], func(id ID) bool { return id != w.id })
		}
		// A write that waits for no route gains nothing. Two that the gateway refuses would wake each other by their reservations.
		if w.against != "" && slices.ContainsFunc(w.added, byOther) || slices.ContainsFunc(t.artifacts[w.id].Routes, byOther) {
			affected = append(affected, watcher)
		}
	}
	t.mu.Unlock()
	for _, watcher := range affected {
		t.notify(watcher)
	}
}

// conflicts returns the conflicts with the artifacts, and with some writes that are under way.
func (t *Table[W]) conflicts(self ID, routes []gateway.Route, reserved []*reservation) []Conflict {
	var others []gateway.Routed
	for id := range t.holders.candidates(routes) {
		others = append(others, t.artifacts[id].Routed)
	}
	for _, r := range reserved {
		others = append(others, r.Routed)
	}
	return Conflicts(self, routes, slices.Values(others))
}
