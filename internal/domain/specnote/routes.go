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
	"net/http"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// misleadingRoutes asks the routes of the kinds whose authors write the paths.
func misleadingRoutes(spec gateway.AnySpec) (notes []Note) {
	switch s := spec.(type) {
	case gateway.RestAPISpec:
		for _, o := range s.Served() {
			notes = append(notes, misreadPath(o.Path, routing.ReadOperation(o))...)
		}
		routes := routing.Within(s)
		return slices.Concat(notes, missedPolicies(routes, "merge the two operations"), belowWeaker(routes),
			noPreflight(s, routes, "add an operation with the method OPTIONS and the same policies, for that path or for /*"))
	case gateway.LLMProviderSpec:
		return misleadingLLMRoutes(s, s.LLMPolicies, s.AccessControl.Exceptions)
	case gateway.LLMProxySpec:
		return misleadingLLMRoutes(s, s.LLMPolicies, nil)
	}
	return nil
}

// misleadingLLMRoutes leaves the spelling of a policy's path to missedPolicies, because /chat* does land on the
// route /chat/completions. For a path below a weaker route, openToAnybody has the note.
func misleadingLLMRoutes(spec gateway.AnySpec, policies gateway.LLMPolicies, exceptions []gateway.LLMRoute) (notes []Note) {
	for _, e := range exceptions {
		notes = append(notes, misreadPath(e.Path, routing.ReadPath(e.Path))...)
	}
	for _, p := range policies.OperationFaultPolicies {
		for _, on := range p.Paths {
			notes = append(notes, misreadPath(on.Path, routing.ReadPath(on.Path))...)
		}
	}
	routes := routing.Within(spec)
	return slices.Concat(notes, missedPolicies(routes, "name that path too, in the same spelling, because the gateway compares paths as text"),
		noPreflight(spec, routes, "allow the method OPTIONS for that path in accessControl"))
}

func missedPolicies(routes routing.SpecRoutes, correction string) (notes []Note) {
	for _, m := range routes.Misses() {
		n := Note{Field: "the policy " + m.Policy + " for " + m.Path, Lacks: "path"}
		if m.Policy == "" {
			n.Field = "the exception " + m.Path
		}
		switch misread := misreadPath(m.Path, routing.ReadPath(m.Path)); {
		case len(misread) > 0:
			n = misread[0]
		case m.Taker == nil:
			n.Effect, n.Correction = "applies to no call, because no route has its path and methods", "correct them, or allow them in accessControl"
		default:
			n.Effect, n.Correction = "is missing on a route that can take its calls", "that route is "+routing.NameOf(m.Taker.ServedOperation)+": "+correction
		}
		notes = append(notes, n)
	}
	return notes
}

func belowWeaker(routes routing.SpecRoutes) (notes []Note) {
	for _, d := range routes.BelowWeaker() {
		notes = append(notes, Note{
			Field:      "the protected operation " + routing.NameOf(d.ServedOperation),
			Effect:     "lies below a route that checks less, which gets its calls in other spellings that many backends accept, such as with capitals or a final slash",
			Correction: "protect " + routing.NameOf(d.Taker.ServedOperation) + " too, and give the public paths operations of their own",
		})
	}
	return notes
}

func noPreflight(spec gateway.AnySpec, routes routing.SpecRoutes, correction string) (notes []Note) {
	for _, o := range spec.Served() {
		if !hasPolicy(o.Policies, "cors") || o.Denied || o.Method == http.MethodOptions {
			continue
		}
		// A browser sends no preflight for a GET or HEAD without extra headers.
		isPublicRead := (o.Method == http.MethodGet || o.Method == http.MethodHead) && len(routing.GuardOf(o))+len(o.Headers) == 0
		if !isPublicRead && routes.LacksPreflight(o) {
			notes = append(notes, Note{
				Field:      "the path " + o.Path,
				Effect:     "has the policy cors and no route for OPTIONS with that policy, so the gateway answers no browser's preflight",
				Correction: correction + ", and put cors before any policy that checks callers",
			})
		}
	}
	return notes
}
