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

package gateway

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
)

// An unknownNoter names the fields that its type lacks, and that a write which replaces the object would erase.
type unknownNoter interface {
	// noteUnknown records those fields of the JSON that the object was filled from.
	noteUnknown(src map[string]any)
}

func (a *Artifact[S]) noteUnknown(src map[string]any) {
	a.Unknown = unknownFields[S](src)
}

func (t *LLMProviderTemplate) noteUnknown(src map[string]any) {
	t.Unknown = unknownFields[LLMProviderTemplateSpec](src)
}

func (b *secretBody) noteUnknown(src map[string]any) { b.unknown = unknownFields[secretSpec](src) }

func (s *Subscription) noteUnknown(src map[string]any) {
	s.Unknown = unknownAtTop[Subscription](src, "subscriptionToken")
}

func (k *APIKey) noteUnknown(src map[string]any) {
	k.Unknown = unknownAtTop[APIKey](src, "apiId", "displayName", "source", "status")
}

func (c *Certificate) noteUnknown(src map[string]any) {
	c.Unknown = unknownAtTop[Certificate](src, "chainLength", "isLeaf", "keyAlgorithm", "message", "referencedByApis", "status", "warnings")
}

// unknownAtTop is unknownFields for an object without a spec. Its answer mixes settings with what the gateway
// derives, so unneeded names the known fields that T leaves out and that no write can lose.
func unknownAtTop[T any](src map[string]any, unneeded ...string) (paths []string) {
	for _, path := range unknownUnder(reflect.TypeFor[T](), src) {
		if path = strings.TrimPrefix(path, "."); !slices.Contains(unneeded, path) {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// unknownFields returns the sorted paths of the non-empty fields that an object with the spec S
// cannot hold. A path has [*] for any item of a list, so that a thousand operations give one path.
func unknownFields[S any](src map[string]any) []string {
	paths := slices.Concat(
		unknownUnder(reflect.TypeFor[Metadata](), src["metadata"]).under("metadata"),
		unknownUnder(reflect.TypeFor[S](), src["spec"]).under("spec"))
	slices.Sort(paths)
	return slices.Compact(paths)
}

// subpaths are relative to a value, and "" is the value itself. They are built from the inside, so
// that an object without unknown fields costs no strings.
type subpaths []string

func (s subpaths) under(step string) subpaths {
	for i := range s {
		s[i] = step + s[i]
	}
	return s
}

// unknownUnder returns the parts of a JSON value that a type cannot hold.
func unknownUnder(t reflect.Type, value any) (found subpaths) {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	object, isObject := value.(map[string]any)
	list, isList := value.([]any)
	switch kind := t.Kind(); {
	case kind == reflect.Map && isObject && t.Elem().Kind() == reflect.Struct:
		for _, v := range object {
			found = append(found, unknownUnder(t.Elem(), v).under("[*]")...)
		}
	case t == reflect.TypeFor[time.Time]():
		// A time is a struct, but its JSON is text.
	case t == reflect.TypeFor[Params](), kind == reflect.Map && isObject:
		// The keys are the user's, and all are kept.
	case kind == reflect.Struct && isObject:
		known := fieldsOf(t)
		for name, v := range object {
			if field, ok := known[name]; ok {
				found = append(found, unknownUnder(field, v).under(name).under(".")...)
			} else if !isEmpty(v) {
				found = append(found, "."+name)
			}
		}
	case kind == reflect.Slice && isList:
		for _, item := range list {
			found = append(found, unknownUnder(t.Elem(), item).under("[*]")...)
		}
	case isObject, isList, kind == reflect.Struct, kind == reflect.Slice, kind == reflect.Map:
		// The field has another shape than this client knows.
		if !isEmpty(value) {
			found = subpaths{""}
		}
	}
	return found
}

// isEmpty is false for false and 0, which can switch a default off.
func isEmpty(value any) bool {
	switch v := value.(type) {
	case map[string]any:
		for _, field := range v {
			if !isEmpty(field) {
				return false
			}
		}
		return true
	case []any:
		return len(v) == 0
	default:
		return v == nil || v == ""
	}
}

// jsonFields caches the results of fieldsOf.
var jsonFields sync.Map

// fieldsOf returns the types of a struct's fields by their JSON names.
func fieldsOf(t reflect.Type) map[string]reflect.Type {
	cached, _ := jsonFields.Load(t)
	if fields, ok := cached.(map[string]reflect.Type); ok {
		return fields
	}
	fields := map[string]reflect.Type{}
	for i := range t.NumField() {
		field := t.Field(i)
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); field.Anonymous {
			maps.Copy(fields, fieldsOf(field.Type))
		} else if name != "" && name != "-" {
			fields[name] = field.Type
		}
	}
	jsonFields.Store(t, fields)
	return fields
}
