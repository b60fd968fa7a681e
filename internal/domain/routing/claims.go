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
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A watch is a resource's interest in the routes of its artifact, and in those that it would add.
type watch struct {
	id    ID
	added []gateway.Route
	// desired has all routes of a write that waits for other artifacts to give up theirs, or is nil.
	desired routeSet
	// spellings has the hosts of a write that waits for other artifacts to spell one of them alike, or is nil.
	spellings []string
	// against is the kind of the artifact in the last conflict, if any.
	against gateway.Kind
}

// A reservation holds the routes of a write that is under way.
type reservation struct {
	gateway.Routed

	// lostAt is when the write ended without a response. The next list shows its result.
	lostAt uint64
}

// A Verdict says whether a write may be sent. It may if Conflict is nil.
type Verdict struct {
	Conflict *Conflict
	// SameName is true if the other artifact also has the display name and version.
	SameName bool
	// Swap is true if the other artifacts wait for this one's routes in turn, and all of them give up
	// the routes that they are asked for. The artifact has to give up its routes first.
	Swap bool
}

// Check judges a write, and has the watcher notified when a conflict may have ended. Added is the
// result of Added.
func (t *Table[W]) Check(watcher W, desired gateway.Routed, added []gateway.Route) Verdict {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.check(watcher, desired, added)
}

// Reserve is Check right before the write. If there is no conflict, no other write gets the routes
// until release is called. Lost says that the write may still have taken effect.
func (t *Table[W]) Reserve(watcher W, desired gateway.Routed, added []gateway.Route) (_ Verdict, release func(lost bool)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if v := t.check(watcher, desired, added); v.Conflict != nil {
		return v, func(bool) {}
	}
	own := &reservation{Routed: desired}
	t.reserved = append(t.reserved, own)
	return Verdict{}, func(lost bool) {
		t.change(func(changed changes) {
			if t.seq++; lost {
				own.lostAt = t.seq
				return
			}
			t.endReservations(changed, func(r *reservation) bool { return r == own })
		})
	}
}

func (t *Table[W]) endReservations(changed changes, ends func(*reservation) bool) {
	t.reserved = slices.DeleteFunc(t.reserved, func(r *reservation) bool {
		if !ends(r) {
			return false
		}
		id := IDOf(r.Routed)
		// Only the routes that the write would have added become free. Those that it would have removed never were.
		kept := t.artifacts[id].Routes
		changed.add(id, slices.Concat(r.Routes, kept), kept)
		changed.addSpellings(id, slices.Concat(r.Spellings, t.artifacts[id].Spellings), t.artifacts[id].Spellings)
		return true
	})
}

func (t *Table[W]) check(watcher W, desired gateway.Routed, added []gateway.Route) Verdict {
	w := &watch{id: IDOf(desired), added: added}
	t.setWatch(watcher, w)
	found := t.conflicts(w.id, added, t.reserved)
	if len(found) == 0 {
		return Verdict{Conflict: t.checkSpellings(watcher, desired, added)}
	}
	w.against = found[0].With.Kind
	if i := slices.IndexFunc(found, func(c Conflict) bool { return c.With.Kind == desired.Kind && c.With.Name == desired.Name }); i >= 0 {
		return Verdict{Conflict: &found[i], SameName: true}
	}
	w.desired = setOf(desired.Routes)
	swap := t.isSwap(w)
	if swap {
		// The gateway may refuse this write. No other artifact must give up its routes for it then.
		w.desired = nil
	}
	return Verdict{Conflict: &found[0], Swap: swap}
}

// isSwap reports whether a write waits only for writes that wait too, and one of those for this write.
func (t *Table[W]) isSwap(start *watch) (inCycle bool) {
	waiting := map[ID]*watch{}
	for _, w := range t.watches {
		if w.desired != nil {
			waiting[w.id] = w
		}
	}
	waiting[start.id] = start
	for queue, seen := []*watch{start}, map[ID]bool{start.id: true}; len(queue) > 0; queue = queue[1:] {
		for _, c := range t.conflicts(queue[0].id, queue[0].added, t.reserved) {
			holder := waiting[IDOf(c.With)]
			if holder == nil || holder.desired[c.Route] {
				return false
			}
			if inCycle = inCycle || holder == start; !seen[holder.id] {
				seen[holder.id], queue = true, append(queue, holder)
			}
		}
	}
	return inCycle
}

// Overlap returns a route that an artifact shares with another, or nil. It has the watcher notified
// when that may have changed.
func (t *Table[W]) Overlap(watcher W, id ID) *Conflict {
	t.mu.Lock()
	defer t.mu.Unlock()
	w := &watch{id: id}
	t.setWatch(watcher, w)
	found := t.conflicts(id, t.artifacts[id].Routes, nil)
	if len(found) == 0 {
		return nil
	}
	w.against = found[0].With.Kind
	return &found[0]
}

// StopWaiting records that a watcher's write may no longer be wanted. The next Check says so if it is.
func (t *Table[W]) StopWaiting(watcher W) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if w := t.watches[watcher]; w != nil {
		w.desired, w.spellings = nil, nil
	}
}

// Forget ends a watch.
func (t *Table[W]) Forget(watcher W) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.forget(watcher)
}

func (t *Table[W]) forget(watcher W) {
	if w := t.watches[watcher]; w != nil {
		t.claimants.move(w, w.added, nil)
		delete(t.watches, watcher)
	}
}

func (t *Table[W]) setWatch(watcher W, w *watch) {
	t.forget(watcher)
	t.watches[watcher] = w
	t.claimants.move(w, nil, w.added)
}

// Demand reports whether any of some watchers exists, and returns the kinds that they conflict with.
func (t *Table[W]) Demand(selects func(W) bool) (watched bool, against map[gateway.Kind]bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	against = map[gateway.Kind]bool{}
	for watcher, w := range t.watches {
		if selects(watcher) {
			watched, against[w.against] = true, true
		}
	}
	return watched, against
}
