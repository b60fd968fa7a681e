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
	"cmp"
	"fmt"
	"maps"
	"math"
	"path"
	"slices"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"
)

// A schema has the keywords of OpenAPI that describe a response's shape. Patterns and bounds are left
// out: gateways accept values beyond them, and return those values.
type schema struct {
	Ref                  string `yaml:"$ref"`
	Type, Format         string
	Nullable             bool
	WriteOnly            bool `yaml:"writeOnly"`
	Enum, Required       []string
	Items                *schema
	Properties           map[string]schema
	AdditionalProperties *schema  `yaml:"additionalProperties"`
	AllOf                []schema `yaml:"allOf"`

	// Only fields reads these.
	ReadOnly bool     `yaml:"readOnly"`
	OneOf    []schema `yaml:"oneOf"`
	AnyOf    []schema `yaml:"anyOf"`
}

// UnmarshalYAML also reads the schemas true, which every value fits, and false, which none fits.
func (s *schema) UnmarshalYAML(node *yaml.Node) error {
	type fields schema
	if node.Kind != yaml.ScalarNode {
		return node.Decode((*fields)(s))
	}
	if node.Value == "false" {
		s.Type = "nothing"
	}
	return nil
}

// schemas are the components of an OpenAPI file, by name.
type schemas map[string]schema

// resolve follows references, and merges the parts of allOf.
func (all schemas) resolve(s schema) schema {
	if s.Ref != "" {
		target, ok := all[path.Base(s.Ref)]
		if !ok {
			return schema{Type: s.Ref}
		}
		return all.resolve(target)
	}
	for _, part := range s.AllOf {
		part = all.resolve(part)
		properties := map[string]schema{}
		maps.Copy(properties, s.Properties)
		maps.Copy(properties, part.Properties)
		s.Type, s.Properties = cmp.Or(s.Type, part.Type), properties
		s.Required, s.Enum = slices.Concat(s.Required, part.Required), slices.Concat(s.Enum, part.Enum)
	}
	return s
}

// violations is stricter than OpenAPI in one point: it reports the fields that a schema does not declare.
func (all schemas) violations(at string, s schema, value any) (found []string) {
	switch s = all.resolve(s); {
	case s.WriteOnly:
		return []string{at + ": is write-only"}
	case s.Type == "", value == nil && s.Nullable:
		return nil
	case !slices.Contains(typesOf(value), s.Type):
		return []string{fmt.Sprintf("%s: is %s, not %s", at, typesOf(value)[0], s.Type)}
	}
	switch v := value.(type) {
	case string:
		if len(s.Enum) > 0 && !slices.Contains(s.Enum, v) {
			found = append(found, fmt.Sprintf("%s: %q is not in the enum", at, v))
		}
		if _, err := time.Parse(time.RFC3339, v); s.Format == "date-time" && err != nil {
			found = append(found, at+": is no date-time")
		}
	case []any:
		for _, item := range v {
			found = append(found, all.violations(at+"[]", *cmp.Or(s.Items, &schema{}), item)...)
		}
	case obj:
		for _, name := range s.Required {
			if _, has := v[name]; !has {
				found = append(found, at+"."+name+": is missing")
			}
		}
		for _, name := range slices.Sorted(maps.Keys(v)) {
			switch property, declared := s.Properties[name]; {
			case declared:
				found = append(found, all.violations(at+"."+name, property, v[name])...)
			case s.AdditionalProperties != nil:
				found = append(found, all.violations(at+"."+name, *s.AdditionalProperties, v[name])...)
			case len(s.Properties) > 0:
				found = append(found, at+"."+name+": is not declared")
			}
		}
	}
	return found
}

func typesOf(value any) []string {
	switch v := value.(type) {
	case string:
		return []string{"string"}
	case bool:
		return []string{"boolean"}
	case float64:
		if v == math.Trunc(v) {
			return []string{"integer", "number"}
		}
		return []string{"number"}
	case []any:
		return []string{"array"}
	case obj:
		return []string{"object"}
	}
	return []string{"null"}
}

func TestSchemaViolations(t *testing.T) {
	var all schemas
	succeeded(t, yaml.Unmarshal([]byte(`
Base: {type: object, required: [id], properties: {id: {type: string}, key: {type: string, writeOnly: true}}}
Thing:
  allOf:
  - $ref: "#/components/schemas/Base"
  - properties:
      at: {type: string, format: date-time, nullable: true}
      counts: {type: array, items: {type: integer}}
      free: {type: object, additionalProperties: true}
      state: {type: string, enum: [up]}`), &all))
	wantEqual(t, "valid", nil, all.violations("", all["Thing"], obj{"id": "a", "at": nil, "counts": []any{1.0}, "free": obj{"a": nil}, "state": "up"}))
	wantEqual(t, "invalid", []string{
		".id: is missing", ".at: is no date-time", ".counts[]: is number, not integer", ".free: is null, not object",
		".key: is write-only", ".novel: is not declared", `.state: "down" is not in the enum`,
	}, all.violations("", all["Thing"], obj{"at": "noon", "counts": []any{1.5}, "free": nil, "key": "k", "novel": true, "state": "down"}))
}
