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

package convert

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

// firstDifferences sorts paths and keeps at most maxDifferences of them.
func firstDifferences(paths []string) []string {
	slices.Sort(paths)
	paths = slices.Compact(paths)
	return paths[:min(len(paths), maxDifferences)]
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

// diff appends the paths in which the desired tree w and the observed tree g differ, up to
// maxDifferences.
func diff(out *[]string, path string, w, g any) {
	if len(*out) >= maxDifferences {
		return
	}
	switch w := w.(type) {
	case map[string]any:
		g, ok := g.(map[string]any)
		if !ok {
			*out = append(*out, path)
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
				if len(*out) < maxDifferences {
					*out = append(*out, join(path, k))
				}
				continue
			}
			diff(out, join(path, k), we, ge)
		}
	case []any:
		g, ok := g.([]any)
		if !ok || len(w) != len(g) {
			*out = append(*out, path)
			return
		}
		for i := range w {
			diff(out, path+"["+strconv.Itoa(i)+"]", w[i], g[i])
		}
	default:
		if !equal(w, g) {
			*out = append(*out, path)
		}
	}
}

// equal compares scalars. A container in g is never equal to a scalar, and must
// not be compared with ==.
func equal(w, g any) bool {
	switch g.(type) {
	case map[string]any, []any:
		return false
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
