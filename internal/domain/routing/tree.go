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
	"cmp"
	"iter"
	"slices"
	"strings"
)

// A tree has the routes of one host by the segments of their paths, so that a question visits only the
// routes that can match.
type tree struct {
	routes   []*Route
	byMethod node
}

type node struct {
	segment  string
	children map[string]*node
	// texts and patterns are the children without and with a parameter, in a stable order.
	texts, patterns []*node
	leaves          []leaf
	// best is the route of the highest rank at or below the node.
	best *Route
}

// A leaf is one of the sets of calls that a route takes.
type leaf struct {
	calls
	route *Route
}

func newTree(routes []*Route) *tree {
	t := &tree{routes: routes}
	for _, r := range routes {
		for _, c := range r.takes {
			n := t.byMethod.childFor(c.method, r)
			for _, segment := range c.segments {
				n = n.childFor(segment, r)
			}
			n.leaves = append(n.leaves, leaf{c, r})
		}
	}
	return t
}

func (n *node) childFor(segment string, r *Route) *node {
	child := n.children[segment]
	if child != nil {
		child.best = narrower(child.best, r)
		return child
	}
	if child = (&node{segment: segment, best: r}); n.children == nil {
		n.children = map[string]*node{}
	}
	if n.children[segment] = child; strings.Contains(segment, parameter) {
		n.patterns = append(n.patterns, child)
	} else {
		n.texts = append(n.texts, child)
	}
	return child
}

// takers returns the routes of the highest rank among those that match all of some calls.
func (t *tree) takers(c calls) []*Route {
	return t.byMethod.children[c.method].takers(c, c.segments, nil)
}

func (n *node) takers(c calls, rest []string, best []*Route) []*Route {
	if n == nil {
		return best
	}
	for _, l := range n.leaves {
		switch {
		case !l.contains(c):
		case len(best) == 0 || l.route.outranks(best[0]):
			best = append(best[:0], l.route)
		case !best[0].outranks(l.route):
			best = append(best, l.route)
		}
	}
	if len(rest) == 0 {
		return best
	}
	best = n.children[rest[0]].takers(c, rest[1:], best)
	for _, child := range n.patterns {
		if child.segment != rest[0] && segmentContains(child.segment, rest[0]) {
			best = child.takers(c, rest[1:], best)
		}
	}
	return best
}

// taker returns the route that gets some calls, apart from any that a narrower route takes. It is nil if
// no route matches all of them.
func (t *tree) taker(c calls) (best *Route) {
	for _, r := range t.takers(c) {
		best = narrower(cmp.Or(best, r), r)
	}
	return best
}

// reached yields each wanted route that gets some of the calls, with those calls.
func (t *tree) reached(c calls, wanted func(*Route) bool) iter.Seq2[*Route, calls] {
	return func(yield func(*Route, calls) bool) {
		s := search{wildcard: c.wildcard, floor: t.taker(c), visit: func(l leaf) bool {
			if !wanted(l.route) {
				return true
			}
			both, ok := l.intersect(c)
			return !ok || t.taker(both) != l.route || yield(l.route, both)
		}}
		s.walk(t.byMethod.children[c.method], c.segments)
	}
}

// firstReached returns a wanted route that gets some of the calls, or nil.
func (t *tree) firstReached(c calls, wanted func(*Route) bool) *Route {
	for r := range t.reached(c, wanted) {
		return r
	}
	return nil
}

// A search visits the leaves that may share a call with a path, until visit returns false.
type search struct {
	wildcard bool
	// floor matches all the calls, so no route of a lower rank gets any. It may be nil.
	floor *Route
	visit func(leaf) bool
}

func (s search) walk(n *node, rest []string) (more bool) {
	if n == nil || s.floor != nil && s.floor.outranks(n.best) {
		return true
	}
	for _, l := range n.leaves {
		if (l.wildcard || len(rest) == 0) && !s.visit(l) {
			return false
		}
	}
	below := rest[min(1, len(rest)):]
	stops := func(child *node) bool {
		overlaps := len(rest) == 0 || segmentContains(rest[0], child.segment) || segmentContains(child.segment, rest[0])
		return overlaps && !s.walk(child, below)
	}
	switch {
	case len(rest) == 0 && !s.wildcard:
		return true
	case slices.ContainsFunc(n.patterns, stops):
		return false
	case len(rest) > 0 && !strings.Contains(rest[0], parameter):
		return s.walk(n.children[rest[0]], below)
	}
	return !slices.ContainsFunc(n.texts, stops)
}
