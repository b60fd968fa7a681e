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

package gatewaycache

import (
	"sync"

	"k8s.io/apimachinery/pkg/types"
)

// write tracks the writes to one object: how many are in flight, and the sequence number at which
// the last write ended.
type write struct {
	inFlight int
	ended    uint64
}

// unaffectedByWrites reports whether the result of request seq is still valid. A write that is in
// flight, or that ended after the request began, may have changed the object.
func (r *Cache[T]) unaffectedByWrites(id string, seq uint64) bool {
	w := r.writes[id]
	return w == nil || w.inFlight == 0 && w.ended < seq
}

// overlapsWrite reports whether a write that is still in flight is the only write to overlap a
// request. The response can be served, since a retry would be no better, but not cached.
func (r *Cache[T]) overlapsWrite(id string, g *request[T]) bool {
	w := r.writes[id]
	return w != nil && w.inFlight > 0 && r.joinable(id, g)
}

// Writing records that a write to an object begins. Call done when the write ends, whatever its
// outcome. Reads that began before then are stale for this object.
func (r *Cache[T]) Writing(id string) (done func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	w, ok := r.writes[id]
	if !ok {
		w = &write{}
		r.writes[id] = w
	}
	w.inFlight++
	return sync.OnceFunc(func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		w.inFlight--
		r.seq++
		w.ended = r.seq
		r.pruneWrite(id)
	})
}

// Put caches the response to a write that has just ended, which saves reading the object back. It
// subscribes a managed resource as Get does.
func (r *Cache[T]) Put(name types.NamespacedName, value *T) {
	r.mu.Lock()
	defer r.mu.Unlock()
	i := r.subscribe(name, r.source.ID(value))
	e, shown := i.entry, i.entry.shown
	if l := r.fullList; l != nil && l.byKey != nil && l.byID[e.id] == nil && e.value == nil {
		r.index(clone(value))
	}
	r.seq++
	r.store(e, r.seq, r.o.Clock.Now(), value, nil)
	e.shown = shown
	i.recordServed(e.state(), e.seq)
	r.pruneWrite(e.id)
}

// Shown reports whether a read has shown an object, and not only the response to a write.
func (r *Cache[T]) Shown(id string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	e := r.entries[id]
	return e != nil && e.shown
}

// pruneWrite drops the record of an object's writes once no older read is cached or in flight.
func (r *Cache[T]) pruneWrite(id string) {
	w, ok := r.writes[id]
	if !ok || w.inFlight > 0 {
		return
	}
	e, l, g, s := r.entries[id], r.pendingList, r.pendingGets[id], r.fullList
	needed := e != nil && e.seq < w.ended || l != nil && l.seq < w.ended ||
		g != nil && g.seq < w.ended || s != nil && s.seq < w.ended
	if !needed {
		delete(r.writes, id)
	}
}

func (r *Cache[T]) pruneWrites() {
	for id := range r.writes {
		r.pruneWrite(id)
	}
}
