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
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Miss is a policy or a denial that does not land on a route that its calls take.
type Miss struct {
	// Policy is empty for a denial.
	Policy, Path string
	// Taker gets some of the calls. It is nil if no route gets any.
	Taker *Route
}

// Misses returns the policies and denials that some of their calls do not meet.
func (s SpecRoutes) Misses() []Miss {
	switch spec := s.spec.(type) {
	case gateway.RestAPISpec:
		return s.replacedPolicies(len(spec.Policies))
	case gateway.LLMProviderSpec:
		return s.missesByPath(spec.LLMPolicies)
	case gateway.LLMProxySpec:
		return s.missesByPath(spec.LLMPolicies)
	}
	return nil
}

// replacedPolicies finds the operations that lose all their calls to another. Shared counts the API's own policies.
func (s SpecRoutes) replacedPolicies(shared int) (found []Miss) {
	for _, o := range s.operations {
		if len(o.Policies) == shared {
			continue
		}
		takers := s.tree().takers(newRoute("", o).takes[0])
		for _, p := range o.Policies[shared:] {
			if i := slices.IndexFunc(takers, func(r *Route) bool { return !r.hasPolicy(p.Name) }); i >= 0 {
				found = append(found, Miss{p.Name, o.Path, takers[i]})
			}
		}
	}
	return found
}

// missesByPath is for the LLM kinds. The gateway gives a route its policies and its denial by comparing paths as
// text, so those of /models/{id} miss the routes /models/{name} and /models/large.
func (s SpecRoutes) missesByPath(policies gateway.LLMPolicies) (found []Miss) {
	forwards := func(r *Route) bool { return !r.Denied && ReadPath(r.Path).Misreading == Understood }
	for _, o := range s.operations {
		if HasVariable(o.Path) {
			return nil
		}
		if !o.Denied {
			continue
		}
		if r := s.reachedBy(gateway.LLMRoute{Path: o.Path, Methods: []string{o.Method}}, forwards); r != nil {
			found = append(found, Miss{Path: o.Path, Taker: r})
		}
	}
	for _, p := range slices.Concat(policies.OperationPolicies, policies.Policies) {
		for _, on := range p.Paths {
			without := s.reachedBy(on.LLMRoute, func(r *Route) bool { return !r.hasPolicy(p.Name) && forwards(r) })
			if !HasVariable(on.Path) && (without != nil || s.reachedBy(on.LLMRoute, func(*Route) bool { return true }) == nil) {
				found = append(found, Miss{p.Name, on.Path, without})
			}
		}
	}
	return found
}

func (s SpecRoutes) reachedBy(on gateway.LLMRoute, wanted func(*Route) bool) *Route {
	for _, meant := range ReadPath(on.Path).Meanings(on.Path) {
		for _, method := range on.AllMethods() {
			for r, both := range s.tree().reached(callsOf(method, meant, nil), wanted) {
				// The route /files also takes /files/, but its author does not mean that by /files/*.
				if r.takes[0].contains(both) || !strings.HasSuffix(on.Path, "/*") {
					return r
				}
			}
		}
	}
	return nil
}
