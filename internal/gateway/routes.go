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

package gateway

import (
	"cmp"
	"context"
	"slices"
	"strings"
)

// A Route is a set of calls. The gateway accepts any number of artifacts with one route, deployed or
// not, and then picks the backend and the policies for those calls independently and at random.
type Route struct {
	Method, Path, Host string
	// Headers are the header matches, in a canonical form.
	Headers string
}

// anyHost is the gateway's default main host, unless its operator has configured another.
const anyHost = "*"

func (r Route) String() string {
	text := r.Method + " " + r.Path
	if r.Host != anyHost {
		text += " on host " + r.Host
	}
	return text
}

// Compare orders routes by path, method, host and headers.
func (r Route) Compare(other Route) int {
	return cmp.Or(cmp.Compare(r.Path, other.Path), cmp.Compare(r.Method, other.Method), cmp.Compare(r.Host, other.Host), cmp.Compare(r.Headers, other.Headers))
}

// ListRouted returns the routes of all artifacts of a kind.
func (c *Client) ListRouted(ctx context.Context, kind Kind) ([]Routed, error) {
	if a := kind.traits().artifact; a != nil {
		return a.listRouted(ctx, c)
	}
	return nil, nil
}

// anyArtifact is a kind of artifact, without the type of its spec.
type anyArtifact interface {
	route() artifactRoute
	listRouted(ctx context.Context, c *Client) ([]Routed, error)
}

type artifactOf[S ArtifactSpec[S]] struct{}

func (artifactOf[S]) route() artifactRoute {
	var spec S
	return spec.route()
}

func (artifactOf[S]) listRouted(ctx context.Context, c *Client) ([]Routed, error) {
	listed, err := ArtifactsOf[S](c).List(ctx)
	return RoutedOf(listed), err
}

// IsHidden reports whether an error says that a list is not shown to this client: the role is
// missing, a proxy does not pass the path on, or the gateway lacks the kind.
func IsHidden(err error) bool {
	return ReasonOf(err) == ReasonForbidden || LacksKind(err) || isUnknownRoute(AsError(err))
}

// RoutedOf returns the routes of some artifacts.
func RoutedOf[S ArtifactSpec[S]](artifacts []Artifact[S]) []Routed {
	all := make([]Routed, len(artifacts))
	for i := range artifacts {
		all[i] = artifacts[i].Routed()
	}
	return all
}

// Routed is an artifact of any kind, reduced to its identity and its routes.
type Routed struct {
	Kind     Kind
	Metadata Metadata
	// Name is the display name with the version, which is unique within a kind.
	Name     string
	Deployed bool
	Routes   []Route
}

// Routed returns the artifact's routes. Its state is that in status, because a create ignores
// spec.deploymentState.
func (a *Artifact[S]) Routed() Routed {
	s := a.Spec.Summary()
	if a.Status != nil {
		s.DeploymentState = cmp.Or(a.Status.State, s.DeploymentState)
	}
	return Routed{
		Kind: a.Spec.route().kind, Metadata: a.Metadata, Name: s.DisplayName + "/" + s.Version,
		Deployed: s.DeploymentState != StateUndeployed, Routes: a.Spec.routes(),
	}
}

// Routed returns the routes that the artifact has after the write.
func (w ArtifactWrite[S]) Routed() Routed {
	return (&Artifact[S]{Metadata: Metadata{Name: w.Name, Annotations: w.Annotations}, Spec: w.Spec}).Routed()
}

func newRoute(s Summary, method, path, host string) Route {
	if path = strings.TrimSuffix(s.ResolvedContext(), "/") + path; strings.Contains(path, "{") {
		// /books/{id} and /books/{isbn} match the same calls. A template expression is compared as text.
		segments := strings.Split(path, "/")
		for i, segment := range segments {
			if strings.HasPrefix(segment, "{") && strings.HasSuffix(segment, "}") && !strings.HasPrefix(segment, "{{") {
				segments[i] = "{param}"
			}
		}
		path = strings.Join(segments, "/")
	}
	return Route{Method: strings.ToUpper(method), Path: path, Host: host}
}

func hostsIn(list, fallback string) (hosts []string) {
	for host := range strings.SplitSeq(list, ";") {
		if host = strings.ToLower(strings.TrimSpace(host)); host != "" {
			hosts = append(hosts, host)
		}
	}
	if len(hosts) == 0 {
		return []string{fallback}
	}
	return hosts
}

func (s RestAPISpec) routes() (all []Route) {
	summary := s.Summary()
	hosts := hostsIn(summary.Vhost, anyHost)
	if s.Upstream.Sandbox != nil {
		hosts = append(hosts, hostsIn(cmp.Or(s.Vhosts, &Vhosts{}).Sandbox, "sandbox-*")...)
	}
	for _, o := range s.Operations {
		var headers []string
		if m := o.Match; m != nil {
			o.Method, o.Path = m.Method, m.Path.Value
			for _, h := range m.Headers {
				headers = append(headers, strings.ToLower(strings.TrimSpace(h.Name))+" "+cmp.Or(h.Type, "Exact")+" "+h.Value)
			}
			slices.Sort(headers)
		}
		for _, host := range hosts {
			r := newRoute(summary, o.Method, o.Path, host)
			r.Headers = strings.Join(headers, "\n")
			all = append(all, r)
		}
	}
	return all
}

func (s MCPSpec) routes() []Route {
	paths := []LLMRoute{{Path: "/mcp", Methods: []string{"GET", "POST", "DELETE"}}}
	if s.SpecVersion == "" || s.SpecVersion >= "2025-06-18" {
		paths = append(paths, LLMRoute{Path: "/.well-known/oauth-protected-resource", Methods: []string{"GET"}})
	}
	if slices.ContainsFunc(s.Policies, func(p Policy) bool { return strings.EqualFold(p.Name, "cors") }) {
		for i := range paths {
			paths[i].Methods = append(paths[i].Methods, "OPTIONS")
		}
	}
	return routesFor(s.Summary(), paths)
}

func (s LLMProviderSpec) routes() []Route {
	allowAll, exceptions := s.AccessControl.Mode != DenyAll, s.AccessControl.Exceptions
	paths := slices.Clone(exceptions)
	if allowAll {
		paths = append(paths, everyPath())
	}
	// A policy's path has a route of its own, unless access to the path is denied.
	for _, p := range s.policyPaths() {
		for _, method := range p.methods() {
			if slices.ContainsFunc(exceptions, func(e LLMRoute) bool { return e.covers(method, p.Path) }) != allowAll {
				paths = append(paths, LLMRoute{Path: p.Path, Methods: []string{method}})
			}
		}
	}
	return routesFor(s.Summary(), paths)
}

func (s LLMProxySpec) routes() []Route {
	return routesFor(s.Summary(), append(s.policyPaths(), everyPath()))
}

func everyPath() LLMRoute { return LLMRoute{Path: "/*", Methods: []string{"*"}} }

func routesFor(s Summary, paths []LLMRoute) (all []Route) {
	for _, host := range hostsIn(s.Vhost, anyHost) {
		for _, p := range paths {
			for _, method := range p.methods() {
				all = append(all, newRoute(s, method, p.Path, host))
			}
		}
	}
	return all
}

func (p LLMPolicies) policyPaths() (paths []LLMRoute) {
	for _, policy := range slices.Concat(p.OperationPolicies, p.Policies) {
		for _, path := range policy.Paths {
			paths = append(paths, path.LLMRoute)
		}
	}
	return paths
}

func (r LLMRoute) methods() []string {
	if slices.Contains(r.Methods, "*") {
		return []string{"GET", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"}
	}
	return r.Methods
}

func (r LLMRoute) covers(method, path string) bool {
	star := strings.LastIndex(r.Path, "*")
	return slices.Contains(r.methods(), method) && (r.Path == path || star >= 0 && strings.HasPrefix(path, r.Path[:star]))
}
