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
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// maxDifferences limits how many differing fields a message names.
const maxDifferences = 5

// decode returns a value as a JSON tree, with its numbers as they were written.
func decode(value any) (any, error) {
	raw, err := json.Marshal(value)
	if err != nil {
		return nil, errors.Wrap(err, "cannot encode a spec")
	}
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	var tree any
	err = d.Decode(&tree)
	return tree, errors.Wrap(err, "cannot decode a spec")
}

// A Change is a field in which an object at the gateway differs from the desired one. Its values are
// JSON trees, and nil if the field is absent. They can be secret.
type Change struct {
	Path              string
	Desired, Observed any
}

// FirstDifferences returns the sorted paths of at most maxDifferences changes.
func FirstDifferences(changes []Change, err error) ([]string, error) {
	var paths []string
	for _, c := range changes[:min(len(changes), maxDifferences)] {
		paths = append(paths, c.Path)
	}
	slices.Sort(paths)
	return paths, err
}

func empty(v any) bool {
	switch v := v.(type) {
	case nil:
		return true
	case string:
		return v == ""
	case []any:
		return len(v) == 0
	case map[string]any:
		return len(v) == 0
	default:
		return false
	}
}

// number rounds as the gateway does, which stores a float64.
func number(n json.Number) any {
	f, err := strconv.ParseFloat(n.String(), 64)
	if err != nil {
		return n
	}
	return f
}

func texts(m map[string]string) any {
	out := make(map[string]any, len(m))
	for k, v := range m {
		out[k] = v
	}
	return out
}

// diff appends the changes between the desired tree w and the observed tree g.
func diff(out *[]Change, path string, w, g any) {
	change := Change{Path: path, Desired: w, Observed: g}
	switch w := w.(type) {
	case map[string]any:
		g, ok := g.(map[string]any)
		if !ok {
			*out = append(*out, change)
			return
		}
		keys := slices.Sorted(maps.Keys(w))
		for k := range g {
			if _, ok := w[k]; !ok {
				keys = append(keys, k)
			}
		}
		slices.Sort(keys)
		for _, k := range keys {
			we, wok := w[k]
			ge, gok := g[k]
			if wok != gok {
				*out = append(*out, Change{Path: join(path, k), Desired: we, Observed: ge})
				continue
			}
			diff(out, join(path, k), we, ge)
		}
	case []any:
		g, ok := g.([]any)
		if !ok || len(w) != len(g) {
			*out = append(*out, change)
			return
		}
		for i := range w {
			diff(out, path+"["+strconv.Itoa(i)+"]", w[i], g[i])
		}
	default:
		if !equal(w, g) {
			*out = append(*out, change)
		}
	}
}

// equal compares scalars. A container in g is never equal to a scalar, and must
// not be compared with ==.
func equal(w, g any) bool {
	switch g.(type) {
	case map[string]any, []any:
		return false
	case string, float64, json.Number:
		return w == g || w == UnreadParam
	default:
		return w == g
	}
}

func join(path, key string) string {
	if strings.ContainsAny(key, "./[]") {
		return path + "[" + strconv.Quote(key) + "]"
	}
	return path + "." + key
}
