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
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"
)

// message is the gateway's envelope for responses without an object, mostly errors.
type message struct {
	Errors  []fieldError `json:"errors,omitempty"`
	ID      string       `json:"id,omitempty"`
	Message string       `json:"message"`
	Status  string       `json:"status"`
}

// fieldError says what is wrong with one field of a REST API.
type fieldError struct {
	Field   string `json:"field"`
	Message string `json:"message"`
}

// A warning is a remark on a write that succeeded.
type warning struct {
	Code    string `json:"code"`
	Field   string `json:"field,omitempty"`
	Message string `json:"message"`
}

// routes registers every route twice: under the base path, and without it,
// where answers call the route deprecated. The multiplexer answers unknown
// routes and wrong verbs by itself, in plain text, as it does in a gateway.
func (g *Gateway) routes(v Version) *http.ServeMux {
	mux := http.NewServeMux()
	admin := []Role{RoleAdmin}
	developer := []Role{RoleAdmin, RoleDeveloper}
	alwaysAdmin := admin
	if v.before120() {
		admin = developer
		// These versions authenticate before they look for a route.
		mux.Handle("/", g.guard(v, []Role{RoleAdmin, RoleDeveloper, RoleConsumer}, http.NotFoundHandler()))
	}
	if v.since200() {
		// These need no login.
		for _, path := range []string{"/health", "/ready"} {
			mux.HandleFunc("GET "+BasePath+path, func(w http.ResponseWriter, _ *http.Request) {
				writeJSON(w, http.StatusOK, map[string]string{"status": "healthy"})
			})
		}
	}
	listCertificates, createCertificate, deleteCertificate := g.listCertificates, g.createCertificate, g.deleteCertificate
	if v.since2026100() {
		listCertificates, createCertificate, deleteCertificate = g.listPool, g.addToPool, g.deleteFromPool
	}
	type endpoint struct {
		method  string
		path    string
		allowed []Role
		handler http.HandlerFunc
	}
	endpoints := []endpoint{
		{http.MethodGet, "/rest-apis", developer, g.listAPIs},
		{http.MethodPost, "/rest-apis", developer, g.createAPI},
		{http.MethodGet, "/rest-apis/{id}", developer, g.getAPI},
		{http.MethodPut, "/rest-apis/{id}", developer, g.updateAPI},
		{http.MethodDelete, "/rest-apis/{id}", developer, g.deleteAPI},
		{http.MethodGet, "/subscription-plans", admin, g.listPlans},
		{http.MethodPost, "/subscription-plans", admin, g.createPlan},
		{http.MethodGet, "/subscription-plans/{id}", admin, g.getPlan},
		{http.MethodPut, "/subscription-plans/{id}", admin, g.updatePlan},
		{http.MethodDelete, "/subscription-plans/{id}", admin, g.deletePlan},
		{http.MethodGet, "/subscriptions", admin, g.listSubscriptions},
		{http.MethodPost, "/subscriptions", admin, g.createSubscription},
		{http.MethodGet, "/subscriptions/{id}", admin, g.getSubscription},
		{http.MethodPut, "/subscriptions/{id}", admin, g.updateSubscription},
		{http.MethodDelete, "/subscriptions/{id}", admin, g.deleteSubscription},
		{http.MethodGet, "/certificates", developer, listCertificates},
		{http.MethodPost, "/certificates", admin, createCertificate},
		{http.MethodPost, "/certificates/reload", alwaysAdmin, g.reloadCertificates},
		{http.MethodDelete, "/certificates/{id}", alwaysAdmin, deleteCertificate},
		{http.MethodGet, "/llm-provider-templates", alwaysAdmin, g.listTemplates},
		{http.MethodPost, "/llm-provider-templates", alwaysAdmin, g.createTemplate},
		{http.MethodGet, "/llm-provider-templates/{id}", alwaysAdmin, g.getTemplate},
		{http.MethodPut, "/llm-provider-templates/{id}", alwaysAdmin, g.updateTemplate},
		{http.MethodDelete, "/llm-provider-templates/{id}", alwaysAdmin, g.deleteTemplate},
		{http.MethodGet, "/secrets", alwaysAdmin, g.listSecrets},
		{http.MethodPost, "/secrets", alwaysAdmin, g.createSecret},
		{http.MethodGet, "/secrets/{id}", alwaysAdmin, g.getSecret},
		{http.MethodPut, "/secrets/{id}", alwaysAdmin, g.updateSecret},
		{http.MethodDelete, "/secrets/{id}", alwaysAdmin, g.deleteSecret},
	}
	if v.since2026100() {
		endpoints = append(endpoints, endpoint{http.MethodPut, "/certificates/{id}", alwaysAdmin, g.updateIdentity})
	}
	for _, k := range v.artifactKinds() {
		h, path, writers := artifactHandlers{g, k}, "/"+string(k.collection), developer
		endpoints = append(endpoints, endpoint{http.MethodGet, path, developer, h.list})
		if k.adminOnly {
			writers = alwaysAdmin
		}
		endpoints = append(endpoints,
			endpoint{http.MethodPost, path, writers, h.create},
			endpoint{http.MethodGet, path + "/{id}", developer, h.get},
			endpoint{http.MethodPut, path + "/{id}", writers, h.update},
			endpoint{http.MethodDelete, path + "/{id}", writers, h.delete},
		)
	}
	for _, route := range endpoints {
		guarded := g.guard(v, route.allowed, route.handler)
		mux.Handle(route.method+" "+v.basePath()+route.path, guarded)
		if v.basePath() != "" {
			mux.Handle(route.method+" "+route.path, deprecated(v.basePath(), guarded))
		}
	}
	g.keyRoutes(mux, v)
	g.modelRoutes(mux, v)
	return mux
}

// guard authorizes requests and serialises them, as a gateway's single database connection
// does.
func (g *Gateway) guard(v Version, allowed []Role, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if no := g.access.refuse(r, allowed); no != nil {
			switch {
			case no.code == "":
				fail(w, no.status, no.message)
			case v.before120():
				writeJSON(w, no.status, map[string]string{"error": no.message})
			default:
				writeJSON(w, no.status, map[string]string{"code": no.code, "message": no.message})
			}
			return
		}
		g.store.lock()
		defer g.store.mu.Unlock()
		next.ServeHTTP(w, r)
	})
}

func deprecated(basePath string, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Deprecation", "true")
		w.Header().Set("Link", fmt.Sprintf("<%s>; rel=\"successor-version\"", basePath+r.URL.Path))
		w.Header().Set("Warning", fmt.Sprintf("299 - \"Deprecated API: migrate to %s prefix\"", basePath))
		next.ServeHTTP(w, r)
	})
}

func writeJSON(w http.ResponseWriter, status int, v any) {
	b, err := json.Marshal(v)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_, _ = w.Write(append(b, '\n'))
}

func fail(w http.ResponseWriter, status int, text string) {
	writeJSON(w, status, message{Status: "error", Message: text})
}

func failFields(w http.ResponseWriter, status int, text string, errs ...fieldError) {
	writeJSON(w, status, message{Status: "error", Message: text, Errors: errs})
}

// committed records that the request changed the store.
func committed(w http.ResponseWriter) {
	if a, ok := w.(*answer); ok {
		a.committed = true
	}
}

// maxInPlaceBody bounds the body of a plan or subscription at an in-place gateway.
const maxInPlaceBody = 64 << 10

// bind reads the body of a plan or subscription, or answers why it cannot and reports false.
func (g *Gateway) bind(w http.ResponseWriter, r *http.Request, into any) bool {
	body, err := io.ReadAll(r.Body)
	if g.store.generation == InPlace && len(body) > maxInPlaceBody {
		fail(w, http.StatusRequestEntityTooLarge, "Request body too large")
		return false
	}
	if err != nil || decodeFlat(r, body, into) != nil {
		fail(w, http.StatusBadRequest, "Invalid request body")
		return false
	}
	return true
}

// decodeFlat reads YAML if the request says so, else JSON.
func decodeFlat(r *http.Request, body []byte, into any) error {
	contentType, _, _ := strings.Cut(r.Header.Get("Content-Type"), ";")
	switch strings.ToLower(strings.TrimSpace(contentType)) {
	case "application/yaml", "text/yaml":
		return fromYAML(body, into)
	default:
		return json.Unmarshal(body, into)
	}
}

// nullable is a request field that distinguishes null from absent.
type nullable[T any] struct {
	value *T
	null  bool
}

// UnmarshalJSON is only called for a field that is present.
func (n *nullable[T]) UnmarshalJSON(b []byte) error {
	n.null = string(b) == "null"
	return json.Unmarshal(b, &n.value)
}

// parse reads the body of a REST API. Anything that is not exactly one of the
// known content types is tried as YAML first and as JSON then.
func parse(r *http.Request, into any) error {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return err
	}
	switch r.Header.Get("Content-Type") {
	case "application/yaml", "application/x-yaml", "text/yaml":
		return fromYAML(body, into)
	case "application/json":
		if err := json.Unmarshal(body, into); err != nil {
			return fmt.Errorf("failed to parse JSON: %w", err)
		}
		return nil
	}
	if fromYAML(body, into) == nil || json.Unmarshal(body, into) == nil {
		return nil
	}
	return errors.New("failed to parse as YAML or JSON")
}

func fromYAML(body []byte, into any) error {
	var doc map[string]any
	if err := yaml.Unmarshal(body, &doc); err != nil {
		return fmt.Errorf("failed to unmarshal YAML: %w", err)
	}
	b, err := json.Marshal(doc)
	if err != nil {
		return fmt.Errorf("failed to marshal intermediate to JSON: %w", err)
	}
	return json.NewDecoder(bytes.NewReader(b)).Decode(into)
}

// repeated refuses a filter that is given twice, in plain text.
func repeated(w http.ResponseWriter, q url.Values, names ...string) bool {
	for _, name := range names {
		if len(q[name]) > 1 {
			http.Error(w, fmt.Sprintf("Invalid format for parameter %s: multiple values for single value parameter '%s'", name, name),
				http.StatusBadRequest)
			return true
		}
	}
	return false
}

func ptr[T any](v T) *T { return &v }

// earlier returns the time in a create's response, which gateways take a few microseconds
// before the stored time.
func earlier(t time.Time) time.Time { return t.Add(-7 * time.Microsecond) }

// unrounded returns the time in the response to a write of a subscription or plan. The
// database rounds the stored time.
func unrounded(t time.Time) time.Time { return t.Add(-400 * time.Nanosecond) }
