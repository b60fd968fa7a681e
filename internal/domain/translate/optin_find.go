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

package translate

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// An optIn is an opt-in field that a spec sets.
type optIn struct {
	// path has [*] for any item of a list, as in spec.operations[*].faultPolicies.
	path string
	// item tells the fields with one path apart, wherever in their lists they are.
	item string
	// since is the first gateway version that is known to store the field.
	since string
	value reflect.Value
}

// optIns returns the opt-in fields of a gateway's spec, without those inside another opt-in field.
// Their values can be set if spec is a pointer.
func optIns[S any](spec S) []optIn { return below("spec", optInsUnder(reflect.ValueOf(spec))) }

func optInsUnder(v reflect.Value) (found []optIn) {
	switch v.Kind() {
	case reflect.Pointer:
		return optInsUnder(v.Elem())
	case reflect.Slice:
		for i := 0; i < v.Len() && v.Index(i).Kind() == reflect.Struct; i++ {
			for _, f := range below("[*]", optInsUnder(v.Index(i))) {
				f.item = itemKey(v.Index(i)) + f.item
				found = append(found, f)
			}
		}
	case reflect.Struct:
		for i, tags := range tagsOf(v.Type()) {
			if field := v.Field(i); tags.since == "" {
				found = append(found, below(tags.step, optInsUnder(field))...)
			} else if isSet(field) {
				found = append(found, optIn{path: tags.step, since: tags.since, value: field})
			}
		}
	default:
	}
	return found
}

func below(step string, fields []optIn) []optIn {
	for i := range fields {
		fields[i].path = step + fields[i].path
	}
	return fields
}

func isSet(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Slice, reflect.Map:
		return v.Len() > 0
	case reflect.Pointer:
		return !v.IsNil() && !v.Elem().IsZero()
	default:
		return !v.IsZero()
	}
}

// itemKey identifies an upstream definition, an operation or a resource mapping.
func itemKey(item reflect.Value) string {
	var key []byte
	for _, name := range []string{"Name", "Method", "Path", "Match", "Resource"} {
		if field := item.FieldByName(name); field.IsValid() {
			// An exported manifest leaves out a match's defaults.
			decoded, _ := decode(field.Interface())
			raw, _ := json.Marshal(prune("", decoded)) //nolint:errchkjson // Strings always encode.
			key = append(key, raw...)
		}
	}
	return string(key)
}

// fieldTags have a struct field's step in a path, which is empty if the field is embedded, and its tag since.
type fieldTags struct{ step, since string }

// tagsByType caches the results of tagsOf, because each reconcile visits all operations of an API.
var tagsByType sync.Map

func tagsOf(t reflect.Type) []fieldTags {
	cached, _ := tagsByType.Load(t)
	if all, ok := cached.([]fieldTags); ok {
		return all
	}
	all := make([]fieldTags, t.NumField())
	for i := range all {
		tag := t.Field(i).Tag
		if name, _, _ := strings.Cut(tag.Get("json"), ","); name != "" {
			all[i] = fieldTags{"." + name, tag.Get("since")}
		}
	}
	tagsByType.Store(t, all)
	return all
}

// withPaths returns paths and the paths of fields, sorted and without repeats.
func withPaths(paths []string, fields []optIn) []string {
	all := slices.Clone(paths)
	for _, f := range fields {
		all = append(all, f.path)
	}
	slices.Sort(all)
	return slices.Compact(all)
}
