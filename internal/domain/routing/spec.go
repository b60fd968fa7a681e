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
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// SpecRoutes answers questions about the routes of one spec. Paths count from the context.
type SpecRoutes struct {
	spec       gateway.AnySpec
	operations []gateway.ServedOperation
	// tree is built on demand. The provider asks at each reconcile, and most specs raise no question.
	tree func() *tree
}

// Within returns the routes of a spec. An undeployed or nil spec has none.
func Within(spec gateway.AnySpec) SpecRoutes {
	var s SpecRoutes
	if isDeployed(spec) {
		s.spec, s.operations = spec, spec.Served()
	}
	for i, o := range s.operations {
		if o.Name != "" {
			// An agent's operation has one guard in all transports, and shares its path with others.
			s.operations[i].Method, s.operations[i].Path = o.Name, ""
		}
	}
	s.tree = sync.OnceValue(func() *tree { return newTree(routesIn("", s.operations)) })
	return s
}

// A Detour is an operation with calls that another route takes.
type Detour struct {
	gateway.ServedOperation

	Taker *Route
}

// LetsAnybodyIn is false for a denied operation whose calls take a route that checks its callers.
func (d Detour) LetsAnybodyIn() bool { return !d.Taker.guard.keeps(GuardOf(d.ServedOperation)) }

// AlwaysCounts reports whether a bypass fails diff and doctor even if nothing has changed, as it does in v0.8.0.
// The other misreadings must not fail a pipeline that has only upgraded the plugin.
func (d Detour) AlwaysCounts() bool {
	m := ReadOperation(d.ServedOperation).Misreading
	return (m == ParameterAsText || m == PrefixAsExact) && d.LetsAnybodyIn()
}

// Bypassed returns the protected or denied operations whose path the router misreads, and whose calls take a route
// that checks less.
func (s SpecRoutes) Bypassed() (found []Detour) {
	for _, o := range s.operations {
		guard, reading := GuardOf(o), ReadOperation(o)
		if len(guard) == 0 || reading.Misreading == Understood {
			continue
		}
		for _, path := range reading.Meanings(o.Path) {
			meant := &Route{rank: rankOf(path, o.Headers, false)}
			// A narrower public operation is an exception that the author has made.
			checksLess := func(r *Route) bool { return !r.outranks(meant) && (!r.guard.keeps(guard) || o.Denied && !r.Denied) }
			if r := s.tree().firstReached(callsOf(o.Method, path, o.Headers), checksLess); r != nil {
				found = append(found, Detour{o, r})
				break
			}
		}
	}
	return found
}

// BelowWeaker returns the protected operations whose calls, with a final slash or in other capitals, take a
// wildcard that checks less. A parameter does not count: /users/me beside /users/{id} is ordinary.
func (s SpecRoutes) BelowWeaker() (found []Detour) {
	if !slices.ContainsFunc(s.operations, func(o gateway.ServedOperation) bool {
		return strings.HasSuffix(o.Path, "/*") && !GuardOf(o).ChecksAll()
	}) {
		return nil
	}
	for _, own := range slices.Backward(s.tree().routes) {
		if len(own.guard) == 0 || ReadOperation(own.ServedOperation).Misreading != Understood {
			continue
		}
		for _, c := range otherSpellings(own.takes[0]) {
			if r := s.tree().taker(c); r != nil && r.takes[0].wildcard && r.takes[0].contains(own.takes[0]) && !r.guard.keeps(own.guard) {
				found = append(found, Detour{own.ServedOperation, r})
				break
			}
		}
	}
	return found
}

// otherSpellings returns calls that the router tells from some others, and that many backends do not.
func otherSpellings(c calls) (all []calls) {
	add := func(segments ...[]string) {
		all = append(all, calls{c.method, slices.Concat(segments...), c.wildcard, c.headers})
	}
	if !c.wildcard && c.segments[len(c.segments)-1] != "" {
		add(c.segments, []string{""})
	}
	for i, segment := range c.segments {
		other := strings.ToUpper(segment)
		if other == segment {
			other = strings.ToLower(segment)
		}
		if other != segment {
			add(c.segments[:i], []string{other}, c.segments[i+1:])
		}
	}
	return all
}

// LacksPreflight reports whether a browser's preflight for an operation finds no route with the policy cors.
func (s SpecRoutes) LacksPreflight(o gateway.ServedOperation) bool {
	// A preflight has none of the call's headers.
	o.Method, o.Headers = http.MethodOptions, nil
	r := s.tree().taker(newRoute("", o).takes[0])
	return r == nil || r.Denied || !r.hasPolicy("cors")
}
