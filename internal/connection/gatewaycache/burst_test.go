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
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// inBurst is a fresh read whose need arose now. It lets a moment pass, so that later requests begin
// after that time.
func (w *fixture) inBurst() Freshness {
	need := Freshness{Urgent: true, MaxAge: time.Nanosecond, Since: w.clock.Now()}
	w.after(time.Millisecond)
	return need
}

func (w *fixture) selected(since time.Time) string {
	found, ok := w.r.Select(w.t.Context(), since, "all")
	if !ok {
		return "no list"
	}
	var shown []string
	for _, x := range found {
		shown = append(shown, show(x, nil))
	}
	slices.Sort(shown)
	return strings.Join(shown, " ")
}

// contract: A10
func TestBurst(t *testing.T) {
	a, b := thing{ID: "a", Value: 1}, thing{ID: "b", Value: 2}
	t.Run("SharesOneList", story(func(t *testing.T) {
		w := newFixture(t, a, b)
		need := w.inBurst()
		want(t, "The first read lists.", "a=1", w.get("x", "a", need))
		w.after(time.Second)
		want(t, "The second read was due before that list.", "b=2", w.get("y", "b", need))
		want(t, "So was this one.", "a=1 b=2", w.selected(need.Since))
		w.wantCalls("One list serves all.", "list")

		w.put(thing{ID: "b", Value: 3})
		want(t, "A later need sees a later change.", "b=3", w.get("y", "b", w.inBurst()))
		w.after(interval + time.Second)
		w.put(thing{ID: "a", Value: 4})
		want(t, "No list serves for longer than the interval.", "a=4", w.get("x", "a", need))
		w.wantCalls("Each took a list.", "list", "list")
	}))
	t.Run("IgnoresEarlierListInFlight", story(func(t *testing.T) {
		w := newFixture(t, a)
		w.holding(true)
		early := w.asking(t.Context(), "x", "a", Freshness{})
		list := w.only()
		stale := w.read(list)
		w.after(time.Millisecond)
		w.put(thing{ID: "a", Value: 5})
		late := w.asking(t.Context(), "y", "a", w.inBurst())
		w.holding(false)
		w.give(list, stale)
		answered(early)
		want(t, "The list in flight began before the need.", "a=5", answered(late))
	}))
	t.Run("ReadsAfterOwnWrite", story(func(t *testing.T) {
		w := newFixture(t, a)
		need := w.inBurst()
		w.get("x", "a", need)
		w.write(thing{ID: "a", Value: 6})
		want(t, "A write outdates the list.", "a=6", w.get("x", "a", need))
		w.wantCalls("Only that object is read again.", "list", "get a")
	}))
	t.Run("ListedAfterOwnWrite", story(func(t *testing.T) {
		w := newFixture(t, a, b)
		since := w.inBurst().Since
		listed := func(id string) [2]bool {
			is, ok := w.r.Listed(t.Context(), since, id)
			return [2]bool{is, ok}
		}
		want(t, "The list has this object.", [2]bool{true, true}, listed("a"))
		want(t, "It lacks that object.", [2]bool{false, true}, listed("c"))
		w.r.Writing("a")()
		want(t, "A write may have deleted the object.", false, listed("a")[1])
	}))
	t.Run("Absence", story(func(t *testing.T) {
		w := newFixture(t, a)
		need := w.inBurst()
		want(t, "A list proves no absence.", errAbsent.Error(), w.get("x", "c", need))
		w.wantCalls("A Get does.", "list", "get c")
		need.TrustList = true
		want(t, "Unless the caller needs no proof.", ErrNotListed.Error(), w.get("y", "d", need))
		w.wantCalls("That costs nothing.")
		w.write(thing{ID: "d", Value: 7})
		want(t, "A write may have created the object.", "d=7", w.get("y", "d", need))
	}))
	t.Run("ListFails", story(func(t *testing.T) {
		w := newFixture(t, a, b)
		w.failing(errDown)
		need := w.inBurst()
		want(t, "An urgent read does not fail with the list.", "a=1", w.get("x", "a", need))
		want(t, "Nor does the next.", "b=2", w.get("y", "b", need))
		want(t, "Other callers make their own requests.", "no list", w.selected(need.Since))
		w.wantCalls("The list is tried once.", "list", "get a", "get b")
	}))
	t.Run("ListHangs", story(func(t *testing.T) {
		w := newFixture(t, a, b)
		w.holding(true)
		need := w.inBurst()
		first := w.asking(t.Context(), "x", "a", need)
		w.holding(false)
		time.Sleep(listPatience)
		want(t, "An urgent read waits for a short time.", "a=1", answered(first))
		want(t, "The next does not wait.", "b=2", w.get("y", "b", need))
		w.wantCalls("The list is tried once.", "list", "get a", "get b")
	}))
	t.Run("LoneRead", story(func(t *testing.T) {
		w := newFixture(t, a)
		w.get("x", "a", urgent)
		want(t, "Outside a burst nothing is listed.", "no list", w.selected(time.Time{}))
		w.wantCalls("A lone read makes its own request.", "get a")
	}))
}

// contract: S6, A10
func TestPut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newFixture(t, thing{ID: "a", Value: 1})
		need := w.inBurst()
		w.selected(need.Since)
		created := thing{ID: "b", Value: 2}
		w.write(created)
		w.r.Put(named("x"), &created)
		want(t, "The response is served.", "b=2", w.get("x", "b", Freshness{}))
		want(t, "The shared list includes it.", "a=1 b=2", w.selected(need.Since))
		want(t, "No read has shown the object.", false, w.r.Shown("b"))
		w.wantCalls("Nothing is read back.", "list")

		w.after(interval)
		w.refresh()
		want(t, "The next list shows the object.", true, w.r.Shown("b"))
		w.wantWoken("That is no change.")
		w.put(thing{ID: "b", Value: 3})
		w.after(interval)
		w.refresh()
		w.wantWoken("The writer is subscribed.", "changed x")
	})
}
