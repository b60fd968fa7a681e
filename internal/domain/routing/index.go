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
	"hash/maphash"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An index finds values by route, so that a write costs the same however many routes the gateway has.
// It stores hashes to save memory, so the caller has to check what it finds.
type index[V comparable] struct {
	seed   maphash.Seed
	byHash map[uint64][]V
}

func newIndex[V comparable]() index[V] {
	return index[V]{seed: maphash.MakeSeed(), byHash: map[uint64][]V{}}
}

// move replaces all routes of a value.
func (x index[V]) move(v V, from, to []gateway.Route) {
	if slices.Equal(from, to) {
		return
	}
	for _, r := range from {
		h := maphash.Comparable(x.seed, r)
		if x.byHash[h] = slices.DeleteFunc(x.byHash[h], func(other V) bool { return other == v }); len(x.byHash[h]) == 0 {
			delete(x.byHash, h)
		}
	}
	for _, r := range to {
		h := maphash.Comparable(x.seed, r)
		x.byHash[h] = append(x.byHash[h], v)
	}
}

// candidates returns the values that may have one of some routes.
func (x index[V]) candidates(routes []gateway.Route) map[V]bool {
	found := map[V]bool{}
	for _, r := range routes {
		for _, v := range x.byHash[maphash.Comparable(x.seed, r)] {
			found[v] = true
		}
	}
	return found
}
