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

package conformance

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// These are the facts behind package routing, and behind the notes that it gives rise to.
func modelChecks() []check {
	return []check{
		{fact: "the model has the router's answers and handovers for random specs", run: checkModel},
		{fact: "the model finds a protected operation below an open wildcard", run: checkBelowWeaker},
		{fact: "the model finds the denials and policies that miss their calls", run: checkMisses},
		{fact: "the model finds an open API below a protected one", run: checkHandover},
		{fact: "the model finds a preflight without a route", run: checkPreflight},
		{fact: "the model finds the expressions and hosts that Envoy would refuse", refusedByEnvoy: true, run: checkRefusedByEnvoy},
		{fact: "the provider refuses an odd spec if and only if Envoy would refuse an update", refusedByEnvoy: true, run: checkOddSpecs},
		{fact: "the provider finds two spellings of a host if and only if Envoy would refuse them", refusedByEnvoy: true, run: checkSpellings},
	}
}

func getOf(path string, policies ...obj) obj {
	return obj{"method": "GET", "path": path, "policies": policies}
}

func withOperations(operations ...obj) func(obj) { return with("operations", operations) }

func withAccess(mode, exception string) func(obj) {
	return with("accessControl", obj{"mode": mode, "exceptions": []obj{{"path": exception, "methods": []string{"GET"}}}})
}

func withKeyOn(path string) func(obj) {
	return with("operationPolicies", []obj{onPath(checksKeys(), path, "GET")})
}

// routes draws the routes of an artifact whose context and hosts contain a name.
func (d dice) routes(r routed, name string) []func(obj) {
	paths := strings.Fields("/ /* /* /a /a/ /a/* /a/b /{p} /{p}.x /a/{p} /{p}/b /{p}/{q} /{p}/* /a* /** /*/b /{p+}")
	changes := []func(obj){with("context", "/"+name+oneOf(d, "", "", "/a", "/{c}"))}
	if host := oneOf(d, "", "", "", "", "", "a.H", "*.H", "*.H:1", "a.H:1", "a.H*"); host != "" {
		changes = append(changes, r.withHost(strings.ReplaceAll(host, "H", name)))
	}
	if r.kind == "LlmProvider" {
		return append(changes, withAccess(oneOf(d, "allow_all", "deny_all"), oneOf(d, paths...)), withKeyOn(oneOf(d, paths...)))
	}
	operations := make([]obj, 1+d.IntN(5))
	for i := range operations {
		headers := oneOf(d, nil, nil, nil, []obj{{"name": "X-V", "value": "1"}}, []obj{{"name": "x-v", "value": "[12]", "type": "RegularExpression"}})
		operations[i] = obj{
			"match":    obj{"method": "GET", "path": obj{"value": oneOf(d, paths...), "type": oneOf(d, "Exact", "PathPrefix")}, "headers": headers},
			"policies": oneOf(d, nil, []obj{checksKeys()}),
		}
	}
	return append(changes, withOperations(operations...))
}

func (d dice) callBelow(name string) emulator.Call {
	c := emulator.Call{Path: "/" + name, Host: oneOf(d, "localhost", "a."+name, "B."+name) + oneOf(d, "", ":1", ":2")}
	for range d.IntN(4) {
		c.Path += oneOf(d, "/a", "/a", "/a", "/b", "/A", "/z.x", "/a*", "/*", "/{p}")
	}
	c.Path += oneOf(d, "", "", "/")
	c.Header = oneOf(d, nil, http.Header{"X-V": {"1"}}, http.Header{"X-V": {"2"}})
	return c
}

// wantTaker compares the model with the router. It returns the route that takes a call, unless several may.
func (g *gatewayUnderTest) wantTaker(t *testing.T, model routing.Router, c emulator.Call) *routing.Route {
	t.Helper()
	takers, _ := model.Takers(http.MethodGet, c.Host, c.Path, c.Header)
	got := g.call(t, c)
	agrees := len(takers) == 0 && got.ChainHandle == ""
	for _, r := range takers {
		status := http.StatusOK
		if r.Denied {
			status = http.StatusNotFound
		} else if routing.GuardOf(r.ServedOperation).ChecksAll() {
			status = http.StatusUnauthorized
		}
		agrees = agrees || got.ChainHandle == r.Of.Handle && got.Status == status
	}
	if !agrees {
		t.Fatalf("%s%s %v gets %d from %q, and the model has %d routes, such as %+v", c.Host, c.Path, c.Header, got.Status, got.ChainHandle, len(takers), cmp.Or(takers...))
	}
	if len(takers) != 1 {
		return nil
	}
	return takers[0]
}

func checkModel(t *testing.T, g *gatewayUnderTest) {
	rounds, draw := 20, newDice(t)
	if g.emulator == nil {
		rounds = 50
	}
	name, kinds := g.name(), []routed{g.routed(t, "RestApi"), g.routed(t, "RestApi"), g.routed(t, "LlmProvider")}
	handles := []string{kinds[0].create(t), kinds[1].create(t), kinds[2].create(t)}
	var before routing.Router
	compared, routed, handed := 0, 0, 0
	for round := range rounds {
		i := round % len(kinds)
		// Twins get each other's policies, which checkRouteGuard covers.
		for again := true; again; {
			kinds[i].put(t, handles[i], draw.routes(kinds[i], name)...)
			all := g.listRouted(t)
			again = len(routing.Conflicts(routing.IDOf(all[handles[i]]), all[handles[i]].Routes, maps.Values(all))) > 0
		}
		after := routing.RouterOf(g.specs(t))
		for range 200 {
			c := draw.callBelow(name)
			is := g.wantTaker(t, after, c)
			if compared++; is == nil {
				continue
			}
			was, _ := before.Takers(http.MethodGet, c.Host, c.Path, c.Header)
			if routed++; len(was) != 1 || was[0].Of == is.Of || len(routing.GuardOf(was[0].ServedOperation)) == 0 || len(routing.GuardOf(is.ServedOperation)) > 0 {
				continue
			}
			if handed++; !slices.ContainsFunc(routing.Handovers(before, after, strings.ToLower(c.Host)), func(h routing.Handover) bool { return h.To == is }) {
				t.Fatalf("%s%s passes from %s to %s, and the model finds no handover", c.Host, c.Path, was[0].Key, is.Key)
			}
		}
		before = after
	}
	t.Logf("of %d calls, %d had one route, and %d were handed over", compared, routed, handed)
}

func (g *gatewayUnderTest) wantPaths(t *testing.T, status int, handle string, paths ...string) {
	t.Helper()
	for _, path := range paths {
		g.wantCall(t, path, status, emulator.Call{Path: "/" + handle + path})
	}
}

func checkBelowWeaker(t *testing.T, g *gatewayUnderTest) {
	r, admin := g.routed(t, "RestApi"), getOf("/admin/{id}", checksKeys())
	handle := r.create(t, withOperations(admin, getOf("/*")))
	g.wantPaths(t, http.StatusOK, handle, "/admin/7/", "/Admin/7")
	r.wantNote(t, handle, "protect GET /* too")
	r.put(t, handle, withOperations(admin, getOf("/*", checksKeys()), getOf("/public/*")))
	g.wantPaths(t, http.StatusUnauthorized, handle, "/admin/7", "/admin/7/", "/Admin/7")
	g.wantPaths(t, http.StatusOK, handle, "/public/7")
	r.wantNote(t, handle, "")
}

func checkMisses(t *testing.T, g *gatewayUnderTest) {
	r := g.routed(t, "LlmProvider")
	for _, tc := range []struct {
		wrong, right func(obj)
		note         string
		status       int
	}{
		{withAccess("allow_all", "/files*"), withAccess("allow_all", "/files/*"), "write /files/*", http.StatusNotFound},
		{withAccess("allow_all", "/**"), withAccess("allow_all", "/*"), "write /*", http.StatusNotFound},
		{withKeyOn("/files/{name}"), withKeyOn("/files/{id}"), "that route is GET /files/{id}", http.StatusUnauthorized},
	} {
		allowlist := withAccess("deny_all", "/files/{id}")
		handle := r.create(t, allowlist, tc.wrong)
		g.wantPaths(t, http.StatusOK, handle, "/files/1")
		r.wantNote(t, handle, tc.note)
		r.put(t, handle, allowlist, tc.right)
		g.wantPaths(t, tc.status, handle, "/files/1")
		r.wantNote(t, handle, "")
	}
}

func checkHandover(t *testing.T, g *gatewayUnderTest) {
	r, open, checked := g.routed(t, "RestApi"), withOperations(getOf("/*")), withOperations(getOf("/*", checksKeys()))
	shop, orders := r.create(t, checked), r.create(t, open)
	before := routing.RouterOf(g.specs(t))
	for status, operations := range map[int]func(obj){http.StatusOK: open, http.StatusUnauthorized: checked} {
		r.put(t, orders, operations, with("context", "/"+shop+"/orders"))
		g.wantPaths(t, status, shop, "/orders/7")
		wantEqual(t, "a handover", status == http.StatusOK, len(routing.Handovers(before, routing.RouterOf(g.specs(t)), "")) > 0)
	}
}

func checkPreflight(t *testing.T, g *gatewayUnderTest) {
	r := g.routed(t, "RestApi")
	cors := r.withPolicies(obj{"name": "cors", "version": "v1", "params": obj{"allowedOrigins": []string{"https://a.test"}}})
	// A public GET needs no preflight, and so gets no note.
	put := obj{"method": "PUT", "path": r.operation}
	handle := r.create(t, cors, withOperations(getOf(r.operation), put))
	c := r.get(handle)
	c.Method = http.MethodOptions
	g.wantCall(t, "without OPTIONS", http.StatusNotFound, c)
	r.wantNote(t, handle, "preflight")
	r.put(t, handle, cors, withOperations(getOf(r.operation), put, obj{"method": "OPTIONS", "path": "/*"}))
	wantEqual(t, "with OPTIONS", handle, g.call(t, c).ChainHandle)
	r.wantNote(t, handle, "")
}

func checkRefusedByEnvoy(t *testing.T, g *gatewayUnderTest) {
	r, host := g.routed(t, "RestApi"), g.name()+".test"
	matching := func(expression string) func(obj) {
		return withOperations(obj{"match": obj{"method": "GET", "path": obj{"value": r.operation}, "headers": []obj{{"name": "X-V", "type": "RegularExpression", "value": expression}}}})
	}
	handle := r.create(t, matching("(?!v1).*"), r.withHost(strings.ToUpper(host)))
	wantFaults := func(want bool) {
		notes := fmt.Sprint(specnote.Of(g.specs(t)[routing.ID{Kind: gateway.KindRestAPI, Handle: handle}]))
		for sent, note := range map[string]string{"(?!v1)": "does not compile", strings.ToUpper(host): "has capitals"} {
			wantEqual(t, note, want, strings.Contains(notes, note))
			if g.emulator == nil {
				wantEqual(t, "the snapshots have "+sent, want, strings.Contains(fmt.Sprint(g.settledSnapshots(t).Hosts), sent))
			}
		}
	}
	wantFaults(true)
	r.put(t, handle, matching("v[2-9]"), r.withHost(host))
	wantFaults(false)
	c := r.getWith(handle, "X-V", "v2")
	c.Host = host
	g.wantCall(t, "corrected", http.StatusOK, c)
}
