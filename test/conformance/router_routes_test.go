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
	"net/http"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func routeChecks() []check {
	return []check{
		{fact: "a route follows its object's context, state and deletion", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle, moved := r.create(t), g.name()
			g.wantUpstream(t, "created", r.upstream(), "", r.get(handle))
			r.put(t, handle, with("context", "/"+moved+"/$version"))
			g.wantCall(t, "the former context", http.StatusNotFound, r.get(handle))
			g.wantUpstream(t, "the new context", r.upstream(), "", r.get(moved+"/v1.0"))
			r.put(t, handle, with("deploymentState", "undeployed"))
			g.wantCall(t, "undeployed", http.StatusNotFound, r.get(handle))
			r.put(t, handle)
			g.wantCall(t, "deployed again", http.StatusOK, r.get(handle))
			g.want(t, http.StatusOK, http.MethodDelete, r.path+"/"+handle, nil)
			g.wantCall(t, "deleted", http.StatusNotFound, r.get(handle))
		})},
		{fact: "an object that is created as undeployed takes calls", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			g.wantCall(t, "status", http.StatusOK, r.get(r.create(t, with("deploymentState", "undeployed"))))
		})},
		{fact: "a host with routes of its own has no others", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			host := g.name() + ".example.com"
			own, other := r.get(r.create(t, r.withHost(host))), r.get(r.create(t))
			g.wantCall(t, "its route on the default host", http.StatusNotFound, own)
			own.Host, other.Host = host+":8080", host
			g.wantCall(t, "its route", http.StatusOK, own)
			g.wantCall(t, "a route of the default host", http.StatusNotFound, other)
		})},
		{fact: "an edit with a policy version that the gateway lacks is refused, and the chain stays", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle := r.create(t, r.withPolicies(setsHeader("X-Key", "former")))
			r.refuseEdit(t, handle)
			g.wantUpstream(t, "after the refusal", r.upstream(), "former", r.get(handle))
		})},
		{fact: "an operation has the API's policies and then its own, and takes only its method and path", run: func(t *testing.T, g *gatewayUnderTest) {
			context := "/" + g.api(t, with("policies", []obj{setsHeader("X-Key", "api")}), with("operations", []obj{
				{"method": "GET", "path": "/files/*"},
				{"method": "GET", "path": "/files/{id}/owner", "policies": []obj{setsHeader("X-Key", "operation")}},
				{"method": "POST", "path": "/books", "policies": []obj{checksTokens()}},
			}))
			for path, want := range map[string]string{"/files": "api", "/files/a/b": "api", "/files/a/owner": "operation"} {
				g.wantUpstream(t, path, "http://backend.example.com"+path, want, emulator.Call{Path: context + path})
			}
			g.wantCall(t, "a trailing slash", http.StatusForbidden, emulator.Call{Method: http.MethodPost, Path: context + "/books/"})
			g.wantCall(t, "another method", http.StatusNotFound, emulator.Call{Path: context + "/books"})
			g.wantCall(t, "a longer name", http.StatusNotFound, emulator.Call{Path: context + "/filesystem"})
		}},
		{fact: "a sandbox upstream is served under sandbox-*", run: func(t *testing.T, g *gatewayUnderTest) {
			path := "/" + g.api(t, with("upstream", obj{"main": obj{"url": "http://main.example.com/v1"}, "sandbox": obj{"url": "http://test.example.com/v2"}}))
			g.wantUpstream(t, "main", "http://main.example.com/v1/", "", emulator.Call{Path: path})
			g.wantUpstream(t, "sandbox", "http://test.example.com/v2/", "", emulator.Call{Host: "sandbox-a", Path: path})
		}},
		{fact: "an LLM provider's access control decides by method and path", run: func(t *testing.T, g *gatewayUnderTest) {
			for mode, want := range map[string][2]int{"allow_all": {http.StatusNotFound, http.StatusOK}, "deny_all": {http.StatusOK, http.StatusNotFound}} {
				path := "/" + g.providers().create(t, with("accessControl", obj{"mode": mode, "exceptions": []obj{{"path": "/models", "methods": []string{"GET"}}}})) + "/models"
				g.wantCall(t, mode+", the exception", want[0], emulator.Call{Path: path})
				g.wantCall(t, mode+", another method", want[1], emulator.Call{Method: http.MethodPost, Path: path})
			}
		}},
		{fact: "a policy of a path applies to that path alone", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle := r.create(t, with("operationPolicies", []obj{onPath(checksKeys(), r.operation, "GET")}))
			g.wantCall(t, "the path", http.StatusUnauthorized, r.get(handle))
			g.wantCall(t, "another path", http.StatusOK, emulator.Call{Path: "/" + handle + "/chat"})
		}, "LlmProvider", "LlmProxy")},
		{fact: "an LLM proxy reaches an additional provider only on the host of its default provider", run: checkAdditionalProviders},
		{fact: "an LLM proxy follows its provider to another context only at its own next PUT", run: func(t *testing.T, g *gatewayUnderTest) {
			r, provider := g.routed(t, "LlmProxy"), g.providers().create(t)
			proxy := r.create(t, with("provider", obj{"id": provider}))
			g.wantCall(t, "at first", http.StatusOK, r.get(proxy))
			g.providers().put(t, provider, with("context", "/"+g.name()))
			g.wantCall(t, "after the move", http.StatusNotFound, r.get(proxy))
			r.put(t, proxy, with("provider", obj{"id": provider}))
			g.wantCall(t, "after the proxy's PUT", http.StatusOK, r.get(proxy))
		}},
	}
}

// onPath turns a policy into one for a path of an LLM provider or proxy.
func onPath(policy obj, path string, methods ...string) obj {
	return obj{"name": policy["name"], "version": policy["version"], "paths": []obj{{"path": path, "methods": methods, "params": policy["params"]}}}
}

// refuseEdit sends an edit with a policy version that no gateway has.
func (r routed) refuseEdit(t *testing.T, handle string, change ...func(obj)) {
	t.Helper()
	unknown, status := setsHeader("X-Other", "refused"), http.StatusBadRequest
	unknown["version"] = "v99"
	if r.kind == "Mcp" {
		status = http.StatusNotFound
	}
	r.g.want(t, status, http.MethodPut, r.path+"/"+handle, r.doc(handle, append(change, r.withPolicies(unknown))...))
}

func checkAdditionalProviders(t *testing.T, g *gatewayUnderTest) {
	r, a, b := g.routed(t, "LlmProxy"), g.name()+".example.com", g.name()+".example.com"
	provider := func(host, credential string) string {
		if host == "" {
			return g.providers().create(t, withAuth(keyAuth(credential)))
		}
		return g.providers().create(t, withAuth(keyAuth(credential)), with("vhost", host))
	}
	for _, hosts := range [][2]string{{"", ""}, {a, a}, {"", a}, {a, ""}, {a, b}} {
		first, second := provider(hosts[0], "first"), provider(hosts[1], "second")
		c := r.get(r.create(t, with("provider", obj{"id": first}), with("additionalProviders", []obj{{"id": second, "as": "other"}})))
		what := "hosts " + hosts[0] + " and " + hosts[1]
		g.wantUpstream(t, what+", the default provider", r.upstream(), "first", c)
		if c.Provider = "other"; hosts[0] == hosts[1] {
			g.wantUpstream(t, what, r.upstream(), "second", c)
		} else {
			g.wantCall(t, what, http.StatusNotFound, c)
		}
	}
}

func twinChecks() []check {
	return []check{
		{fact: "an object gets the chain of its undeployed twin now and then", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			g.untilEachWins(t, func() (emulator.Call, map[string]func()) {
				live := r.create(t, r.withPolicies(checksKeys()))
				twin := r.create(t)
				r.put(t, twin, with("context", "/"+live), with("deploymentState", "undeployed"), r.withCredential("of the twin"))
				return r.get(live), map[string]func(){
					live: func() { g.wantCall(t, "with its own chain", http.StatusUnauthorized, r.get(live)) },
					twin: func() { g.wantUpstream(t, "with the twin's chain", r.upstream(), "of the twin", r.get(live)) },
				}
			})
		})},
		{fact: "deployed twins of two kinds take turns too", run: func(t *testing.T, g *gatewayUnderTest) {
			r := g.routed(t, "Mcp")
			g.untilEachWins(t, func() (emulator.Call, map[string]func()) {
				mcp := r.create(t, r.withPolicies(checksKeys()))
				api := g.api(t, with("context", "/"+mcp), with("operations", []obj{{"method": "GET", "path": r.operation}}))
				return r.get(mcp), map[string]func(){
					mcp: func() { g.wantCall(t, "with the MCP proxy's chain", http.StatusUnauthorized, r.get(mcp)) },
					api: func() { g.wantCall(t, "with the API's chain", http.StatusOK, r.get(mcp)) },
				}
			})
		}},
		{fact: "a twin under another host leaves the chain alone, also when it moves there or is deleted", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			live := r.create(t, r.withPolicies(checksKeys()))
			twin := r.create(t, with("context", "/"+live))
			r.put(t, twin, with("context", "/"+live), with("deploymentState", "undeployed"), r.withHost(g.name()+".invalid"))
			for range 5 {
				g.api(t)
				g.wantCall(t, "beside the twin", http.StatusUnauthorized, r.get(live))
			}
			g.want(t, http.StatusOK, http.MethodDelete, r.path+"/"+twin, nil)
			g.wantCall(t, "without the twin", http.StatusUnauthorized, r.get(live))
		})},
		{fact: "objects that share a context and no route keep their chains", run: func(t *testing.T, g *gatewayUnderTest) {
			r := g.routed(t, "RestApi")
			first := r.create(t, r.withCredential("first"))
			r.create(t, with("context", "/"+first), with("operations", []obj{{"method": "POST", "path": r.operation}}), r.withCredential("second"))
			g.wantUpstream(t, "GET", r.upstream(), "first", r.get(first))
			g.wantUpstream(t, "POST", r.upstream(), "second", emulator.Call{Method: http.MethodPost, Path: r.get(first).Path})
		}},
	}
}

// untilEachWins makes unrelated writes until the call has had the chain of each twin, and runs that twin's check then.
// The order of a Go map decides, in which neighbours hardly ever swap places. So it tries several pairs.
func (g *gatewayUnderTest) untilEachWins(t *testing.T, newTwins func() (emulator.Call, map[string]func())) {
	t.Helper()
	for range 6 {
		c, twins := newTwins()
		for range 16 {
			winner := g.call(t, c).ChainHandle
			if check, ok := twins[winner]; ok {
				check()
				delete(twins, winner)
			}
			if len(twins) == 0 {
				return
			}
			g.api(t)
		}
	}
	t.Error("in each pair, one twin's chain always won")
}
