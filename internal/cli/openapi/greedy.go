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

package openapi

import (
	"regexp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
)

var (
	hasGreedy = regexp.MustCompile(routing.GreedyParameter)
	// The gateway takes a parameter before a wildcard as literal text.
	endsInGreedy = regexp.MustCompile(`^([^{}]*/)` + routing.GreedyParameter + `$`)
)

// wildcard returns the operation that serves all paths of a greedy parameter, if there is one.
func (o operation) wildcard() (operation, bool) {
	m := endsInGreedy.FindStringSubmatch(o.path)
	if m == nil {
		return o, false
	}
	return operation{o.method, m[1] + "*"}, true
}

// greedyPaths warns of the greedy parameters for which an API has no wildcard. The command adds no
// wildcard itself, because that also exposes the path without the parameter, and because gateway 1.1.0
// sends a wildcard's calls to another path of the backend.
func greedyPaths(api *v1alpha1.RestApi, d *document) (warnings []*input.Error) {
	served := map[operation]bool{}
	for _, op := range api.Spec.ForProvider.Operations {
		served[operationOf(op)] = true
	}
	var withWildcard, without []declaration
	for _, op := range d.declared {
		switch wildcard, ok := op.wildcard(); {
		case ok && !served[wildcard]:
			withWildcard = append(withWildcard, op)
		case !ok && hasGreedy.MatchString(op.path):
			without = append(without, op)
		}
	}
	const oneSegment = "the gateway matches only one segment for a greedy parameter, so deeper paths of %s get 404; "
	if len(withWildcard) > 0 {
		example, _ := withWildcard[0].wildcard()
		warnings = append(warnings, withWildcard[0].at.errorf(oneSegment+"on gateway 1.2.0 or later, change the manifest's path to a wildcard, such as %s", listOperations(withWildcard), example.path))
	}
	if len(without) > 0 {
		warnings = append(warnings, without[0].at.errorf(oneSegment+"give the document a path for each depth, with one parameter for each segment", listOperations(without)))
	}
	return warnings
}
