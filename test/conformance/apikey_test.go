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
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A keyParent can be deleted and created again under its handle.
type keyParent struct {
	gateway.APIKeyParent

	collection string
	doc        obj
}

func (p keyParent) path() string { return p.collection + "/" + p.Handle }
func (p keyParent) keys() string { return p.path() + "/api-keys" }

// underEachParent runs a check with a parent of each kind, which is deleted after the test.
func underEachParent(check func(t *testing.T, g *gatewayUnderTest, p keyParent)) func(*testing.T, *gatewayUnderTest) {
	return func(t *testing.T, g *gatewayUnderTest) {
		handle := g.name()
		proxy := obj{"apiVersion": g.apiVersion(), "kind": "LlmProxy", "metadata": obj{"name": handle}, "spec": obj{
			"displayName": handle, "version": "v1.0", "context": "/" + handle, "provider": obj{"id": g.provider(t, "openai")},
		}}
		parents := []keyParent{
			{gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: handle}, "/rest-apis", g.apiDoc(handle)},
			{gateway.APIKeyParent{Kind: gateway.KindLLMProvider, Handle: handle}, providersPath, g.providerDoc(handle, "openai")},
			{gateway.APIKeyParent{Kind: gateway.KindLLMProxy, Handle: handle}, "/llm-proxies", proxy},
		}
		if g.hasCollection(t, "/agents") {
			parents = append(parents, keyParent{gateway.APIKeyParent{Kind: gateway.KindAgent, Handle: handle}, "/agents", g.agents(t).doc(handle)})
		}
		if g.hasCollection(t, "/graphql-apis") {
			parents = append(parents, keyParent{gateway.APIKeyParent{Kind: gateway.KindGraphQLAPI, Handle: handle}, "/graphql-apis", g.graphQLAPIs(t).doc(handle)})
		}
		for _, p := range parents {
			t.Run(string(p.Kind), func(t *testing.T) {
				g.tidy(t, p.path())
				g.want(t, http.StatusCreated, http.MethodPost, p.collection, p.doc)
				check(t, g, p)
			})
		}
	}
}

func (g *gatewayUnderTest) hasCollection(t *testing.T, path string) bool {
	t.Helper()
	return g.do(t, request{method: http.MethodGet, url: path}).status != http.StatusNotFound
}

func (g *gatewayUnderTest) onlyKey(t *testing.T, p keyParent) obj {
	t.Helper()
	keys, _ := g.get(t, p.keys())["apiKeys"].([]any)
	if len(keys) != 1 {
		t.Fatalf("want one key, got %v", keys)
	}
	return keys[0].(obj)
}

func apiKeyChecks() []check {
	return []check{
		{fact: "a POST overwrites a key, and keeps its createdAt, and its externalRefId unless it sends one", run: underEachParent(func(t *testing.T, g *gatewayUnderTest, p keyParent) {
			wantEqual(t, "no keys", obj{"status": "success", "totalCount": 0.0, "apiKeys": nil}, g.get(t, p.keys()))
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), obj{"name": "one", "apiKey": token(), "externalRefId": "first", "expiresAt": "2099-01-01T00:00:00Z"})
			want := g.onlyKey(t, p)
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), obj{"name": "one", "apiKey": token() + "12345"})
			want["apiKey"], want["expiresAt"], want["externalRefId"] = "***12345", nil, "first"
			wantEqual(t, "the key", want, g.onlyKey(t, p))
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), obj{"name": "one", "apiKey": token(), "externalRefId": "second"})
			wantEqual(t, "externalRefId", "second", g.onlyKey(t, p)["externalRefId"])
		})},
		{fact: "a PUT erases externalRefId", run: underEachParent(func(t *testing.T, g *gatewayUnderTest, p keyParent) {
			body := obj{"name": "one", "apiKey": token(), "externalRefId": "mine"}
			g.refused(t, http.StatusNotFound, "not found", http.MethodPut, p.keys()+"/one", body)
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), body)
			want := g.onlyKey(t, p)
			g.want(t, http.StatusOK, http.MethodPut, p.keys()+"/one", body)
			delete(want, "externalRefId")
			wantEqual(t, "the key", want, g.onlyKey(t, p))
		})},
		{fact: "a value is unique, and free again once its parent is deleted", run: underEachParent(func(t *testing.T, g *gatewayUnderTest, p keyParent) {
			body := obj{"name": "one", "apiKey": token()}
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), body)
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), body)
			g.refused(t, http.StatusConflict, "API key value already exists", http.MethodPost, "/rest-apis/"+g.api(t)+"/api-keys", body)
			g.want(t, http.StatusOK, http.MethodDelete, p.path(), nil)
			g.refused(t, http.StatusNotFound, "not found", http.MethodGet, p.keys(), nil)
			g.want(t, http.StatusCreated, http.MethodPost, p.collection, p.doc)
			wantEqual(t, "keys", nil, g.get(t, p.keys())["apiKeys"])
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), body)
		})},
		{fact: "a bad name is 500, and so is a past expiry before 2026.10.0 or on an Agent", run: underEachParent(func(t *testing.T, g *gatewayUnderTest, p keyParent) {
			for _, name := range []string{"ab", "a.b", "a--b"} {
				g.refused(t, http.StatusInternalServerError, "", http.MethodPost, p.keys(), obj{"name": name})
			}
			status := http.StatusInternalServerError
			if g.hasCollection(t, "/graphql-apis") && p.Kind != gateway.KindAgent {
				status = http.StatusBadRequest
			}
			past := obj{"name": "past", "apiKey": token(), "expiresAt": "2020-01-01T00:00:00Z"}
			g.refused(t, status, "", http.MethodPost, p.keys(), past)
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), obj{"name": "past", "apiKey": token()})
			g.refused(t, status, "", http.MethodPut, p.keys()+"/past", past)
		})},
		{fact: "from 2.0.0-alpha on, a value has 36 to 128 characters", run: since200(underEachParent(func(t *testing.T, g *gatewayUnderTest, p keyParent) {
			for length, status := range map[int]int{35: http.StatusBadRequest, 36: http.StatusCreated, 128: http.StatusCreated, 129: http.StatusBadRequest} {
				g.want(t, status, http.MethodPost, p.keys(), obj{"name": fmt.Sprint("key", length), "apiKey": strings.Repeat(random(), 17)[:length]})
			}
			g.refused(t, http.StatusBadRequest, "invalid API key value", http.MethodPut, p.keys()+"/key36", obj{"apiKey": random()})
		}))},
		{fact: "before that, a value may have any length, and the list shows nothing of five characters", run: underEachParent(func(t *testing.T, g *gatewayUnderTest, p keyParent) {
			if g.since200 {
				t.Skip("about gateways before 2.0.0-alpha")
			}
			for value, masked := range map[string]string{random()[:5]: "********", random() + "12345": "***12345", strings.Repeat(token(), 5) + "12345": "***12345"} {
				body := obj{"name": "one", "apiKey": value}
				g.want(t, http.StatusCreated, http.MethodPost, p.keys(), body)
				g.want(t, http.StatusOK, http.MethodPut, p.keys()+"/one", body)
				wantEqual(t, "the value", any(masked), g.onlyKey(t, p)["apiKey"])
				g.want(t, http.StatusOK, http.MethodDelete, p.keys()+"/one", nil)
			}
		})},
		{fact: "a POST of a taken value is 409 only while the quota has room, and a PUT needs no room", run: underEachParent(func(t *testing.T, g *gatewayUnderTest, p keyParent) {
			value := token()
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), obj{"name": "one", "apiKey": value})
			before, second := g.onlyKey(t, p), obj{"name": "two", "apiKey": value}
			g.refused(t, http.StatusConflict, "already exists", http.MethodPost, p.keys(), second)
			wantEqual(t, "the key", before, g.onlyKey(t, p))
			for i := range 9 {
				g.want(t, http.StatusCreated, http.MethodPost, p.keys(), obj{"name": fmt.Sprint("key", i)})
			}
			g.refused(t, http.StatusInternalServerError, "", http.MethodPost, p.keys(), second)
			g.want(t, http.StatusOK, http.MethodPut, p.keys()+"/one", obj{"apiKey": value})
		})},
		{fact: "with ten keys, every POST is 500, and only an LLM provider's says why", run: underEachParent(func(t *testing.T, g *gatewayUnderTest, p keyParent) {
			for i := range 10 {
				g.want(t, http.StatusCreated, http.MethodPost, p.keys(), obj{"name": fmt.Sprint("key", i)})
			}
			text := cmp.Or(map[gateway.Kind]string{gateway.KindRestAPI: "internal server error", gateway.KindLLMProvider: "API key limit exceeded"}[p.Kind], "Failed to create")
			for _, name := range []string{"key0", "another"} {
				g.refused(t, http.StatusInternalServerError, text, http.MethodPost, p.keys(), obj{"name": name})
			}
		})},
		{fact: "a consumer sees only its own keys, yet can overwrite another user's, and a developer sees none", run: underEachParent(func(t *testing.T, g *gatewayUnderTest, p keyParent) {
			consumer, developer := g.others["consumer"], g.others["developer"]
			if consumer.name == "" || developer.name == "" {
				t.Skip("GATEWAY_CONSUMER and GATEWAY_DEVELOPER name no users")
			}
			g.want(t, http.StatusCreated, http.MethodPost, p.keys(), obj{"name": "one"})
			wantEqual(t, "a developer's list", http.StatusForbidden, g.do(t, request{method: http.MethodGet, url: p.keys(), as: &developer}).status)
			wantEqual(t, "a consumer's count", 0.0, g.do(t, request{method: http.MethodGet, url: p.keys(), as: &consumer}).body["totalCount"])
			g.do(t, request{method: http.MethodPost, url: p.keys(), as: &consumer, body: obj{"name": "one", "apiKey": token() + "12345"}})
			wantEqual(t, "the value", "***12345", g.onlyKey(t, p)["apiKey"])
		})},
		{fact: "the client reads back what it writes, and tells a missing parent from a missing key", run: underEachParent(keyClientCheck)},
	}
}

func keyClientCheck(t *testing.T, g *gatewayUnderTest, p keyParent) {
	c, expiry := g.typed(t, g.admin), time.Date(2099, time.January, 2, 3, 4, 5, 0, time.UTC)
	w := gateway.APIKeyWrite{Name: "one", Value: gateway.Secret(token() + "12345"), ExternalRefID: "mine", Issuer: "portal", ExpiresAt: &expiry}
	if err := c.PostAPIKey(t.Context(), p.APIKeyParent, w); err != nil {
		t.Fatal(err)
	}
	keys, err := c.ListAPIKeys(t.Context(), p.APIKeyParent)
	if err != nil {
		t.Fatal(err)
	}
	listed := g.onlyKey(t, p)
	wantEqual(t, "keys", []gateway.APIKey{{
		Name: "one", Masked: "***12345", ExternalRefID: "mine", ExpiresAt: &expiry, CreatedBy: listed["createdBy"].(string), CreatedAt: moment(t, listed["createdAt"]),
	}}, keys)

	holder := keys[0].NewHolder(gateway.Secret(token()))
	w.ExpiresAt = new(expiry.Add(time.Hour))
	if err := errors.Join(c.PostAPIKey(t.Context(), p.APIKeyParent, holder), c.PutAPIKey(t.Context(), p.APIKeyParent, w)); err != nil {
		t.Fatal(err)
	}
	keys[0].ExpiresAt, keys[0].Holder = w.ExpiresAt, holder.Name
	changed, err := c.ListAPIKeys(t.Context(), p.APIKeyParent)
	if err := errors.Join(err, c.DeleteAPIKey(t.Context(), p.APIKeyParent, holder.Name)); err != nil {
		t.Fatal(err)
	}
	wantEqual(t, "keys after a PUT", keys, changed)

	w.Name = "two"
	failed(t, c.PostAPIKey(t.Context(), p.APIKeyParent, w), gateway.ReasonConflict, gateway.SubjectToken)
	for range 2 {
		if err := c.DeleteAPIKey(t.Context(), p.APIKeyParent, "one"); err != nil {
			t.Error(err)
		}
	}
	wantEqual(t, "keys", nil, g.get(t, p.keys())["apiKeys"])

	missing := gateway.APIKeyParent{Kind: p.Kind, Handle: g.name()}
	_, err = c.ListAPIKeys(t.Context(), missing)
	failed(t, err, gateway.ReasonMissingDependency, "")
	failed(t, c.PostAPIKey(t.Context(), missing, w), gateway.ReasonMissingDependency, "")
	failed(t, c.DeleteAPIKey(t.Context(), missing, "one"), gateway.ReasonNotFound, "")
}
