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
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// parameter stands for a parameter in a segment. Braces would not do, because the router takes some for text.
const parameter = "\x00"

// calls is a set of calls on one host. Without a parameter, a wildcard or an expression, it is a single call.
type calls struct {
	method string
	// segments are those of the path. If wildcard is set, one or more others follow.
	segments []string
	wildcard bool
	headers  []header
}

type header struct {
	gateway.HeaderMatch

	// compiled is nil for an exact match.
	compiled func() (*regexp.Regexp, error)
}

// callsOf returns the calls that a path in the grammar is meant for.
func callsOf(method, path string, matches []gateway.HeaderMatch) calls {
	path, wildcard := strings.CutSuffix(path, "/*")
	c := calls{method: method, segments: segmentsOf(path), wildcard: wildcard}
	for _, m := range matches {
		h := header{HeaderMatch: m}
		if m.Type == gateway.MatchExpression {
			h.compiled = sync.OnceValues(func() (*regexp.Regexp, error) { return regexp.Compile("^(?:" + m.Value + ")$") })
		}
		c.headers = append(c.headers, h)
	}
	return c
}

func segmentsOf(path string) []string {
	return strings.Split(strings.ReplaceAll(gateway.WithoutParameterNames(path), gateway.PathParameter, parameter), "/")
}

func oneCall(method, path string, sent http.Header) calls {
	c := calls{method: method, segments: strings.Split(path, "/")}
	for name := range sent {
		c.headers = append(c.headers, header{HeaderMatch: gateway.HeaderMatch{Name: strings.ToLower(name), Type: gateway.MatchExact, Value: sent.Get(name)}})
	}
	return c
}

func (c calls) contains(other calls) bool {
	return c.method == other.method && c.containsPath(other) && c.containsHeaders(other)
}

func (c calls) containsPath(other calls) bool {
	n := len(c.segments)
	fits := len(other.segments) == n && c.wildcard == other.wildcard || len(other.segments) > n && c.wildcard
	return fits && slices.EqualFunc(c.segments, other.segments[:n], segmentContains)
}

func (c calls) containsHeaders(other calls) bool {
	return !slices.ContainsFunc(c.headers, func(h header) bool { return !slices.ContainsFunc(other.headers, h.contains) })
}

// intersect returns the calls that are in both sets. It sees no common call in two segments that overlap
// in part, such as {a}-x and x-{b}.
func (c calls) intersect(other calls) (both calls, ok bool) {
	for _, a := range c.headers {
		if slices.ContainsFunc(other.headers, a.excludes) {
			return calls{}, false
		}
	}
	long, short := c, other
	if len(short.segments) > len(long.segments) {
		long, short = short, long
	}
	both = calls{method: c.method, segments: slices.Clone(long.segments), wildcard: long.wildcard, headers: slices.Concat(c.headers, other.headers)}
	for i, segment := range short.segments {
		if segmentContains(both.segments[i], segment) {
			both.segments[i] = segment
		}
	}
	return both, c.contains(both) && other.contains(both)
}

// segmentContains reports whether a segment matches all that another matches.
func segmentContains(segment, other string) bool {
	text, pending, hasParameter := strings.Cut(segment, parameter)
	if !hasParameter {
		return segment == other
	}
	rest, ok := strings.CutPrefix(other, text)
	// Each parameter takes one character at least.
	for ok && rest != "" {
		if text, pending, hasParameter = strings.Cut(pending, parameter); !hasParameter {
			return strings.HasSuffix(rest[1:], text)
		}
		_, rest, ok = strings.Cut(rest[1:], text)
	}
	return false
}

func (h header) contains(other header) bool {
	if h.Name != other.Name || h.compiled == nil || other.compiled != nil {
		return h.HeaderMatch == other.HeaderMatch
	}
	re, err := h.compiled()
	return err == nil && re.MatchString(other.Value)
}

// excludes takes two expressions to have a value in common.
func (h header) excludes(other header) bool {
	return h.Name == other.Name && (h.compiled == nil || other.compiled == nil) && !h.contains(other) && !other.contains(h)
}
