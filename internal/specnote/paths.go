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

package specnote

import (
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/routing"
)

func misreadPaths(spec gateway.AnySpec) (notes []Note) {
	const elsewhere = " get 404, or take a wider route without this path's policies"
	for _, o := range spec.Served() {
		switch {
		case convert.HasLiteralBraces(o):
			notes = append(notes, Note{
				Field:      "the path " + o.Path,
				Effect:     "has a parameter before /*, which gateway 1.2.0 takes for literal text, so its calls" + elsewhere,
				Correction: "replace /* with a path for each depth, such as /{a} and /{a}/{b}, and protect any wider route, which gets the deeper calls",
			})
		case convert.HasIgnoredPrefix(o):
			notes = append(notes, Note{
				Field:      "the path " + o.Path,
				Effect:     "has the type PathPrefix, which gateway 1.2.0 ignores, so calls below it" + elsewhere,
				Correction: "end the path with /*",
			})
		}
	}
	return notes
}

func shadowedByJWKS(spec gateway.AnySpec) []Note {
	routes := (&gateway.AnyArtifact{Spec: spec}).Routed().Routes
	if !slices.ContainsFunc(routes, func(r gateway.Route) bool { return strings.TrimSuffix(r.Path, "/") == routing.JWKSPath }) {
		return nil
	}
	return []Note{{
		Field:      "the route " + routing.JWKSPath,
		Effect:     "may get no calls, and block updates, because " + routing.JWKSRule,
		Correction: "move the route, or change the setting",
	}}
}
