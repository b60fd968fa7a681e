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
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// departures are the endings of the violations in which the emulator follows real gateways rather
// than their OpenAPI file.
var departures = []string{
	".notAfter: is no date-time",
	".apiKeys: is null, not array",
	".paths[].params: is null, not object",
	// Gateways store and return these odd values, which the checks send on purpose.
	`.method: "get" is not in the enum`,
	`.apiVersion: "example.com/v7" is not in the enum`,
	`"nonsense" is not in the enum`,
}

type openAPIFile struct {
	// Paths has the operations by path and method, beside other keys of a path.
	Paths      map[string]map[string]yaml.Node
	Components struct{ Schemas schemas }
}

type openAPIOperation struct {
	Parameters  []struct{ Name, In string }
	RequestBody openAPIBody `yaml:"requestBody"`
	Responses   map[string]openAPIBody
}

type openAPIBody struct {
	Content map[string]struct{ Schema schema }
}

func (b openAPIBody) schema() schema { return b.Content["application/json"].Schema }

// An openAPI is a parsed OpenAPI file.
type openAPI struct {
	schemas schemas
	// routes finds a request's key in operations.
	routes     *http.ServeMux
	operations map[string]openAPIOperation
}

// gatewayOpenAPI returns the file that the environment names, or ends the test.
func gatewayOpenAPI(t *testing.T) openAPI {
	t.Helper()
	path := os.Getenv("GATEWAY_OPENAPI")
	if path == "" {
		t.Skip("GATEWAY_OPENAPI names no file")
	}
	text, err := os.ReadFile(path)
	succeeded(t, err)
	return parseOpenAPI(t, text)
}

func parseOpenAPI(t *testing.T, text []byte) openAPI {
	t.Helper()
	var file openAPIFile
	succeeded(t, yaml.Unmarshal(text, &file))
	api := openAPI{schemas: file.Components.Schemas, routes: http.NewServeMux(), operations: map[string]openAPIOperation{}}
	for path, item := range file.Paths {
		for _, method := range []string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete} {
			if node, ok := item[strings.ToLower(method)]; ok {
				var op openAPIOperation
				succeeded(t, node.Decode(&op))
				pattern := method + " " + currentPath + path
				api.operations[pattern] = op
				api.routes.Handle(pattern, http.NotFoundHandler())
			}
		}
	}
	if len(api.operations) == 0 {
		t.Fatal("the OpenAPI file has no operations")
	}
	return api
}

// An audit compares responses with an OpenAPI file.
type audit struct {
	openAPI

	mu         sync.Mutex
	compared   int
	violations map[string]bool
	// unlisted are the error statuses that the file leaves out, as it does with many that gateways send.
	unlisted map[string]bool
}

func (a *audit) watch(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		response := httptest.NewRecorder()
		next.ServeHTTP(response, r)
		if strings.HasPrefix(r.URL.Path, currentPath) {
			a.compare(r, response.Code, response.Body.Bytes())
		}
		maps.Copy(w.Header(), response.Header())
		w.WriteHeader(response.Code)
		_, _ = response.Body.WriteTo(w)
	})
}

func (a *audit) compare(r *http.Request, status int, body []byte) {
	a.mu.Lock()
	defer a.mu.Unlock()
	_, pattern := a.routes.Handler(r)
	at := fmt.Sprintf("%s %d", strings.Replace(pattern, currentPath, "", 1), status)
	switch response, listed := a.operations[pattern].Responses[strconv.Itoa(status)]; {
	case listed:
		a.compared++
		// A body that is no JSON counts as null.
		var value any
		_ = json.Unmarshal(body, &value)
		for _, v := range a.schemas.violations(at+" ", response.schema(), value) {
			a.violations[v] = true
		}
	case status < http.StatusMultipleChoices:
		a.violations[fmt.Sprintf("%s %s %d: is not declared", r.Method, r.URL.Path, status)] = true
	case pattern != "":
		a.unlisted[at] = true
	}
}

// TestOpenAPI runs all checks on the emulated 2026.10.0, and compares each response with the
// gateway's OpenAPI file.
func TestOpenAPI(t *testing.T) {
	a := &audit{openAPI: gatewayOpenAPI(t), violations: map[string]bool{}, unlisted: map[string]bool{}}
	runOnEmulator(t, emulator.Options{Version: emulator.Version2026100, Generation: emulator.InPlace}, emulator.Listen{Middleware: a.watch})
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, v := range slices.Sorted(maps.Keys(a.violations)) {
		if !slices.ContainsFunc(departures, func(d string) bool { return strings.HasSuffix(v, d) }) {
			t.Error(v)
		}
	}
	t.Logf("compared %d responses; the file does not list these errors: %s", a.compared, strings.Join(slices.Sorted(maps.Keys(a.unlisted)), ", "))
}
