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
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	kindTemplate    = "LlmProviderTemplate"
	invalidTemplate = "template configuration invalid: "
)

// llmTemplate is an LLM provider template as gateways keep it.
type llmTemplate struct {
	APIVersion string       `json:"apiVersion"`
	Kind       string       `json:"kind"`
	Metadata   metadata     `json:"metadata"`
	Spec       templateSpec `json:"spec"`
	Status     *apiStatus   `json:"status,omitempty"`
}

type templateSpec struct {
	extractions

	DisplayName      string                 `json:"displayName"`
	GroupID          string                 `json:"groupId,omitempty"`
	ManagedBy        string                 `json:"managedBy,omitempty"`
	ProviderFields   *map[string]extraction `json:"providerFields,omitempty"`
	ResourceMappings *resourceMappings      `json:"resourceMappings,omitempty"`
	Version          string                 `json:"version,omitempty"`
}

type extractions struct {
	priceFields

	CompletionTokens *extraction `json:"completionTokens,omitempty"`
	PromptTokens     *extraction `json:"promptTokens,omitempty"`
	RemainingTokens  *extraction `json:"remainingTokens,omitempty"`
	RequestModel     *extraction `json:"requestModel,omitempty"`
	ResponseModel    *extraction `json:"responseModel,omitempty"`
	TotalTokens      *extraction `json:"totalTokens,omitempty"`
}

type extraction struct {
	FallbackIdentifiers *[]string          `json:"fallbackIdentifiers,omitempty"`
	Identifier          string             `json:"identifier"`
	Location            string             `json:"location"`
	ValueMap            *map[string]string `json:"valueMap,omitempty"`
}

type resourceMappings struct {
	Resources *[]resourceMapping `json:"resources,omitempty"`
}

type resourceMapping struct {
	extractions

	Resource string `json:"resource"`
}

type templateRow struct {
	seq                  uint64
	doc                  llmTemplate
	createdAt, updatedAt time.Time
}

var (
	dnsNameRule  = regexp.MustCompile(`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`)
	resourceRule = regexp.MustCompile(`^(/|(/([\w.~-]+|\*|\{[\w.~-]+\}))+)$`)
)

// builtInTemplates returns the templates that come with a gateway, without their extractions.
func builtInTemplates(now time.Time) map[string]*templateRow {
	rows := map[string]*templateRow{}
	for handle, name := range map[string]string{
		"anthropic": "Anthropic", "awsbedrock": "AWS Bedrock", "azure-openai": "Azure OpenAI", "azureai-foundry": "Azure AI Foundry",
		"gemini": "Gemini", "mistralai": "MistralAI", "openai": "OpenAI",
	} {
		rows[handle] = &templateRow{createdAt: now, updatedAt: now, doc: llmTemplate{
			APIVersion: apiVersion, Kind: kindTemplate, Metadata: metadata{Name: handle},
			Spec: templateSpec{DisplayName: name, GroupID: "wso2-" + handle, ManagedBy: "wso2", Version: "v1.0"},
		}}
	}
	return rows
}

// document is the template as a version of the gateway answers it.
func (t *templateRow) document(v Version) llmTemplate {
	doc := t.doc
	if v.before120() {
		doc.Spec.GroupID, doc.Spec.Version, doc.Spec.ManagedBy = "", "", ""
	}
	doc.Status = &apiStatus{ID: ptr(doc.Metadata.Name), CreatedAt: ptr(t.createdAt), UpdatedAt: ptr(t.updatedAt)}
	return doc
}

// identity returns the group and the version, which a row from before 1.2.0 lacks.
func (t llmTemplate) identity() (group, version string) {
	return strings.TrimSpace(unlessBlank(t.Spec.GroupID, t.Metadata.Name)), strings.TrimSpace(unlessBlank(t.Spec.Version, "v1.0"))
}

func unlessBlank(s, otherwise string) string {
	if strings.TrimSpace(s) == "" {
		return otherwise
	}
	return s
}

// listTemplates also works while the database is down: gateways then answer from memory.
func (g *Gateway) listTemplates(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	if repeated(w, q, "displayName") {
		return
	}
	docs := []llmTemplate{}
	for _, t := range newest(g.store.templates, func(t *templateRow) uint64 { return t.seq }) {
		if !differs(q.Get("displayName"), t.doc.Spec.DisplayName) {
			docs = append(docs, t.document(g.store.version))
		}
	}
	writeJSON(w, http.StatusOK, map[string]any{"status": "success", "count": len(docs), "templates": docs})
}

func (g *Gateway) createTemplate(w http.ResponseWriter, r *http.Request) {
	doc, ok := g.readTemplate(w, r)
	if !ok || g.failedOnDatabase(w, "Failed to create LLM provider template") {
		return
	}
	s, handle := g.store, doc.Metadata.Name
	if s.templates[handle] != nil {
		fail(w, http.StatusConflict, fmt.Sprintf("configuration already exists: template with handle '%s' already exists", handle))
		return
	}
	now := s.nextUpdatedAt()
	s.templates[handle] = &templateRow{seq: s.next(), doc: doc, createdAt: now, updatedAt: now}
	g.store.publish(originOf(r), event{topic: topicTemplate})
	committed(w)
	out := s.templates[handle].document(s.version)
	out.Status.CreatedAt, out.Status.UpdatedAt = ptr(earlier(now)), ptr(earlier(now))
	writeJSON(w, http.StatusCreated, out)
}

func (g *Gateway) getTemplate(w http.ResponseWriter, r *http.Request) {
	if t := g.lookUpTemplate(w, r, "get"); t != nil {
		writeJSON(w, http.StatusOK, t.document(g.store.version))
	}
}

func (g *Gateway) updateTemplate(w http.ResponseWriter, r *http.Request) {
	t := g.lookUpTemplate(w, r, "update")
	if t == nil {
		return
	}
	doc, ok := g.readTemplate(w, r)
	if !ok {
		return
	}
	refuse := func(field, from, to, why string) {
		fail(w, http.StatusBadRequest, fmt.Sprintf("%scannot change template %s from '%s' to '%s'; %s", invalidTemplate, field, from, to, why))
	}
	oldGroup, oldVersion := t.document(g.store.version).identity()
	switch group, version := doc.identity(); {
	case doc.Metadata.Name != t.doc.Metadata.Name:
		refuse("handle", t.doc.Metadata.Name, doc.Metadata.Name, "use create/delete instead")
	case group != oldGroup:
		refuse("groupId", oldGroup, group, "groupId is immutable")
	case version != oldVersion:
		refuse("version", oldVersion, version, "version is immutable")
	default:
		t.doc, t.updatedAt = doc, g.store.nextUpdatedAt()
		g.store.publish(originOf(r), event{topic: topicTemplate})
		committed(w)
		out := t.document(g.store.version)
		out.Status.UpdatedAt = ptr(earlier(t.updatedAt))
		writeJSON(w, http.StatusOK, out)
	}
}

// deleteTemplate also deletes a template that is built in or in use, as gateways do.
func (g *Gateway) deleteTemplate(w http.ResponseWriter, r *http.Request) {
	if t := g.lookUpTemplate(w, r, "delete"); t != nil {
		delete(g.store.templates, t.doc.Metadata.Name)
		g.store.publish(originOf(r), event{topic: topicTemplate})
		committed(w)
		writeJSON(w, http.StatusOK, message{Status: "success", Message: "LLM provider template deleted successfully", ID: t.doc.Metadata.Name})
	}
}

// lookUpTemplate returns the template of the path, or answers why there is none.
func (g *Gateway) lookUpTemplate(w http.ResponseWriter, r *http.Request, verb string) *templateRow {
	if g.failedOnDatabase(w, "Failed to "+verb+" LLM provider template") {
		return nil
	}
	t := g.store.templates[r.PathValue("id")]
	if t == nil {
		fail(w, http.StatusNotFound, fmt.Sprintf("Template with id '%s' not found", r.PathValue("id")))
	}
	return t
}

// readTemplate returns the template of a request with its defaults, or answers why it is invalid.
func (g *Gateway) readTemplate(w http.ResponseWriter, r *http.Request) (llmTemplate, bool) {
	var doc llmTemplate
	if err := parse(r, &doc); err != nil {
		fail(w, http.StatusBadRequest, invalidTemplate+"failed to parse template configuration: "+err.Error())
		return doc, false
	}
	doc.Status = nil
	if !g.store.version.newer() {
		doc.Spec.dropPriceFields()
	}
	if s := &doc.Spec; g.store.version.before120() {
		s.GroupID, s.Version, s.ManagedBy = "", "", ""
	} else {
		s.GroupID, s.Version, s.ManagedBy = unlessBlank(s.GroupID, doc.Metadata.Name), unlessBlank(s.Version, "v1.0"), unlessBlank(s.ManagedBy, "organization")
	}
	spec, err := rendered(g.store, doc.Spec)
	if err != nil {
		fail(w, http.StatusBadRequest, invalidTemplate+err.Error())
		return doc, false
	}
	problems := &report{lenient: g.store.version.before120()}
	problems.llmHeader(doc.APIVersion, doc.Kind, kindTemplate, doc.Metadata.Name)
	problems.templateSpec(spec)
	if len(problems.errs) == 0 {
		return doc, true
	}
	fail(w, http.StatusBadRequest, invalidTemplate+problems.flattened("error"))
	return doc, false
}

// llmHeader checks the fields outside of the spec of a template, an LLM provider or an LLM proxy.
func (r *report) llmHeader(version, kind, wantKind, handle string) {
	if r.lenient && version != apiVersionAlpha {
		r.add("version", "Version must be '%s'", apiVersionAlpha)
	}
	if kind != wantKind {
		r.add("kind", "Kind must be '%s'", wantKind)
	}
	if r.requiredName("metadata.name", handle) {
		r.dnsName("metadata.name", handle)
	}
}

func (r *report) dnsName(field, name string) {
	if !dnsNameRule.MatchString(name) {
		r.add(field, "%s must consist of lowercase alphanumeric characters, hyphens, or dots, and must start and end with an alphanumeric character", field)
	}
}

func (r *report) requiredName(field, name string) (ok bool) {
	switch {
	case name == "":
		r.add(field, "%s is required", field)
	case len(name) > 253:
		r.add(field, "%s must not exceed 253 characters", field)
	default:
		return true
	}
	return false
}

func (r *report) templateSpec(spec templateSpec) {
	r.requiredName("spec.displayName", spec.DisplayName)
	r.extractions("spec", spec.extractions)
	r.providerFields(value(spec.ProviderFields))
	resources := value(spec.ResourceMappings).Resources
	if resources != nil && len(*resources) == 0 {
		r.add("spec.resourceMappings.resources", "resources must be non-empty")
	}
	for i, m := range value(resources) {
		field := fmt.Sprintf("spec.resourceMappings.resources[%d]", i)
		if !templated(m.Resource) && !resourceRule.MatchString(m.Resource) {
			r.add(field+".resource", "resource must be an absolute path starting with '/' and contain no spaces")
		}
		r.extractions(field, m.extractions)
	}
}

// byName returns the extractions that are set.
func (e *extractions) byName() map[string]*extraction {
	all := map[string]*extraction{
		"promptTokens": e.PromptTokens, "completionTokens": e.CompletionTokens, "totalTokens": e.TotalTokens,
		"remainingTokens": e.RemainingTokens, "requestModel": e.RequestModel, "responseModel": e.ResponseModel,
		"cachedTokens": e.CachedTokens, "cacheWriteTokens": e.CacheWriteTokens, "cacheWrite1hTokens": e.CacheWrite1hTokens,
		"audioInputTokens": e.AudioInputTokens, "audioOutputTokens": e.AudioOutputTokens,
		"reasoningTokens": e.ReasoningTokens, "serviceTier": e.ServiceTier,
	}
	maps.DeleteFunc(all, func(_ string, x *extraction) bool { return x == nil })
	return all
}

func (r *report) extractions(field string, e extractions) {
	all := e.byName()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		r.extraction(field+"."+name, *all[name])
	}
	if a := e.CacheAccounting; a != nil && *a != "inclusive" && *a != "additive" {
		r.add(field+".cacheAccounting", "cacheAccounting must be 'inclusive' or 'additive'")
	}
}

func (r *report) extraction(field string, x extraction) {
	if !slices.Contains([]string{"payload", "header", "queryParam", "pathParam"}, x.Location) {
		r.add(field+".location", "Location must be 'payload' or 'header' or 'queryParam' or 'pathParam'")
	}
	if x.Identifier == "" {
		r.add(field+".identifier", "Identifier is required")
	}
	if i := slices.Index(value(x.FallbackIdentifiers), ""); i >= 0 {
		r.add(fmt.Sprintf("%s.fallbackIdentifiers[%d]", field, i), "an identifier must not be empty")
	}
	if _, has := value(x.ValueMap)[""]; has {
		r.add(field+".valueMap", "a key must not be empty")
	}
}

// A Template is a snapshot of an LLM provider template.
type Template struct {
	Handle string

	// Document as GET answers it.
	Document map[string]any

	DisplayName string
	Annotations map[string]string
	CreatedAt   time.Time
	UpdatedAt   time.Time
}

// Templates returns the templates that clients created, newest first: all but the built-in ones.
func (g *Gateway) Templates() []Template {
	g.store.lock()
	defer g.store.mu.Unlock()
	out := []Template{}
	for _, t := range newest(g.store.templates, func(t *templateRow) uint64 { return t.seq }) {
		if t.seq > 0 {
			out = append(out, t.snapshot(g.store.version))
		}
	}
	return out
}

// Template returns the template with a handle, built in or not.
func (g *Gateway) Template(handle string) (Template, bool) {
	g.store.lock()
	defer g.store.mu.Unlock()
	t, ok := g.store.templates[handle]
	if !ok {
		return Template{}, false
	}
	return t.snapshot(g.store.version), true
}

func (t *templateRow) snapshot(v Version) Template {
	out := Template{
		Handle: t.doc.Metadata.Name, DisplayName: t.doc.Spec.DisplayName, Annotations: maps.Clone(value(t.doc.Metadata.Annotations)),
		CreatedAt: t.createdAt, UpdatedAt: t.updatedAt,
	}
	if b, err := json.Marshal(t.document(v)); err == nil {
		_ = json.Unmarshal(b, &out.Document)
	}
	return out
}

// AddTemplate creates a template by hand. It reports false if the handle is taken.
func (g *Gateway) AddTemplate(handle string) bool {
	status, _ := g.Do(http.MethodPost, "/llm-provider-templates", llmTemplate{
		APIVersion: g.version().apiVersion(), Kind: kindTemplate, Metadata: metadata{Name: handle}, Spec: templateSpec{DisplayName: handle},
	})
	return status == http.StatusCreated
}
