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
	"maps"
	"path"
	"slices"
	"time"
)

// sample is every text in a made-up request or answer, so that an answer is about the object that was asked for.
const sample = "x"

// A declaredField is a field of a body in an OpenAPI file, or the body itself.
type declaredField struct {
	// key is the field's name in JSON. name has the schema that declares it too, as in Upstream.url.
	key, name string
	schema    schema
	// nesting has a [ for each list and a { for each map between the field and its fields.
	nesting string
	fields  []*declaredField
}

// declare returns the tree of a schema's fields, with those of all its alternatives. owners are the named schemas on
// the way there.
func (all schemas) declare(f *declaredField, s schema, name string, owners []string) *declaredField {
	if s.Ref != "" {
		if name = path.Base(s.Ref); slices.Contains(owners, name) {
			return f
		}
		return all.declare(f, all[name], name, append(slices.Clip(owners), name))
	}
	f.schema.ReadOnly, f.schema.WriteOnly = f.schema.ReadOnly || s.ReadOnly, f.schema.WriteOnly || s.WriteOnly
	f.schema.Type, f.schema.Format = cmp.Or(s.Type, f.schema.Type), cmp.Or(s.Format, f.schema.Format)
	for _, part := range slices.Concat(s.AllOf, s.OneOf, s.AnyOf) {
		all.declare(f, part, name, owners)
	}
	for _, key := range slices.Sorted(maps.Keys(s.Properties)) {
		i := slices.IndexFunc(f.fields, func(known *declaredField) bool { return known.key == key })
		if i < 0 {
			i, f.fields = len(f.fields), append(f.fields, &declaredField{key: key, name: name + "." + key})
		}
		all.declare(f.fields[i], s.Properties[key], f.fields[i].name, owners)
	}
	switch values := s.AdditionalProperties; {
	case s.Items != nil:
		f.nesting += "["
		all.declare(f, *s.Items, name, owners)
	case values != nil && len(f.fields) == 0 && values.Type != "nothing" && values.Type+values.Ref != "":
		f.nesting += "{"
		all.declare(f, *values, name, owners)
	}
	return f
}

// A variation makes an answer lack one field, and gives another field other values. Both are optional.
type variation struct{ without, changed *declaredField }

// example returns a value with all fields of an answer. other is true inside the changed field.
func (f *declaredField) example(v variation, other bool) any {
	text, number := sample, 1
	if other = other || f == v.changed; other {
		text, number = "other", 2
	}
	var value any = text
	switch s := f.schema; {
	case len(f.fields) > 0:
		fields := obj{}
		for _, inner := range f.fields {
			if inner != v.without && !inner.schema.WriteOnly {
				fields[inner.key] = inner.example(v, other)
			}
		}
		value = fields
	case s.Type == "object" && other:
		value = nil // The file does not say which of its fields the client may know.
	case s.Type == "object":
		value = obj{sample: sample}
	case s.Type == "integer", s.Type == "number":
		value = number
	case s.Type == "boolean":
		value = !other
	case s.Format == "date-time":
		value = time.Unix(int64(number), 0)
	}
	for _, container := range slices.Backward([]byte(f.nesting)) {
		if container == '[' {
			value = []any{value}
		} else {
			value = obj{sample: value}
		}
	}
	return value
}

// item returns the object with the field's own fields in a value of the field, or nil.
func (f *declaredField) item(value any) obj {
	for range f.nesting {
		if list, ok := value.([]any); ok && len(list) > 0 {
			value = list[0]
		} else if entries, ok := value.(obj); ok {
			value = entries[sample]
		}
	}
	fields, _ := value.(obj)
	return fields
}
