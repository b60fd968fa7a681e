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
	"net/http"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Route is one operation of an artifact, under one host.
type Route struct {
	gateway.ServedOperation

	Of ID
	// Key has the path with its context.
	Key gateway.Route

	// takes has the calls of the route's own path, and then any that the router adds, with a slash more or less.
	takes []calls
	guard Guard
	// rank orders the routes that match one call: the greatest takes it.
	rank []int
}

// IsCatchAll reports whether a route is /* at the root, which gets the calls that no other route of its host takes.
func (r *Route) IsCatchAll() bool { return r.Key.Path == "/*" }

// ContextOf returns the resolved context of a spec, which is empty for the root.
func ContextOf(spec gateway.AnySpec) string {
	return strings.TrimSuffix(spec.Summary().ResolvedContext(), "/")
}

// RoutesOf returns the routes that an artifact has while it is deployed.
func RoutesOf(id ID, spec gateway.AnySpec) (all []*Route) {
	hosts := map[gateway.Route][]string{}
	for _, r := range (&gateway.AnyArtifact{Spec: spec}).Routed().Routes {
		// An agent's endpoint at its context is listed without the last slash.
		key := gateway.Route{Method: r.Method, Path: strings.TrimSuffix(r.Path, "/"), Headers: r.Headers}
		if !slices.Contains(hosts[key], r.Host) {
			hosts[key] = append(hosts[key], r.Host)
		}
	}
	for _, r := range routesIn(ContextOf(spec), gateway.Matched(spec)) {
		for _, host := range hosts[gateway.Route{Method: r.Method, Path: strings.TrimSuffix(r.Key.Path, "/"), Headers: r.Key.Headers}] {
			onHost := *r
			onHost.Of, onHost.Key.Host = id, host
			all = append(all, &onHost)
		}
	}
	return all
}

// routesIn lets the last of two equal operations replace the first.
func routesIn(context string, operations []gateway.ServedOperation) (all []*Route) {
	seen := map[[4]string]bool{}
	for _, o := range slices.Backward(operations) {
		if key := [4]string{o.Name, o.Method, o.Path, o.HeaderKey()}; !seen[key] {
			seen[key], all = true, append(all, newRoute(context, o))
		}
	}
	return all
}

// newRoute follows setMatchPathSpecifier in
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/gateway/gateway-controller/pkg/xds/translator.go.
func newRoute(context string, o gateway.ServedOperation) *Route {
	path, exact := context+o.Path, false
	r := &Route{ServedOperation: o, guard: GuardOf(o), Key: gateway.Route{Method: o.Method, Path: cmp.Or(gateway.WithoutParameterNames(path), "/"), Headers: o.HeaderKey()}}
	meant := callsOf(o.Method, path, o.Headers)
	text := func(path string, wildcard bool) calls {
		return calls{o.Method, strings.Split(path, "/"), wildcard, meant.headers}
	}
	switch base, wildcard := strings.CutSuffix(o.Path, "/*"); {
	case wildcard:
		r.takes = []calls{text(context+base, true), text(context+base, false)}
	case HasParameter(o.Path):
		r.takes = []calls{meant}
	case o.Path == "/":
		r.takes = []calls{text(path, false), text(context, false)}
	case o.Exact, strings.HasSuffix(path, "/"):
		r.takes, exact = []calls{text(path, false)}, o.Exact
	default:
		r.takes = []calls{text(path, false), text(path+"/", false)}
	}
	r.rank = rankOf(path, o.Headers, exact)
	return r
}

// NameOf names an operation as its spec does.
func NameOf(o gateway.ServedOperation) string {
	return cmp.Or(o.Name, o.Method+" "+cmp.Or(o.Path, "/"))
}

// TakesPath reports whether the route matches the path of a call.
func (r *Route) TakesPath(path string) bool {
	call := oneCall("", path, nil)
	return slices.ContainsFunc(r.takes, func(c calls) bool { return c.containsPath(call) })
}

// TakesHeaders reports whether the route matches the headers of a call.
func (r *Route) TakesHeaders(sent http.Header) bool {
	return r.takes[0].containsHeaders(oneCall("", "", sent))
}

func (r *Route) hasPolicy(name string) bool {
	return slices.ContainsFunc(r.Policies, func(p gateway.Policy) bool { return p.Name == name })
}

// The ranks of a path's segments. One with text and parameters adds the length of its text to rankParameter.
const (
	rankWildcard = iota
	rankEnd
	rankParameter
	rankText = 1 << 30
)

func rankOf(path string, headers []gateway.HeaderMatch, exact bool) []int {
	rank := []int{0}
	if exact {
		rank[0] = 1
	}
	for segment := range strings.SplitSeq(gateway.WithoutParameterNames(path), "/") {
		switch text := strings.ReplaceAll(segment, gateway.PathParameter, ""); {
		case segment == "*":
			rank = append(rank, rankWildcard)
		case text == segment:
			rank = append(rank, rankText)
		default:
			rank = append(rank, rankParameter+len(text))
		}
	}
	exactHeaders := slices.DeleteFunc(slices.Clone(headers), func(h gateway.HeaderMatch) bool { return h.Type != gateway.MatchExact })
	return append(rank, rankEnd, len(headers), len(exactHeaders))
}

func (r *Route) outranks(other *Route) bool { return slices.Compare(r.rank, other.rank) > 0 }

// narrower returns the route that ranks higher. Of two that rank alike the router may take either, so
// the weaker guard counts.
func narrower(a, b *Route) *Route {
	if b.outranks(a) || !a.outranks(b) && !b.guard.keeps(a.guard) {
		return b
	}
	return a
}
