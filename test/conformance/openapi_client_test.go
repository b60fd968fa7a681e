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
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The client is tried from outside. Each of its methods is called with every field of its arguments set, against
// a gateway that answers as an OpenAPI file says. A field of a request counts if it is sent, and a field of an
// answer if the method's result changes with it.

// passThrough are the methods that carry a whole spec without understanding it.
var passThrough = []string{"GetDocument", "ListDocuments", "GetAPIKeyParent", "ResendAPIKeys"}

// freeForm is the content of each field in which the client sends whatever it is given.
const freeForm = "free-form"

func receiversOf(c *gateway.Client) []reflect.Value {
	return []reflect.Value{
		reflect.ValueOf(c), reflect.ValueOf(gateway.ArtifactsOf[gateway.RestAPISpec](c)), reflect.ValueOf(c.MCPs()),
		reflect.ValueOf(c.LLMProviders()), reflect.ValueOf(c.LLMProxies()),
		reflect.ValueOf(gateway.ArtifactsOf[gateway.AgentSpec](c)), reflect.ValueOf(gateway.ArtifactsOf[gateway.GraphQLAPISpec](c)),
	}
}

// A clientCall is a method of the client, with the kind that its arguments name.
type clientCall struct {
	receiver int
	method   string
	kind     gateway.Kind
}

func clientCalls() (all []clientCall) {
	for i, r := range receiversOf(gateway.New(gateway.Options{})) {
		for m := range r.Type().Methods() {
			if m.Type.NumIn() < 2 || m.Type.In(1) != reflect.TypeFor[context.Context]() || slices.Contains(passThrough, m.Name) {
				continue
			}
			kinds := gateway.RoutedKinds()
			if m.Type.NumIn() < 3 || m.Type.In(2) != reflect.TypeFor[gateway.Kind]() && m.Type.In(2) != reflect.TypeFor[gateway.APIKeyParent]() {
				kinds = kinds[:1]
			} else if m.Name == "ListArtifacts" {
				kinds = gateway.KindsWithRoutes()
			}
			for _, kind := range kinds {
				all = append(all, clientCall{i, m.Name, kind})
			}
		}
	}
	return all
}

// filled returns a value of a type with all of its fields set.
func (c clientCall) filled(t reflect.Type) reflect.Value {
	v := reflect.New(t).Elem()
	switch kind := t.Kind(); {
	case t == reflect.TypeFor[gateway.Kind]():
		v.SetString(string(c.kind))
	case t == reflect.TypeFor[gateway.Params]():
		v.SetBytes([]byte(`{"` + freeForm + `":true}`))
	case t == reflect.TypeFor[gateway.PlanChange]():
		v.Set(reflect.ValueOf(gateway.SetPlan(sample)))
	case t == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Unix(1, 0)))
	case kind == reflect.String:
		v.SetString(sample)
	case kind == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(1)
	case kind == reflect.Pointer:
		v.Set(c.filled(t.Elem()).Addr())
	case kind == reflect.Slice:
		v.Set(reflect.Append(v, c.filled(t.Elem())))
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(t))
		v.SetMapIndex(c.filled(t.Key()), c.filled(t.Elem()))
	case kind == reflect.Struct:
		for f, value := range v.Fields() {
			if f.IsExported() {
				value.Set(c.filled(f.Type))
			}
		}
	}
	return v
}

// A sentRequest is a request of the client. pattern is its key in openAPI.operations.
type sentRequest struct {
	pattern string
	query   []string
	body    obj
}

// A madeUpAnswer is the answer to the requests of one operation.
type madeUpAnswer struct {
	pattern string
	status  int
	body    *declaredField

	variation
}

// answers returns the answers that the file declares for an operation, the plainest success first.
func (api openAPI) answers(pattern string) (all []madeUpAnswer) {
	responses := api.operations[pattern].Responses
	for _, code := range slices.Sorted(maps.Keys(responses)) {
		if status, err := strconv.Atoi(code); err == nil {
			all = append(all, madeUpAnswer{pattern: pattern, status: status, body: api.schemas.declare(&declaredField{}, responses[code].schema(), "body", nil)})
		}
	}
	return all
}

func (a madeUpAnswer) write(w http.ResponseWriter) {
	body, _ := a.body.example(a.variation, false).(obj)
	// The file has no enum for the words by which the client knows the gateway's own answers.
	if body["status"] == sample {
		body["status"] = map[bool]string{true: "success", false: "error"}[a.status < http.StatusBadRequest]
	}
	w.WriteHeader(a.status)
	_ = json.NewEncoder(w).Encode(body)
}

// A paperGateway answers as an OpenAPI file says, and records the requests.
type paperGateway struct {
	openAPI

	special madeUpAnswer
	sent    []sentRequest
}

func (g *paperGateway) RoundTrip(r *http.Request) (*http.Response, error) {
	_, pattern := g.routes.Handler(r)
	w := httptest.NewRecorder()
	if _, declared := g.operations[pattern]; !declared {
		http.NotFound(w, r)
		return w.Result(), nil
	}
	sent := sentRequest{pattern: pattern, query: slices.Collect(maps.Keys(r.URL.Query()))}
	if r.Body != nil {
		raw, _ := io.ReadAll(r.Body)
		_ = json.Unmarshal(raw, &sent.body) // Some requests have no body.
	}
	g.sent = append(g.sent, sent)
	if pattern == g.special.pattern {
		g.special.write(w)
	} else {
		g.answers(pattern)[0].write(w)
	}
	return w.Result(), nil
}

// A callResult is all that a caller learns.
type callResult struct {
	returned []any
	warnings []gateway.Warning
}

// equals ignores the fields Unknown, in which the client lists what it does not handle.
func (r callResult) equals(other callResult) bool {
	return cmp.Equal(r, other, cmp.Exporter(func(reflect.Type) bool { return true }),
		cmp.FilterPath(func(p cmp.Path) bool { return p.Last().String() == ".Unknown" }, cmp.Ignore()))
}

// try makes a call with a new client.
func (api openAPI) try(t *testing.T, c clientCall, special madeUpAnswer) (result callResult, sent []sentRequest) {
	t.Helper()
	endpoint, err := gateway.ParseEndpoint("http://gateway.invalid")
	succeeded(t, err)
	g := &paperGateway{openAPI: api, special: special}
	method := receiversOf(gateway.New(gateway.Options{Endpoint: endpoint, Transport: g}))[c.receiver].MethodByName(c.method)
	arguments := []reflect.Value{reflect.ValueOf(gateway.OnWarnings(t.Context(), func(w []gateway.Warning) { result.warnings = w }))}
	for i := 1; i < method.Type().NumIn(); i++ {
		arguments = append(arguments, c.filled(method.Type().In(i)))
	}
	for _, v := range method.Call(arguments) {
		result.returned = append(result.returned, v.Interface())
	}
	return result, g.sent
}
