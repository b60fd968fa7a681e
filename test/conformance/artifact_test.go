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
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	mcpsPath    = "/mcp-proxies"
	proxiesPath = "/llm-proxies"
)

// artifacts writes MCP proxies, LLM providers or LLM proxies.
type artifacts struct {
	g                *gatewayUnderTest
	kind, path, list string
	// authPath leads to the auth in a document.
	authPath string
	// required sets the fields that the kind needs beside a name and a context.
	required func(spec obj)
	// conflict is the status code of a create with a taken name.
	conflict int
}

func (g *gatewayUnderTest) mcps() artifacts {
	return artifacts{g, "Mcp", mcpsPath, "mcpProxies", "spec.upstream.auth", func(spec obj) {
		spec["upstream"] = obj{"url": "http://backend.example.com"}
	}, http.StatusConflict}
}

func (g *gatewayUnderTest) providers() artifacts {
	return artifacts{g, "LlmProvider", providersPath, "providers", "spec.upstream.auth", func(spec obj) {
		spec["upstream"], spec["template"], spec["accessControl"] = obj{"url": "http://backend.example.com"}, "openai", obj{"mode": "allow_all"}
	}, http.StatusBadRequest}
}

// proxies are those of a new LLM provider.
func (g *gatewayUnderTest) proxies(t *testing.T) artifacts {
	t.Helper()
	provider := g.providers().create(t)
	return artifacts{g, "LlmProxy", proxiesPath, "proxies", "spec.provider.auth", func(spec obj) { spec["provider"] = obj{"id": provider} }, http.StatusConflict}
}

func (a artifacts) doc(handle string, change ...func(spec obj)) obj {
	spec := obj{"displayName": handle, "version": "v1.0", "context": "/" + handle}
	a.required(spec)
	for _, c := range change {
		c(spec)
	}
	return obj{"apiVersion": a.g.apiVersion(), "kind": a.kind, "metadata": obj{"name": handle}, "spec": spec}
}

// create creates an artifact, which is deleted after the test, and returns its handle.
func (a artifacts) create(t *testing.T, change ...func(spec obj)) string {
	t.Helper()
	handle := a.g.name()
	a.g.tidy(t, a.path+"/"+handle)
	a.g.awaitNextMillisecond(t, a.g.want(t, http.StatusCreated, http.MethodPost, a.path, a.doc(handle, change...)))
	return handle
}

// put replaces an artifact, and returns it as a GET then shows it.
func (a artifacts) put(t *testing.T, handle string, change ...func(spec obj)) obj {
	t.Helper()
	a.g.awaitNextMillisecond(t, a.g.want(t, http.StatusOK, http.MethodPut, a.path+"/"+handle, a.doc(handle, change...)))
	return a.g.get(t, a.path+"/"+handle)
}

// awaitNextMillisecond lets the millisecond of a write end. A real gateway answers 200 to another
// write of the artifact within that millisecond, and drops it.
func (g *gatewayUnderTest) awaitNextMillisecond(t *testing.T, written answer) {
	t.Helper()
	time.Sleep(min(time.Millisecond, time.Until(moment(t, field(written.body, "status.deployedAt")).Add(time.Millisecond))))
}

func keyAuth(value string) obj { return obj{"type": "api-key", "header": "X-Key", "value": value} }

func withAuth(auth obj) func(obj) {
	return func(spec obj) {
		holder, ok := spec["upstream"].(obj)
		if !ok {
			holder = spec["provider"].(obj)
		}
		holder["auth"] = auth
	}
}

// artifactChecks hold for MCP proxies, LLM providers and LLM proxies alike.
func artifactChecks(of func(t *testing.T, g *gatewayUnderTest) artifacts) []check {
	return []check{
		{fact: "a PUT replaces spec and metadata, only its response has another createdAt, and a list shows what a GET shows", run: func(t *testing.T, g *gatewayUnderTest) {
			a := of(t, g)
			handle := a.create(t, with("vhost", "ai.example.com"))
			path := a.path + "/" + handle
			before, doc := g.get(t, path), a.doc(handle, with("context", "/"+handle+"/$version"))
			doc["metadata"] = obj{"name": handle, "labels": obj{"a": "b"}, "annotations": obj{"example.org/c": "d"}}
			response, after := g.want(t, http.StatusOK, http.MethodPut, path, doc).body, g.get(t, path)
			wantEqual(t, "metadata", doc["metadata"], after["metadata"])
			wantEqual(t, "spec", doc["spec"], after["spec"])
			wantEqual(t, "createdAt", field(before, "status.createdAt"), field(after, "status.createdAt"))
			wantEqual(t, "createdAt of the response", field(response, "status.updatedAt"), field(response, "status.createdAt"))
			wantEqual(t, "the newest in the list", after, g.list(t, a.path, a.list)[0])
		}},
		{fact: "the handle is unique, and so are displayName and version", run: func(t *testing.T, g *gatewayUnderTest) {
			a := of(t, g)
			handle := a.create(t)
			g.refused(t, a.conflict, "with name '"+handle+"' and version 'v1.0' already exists", http.MethodPost, a.path, a.doc(g.name(), with("displayName", handle)))
			g.refused(t, a.conflict, "with handle '"+handle+"' already exists", http.MethodPost, a.path, a.doc(handle, with("version", "v2.0")))
		}},
		{fact: "a POST ignores undeployed, and a PUT honours it", run: func(t *testing.T, g *gatewayUnderTest) {
			a, undeployed := of(t, g), with("deploymentState", "undeployed")
			handle := a.create(t, undeployed)
			wantEqual(t, "after POST", "deployed", field(g.get(t, a.path+"/"+handle), "status.state"))
			wantEqual(t, "after PUT", "undeployed", field(a.put(t, handle, undeployed), "status.state"))
			wantEqual(t, "after a PUT without the field", "deployed", field(a.put(t, handle), "status.state"))
		}},
		{fact: "a PUT with another handle renames", run: func(t *testing.T, g *gatewayUnderTest) {
			a := of(t, g)
			old, renamed := a.create(t), g.name()
			g.tidy(t, a.path+"/"+renamed)
			g.want(t, http.StatusOK, http.MethodPut, a.path+"/"+old, a.doc(renamed))
			g.get(t, a.path+"/"+renamed)
			for _, method := range []string{http.MethodGet, http.MethodDelete} {
				g.refused(t, http.StatusNotFound, "not found", method, a.path+"/"+old, nil)
			}
		}},
		{fact: "the value of auth is hidden, even an expression, and a PUT without auth keeps it", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			secret, path := g.secret(t, "value")
			a := of(t, g)
			handle := a.create(t, withAuth(keyAuth(secretExpression(secret))))
			wantEqual[any](t, "auth", obj{"type": "api-key", "header": "X-Key"}, field(a.put(t, handle), a.authPath))
			g.want(t, http.StatusOK, http.MethodDelete, path, nil)
			g.refused(t, http.StatusBadRequest, "failed to resolve secret", http.MethodPut, a.path+"/"+handle, a.doc(handle))
		}},
		{fact: "1.1.0 shows the value of auth, does not keep it, and drops newer fields", only110: true, run: func(t *testing.T, g *gatewayUnderTest) {
			a := of(t, g)
			handle := a.create(t, withAuth(keyAuth("literal")))
			wantEqual[any](t, "auth", keyAuth("literal"), field(g.get(t, a.path+"/"+handle), a.authPath))
			got := a.put(t, handle, with("resilience", obj{"timeout": "5s"}), with("globalPolicies", []any{obj{"name": "api-key-auth"}}))
			wantEqual(t, "spec", a.doc(handle)["spec"], got["spec"])
		}},
		{fact: "a developer can list them", run: func(t *testing.T, g *gatewayUnderTest) {
			g.wantStatusAs(t, "developer", http.MethodGet, of(t, g).path, http.StatusOK)
		}},
	}
}

// roundTrip checks that the client reads back every field of a spec but the credentials, never
// renames, and classifies conflicts and absence.
func roundTrip[S gateway.ArtifactSpec[S]](t *testing.T, a artifacts, spec S) {
	t.Helper()
	g := a.g
	calls, w := gateway.ArtifactsOf[S](g.typed(t, g.admin)), gateway.ArtifactWrite[S]{Name: g.name(), Spec: spec}
	handle := w.Name
	g.tidy(t, a.path+"/"+handle)
	created, err := calls.Create(t.Context(), w)
	succeeded(t, err)
	_, err = calls.Create(t.Context(), w)
	failed(t, err, gateway.ReasonConflict, gateway.SubjectName)
	w.Name, w.Annotations = g.name(), map[string]string{"a": "b"}
	updated, err := calls.Update(t.Context(), handle, w)
	succeeded(t, err)
	got, err := calls.Get(t.Context(), handle)
	succeeded(t, err)
	listed, err := calls.List(t.Context())
	succeeded(t, err)
	want := spec.WithAuth(func(_ string, auth *gateway.Auth) *gateway.Auth { return auth.AsShown() })
	wantEqual(t, "specs", []S{want, want, want, want}, []S{created.Spec, updated.Spec, got.Spec, listed[0].Spec})
	wantEqual(t, "annotations", w.Annotations, got.Metadata.Annotations)

	if g.emulator != nil || g.databaseCommand != "" {
		start := g.stopDatabase(t)
		_, createErr := calls.Create(t.Context(), w)
		_, updateErr := calls.Update(t.Context(), handle, w)
		start()
		failed(t, createErr, gateway.ReasonUnavailable, "")
		failed(t, updateErr, gateway.ReasonUnavailable, "")
	}
	succeeded(t, calls.Delete(t.Context(), handle))
	_, err = calls.Update(t.Context(), handle, w)
	failed(t, err, gateway.ReasonNotFound, "")
}

// specOf decodes a spec from JSON, in which NAME stands for a new name and POLICY for a policy.
func specOf[S any](t *testing.T, g *gatewayUnderTest, text string) (spec S) {
	t.Helper()
	if g.policy == "" && strings.Contains(text, "POLICY") {
		t.Skip("GATEWAY_POLICY names no policy")
	}
	d := json.NewDecoder(strings.NewReader(strings.NewReplacer("NAME", g.name(), "POLICY", g.policy).Replace(text)))
	d.DisallowUnknownFields()
	succeeded(t, d.Decode(&spec))
	return spec
}

// Parts of specs that have every field.
const (
	commonFields = `"displayName":"NAME","version":"v1.0","context":"/NAME","vhost":"ai.example.com",
		"resilience":{"timeout":"5s","idleTimeout":"6s"},"deploymentState":"deployed"`
	authField      = `"auth":{"type":"api-key","header":"X-Key","value":"literal"}`
	upstreamFields = `"upstreamDefinitions":[{"name":"d","basePath":"/b","timeout":{"connect":"1s"},"upstreams":[{"url":"http://a.example.com","weight":1}]}],
		"upstream":{"ref":"d","hostRewrite":"manual",` + authField + `}`
	policyList      = `[{"name":"POLICY","version":"v1","executionCondition":"true","params":{"a":[1]}}]`
	pathList        = `[{"path":"/*","methods":["*"],"params":{"a":[1]}},{"path":"/b","methods":["GET","POST"]}]`
	llmPolicyFields = `"globalPolicies":` + policyList + `,"operationPolicies":[{"name":"POLICY","version":"v1","executionCondition":"true","paths":` + pathList + `}]`
)
