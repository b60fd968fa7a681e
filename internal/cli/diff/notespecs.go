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

package diff

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote/celnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// noteSpecs adds the notes on each artifact, as it and its gateway would be after all writes.
func (p *preview) noteSpecs(ctx context.Context, pruned []*item) {
	// The provider configs of one gateway can differ in their invocationURL.
	type view struct {
		site          *site
		invocationURL string
	}
	views := map[view][]*item{}
	for _, it := range slices.Concat(pruned, p.items) {
		it.noteTemplate()
		if _, ok := it.servedAs(); ok && (!it.Pruned || it.action() == Delete) {
			v := view{it.site, it.connection.InvocationURL()}
			views[v] = append(views[v], it)
		}
	}
	for v, items := range views {
		at := items[0].connection
		_, noAgents := at.ListArtifacts(ctx, gateway.KindAgent) // The snapshot has this list.
		_, noModels := at.ListArtifacts(ctx, gateway.KindModelEndpoint)
		g := specnote.Gateway{
			Specs: p.specsAfter(ctx, v.site, at.Client), InvocationURL: v.invocationURL, HasModels: noModels == nil,
			OtherVersion: noAgents == nil || at.ServesMixedSchemes() || at.Generation() == connection.GenerationInPlace,
		}
		p.noteHandovers(v.site, items, g)
		notes := p.provenNotes(v.site, g)
		for _, it := range items {
			if id, _ := it.servedAs(); g.Specs[id] != nil && !it.Pruned && (!it.retracted || it.writes()) {
				it.noteBypasses(v.site.specsBefore[id], g.Specs[id])
				it.noteSpec(g.Specs[id], slices.DeleteFunc(slices.Clone(notes[id]), func(n specnote.Note) bool { return p.restsOnUnknown(it, n) }))
			}
		}
	}
}

// provenNotes returns a gateway's notes without those that an unknown policy, path or choice may cause, in its
// own artifact or in another.
func (p *preview) provenNotes(s *site, g specnote.Gateway) specnote.ByArtifact {
	all, known := g.Notes(), g
	known.Specs = maps.Clone(g.Specs)
	for _, it := range p.items {
		if id, ok := it.servedAs(); ok && it.site == s && it.unknowns.has(reachesNotes) {
			delete(known.Specs, id)
		}
	}
	if len(known.Specs) == len(g.Specs) {
		return all
	}
	proven := known.Notes()
	for id := range all {
		// A note on a URL reads nothing else.
		all[id] = slices.DeleteFunc(all[id], func(n specnote.Note) bool {
			return !strings.Contains(n.Field, ".url") && !slices.Contains(proven[id], n)
		})
	}
	return all
}

// restsOnUnknown reports whether a note may be about a field that makeUpValues has left out.
func (p *preview) restsOnUnknown(it *item, n specnote.Note) bool {
	return n.Lacks != "" && slices.ContainsFunc(p.items, func(cause *item) bool {
		return (cause == it || n.Circumstantial) && cause.unknowns.hasField(n.Lacks)
	})
}

// servedAs returns the artifact that an item writes or leaves as it is. A refused spec has none.
func (it *item) servedAs() (routing.ID, bool) {
	if a := it.routes(); a != nil {
		return routing.IDOf(a.After), true
	}
	id := routing.ID{Kind: gateway.Kind(it.Kind), Handle: it.handle}
	return id, id.Kind.IsRouted() && id.Handle != "" && !it.isRefusedOrConflict()
}

func listSpecs(ctx context.Context, at *gateway.Client) map[routing.ID]gateway.AnySpec {
	specs := map[routing.ID]gateway.AnySpec{}
	for _, kind := range gateway.KindsWithRoutes() {
		// The snapshot has these lists, without the pruned objects, and readRoutes has reported any failure.
		listed, _ := at.ListArtifacts(ctx, kind)
		for _, a := range listed {
			specs[routing.ID{Kind: kind, Handle: a.Metadata.Name}] = a.Spec
		}
	}
	return specs
}

// readSpecs must be called before the snapshot hides a pruned artifact.
func (s *site) readSpecs(ctx context.Context, at *gateway.Client) {
	if s.specsBefore == nil {
		s.specsBefore = listSpecs(ctx, at)
	}
}

func (p *preview) specsAfter(ctx context.Context, s *site, at *gateway.Client) map[routing.ID]gateway.AnySpec {
	specs := listSpecs(ctx, at)
	if s.specsBefore == nil {
		s.specsBefore = maps.Clone(specs) // Nothing is pruned.
	}
	for _, it := range p.items {
		if a := it.routes(); a != nil && it.site == s {
			specs[routing.IDOf(a.After)] = a.Spec
		}
	}
	return specs
}

func (it *item) noteSpec(spec gateway.AnySpec, notes []specnote.Note) {
	for _, n := range slices.Concat(notes, celnote.Notes(spec)) {
		// A correct spec would otherwise appear in the review of every other change.
		if !n.Circumstantial || it.routes() != nil {
			it.note(n.String())
		}
	}
}

func (it *item) noteTemplate() {
	t, ok := it.mg.(*v1alpha1.LlmProviderTemplate)
	if !ok || it.Pruned || isPaused(t) || it.unknowns.hasField("resourceMappings") {
		return
	}
	// The controller has reported any error.
	if body, err := translate.LLMProviderTemplate(it.handle, t.Spec.ForProvider, ""); err == nil {
		it.note(specnote.Texts(specnote.OfTemplate(body.Spec))...)
	}
}
