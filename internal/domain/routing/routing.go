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

// Package routing is the model of a gateway's router. It does no I/O.
//
// ReadPath has the grammar of paths, and a Router says which route gets a call. SpecRoutes asks whether the
// policies of one spec meet their calls, and Opened, ChangedChecks and Handovers ask whom a change lets in.
//
// This file has the rule for shared routes, which the provider, diff and doctor all use. A Table applies it to one
// gateway while the provider reads and writes there.
package routing

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An ID identifies an artifact at a gateway.
type ID struct {
	Kind   gateway.Kind
	Handle string
}

// IDOf returns the ID of an artifact.
func IDOf(a gateway.Routed) ID { return ID{a.Kind, a.Metadata.Name} }

func (id ID) String() string { return fmt.Sprintf("%s %q", id.Kind, id.Handle) }

func (id ID) compare(other ID) int {
	return cmp.Or(cmp.Compare(id.Kind, other.Kind), cmp.Compare(id.Handle, other.Handle))
}

// A Conflict is a route that another artifact has too, or a host that it spells in another way.
type Conflict struct {
	Route gateway.Route
	With  gateway.Routed
	// Spelling is the other artifact's, for a conflict over a host. Route then has only that host.
	Spelling string
}

func (c Conflict) compare(other Conflict) int {
	return cmp.Or(c.Route.Compare(other.Route), IDOf(c.With).compare(IDOf(other.With)))
}

// Subject says what the other artifact has.
func (c Conflict) Subject() string {
	if c.Spelling != "" {
		return fmt.Sprintf("the host %s in the spelling %s", c.Route.Host, c.Spelling)
	}
	return "the route " + c.Route.String()
}

// IsHeldBy reports whether an artifact has the route, or the other spelling.
func (c Conflict) IsHeldBy(a gateway.Routed) bool {
	if c.Spelling != "" {
		return slices.Contains(a.Spellings, c.Spelling)
	}
	return slices.Contains(a.Routes, c.Route)
}

// Remedy says how to end a conflict.
func (c Conflict) Remedy() string {
	const move = "give one of the two another context, host or path"
	if c.Spelling != "" {
		return "use that spelling, or change it in all APIs at once, because the router refuses the routes of all APIs if a host has two"
	}
	if c.With.Kind == gateway.KindModelEndpoint {
		return move + "; a model endpoint has no resource, and the gateway's setting controller.models.endpoint moves or turns off the one that it provisions"
	}
	if !c.With.Deployed {
		return move + ", or delete the other object, which is undeployed but keeps its policies. A deletion ends its tokens and keys for good"
	}
	return move + ", or set deploymentState: undeployed in its resource"
}

type routeSet map[gateway.Route]bool

func setOf(routes []gateway.Route) routeSet {
	set := make(routeSet, len(routes))
	for _, r := range routes {
		set[r] = true
	}
	return set
}

func (s routeSet) has(r gateway.Route) bool { return s[r] }

// Added returns the routes that a write would begin to serve. Only these can keep the write from being
// sent, so that an existing overlap blocks no edit. Observed is nil for a create.
func Added(desired gateway.Routed, observed *gateway.Routed) []gateway.Route {
	if observed == nil || !observed.Deployed && desired.Deployed {
		return desired.Routes
	}
	return slices.DeleteFunc(slices.Clone(desired.Routes), setOf(observed.Routes).has)
}

// Conflicts returns the sorted conflicts of some of an artifact's routes. Undeployed artifacts count,
// because the gateway keeps their policies.
func Conflicts(self ID, routes []gateway.Route, all iter.Seq[gateway.Routed]) (found []Conflict) {
	if len(routes) == 0 {
		return nil
	}
	own := setOf(routes)
	for other := range all {
		if IDOf(other) == self {
			continue
		}
		for _, r := range other.Routes {
			if own[r] {
				found = append(found, Conflict{Route: r, With: other})
			}
		}
	}
	slices.SortFunc(found, Conflict.compare)
	return found
}
