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

// contract: O10
func TestTableKeepsOneSpelling(t *testing.T) {
	api := func(name string, hosts ...string) gateway.Routed {
		return gateway.Routed{Kind: gateway.KindRestAPI, Metadata: gateway.Metadata{Name: name}, Name: name, Spellings: hosts}
	}
	var notified []string
	table := NewTable(func(w string) { notified = append(notified, w) })
	store := func(a gateway.Routed) { notified = nil; table.Store(table.Mark(time.Time{}), a) }
	want := func(reason string, desired gateway.Routed, blocked bool) {
		t.Helper()
		if c := table.Check(desired.Name, desired, nil).Conflict; (c != nil) != blocked {
			t.Errorf("%s, but the conflict is %+v", reason, c)
		}
	}
	wantNotified := func(watchers ...string) {
		t.Helper()
		if slices.Sort(notified); !slices.Equal(notified, watchers) {
			t.Errorf("notified %v, want %v", notified, watchers)
		}
	}

	_, release := table.Reserve("a", api("a", "Shop"), nil)
	want("A write that is under way holds its spelling", api("b", "shop"), true)
	release(false)
	wantNotified("b")

	store(api("a", "Shop"))
	want("An API may respell a host that it has alone", api("a", "shop"), false)
	want("All ports are the same host", api("b", "Shop:*"), true)
	want("One port is another host", api("b", "shop:443"), false)

	store(api("b", "Shop"))
	store(api("c", "Shop"))
	want("Two others keep their spelling", api("a", "shop"), true)
	want("One other keeps its spelling", api("b", "shop"), true)
	table.StopWaiting("a")
	want("A write that may no longer be wanted does not count", api("c", "shop"), true)
	want("The last of three goes first", api("a", "shop"), false)
	store(api("a", "shop"))
	wantNotified("b", "c")
	want("The others follow", api("b", "shop"), false)
	want("Two spellings that exist block no edit", api("c", "Shop"), false)
	want("A third spelling is new", api("d", "SHOP"), true)
}
