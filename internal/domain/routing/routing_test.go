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

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The conformance suite holds the same comparison to a router, with drawn spellings.
//
// contract: O2
func TestSpellings(t *testing.T) {
	api := func(host, context, path string, headers ...gateway.HeaderMatch) gateway.RestAPISpec {
		match := &gateway.OperationMatch{Method: "GET", Path: gateway.PathMatch{Value: path}, Headers: headers}
		return gateway.RestAPISpec{Version: "v1", Context: context, Vhosts: &gateway.Vhosts{Main: host}, Operations: []gateway.Operation{{Match: match}}}
	}
	path := func(path string) gateway.RestAPISpec { return api("", "/a", path) }
	v1 := gateway.HeaderMatch{Name: "X-V", Value: "v1"}
	expression := func(value string) gateway.HeaderMatch {
		return gateway.HeaderMatch{Name: "x-v", Type: gateway.MatchExpression, Value: value}
	}
	for name, tc := range map[string]struct {
		a, b gateway.RestAPISpec
		same bool
	}{
		"RootOfALongerContext": {api("", "/a/$version", "/"), path("/v1"), true},
		"RootAndSlash":         {api("", "/a/b", "/"), path("/b/"), true},
		"ParameterInASegment":  {path("/{id}.json"), path("/{isbn}.json"), true},
		"AdjacentParameters":   {path("/{a}{b}"), path("/{id}"), true},
		"AnyPort":              {api("A.org:*", "/a", "/b"), api("a.org", "/a", "/b"), true},
		"HostInThePath":        {api("a.org", "/a", "/{id|b.org|}"), api("b.org", "/a", "/{id}"), true},
		"RepeatedHeader":       {api("", "/a", "/b", v1, v1), api("", "/a", "/b", v1), true},
		"LiteralExpression":    {api("", "/a", "/b", expression("^v1$")), api("", "/a", "/b", v1), true},

		"TrailingSlash":       {path("/b"), path("/b/"), false},
		"DoubleSlash":         {path("/b"), path("//b"), false},
		"LetterCase":          {path("/b"), path("/B"), false},
		"VersionInThePath":    {path("/$version"), path("/v1"), false},
		"TextAndParameter":    {path("/new"), path("/{id}"), false},
		"WildcardAndRoot":     {path("/*"), path("/"), false},
		"NarrowerSegment":     {path("/{name}.{type}"), path("/{id}"), false},
		"TemplateExpressions": {path(`/{{ env "A" }}`), path(`/{{ env "B" }}`), false},
		"OnePort":             {api("a.org:8443", "/a", "/b"), api("a.org", "/a", "/b"), false},
		"WiderExpression":     {api("", "/a", "/b", expression("v.")), api("", "/a", "/b", v1), false},
	} {
		a, b := gateway.RestAPIWrite{Name: "a", Spec: tc.a}.Routed(), gateway.RestAPIWrite{Name: "b", Spec: tc.b}.Routed()
		if found := Conflicts(IDOf(a), a.Routes, slices.Values([]gateway.Routed{b})); (len(found) > 0) != tc.same {
			t.Errorf("%s: %v and %v conflict: %t", name, a.Routes, b.Routes, !tc.same)
		}
	}
}
