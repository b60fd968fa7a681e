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
	"maps"
	"slices"
	"strings"
	"testing"
)

// TestOpenAPICoverage fails for each operation, query parameter, request field and answer field of the gateway's
// OpenAPI file that the client does not handle, unless leftOut has it.
func TestOpenAPICoverage(t *testing.T) {
	gaps := gatewayOpenAPI(t).gaps(t)
	for _, name := range slices.Sorted(maps.Keys(gaps)) {
		if !isLeftOut(name) {
			t.Errorf("%s, under %s: handle it in internal/gateway, or add it to leftOut with a reason", name, strings.Join(gaps[name], ", "))
		}
	}
}

// A part is an operation, parameter or field. Kinds share schemas, so each collection has its own parts.
type part struct{ name, collection string }

// A coverage says for each part whether the client handles it in any operation.
type coverage map[part]bool

func partOf(pattern, name string) part {
	return part{name, "/" + strings.Split(strings.Replace(pattern, currentPath, "", 1), "/")[1]}
}

func (c coverage) note(pattern, name string, handled bool) bool {
	p := partOf(pattern, name)
	c[p] = c[p] || handled
	return handled
}

// gaps returns the parts that the client does not handle, with their collections. It leaves out what lies inside them.
func (api openAPI) gaps(t *testing.T) map[string][]string {
	t.Helper()
	found, callers := coverage{}, map[string][]clientCall{}
	for _, call := range clientCalls() {
		_, sent := api.try(t, call, madeUpAnswer{})
		for _, r := range sent {
			op := api.operations[r.pattern]
			for _, p := range op.Parameters {
				if p.In != "path" {
					found.note(r.pattern, "parameter "+p.Name, slices.Contains(r.query, p.Name))
				}
			}
			found.noteRequest(r.pattern, api.schemas.declare(&declaredField{}, op.RequestBody.schema(), "body", nil), r.body)
			if !slices.ContainsFunc(callers[r.pattern], func(c clientCall) bool { return c.receiver == call.receiver && c.method == call.method }) {
				callers[r.pattern] = append(callers[r.pattern], call)
			}
		}
	}
	for pattern := range api.operations {
		if !found.note(pattern, strings.Replace(pattern, currentPath, "", 1), len(callers[pattern]) > 0) {
			continue
		}
		for _, answer := range api.answers(pattern) {
			found.noteAnswer(pattern, answer.body, nil, api.reader(t, callers[pattern], answer))
		}
	}
	gaps := map[string][]string{}
	for p, handled := range found {
		if !handled {
			gaps[p.name] = append(gaps[p.name], p.collection)
			slices.Sort(gaps[p.name])
		}
	}
	return gaps
}

func (c coverage) noteRequest(pattern string, declared *declaredField, sent obj) {
	if _, anything := sent[freeForm]; anything {
		return
	}
	for _, f := range declared.fields {
		if value, has := sent[f.key]; !f.schema.ReadOnly && c.note(pattern, "request "+f.name, has) {
			c.noteRequest(pattern, f, f.item(value))
		}
	}
}

func (c coverage) noteAnswer(pattern string, declared, without *declaredField, matters func(variation) bool) {
	for _, f := range declared.fields {
		if f.schema.WriteOnly {
			continue
		}
		// Of two forms of one fact, the client reads the second only if the first is absent.
		absent := []*declaredField{without}
		for _, rival := range declared.fields {
			if rival != f && len(rival.fields) > 0 && len(f.fields) > 0 {
				absent = append(absent, rival)
			}
		}
		name := "answer " + f.name
		i := slices.IndexFunc(absent, func(a *declaredField) bool { return c[partOf(pattern, name)] || matters(variation{a, f}) })
		if c.note(pattern, name, i >= 0) {
			c.noteAnswer(pattern, f, absent[i], matters)
		}
	}
}

// reader returns a function that reports whether the changed field of an answer matters to one of some calls.
func (api openAPI) reader(t *testing.T, calls []clientCall, answer madeUpAnswer) func(variation) bool {
	t.Helper()
	result := func(call clientCall, v variation) callResult {
		answer.variation = v
		r, _ := api.try(t, call, answer)
		return r
	}
	return func(v variation) bool {
		return slices.ContainsFunc(calls, func(call clientCall) bool {
			return !result(call, v).equals(result(call, variation{without: v.without}))
		})
	}
}

func TestOpenAPIGaps(t *testing.T) {
	api := parseOpenAPI(t, []byte(`
paths:
  /mcp-proxies:
    get:
      parameters: [{name: colour, in: query}]
      responses:
        "200": {content: {application/json: {schema: {$ref: "#/components/schemas/List"}}}}
    post:
      requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Mcp"}}}}
      responses:
        "201": {content: {application/json: {schema: {$ref: "#/components/schemas/Mcp"}}}}
        "400": {content: {application/json: {schema: {$ref: "#/components/schemas/Error"}}}}
    patch: {responses: {"204": {}}}
  /novelties:
    get:
      responses:
        "200": {content: {application/json: {schema: {$ref: "#/components/schemas/Error"}}}}
components:
  schemas:
    Error: {properties: {status: {type: string}, message: {type: string}, hint: {type: string}}}
    List: {properties: {mcpProxies: {type: array, items: {$ref: "#/components/schemas/Mcp"}}, next: {type: string}}}
    Mcp:
      properties:
        metadata: {properties: {name: {type: string}, labels: {type: object, additionalProperties: {type: string}}}}
        status: {readOnly: true, properties: {createdAt: {type: string, format: date-time}, health: {type: string}}}
        spec:
          allOf:
          - properties: {policies: {type: array, items: {$ref: "#/components/schemas/Policy"}}}
          - oneOf:
            - properties: {context: {type: string}}
            - properties: {retry: {properties: {times: {type: integer}}}, password: {type: string, writeOnly: true}}
    Policy:
      properties:
        name: {type: string}
        params: {properties: {anything: {type: boolean}}}
        fallback: {$ref: "#/components/schemas/Policy"}`))
	wantEqual(t, "gaps", []string{
		"GET /novelties", "PATCH /mcp-proxies",
		"answer Error.hint", "answer List.next", "answer Mcp.spec.retry", "answer Mcp.status.health", "answer Policy.fallback",
		"parameter colour",
		"request Mcp.spec.password", "request Mcp.spec.retry", "request Policy.fallback",
	}, slices.Sorted(maps.Keys(api.gaps(t))))
}
