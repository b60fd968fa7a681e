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
	"net/url"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func transportChecks() []check {
	return []check{
		{fact: "routes without the base path answer, and are called deprecated", run: func(t *testing.T, g *gatewayUnderTest) {
			for _, path := range []string{"/rest-apis", "/subscription-plans", "/subscriptions"} {
				a := g.do(t, request{method: http.MethodGet, url: g.url + path})
				if a.status != http.StatusOK || a.header.Get("Deprecation") != "true" ||
					!strings.Contains(a.header.Get("Link"), g.basePath+path) || !strings.Contains(a.header.Get("Link"), "successor-version") ||
					!strings.HasPrefix(a.header.Get("Warning"), "299 ") {
					t.Errorf("GET %s: want 200 and the headers of a deprecated route, got %d %v", path, a.status, a.header)
				}
				a = g.do(t, request{method: http.MethodGet, url: path})
				if a.header.Get("Deprecation") != "" {
					t.Errorf("GET %s%s: want no deprecation, got %v", g.basePath, path, a.header)
				}
			}
		}},
		{fact: "unknown routes are 404 in plain text, from 1.2.0 on also without credentials", run: func(t *testing.T, g *gatewayUnderTest) {
			otherPath, logins := pathOf110, []login{g.admin, {}}
			if g.is110() {
				otherPath, logins = currentPath, logins[:1]
				g.isDenied(t, g.do(t, request{method: http.MethodGet, url: g.url + otherPath + "/rest-apis", as: &login{}}), http.StatusUnauthorized, "skip_authz")
			}
			for _, path := range []string{
				"/", "/version", "/health", "/ready", g.basePath + "/version", g.basePath + "/health", g.basePath + "/nothing",
				otherPath + "/rest-apis", "/api/management/v2/rest-apis", g.basePath + "/subscriptions/a/b",
			} {
				if g.since200 && path == g.basePath+"/health" {
					continue
				}
				for _, as := range logins {
					a := g.do(t, request{method: http.MethodGet, url: g.url + path, as: &as})
					if a.status != http.StatusNotFound || !strings.HasPrefix(a.header.Get("Content-Type"), "text/plain") {
						t.Errorf("GET %s: want 404 text/plain, got %d %s", path, a.status, a.header.Get("Content-Type"))
					}
				}
			}
		}},
		{fact: "a trailing slash is 404", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			for _, path := range []string{"/rest-apis/", "/subscription-plans/", "/subscriptions/"} {
				if a := g.do(t, request{method: http.MethodGet, url: path}); a.status != http.StatusNotFound || a.body != nil {
					t.Errorf("GET %s: want 404 in plain text, got %d %s", path, a.status, a.raw)
				}
			}
		}},
		{fact: "a wrong verb is 405 in plain text with Allow, also without credentials", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			for path, allow := range map[string]string{
				"/rest-apis": "GET, HEAD, POST", "/rest-apis/x": "DELETE, GET, HEAD, PUT",
				"/subscription-plans": "GET, HEAD, POST", "/subscription-plans/x": "DELETE, GET, HEAD, PUT",
				"/subscriptions": "GET, HEAD, POST", "/subscriptions/x": "DELETE, GET, HEAD, PUT",
			} {
				for _, as := range []login{g.admin, {}} {
					a := g.do(t, request{method: http.MethodPatch, url: path, body: obj{}, as: &as})
					if a.status != http.StatusMethodNotAllowed || a.header.Get("Allow") != allow ||
						!strings.HasPrefix(a.header.Get("Content-Type"), "text/plain") {
						t.Errorf("PATCH %s: want 405 text/plain, Allow: %s; got %d %v", path, allow, a.status, a.header)
					}
				}
			}
		}},
		{fact: "HEAD works", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			handle := g.api(t)
			for path, status := range map[string]int{
				"/rest-apis": http.StatusOK, "/rest-apis/" + handle: http.StatusOK, "/rest-apis/" + g.name(): http.StatusNotFound,
				"/subscriptions": http.StatusOK, "/subscription-plans": http.StatusOK,
			} {
				if a := g.do(t, request{method: http.MethodHead, url: path}); a.status != status || a.raw != "" {
					t.Errorf("HEAD %s: want %d without a body, got %d %s", path, status, a.status, a.raw)
				}
			}
		}},
		{fact: "paths are cleaned by a redirect", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			for _, path := range []string{"//rest-apis", "/subscriptions/../rest-apis", "/subscriptions/.."} {
				a := g.do(t, request{method: http.MethodGet, url: g.url + g.basePath + path})
				if a.status/100 != 3 {
					t.Errorf("GET %s: want a redirect, got %d %s", path, a.status, a.raw)
				}
			}
		}},
		{fact: "an escaped ID is one path segment", run: func(t *testing.T, g *gatewayUnderTest) {
			for _, id := range []string{"a/b", "..", "a#b", "a?b", "%2F", " "} {
				a := g.do(t, request{method: http.MethodGet, url: "/subscriptions/" + strings.ReplaceAll(url.PathEscape(id), "..", "%2E%2E")})
				if a.status != http.StatusNotFound && a.status/100 != 3 {
					t.Errorf("GET /subscriptions/%q: want 404, got %d %s", id, a.status, a.raw)
				}
				if id == "a/b" && !g.is110() {
					isError(t, a, "Subscription not found")
				}
			}
		}},
		{fact: "a correlation ID is echoed, or made", run: func(t *testing.T, g *gatewayUnderTest) {
			id := g.name()
			a := g.do(t, request{method: http.MethodGet, url: "/rest-apis", headers: map[string]string{"X-Correlation-Id": id}})
			if got := a.header.Get("X-Correlation-Id"); got != id {
				t.Errorf("want %q, got %q", id, got)
			}
			one := g.do(t, request{method: http.MethodGet, url: "/rest-apis"}).header.Get("X-Correlation-Id")
			two := g.do(t, request{method: http.MethodGet, url: "/nothing"}).header.Get("X-Correlation-Id")
			if one == "" || two == "" || one == two {
				t.Errorf("want two different IDs, got %q and %q", one, two)
			}
		}},
		{fact: "there are no entity tags, and If-Match is ignored", run: func(t *testing.T, g *gatewayUnderTest) {
			handle := g.api(t)
			a := g.do(t, request{
				method: http.MethodPut, url: "/rest-apis/" + handle, body: g.apiDoc(handle),
				headers: map[string]string{"If-Match": `"nonsense"`},
			})
			if a.status != http.StatusOK || a.header.Get("ETag") != "" {
				t.Errorf("want 200 without ETag, got %d %v", a.status, a.header)
			}
		}},
		{fact: "content types are never refused", run: func(t *testing.T, g *gatewayUnderTest) {
			for _, ct := range []string{"application/json; charset=utf-8", "text/plain", "application/xml", "APPLICATION/JSON"} {
				handle := g.name()
				g.tidy(t, "/rest-apis/"+handle)
				a := g.do(t, request{method: http.MethodPost, url: "/rest-apis", body: g.apiDoc(handle), headers: map[string]string{"Content-Type": ct}})
				if a.status != http.StatusCreated {
					t.Errorf("REST API as %s: want 201, got %d %s", ct, a.status, a.raw)
				}
				a = g.do(t, request{
					method: http.MethodPost, url: "/subscription-plans", body: obj{"planName": g.name()},
					headers: map[string]string{"Content-Type": ct},
				})
				if a.status != http.StatusCreated {
					t.Fatalf("plan as %s: want 201, got %d %s", ct, a.status, a.raw)
				}
				g.tidy(t, "/subscription-plans/"+a.body["id"].(string))
			}
		}},
		{fact: "YAML is understood", run: func(t *testing.T, g *gatewayUnderTest) {
			name := g.name()
			a := g.do(t, request{
				method: http.MethodPost, url: "/subscription-plans", headers: map[string]string{"Content-Type": "application/yaml"},
				body: "planName: " + name + "\nstatus: INACTIVE\n",
			})
			if a.status != http.StatusCreated {
				t.Fatalf("plan: want 201, got %d %s", a.status, a.raw)
			}
			g.tidy(t, "/subscription-plans/"+a.body["id"].(string))
			if a.body["planName"] != name || a.body["status"] != "INACTIVE" {
				t.Errorf("want the plan as in YAML, got %s", a.raw)
			}
			handle := g.name()
			g.tidy(t, "/rest-apis/"+handle)
			a = g.do(t, request{
				method: http.MethodPost, url: "/rest-apis", headers: map[string]string{"Content-Type": "application/yaml"},
				body: "apiVersion: " + g.apiVersion() + "\nkind: RestApi\nmetadata: {name: " + handle + "}\n" +
					"spec:\n  displayName: " + handle + "\n  version: v1.0\n  context: /" + handle + "\n" +
					"  upstream: {main: {url: 'http://backend.example.com'}}\n  operations: [{method: GET, path: /}]\n",
			})
			if a.status != http.StatusCreated {
				t.Errorf("REST API: want 201, got %d %s", a.status, a.raw)
			}
		}},
		{fact: "a filter that is given twice is 400 in plain text", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			for _, path := range []string{"/rest-apis?version=a&version=b", "/subscriptions?apiId=a&apiId=b", "/subscriptions?status=a&status=b"} {
				a := g.do(t, request{method: http.MethodGet, url: path})
				if a.status != http.StatusBadRequest || !strings.HasPrefix(a.header.Get("Content-Type"), "text/plain") {
					t.Errorf("GET %s: want 400 text/plain, got %d %s", path, a.status, a.raw)
				}
			}
		}},
		{fact: "large bodies are accepted", run: func(t *testing.T, g *gatewayUnderTest) {
			handle := g.api(t)
			doc := g.apiDoc(handle)
			doc["metadata"].(obj)["annotations"] = obj{"example.com/large": strings.Repeat("x", 3<<20)}
			g.want(t, http.StatusOK, http.MethodPut, "/rest-apis/"+handle, doc)
		}},
	}
}

func accessChecks() []check {
	return []check{
		{fact: "no credentials, or of an unknown scheme: 401 skip_authz", run: func(t *testing.T, g *gatewayUnderTest) {
			for _, header := range []string{"", "Digest x", "basic eDp5"} {
				a := g.do(t, request{
					method: http.MethodGet, url: "/subscriptions", as: &login{},
					headers: map[string]string{"Authorization": header},
				})
				g.isDenied(t, a, http.StatusUnauthorized, "skip_authz")
			}
		}},
		{fact: "wrong credentials: 401 authentication_failed", run: func(t *testing.T, g *gatewayUnderTest) {
			for _, as := range []login{{g.admin.name, g.admin.password + "x"}, {g.name(), g.admin.password}, {g.admin.name, ""}} {
				g.isDenied(t, g.do(t, request{method: http.MethodGet, url: "/rest-apis", as: &as}), http.StatusUnauthorized, "authentication_failed")
			}
			a := g.do(t, request{
				method: http.MethodGet, url: "/rest-apis", as: &login{},
				headers: map[string]string{"Authorization": "Basic !!!"},
			})
			g.isDenied(t, a, http.StatusUnauthorized, "authentication_failed")
		}},
		{fact: "credentials are looked at before the object", run: func(t *testing.T, g *gatewayUnderTest) {
			a := g.do(t, request{method: http.MethodDelete, url: "/subscriptions/" + g.name(), as: &login{}})
			g.isDenied(t, a, http.StatusUnauthorized, "skip_authz")
		}},
		{fact: "a user name has no letter case", run: func(t *testing.T, g *gatewayUnderTest) {
			as := login{strings.ToUpper(g.admin.name), g.admin.password}
			if a := g.do(t, request{method: http.MethodGet, url: "/rest-apis", as: &as}); a.status != http.StatusOK {
				t.Errorf("want 200, got %d %s", a.status, a.raw)
			}
		}},
		{fact: "a developer has REST APIs only, from 1.2.0 on", run: func(t *testing.T, g *gatewayUnderTest) {
			g.roleMatrix(t, "developer", map[string]bool{"/rest-apis": true, "/subscription-plans": g.is110(), "/subscriptions": g.is110()})
		}},
		{fact: "a consumer has none of these", run: func(t *testing.T, g *gatewayUnderTest) {
			g.roleMatrix(t, "consumer", map[string]bool{"/rest-apis": false, "/subscription-plans": false, "/subscriptions": false})
		}},
		{fact: "immutable gateways refuse writes with 405 before they look at credentials", run: func(t *testing.T, g *gatewayUnderTest) {
			g = g.immutable(t)
			for _, as := range []login{g.admin, {}} {
				for _, r := range []request{
					{method: http.MethodPost, url: "/subscriptions", body: obj{}},
					{method: http.MethodPut, url: "/rest-apis/x", body: obj{}},
					{method: http.MethodDelete, url: "/subscription-plans/x"},
				} {
					r.as = &as
					a := g.do(t, r)
					if a.status != http.StatusMethodNotAllowed {
						t.Errorf("%s: want 405, got %d", r.method, a.status)
					}
					isError(t, a, "immutable mode")
				}
			}
			g.get(t, "/rest-apis")
		}},
		{fact: "without authentication everybody may do everything", run: func(t *testing.T, g *gatewayUnderTest) {
			g = g.variant(t, "GATEWAY_OPEN_URL", emulator.Options{})
			g.admin = login{}
			g.plan(t)
		}},
		{fact: "bearer tokens are accepted beside basic authentication", run: func(t *testing.T, g *gatewayUnderTest) {
			if g.bearerToken == "" {
				t.Skip("needs GATEWAY_BEARER")
			}
			a := g.do(t, request{
				method: http.MethodGet, url: "/subscriptions", as: &login{},
				headers: map[string]string{"Authorization": "Bearer " + g.bearerToken},
			})
			if a.status != http.StatusOK {
				t.Errorf("want 200, got %d %s", a.status, a.raw)
			}
			a = g.do(t, request{
				method: http.MethodGet, url: "/subscriptions", as: &login{},
				headers: map[string]string{"Authorization": "Bearer nonsense"},
			})
			g.isDenied(t, a, http.StatusUnauthorized, "authentication_failed")
		}},
	}
}

// isDenied checks the envelope of 401 and 403, which is like no other.
func (g *gatewayUnderTest) isDenied(t *testing.T, a answer, status int, code string) {
	t.Helper()
	if g.is110() {
		if text, _ := a.body["error"].(string); a.status != status || text == "" || len(a.body) != 1 {
			t.Errorf("want %d with nothing but an error, got %d %s", status, a.status, a.raw)
		}
		return
	}
	_, other := a.body["status"]
	if a.status != status || a.body["code"] != code || a.body["message"] == nil || other {
		t.Errorf("want %d with code %s and a message, got %d %s", status, code, a.status, a.raw)
	}
}

func (g *gatewayUnderTest) roleMatrix(t *testing.T, role string, allowed map[string]bool) {
	t.Helper()
	as, ok := g.others[role]
	if !ok {
		t.Skip("needs a user with the role " + role)
	}
	for path, yes := range allowed {
		for _, r := range []request{
			{method: http.MethodGet, url: path},
			{method: http.MethodGet, url: path + "/" + g.name()},
			{method: http.MethodPost, url: path, body: "{"},
			{method: http.MethodPut, url: path + "/" + g.name(), body: "{"},
			{method: http.MethodDelete, url: path + "/" + g.name()},
		} {
			r.as = &as
			a := g.do(t, r)
			if !yes {
				g.isDenied(t, a, http.StatusForbidden, "forbidden")
				continue
			}
			if a.status == http.StatusForbidden || a.status == http.StatusUnauthorized {
				t.Errorf("%s %s: want it allowed, got %d %s", r.method, r.url, a.status, a.raw)
			}
		}
	}
}
