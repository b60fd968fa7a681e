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

package emulator

import "slices"

// Restart gives the router the database's content at once, as a start of the gateway's controller
// does: every artifact is rendered with the current secrets, templates and LLM providers, and no
// lost event matters any more. An artifact that CanRestart reports is left out.
//
// Before 2.0.0-alpha, some routes are wrong until the next write of any artifact. A real controller makes up for
// that by itself if such a write was less than two minutes ago, which is not emulated.
func (g *Gateway) Restart() {
	s := g.store
	s.lock()
	defer s.mu.Unlock()
	s.events.waiting = nil
	if s.loadEverything(); s.version.since200() {
		return
	}
	s.router.withheld = map[*servedArtifact][]route{}
	for _, a := range s.apis {
		s.router.startWith(a.uuid, s.firstAPIRoutes(a.doc.Spec))
	}
	for kind, rows := range s.artifacts {
		for _, a := range rows {
			if s.router.artifacts[a.uuid] != nil {
				s.router.startWith(a.uuid, s.firstArtifactRoutes(kind, a))
			}
		}
	}
}

// firstAPIRoutes returns the routes in Envoy's first snapshot, which a controller makes before it renders the specs.
func (s *store) firstAPIRoutes(spec apiSpec) []route {
	timeouts := []*resilience{spec.Resilience}
	for _, o := range spec.Operations {
		timeouts = append(timeouts, o.Resilience)
	}
	routes := apiRoutes(spec)
	if !translates(routes, value(spec.UpstreamDefinitions), timeouts) {
		return nil
	}
	return s.version.withoutMisnamed(routes, spec.Upstream.Sandbox != nil || len(value(spec.UpstreamDefinitions)) > 0)
}

func (s *store) firstArtifactRoutes(kind Kind, a *artifactRow) []route {
	b, spec := a.built, a.doc.Spec
	b.spec = spec
	routes, definitions := artifactRoutes(kind, b), value(spec.UpstreamDefinitions)
	if kind == Agents {
		definitions = slices.DeleteFunc(slices.Clone(definitions), func(d upstreamDefinition) bool { return d.Name != value(value(spec.Upstream).Ref) })
	}
	if !translates(routes, definitions, []*resilience{spec.Resilience}) {
		return nil
	}
	return s.version.withoutMisnamed(routes, len(definitions) > 0 || len(spec.providers()) > 1)
}

// translates is false if an expression keeps a URL or a duration from being parsed. The artifact then has no routes.
func translates(routes []route, definitions []upstreamDefinition, timeouts []*resilience) bool {
	var texts []string
	for _, r := range timeouts {
		texts = append(texts, value(value(r).Timeout), value(value(r).IdleTimeout))
	}
	for _, d := range definitions {
		texts = append(texts, value(value(d.Timeout).Connect))
		for _, target := range d.Upstreams {
			texts = append(texts, target.URL)
		}
	}
	return !slices.ContainsFunc(texts, templated) &&
		!slices.ContainsFunc(routes, func(r route) bool { return r.providers == nil && r.upstream.hostname == "" })
}

// withoutMisnamed drops the routes to which a starting gateway 1.2.0 gives other names, or other clusters, than its
// policy engine knows. Their calls get 404 here, and 404, 500 or 503 there.
func (v Version) withoutMisnamed(routes []route, policyPicksCluster bool) []route {
	switch {
	case v.before120() || v.newer():
		return routes
	case policyPicksCluster, slices.ContainsFunc(routes, func(r route) bool { return r.vhost != routes[0].vhost }):
		return nil
	}
	return slices.DeleteFunc(routes, func(r route) bool { return len(r.headers) > 0 })
}

// startWith leaves an artifact only the routes that are also among its first ones, with the upstreams of those.
func (r *router) startWith(id string, first []route) {
	a := r.artifacts[id]
	if a == nil {
		return
	}
	upstreams := map[string]destination{}
	for _, f := range first {
		upstreams[f.key()] = f.upstream
	}
	r.withheld[a], a.routes = a.routes, nil
	for _, kept := range r.withheld[a] {
		if upstream, ok := upstreams[kept.key()]; ok {
			kept.upstream = upstream
			a.routes = append(a.routes, kept)
		}
	}
}

func (r *router) rebuild() {
	for a, routes := range r.withheld {
		a.routes = routes
	}
	r.withheld = nil
}
