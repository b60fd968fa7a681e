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
	"errors"
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"time"
)

// A build is an artifact as the router gets it. A gateway builds an artifact when the artifact is
// written and when the gateway starts, never when an input changes.
type build struct {
	// spec has its expressions rendered.
	spec artifactSpec
	// version is that of the gateway that made the build.
	version Version
	// template is the one of an LLM provider. An LLM proxy has its inboundTemplate, or that of its default provider.
	template templateSettings
	// providers are those of an LLM proxy.
	providers []providerSettings
}

type templateSettings struct {
	extractions extractions
	mappings    *resourceMappings
	priced      bool
}

type providerSettings struct{ context, vhost, valuePrefix string }

// A rendering is the order in which a gateway renders a kind's expressions and pastes its auths.
type rendering int

const (
	renderOnce rendering = iota
	// renderTwice also evaluates an expression in a secret's value.
	renderTwice
	// With pasteThenRender, a secret's value comes too late to be changed.
	pasteThenRender
	renderThenPaste
)

// renderArtifact renders a spec, and changes its auths as the gateway does for the kind.
func (s *store) renderArtifact(kind Kind, spec artifactSpec) (_ artifactSpec, err error) {
	render := func(spec artifactSpec) (artifactSpec, error) { return rendered(s, spec) }
	steps := []func(artifactSpec) (artifactSpec, error){render}
	switch artifactKindOf(kind).rendering {
	case renderOnce:
	case renderTwice:
		if s.version.before120() {
			steps = append(steps, pasteAuths("%"))
		}
		steps = append(steps, render)
	case pasteThenRender:
		steps = slices.Insert(steps, 0, pasteAuths("%%"))
	case renderThenPaste:
		steps = append(steps, pasteAuths("%%"))
	}
	for _, step := range steps {
		if spec, err = step(spec); err != nil {
			break
		}
	}
	return spec, err
}

var errAuthParams = errors.New("failed to build upstream auth params: yaml: did not find expected key")

// pasteAuths returns what a gateway does that pastes each auth's header and value between single
// quotes into YAML, with percent for each percent sign, and then parses the YAML.
func pasteAuths(percent string) func(artifactSpec) (artifactSpec, error) {
	parsed := strings.NewReplacer("%", percent, "''", "'")
	return func(spec artifactSpec) (artifactSpec, error) {
		spec = recast[artifactSpec](spec)
		for _, slot := range spec.authSlots() {
			a := *slot.auth
			if a == nil {
				continue
			}
			if strings.Contains(strings.ReplaceAll(a.Header+" "+a.Value, "''", ""), "'") {
				return spec, errAuthParams
			}
			a.Header, a.Value = parsed.Replace(a.Header), parsed.Replace(a.Value)
		}
		return spec, nil
	}
}

// build adds to a spec the settings that it copies from its template and providers.
func (s *store) build(spec artifactSpec) (build, error) {
	b, template := build{spec: spec, version: s.version}, spec.Template
	for i, p := range spec.providers() {
		row := s.artifacts[LLMProviders][p.ID]
		if row == nil {
			return b, fmt.Errorf("failed to look up provider '%s': configuration not found: handle=%[1]s", p.ID)
		}
		if b.providers = append(b.providers, settingsOf(row.doc.Spec)); i == 0 {
			template = cmp.Or(strings.TrimSpace(spec.InboundTemplate), row.doc.Spec.Template)
		}
	}
	if template == "" {
		return b, nil
	}
	t := s.templates[template]
	if t == nil {
		return b, fmt.Errorf("failed to retrieve template '%s': configuration not found: handle=%[1]s", template)
	}
	b.template = templateSettings{t.doc.Spec.extractions, t.doc.Spec.ResourceMappings, t.pricesCalls()}
	return b, nil
}

func settingsOf(provider artifactSpec) providerSettings {
	settings := providerSettings{context: resolvedContext(provider), vhost: value(provider.Vhost)}
	for _, p := range value(provider.GlobalPolicies) {
		if prefix, ok := value(p.Params)["valuePrefix"].(string); ok && p.Name == policyAPIKey {
			settings.valuePrefix = prefix
			break
		}
	}
	return settings
}

func resolvedContext(spec artifactSpec) string {
	return strings.ReplaceAll(value(spec.Context), "$version", spec.Version)
}

func (a *artifactRow) credentials() map[string]string {
	out := map[string]string{}
	for _, slot := range a.built.spec.authSlots() {
		if v := value(*slot.auth).Value; v != "" {
			out[slot.path] = v
		}
	}
	return out
}

// CanRestart returns why the gateway would fail at its next start, or nil: an artifact, deployed or
// not, names a secret, a template or an LLM provider that does not exist, or has an auth that cannot
// be built. A start does not render the names of templates and LLM providers.
func (g *Gateway) CanRestart() error {
	g.store.lock()
	defer g.store.mu.Unlock()
	var errs []error
	note := func(kind Kind, handle string, err error) {
		if err != nil {
			errs = append(errs, fmt.Errorf("%s/%s: %w", kind, handle, err))
		}
	}
	for _, a := range g.store.apis {
		_, err := rendered(g.store, a.doc.Spec)
		note(RestAPIs, a.handle(), err)
	}
	for kind, rows := range g.store.artifacts {
		for handle, a := range rows {
			_, err := g.store.renderArtifact(kind, a.doc.Spec)
			note(kind, handle, err)
			_, err = g.store.build(a.doc.Spec)
			note(kind, handle, err)
			note(kind, handle, g.store.version.loadAuths(a.doc.Spec))
		}
	}
	for kind, docs := range g.store.models {
		for handle, doc := range docs {
			_, err := rendered(g.store, doc.Spec)
			note(kind, handle, err)
		}
	}
	return errors.Join(errs...)
}

// An Artifact is a snapshot of a REST API, MCP proxy, LLM provider or LLM proxy.
type Artifact struct {
	Handle string

	// Document as GET answers it.
	Document map[string]any
	// Stored is the spec as the database has it, with the credentials that GET hides.
	Stored map[string]any
	// Rendered is the spec as it was last rendered: for a write, or at a restart.
	Rendered map[string]any
	// Credentials are the rendered values of its auths, by path, such as upstream.auth.
	Credentials map[string]string

	// Outdated is true if a secret, template or LLM provider has changed since the last write, so
	// that another write would give the router something else.
	Outdated bool
	// CredentialWasLive is true if the artifact ever had an auth with a value while it was deployed.
	CredentialWasLive bool

	Annotations map[string]string
	Deployed    bool
	CreatedAt   time.Time
	UpdatedAt   time.Time
}

// Artifacts returns the artifacts of a kind, newest first.
func (g *Gateway) Artifacts(kind Kind) []Artifact {
	g.store.lock()
	defer g.store.mu.Unlock()
	out := []Artifact{}
	if kind == RestAPIs {
		for _, a := range newest(g.store.apis, func(a *apiRow) uint64 { return a.seq }) {
			now, err := rendered(g.store, a.doc.Spec)
			out = append(out, Artifact{
				Handle: a.handle(), Document: asObject(a.document()), Stored: asObject(a.doc.Spec), Rendered: asObject(a.built),
				Outdated:    err != nil || !reflect.DeepEqual(now, a.built),
				Annotations: maps.Clone(value(a.doc.Metadata.Annotations)), Deployed: a.deployed, CreatedAt: a.createdAt, UpdatedAt: a.updatedAt,
			})
		}
	}
	for _, a := range newestArtifacts(g.store.artifacts[kind]) {
		spec, renderErr := g.store.renderArtifact(kind, a.doc.Spec)
		now, err := g.store.build(spec)
		now.version = a.built.version
		out = append(out, Artifact{
			Handle: a.doc.Metadata.Name, Document: asObject(a.document(artifactKindOf(kind), g.store.version)), Stored: asObject(a.doc.Spec), Rendered: asObject(a.built.spec),
			Credentials: a.credentials(), CredentialWasLive: a.credentialWasLive,
			Outdated:    renderErr != nil || err != nil || !reflect.DeepEqual(now, a.built),
			Annotations: maps.Clone(value(a.doc.Metadata.Annotations)), Deployed: a.deployed, CreatedAt: a.createdAt, UpdatedAt: a.updatedAt,
		})
	}
	return out
}

// Artifact returns the artifact of a kind with a handle.
func (g *Gateway) Artifact(kind Kind, handle string) (Artifact, bool) {
	for _, a := range g.Artifacts(kind) {
		if a.Handle == handle {
			return a, true
		}
	}
	return Artifact{}, false
}

// addArtifact creates an artifact by hand, with a context and a name that follow from its handle.
func (g *Gateway) addArtifact(collection Kind, kind, handle string, spec artifactSpec) bool {
	spec.DisplayName, spec.Version, spec.Context = handle, "v1.0", ptr("/"+handle)
	status, _ := g.Do(http.MethodPost, "/"+string(collection), artifactDoc{APIVersion: g.version().apiVersion(), Kind: kind, Metadata: metadata{Name: handle}, Spec: spec})
	return status == http.StatusCreated
}

func exampleBackend() *authUpstream {
	return &authUpstream{upstream: upstream{URL: ptr("http://backend.example.com")}}
}

// AddMCP creates an MCP proxy by hand. It reports false if the handle is taken.
func (g *Gateway) AddMCP(handle string) bool {
	return g.addArtifact(MCPProxies, "Mcp", handle, artifactSpec{Upstream: exampleBackend()})
}

// AddLLMProvider creates an LLM provider by hand. It reports false if the handle is taken or the
// template is missing.
func (g *Gateway) AddLLMProvider(handle, template string) bool {
	return g.addArtifact(LLMProviders, "LlmProvider", handle, artifactSpec{Template: template, Upstream: exampleBackend(), AccessControl: &accessControl{Mode: "allow_all"}})
}

// AddLLMProxy creates an LLM proxy by hand. It reports false if the handle is taken or a provider is
// missing.
func (g *Gateway) AddLLMProxy(handle, provider string, additional ...string) bool {
	spec := artifactSpec{Provider: &proxyProvider{ID: provider}}
	for _, id := range additional {
		spec.AdditionalProviders = ptr(append(value(spec.AdditionalProviders), proxyProvider{ID: id}))
	}
	return g.addArtifact(LLMProxies, "LlmProxy", handle, spec)
}

// DeleteLLMProvider deletes an LLM provider by hand.
func (g *Gateway) DeleteLLMProvider(handle string) bool {
	status, _ := g.Do(http.MethodDelete, "/llm-providers/"+handle, nil)
	return status == http.StatusOK
}
