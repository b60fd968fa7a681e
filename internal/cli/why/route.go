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

package why

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
)

// A route has the facts of its artifact.
type route struct {
	*routing.Route

	of *artifact
}

func (r route) String() string {
	shown := r.Key
	if shown.Path = r.of.context + r.Path; translate.IsPrivateHost(shown.Host) {
		shown.Host = "*" // The name guards the artifact only while no caller knows it.
	}
	return fmt.Sprintf("%s of %s", shown, routing.IDOf(r.of.Routed))
}

func routesOf(artifacts []*artifact) (all []route) {
	for _, a := range artifacts {
		for _, r := range routing.RoutesOf(routing.IDOf(a.Routed), a.spec) {
			all = append(all, route{r, a})
		}
	}
	return all
}

// takers asks a router that has the deployed routes.
func takers(c call, all []route) (best []route, vhost string) {
	var deployed []*routing.Route
	for _, r := range all {
		if r.of.Deployed {
			deployed = append(deployed, r.Route)
		}
	}
	found, vhost := routing.NewRouter(deployed).Takers(c.method, c.host, c.path, c.header)
	return slices.DeleteFunc(slices.Clone(all), func(r route) bool { return !slices.Contains(found, r.Route) }), vhost
}

// A miss is a way in which a route differs from a call.
type miss struct {
	// distance orders misses from the nearest.
	distance    int
	reason, fix string
}

// nearest returns the route that the caller most likely meant, and the first thing that keeps the call
// from it. It returns false if the path is in no artifact's context.
func nearest(c call, all []route, vhost string) (found route, first miss, ok bool) {
	least := 0
	for _, r := range all {
		misses, related := r.misses(c, vhost)
		if !related || len(misses) == 0 {
			continue
		}
		// Of two contexts that both fit, the longer one says more.
		distance := -len(r.of.context)
		for _, m := range misses {
			distance += m.distance << 12
		}
		if !ok || distance <= least {
			found, first, least, ok = r, misses[0], distance, true
		}
	}
	return found, first, ok
}

func (r route) misses(c call, vhost string) (all []miss, related bool) {
	a, path := r.of, c.path
	if !strings.HasPrefix(path+"/", a.context+"/") {
		before, after, versioned := strings.Cut(a.context, a.version)
		rest, same := strings.CutPrefix(path, before)
		if !versioned || !same {
			return nil, false
		}
		path = before + a.version + rest[strings.Index(rest+"/", "/"):]
		if !strings.HasPrefix(path+"/", before+a.version+after+"/") {
			return nil, false
		}
		all = append(all, miss{4, "the path does not have the API's version, " + a.version, "call it under " + a.context})
	}
	name, _, _ := strings.Cut(c.host, ":")
	switch {
	case translate.IsSoftDeleted(a.Routed):
		all = append(all, a.missOfSoftDeleted())
	case !a.Deployed:
		all = append(all, miss{1, "the nearest route is undeployed", a.edit("set deploymentState: deployed")})
	case translate.IsPrivateHost(r.Key.Host):
		all = append(all, miss{1, "the provider keeps the nearest route from callers", a.edit("fix what the condition Applied reports")})
	case a.Kind.IsSingleEndpoint() && r.Key.Host != vhost:
		all = append(all, miss{2, fmt.Sprintf("the router tries only the routes that name the host %s, and a %s cannot name a host", vhost, a.Kind), "call a host that no API names"})
	case routing.HostFit(r.Key.Host, c.host) == 0 && routing.HostFit(r.Key.Host, name) > 0:
		all = append(all, miss{1, "the host " + r.Key.Host + " matches no call with a port", a.edit("add it with the port to the virtual hosts, as in " + r.Key.Host + ":8443,")})
	case routing.HostFit(r.Key.Host, c.host) == 0:
		all = append(all, miss{2, "the nearest route is served only on the host " + r.Key.Host, "call that host, or " + a.edit("add yours to the virtual hosts")})
	case r.Key.Host != vhost:
		all = append(all, miss{2, "other routes name the host " + vhost + ", so the router tries only those", "call another host, or " + a.edit("add this one to the virtual hosts")})
	}
	switch {
	case a.Kind.IsSingleEndpoint() && (!r.TakesPath(path) || r.Method != c.method):
		all = append(all, r.missOfSingleEndpoint(c.method, path))
	case !r.TakesPath(path):
		all = append(all, miss{16, "no operation has this path", "correct the path, or " + a.edit("add the operation")})
	case r.Method != c.method:
		all = append(all, miss{3, "no operation has this method for the path", "use " + r.Method + ", or " + a.edit("add the operation")})
	case !r.TakesHeaders(c.header):
		all = append(all, miss{1, "the nearest route needs the headers " + strings.ReplaceAll(r.HeaderKey(), "\n", ", "), "send them, and name them here with -H"})
	}
	return all, true
}

// missOfSoftDeleted ranks behind the miss of an undeployed route, because that route may belong to the renamed API.
func (a *artifact) missOfSoftDeleted() miss {
	resource := string(a.Kind)
	if owner, ok := record.ParseOwner(a.Metadata.Annotations[v1alpha1.AnnotationOwner]); ok {
		resource += " " + owner.Namespace + "/" + owner.Name
	}
	m := miss{2, fmt.Sprintf("the API is soft-deleted, because its %s was deleted", resource), remedy.RestoreSoftDeleted(a.parent())}
	if a.owner != nil && a.owner.GetDeletionTimestamp() == nil {
		// The manifest is back, and the provider has not deployed it.
		m.fix = a.edit("fix what the condition Applied reports")
	}
	return m
}

// missOfSingleEndpoint gives advice for a kind to which no operation can be added.
func (r route) missOfSingleEndpoint(method, path string) miss {
	m := miss{3, fmt.Sprintf("a %s takes only POST on exactly its context", r.of.Kind), "send the query in the body of a POST to " + r.Key.Path}
	if !r.TakesPath(path) {
		m.distance = 16
	} else if method == http.MethodOptions {
		m.fix = r.of.edit("for a browser's preflight, put the policy cors first")
	}
	return m
}
