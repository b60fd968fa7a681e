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
	"fmt"
	"net/http"
)

// llmProvider is as much of an LLM provider as shows which template it names. The emulator only
// creates, lists and deletes LLM providers, and validates nothing but handle and template.
type llmProvider struct {
	APIVersion string       `json:"apiVersion"`
	Kind       string       `json:"kind"`
	Metadata   metadata     `json:"metadata"`
	Spec       providerSpec `json:"spec"`
}

type providerSpec struct {
	DisplayName string `json:"displayName"`
	Template    string `json:"template"`
	Version     string `json:"version"`
}

type providerRow struct {
	seq uint64
	doc llmProvider
}

// listProviders also works while the database is down: gateways then answer from memory.
func (g *Gateway) listProviders(w http.ResponseWriter, _ *http.Request) {
	docs := []llmProvider{}
	for _, p := range newest(g.store.providers, func(p *providerRow) uint64 { return p.seq }) {
		docs = append(docs, p.doc)
	}
	writeJSON(w, http.StatusOK, map[string]any{"status": "success", "count": len(docs), "providers": docs})
}

func (g *Gateway) createProvider(w http.ResponseWriter, r *http.Request) {
	var doc llmProvider
	if err := parse(r, &doc); err != nil {
		fail(w, http.StatusBadRequest, "failed to parse configuration: "+err.Error())
		return
	}
	if g.failedOnDatabase(w, "Failed to create LLM provider") {
		return
	}
	s, handle := g.store, doc.Metadata.Name
	switch spec, err := rendered(doc.Spec, g.options.Env); {
	case err != nil:
		fail(w, http.StatusBadRequest, err.Error())
	case !dnsNameRule.MatchString(handle):
		fail(w, http.StatusBadRequest, "metadata.name must consist of lowercase alphanumeric characters, hyphens, or dots")
	case !templated(spec.Template) && s.templates[spec.Template] == nil:
		fail(w, http.StatusBadRequest, fmt.Sprintf("failed to retrieve template '%s': configuration not found", spec.Template))
	case s.providers[handle] != nil:
		fail(w, http.StatusBadRequest, fmt.Sprintf("configuration already exists: configuration with handle '%s' already exists", handle))
	default:
		s.providers[handle] = &providerRow{seq: s.next(), doc: doc}
		committed(w)
		writeJSON(w, http.StatusCreated, doc)
	}
}

func (g *Gateway) deleteProvider(w http.ResponseWriter, r *http.Request) {
	handle := r.PathValue("id")
	if g.failedOnDatabase(w, "Failed to delete LLM provider") {
		return
	}
	if g.store.providers[handle] == nil {
		fail(w, http.StatusNotFound, fmt.Sprintf("LLM provider configuration with handle '%s' not found", handle))
		return
	}
	delete(g.store.providers, handle)
	committed(w)
	writeJSON(w, http.StatusOK, message{Status: "success", Message: "LLM provider deleted successfully", ID: handle})
}

// AddLLMProvider creates an LLM provider by hand. It reports false if the handle is taken or the
// template is missing.
func (g *Gateway) AddLLMProvider(handle, template string) bool {
	status, _ := g.Do(http.MethodPost, "/llm-providers", llmProvider{
		APIVersion: g.version().apiVersion(), Kind: "LlmProvider", Metadata: metadata{Name: handle},
		Spec: providerSpec{DisplayName: handle, Version: "v1.0", Template: template},
	})
	return status == http.StatusCreated
}

// DeleteLLMProvider deletes an LLM provider by hand.
func (g *Gateway) DeleteLLMProvider(handle string) bool {
	status, _ := g.Do(http.MethodDelete, "/llm-providers/"+handle, nil)
	return status == http.StatusOK
}
