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
	"context"
	"slices"
	"time"
)

// listPatience is how long an urgent read waits for a list before it makes its own request.
const listPatience = 2 * time.Second

// Listed reports whether a list that began after a time has an object. ok is false if there is no
// such list to share, or a write has outdated it, and the caller has to make its own request.
func (r *Cache[T]) Listed(ctx context.Context, since time.Time, id string) (listed, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.awaitList(ctx, since) {
		return false, false
	}
	return r.fullList.byID[id] != nil, r.unaffectedByWrites(id, r.fullList.seq)
}

// Select returns the objects with one of Source.Keys, from a list that began after a time and from
// the calls of Put since. The caller must not modify them. ok is false if there is no such list to share.
func (r *Cache[T]) Select(ctx context.Context, since time.Time, key string) (found []*T, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.awaitList(ctx, since) {
		return nil, false
	}
	l := r.fullList
	if l.byKey == nil {
		l.byKey = map[string][]*T{}
		for _, v := range l.byID {
			r.index(v)
		}
		for id, e := range r.entries {
			if e.value != nil && e.seq > l.seq && l.byID[id] == nil {
				r.index(e.value)
			}
		}
	}
	return slices.Clip(l.byKey[key]), true
}

func (r *Cache[T]) index(v *T) {
	for _, key := range r.source.Keys(v) {
		r.fullList.byKey[key] = append(r.fullList.byKey[key], v)
	}
}

// awaitList waits until fullList began after a time, and reports whether it did. A list that fails
// or is slow ends the sharing for an interval. The caller must hold the lock.
func (r *Cache[T]) awaitList(ctx context.Context, since time.Time) bool {
	if since.IsZero() || r.failures > 0 || r.readsSingly() || r.o.Clock.Now().Before(r.unsharedUntil) {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, listPatience)
	defer cancel()
	arrived := r.seq
	for r.fullList == nil || r.fullList.seq <= arrived && !r.beganAfter(r.fullList.began, since) {
		r.keepsFullList = true
		if l := r.list(ctx); r.wait(ctx, l) != nil || l.err != nil {
			r.unsharedUntil = r.o.Clock.Now().Add(r.o.Interval)
			return false
		}
	}
	return true
}

// beganAfter reports whether a request began after a need arose, and is not too old to be served.
func (r *Cache[T]) beganAfter(began, since time.Time) bool {
	return !since.IsZero() && began.After(since) && r.o.Clock.Since(began) <= r.o.Interval
}
