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
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/grant"
)

// never is the value of --expires that removes an expiry.
const never = "never"

func (l list) noun() string { return strings.TrimSuffix(string(l), "s") }

// parseExpiry returns the value of --expires as in RFC 3339. It returns "" and never unchanged.
func parseExpiry(text string, now time.Time) (string, error) {
	if text == "" || text == never {
		return text, nil
	}
	at, ok := parseTime(text, now)
	if !ok {
		return "", fmt.Errorf("--expires %q is no time; write a date such as 2027-06-30, a time such as 2027-06-30T12:00:00Z, a duration such as 12h or 30d, or never", text)
	}
	end := grant.InstantOf(at)
	if end.HasPassed(now) {
		return "", fmt.Errorf("--expires %q is not in the future; pass a later time", text)
	}
	return cmp.Or(string(end), never), nil
}

func parseTime(text string, now time.Time) (time.Time, bool) {
	for _, layout := range []string{time.RFC3339, time.DateOnly} {
		if at, err := time.Parse(layout, text); err == nil {
			return at, true
		}
	}
	if number, inDays := strings.CutSuffix(text, "d"); inDays {
		days, err := strconv.ParseInt(number, 10, 16)
		return now.UTC().AddDate(0, 0, int(days)), err == nil
	}
	duration, err := time.ParseDuration(text)
	return now.Add(duration), err == nil
}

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

// patch returns the edit as a JSON patch. The API server answers with a conflict if the product has changed
// since it was read, so that the patch cannot hit another owner's entry.
func (e edit) patch(p product) []byte {
	type operation[V any] struct {
		Op    string `json:"op"`
		Path  string `json:"path"`
		Value V      `json:"value,omitempty"`
	}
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
		add(json.Marshal(operation[string]{Op: "remove", Path: fmt.Sprintf("/spec/%s/%d", at.in, at.index)}))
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

// isUndoneByApply reports whether the product's manifest is applied on the client side, and has the list without
// the edit's entry, or with another expiry. Such an apply replaces the whole list, whoever added its entries.
func (p product) isUndoneByApply(e edit) bool {
	var applied struct {
		Spec map[list]json.RawMessage `json:"spec"`
	}
	if json.Unmarshal([]byte(p.Annotations[corev1.LastAppliedConfigAnnotation]), &applied) != nil || applied.Spec[e.in] == nil {
		return false
	}
	var entries []entry
	_ = json.Unmarshal(applied.Spec[e.in], &entries) // A list that cannot be read lacks the entry.
	return !slices.ContainsFunc(entries, func(other entry) bool {
		return other.Request == e.entry.Request && grant.ParseInstant(other.ExpiresAt) == grant.ParseInstant(e.entry.ExpiresAt)
	})
}
