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
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/routing"
)

// A route is one operation of an artifact, under one host.
type route struct {
	gateway.ServedOperation

	of *artifact
	// key has the path with its context.
	key gateway.Route
}

func (r route) String() string {
	shown := r.key
	if shown.Path = r.of.context + r.Path; convert.IsPrivateHost(shown.Host) {
		shown.Host = "*" // The name guards the artifact only while no caller knows it.
	}
	return fmt.Sprintf("%s of %s", shown, routing.IDOf(r.of.Routed))
}

func routesOf(artifacts []*artifact) (all []route) {
	for _, a := range artifacts {
		hosts := map[gateway.Route][]string{}
		for _, r := range a.Routes {
			key := gateway.Route{Method: r.Method, Path: r.Path, Headers: r.Headers}
			hosts[key] = append(hosts[key], r.Host)
		}
		seen := map[[4]string]bool{}
		// The last of two equal operations replaces the first.
		for _, o := range slices.Backward(a.operations) {
			id := [4]string{o.Name, o.Method, o.Path, o.HeaderKey()}
			if seen[id] {
				continue
			}
			seen[id] = true
			key := gateway.Route{Method: o.Method, Path: cmp.Or(gateway.WithoutParameterNames(a.context+o.Path), "/"), Headers: o.HeaderKey()}
			for _, key.Host = range hosts[key] {
				all = append(all, route{o, a, key})
			}
		}
	}
	return all
}

// takesPath follows gateway 1.2.0, for which parameters before a wildcard are plain text.
func (r route) takesPath(path string) bool {
	full := r.of.context + r.Path
	if base, ok := strings.CutSuffix(r.Path, "/*"); ok {
		return path == r.of.context+base || strings.HasPrefix(path, r.of.context+base+"/")
	}
	if strings.Contains(r.Path, "{") {
		pattern := strings.ReplaceAll(regexp.QuoteMeta(r.key.Path), regexp.QuoteMeta(gateway.PathParameter), "[^/]+")
		return matches(pattern, path)
	}
	if r.Path == "/" {
		return path == full || path == r.of.context
	}
	return path == full || !r.Exact && path == full+"/"
}

func matches(pattern, text string) bool {
	ok, _ := regexp.MatchString("^(?:"+pattern+")$", text) // An invalid expression matches nothing.
	return ok
}

func (r route) takesHeaders(sent http.Header) bool {
	return !slices.ContainsFunc(r.Headers, func(h gateway.HeaderMatch) bool {
		if len(sent.Values(h.Name)) == 0 {
			return true
		}
		if h.Type == gateway.MatchExpression {
			return !matches(h.Value, sent.Get(h.Name))
		}
		return sent.Get(h.Name) != h.Value
	})
}

// takers returns the routes that rank highest for a call, and the virtual host that Envoy chooses. Envoy
// tries no other host if that one has no route.
func takers(c call, all []route) (best []route, vhost string) {
	fit := 0
	for _, r := range all {
		if f := routing.HostFit(r.key.Host, c.host); r.of.Deployed && f > fit {
			fit, vhost = f, r.key.Host
		}
	}
	var top []int
	for _, r := range all {
		if !r.of.Deployed || r.key.Host != vhost || r.Method != c.method || !r.takesPath(c.path) || !r.takesHeaders(c.header) {
			continue
		}
		switch rank := convert.RouteRank(r.of.context, r.ServedOperation); slices.Compare(rank, top) {
		case 1:
			best, top = []route{r}, rank
		case 0:
			best = append(best, r)
		}
	}
	return best, vhost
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
	switch {
	case !a.Deployed:
		all = append(all, miss{1, "the nearest route is undeployed", a.edit("set deploymentState: deployed")})
	case convert.IsPrivateHost(r.key.Host):
		all = append(all, miss{1, "the provider keeps the nearest route from callers", a.edit("fix what the condition Applied reports")})
	case a.Kind.IsSingleEndpoint() && r.key.Host != vhost:
		all = append(all, miss{2, fmt.Sprintf("the router tries only the routes that name the host %s, and a %s cannot name a host", vhost, a.Kind), "call a host that no API names"})
	case routing.HostFit(r.key.Host, c.host) == 0:
		all = append(all, miss{2, "the nearest route is served only on the host " + r.key.Host, "call that host, or " + a.edit("add yours to the virtual hosts")})
	case r.key.Host != vhost:
		all = append(all, miss{2, "other routes name the host " + vhost + ", so the router tries only those", "call another host, or " + a.edit("add this one to the virtual hosts")})
	}
	switch {
	case a.Kind.IsSingleEndpoint() && (!r.takesPath(path) || r.Method != c.method):
		all = append(all, r.missOfSingleEndpoint(c.method, path))
	case !r.takesPath(path):
		all = append(all, miss{16, "no operation has this path", "correct the path, or " + a.edit("add the operation")})
	case r.Method != c.method:
		all = append(all, miss{3, "no operation has this method for the path", "use " + r.Method + ", or " + a.edit("add the operation")})
	case !r.takesHeaders(c.header):
		all = append(all, miss{1, "the nearest route needs the headers " + strings.ReplaceAll(r.HeaderKey(), "\n", ", "), "send them, and name them here with -H"})
	}
	return all, true
}

// missOfSingleEndpoint gives advice for a kind to which no operation can be added.
func (r route) missOfSingleEndpoint(method, path string) miss {
	m := miss{3, fmt.Sprintf("a %s takes only POST on exactly its context", r.of.Kind), "send the query in the body of a POST to " + r.key.Path}
	if !r.takesPath(path) {
		m.distance = 16
	} else if method == http.MethodOptions {
		m.fix = r.of.edit("for a browser's preflight, put the policy cors first")
	}
	return m
}
