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

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
)

// sendWithID sends a write whose event is lost if the correlation ID was used before.
func (g *gatewayUnderTest) sendWithID(t *testing.T, id, method, path string, body obj) {
	t.Helper()
	if a := g.do(t, request{method: method, url: path, body: body, headers: map[string]string{"X-Correlation-Id": id}}); a.status >= http.StatusMultipleChoices {
		t.Fatalf("%s %s: %d %s", method, path, a.status, a.raw)
	}
}

func tokenChecks() []check {
	// subscribed returns an API that checks tokens, and the token and path of a subscription to it.
	subscribed := func(t *testing.T, r routed) (handle, value, path string) {
		handle, value = r.create(t, r.withPolicies(checksTokens())), token()
		return handle, value, "/subscriptions/" + r.g.subscribe(t, obj{"apiId": handle, "subscriptionToken": value})["id"].(string)
	}
	return []check{
		{fact: "a token passes at its own API, while its subscription exists and is ACTIVE", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle, value, path := subscribed(t, r)
			other, _, _ := subscribed(t, r)
			g.wantCall(t, "no token", http.StatusForbidden, r.get(handle))
			g.wantCall(t, "another API", http.StatusForbidden, r.getWith(other, tokenHeader, value))
			c := r.getWith(handle, tokenHeader, value)
			g.wantCall(t, "the token", http.StatusOK, c)
			for _, status := range []string{"INACTIVE", "REVOKED"} {
				g.want(t, http.StatusOK, http.MethodPut, path, obj{"status": status})
				g.wantCall(t, status, http.StatusForbidden, c)
				g.want(t, http.StatusOK, http.MethodPut, path, obj{"status": "ACTIVE"})
				g.wantCall(t, "ACTIVE after "+status, http.StatusOK, c)
			}
			g.want(t, http.StatusNoContent, http.MethodDelete, path, nil)
			g.wantCall(t, "deleted", http.StatusForbidden, c)
		}, "RestApi")},
		{fact: "a token that a PUT has replaced is refused, and the new one passes", inPlace: true, run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle, old, path := subscribed(t, r)
			current := token()
			g.want(t, http.StatusOK, http.MethodPut, path, obj{"subscriptionToken": current})
			g.wantCall(t, "the old token", http.StatusForbidden, r.getWith(handle, tokenHeader, old))
			g.wantCall(t, "the new token", http.StatusOK, r.getWith(handle, tokenHeader, current))
		}, "RestApi")},
		{fact: "a token and a key may hold any punctuation", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle, value := r.create(t, r.withPolicies(checksTokens(), checksKeys())), token()+`%'"\{{ x }}`
			g.subscribe(t, obj{"apiId": handle, "subscriptionToken": value})
			g.want(t, http.StatusCreated, http.MethodPost, r.path+"/"+handle+"/api-keys", obj{"name": "one", "apiKey": value})
			c := r.getWith(handle, tokenHeader, value)
			c.Header.Set(keyHeader, value)
			g.wantCall(t, "the call", http.StatusOK, c)
		}, "RestApi")},
		{fact: "a token survives an edit of its API, and not a deletion", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle, value, _ := subscribed(t, r)
			r.put(t, handle, r.withPolicies(checksTokens()))
			g.wantCall(t, "edited", http.StatusOK, r.getWith(handle, tokenHeader, value))
			r.recreate(t, handle, r.withPolicies(checksTokens()))
			g.wantCall(t, "created again", http.StatusForbidden, r.getWith(handle, tokenHeader, value))
		}, "RestApi")},
		{fact: "tokens outlast an undeploy, and the writes made meanwhile count", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle, kept, _ := subscribed(t, r)
			guarded, revoked, added := r.withPolicies(checksTokens()), token(), token()
			path := "/subscriptions/" + g.subscribe(t, obj{"apiId": handle, "subscriptionToken": revoked})["id"].(string)
			r.put(t, handle, guarded, with("deploymentState", "undeployed"))
			g.wantCall(t, "undeployed", http.StatusNotFound, r.getWith(handle, tokenHeader, kept))
			g.want(t, http.StatusOK, http.MethodPut, path, obj{"status": "REVOKED"})
			g.subscribe(t, obj{"apiId": handle, "subscriptionToken": added})
			g.wantCall(t, "added while undeployed", http.StatusNotFound, r.getWith(handle, tokenHeader, added))
			r.put(t, handle, guarded)
			g.wantCall(t, "the kept token", http.StatusOK, r.getWith(handle, tokenHeader, kept))
			g.wantCall(t, "the added token", http.StatusOK, r.getWith(handle, tokenHeader, added))
			g.wantCall(t, "the revoked token", http.StatusForbidden, r.getWith(handle, tokenHeader, revoked))
		}, "RestApi")},
		{fact: "a write that reuses a correlation ID loses its event, and any later subscription event makes up for that", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle, value, path := subscribed(t, r)
			c, id := r.getWith(handle, tokenHeader, value), g.name()
			g.sendWithID(t, id, http.MethodPut, path, obj{"status": "ACTIVE"})
			g.wantCall(t, "at first", http.StatusOK, c)
			g.sendWithID(t, id, http.MethodPut, path, obj{"status": "REVOKED"})
			if g.since200 {
				// Reading the snapshots of a real gateway takes such a write.
				r.create(t)
				g.wantCall(t, "after the write of any API", http.StatusForbidden, c)
				return
			}
			g.wantCall(t, "after the lost revocation", http.StatusOK, c)
			subscribed(t, r)
			g.wantCall(t, "after another API's subscription", http.StatusForbidden, c)
		}, "RestApi")},
	}
}

func (r routed) recreate(t *testing.T, handle string, change ...func(obj)) {
	t.Helper()
	r.g.want(t, http.StatusOK, http.MethodDelete, r.path+"/"+handle, nil)
	r.g.want(t, http.StatusCreated, http.MethodPost, r.path, r.doc(handle, change...))
}

// A routedKey is an API key that the router has, of a parent that checks keys.
type routedKey struct {
	routed

	parent, value string
	// keys is the path of the parent's keys, and url that of this key.
	keys, url string
}

func (k routedKey) wantCall(t *testing.T, what string, status int, value string) {
	t.Helper()
	k.g.wantCall(t, what, status, k.getWith(k.parent, keyHeader, value))
}

// write sends a new value under the key's name, and returns it.
func (k routedKey) write(t *testing.T, status int, method, path string) string {
	t.Helper()
	value := token()
	k.g.want(t, status, method, path, obj{"name": "one", "apiKey": value})
	return value
}

func forEachKeyParent(check func(t *testing.T, g *gatewayUnderTest, k routedKey)) func(*testing.T, *gatewayUnderTest) {
	return forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
		k := routedKey{routed: r, parent: r.create(t, r.withPolicies(checksKeys()))}
		k.keys = r.path + "/" + k.parent + "/api-keys"
		k.url, k.value = k.keys+"/one", k.write(t, http.StatusCreated, http.MethodPost, k.keys)
		k.wantCall(t, "the new key", http.StatusOK, k.value)
		check(t, g, k)
	}, "RestApi", "LlmProvider", "LlmProxy")
}

func routedKeyChecks() []check {
	return []check{
		{fact: "a key passes at its own parent, until a PUT or DELETE", run: forEachKeyParent(func(t *testing.T, g *gatewayUnderTest, k routedKey) {
			k.wantCall(t, "no key", http.StatusUnauthorized, "")
			g.wantCall(t, "another parent", http.StatusUnauthorized, k.getWith(k.create(t, k.withPolicies(checksKeys())), keyHeader, k.value))
			second := k.write(t, http.StatusOK, http.MethodPut, k.url)
			k.wantCall(t, "the value before the PUT", http.StatusUnauthorized, k.value)
			k.wantCall(t, "the value of the PUT", http.StatusOK, second)
			g.want(t, http.StatusOK, http.MethodDelete, k.url, nil)
			k.wantCall(t, "deleted", http.StatusUnauthorized, second)
			k.wantCall(t, "created again", http.StatusOK, k.write(t, http.StatusCreated, http.MethodPost, k.keys))
		})},
		{fact: "keys outlast an undeploy, and the writes made meanwhile count", run: forEachKeyParent(func(t *testing.T, g *gatewayUnderTest, k routedKey) {
			guarded, kept, added := k.withPolicies(checksKeys()), token(), token()
			g.want(t, http.StatusCreated, http.MethodPost, k.keys, obj{"name": "kept", "apiKey": kept})
			k.put(t, k.parent, guarded, with("deploymentState", "undeployed"))
			k.wantCall(t, "undeployed", http.StatusNotFound, kept)
			g.want(t, http.StatusOK, http.MethodDelete, k.url, nil)
			g.want(t, http.StatusCreated, http.MethodPost, k.keys, obj{"name": "added", "apiKey": added})
			k.wantCall(t, "added while undeployed", http.StatusNotFound, added)
			k.put(t, k.parent, guarded)
			k.wantCall(t, "the kept key", http.StatusOK, kept)
			k.wantCall(t, "the added key", http.StatusOK, added)
			k.wantCall(t, "the deleted key", http.StatusUnauthorized, k.value)
		})},
		{fact: "a PUT of a taken value is a conflict, and the key keeps its value", run: forEachKeyParent(func(t *testing.T, g *gatewayUnderTest, k routedKey) {
			taken := k.write(t, http.StatusCreated, http.MethodPost, k.path+"/"+k.create(t)+"/api-keys")
			g.want(t, http.StatusConflict, http.MethodPut, k.url, obj{"name": "one", "apiKey": taken})
			k.wantCall(t, "the key's value", http.StatusOK, k.value)
			k.wantCall(t, "the taken value", http.StatusUnauthorized, taken)
		})},
		{fact: "a PUT of the same value brings a new expiry to the router", run: forEachKeyParent(func(t *testing.T, g *gatewayUnderTest, k routedKey) {
			const expiry = "2099-01-02T03:04:05Z"
			g.want(t, http.StatusOK, http.MethodPut, k.url, obj{"name": "one", "apiKey": k.value, "expiresAt": expiry})
			k.wantCall(t, "after the PUT", http.StatusOK, k.value)
			if g.emulator == nil && !slices.ContainsFunc(g.settledSnapshots(t).Keys, func(s xds.Key) bool { return s.APIKey == xds.HashOf(k.value) && s.ExpiresAt == expiry }) {
				t.Error("the router's key lacks the expiry")
			}
		})},
		{fact: "a key survives an edit of its parent, and not a deletion", run: forEachKeyParent(func(t *testing.T, _ *gatewayUnderTest, k routedKey) {
			k.put(t, k.parent, k.withPolicies(checksKeys()))
			k.wantCall(t, "edited", http.StatusOK, k.value)
			k.recreate(t, k.parent, k.withPolicies(checksKeys()))
			k.wantCall(t, "created again", http.StatusUnauthorized, k.value)
		})},
		{fact: "after a POST over a key, the router keeps the first value until a restart", run: forEachKeyParent(func(t *testing.T, g *gatewayUnderTest, k routedKey) {
			second := k.write(t, http.StatusCreated, http.MethodPost, k.keys)
			k.wantCall(t, "the second value", http.StatusUnauthorized, second)
			g.want(t, http.StatusOK, http.MethodDelete, k.url, nil)
			k.wantCall(t, "the first value after a DELETE", http.StatusOK, k.value)
			third := k.write(t, http.StatusCreated, http.MethodPost, k.keys)
			k.wantCall(t, "the third value", http.StatusUnauthorized, third)
			g.restart(t)
			k.wantCall(t, "the first value after a restart", http.StatusUnauthorized, k.value)
			k.wantCall(t, "the third value after a restart", http.StatusOK, third)
		})},
		{fact: "after a POST over a key, a PUT of the parent brings the new value only to a REST API", run: forEachKeyParent(func(t *testing.T, _ *gatewayUnderTest, k routedKey) {
			passes, refused := k.value, k.write(t, http.StatusCreated, http.MethodPost, k.keys)
			k.wantCall(t, "before the PUT", http.StatusUnauthorized, refused)
			if k.put(t, k.parent, k.withPolicies(checksKeys())); k.kind == "RestApi" {
				passes, refused = refused, passes
			}
			k.wantCall(t, "the value that passes", http.StatusOK, passes)
			k.wantCall(t, "the other value", http.StatusUnauthorized, refused)
		})},
		{fact: "a key whose deletion is lost passes until a restart, and a second DELETE does not help", run: forEachKeyParent(func(t *testing.T, g *gatewayUnderTest, k routedKey) {
			id := g.name()
			g.sendWithID(t, id, http.MethodPost, k.keys, obj{"name": "other", "apiKey": token()})
			g.sendWithID(t, id, http.MethodDelete, k.url, nil)
			g.want(t, http.StatusOK, http.MethodDelete, k.url, nil)
			k.wantCall(t, "deleted twice", http.StatusOK, k.value)
			g.restart(t)
			k.wantCall(t, "after a restart", http.StatusUnauthorized, k.value)
		})},
	}
}

func credentialChecks() []check {
	return []check{
		{fact: "a secret's new value reaches the upstream at the next PUT of its user", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			secret, path := g.secret(t, "former")
			credential := r.withCredential(secretExpression(secret))
			handle := r.create(t, credential)
			g.wantUpstream(t, "at first", r.upstream(), "former", r.get(handle))
			g.want(t, http.StatusOK, http.MethodPut, path, g.secretDoc(secret, obj{"value": "new"}))
			g.wantUpstream(t, "after the secret's PUT", r.upstream(), "former", r.get(handle))
			r.put(t, handle, credential)
			g.wantUpstream(t, "after the user's PUT", r.upstream(), "new", r.get(handle))
		})},
		{fact: "a secret's value reaches the upstream whole", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			const value = `a%b%s'c''d"e\f\n: #${g}}}<&é`
			secret, _ := g.secret(t, value)
			handle := r.create(t, r.withCredential(secretExpression(secret)))
			g.wantUpstream(t, "at first", r.upstream(), value, r.get(handle))
			g.restart(t)
			g.wantUpstream(t, "after a restart", r.upstream(), value, r.get(handle))
		})},
		{fact: "only an MCP proxy changes % and ' in the text of its auth", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			const text = `a%b''c"d\e`
			handle, want := r.create(t, r.withCredential(text)), text
			if r.kind == "Mcp" {
				want = `a%%b'c"d\e`
				g.refused(t, http.StatusBadRequest, "failed to build upstream auth params", http.MethodPost, r.path, r.doc(g.name(), r.withCredential("a'b")))
				g.refused(t, http.StatusNotFound, "not found", http.MethodPut, r.path+"/"+handle, r.doc(handle, r.withCredential("a'b")))
			}
			g.wantUpstream(t, "the call", r.upstream(), want, r.get(handle))
		})},
		{fact: "an MCP call goes to exactly the upstream's URL", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			for _, url := range []string{"http://backend.example.com/", "http://backend.example.com/mcp"} {
				g.wantUpstream(t, "the call", url, "", r.get(r.create(t, with("upstream", obj{"url": url}))))
			}
		}, "Mcp")},
		{fact: "a global set-headers of an LLM proxy reaches the vendor, beside both credentials", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			provider, key := g.providers().create(t, r.withPolicies(checksKeys()), r.withCredential("vendor")), token()
			g.want(t, http.StatusCreated, http.MethodPost, providersPath+"/"+provider+"/api-keys", obj{"name": "proxy", "apiKey": key})
			proxy := r.create(t, r.withPolicies(setsHeader("Accept-Encoding", "identity")),
				with("provider", obj{"id": provider, "auth": obj{"type": "api-key", "header": keyHeader, "value": key}}))
			sent := g.call(t, r.getWith(proxy, "Accept-Encoding", "gzip")).UpstreamHeader
			wantEqual(t, "the vendor's headers", []string{"identity", "vendor"}, []string{sent.Get("Accept-Encoding"), sent.Get("X-Key")})
		}, "LlmProxy")},
		{fact: "a restart sends a secret's new value to the former upstream of a refused edit", run: forEachKind(func(t *testing.T, g *gatewayUnderTest, r routed) {
			secret, path := g.secret(t, "former")
			handle := r.create(t, r.withCredential(secretExpression(secret)))
			g.wantUpstream(t, "at first", r.upstream(), "former", r.get(handle))
			g.want(t, http.StatusOK, http.MethodPut, path, g.secretDoc(secret, obj{"value": "new"}))
			r.refuseEdit(t, handle, r.withCredential(secretExpression(secret)))
			g.wantUpstream(t, "after the refusal", r.upstream(), "former", r.get(handle))
			g.restart(t)
			g.wantUpstream(t, "after a restart", r.upstream(), "new", r.get(handle))
		})},
		{fact: "a PUT without auth sends the former credential to the new upstream", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			handle := r.create(t, r.withCredential("former"))
			r.put(t, handle, with("upstream", obj{"url": "http://other.example.com/v1"}))
			want := map[string]string{"Mcp": "http://other.example.com/v1", "LlmProvider": "http://other.example.com/v1/models"}[r.kind]
			g.wantUpstream(t, "the call", want, "former", r.get(handle))
		}, "Mcp", "LlmProvider")},
		{fact: "an LLM proxy needs a key of its provider, which adds the vendor's", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			provider, key := g.providers().create(t, r.withPolicies(checksKeys()), r.withCredential("vendor")), token()
			proxy := r.create(t, with("provider", obj{"id": provider, "auth": obj{"type": "api-key", "header": keyHeader, "value": key}}))
			g.wantCall(t, "before the key exists", http.StatusUnauthorized, r.get(proxy))
			g.want(t, http.StatusCreated, http.MethodPost, providersPath+"/"+provider+"/api-keys", obj{"name": "proxy", "apiKey": key})
			g.wantUpstream(t, "with the key", r.upstream(), "vendor", r.get(proxy))
		}, "LlmProxy")},
	}
}
