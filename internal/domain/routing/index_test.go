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
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The indexes follow each change of a route, and keep nothing of what is gone.
func TestTableFollowsRoutes(t *testing.T) {
	api := func(name, path string) gateway.Routed {
		return gateway.Routed{Kind: gateway.KindRestAPI, Metadata: gateway.Metadata{Name: name}, Name: name, Routes: []gateway.Route{{Path: path}, {Path: path}}}
	}
	var notified []string
	table := NewTable(func(w string) { notified = append(notified, w) })
	now := func() Mark { return table.Mark(time.Time{}) }
	holder, claimant := api("holder", "/b"), api("claimant", "/a")
	want := func(blocked, overlaps bool, watchers ...string) {
		t.Helper()
		slices.Sort(notified)
		b, o := table.Check("claimant", claimant, claimant.Routes).Conflict != nil, table.Overlap("holder", IDOf(holder)) != nil
		if b != blocked || o != overlaps || !slices.Equal(notified, watchers) {
			t.Errorf("blocked %t, overlaps %t, notified %v; want %t, %t, %v", b, o, notified, blocked, overlaps, watchers)
		}
		notified = nil
	}
	table.Store(now(), holder)
	want(false, false)
	table.Store(now(), api("other", "/a"))
	want(true, false) // The claimant did not wait for a route, and its next write is checked anyway.
	table.Store(now(), api("other", "/b"))
	want(false, true, "claimant", "holder")
	table.StoreList(gateway.KindRestAPI, now(), []gateway.Routed{holder})
	want(false, false, "holder")

	table.StoreList(gateway.KindRestAPI, now(), nil)
	table.Forget("claimant")
	if n := len(table.holders.byHash) + len(table.claimants.byHash); n > 0 {
		t.Errorf("the indexes keep %d routes", n)
	}
}
