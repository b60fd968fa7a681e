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
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"time"
)

const (
	kindRestAPI     = "RestApi"
	stateDeployed   = "deployed"
	stateUndeployed = "undeployed"
)

// restAPI is a REST API as gateways keep it: fields that are unknown are
// dropped, null counts as absent, and free-form params are kept as JSON values
// with their numbers normalised.
type restAPI struct {
	APIVersion string     `json:"apiVersion"`
	Kind       string     `json:"kind"`
	Metadata   metadata   `json:"metadata"`
	Spec       apiSpec    `json:"spec"`
	Status     *apiStatus `json:"status,omitempty"`
}

type metadata struct {
	Annotations *map[string]string `json:"annotations,omitempty"`
	Labels      *map[string]string `json:"labels,omitempty"`
	Name        string             `json:"name"`
}

type apiStatus struct {
	CreatedAt  *time.Time `json:"createdAt,omitempty"`
	DeployedAt *time.Time `json:"deployedAt,omitempty"`
	ID         *string    `json:"id,omitempty"`
	State      *string    `json:"state,omitempty"`
	UpdatedAt  *time.Time `json:"updatedAt,omitempty"`
	Warnings   []warning  `json:"warnings,omitempty"`
}

type apiSpec struct {
	Context             string                `json:"context"`
	DeploymentState     *string               `json:"deploymentState,omitempty"`
	DisplayName         string                `json:"displayName"`
	FaultPolicies       *[]policy             `json:"faultPolicies,omitempty"`
	Operations          []operation           `json:"operations"`
	Policies            *[]policy             `json:"policies,omitempty"`
	Resilience          *resilience           `json:"resilience,omitempty"`
	SubscriptionPlans   *[]string             `json:"subscriptionPlans,omitempty"`
	Upstream            upstreams             `json:"upstream"`
	UpstreamDefinitions *[]upstreamDefinition `json:"upstreamDefinitions,omitempty"`
	Version             string                `json:"version"`
	Vhosts              *vhosts               `json:"vhosts,omitempty"`
}

type operation struct {
	FaultPolicies *[]policy       `json:"faultPolicies,omitempty"`
	Match         *operationMatch `json:"match,omitempty"`
	Method        *string         `json:"method,omitempty"`
	Path          *string         `json:"path,omitempty"`
	Policies      *[]policy       `json:"policies,omitempty"`
	Resilience    *resilience     `json:"resilience,omitempty"`
}

type operationMatch struct {
	Headers *[]headerMatch `json:"headers,omitempty"`
	Method  string         `json:"method"`
	Path    pathMatch      `json:"path"`
}

type headerMatch struct {
	Name  string  `json:"name"`
	Type  *string `json:"type,omitempty"`
	Value string  `json:"value"`
}

type pathMatch struct {
	Type  *string `json:"type,omitempty"`
	Value string  `json:"value"`
}

type policy struct {
	ExecutionCondition *string         `json:"executionCondition,omitempty"`
	Name               string          `json:"name"`
	Params             *map[string]any `json:"params,omitempty"`
	Version            string          `json:"version"`
}

type resilience struct {
	IdleTimeout *string `json:"idleTimeout,omitempty"`
	Retry       *retry  `json:"retry,omitempty"`
	Timeout     *string `json:"timeout,omitempty"`
}

type upstreams struct {
	Main    upstream  `json:"main"`
	Sandbox *upstream `json:"sandbox,omitempty"`
}

type upstream struct {
	HostRewrite *string         `json:"hostRewrite,omitempty"`
	Ref         *string         `json:"ref,omitempty"`
	TLS         *map[string]any `json:"tls,omitempty"`
	URL         *string         `json:"url,omitempty"`
}

type upstreamDefinition struct {
	BasePath  *string          `json:"basePath,omitempty"`
	Name      string           `json:"name"`
	Timeout   *upstreamTimeout `json:"timeout,omitempty"`
	TLS       *map[string]any  `json:"tls,omitempty"`
	Upstreams []upstreamTarget `json:"upstreams"`
}

type upstreamTimeout struct {
	Connect *string `json:"connect,omitempty"`
}

type upstreamTarget struct {
	URL    string `json:"url"`
	Weight *int   `json:"weight,omitempty"`
}

type vhosts struct {
	Main    string  `json:"main"`
	Sandbox *string `json:"sandbox,omitempty"`
}

// artifactID is an annotation with which a create chooses the API's internal ID, even that of
// another API.
const artifactID = "gateway.api-platform.wso2.com/artifact-id"

var uuidRule = regexp.MustCompile(`^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$`)

func (g *Gateway) listAPIs(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	if repeated(w, q, "displayName", "version", "context", "status") {
		return
	}
	if g.failedOnDatabase(w, "Failed to retrieve API configurations") {
		return
	}
	apis := []restAPI{}
	for _, a := range newest(g.store.apis, func(a *apiRow) uint64 { return a.seq }) {
		if differs(q.Get("displayName"), a.name) || differs(q.Get("version"), a.version) ||
			differs(q.Get("context"), a.context()) || differs(q.Get("status"), a.state()) {
			continue
		}
		doc := a.document()
		doc.Spec.Context = a.context()
		apis = append(apis, doc)
	}
	writeJSON(w, http.StatusOK, map[string]any{"status": "success", "count": len(apis), "apis": apis})
}

// differs says whether a filter is set and excludes the value.
func differs(filter, value string) bool { return filter != "" && filter != value }

func (g *Gateway) createAPI(w http.ResponseWriter, r *http.Request) {
	var doc restAPI
	if err := parse(r, &doc); err != nil {
		fail(w, http.StatusBadRequest, "failed to parse configuration: "+err.Error())
		return
	}
	if g.failedOnDatabase(w, "Failed to create configuration") {
		return
	}
	doc.Status = nil
	doc.Spec.Vhosts = withDefaultHosts(doc.Spec.Vhosts)
	s := g.store
	uuid, ok := value(doc.Metadata.Annotations)[artifactID]
	switch {
	case !ok || uuid == "":
		uuid = s.newID()
	case !uuidRule.MatchString(uuid):
		fail(w, http.StatusInternalServerError, "Failed to create configuration")
		return
	}
	// A create always deploys, regardless of deploymentState.
	row := &apiRow{uuid: uuid, doc: doc, deployed: true}
	if !g.valid(w, row) {
		return
	}
	if err := s.checkAPI(row); err != nil {
		failAPI(w, err, "create")
		return
	}
	now := s.nextUpdatedAt()
	row.seq, row.createdAt, row.updatedAt, row.deployedAt = s.next(), now, now, now.Truncate(time.Millisecond)
	// A create with another API's internal ID replaces and renames that API. Its subscriptions
	// stay.
	if old, exists := s.apis[uuid]; exists {
		row.seq, row.createdAt = old.seq, old.createdAt
	}
	s.apis[uuid] = row
	s.publish(originOf(r), event{topic: topicArtifact, kind: RestAPIs, artifact: uuid})
	committed(w)
	out := s.written(row)
	out.Status.CreatedAt, out.Status.UpdatedAt = ptr(earlier(now)), ptr(earlier(now))
	writeJSON(w, http.StatusCreated, out)
}

// withDefaultHosts fills in the gateway's default virtual hosts, where none are given or the
// placeholder asks for them. Only a creation does so: a replacement stores what it is sent.
func withDefaultHosts(v *vhosts) *vhosts {
	const placeholder = "_gateway_default_"
	if v == nil {
		v = &vhosts{Main: placeholder, Sandbox: ptr(placeholder)}
	}
	if v.Main == placeholder {
		v.Main = defaultHost
	}
	if value(v.Sandbox) == placeholder {
		v.Sandbox = ptr(defaultSandboxHost)
	}
	return v
}

func (g *Gateway) getAPI(w http.ResponseWriter, r *http.Request) {
	a := g.lookUpAPI(r.PathValue("id"))
	if a == nil {
		failNoAPI(w, r.PathValue("id"))
		return
	}
	writeJSON(w, http.StatusOK, a.document())
}

func (g *Gateway) updateAPI(w http.ResponseWriter, r *http.Request) {
	handle := r.PathValue("id")
	var doc restAPI
	if err := parse(r, &doc); err != nil {
		fail(w, http.StatusBadRequest, "Failed to parse configuration: "+err.Error())
		return
	}
	doc.Status = nil
	if doc.Metadata.Name != "" && doc.Metadata.Name != handle {
		fail(w, http.StatusBadRequest, fmt.Sprintf("handle mismatch: path has '%s' but YAML metadata.name has '%s'",
			handle, doc.Metadata.Name))
		return
	}
	s := g.store
	a := g.lookUpAPI(handle)
	if a == nil {
		failNoAPI(w, handle)
		return
	}
	changed := *a
	changed.doc = doc
	changed.deployed = value(doc.Spec.DeploymentState) != stateUndeployed
	if !g.valid(w, &changed) {
		return
	}
	if err := s.checkAPI(&changed); err != nil {
		failAPI(w, err, "update")
		return
	}
	*a = changed
	a.updatedAt = s.nextUpdatedAt()
	a.deployedAt = a.updatedAt.Truncate(time.Millisecond)
	s.publish(originOf(r), event{topic: topicArtifact, kind: RestAPIs, artifact: a.uuid})
	committed(w)
	out := s.written(a)
	out.Status.UpdatedAt = ptr(earlier(a.updatedAt))
	writeJSON(w, http.StatusOK, out)
}

func (g *Gateway) deleteAPI(w http.ResponseWriter, r *http.Request) {
	handle := r.PathValue("id")
	a := g.lookUpAPI(handle)
	if a == nil {
		failNoAPI(w, handle)
		return
	}
	g.store.deleteAPI(a, originOf(r))
	committed(w)
	writeJSON(w, http.StatusOK, message{Status: "success", Message: "RestAPI deleted successfully", ID: handle})
}

// valid reports whether the API is valid, and otherwise writes the error response.
func (g *Gateway) valid(w http.ResponseWriter, row *apiRow) bool {
	g.store.version.dropUnknown(&row.doc.Spec)
	g.dropFutureField(row.doc.Spec.Resilience)
	doc := row.doc
	var err error
	if doc.Spec, err = rendered(g.store, doc.Spec); err != nil {
		fail(w, http.StatusBadRequest, err.Error())
		return false
	}
	if refusesBackend(g.store, doc.Spec) {
		fail(w, http.StatusBadRequest, urlNotPermitted)
		return false
	}
	if errs := g.validateAPI(doc); len(errs) > 0 {
		failFields(w, http.StatusBadRequest, "Configuration validation failed", errs...)
		return false
	}
	row.name, row.version, row.built = doc.Spec.DisplayName, doc.Spec.Version, doc.Spec
	return true
}

func failNoAPI(w http.ResponseWriter, handle string) {
	fail(w, http.StatusNotFound, fmt.Sprintf("RestAPI with handle '%s' not found", handle))
}

func failAPI(w http.ResponseWriter, err error, verb string) {
	if errors.Is(err, errConflict) {
		fail(w, http.StatusConflict, err.Error())
		return
	}
	fail(w, http.StatusInternalServerError, "Failed to "+verb+" configuration")
}

// document returns the API as it appears in responses.
func (a *apiRow) document() restAPI {
	doc := a.doc
	doc.Status = &apiStatus{
		ID:         ptr(a.handle()),
		State:      ptr(a.state()),
		CreatedAt:  ptr(a.createdAt),
		UpdatedAt:  ptr(a.updatedAt),
		DeployedAt: ptr(a.deployedAt),
	}
	return doc
}
