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
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	templatesPath = "/llm-provider-templates"
	providersPath = "/llm-providers"
)

// templateDoc returns a template whose spec has a display name and the given fields.
func (g *gatewayUnderTest) templateDoc(handle string, fields obj) obj {
	spec := obj{"displayName": "Conformance"}
	maps.Copy(spec, fields)
	return obj{"apiVersion": g.apiVersion(), "kind": "LlmProviderTemplate", "metadata": obj{"name": handle}, "spec": spec}
}

// template creates a template, which is deleted after the test, and returns its handle and path.
func (g *gatewayUnderTest) template(t *testing.T, fields obj) (handle, path string) {
	t.Helper()
	handle = g.name()
	g.tidy(t, templatesPath+"/"+handle)
	g.want(t, http.StatusCreated, http.MethodPost, templatesPath, g.templateDoc(handle, fields))
	return handle, templatesPath + "/" + handle
}

func (g *gatewayUnderTest) providerDoc(handle, template string) obj {
	return obj{"apiVersion": g.apiVersion(), "kind": "LlmProvider", "metadata": obj{"name": handle}, "spec": obj{
		"displayName": handle, "version": "v1.0", "context": "/" + handle, "template": template,
		"upstream": obj{"url": "http://backend.example.com"}, "accessControl": obj{"mode": "allow_all"},
	}}
}

// provider creates an LLM provider, which is deleted after the test, and returns its handle.
func (g *gatewayUnderTest) provider(t *testing.T, template string) string {
	t.Helper()
	handle := g.name()
	g.tidy(t, providersPath+"/"+handle)
	g.want(t, http.StatusCreated, http.MethodPost, providersPath, g.providerDoc(handle, template))
	return handle
}

func inPayload(identifier string) obj { return obj{"location": "payload", "identifier": identifier} }

func wantEqual[T any](t *testing.T, what string, want, got T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s: -want, +got:\n%s", what, diff)
	}
}

func templateChecks() []check {
	return slices.Concat(templateWriteChecks(), templateUseChecks(), templateClientChecks())
}

func templateWriteChecks() []check {
	return []check{
		{fact: "a PUT replaces spec and metadata and keeps createdAt, and a list shows what a GET shows", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.template(t, obj{"promptTokens": inPayload("$.in")})
			before := g.get(t, path)
			doc := g.templateDoc(handle, obj{"totalTokens": inPayload("$.all")})
			doc["metadata"] = obj{"name": handle, "labels": obj{"a": "b"}, "annotations": obj{"example.org/c": "d"}}
			g.want(t, http.StatusOK, http.MethodPut, path, doc)
			after := g.get(t, path)
			wantEqual(t, "metadata", doc["metadata"], after["metadata"])
			wantEqual(t, "promptTokens", nil, field(after, "spec.promptTokens"))
			wantEqual(t, "totalTokens", "$.all", field(after, "spec.totalTokens.identifier"))
			wantEqual(t, "createdAt", field(before, "status.createdAt"), field(after, "status.createdAt"))
			wantEqual(t, "status fields", []string{"createdAt", "id", "updatedAt"}, slices.Sorted(maps.Keys(after["status"].(obj))))
			wantEqual(t, "the newest in the list", after, g.list(t, templatesPath, "templates")[0])
		}},
		{fact: "only the handle is unique", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, _ := g.template(t, nil)
			g.template(t, obj{"groupId": handle})
			g.refused(t, http.StatusConflict, "template with handle '"+handle+"' already exists", http.MethodPost, templatesPath, g.templateDoc(handle, nil))
		}},
		{fact: "a deleted template is 404 for every verb", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.template(t, nil)
			wantEqual[any](t, "id", handle, g.want(t, http.StatusOK, http.MethodDelete, path, nil).body["id"])
			for _, method := range []string{http.MethodGet, http.MethodPut, http.MethodDelete} {
				g.refused(t, http.StatusNotFound, "Template with id '"+handle+"' not found", method, path, g.templateDoc(handle, nil))
			}
		}},
		{fact: "a PUT does not rename", run: func(t *testing.T, g *gatewayUnderTest) {
			_, path := g.template(t, nil)
			g.refused(t, http.StatusBadRequest, "cannot change template handle", http.MethodPut, path, g.templateDoc(g.name(), nil))
		}},
		{fact: "groupId, version and managedBy have defaults", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.template(t, nil)
			want := obj{"displayName": "Conformance", "groupId": handle, "version": "v1.0", "managedBy": "organization"}
			wantEqual[any](t, "spec", want, g.get(t, path)["spec"])
		}},
		{fact: "groupId and version cannot change, not even by being left out", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.template(t, obj{"groupId": "g", "version": "any text", "managedBy": "us"})
			g.refused(t, http.StatusBadRequest, "groupId is immutable", http.MethodPut, path, g.templateDoc(handle, obj{"version": "any text"}))
			g.refused(t, http.StatusBadRequest, "version is immutable", http.MethodPut, path, g.templateDoc(handle, obj{"groupId": "g"}))
			g.want(t, http.StatusOK, http.MethodPut, path, g.templateDoc(handle, obj{"groupId": "g", "version": "any text"}))
			wantEqual(t, "managedBy", "organization", field(g.get(t, path), "spec.managedBy"))
		}},
		{fact: "1.1.0 silently drops groupId, version and managedBy", only110: true, run: func(t *testing.T, g *gatewayUnderTest) {
			_, path := g.template(t, obj{"groupId": "g", "version": "v2", "managedBy": "us"})
			wantEqual[any](t, "spec", obj{"displayName": "Conformance"}, g.get(t, path)["spec"])
		}},
		{fact: "validation errors are listed in the message", run: func(t *testing.T, g *gatewayUnderTest) {
			mapping := func(resources ...any) obj {
				return obj{"resourceMappings": obj{"resources": append([]any{}, resources...)}}
			}
			for text, fields := range map[string]obj{
				"spec.displayName: spec.displayName is required":     {"displayName": ""},
				"spec.displayName: spec.displayName must not exceed": {"displayName": strings.Repeat("x", 254)},
				"spec.totalTokens.location":                          {"totalTokens": obj{"location": "body", "identifier": "x"}},
				"spec.requestModel.identifier":                       {"requestModel": inPayload("")},
				"spec.resourceMappings.resources: ":                  mapping(),
				"spec.resourceMappings.resources[0].resource":        mapping(obj{"resource": "/trailing/"}),
				"spec.resourceMappings.resources[1].totalTokens":     mapping(obj{"resource": "/a/{b}/*"}, obj{"resource": "/", "totalTokens": inPayload("")}),
			} {
				handle := g.name()
				g.tidy(t, templatesPath+"/"+handle)
				g.refused(t, http.StatusBadRequest, "1 error(s): 1. "+text, http.MethodPost, templatesPath, g.templateDoc(handle, fields))
			}
			g.refused(t, http.StatusBadRequest, "lowercase", http.MethodPost, templatesPath, g.templateDoc(g.name()+"X", nil))
		}},
		{fact: "expressions are rendered for validation and stored as written", run: func(t *testing.T, g *gatewayUnderTest) {
			const expression = `$.{{ env "CONFORMANCE_UNSET" }}a`
			handle, path := g.template(t, obj{"totalTokens": inPayload(expression)})
			wantEqual(t, "identifier", expression, field(g.get(t, path), "spec.totalTokens.identifier"))
			g.refused(t, http.StatusBadRequest, "failed to resolve secret", http.MethodPut, path, g.templateDoc(handle, obj{"displayName": `{{ secret "` + handle + `" }}`}))
		}},
	}
}

func templateUseChecks() []check {
	return []check{
		{fact: "seven templates are built in, and since 1.2.0 are managed by wso2", run: func(t *testing.T, g *gatewayUnderTest) {
			for _, handle := range []string{"anthropic", "awsbedrock", "azure-openai", "azureai-foundry", "gemini", "mistralai", "openai"} {
				if managedBy := field(g.get(t, templatesPath+"/"+handle), "spec.managedBy"); (managedBy == "wso2") == g.is110() {
					t.Errorf("%s is managed by %v", handle, managedBy)
				}
			}
		}},
		{fact: "an LLM provider needs its template, yet a template in use can be deleted", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.template(t, nil)
			provider := g.provider(t, handle)
			g.want(t, http.StatusOK, http.MethodDelete, path, nil)
			g.refused(t, http.StatusBadRequest, "failed to retrieve template", http.MethodPost, providersPath, g.providerDoc(g.name(), handle))
			listed := g.list(t, providersPath, "providers")[0]
			wantEqual(t, "the newest LLM provider", []any{provider, handle}, []any{field(listed, "metadata.name"), field(listed, "spec.template")})
		}},
		{fact: "an LLM provider can name its template by an expression, which a list does not render", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, _ := g.template(t, nil)
			expression := handle + `{{ env "CONFORMANCE_UNSET" }}`
			g.provider(t, expression)
			wantEqual[any](t, "template", expression, field(g.list(t, providersPath, "providers")[0], "spec.template"))
		}},
		{fact: "a developer can list LLM providers, but not templates", run: func(t *testing.T, g *gatewayUnderTest) {
			developer, ok := g.others["developer"]
			if !ok {
				t.Skip("GATEWAY_DEVELOPER names no user")
			}
			for path, want := range map[string]int{providersPath: http.StatusOK, templatesPath: http.StatusForbidden} {
				wantEqual(t, path, want, g.do(t, request{method: http.MethodGet, url: path, as: &developer}).status)
			}
		}},
		{fact: "with the database down one template is 500, and lists come from memory", run: func(t *testing.T, g *gatewayUnderTest) {
			handle, path := g.template(t, nil)
			g.stopDatabase(t)
			for _, method := range []string{http.MethodGet, http.MethodPut, http.MethodDelete} {
				g.refused(t, http.StatusInternalServerError, "LLM provider template", method, path, g.templateDoc(handle, nil))
			}
			g.list(t, templatesPath, "templates")
			g.list(t, providersPath, "providers")
		}},
	}
}

func templateClientChecks() []check {
	return []check{
		{fact: "the client reads back every field that it writes", run: func(t *testing.T, g *gatewayUnderTest) {
			at := func(location, identifier string) *gateway.Extraction {
				return &gateway.Extraction{Location: location, Identifier: identifier}
			}
			all := gateway.Extractions{
				PromptTokens: at("payload", "$.a"), CompletionTokens: at("payload", "$.b"), TotalTokens: at("payload", "$.c"),
				RemainingTokens: at("header", "d"), RequestModel: at("pathParam", "e"), ResponseModel: at("queryParam", "f"),
			}
			w := gateway.LLMProviderTemplateWrite{Name: g.name(), Annotations: map[string]string{"a": "b"}, Spec: gateway.LLMProviderTemplateSpec{
				DisplayName: "All fields", Extractions: all,
				ResourceMappings: &gateway.ResourceMappings{Resources: []gateway.ResourceMapping{{Resource: "/responses", Extractions: all}}},
			}}
			if !g.is110() {
				w.Spec.GroupID, w.Spec.Version, w.Spec.ManagedBy = "group", "v2.0", "us"
			}
			c := g.typed(t, g.admin)
			g.tidy(t, templatesPath+"/"+w.Name)
			if _, err := c.CreateLLMProviderTemplate(t.Context(), w); err != nil {
				t.Fatal(err)
			}
			_, err := c.CreateLLMProviderTemplate(t.Context(), w)
			failed(t, err, gateway.ReasonConflict, gateway.SubjectID)
			w.Spec.DisplayName = "Renamed"
			if _, err := c.UpdateLLMProviderTemplate(t.Context(), w.Name, w); err != nil {
				t.Fatal(err)
			}
			got, err := c.GetLLMProviderTemplate(t.Context(), w.Name)
			if err != nil {
				t.Fatal(err)
			}
			wantEqual(t, "spec", w.Spec, got.Spec)
			wantEqual(t, "annotations", w.Annotations, got.Metadata.Annotations)
			if err := c.DeleteLLMProviderTemplate(t.Context(), w.Name); err != nil {
				t.Fatal(err)
			}
			_, err = c.GetLLMProviderTemplate(t.Context(), w.Name)
			failed(t, err, gateway.ReasonNotFound, "")
		}},
		{fact: "the client sees which template an LLM provider names", run: func(t *testing.T, g *gatewayUnderTest) {
			provider := g.provider(t, "openai")
			listed, err := g.typed(t, g.admin).LLMProviders().List(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			wantEqual(t, "the newest LLM provider", []string{provider, "openai"}, []string{listed[0].Metadata.Name, listed[0].Spec.Template})
		}},
		{fact: "the client sends no field of a template that 1.1.0 would drop", only110: true, run: func(t *testing.T, g *gatewayUnderTest) {
			w := gateway.LLMProviderTemplateWrite{Name: g.name(), Spec: gateway.LLMProviderTemplateSpec{DisplayName: "Versioned", Version: "v2.0"}}
			g.tidy(t, templatesPath+"/"+w.Name)
			_, err := g.typed(t, g.admin).CreateLLMProviderTemplate(t.Context(), w)
			failed(t, err, gateway.ReasonInvalid, "")
			g.want(t, http.StatusNotFound, http.MethodGet, templatesPath+"/"+w.Name, nil)
		}},
	}
}
