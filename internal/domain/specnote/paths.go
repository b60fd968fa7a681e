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

const elsewhere = " get 404, or take a wider route without this path's policies or denial"

var misreadings = map[routing.Misreading]string{
	routing.AsText:          "is taken as text, because the router knows only plain paths, {name} and a final /*, so its calls" + elsewhere,
	routing.AsOneSegment:    "has more than a name in braces, which is taken as text: the parameter matches only one segment, so deeper calls" + elsewhere,
	routing.AsAnyValue:      "has more than a name in braces, which is taken as text, so the parameter matches any value",
	routing.ParameterAsText: "has a parameter before /*, which the gateway takes for literal text, so its calls" + elsewhere,
	routing.PrefixAsExact:   "has the type PathPrefix, which the gateway ignores, so calls below it" + elsewhere,
}

// IsOfGreedyParameter is true for the note that a parameter matches only one segment.
func (n Note) IsOfGreedyParameter() bool { return n.Effect == misreadings[routing.AsOneSegment] }

// misreadPath returns no note for a path that the router understands.
func misreadPath(path string, r routing.Reading) []Note {
	if r.Misreading == routing.Understood {
		return nil
	}
	n := Note{Field: "the path " + path, Effect: misreadings[r.Misreading], Correction: "write " + strings.Join(r.Meanings(path), ", and ")}
	switch base, wildcard := strings.CutSuffix(r.Meant, "/*"); {
	case wildcard && routing.HasParameter(base):
		n.Correction = fmt.Sprintf("write a path for each depth, such as %s/{a} and %[1]s/{a}/{b}, and protect any wider route, which gets the deeper calls", base)
	case strings.HasPrefix(path, r.Meant+"?"):
		n.Correction += ", which takes calls with any query"
	}
	if translate.HasUnknownValue(path) {
		n.Lacks = "path" // Only diff knows whether <id> is a placeholder.
	}
	return []Note{n}
}

// misreadBases checks the paths that the gateway puts before others. They can have no wildcard.
func misreadBases(spec gateway.AnySpec) (notes []Note) {
	check := func(parent, field, path string, takesParameters bool) {
		r := routing.ReadPath(path)
		if r.Misreading == routing.Understood && !strings.HasSuffix(path, "/*") && (takesParameters || !routing.HasParameter(path)) {
			return
		}
		n := Note{Effect: "is taken as text, but is no plain path", Correction: "write " + cmp.Or(strings.TrimSuffix(r.Meant, "/*"), "/"), Lacks: field}
		if routing.HasParameter(r.Meant) {
			n.Correction = "end it before the part that varies, and put that part into the paths below it, as {name}"
		}
		notes = append(notes, n.at(parent+field))
	}
	// A context's parameter works only for the operations that have one too.
	context := routing.ContextOf(spec)
	check("", "context", context, routing.HasParameter(context) && !slices.ContainsFunc(spec.Served(), func(o gateway.ServedOperation) bool { return !routing.HasParameter(o.Path) }))
	for i, d := range spec.Summary().UpstreamDefinitions {
		check(fmt.Sprintf("upstreamDefinitions[%d].", i), "basePath", d.BasePath, false)
	}
	agent, _ := spec.(gateway.AgentSpec)
	for i, t := range agent.A2A.OperationConfigs.Transports {
		check(fmt.Sprintf("a2a.operationConfigs.transports[%d].", i), "pathPrefix", t.PathPrefix, false)
	}
	if cards := agent.A2A.AgentCard; cards != nil && cards.Public != nil {
		check("a2a.agentCard.public.", "path", cards.Public.Path, false)
	}
	return notes
}

// OfTemplate returns the notes on a template, whose resources become routes of the LLM providers that use it.
func OfTemplate(t gateway.LLMProviderTemplateSpec) (notes []Note) {
	if t.ResourceMappings == nil {
		return nil
	}
	for _, m := range t.ResourceMappings.Resources {
		for _, n := range misreadPath(m.Resource, routing.ReadPath(m.Resource)) {
			n.Effect = "is taken as text by the router, so calls that take a wider route are counted without this resource mapping"
			notes = append(notes, n)
		}
	}
	return merge(notes)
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
