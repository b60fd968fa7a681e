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
	"slices"
	"time"
)

// An artifactKind describes a kind of artifact other than REST APIs.
type artifactKind struct {
	collection Kind
	// list is the field of a list response. noun and plural are for messages.
	list, noun, plural string
	// fields of the spec, beside commonFields. lacks has those of commonFields that the kind is without.
	fields, lacks []string
	// twoBackends kinds have upstream.main and upstream.sandbox, as REST APIs do, and no auth.
	twoBackends bool
	// operations returns the routes that the gateway derives for an artifact, without their context.
	operations func(b build) []route

	// adminOnly kinds need the role admin for writes. hasKeys kinds are parents of API keys.
	adminOnly, hasKeys bool
	// llm kinds are listed from memory, and send only a credential of type api-key.
	llm bool
	// newer kinds came with gateway 2026.09.24. A create honours deploymentState, an update neither
	// renames nor keeps an auth that it leaves out, and a failing database makes an object 404.
	newer bool
	// since2026100 kinds are newer too, but answer 500 while the database fails.
	since2026100 bool
	// alwaysDeployed kinds store deploymentState, and ignore it.
	alwaysDeployed bool
	// keepsCertificates kinds keep the certificates that they name from deletion.
	keepsCertificates bool
	// resolvesContext kinds show no $version in the context of a response.
	resolvesContext bool
	rendering       rendering

	// validate returns why a rendered artifact is invalid, or "".
	validate func(g *Gateway, doc artifactDoc) string
	// respond turns the failure of a write into the kind's own status code and message.
	respond func(f writeFailure, update bool, handle string) (int, string)
}

// A writeFailure is the true cause of a refused write.
type writeFailure struct {
	cause   failureCause
	message string
}

type failureCause int

const (
	causeRendering failureCause = iota
	causeInvalid
	causeAbsent
	causeDependency
	causeConflict
	causeDatabase
)

type artifactRow struct {
	seq      uint64
	uuid     string
	doc      artifactDoc
	deployed bool
	built    build
	// credentialWasLive is true once the artifact was deployed with a credential.
	credentialWasLive bool

	createdAt, updatedAt, deployedAt time.Time
}

func (a *artifactRow) state() string {
	if a.deployed {
		return stateDeployed
	}
	return stateUndeployed
}

// document is the artifact as it appears in responses. Since 1.2.0 those have no credentials.
func (a *artifactRow) document(k *artifactKind, v Version) artifactDoc {
	doc := recast[artifactDoc](a.doc)
	for _, slot := range doc.Spec.authSlots() {
		if *slot.auth != nil && !v.before120() {
			(*slot.auth).Value, (*slot.auth).PolicyParams = "", nil
		}
	}
	if k.resolvesContext && doc.Spec.Context != nil {
		doc.Spec.Context = ptr(resolvedContext(doc.Spec))
	}
	doc.Status = &apiStatus{
		ID: ptr(doc.Metadata.Name), State: ptr(a.state()),
		CreatedAt: ptr(a.createdAt), UpdatedAt: ptr(a.updatedAt), DeployedAt: ptr(a.deployedAt),
	}
	return doc
}

// artifactHandlers serve one kind.
type artifactHandlers struct {
	g    *Gateway
	kind *artifactKind
}

func (h artifactHandlers) rows() map[string]*artifactRow {
	return h.g.store.artifacts[h.kind.collection]
}

func newestArtifacts(rows map[string]*artifactRow) []*artifactRow {
	return newest(rows, func(a *artifactRow) uint64 { return a.seq })
}

// list answers from memory while the database is down, except for MCP proxies.
func (h artifactHandlers) list(w http.ResponseWriter, _ *http.Request) {
	if !h.kind.llm && h.g.failedOnDatabase(w, "Failed to list "+h.kind.plural) {
		return
	}
	docs := []artifactDoc{}
	for _, a := range newestArtifacts(h.rows()) {
		docs = append(docs, a.document(h.kind, h.g.store.version))
	}
	writeJSON(w, http.StatusOK, map[string]any{"status": "success", "count": len(docs), h.kind.list: docs})
}

func (h artifactHandlers) get(w http.ResponseWriter, r *http.Request) {
	if a := h.lookUp(w, r); a != nil {
		writeJSON(w, http.StatusOK, a.document(h.kind, h.g.store.version))
	}
}

// lookUp returns the artifact of the path, or answers why there is none.
func (h artifactHandlers) lookUp(w http.ResponseWriter, r *http.Request) *artifactRow {
	if (!h.kind.newer || h.kind.since2026100) && h.g.failedOnDatabase(w, "Failed to look up "+h.kind.noun) {
		return nil
	}
	a := h.rows()[r.PathValue("id")]
	if a == nil || h.g.databaseDown.Load() {
		fail(w, http.StatusNotFound, fmt.Sprintf("%s configuration with handle '%s' not found", h.kind.noun, r.PathValue("id")))
		return nil
	}
	return a
}

func (h artifactHandlers) create(w http.ResponseWriter, r *http.Request) { h.write(w, r, false) }

func (h artifactHandlers) update(w http.ResponseWriter, r *http.Request) { h.write(w, r, true) }

func (h artifactHandlers) write(w http.ResponseWriter, r *http.Request, update bool) {
	s, handle := h.g.store, r.PathValue("id")
	row, failure := h.prepare(r, update)
	if failure != nil {
		status, text := http.StatusBadRequest, failure.message
		if failure.cause != causeRendering {
			status, text = h.kind.respond(*failure, update, handle)
		}
		fail(w, status, text)
		return
	}
	if h.kind.collection == LLMProviders && value(row.doc.Spec.DeploymentState) == stateUndeployed && s.heldByModels(w, "undeploy", handle) {
		return
	}
	now, status := s.nextUpdatedAt(), http.StatusOK
	if !update {
		row.seq, row.uuid, row.createdAt, status = s.next(), s.newID(), now, http.StatusCreated
	}
	row.updatedAt, row.deployedAt = now, now.Truncate(time.Millisecond)
	// A create of an older kind deploys, regardless of deploymentState.
	row.deployed = h.kind.alwaysDeployed || !update && !h.kind.newer || value(row.doc.Spec.DeploymentState) != stateUndeployed
	row.credentialWasLive = row.credentialWasLive || row.deployed && len(row.credentials()) > 0
	// Another handle in the body of an update renames the artifact.
	delete(h.rows(), handle)
	h.rows()[row.doc.Metadata.Name] = &row
	s.publish(originOf(r), event{topic: topicArtifact, kind: h.kind.collection, artifact: row.uuid})
	committed(w)
	out := row.document(h.kind, s.version)
	// Even the response to an update gives the time of the request as createdAt.
	out.Status.CreatedAt, out.Status.UpdatedAt = ptr(earlier(now)), ptr(earlier(now))
	writeJSON(w, status, out)
}

// prepare returns the row that a write would store.
func (h artifactHandlers) prepare(r *http.Request, update bool) (row artifactRow, _ *writeFailure) {
	g, old := h.g, h.rows()[r.PathValue("id")]
	switch {
	case g.databaseDown.Load():
		return row, &writeFailure{causeDatabase, databaseError}
	case update && old == nil:
		return row, &writeFailure{causeAbsent, "configuration not found: handle=" + r.PathValue("id")}
	}
	doc, err := g.store.parseArtifact(r, h.kind)
	if err != nil {
		return row, &writeFailure{causeInvalid, "failed to parse configuration: " + err.Error()}
	}
	g.dropFutureField(doc.Spec.Resilience)
	if update && h.kind.newer && doc.Metadata.Name != r.PathValue("id") {
		return row, &writeFailure{causeInvalid, "the handle in the body is not the one in the path"}
	}
	if row = value(old); !g.store.version.before120() && (!h.kind.newer || doc.Spec.inheritsAsAgent(row.doc.Spec, g.store.version)) {
		doc.Spec.inherit(row.doc.Spec)
	}
	row.doc = doc
	if doc.Spec, err = g.store.renderArtifact(h.kind.collection, doc.Spec); errors.Is(err, errAuthParams) {
		return row, &writeFailure{causeInvalid, err.Error()}
	} else if err != nil {
		return row, &writeFailure{causeRendering, err.Error()}
	}
	if refusesBackend(g.store, doc.Spec) {
		return row, &writeFailure{causeRendering, urlNotPermitted}
	}
	if why := h.kind.validate(g, doc); why != "" {
		return row, &writeFailure{causeInvalid, why}
	}
	if row.built, err = g.store.build(doc.Spec); err != nil {
		return row, &writeFailure{causeDependency, err.Error()}
	}
	if g.store.version.since2026100() && slices.ContainsFunc(artifactRoutes(h.kind.collection, row.built), takesJWKS) {
		return row, &writeFailure{causeInvalid, jwksReserved}
	}
	return row, h.conflict(row)
}

// conflict looks at display name and version before the handle, as gateways do.
func (h artifactHandlers) conflict(row artifactRow) *writeFailure {
	const taken = "configuration already exists: configuration with "
	spec, handle := row.doc.Spec, row.doc.Metadata.Name
	for _, a := range h.rows() {
		if a.uuid != row.uuid && a.doc.Spec.DisplayName == spec.DisplayName && a.doc.Spec.Version == spec.Version {
			return &writeFailure{causeConflict, fmt.Sprintf("%sname '%s' and version '%s' already exists", taken, spec.DisplayName, spec.Version)}
		}
	}
	if a := h.rows()[handle]; a != nil && a.uuid != row.uuid {
		return &writeFailure{causeConflict, fmt.Sprintf("%shandle '%s' already exists", taken, handle)}
	}
	return nil
}

// delete protects only the default provider of an LLM proxy, as gateways do.
func (h artifactHandlers) delete(w http.ResponseWriter, r *http.Request) {
	a := h.lookUp(w, r)
	if a == nil {
		return
	}
	handle := a.doc.Metadata.Name
	if h.kind.collection == LLMProviders && h.g.store.heldByModels(w, "delete", handle) {
		return
	}
	usesIt := func(proxy *artifactRow) bool { return proxy.built.spec.providers()[0].ID == handle }
	if h.kind.collection == LLMProviders && slices.ContainsFunc(newestArtifacts(h.g.store.artifacts[LLMProxies]), usesIt) {
		if !h.g.store.version.since200() {
			// The keys are gone before the gateway finds that out.
			h.g.store.keys = slices.DeleteFunc(h.g.store.keys, func(k *keyRow) bool { return k.Parent == "/llm-providers/"+handle })
		}
		fail(w, http.StatusInternalServerError, "failed to delete configuration from database: failed to delete configuration: FOREIGN KEY constraint failed")
		return
	}
	delete(h.rows(), handle)
	h.g.store.deleteSubscriptionsOf(a.uuid)
	h.g.store.publish(originOf(r), event{topic: topicArtifact, deleted: true, kind: h.kind.collection, artifact: a.uuid})
	committed(w)
	writeJSON(w, http.StatusOK, message{Status: "success", Message: h.kind.noun + " deleted successfully", ID: handle})
}
