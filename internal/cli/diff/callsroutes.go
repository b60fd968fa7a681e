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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// routes returns the predicted write of an artifact, or nil.
func (it *item) routes() *writeplan.Artifact {
	if it.result == nil {
		return nil
	}
	return it.result.Artifact
}

// A routeJudge judges the routes of each gateway as they would be after several writes, because one
// write may free a route for another.
type routeJudge struct {
	*preview

	// artifacts are the items to judge that have routes.
	artifacts map[*site][]*item
}

func (p *preview) newRouteJudge(ctx context.Context, items []*item) routeJudge {
	j := routeJudge{preview: p, artifacts: map[*site][]*item{}}
	for _, it := range items {
		if gateway.Kind(it.Kind).IsRouted() && it.connection != nil {
			p.readRoutes(ctx, it)
			j.artifacts[it.site] = append(j.artifacts[it.site], it)
		}
	}
	return j
}

func (p *preview) readRoutes(ctx context.Context, it *item) {
	if it.site.routes != nil {
		return
	}
	it.site.routes = map[routing.ID]gateway.Routed{}
	for _, kind := range gateway.KindsWithRoutes() {
		listed, err := it.connection.ListRouted(ctx, kind)
		if err != nil && !gateway.IsHidden(err) {
			p.env.Log.Errorf("cannot check for shared routes: %s", err)
			return
		}
		for _, a := range listed {
			it.site.routes[routing.IDOf(a)] = a
		}
	}
}

// A routeTable has the artifacts of a gateway, and finds them by route.
type routeTable struct {
	artifacts map[routing.ID]gateway.Routed
	byRoute   map[gateway.Route][]routing.ID
}

func (t routeTable) conflicts(id routing.ID, routes []gateway.Route) []routing.Conflict {
	others := map[routing.ID]gateway.Routed{}
	for _, r := range routes {
		for _, other := range t.byRoute[r] {
			others[other] = t.artifacts[other]
		}
	}
	return routing.Conflicts(id, routes, maps.Values(others))
}

// blocking returns the routes that a refused write wants, and that other artifacts have.
func (t routeTable) blocking(it *item) []routing.Conflict {
	r := it.plan.Result
	if r == nil || r.Artifact == nil || !it.isRefusedOrConflict() {
		return nil
	}
	return t.conflicts(routing.IDOf(r.Artifact.After), routing.Added(r.Artifact.After, r.Artifact.Before))
}

// isSwap reports whether the artifacts that block a refused write wait for its routes in turn. The provider
// then sends the write, and learns of the gateway's refusal.
func (t routeTable) isSwap(it *item, items []*item) bool {
	for queue := []*item{it}; len(queue) > 0; queue = queue[1:] {
		for _, c := range t.blocking(queue[0]) {
			i := slices.IndexFunc(items, func(holder *item) bool {
				return routing.ID{Kind: gateway.Kind(holder.Kind), Handle: holder.handle} == routing.IDOf(c.With)
			})
			if i < 0 {
				continue
			} else if items[i] == it {
				return true
			}
			queue, items = append(queue, items[i]), slices.Delete(slices.Clone(items), i, i+1)
		}
	}
	return false
}

// after returns the artifacts of a gateway after the writes that are not refused yet.
func (j routeJudge) after(s *site) routeTable {
	t := routeTable{artifacts: maps.Clone(s.routes), byRoute: map[gateway.Route][]routing.ID{}}
	for _, it := range j.artifacts[s] {
		if it.routes() != nil {
			t.artifacts[routing.IDOf(it.routes().After)] = it.routes().After
		}
	}
	for id, a := range t.artifacts {
		for _, r := range a.Routes {
			t.byRoute[r] = append(t.byRoute[r], id)
		}
	}
	return t
}

// refuseHeld refuses the writes that add a route which another artifact has and keeps. A refused write
// keeps its former routes, which may refuse another.
func (j routeJudge) refuseHeld() {
	for again := true; again; {
		again = j.refuse(func(s *site, c routing.Conflict) bool {
			return c.IsHeldBy(s.routes[routing.IDOf(c.With)])
		})
	}
}

// refuseContested refuses, of two writes that add one route, the later in the report.
func (j routeJudge) refuseContested() bool {
	return j.refuse(func(*site, routing.Conflict) bool { return true })
}

func (j routeJudge) refuse(counts func(*site, routing.Conflict) bool) (refused bool) {
	for s, items := range j.artifacts {
		after := j.after(s)
		for _, it := range slices.Backward(items) {
			if it.routes() == nil {
				continue
			}
			id := routing.IDOf(it.routes().After)
			found := after.conflicts(id, routing.Added(it.routes().After, it.routes().Before))
			found = append(found, routing.SpellingConflicts(id, routing.NewSpellings(it.routes().After, maps.Values(s.routes)), maps.Values(after.artifacts))...)
			if found = slices.DeleteFunc(found, func(c routing.Conflict) bool { return !counts(s, c) }); len(found) > 0 {
				it.addRivals(found)
				j.explain(it, routeProblem(it.routes().After, found))
				after.artifacts[id], refused = s.routes[id], true
			}
		}
	}
	return refused
}

func (it *item) addRivals(found []routing.Conflict) {
	for _, c := range found {
		it.rivals = append(it.rivals, reference{kind: string(c.With.Kind), name: c.With.Metadata.Name})
	}
}

func routeProblem(desired gateway.Routed, found []routing.Conflict) *rules.Problem {
	for _, c := range found {
		if c.Spelling == "" && c.With.Kind == desired.Kind && c.With.Name == desired.Name {
			// That usually is the same artifact under another handle, as the provider says too.
			return rules.Problemf(v1alpha1.ReasonConflict, "the object %s at the gateway has the displayName and version %q too; change one of the two", c.With.Metadata.Name, desired.Name)
		}
	}
	c := found[0]
	return rules.Problemf(v1alpha1.ReasonRouteConflict, "%s has %s; %s", routing.IDOf(c.With), c.Subject(), c.Remedy())
}

// reportSharedRoutes reports the routes that artifacts share already, and still would after all writes. It
// also reports a taken route that a refused write wants, since the provider checks routes before it writes.
func (p *preview) reportSharedRoutes(ctx context.Context) {
	j := p.newRouteJudge(ctx, p.items)
	for s, items := range j.artifacts {
		after := j.after(s)
		for _, it := range items {
			if found := after.blocking(it); len(found) > 0 && !after.isSwap(it, items) {
				if problem := routeProblem(it.plan.Result.Artifact.After, found); string(problem.Reason) != it.reason {
					it.addRivals(found)
					p.explain(it, problem)
				}
			}
			id := routing.ID{Kind: gateway.Kind(it.Kind), Handle: it.handle}
			if found := after.conflicts(id, after.artifacts[id].Routes); len(found) > 0 && (it.action() == Unchanged || it.action() == Update) {
				problem := rules.Problemf(v1alpha1.ReasonRouteConflict, "%s has the route %s too, so calls can get the backend and the policies of either; %s",
					routing.IDOf(found[0].With), found[0].Route, found[0].Remedy())
				if it.action() == Update {
					it.note(problem.Message) // An existing overlap blocks no edit.
				} else {
					it.addRivals(found)
					p.explain(it, problem)
				}
			}
		}
	}
}
