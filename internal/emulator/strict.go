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
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// strictly reads a free-form object into a struct, and reports each key that the struct lacks and
// each value of the wrong type. Unlike encoding/json, it compares keys by letter case too.
func strictly[T any](r *report, field string, object map[string]any) (into T) {
	targets := map[string]reflect.Value{}
	for _, f := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		key, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		targets[key] = reflect.ValueOf(&into).Elem().FieldByIndex(f.Index).Addr()
	}
	for _, key := range slices.Sorted(maps.Keys(object)) {
		at := strings.TrimPrefix(field+"."+key, ".")
		if target, known := targets[key]; !known {
			r.add(at, "unknown field %s", key)
		} else if json.Unmarshal(recast[json.RawMessage](object[key]), target.Interface()) != nil {
			r.add(at, "%s has the wrong type", key)
		}
	}
	return into
}
