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

package access

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/fieldmanager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

func (l list) noun() string { return strings.TrimSuffix(string(l), "s") }

// An edit records a decision in a product.
type edit struct {
	in    list
	entry entry
	// isNew is false if the list has the entry already.
	isNew bool
	// remove has the entries that would override or contradict the decision.
	remove []place
}

// A place is an entry's position in a product.
type place struct {
	in    list
	index int
}

func (at place) path() string { return fmt.Sprintf("/spec/%s/%d", at.in, at.index) }

// decideEdit returns the edit for a decision. An entry that is in force keeps the fields that the user has
// not given, so that a second run changes nothing, and cannot turn a trial into a lasting approval.
func decideEdit(p product, in list, wanted entry, now time.Time) edit {
	var old entry
	if i := p.find(in, wanted.Request); i >= 0 && !grant.ParseInstant(p.entries[in][i].ExpiresAt).HasPassed(now) {
		old = p.entries[in][i]
	}
	e := edit{in: in, entry: old}
	e.entry.Request, e.entry.Reason, e.entry.Note = wanted.Request, cmp.Or(wanted.Reason, old.Reason), cmp.Or(wanted.Note, old.Note)
	if e.entry.ExpiresAt = cmp.Or(wanted.ExpiresAt, old.ExpiresAt); wanted.ExpiresAt == never {
		e.entry.ExpiresAt = ""
	}
	if in == approvals {
		if i := p.find(denials, wanted.Request); i >= 0 {
			e.remove = append(e.remove, place{denials, i})
		}
		// An access to a model has one approval, whose plan is its budget. The last entry comes first, so that
		// its removal does not move the others.
		for i, other := range slices.Backward(p.entries[approvals]) {
			if p.rules.LLM != nil && nameOf(other.Request) == nameOf(wanted.Request) && other.Plan != wanted.Plan {
				e.remove = append(e.remove, place{approvals, i})
			}
		}
	}
	if e.isNew = e.entry != old || len(e.remove) > 0; e.isNew {
		e.entry.By, e.entry.At = wanted.By, wanted.At
	}
	return e
}

// removed returns the entries that the edit removes from a product, in the order of e.remove.
func (e edit) removed(p product) (entries []entry) {
	for _, at := range e.remove {
		entries = append(entries, p.entries[at.in][at.index])
	}
	return entries
}

// An operation is a step of a JSON patch.
type operation[V any] struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value V      `json:"value,omitempty"`
}

// patch returns the edit as a JSON patch. The API server answers with a conflict if the product has changed
// since it was read, so that the patch cannot hit another owner's entry.
func (e edit) patch(p product) []byte {
	var operations []json.RawMessage
	add := func(raw []byte, _ error) { operations = append(operations, raw) } // Strings always have an encoding.
	add(json.Marshal(operation[string]{"replace", "/metadata/resourceVersion", p.ResourceVersion}))
	switch path, i := "/spec/"+string(e.in), p.find(e.in, e.entry.Request); {
	case i >= 0:
		add(json.Marshal(operation[entry]{"replace", fmt.Sprintf("%s/%d", path, i), e.entry}))
	case len(p.entries[e.in]) == 0:
		add(json.Marshal(operation[[]entry]{"add", path, []entry{e.entry}}))
	default:
		add(json.Marshal(operation[entry]{"add", path + "/-", e.entry}))
	}
	for _, at := range e.remove {
		add(json.Marshal(operation[string]{Op: "remove", Path: at.path()}))
	}
	raw, _ := json.Marshal(operations)
	return raw
}

// yaml returns the entry as a part of the product's manifest.
func (e edit) yaml() (string, error) {
	raw, _ := json.Marshal(map[string]map[list][]entry{"spec": {e.in: {e.entry}}}) // Strings always have an encoding.
	node, err := manifest.Node(raw)
	if err != nil {
		return "", err
	}
	return manifest.Encode(node)
}

// isUndoneByApply reports whether the next apply of the product's manifest undoes the edit. before and after are
// the product without and with the edit.
func (e edit) isUndoneByApply(before, after product) bool {
	for _, r := range fieldmanager.Reverts(&after, after.rules) {
		isWritten := r.List == string(e.in) && r.Entry == e.entry.Request
		isRemoved := slices.ContainsFunc(e.remove, func(at place) bool {
			return r.List == string(at.in) && r.Entry == before.entries[at.in][at.index].Request
		})
		// A denial that a manifest puts back also undoes the second run of approve, which removes nothing.
		isOverridden := r.List == string(denials) && r.Entry == e.entry.Request
		if isWritten || isRemoved || isOverridden {
			return true
		}
	}
	// After the edit, the managed fields no longer show what a server-side apply had set.
	i := before.find(e.in, e.entry.Request)
	if i >= 0 && before.entries[e.in][i].ExpiresAt != e.entry.ExpiresAt && fieldmanager.IsApplied(&before, string(e.in), e.entry.Request, "expiresAt") {
		return true
	}
	return slices.ContainsFunc(e.remove, func(at place) bool {
		return fieldmanager.IsApplied(&before, string(at.in), before.entries[at.in][at.index].Request, "")
	})
}

// inverse returns the JSON patch that takes the edit back. p is the product before the edit. The patch fails if
// the edit's entry has moved, or somebody has decided again.
func (e edit) inverse(p product) []byte {
	var operations []json.RawMessage
	add := func(raw []byte, _ error) { operations = append(operations, raw) } // Strings always have an encoding.
	for _, at := range slices.Backward(e.remove) {
		add(json.Marshal(operation[entry]{"add", at.path(), p.entries[at.in][at.index]}))
	}
	at := place{e.in, p.find(e.in, e.entry.Request)}
	wasAppended := at.index < 0
	if wasAppended {
		at.index = len(p.entries[e.in])
	}
	// A test of the whole entry could fail on the escapes in a note.
	for _, field := range [][2]string{{"namespace", e.entry.Namespace}, {"name", e.entry.Name}, {"plan", e.entry.Plan}, {"at", e.entry.At}} {
		add(json.Marshal(operation[string]{"test", at.path() + "/" + field[0], field[1]}))
	}
	if wasAppended {
		add(json.Marshal(operation[string]{Op: "remove", Path: at.path()}))
	} else {
		add(json.Marshal(operation[entry]{"replace", at.path(), p.entries[at.in][at.index]}))
	}
	raw, _ := json.Marshal(operations)
	return raw
}
