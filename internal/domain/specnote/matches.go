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
	"cmp"
	"fmt"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func invalidExpressions(spec gateway.AnySpec) []Note {
	s, _ := spec.(gateway.RestAPISpec)
	return NewInvalidExpressions(s, nil)
}

// NewInvalidExpressions returns a note for each header match that the router cannot compile, and would get from a
// write. One that the router has already must not hold back edits such as a new authentication policy.
// Observed is nil for a create, which the gateway deploys whatever its deploymentState.
func NewInvalidExpressions(desired gateway.RestAPISpec, observed *gateway.RestAPI) (notes []Note) {
	if observed != nil && desired.DeploymentState == gateway.StateUndeployed {
		return nil
	}
	deployed := map[string]bool{}
	if observed != nil && observed.Routed().Deployed {
		for _, o := range observed.Spec.Served() {
			for _, h := range o.Headers {
				deployed[h.Value] = deployed[h.Value] || h.Type == gateway.MatchExpression
			}
		}
	}
	for i, o := range desired.Operations {
		for j, h := range cmp.Or(o.Match, &gateway.OperationMatch{}).Headers {
			if fault := h.SyntaxError(); fault != "" && !deployed[h.Value] {
				notes = append(notes, Note{
					Effect:     "does not compile (" + fault + "), which makes the router refuse the routes of all APIs",
					Correction: "use the syntax of RE2, which has no lookahead, lookbehind or backreference; to exclude a value, give it an operation of its own",
				}.at(fmt.Sprintf("operations[%d].match.headers[%d].value", i, j)))
			}
		}
	}
	return notes
}

func misreadHosts(spec gateway.AnySpec) (notes []Note) {
	check := func(field, hosts string) {
		for host := range strings.SplitSeq(translate.WithoutUnknownValues(hosts), ";") {
			if host != strings.ToLower(host) {
				notes = append(notes, Note{
					Effect:     "has capitals, and the router refuses the routes of all APIs as soon as two spell one host differently",
					Correction: "write the host in lower case, in all APIs at once",
				}.at(field))
			}
			if !routing.IsPlainHost(strings.TrimSpace(host)) {
				notes = append(notes, Note{
					Effect:     "has a star that is taken as text, so no call matches that host",
					Correction: "use one star, at the start or the end, as in *.example.org or *.example.org:8443",
				}.at(field))
			}
		}
	}
	check(hostField(spec), spec.Summary().Vhost)
	if s, _ := spec.(gateway.RestAPISpec); s.Vhosts != nil && s.Upstream.Sandbox != nil {
		check("vhosts.sandbox", s.Vhosts.Sandbox)
	}
	return notes
}
