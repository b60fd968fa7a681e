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

package connection

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// knownArtifacts returns a table with the artifacts of a kind. The table has all writes of this provider, so a
// list is needed only after a start, and rarely afterwards.
func (g *Gateway) knownArtifacts(ctx context.Context, kind gateway.Kind) (*routing.Table[routeWatcher], error) {
	r := g.gate.routes
	if r.o.Snapshot {
		return g.snapshotArtifacts(ctx, kind)
	}
	// A list that has failed is repeated at once. One that is hidden from these credentials is not.
	due := func(k gateway.Kind) bool {
		_, hidden := r.hidden.Load(k)
		return k == kind && r.o.Now().Sub(r.table.Listed(k).Time) >= routeListPolls*r.o.DriftInterval && !(hidden && r.paused(k))
	}
	if !due(kind) {
		return r.table, nil
	}
	endWait := beginWait(ctx)
	defer endWait()
	return r.table, r.list(ctx, due)
}

// snapshotArtifacts decodes a kind's list once, however many artifacts a preview has.
func (g *Gateway) snapshotArtifacts(ctx context.Context, kind gateway.Kind) (*routing.Table[routeWatcher], error) {
	kept, _ := g.gate.listed.Load(kind)
	if table, ok := kept.(*routing.Table[routeWatcher]); ok {
		return table, nil
	}
	table := routing.NewTable(func(routeWatcher) {})
	listed, err := g.ListRouted(ctx, kind)
	if err == nil {
		table.StoreList(kind, table.Mark(time.Time{}), listed)
		g.gate.listed.Store(kind, table)
	}
	return table, err
}

// Namesake returns the artifact of a kind with a display name and version, as gateway.Routed spells them, or zero.
// Another client's change can take ten polls to show.
func (g *Gateway) Namesake(ctx context.Context, kind gateway.Kind, name string) (gateway.Routed, error) {
	table, err := g.knownArtifacts(ctx, kind)
	return table.Named(kind, name), err
}

// IsSoftDeleted reports whether the last response about a parent has shown it as soft-deleted. It sends a request
// only if the caller has a reason to suspect that, and the provider has no recent list. A failed list counts as no.
func (g *Gateway) IsSoftDeleted(ctx context.Context, p Parent, suspected bool) bool {
	table := g.gate.routes.table
	if suspected || g.gate.routes.o.Snapshot {
		table, _ = g.knownArtifacts(ctx, p.Kind)
	}
	return translate.IsSoftDeleted(table.Get(routing.ID{Kind: p.Kind, Handle: p.Handle}))
}

// SoftDeleted returns the soft-deleted artifacts of some kinds. A kind whose list fails has none.
func (g *Gateway) SoftDeleted(ctx context.Context, kinds ...gateway.Kind) (found []Parent) {
	for _, kind := range kinds {
		table, _ := g.knownArtifacts(ctx, kind)
		for _, r := range table.Select(func(r gateway.Routed) bool { return r.Kind == kind && translate.IsSoftDeleted(r) }) {
			found = append(found, Parent{Kind: kind, Handle: r.Metadata.Name})
		}
	}
	return found
}

// ConfirmSoftDeleted is IsSoftDeleted with a live read, for a write that depends on the answer.
func (g *Gateway) ConfirmSoftDeleted(ctx context.Context, p Parent) (bool, error) {
	if table, err := g.knownArtifacts(ctx, p.Kind); err != nil || !translate.IsSoftDeleted(table.Get(routing.ID{Kind: p.Kind, Handle: p.Handle})) {
		return false, err
	}
	artifact, err := g.GetArtifact(ctx, p.Kind, p.Handle)
	return err == nil && translate.IsSoftDeleted(artifact.Routed()), err
}

// reportSoftDelete enqueues the Subscriptions and ApiKeys of a parent when it is soft-deleted, and when it returns.
func (g *Gateway) reportSoftDelete(p Parent, softDeleted bool) {
	names := map[gateway.Kind][]types.NamespacedName{}
	g.withFamily(p, func(f *family) {
		if f.softDeleted == softDeleted {
			return
		}
		f.softDeleted = softDeleted
		for who := range f.children {
			// A child that follows a renamed API is created again, which is no sign of another client's deletions.
			g.gate.pool.families.byChild[who].orphaned = softDeleted
			names[who.Kind] = append(names[who.Kind], who.Name)
		}
	})
	for kind := range names {
		g.gate.pool.o.Enqueue(kind, gatewaycache.ExistenceChanged, names[kind])
	}
}
