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

package doctor

import (
	"cmp"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkContexts reports each object that shares a route, with the first such route.
func checkContexts(out findings, f *facts) {
	out.needs(f, "some or all routes", gateway.KindsWithRoutes()...)
	all := f.Routed()
	var shared []Object
	for _, a := range all {
		if found := routing.Conflicts(routing.IDOf(a), a.Routes, slices.Values(all)); len(found) > 0 {
			o := Object{Kind: a.Kind, Name: a.Metadata.Name, Parent: found[0].Route.String()}
			if !a.Deployed {
				o.Detail = "undeployed"
			}
			shared = append(shared, o)
		}
	}
	slices.SortStableFunc(shared, func(a, b Object) int { return cmp.Compare(a.Parent, b.Parent) })
	out.group(Error, "objects that share a route, so that a call can reach the wrong backend under the wrong policies",
		"Give each its own context, paths or virtual host, or delete all but one. An undeployed object keeps its policies unless it moves to another host. A context with $version tells versions apart.", shared)
}
