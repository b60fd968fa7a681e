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
	"maps"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote/celnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkSpecs notes the specs that the gateway does not serve as they read.
func checkSpecs(out findings, f *facts) {
	out.needs(f, "the specs of some or all APIs", gateway.RoutedKinds()...)
	g := specnote.Gateway{
		Specs:        map[routing.ID]gateway.AnySpec{},
		HasModels:    f.HasModels(),
		OtherVersion: f.HasAgents() || f.generation == gateway.GenerationInPlace || out.report.Gateway.Version == version110,
	}
	if f.config != nil && f.config.Settings.Gateway != nil {
		g.InvocationURL = f.config.Settings.Gateway.InvocationURL
	}
	for _, a := range f.Artifacts {
		g.Specs[routing.ID{Kind: a.Kind(), Handle: a.Metadata.Name}] = a.Spec
	}
	objects, softDeleted := map[specnote.Note][]Object{}, f.SoftDeleted()
	for id, notes := range g.Notes() {
		if softDeleted[gateway.APIKeyParent{Kind: id.Kind, Handle: id.Handle}] {
			continue // There is no spec to correct.
		}
		for _, n := range append(notes, celnote.Notes(g.Specs[id])...) {
			if !n.OnSubscriptions { // checkPolicies and checkLimiters report those.
				objects[n] = append(objects[n], Object{Kind: id.Kind, Name: id.Handle})
			}
		}
	}
	for _, t := range f.Templates {
		for _, n := range specnote.OfTemplate(t.Spec) {
			objects[n] = append(objects[n], Object{Kind: gateway.KindLLMProviderTemplate, Name: t.Metadata.Name})
		}
	}
	for _, n := range slices.SortedFunc(maps.Keys(objects), func(a, b specnote.Note) int { return cmp.Compare(a.String(), b.String()) }) {
		out.group(Note, n.Field+" "+n.Effect, sentence(n.Correction), objects[n])
	}
}
