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

package emulator

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strings"
)

// The hosts of artifacts that name none.
const (
	defaultHost        = "*"
	defaultSandboxHost = "sandbox-*"
)

// A route is one operation of an artifact, under one virtual host.
type route struct {
	method, vhost string
	// context has its version filled in, and is empty for the root.
	context, path string
	exact         bool
	headers       []headerMatch

	chain    []step
	upstream destination
	timeouts Timeouts
	// fixed is true if the upstream's path takes the place of the whole path.
	fixed bool
	tls   tlsSettings
	// unpriced is true if llm-cost cannot read a response through the template.
	unpriced bool
	// providers are those of an LLM proxy, the default one first.
	providers []providerRoute
}

// A providerRoute leads from an LLM proxy back into the router.
type providerRoute struct{ name, context, host string }

// A step is a policy in a chain.
type step struct {
	// version is empty for the newest.
	name, version string
	params        map[string]any
	// provider, if set, limits the step to the calls that an LLM proxy sends to that provider.
	provider string
	// global is true if the policy is the artifact's own, and not an operation's.
	global bool
}

func stepsOf(policies *[]policy) (steps []step) {
	for _, p := range value(policies) {
		steps = append(steps, step{name: p.Name, version: p.Version, params: value(p.Params)})
	}
	return steps
}

func globalSteps(policies *[]policy) []step {
	steps := stepsOf(policies)
	for i := range steps {
		steps[i].global = true
	}
	return steps
}

// apiRoutes returns the routes of a rendered REST API.
func apiRoutes(spec apiSpec) (routes []route) {
	hosts := value(spec.Vhosts)
	for _, op := range spec.Operations {
		r := route{
			method: value(op.Method), path: value(op.Path), context: routeContext(spec.Context, spec.Version),
			chain: slices.Concat(globalSteps(spec.Policies), stepsOf(op.Policies)), upstream: destinationOf("main", spec.Upstream.Main, spec.UpstreamDefinitions),
			tls: upstreamTLS(spec.Upstream.Main, spec.UpstreamDefinitions), timeouts: defaultTimeouts.with(spec.Resilience).with(op.Resilience),
		}
		if m := op.Match; m != nil {
			r.method, r.path, r.headers, r.exact = m.Method, m.Path.Value, value(m.Headers), cmp.Or(value(m.Path.Type), "Exact") == "Exact"
		}
		routes = append(routes, r.under(hosts.Main)...)
		if sandbox := spec.Upstream.Sandbox; sandbox != nil {
			r.vhost, r.upstream = cmp.Or(strings.TrimSpace(value(hosts.Sandbox)), defaultSandboxHost), destinationOf("sandbox", *sandbox, spec.UpstreamDefinitions)
			r.tls = upstreamTLS(*sandbox, spec.UpstreamDefinitions)
			routes = append(routes, r)
		}
	}
	return lastOfEach(routes)
}

// lastOfEach lets the last of an API's routes with one key replace the others.
func lastOfEach(routes []route) (kept []route) {
	at := map[string]int{}
	for _, r := range routes {
		key := r.key()
		if i, seen := at[key]; seen {
			kept[i] = r
			continue
		}
		at[key], kept = len(kept), append(kept, r)
	}
	return kept
}

// under returns the route for each host of a list that semicolons separate.
func (r route) under(hosts string) (routes []route) {
	for host := range strings.SplitSeq(hosts, ";") {
		if r.vhost = strings.TrimSpace(host); r.vhost != "" {
			routes = append(routes, r)
		}
	}
	if routes == nil {
		r.vhost = defaultHost
		return []route{r}
	}
	return routes
}

func routeContext(context, version string) string {
	if context == "/" {
		return ""
	}
	return strings.ReplaceAll(context, "$version", version)
}

// key is the name under which the policy engine keeps the route's chain.
func (r *route) key() string {
	var headers []string
	for _, h := range r.headers {
		headers = append(headers, strings.ToLower(h.Name)+" "+cmp.Or(value(h.Type), "Exact")+" "+h.Value)
	}
	slices.Sort(headers)
	return strings.Join(append([]string{r.method, r.context + r.path, r.vhost}, headers...), "|")
}

var (
	pathParameter = regexp.MustCompile(`\{[^}]*\}`)
	slashes       = regexp.MustCompile(`//+`)
)

// literal reports whether Envoy compares the path as it is, which goes before all patterns.
func (r *route) literal() bool {
	return r.exact && r.path != "/" && !strings.HasSuffix(r.path, "/*") && !pathParameter.MatchString(r.path)
}

// matchesPath takes braces for text in a path with a wildcard, and in the context of a path without any.
func (r *route) matchesPath(path string) bool {
	full := r.context + r.path
	switch {
	case strings.HasSuffix(r.path, "/*"):
		return strings.HasPrefix(path+"/", strings.TrimSuffix(full, "*"))
	case r.path == "/":
		return path == r.context || path == full
	case !strings.Contains(r.path, "{"):
		return path == full || !r.exact && path == full+"/"
	}
	parts := pathParameter.Split(full, -1)
	if !strings.HasPrefix(path, parts[0]) {
		return false
	}
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return matchesWhole(strings.Join(parts, "[^/]+"), path)
}

// envoyHost is the virtual host that gets the route. A gateway reads it from the route's key, so a |
// in the path moves the route.
func (r *route) envoyHost() string {
	if !strings.Contains(r.context, "|") && !strings.Contains(r.path, "|") {
		return r.vhost
	}
	return strings.Split(r.key(), "|")[2]
}

func (r *route) matchesHeaders(header http.Header) bool {
	return !slices.ContainsFunc(r.headers, func(h headerMatch) bool {
		if value(h.Type) == "RegularExpression" {
			return len(header.Values(h.Name)) == 0 || !matchesWhole(h.Value, header.Get(h.Name))
		}
		return header.Get(h.Name) != h.Value
	})
}

func matchesWhole(pattern, s string) bool {
	ok, err := regexp.MatchString("^(?:"+pattern+")$", s)
	return ok && err == nil
}

// The ranks of a path's segments, from the least to the most specific.
const (
	rankWildcard = iota
	rankEnd
	// rankParameter grows with the length of the segment's other text.
	rankParameter
	rankLiteral = 1 << 30
)

// rank orders the routes that match one call: the greatest gets it.
func (r *route) rank() []int {
	rank := []int{0}
	if r.literal() {
		rank[0] = 1
	}
	for segment := range strings.SplitSeq(r.context+r.path, "/") {
		switch text := pathParameter.ReplaceAllString(segment, ""); {
		case segment == "*":
			rank = append(rank, rankWildcard)
		case text == segment:
			rank = append(rank, rankLiteral)
		default:
			rank = append(rank, rankParameter+len(text))
		}
	}
	exactHeaders := slices.DeleteFunc(slices.Clone(r.headers), func(h headerMatch) bool { return value(h.Type) == "RegularExpression" })
	return append(rank, rankEnd, len(r.headers), len(exactHeaders))
}

// hostRank orders virtual hosts as Envoy does: the host itself, the longest *.suffix, the longest
// prefix-*, and then *. It is nil if the virtual host does not match.
func hostRank(vhost, host string) []int {
	vhost, host = strings.ToLower(vhost), strings.ToLower(host)
	switch {
	case vhost == defaultHost:
		return []int{0}
	case vhost == host:
		return []int{3}
	case strings.HasPrefix(host, vhost+":"):
		// The gateway adds the prefix vhost:* for all ports, which is of no use to a *.suffix.
		return []int{1, len(vhost + ":*")}
	case len(host) < len(vhost):
		return nil
	case strings.HasPrefix(vhost, "*") && strings.HasSuffix(host, vhost[1:]):
		return []int{2, len(vhost)}
	case strings.HasSuffix(vhost, "*") && strings.HasPrefix(host, vhost[:len(vhost)-1]):
		return []int{1, len(vhost)}
	}
	return nil
}

// An ownedRoute is a route with its artifact.
type ownedRoute struct {
	*route

	owner *servedArtifact
}

// routesWhere returns the routes that satisfy a condition, those of older artifacts first.
func (r *router) routesWhere(keep func(ownedRoute) bool) (routes []ownedRoute) {
	for _, a := range r.artifacts {
		for i := range a.routes {
			if o := (ownedRoute{&a.routes[i], a}); keep(o) {
				routes = append(routes, o)
			}
		}
	}
	slices.SortStableFunc(routes, func(a, b ownedRoute) int { return cmp.Compare(a.owner.seq, b.owner.seq) })
	return routes
}

// match returns Envoy's route for a call. Envoy chooses the virtual host first, and does not try
// another one if that has no route for the call.
func (r *router) match(method, host, path string, header http.Header) (ownedRoute, bool) {
	var bestHost []int
	routes := r.routesWhere(func(o ownedRoute) bool {
		rank := hostRank(o.envoyHost(), host)
		if !o.owner.deployed || rank == nil {
			return false
		}
		if slices.Compare(rank, bestHost) > 0 {
			bestHost = rank
		}
		return o.method == method && o.matchesPath(path) && o.matchesHeaders(header)
	})
	routes = slices.DeleteFunc(routes, func(o ownedRoute) bool { return !slices.Equal(hostRank(o.envoyHost(), host), bestHost) })
	if len(routes) == 0 {
		return ownedRoute{}, false
	}
	best := slices.MaxFunc(routes, func(a, b ownedRoute) int { return slices.Compare(a.rank(), b.rank()) }).rank()
	routes = slices.DeleteFunc(routes, func(o ownedRoute) bool { return !slices.Equal(o.rank(), best) })
	routes = slices.CompactFunc(routes, func(a, b ownedRoute) bool { return a.owner == b.owner })
	return takeTurns(routes, r.snapshot/2), true
}

// chainOf returns the route whose chain the policy engine runs for one of Envoy's routes. It may
// be that of a twin, even an undeployed one.
func (r *router) chainOf(matched ownedRoute) ownedRoute {
	key := matched.key()
	twins := r.routesWhere(func(o ownedRoute) bool {
		return o.method == matched.method && o.vhost == matched.vhost && strings.HasPrefix(key[len(o.method)+1:], o.context) && o.key() == key
	})
	// Within one artifact, the last of two equal operations replaces the first.
	slices.Reverse(twins)
	twins = slices.CompactFunc(twins, func(a, b ownedRoute) bool { return a.owner == b.owner })
	return takeTurns(twins, r.snapshot)
}

// takeTurns stands in for the order of a Go map, which decides at a real gateway. It skips a turn
// now and then, so that changes that come in pairs do not always meet the same twin.
func takeTurns(twins []ownedRoute, turn int) ownedRoute {
	return twins[(turn+turn/5)%len(twins)]
}
