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

import "k8s.io/apimachinery/pkg/types"

// An Existence says how an object came or went.
type Existence int

// The changes of existence.
const (
	// Absent means that the object does not exist, and was not seen before.
	Absent Existence = iota
	// Lost means that the object was deleted.
	Lost
	// Replaced means that the object was deleted and created again.
	Replaced
	// Appeared means that the object exists, and was absent or lost before.
	Appeared
	// Present means that the object exists, and was not read before.
	Present
)

// reportExistence calls Options.Existence if an entry's object came or went since the last call.
func (r *Cache[T]) reportExistence(e *entry[T]) {
	if r.o.Existence == nil || r.source.Replaced == nil {
		return
	}
	was, is := e.reported, e.state()
	e.reported = is
	switch {
	case was == is:
	case !was.known && is.value != nil:
		r.o.Existence(e.id, Present)
	case !was.known:
		r.o.Existence(e.id, Absent)
	case is.value == nil:
		r.o.Existence(e.id, Lost)
	case was.value == nil:
		r.o.Existence(e.id, Appeared)
	case r.source.Replaced(was.value, is.value):
		r.o.Existence(e.id, Replaced)
	}
}

// Invalidate makes the earlier reads of a subscriber's object stale, as a write does.
func (r *Cache[T]) Invalidate(name types.NamespacedName) {
	r.mu.Lock()
	i := r.subscribers[name]
	r.mu.Unlock()
	if i != nil {
		r.Writing(i.entry.id)()
	}
}

// Expire makes the next Refresh read all objects, for a change that may have affected any of them.
func (r *Cache[T]) Expire() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seq++
	r.expiredSeq = r.seq
}
