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

package emulator

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
)

// The kinds that gateway 2.0.0-alpha adds. The emulator has what other kinds can notice of them: their lists, the
// routes of a model endpoint, their secrets, and a Model's hold on its LLM providers. It validates little, updates
// none of them, and has no keys for them.
const (
	ModelEndpoints Kind = "model-endpoints"
	Models         Kind = "models"
	Budgets        Kind = "budgets"
)

// modelLists has the field of each kind's list.
var modelLists = map[Kind]string{ModelEndpoints: "modelEndpoints", Models: "models", Budgets: "budgets"}

const provisionedEndpoint, provisionedContext = "openai", "/openai/v1"

type modelDoc struct {
	APIVersion string         `json:"apiVersion"`
	Kind       string         `json:"kind"`
	Metadata   metadata       `json:"metadata"`
	Spec       map[string]any `json:"spec"`
	Status     *apiStatus     `json:"status,omitempty"`
}

// modelSpec has the fields of a Model or a model endpoint that the emulator acts on.
type modelSpec struct {
	Context, Vhost, InboundTemplate, DeploymentState string
	Policies                                         *[]policy
	Targets                                          []modelTarget
}

type modelTarget struct{ Provider string }

// inboundRoutes are the routes of a model endpoint, by its inboundTemplate.
var inboundRoutes = map[string][]route{
	"openai":    {{method: http.MethodPost, path: chatPath}, {method: http.MethodGet, path: "/models"}},
	"anthropic": {{method: http.MethodPost, path: "/v1/messages"}, {method: http.MethodGet, path: "/v1/models"}},
	"gemini":    slices.Concat(geminiRoutes("/v1/models"), geminiRoutes("/v1beta/models")),
}

func geminiRoutes(models string) []route {
	return []route{
		{method: http.MethodGet, path: models},
		{method: http.MethodPost, path: models + "/{model}:generateContent"}, {method: http.MethodPost, path: models + "/{model}:streamGenerateContent"},
	}
}

func (g *Gateway) modelRoutes(mux *http.ServeMux, v Version) {
	if !v.since200() {
		return
	}
	for kind := range modelLists {
		h, path, admin, readers := modelHandlers{g, kind}, BasePath+"/"+string(kind), []Role{RoleAdmin}, []Role{RoleAdmin, RoleDeveloper}
		if kind == Budgets {
			readers = admin
		}
		mux.Handle("GET "+path, g.guard(v, readers, h.ifEnabled(h.list)))
		mux.Handle("POST "+path, g.guard(v, admin, h.ifEnabled(h.create)))
		mux.Handle("DELETE "+path+"/{id}", g.guard(v, admin, h.ifEnabled(h.delete)))
	}
}

type modelHandlers struct {
	g    *Gateway
	kind Kind
}

func (h modelHandlers) ifEnabled(next http.HandlerFunc) http.HandlerFunc {
	if h.kind != Budgets || h.g.options.Budgets {
		return next
	}
	return func(w http.ResponseWriter, _ *http.Request) { fail(w, http.StatusNotFound, "Budgets are not enabled") }
}

func (h modelHandlers) list(w http.ResponseWriter, _ *http.Request) {
	docs, rows := []modelDoc{}, h.g.store.models[h.kind]
	for _, handle := range slices.Sorted(maps.Keys(rows)) {
		docs = append(docs, rows[handle].shown())
	}
	writeJSON(w, http.StatusOK, map[string]any{"status": "success", "count": len(docs), modelLists[h.kind]: docs})
}

// shown returns the object without the credentials of its targets.
func (d modelDoc) shown() modelDoc {
	d = recast[modelDoc](d)
	targets, _ := d.Spec["targets"].([]any)
	for _, t := range targets {
		target, _ := t.(map[string]any)
		auth, _ := target["auth"].(map[string]any)
		delete(auth, "value")
	}
	return d
}

func (h modelHandlers) create(w http.ResponseWriter, r *http.Request) {
	s, doc := h.g.store, modelDoc{}
	if err := parse(r, &doc); err != nil || doc.Spec == nil {
		fail(w, http.StatusBadRequest, "failed to parse configuration")
		return
	}
	if _, err := rendered(s, doc.Spec); err != nil {
		fail(w, http.StatusBadRequest, err.Error())
		return
	}
	if _, taken := s.models[h.kind][doc.Metadata.Name]; taken {
		fail(w, http.StatusConflict, fmt.Sprintf("configuration already exists: '%s' already exists", doc.Metadata.Name))
		return
	}
	doc = s.storeModel(h.kind, doc)
	s.publish(originOf(r), event{topic: topicArtifact, kind: ModelEndpoints})
	committed(w)
	writeJSON(w, http.StatusCreated, doc.shown())
}

func (s *store) storeModel(kind Kind, doc modelDoc) modelDoc {
	if kind == ModelEndpoints && doc.Spec["policies"] == nil {
		doc.Spec["policies"] = []policy{{Name: policyAPIKey, Version: "v1", Params: &map[string]any{"in": "header", "key": "Authorization", "valuePrefix": "Bearer"}}}
	}
	now, state := s.now(), cmp.Or(recast[modelSpec](doc.Spec).DeploymentState, stateDeployed)
	doc.Status = &apiStatus{ID: ptr(doc.Metadata.Name), State: &state, CreatedAt: &now, UpdatedAt: &now}
	s.models[kind][doc.Metadata.Name] = doc
	return doc
}

func (h modelHandlers) delete(w http.ResponseWriter, r *http.Request) {
	s, handle := h.g.store, r.PathValue("id")
	switch _, exists := s.models[h.kind][handle]; {
	case !exists:
		fail(w, http.StatusNotFound, fmt.Sprintf("configuration with handle '%s' not found", handle))
	case h.kind == ModelEndpoints && handle == provisionedEndpoint:
		fail(w, http.StatusConflict, "the model endpoint is provisioned by the gateway")
	default:
		delete(s.models[h.kind], handle)
		s.publish(originOf(r), event{topic: topicArtifact, kind: ModelEndpoints})
		committed(w)
		writeJSON(w, http.StatusOK, message{Status: "success", Message: "deleted successfully", ID: handle})
	}
}

// provisionEndpoint creates the gateway's own model endpoint, as a start does, unless an artifact has its context.
func (s *store) provisionEndpoint() {
	_, exists := s.models[ModelEndpoints][provisionedEndpoint]
	if exists || !s.version.since200() || len(s.router.routesWhere(func(o ownedRoute) bool { return o.context == provisionedContext })) > 0 {
		return
	}
	s.storeModel(ModelEndpoints, modelDoc{
		APIVersion: apiVersion, Kind: "ModelEndpoint", Metadata: metadata{Name: provisionedEndpoint},
		Spec: map[string]any{"displayName": "OpenAI Model Endpoint", "version": "v1.0", "context": provisionedContext},
	})
	s.loadModelEndpoints()
}

// loadModelEndpoints gives the router their routes. A call that passes the endpoint's policies gets 200 from the router.
func (s *store) loadModelEndpoints() {
	maps.DeleteFunc(s.router.artifacts, func(_ string, a *servedArtifact) bool { return a.kind == ModelEndpoints })
	for handle, doc := range s.models[ModelEndpoints] {
		spec := recast[modelSpec](doc.Spec)
		a := &servedArtifact{kind: ModelEndpoints, id: "model-endpoint-" + handle, handle: handle, deployed: spec.DeploymentState != stateUndeployed}
		for _, r := range inboundRoutes[cmp.Or(spec.InboundTemplate, "openai")] {
			r.context, r.exact, r.chain = routeContext(spec.Context, ""), true, append(globalSteps(spec.Policies), step{name: policyRespond})
			a.routes = append(a.routes, r.under(spec.Vhost)...)
		}
		s.router.serve(a)
	}
}

// heldByModels answers that an LLM provider can be neither undeployed nor deleted, if Models have it as a target.
func (s *store) heldByModels(w http.ResponseWriter, verb, provider string) bool {
	var users []string
	for handle, doc := range s.models[Models] {
		if slices.Contains(recast[modelSpec](doc.Spec).Targets, modelTarget{provider}) {
			users = append(users, handle)
		}
	}
	if slices.Sort(users); len(users) > 0 {
		fail(w, http.StatusConflict, fmt.Sprintf("cannot %s provider '%s': it is a target of Model(s) %s", verb, provider, strings.Join(users, ", ")))
	}
	return len(users) > 0
}

// exposureNone is that of an LLM provider which serves only Models.
const exposureNone = "none"

// withoutRoute refuses the fields that only the route of an LLM provider can have.
func (r *report) withoutRoute(spec artifactSpec) {
	set := asObject(spec)
	for _, field := range []string{"context", "vhost", "accessControl", "globalPolicies", "operationPolicies", "policies"} {
		if set[field] != nil {
			r.add("spec."+field, "spec.%s is not allowed when spec.exposure is 'none'", field)
		}
	}
}

// AddModel creates a Model by hand, on the provisioned endpoint. The fields of more replace those of its spec.
func (g *Gateway) AddModel(handle, provider string, more map[string]any) bool {
	spec := map[string]any{
		"displayName": handle, "version": "v1.0", "modelName": handle, "endpoints": []string{provisionedEndpoint},
		"targets": []map[string]string{{"name": "gpt-4o", "provider": provider}},
	}
	maps.Copy(spec, more)
	status, _ := g.Do(http.MethodPost, "/models", modelDoc{APIVersion: apiVersion, Kind: "Model", Metadata: metadata{Name: handle}, Spec: spec})
	return status == http.StatusCreated
}

// AddProviderForModels creates an LLM provider without a route by hand.
func (g *Gateway) AddProviderForModels(handle string) bool {
	spec := artifactSpec{DisplayName: handle, Version: "v1.0", Template: "openai", Upstream: exampleBackend(), Exposure: exposureNone}
	status, _ := g.Do(http.MethodPost, "/llm-providers", artifactDoc{APIVersion: apiVersion, Kind: "LlmProvider", Metadata: metadata{Name: handle}, Spec: spec})
	return status == http.StatusCreated
}
