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
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const secretsPath = "/secrets"

func (g *gatewayUnderTest) secretDoc(handle string, fields obj) obj {
	spec := obj{"displayName": "Conformance", "value": "value"}
	maps.Copy(spec, fields)
	return obj{"apiVersion": g.apiVersion(), "kind": "Secret", "metadata": obj{"name": handle}, "spec": spec}
}

// secret creates a secret, which is deleted after the test, and returns its handle and path.
func (g *gatewayUnderTest) secret(t *testing.T, value string) (handle, path string) {
	t.Helper()
	handle = g.name()
	g.tidy(t, secretsPath+"/"+handle)
	g.want(t, http.StatusCreated, http.MethodPost, secretsPath, g.secretDoc(handle, obj{"value": value}))
	return handle, secretsPath + "/" + handle
}

func secretExpression(handle string) string { return fmt.Sprintf("{{ secret %q }}", handle) }

// wantStatusAs checks the status code that a role gets.
func (g *gatewayUnderTest) wantStatusAs(t *testing.T, role, method, path string, want int) {
	t.Helper()
	user, ok := g.others[role]
	if !ok {
		t.Skipf("no user has the role %s", role)
	}
	wantEqual(t, method+" "+path, want, g.do(t, request{method: method, url: path, as: &user}).status)
}

func secretChecks() []check {
	return []check{
		{fact: "only a GET of one secret has the value, untrimmed, and a list has no description", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.secret(t, "first")
			before := g.get(t, path)
			doc := g.secretDoc(handle, obj{"value": " second\n", "description": "text"})
			doc["metadata"] = obj{"name": handle, "labels": obj{"a": "b"}, "annotations": obj{"c": "d"}}
			wantEqual[any](t, "the response", obj{"displayName": "Conformance", "description": "text"}, g.want(t, http.StatusOK, http.MethodPut, path, doc).body["spec"])
			after, listed := g.get(t, path), g.list(t, secretsPath, "secrets")[0]
			wantEqual(t, "spec", doc["spec"], after["spec"])
			wantEqual[any](t, "metadata", obj{"name": handle}, after["metadata"])
			wantEqual[any](t, "listed spec", obj{"displayName": "Conformance"}, listed["spec"])
			wantEqual(t, "listed status", after["status"], listed["status"])
			wantEqual(t, "createdAt", field(before, "status.createdAt"), field(after, "status.createdAt"))
			if !moment(t, field(after, "status.updatedAt")).After(moment(t, field(before, "status.updatedAt"))) {
				t.Error("want a PUT to move updatedAt")
			}
			g.want(t, http.StatusOK, http.MethodPut, path, g.secretDoc(handle, nil))
			wantEqual(t, "a description that was left out", nil, field(g.get(t, path), "spec.description"))
		}},
		{fact: "the handle is unique and cannot change, and a deleted secret is 404", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.secret(t, "value")
			g.refused(t, http.StatusConflict, "already exists", http.MethodPost, secretsPath, g.secretDoc(handle, nil))
			g.refused(t, http.StatusBadRequest, "renaming secrets is not supported", http.MethodPut, path, g.secretDoc(g.name(), nil))
			wantEqual(t, "the response to DELETE", "", g.want(t, http.StatusOK, http.MethodDelete, path, nil).raw)
			for _, method := range []string{http.MethodGet, http.MethodPut, http.MethodDelete} {
				g.refused(t, http.StatusNotFound, "not found", method, path, g.secretDoc(handle, nil))
			}
		}},
		{fact: "value and description are limited", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.secret(t, strings.Repeat("x", gateway.MaxSecretValue))
			for text, fields := range map[string]obj{
				"spec.value: Secret value is required":  {"value": ""},
				"spec.value: Secret value must be less": {"value": strings.Repeat("x", gateway.MaxSecretValue+1)},
				"spec.description":                      {"description": strings.Repeat("x", gateway.MaxSecretDescription+1)},
				"spec.displayName":                      {"displayName": "a/b"},
			} {
				g.refused(t, http.StatusBadRequest, text, http.MethodPut, path, g.secretDoc(handle, fields))
			}
		}},
		{fact: "the body is limited too, except on 1.1.0", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.secret(t, "value")
			escaped := g.secretDoc(handle, obj{"value": strings.Repeat(`"`, 6000)})
			if g.is110() {
				g.want(t, http.StatusOK, http.MethodPut, path, escaped)
				return
			}
			g.refused(t, http.StatusBadRequest, "Request body too large", http.MethodPut, path, escaped)
		}},
		{fact: "a secret in use can be deleted, and its user can then not be updated", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.secret(t, "backend")
			upstream := with("upstream", obj{"main": obj{"url": "http://" + secretExpression(handle)}})
			api := g.api(t, upstream)
			g.want(t, http.StatusOK, http.MethodDelete, path, nil)
			g.refused(t, http.StatusBadRequest, "failed to resolve secret", http.MethodPut, "/rest-apis/"+api, g.apiDoc(api, upstream))
		}},
		{fact: "a developer cannot read secrets", run: func(t *testing.T, g *gatewayUnderTest) {
			g.wantStatusAs(t, "developer", http.MethodGet, secretsPath, http.StatusForbidden)
		}},
		{fact: "a missing secret prevents a start", emulator: true, run: func(t *testing.T, g *gatewayUnderTest) {
			secret, path := g.secret(t, "value")
			g.mcps().create(t, withAuth(keyAuth("Bearer "+secretExpression(secret))))
			g.breaksRestart(t, path)
		}},
		{fact: "the client tells a secret's value without keeping it", run: func(t *testing.T, g *gatewayUnderTest) {
			c, w := g.typed(t, g.admin), gateway.ManagedSecretWrite{Name: g.name(), DisplayName: "Key", Description: "text", Value: gateway.Secret(token())}
			g.tidy(t, secretsPath+"/"+w.Name)
			wantDetails := func() {
				t.Helper()
				listed, err := c.ListManagedSecrets(t.Context())
				succeeded(t, err)
				got, err := c.DetailManagedSecret(t.Context(), &listed[0])
				succeeded(t, err)
				if got.Description != w.Description || !got.HasValue(w.Value) || got.HasValue("other") || strings.Contains(fmt.Sprintf("%#v", *got), w.Value.Reveal()) {
					t.Errorf("got %+v", got)
				}
			}
			_, err := c.CreateManagedSecret(t.Context(), w)
			succeeded(t, err)
			wantDetails()
			_, err = c.CreateManagedSecret(t.Context(), w)
			failed(t, err, gateway.ReasonConflict, gateway.SubjectID)
			w.Value = gateway.Secret(token())
			_, err = c.UpdateManagedSecret(t.Context(), w.Name, w)
			succeeded(t, err)
			wantDetails()
			succeeded(t, c.DeleteManagedSecret(t.Context(), w.Name))
			_, err = c.UpdateManagedSecret(t.Context(), w.Name, w)
			failed(t, err, gateway.ReasonNotFound, "")
		}},
		{fact: "the client takes the 400 of a database that is down for an outage", run: func(t *testing.T, g *gatewayUnderTest) {
			c, w := g.typed(t, g.admin), gateway.ManagedSecretWrite{Name: g.name(), DisplayName: "Key", Value: "value"}
			g.stopDatabase(t)
			_, err := c.CreateManagedSecret(t.Context(), w)
			failed(t, err, gateway.ReasonUnavailable, "")
			_, err = c.UpdateManagedSecret(t.Context(), w.Name, w)
			failed(t, err, gateway.ReasonUnavailable, "")
		}},
	}
}

func succeeded(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// breaksRestart checks that the emulator could restart until the object of a path is deleted.
func (g *gatewayUnderTest) breaksRestart(t *testing.T, path string) {
	t.Helper()
	succeeded(t, g.emulator.CanRestart())
	g.want(t, http.StatusOK, http.MethodDelete, path, nil)
	if g.emulator.CanRestart() == nil {
		t.Errorf("want no restart without %s", path)
	}
}
