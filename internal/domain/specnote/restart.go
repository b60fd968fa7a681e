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
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// AfterRestart belongs to every advice to restart the gateway's controller.
const AfterRestart = "after a restart, change spec.forProvider.annotations of any one API, so that the gateway rebuilds all routes"

func brokenByRestart(g Gateway, out ByArtifact) {
	if g.HasModels {
		return
	}
	mayBe120 := !g.OtherVersion
	for id := range g.Specs {
		mayBe120 = mayBe120 && !id.Kind.IsOptional() // Gateway 1.2.0 lacks those kinds.
	}
	for id, spec := range g.Specs {
		out.add(id, OfRestart(spec, mayBe120)...)
	}
}

// OfRestart returns the notes on a spec whose routes are wrong between a start of the gateway's controller and the
// next write of any artifact.
func OfRestart(spec gateway.AnySpec, mayBe120 bool) (notes []Note) {
	if field := lostBy120(spec); field != "" && mayBe120 {
		notes = append(notes, Note{
			Effect:     "makes calls fail when the controller of gateway 1.2.0 restarts, until an API is written",
			Correction: AfterRestart, Circumstantial: true,
		}.at(field))
	}
	correction := "write the value itself, or " + AfterRestart
	if kindOf(spec) == gateway.KindLLMProvider && hasExpression(spec.Summary().ResolvedContext()) {
		// A proxy keeps its copy of the unrendered context until its own next write.
		correction += "; change each LLM proxy that uses this provider too"
	}
	for _, n := range unrendered(spec) {
		n.Effect = "has a template expression, which makes calls fail or take another route when the gateway's controller restarts, until an API is written"
		n.Correction, n.Circumstantial = correction, true
		notes = append(notes, n)
	}
	return merge(notes)
}

// lostBy120 returns the first field that gateway 1.2.0 gets wrong after a start, or "". See
// https://github.com/wso2/api-platform/issues/3197, which 2026.09.24 has fixed.
func lostBy120(spec gateway.AnySpec) string {
	switch s := spec.Summary(); {
	case s.Sandbox != nil:
		return "upstream.sandbox"
	case len(s.UpstreamDefinitions) > 0:
		return "upstreamDefinitions"
	case len(s.Hosts()) > 1:
		return hostField(spec)
	case len(providersOf(spec)) > 1:
		return "additionalProviders"
	}
	if i := slices.IndexFunc(spec.Served(), func(o gateway.ServedOperation) bool { return len(o.Headers) > 0 }); i >= 0 {
		return fmt.Sprintf("operations[%d].match.headers", i)
	}
	return ""
}

func hasExpression(texts ...string) bool {
	return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, translate.ExpressionStart) })
}

// expressions collects the fields that have a template expression.
type expressions []Note

func (e *expressions) in(field string, texts ...string) {
	if hasExpression(texts...) {
		*e = append(*e, Note{}.at(field))
	}
}

func (e *expressions) inTimeouts(field string, r *gateway.Resilience) {
	if r != nil {
		e.in(field, r.Timeout, r.IdleTimeout)
	}
}

// unrendered returns the fields with an expression that Envoy gets. A starting controller makes Envoy's snapshot
// before it renders the specs, and the policy engine's afterwards, so policies and credentials are safe. See
// https://github.com/wso2/api-platform/blob/gateway/v2026.09.24/gateway/gateway-controller/cmd/controller/main.go.
func unrendered(spec gateway.AnySpec) (found expressions) {
	s := spec.Summary()
	found.inBackends(spec)
	found.in("context", s.Context)
	if strings.Contains(s.Context, "$version") {
		found.in("version", s.Version)
	}
	found.in(hostField(spec), s.Vhost)
	found.inTimeouts("resilience", s.Resilience)
	if own, ok := spec.(gateway.RestAPISpec); ok {
		if s.Sandbox != nil && own.Vhosts != nil {
			found.in("vhosts.sandbox", own.Vhosts.Sandbox)
		}
		for i, o := range own.Operations {
			found.inTimeouts(fmt.Sprintf("operations[%d].resilience", i), o.Resilience)
		}
	}
	for i, o := range spec.Served() {
		if texts := []string{o.Method, o.Path, o.HeaderKey()}; kindOf(spec) == gateway.KindRestAPI {
			found.in(fmt.Sprintf("operations[%d]", i), texts...)
		} else if hasExpression(texts...) {
			found = append(found, Note{Field: "a path of the spec"})
		}
	}
	return found
}

func (e *expressions) inBackends(spec gateway.AnySpec) {
	s, named := spec.Summary(), map[string]bool{}
	for _, b := range backendsOf(spec) {
		// The gateway drops a URL's query and fragment.
		if end := strings.IndexAny(b.URL, "?#"); end >= 0 {
			b.URL = b.URL[:end]
		}
		e.in(b.field+".url", b.URL)
		e.in(b.field+".ref", b.Ref)
		_, definition := routing.Backend(s, b.Upstream)
		named[definition.Name] = true
	}
	for i, d := range s.UpstreamDefinitions {
		field := fmt.Sprintf("upstreamDefinitions[%d]", i)
		if named[d.Name] {
			e.in(field+".basePath", d.BasePath)
		} else if kindOf(spec) == gateway.KindAgent {
			continue // Only the other kinds get a cluster for each definition.
		}
		e.in(field+".name", d.Name)
		e.in(field+".timeout.connect", cmp.Or(d.Timeout, &gateway.UpstreamTimeout{}).Connect)
		for j, target := range d.Upstreams {
			e.in(fmt.Sprintf("%s.upstreams[%d].url", field, j), target.URL)
		}
	}
}
