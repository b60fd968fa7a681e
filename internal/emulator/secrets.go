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
	"time"
)

const (
	maxSecretValue = 10 << 10
	maxSecretBody  = maxSecretValue + 1024
)

type secretDoc struct {
	APIVersion string     `json:"apiVersion"`
	Kind       string     `json:"kind"`
	Metadata   metadata   `json:"metadata"`
	Spec       secretSpec `json:"spec"`
	Status     *apiStatus `json:"status,omitempty"`
}

type secretSpec struct {
	Description *string `json:"description,omitempty"`
	DisplayName string  `json:"displayName"`
	Value       string  `json:"value,omitempty"`
}

// secretRow has no labels or annotations: gateways drop them.
type secretRow struct {
	seq                  uint64
	handle               string
	spec                 secretSpec
	createdAt, updatedAt time.Time
}

// document is the secret without its value.
func (s *secretRow) document(v Version) secretDoc {
	return secretDoc{
		APIVersion: v.apiVersion(), Kind: "Secret", Metadata: metadata{Name: s.handle},
		Spec:   secretSpec{Description: s.spec.Description, DisplayName: s.spec.DisplayName},
		Status: &apiStatus{ID: ptr(s.handle), CreatedAt: ptr(s.createdAt), UpdatedAt: ptr(s.updatedAt)},
	}
}

func (g *Gateway) listSecrets(w http.ResponseWriter, _ *http.Request) {
	if g.failedOnDatabase(w, "Failed to retrieve secretsList") {
		return
	}
	docs := []secretDoc{}
	for _, s := range newest(g.store.secrets, func(s *secretRow) uint64 { return s.seq }) {
		doc := s.document(g.store.version)
		doc.Spec.Description = nil
		docs = append(docs, doc)
	}
	writeJSON(w, http.StatusOK, map[string]any{"status": "success", "count": len(docs), "secrets": docs})
}

func (g *Gateway) createSecret(w http.ResponseWriter, r *http.Request) {
	doc, ok := g.readSecret(w, r)
	switch s, handle := g.store, doc.Metadata.Name; {
	case !ok:
	case g.databaseDown.Load():
		fail(w, http.StatusBadRequest, "storage failed: failed to save secret: "+databaseError)
	case s.secrets[handle] != nil:
		fail(w, http.StatusConflict, fmt.Sprintf("storage failed: configuration already exists: secret with id '%s' already exists", handle))
	default:
		now := s.nextUpdatedAt()
		s.secrets[handle] = &secretRow{seq: s.next(), handle: handle, spec: doc.Spec, createdAt: now, updatedAt: now}
		committed(w)
		writeJSON(w, http.StatusCreated, s.secrets[handle].document(s.version))
	}
}

func (g *Gateway) getSecret(w http.ResponseWriter, r *http.Request) {
	if s := g.lookUpSecret(w, r, "Failed to decrypt secret"); s != nil {
		doc := s.document(g.store.version)
		doc.Spec.Value = s.spec.Value
		writeJSON(w, http.StatusOK, doc)
	}
}

// updateSecret rebuilds no artifact that uses the secret.
func (g *Gateway) updateSecret(w http.ResponseWriter, r *http.Request) {
	doc, ok := g.readSecret(w, r)
	handle := r.PathValue("id")
	switch s := g.store.secrets[handle]; {
	case !ok:
	case doc.Metadata.Name != handle:
		fail(w, http.StatusBadRequest, fmt.Sprintf("secret id in payload ('%s') does not match the URL path id ('%s'): renaming secrets is not supported", doc.Metadata.Name, handle))
	case g.databaseDown.Load():
		fail(w, http.StatusBadRequest, "storage update failed: failed to update secret: "+databaseError)
	case s == nil:
		fail(w, http.StatusNotFound, fmt.Sprintf("secret configuration not found: id=%s: configuration not found: id=%[1]s", handle))
	default:
		s.spec, s.updatedAt = doc.Spec, g.store.nextUpdatedAt()
		committed(w)
		writeJSON(w, http.StatusOK, s.document(g.store.version))
	}
}

// deleteSecret also deletes a secret that is in use, as gateways do.
func (g *Gateway) deleteSecret(w http.ResponseWriter, r *http.Request) {
	if s := g.lookUpSecret(w, r, "Failed to delete secret"); s != nil {
		delete(g.store.secrets, s.handle)
		committed(w)
		w.WriteHeader(http.StatusOK)
	}
}

// lookUpSecret returns the secret of the path, or answers why there is none.
func (g *Gateway) lookUpSecret(w http.ResponseWriter, r *http.Request, databaseFailure string) *secretRow {
	if g.failedOnDatabase(w, databaseFailure) {
		return nil
	}
	s := g.store.secrets[r.PathValue("id")]
	if s == nil {
		fail(w, http.StatusNotFound, "configuration not found: id="+r.PathValue("id"))
	}
	return s
}

// readSecret returns the secret of a request, or answers why it is invalid.
func (g *Gateway) readSecret(w http.ResponseWriter, r *http.Request) (doc secretDoc, ok bool) {
	if !g.store.version.before120() {
		r.Body = http.MaxBytesReader(w, r.Body, maxSecretBody)
	}
	if err := parse(r, &doc); err != nil {
		text := "failed to parse configuration: " + err.Error()
		if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
			text = "Request body too large or unreadable"
		}
		fail(w, http.StatusBadRequest, text)
		return doc, false
	}
	problems := &report{}
	if doc.Kind != "Secret" {
		problems.add("kind", "Unsupported configuration kind (only 'Secret' is supported)")
	}
	problems.metadata(doc.Metadata)
	problems.friendlyName("Secret", doc.Spec.DisplayName, 253)
	if len(value(doc.Spec.Description)) > 1024 {
		problems.add("spec.description", "Secret description must be at most 1024 characters")
	}
	switch {
	case doc.Spec.Value == "":
		problems.add("spec.value", "Secret value is required")
	case len(doc.Spec.Value) > maxSecretValue:
		problems.add("spec.value", "Secret value must be less than 10KB")
	}
	if len(problems.errs) > 0 {
		fail(w, http.StatusBadRequest, "configuration validation failed with "+problems.flattened("error"))
	}
	return doc, len(problems.errs) == 0
}

// A Secret is a snapshot of a secret at the gateway.
type Secret struct {
	Handle      string
	DisplayName string
	Description string
	Value       string
	CreatedAt   time.Time
	UpdatedAt   time.Time

	// Document as GET answers it, with the value.
	Document map[string]any
}

// Secrets returns all secrets, newest first.
func (g *Gateway) Secrets() []Secret {
	g.store.lock()
	defer g.store.mu.Unlock()
	out := []Secret{}
	for _, s := range newest(g.store.secrets, func(s *secretRow) uint64 { return s.seq }) {
		doc := s.document(g.store.version)
		doc.Spec.Value = s.spec.Value
		out = append(out, Secret{
			Handle: s.handle, DisplayName: s.spec.DisplayName, Description: value(s.spec.Description), Value: s.spec.Value,
			CreatedAt: s.createdAt, UpdatedAt: s.updatedAt, Document: asObject(doc),
		})
	}
	return out
}

// Secret returns the secret with a handle.
func (g *Gateway) Secret(handle string) (Secret, bool) {
	for _, s := range g.Secrets() {
		if s.Handle == handle {
			return s, true
		}
	}
	return Secret{}, false
}

// AddSecret creates a secret by hand. It reports false if the handle is taken.
func (g *Gateway) AddSecret(handle, value string) bool {
	status, _ := g.Do(http.MethodPost, "/secrets", secretDoc{
		APIVersion: g.version().apiVersion(), Kind: "Secret", Metadata: metadata{Name: handle}, Spec: secretSpec{DisplayName: handle, Value: value},
	})
	return status == http.StatusCreated
}
