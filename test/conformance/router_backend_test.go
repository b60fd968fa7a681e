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
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote/celnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// These are the facts behind package specnote. Each check shows a fault with its note, and then that the note's
// correction ends both. If one fails on a newer gateway, its note has become false there.
func backendChecks() []check {
	withBackends := []string{"RestApi", "Mcp", "LlmProvider"}
	return []check{
		{fact: "the backend gets only the host and the decoded path of its URL", run: forKinds(checkBackendURLs, withBackends...)},
		{fact: "the backend gets a policy's Host only from a REST API with hostRewrite manual", run: forKinds(checkHostRewrite, withBackends...)},
		{fact: "the backend gets the calls of a misread path through a wider route", run: checkMisreadPaths},
		{fact: "the backend gets TLS only now and then if another API calls it without", run: checkSharedCluster},
		{fact: "the backend gets no calls on a host that only another API names", run: checkTakenHost},
		{fact: "the backend gets no longer idle timeout from a timeout", run: forKinds(checkIdleTimeout, withBackends...)},
		{fact: "the backend gets an LLM proxy's timeouts, if they are shorter than its provider's", run: checkProxyTimeouts},
		{fact: "the backend gets no calls of some APIs between a restart and the next write", run: checkRoutesAfterRestart},
		{fact: "an unfinished URL and a condition that does not compile are accepted", run: func(t *testing.T, g *gatewayUnderTest) {
			r, policy := g.routed(t, "RestApi"), setsHeader("X-Key", "a")
			policy["executionCondition"] = `request.method == "POST"`
			handle := r.create(t, r.withPolicies(policy))
			r.wantNote(t, handle, "does not compile")
			policy["executionCondition"] = `request.Method == "POST"`
			r.put(t, handle, r.withPolicies(policy))
			r.wantNote(t, handle, "")
			r.wantNote(t, r.create(t, r.withUpstream(obj{"url": "http://books..svc"})), "empty part")
		}},
	}
}

const invocationHost = "conformance.example.com"

func (g *gatewayUnderTest) specs(t *testing.T) map[routing.ID]gateway.AnySpec {
	t.Helper()
	specs, client := map[routing.ID]gateway.AnySpec{}, g.typed(t, g.admin)
	for _, kind := range []gateway.Kind{gateway.KindRestAPI, gateway.KindMCP, gateway.KindLLMProvider, gateway.KindLLMProxy} {
		listed, err := client.ListArtifacts(t.Context(), kind)
		succeeded(t, err)
		for _, a := range listed {
			specs[routing.IDOf(a.Routed())] = a.Spec
		}
	}
	return specs
}

// wantNote wants one note with a text on an object at the gateway, or none if the text is empty.
func (r routed) wantNote(t *testing.T, handle, text string) {
	t.Helper()
	g := specnote.Gateway{Specs: r.g.specs(t), InvocationURL: "https://" + invocationHost}
	id := routing.ID{Kind: gateway.Kind(r.kind), Handle: handle}
	// These checks call LLM providers and proxies without a key, on purpose.
	notes := slices.DeleteFunc(g.Notes()[id], func(n specnote.Note) bool { return strings.HasPrefix(n.Field, "anybody") })
	if got := append(notes, celnote.Notes(g.Specs[id])...); len(got) != min(len(text), 1) || !strings.Contains(fmt.Sprint(got), text) {
		t.Errorf("want the note %q, got %q", text, got)
	}
}

func (r routed) withUpstream(upstream obj) func(obj) {
	if r.kind == "RestApi" {
		upstream = obj{"main": upstream}
	}
	return with("upstream", upstream)
}

func checkBackendURLs(t *testing.T, g *gatewayUnderTest, r routed) {
	rest, slash := r.operation, "two slashes"
	if r.kind == "Mcp" {
		rest, slash = "", ""
	}
	for _, tc := range []struct{ url, path, note string }{
		{"b.test/v1", "/v1", ""},
		{"b.test/", "", ""},
		{"b.test/v1/", "/v1/", slash},
		{"b.test/v1?api-version=1", "/v1", "has a query"},
		{"b.test/v1#a", "/v1", "has a #"},
		{"me:password@b.test/v1", "/v1", "user or password"},
		{"b.test/a%2Fb%20c", "/a/b c", "escape twice"},
		{"b.test/a%252Fb%2520c", "/a%2Fb%20c", ""},
	} {
		handle := r.create(t, r.withUpstream(obj{"url": "http://" + tc.url}))
		g.wantUpstream(t, tc.url, "http://b.test"+cmp.Or(tc.path+rest, "/"), "", r.get(handle))
		r.wantNote(t, handle, tc.note)
	}
}

func checkHostRewrite(t *testing.T, g *gatewayUnderTest, r routed) {
	policy := r.withPolicies(obj{"name": "host-rewrite", "version": "v1", "params": obj{"host": "other.test"}})
	handle := r.create(t, policy, r.withUpstream(obj{"url": "http://b.test"}))
	wantEqual(t, "by default", "b.test", g.call(t, r.get(handle)).UpstreamHost)
	r.wantNote(t, handle, "host-rewrite")

	r.put(t, handle, policy, r.withUpstream(obj{"url": "http://b.test", "hostRewrite": "manual"}))
	if r.kind != "RestApi" {
		wantEqual(t, "manual", "b.test", g.call(t, r.get(handle)).UpstreamHost)
		r.wantNote(t, handle, "into the URL")
		r.put(t, handle, r.withUpstream(obj{"url": "http://other.test"}))
	}
	wantEqual(t, "corrected", "other.test", g.call(t, r.get(handle)).UpstreamHost)
	r.wantNote(t, handle, "")
}

func checkMisreadPaths(t *testing.T, g *gatewayUnderTest) {
	r := g.routed(t, "RestApi")
	for _, tc := range []struct{ matchType, misread, corrected, note string }{
		{"Exact", "/tenants/{id}/admin/*", "/tenants/{id}/admin/{a}", "literal text"},
		{"Exact", "/tenants/**", "/tenants/*", "write /tenants/*"},
		{"Exact", "/tenants*", "/tenants/*", "write /tenants/*"},
		{"Exact", "/tenants/{rest+}", "/tenants/*", "write /tenants/*"},
		{"Exact", "/tenants/*/admin/users", "/tenants/{name}/admin/users", "write /tenants/{name}/admin/users"},
		{"PathPrefix", "/tenants", "/tenants/*", "PathPrefix"},
	} {
		protecting := func(path string) func(obj) {
			return with("operations", []obj{
				{"method": "GET", "path": "/*"},
				{"match": obj{"method": "GET", "path": obj{"type": tc.matchType, "value": path}}, "policies": []obj{checksKeys()}},
			})
		}
		handle := r.create(t, protecting(tc.misread))
		c := emulator.Call{Path: "/" + handle + "/tenants/7/admin/users"}
		g.wantCall(t, tc.misread, http.StatusOK, c)
		r.wantNote(t, handle, tc.note)
		r.put(t, handle, protecting(tc.corrected))
		g.wantCall(t, tc.corrected, http.StatusUnauthorized, c)
		r.wantNote(t, handle, "lies below") // checkBelowWeaker goes on from here.
	}
}

func checkSharedCluster(t *testing.T, g *gatewayUnderTest) {
	r, other := g.routed(t, "RestApi"), g.routed(t, "Mcp")
	secure := r.create(t, r.withUpstream(obj{"url": "https://b.test:8443"}))
	plain := other.create(t, other.withUpstream(obj{"url": "http://b.test:8443"}))
	r.wantNote(t, secure, "without TLS")
	other.wantNote(t, plain, "without TLS")
	for writes := 0; g.call(t, r.get(secure)).UpstreamURL != "http://b.test:8443/books"; writes++ {
		if g.api(t); writes == 100 {
			t.Fatal("the API never lost its TLS")
		}
	}
	for _, corrected := range []string{"https://b.test:8443", "http://alias.test:8443"} {
		other.put(t, plain, other.withUpstream(obj{"url": corrected}))
		g.wantUpstream(t, "beside "+corrected, "https://b.test:8443/books", "", r.get(secure))
		g.wantUpstream(t, corrected, corrected+"/", "", other.get(plain))
		r.wantNote(t, secure, "")
	}
}

func checkTakenHost(t *testing.T, g *gatewayUnderTest) {
	r := g.routed(t, "RestApi")
	taker, other := r.create(t, r.withHost(invocationHost)), r.create(t)
	c := r.get(other)
	c.Host = invocationHost
	g.wantCall(t, "named by one", http.StatusNotFound, c)
	r.wantNote(t, taker, "vhosts.main covers")
	r.wantNote(t, other, "names no host")

	r.put(t, other, r.withHost(invocationHost))
	g.wantCall(t, "named by both", http.StatusOK, c)
	r.put(t, other)
	r.put(t, taker)
	g.wantCall(t, "named by none", http.StatusOK, c)
	r.wantNote(t, other, "")
}

func waitsLong() func(obj) { return with("resilience", obj{"timeout": "15m", "idleTimeout": "10m"}) }

func (r routed) wantTimeouts(t *testing.T, handle string, call, idle time.Duration, note string) {
	t.Helper()
	wantEqual(t, "timeouts", emulator.Timeouts{Call: call, Idle: idle}, r.g.call(t, r.get(handle)).Timeouts)
	r.wantNote(t, handle, note)
}

func checkIdleTimeout(t *testing.T, _ *gatewayUnderTest, r routed) {
	handle, byDefault := r.create(t), time.Minute
	if r.kind == "Mcp" {
		byDefault = 0
	}
	r.wantTimeouts(t, handle, byDefault, 5*time.Minute, "")
	r.put(t, handle, with("resilience", obj{"timeout": "900s"}))
	r.wantTimeouts(t, handle, 15*time.Minute, 5*time.Minute, "set idleTimeout")
	r.put(t, handle, waitsLong())
	r.wantTimeouts(t, handle, 15*time.Minute, 10*time.Minute, "")
	if r.kind == "RestApi" {
		r.put(t, handle, waitsLong(), with("operations", []obj{{"method": "GET", "path": r.operation, "resilience": obj{"timeout": "1h"}}}))
		r.wantTimeouts(t, handle, time.Hour, 10*time.Minute, "")
	}
}

func checkProxyTimeouts(t *testing.T, g *gatewayUnderTest) {
	r, provider := g.routed(t, "LlmProxy"), with("provider", obj{"id": g.providers().create(t, waitsLong())})
	handle := r.create(t, provider)
	r.wantTimeouts(t, handle, time.Minute, 5*time.Minute, "does not inherit")
	r.put(t, handle, provider, waitsLong())
	r.wantTimeouts(t, handle, 15*time.Minute, 10*time.Minute, "")
}
