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

package convert

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Opened returns the sorted names of the operations that an update opens to unknown callers:
//
//   - those with calls that were checked, and are checked less or not at all, also if another
//     operation takes those calls now;
//   - new ones that are checked less than some former operation. So a public API may grow.
//
// Paths count from the context, so that a move to another context or host opens nothing.
func Opened[S gateway.ArtifactSpec[S]](before, after S) (names []string) {
	if after.Summary().DeploymentState == gateway.StateUndeployed {
		return nil
	}
	was, is := patternsOf(before), patternsOf(after)
	if before.Summary().DeploymentState == gateway.StateUndeployed || sendsCredential(after) && !sendsCredential(before) {
		was = nil
	}
	// The guard that a new operation must keep.
	var usual guard
	if provider, ok := any(before).(gateway.LLMProviderSpec); was == nil || ok && provider.AccessControl.Mode == gateway.DenyAll {
		usual = guard{always}
	}
	for _, p := range was {
		usual = append(usual, p.guard...)
	}
	slices.Sort(usual)
	usual = slices.Compact(usual)

	for _, p := range is {
		if p.guard.keeps(usual) {
			continue
		}
		if !p.implied && p.name != gateway.PublicCardOperation && was.taker(p) == nil && is.taker(p) == p {
			names = append(names, p.name)
		}
		for _, former := range was {
			if p.guard.keeps(former.guard) {
				continue
			}
			if both := p.intersect(former); both != nil && was.taker(both) == former && is.taker(both) == p {
				names = append(names, narrower(p, former).name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// sendsCredential reports whether public operations give more away because the backend gets a
// credential. An LLM provider is guarded alike with and without one.
func sendsCredential(spec gateway.AnySpec) bool {
	switch s := spec.(type) {
	case gateway.MCPSpec:
		return MCPAuth(s) != nil
	case gateway.LLMProviderSpec:
		return false
	}
	auth := spec.Summary().Upstream.Auth
	return auth != nil && auth.Header != ""
}

// A pattern is a set of calls of one operation.
type pattern struct {
	name, method string
	// segments are those of the path. If wildcard is set, one or more others follow.
	segments []string
	wildcard bool
	headers  []gateway.HeaderMatch
	guard    guard
	// rank orders the patterns that match one call as the router does: the greatest takes it.
	rank []int
	// implied is true for a path that the router adds to the operation's own, with a slash more or less.
	implied bool
}

type patterns []*pattern

func patternsOf(spec gateway.AnySpec) (all patterns) {
	seen := map[[3]string]bool{}
	for _, o := range slices.Backward(spec.Served()) {
		if o.Name != "" {
			// An agent's operation has one guard in all transports, and shares its path with others.
			all = append(all, &pattern{name: o.Name, method: o.Name, guard: guardOf(o)})
			continue
		}
		// The last of two equal operations replaces the first.
		key := [3]string{o.Method, o.Path, o.HeaderKey()}
		if seen[key] {
			continue
		}
		seen[key] = true
		path, wildcard := strings.CutSuffix(o.Path, "/*")
		hasParameters := !wildcard && strings.Contains(path, "{")
		exact := o.Exact && !wildcard && !hasParameters && path != "/"
		own := pattern{
			name: o.Method + " " + cmp.Or(o.Path, "/"), method: o.Method, segments: strings.Split(gateway.WithoutParameterNames(path), "/"),
			wildcard: wildcard, headers: o.Headers, guard: guardOf(o), rank: rankOf(o, exact),
		}
		implied := own
		implied.implied, implied.wildcard = true, false
		switch all = append(all, &own); {
		case wildcard:
			// Gateway 1.2.0 takes the parameters before a wildcard for text, so no call matches.
			if strings.Contains(path, "{") {
				own.method, implied.method = "no "+o.Method, "no "+o.Method
			}
		case path == "/":
			implied.segments = []string{""}
		case exact, hasParameters, strings.HasSuffix(path, "/"):
			continue
		default:
			implied.segments = append(slices.Clone(own.segments), "")
		}
		all = append(all, &implied)
	}
	return all
}

// The ranks of a path's segments. One with text and parameters adds the length of its text to rankParameter.
const (
	rankWildcard = iota
	rankEnd
	rankParameter
	rankText = 1 << 30
)

// RouteRank orders the operations that match one call, also those of several artifacts: the greatest
// takes it. The context is resolved, and empty for the root.
func RouteRank(context string, o gateway.ServedOperation) []int {
	exact := o.Exact && o.Path != "/" && !strings.HasSuffix(o.Path, "/*") && !strings.Contains(o.Path, "{")
	o.Path = context + o.Path
	return rankOf(o, exact)
}

func rankOf(o gateway.ServedOperation, exact bool) []int {
	rank := []int{0}
	if exact {
		rank[0] = 1
	}
	for segment := range strings.SplitSeq(gateway.WithoutParameterNames(o.Path), "/") {
		switch text := strings.ReplaceAll(segment, gateway.PathParameter, ""); {
		case segment == "*":
			rank = append(rank, rankWildcard)
		case text == segment:
			rank = append(rank, rankText)
		default:
			rank = append(rank, rankParameter+len(text))
		}
	}
	exactHeaders := slices.DeleteFunc(slices.Clone(o.Headers), func(h gateway.HeaderMatch) bool { return h.Type != gateway.MatchExact })
	return append(rank, rankEnd, len(o.Headers), len(exactHeaders))
}

// narrower returns the pattern that ranks higher. Of two that rank alike the router takes either, so
// the weaker guard counts.
func narrower(a, b *pattern) *pattern {
	if order := slices.Compare(b.rank, a.rank); order > 0 || order == 0 && !b.guard.keeps(a.guard) {
		return b
	}
	return a
}

// taker returns the pattern to which the router gives some calls, apart from any that a narrower
// pattern takes. It is nil if none matches all of them.
func (all patterns) taker(calls *pattern) (best *pattern) {
	for _, p := range all {
		if p.contains(calls) {
			best = narrower(cmp.Or(best, p), p)
		}
	}
	return best
}

func (p *pattern) contains(calls *pattern) bool {
	n := len(p.segments)
	fits := !p.wildcard && !calls.wildcard && len(calls.segments) == n ||
		p.wildcard && (len(calls.segments) > n || calls.wildcard && len(calls.segments) == n)
	return fits && p.method == calls.method && slices.EqualFunc(p.segments, calls.segments[:n], segmentContains) &&
		!slices.ContainsFunc(p.headers, func(h gateway.HeaderMatch) bool {
			return !slices.ContainsFunc(calls.headers, func(sent gateway.HeaderMatch) bool { return headerContains(h, sent) })
		})
}

// intersect returns the calls that two patterns both match, or nil. It sees no common call in two
// segments that overlap in part, such as {a}-x and x-{b}.
func (p *pattern) intersect(other *pattern) *pattern {
	long, short := p, other
	if len(short.segments) > len(long.segments) {
		long, short = short, long
	}
	if p.method != other.method || !short.wildcard && len(short.segments) < len(long.segments) {
		return nil
	}
	for i, segment := range short.segments {
		if !segmentContains(segment, long.segments[i]) && !segmentContains(long.segments[i], segment) {
			return nil
		}
	}
	both := &pattern{method: p.method, segments: slices.Clone(long.segments), wildcard: long.wildcard, headers: slices.Concat(p.headers, other.headers)}
	for i, segment := range short.segments {
		if segmentContains(both.segments[i], segment) {
			both.segments[i] = segment
		}
	}
	for _, a := range p.headers {
		if slices.ContainsFunc(other.headers, func(b gateway.HeaderMatch) bool {
			return a.Name == b.Name && (a.Type == gateway.MatchExact || b.Type == gateway.MatchExact) && !headerContains(a, b) && !headerContains(b, a)
		}) {
			return nil
		}
	}
	if !p.contains(both) || !other.contains(both) {
		return nil
	}
	return both
}

// segmentContains reports whether a segment matches all that another matches.
func segmentContains(segment, other string) bool {
	text, pending, hasParameter := strings.Cut(segment, gateway.PathParameter)
	if !hasParameter {
		return segment == other
	}
	rest, ok := strings.CutPrefix(other, text)
	// Each parameter takes one character at least.
	for ok && rest != "" {
		if text, pending, hasParameter = strings.Cut(pending, gateway.PathParameter); !hasParameter {
			return strings.HasSuffix(rest[1:], text)
		}
		_, rest, ok = strings.Cut(rest[1:], text)
	}
	return false
}

func headerContains(h, other gateway.HeaderMatch) bool {
	if h.Name != other.Name || h.Type != gateway.MatchExpression || other.Type != gateway.MatchExact {
		return h == other
	}
	matches, err := regexp.MatchString("^(?:"+h.Value+")$", other.Value)
	return matches && err == nil
}
