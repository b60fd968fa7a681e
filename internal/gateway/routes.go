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
	"regexp"
	"strings"
)

// A Route is a set of calls, in one spelling for all that the router treats alike. The gateway accepts
// any number of artifacts with one route, deployed or not. Those calls can then get the backend of one
// and the policies of another.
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
	if !kind.HasRoutes() {
		return nil, nil
	}
	listed, err := c.ListArtifacts(ctx, kind)
	all := make([]Routed, len(listed))
	for i := range listed {
		all[i] = listed[i].Routed()
	}
	return all, err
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
	// IgnoresUndeploy is true for a GraphQL API that the gateway serves although its spec says undeployed. Only
	// this client's writes end its calls: see park.
	IgnoresUndeploy bool
	Routes          []Route
	// Spellings are the artifact's hosts as the router has them. An undeployed artifact has none.
	Spellings []string
}

// Routed returns the artifact's routes. Its state is that in status, because a create ignores
// spec.deploymentState.
func (a *AnyArtifact) Routed() Routed {
	s := a.Spec.Summary()
	if a.Status != nil {
		s.DeploymentState = cmp.Or(a.Status.State, s.DeploymentState)
	}
	r := Routed{
		Kind: a.Kind(), Metadata: a.Metadata, Name: s.DisplayName + "/" + s.Version,
		Deployed: s.DeploymentState != StateUndeployed, Routes: a.Spec.routes(),
	}
	if r.Deployed {
		r.Spellings = Spellings(a.Spec)
		r.IgnoresUndeploy = r.Kind == KindGraphQLAPI && a.Spec.Summary().DeploymentState == StateUndeployed
	}
	return r
}

// Spellings returns the hosts of a spec as it spells them. It leaves out *, which the router always has, and those
// with a template expression or a variable.
func Spellings(spec AnySpec) (hosts []string) {
	list := spec.Summary().Vhost
	if api, ok := spec.(RestAPISpec); ok && api.Upstream.Sandbox != nil {
		list += ";" + cmp.Or(cmp.Or(api.Vhosts, &Vhosts{}).Sandbox, "sandbox-*")
	}
	for host := range strings.SplitSeq(list, ";") {
		if host = strings.TrimSpace(host); host != "" && host != anyHost && !strings.ContainsAny(host, "{}") {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

// Routed returns the artifact's routes.
func (a *Artifact[S]) Routed() Routed { return a.asAny().Routed() }

// Routed returns the routes that the artifact has after the write.
func (w ArtifactWrite[S]) Routed() Routed {
	return (&Artifact[S]{Metadata: Metadata{Name: w.Name, Annotations: w.Annotations}, Spec: w.Spec}).Routed()
}

// parameters matches a run of path parameters, or a template expression.
var parameters = regexp.MustCompile(`\{\{.*?\}\}|(\{[^{}]+\})+`)

// PathParameter stands for the parameters in a path, whose names the router ignores.
const PathParameter = "{param}"

// WithoutParameterNames spells /books/{id}.json and /books/{isbn}.json alike. A template expression
// stays as it is.
func WithoutParameterNames(path string) string {
	if !strings.Contains(path, "{") {
		return path
	}
	return parameters.ReplaceAllStringFunc(path, func(found string) string {
		if strings.HasPrefix(found, "{{") {
			return found
		}
		return PathParameter
	})
}

// routesOf returns the routes of an artifact's operations under each of its hosts.
func routesOf(s Summary, hosts []string, operations []ServedOperation) (all []Route) {
	context := s.ResolvedContext()
	if context == "/" {
		context = ""
	}
	for _, o := range operations {
		path, under := context+o.Path, hosts
		// The gateway names a route method|path|host, and reads the host back from that name.
		if _, rest, ok := strings.Cut(path, "|"); ok && !strings.Contains(path, "{{") {
			host, _, _ := strings.Cut(rest, "|")
			under = hostsIn(host, "")
		}
		r := Route{Method: o.Method, Path: WithoutParameterNames(path), Headers: o.HeaderKey()}
		for _, r.Host = range under {
			all = append(all, r)
			// The path / takes the context without a slash too. A * in a context is no wildcard.
			if o.Path == "/" && context != "" && !strings.HasSuffix(context, "/*") {
				all = append(all, Route{Method: r.Method, Path: WithoutParameterNames(context), Host: r.Host, Headers: r.Headers})
			}
		}
	}
	return all
}

// Hosts returns the main hosts as routes spell them. The gateway's default is *.
func (s Summary) Hosts() []string { return hostsIn(s.Vhost, anyHost) }

// hostsIn drops the port *, because a host without a port stands for all ports.
func hostsIn(list, fallback string) (hosts []string) {
	for host := range strings.SplitSeq(list, ";") {
		if host = strings.ToLower(strings.TrimSpace(host)); host != "" {
			hosts = append(hosts, strings.TrimSuffix(host, ":*"))
		}
	}
	if len(hosts) == 0 {
		return []string{fallback}
	}
	return hosts
}

func mainRoutes(s Summary, operations []ServedOperation) []Route {
	return routesOf(s, s.Hosts(), operations)
}

func (s RestAPISpec) routes() []Route {
	summary := s.Summary()
	hosts := summary.Hosts()
	if s.Upstream.Sandbox != nil {
		hosts = append(hosts, hostsIn(cmp.Or(s.Vhosts, &Vhosts{}).Sandbox, "sandbox-*")...)
	}
	return routesOf(summary, hosts, s.Served())
}

func (s MCPSpec) routes() []Route { return mainRoutes(s.Summary(), s.Served()) }

func (s LLMProviderSpec) routes() []Route { return mainRoutes(s.Summary(), s.Served()) }

func (s LLMProxySpec) routes() []Route { return mainRoutes(s.Summary(), s.Served()) }
