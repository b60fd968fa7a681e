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

package function

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// number converts a JSON number, which protocol buffers turn into a float64.
func number(v any) (float64, bool) {
	switch n := v.(type) {
	case float64:
		return n, true
	case int64:
		return float64(n), true
	default:
		return 0, false
	}
}

// isSubset reports whether observed contains all of desired. It may contain more, such as
// defaults and fields that others set.
func isSubset(desired, observed any) bool {
	switch d := desired.(type) {
	case nil:
		return true
	case map[string]any:
		m, ok := observed.(map[string]any)
		if !ok {
			return len(d) == 0 && observed == nil
		}
		for k, v := range d {
			if !isSubset(v, m[k]) {
				return false
			}
		}
		return true
	case []any:
		l, ok := observed.([]any)
		if !ok || len(l) != len(d) {
			return len(d) == 0 && observed == nil
		}
		for i := range d {
			if !isSubset(d[i], l[i]) {
				return false
			}
		}
		return true
	default:
		if n, ok := number(desired); ok {
			m, ok := number(observed)
			return ok && m == n
		}
		return desired == observed
	}
}

// text returns the string at a path, or "".
func text(o map[string]any, path ...string) string {
	s, _, _ := unstructured.NestedString(o, path...)
	return s
}

// fields returns the map at a path, or nil.
func fields(o map[string]any, path ...string) map[string]any {
	m, _, _ := unstructured.NestedMap(o, path...)
	return m
}

// objects returns the maps in the list at a path.
func objects(o map[string]any, path ...string) []map[string]any {
	items, _, _ := unstructured.NestedSlice(o, path...)
	var all []map[string]any
	for _, item := range items {
		if m, ok := item.(map[string]any); ok {
			all = append(all, m)
		}
	}
	return all
}

// flag returns the boolean at a path, or false.
func flag(o map[string]any, path ...string) bool {
	b, _, _ := unstructured.NestedBool(o, path...)
	return b
}

// nonEmpty returns the entries that have a value, as fields of an object.
func nonEmpty(entries map[string]string) map[string]any {
	all := map[string]any{}
	for name, value := range entries {
		if value != "" {
			all[name] = value
		}
	}
	return all
}

// annotate sets an annotation of a desired object.
func annotate(object map[string]any, name, value string) {
	_ = unstructured.SetNestedField(object, value, "metadata", "annotations", name) // It fails only if metadata is not a map.
}
