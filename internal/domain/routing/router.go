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

package routing

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Router says which route gets a call, as the router of gateway 1.2.0 does.
type Router struct{ byHost map[string]*tree }

// NewRouter returns a router with the routes of some deployed artifacts.
func NewRouter(routes []*Route) Router {
	byHost := map[string][]*Route{}
	for _, route := range routes {
		byHost[route.Key.Host] = append(byHost[route.Key.Host], route)
	}
	r := Router{byHost: map[string]*tree{}}
	for host, routes := range byHost {
		r.byHost[host] = newTree(routes)
	}
	return r
}

// RouterOf returns the router of a gateway that has some specs.
func RouterOf(specs map[ID]gateway.AnySpec) Router {
	var routes []*Route
	for _, id := range slices.SortedFunc(maps.Keys(specs), ID.compare) {
		if isDeployed(specs[id]) {
			routes = append(routes, RoutesOf(id, specs[id])...)
		}
	}
	return NewRouter(routes)
}

func isDeployed(spec gateway.AnySpec) bool {
	return spec != nil && spec.Summary().DeploymentState != gateway.StateUndeployed
}

// Takers returns the routes that rank highest for a call, and the virtual host that Envoy chooses. Envoy
// tries no other host if that one has no route.
func (r Router) Takers(method, host, path string, sent http.Header) (best []*Route, vhost string) {
	if vhost = r.vhostFor(strings.ToLower(host)); vhost == "" {
		return nil, ""
	}
	return r.byHost[vhost].takers(oneCall(method, path, sent)), vhost
}

func (r Router) vhostFor(host string) (best string) {
	if r.byHost[host] != nil {
		return host
	}
	bestFit := 0
	for vhost := range r.byHost {
		if fit := HostFit(vhost, host); fit > bestFit {
			best, bestFit = vhost, fit
		}
	}
	return best
}
