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

package fieldmanager

import (
	"maps"
	"slices"
)

// An object is decoded JSON.
type object = map[string]any

// Kept is a field or a list entry that stays although the manifest lacks it.
type Kept struct {
	// Path is that of the field, or of the entry's list.
	Path string
	// Entry is the key of a list entry as JSON, or "" for a field.
	Entry string
	// Owners are the other field managers that own it. An entry may have none.
	Owners []string
	// Removed is true if the previous manifest had it, so that the new manifest means to remove it.
	Removed bool
}

// Keep corrects after, which is the stored object merged with a manifest as if the deployer were its only
// manager. It puts back what a server-side apply leaves, and changes none of its arguments. Of the fields
// that it puts back, it reports only those that the previous manifest had.
func (m *Managers) Keep(stored, manifest, after map[string]any) (map[string]any, []Kept) {
	var k keeper
	after = k.object("", m.all, stored, manifest, after)
	return after, k.kept
}

type keeper struct{ kept []Kept }

func (k *keeper) object(prefix string, ms managers, stored, manifest, after object) object {
	out := object{}
	maps.Copy(out, after)
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		of, path := ms.below(prefixField+name), prefix+name
		// A null in the manifest takes a field from its other managers, but not the entries of a list.
		_, isList := stored[name].([]any)
		if value, ok := manifest[name]; len(of) == 0 || ok && value == nil && (!isList || of.child() == "") {
			continue
		}
		next, present := after[name]
		if of.child() == "" {
			if others := of.owners(editor, contributor); !present && len(others) > 0 {
				if out[name] = stored[name]; len(of.owners(deployer)) > 0 {
					k.kept = append(k.kept, Kept{Path: path, Owners: others, Removed: true})
				}
			}
			continue
		}
		// A value of the wrong type is left for the validation to report.
		switch was := stored[name].(type) {
		case object:
			wanted, _ := manifest[name].(object)
			if is, ok := next.(object); ok || !present {
				if is = k.object(path+".", of, was, wanted, is); len(is) > 0 {
					out[name] = is
				}
			}
		case []any:
			if is, ok := next.([]any); ok || !present {
				if is = k.list(path, of, was, is); len(is) > 0 {
					out[name] = is
				}
			}
		}
	}
	return out
}

// list keeps the order that the API server gives, because of several approvals for a model the last one counts.
func (k *keeper) list(path string, ms managers, stored, after []any) []any {
	keyOf := ms.entryKey()
	out, keys := slices.Clone(after), make([]string, len(after))
	for i, entry := range after {
		keys[i] = keyOf(entry)
	}
	next := 0
	for _, entry := range stored {
		key := keyOf(entry)
		of, name := ms.below(key), key[len(prefixEntry):]
		if i := slices.Index(keys, key); i >= 0 {
			was, _ := entry.(object)
			if is, ok := out[i].(object); ok {
				out[i] = k.object(path+"["+name+"].", of, was, is, is)
			}
			next = i + 1
		} else if others := of.owners(editor, contributor); len(others) > 0 || len(of.owners(deployer, absorbed)) == 0 {
			out, keys = slices.Insert(out, next, entry), slices.Insert(keys, next, key)
			next++
			k.kept = append(k.kept, Kept{Path: path, Entry: name, Owners: others, Removed: len(of.owners(deployer)) > 0})
		}
	}
	return out
}
