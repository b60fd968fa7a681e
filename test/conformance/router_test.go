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
	"slices"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const tokenHeader, keyHeader = "Subscription-Key", "Api-Key"

func checksTokens() obj { return obj{"name": "subscription-validation", "version": "v1"} }

func checksKeys() obj {
	return obj{"name": "api-key-auth", "version": "v1", "params": obj{"key": keyHeader, "in": "header"}}
}

func setsHeader(name, value string) obj {
	return obj{"name": "set-headers", "version": "v1", "params": obj{"request": obj{"headers": []obj{{"name": name, "value": value}}}}}
}

// call returns what the router does with a call, once it has all writes so far.
func (g *gatewayUnderTest) call(t *testing.T, c emulator.Call) emulator.Answer {
	t.Helper()
	if g.emulator != nil {
		return g.emulator.Call(c)
	}
	return g.settledSnapshots(t).Call(c)
}

func (g *gatewayUnderTest) wantCall(t *testing.T, what string, status int, c emulator.Call) {
	t.Helper()
	wantEqual(t, what, status, g.call(t, c).Status)
}

// wantUpstream wants the call to pass to a URL, with a credential in the header X-Key.
func (g *gatewayUnderTest) wantUpstream(t *testing.T, what, url, credential string, c emulator.Call) {
	t.Helper()
	a := g.call(t, c)
	wantEqual(t, what, []string{url, credential}, []string{a.UpstreamURL, a.UpstreamHeader.Get("X-Key")})
}

// restart restarts the gateway's controller, or ends the test if it cannot.
func (g *gatewayUnderTest) restart(t *testing.T) {
	t.Helper()
	switch {
	case g.emulator != nil:
		g.emulator.Restart()
	case g.restartCommand == "":
		t.Skip("the rest needs GATEWAY_RESTART")
	default:
		runCommand(t, "GATEWAY_RESTART", g.restartCommand)
		g.client.CloseIdleConnections()
		g.snapshots.Store(nil)
	}
}

// routed writes objects of a kind that has routes.
type routed struct {
	artifacts

	// policies is the field for the policies of all routes, and operation a path that takes a GET.
	policies, operation string
}

func (g *gatewayUnderTest) routed(t *testing.T, kind string) routed {
	t.Helper()
	switch kind {
	case "Mcp":
		return routed{g.mcps(), "policies", "/mcp"}
	case "LlmProvider":
		return routed{g.providers(), "globalPolicies", "/models"}
	case "LlmProxy":
		return routed{g.proxies(t), "globalPolicies", "/models"}
	}
	return routed{artifacts{g: g, kind: kind, path: "/rest-apis", required: func(spec obj) {
		spec["upstream"], spec["operations"] = obj{"main": obj{"url": "http://backend.example.com"}}, []obj{{"method": "GET", "path": "/books"}}
	}}, "policies", "/books"}
}

func (r routed) withPolicies(policies ...obj) func(obj) { return with(r.policies, policies) }

func (r routed) withHost(host string) func(obj) {
	if r.kind == "RestApi" {
		return with("vhosts", obj{"main": host})
	}
	return with("vhost", host)
}

// withCredential sends a value upstream in the header X-Key.
func (r routed) withCredential(value string) func(obj) {
	if r.kind == "RestApi" {
		return r.withPolicies(setsHeader("X-Key", value))
	}
	return withAuth(keyAuth(value))
}

// get is a call of an object whose context is its handle.
func (r routed) get(handle string) emulator.Call {
	return emulator.Call{Path: "/" + handle + r.operation}
}

func (r routed) getWith(handle, header, value string) emulator.Call {
	c := r.get(handle)
	c.Header = http.Header{header: {value}}
	return c
}

// upstream is where get arrives. An MCP proxy's upstream URL is the server's whole endpoint.
func (r routed) upstream() string {
	if r.kind == "Mcp" {
		return "http://backend.example.com/"
	}
	return "http://backend.example.com" + r.operation
}

type routedCheck func(t *testing.T, g *gatewayUnderTest, r routed)

func forKinds(check routedCheck, kinds ...string) func(*testing.T, *gatewayUnderTest) {
	return func(t *testing.T, g *gatewayUnderTest) {
		for _, kind := range kinds {
			t.Run(kind, func(t *testing.T) { check(t, g, g.routed(t, kind)) })
		}
	}
}

func forEachKind(check routedCheck) func(*testing.T, *gatewayUnderTest) {
	return forKinds(check, "RestApi", "Mcp", "LlmProvider", "LlmProxy")
}

func routerChecks() []check {
	checks := slices.Concat(routeChecks(), twinChecks(), guardChecks(), tokenChecks(), routedKeyChecks(), shortLivedKeyChecks(), credentialChecks(), sizeChecks(), queueChecks(), imageChecks(), backendChecks(), modelChecks())
	for i := range checks {
		checks[i].router, checks[i].since120 = true, true
	}
	return checks
}
