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

package diff

import (
	"context"
	"encoding/json"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
)

const (
	forProvider = writeplan.ForProvider
	pathPlanID  = forProvider + "subscriptionPlanId"
	pathStatus  = forProvider + "status"
	masked      = "***"
)

// A Change is a field that the provider would write. Its values are JSON, with secrets masked.
type Change struct {
	// Path is that of the manifest.
	Path string `json:"path"`
	From any    `json:"from,omitempty"`
	To   any    `json:"to,omitempty"`
	// Removed and Added take the place of From and To for a list that changes its length.
	Removed []any `json:"removed,omitempty"`
	Added   []any `json:"added,omitempty"`

	// secret is true for a token, a key or another value that is never shown.
	secret bool
}

// addChanges adds a plan's changes as they may be shown.
func (it *item) addChanges(ctx context.Context, changes []writeplan.Change) {
	if len(changes) == 0 {
		return
	}
	shown := literalsOf(parametersOf(it.mg), parametersOf(it.stored))
	for _, c := range changes {
		change := shown.present(c.Path, c.From, c.To)
		switch {
		case c.Secret:
			change = Change{Path: c.Path, From: masked, To: masked, secret: true}
		case c.Path == pathPlanID:
			change.From, change.To = planName(ctx, it, c.From), planName(ctx, it, c.To)
		case strings.Contains(c.Path, corev1.LastAppliedConfigAnnotation):
			// The gateway's operator copies this annotation, which repeats a manifest with its literal secrets.
			change.From, change.To = literals{}.mask(c.From, true), literals{}.mask(c.To, true)
		}
		it.Changes = append(it.Changes, change)
	}
}

// present returns a change as it may be shown.
func (l literals) present(path string, from, to any) Change {
	inParams := strings.Contains(path, ".params") || strings.Contains(path, ".policyParams")
	before, isList := from.([]any)
	if after, ok := to.([]any); ok && isList {
		c := Change{Path: path}
		c.Removed, _ = l.mask(without(before, after), inParams).([]any)
		c.Added, _ = l.mask(without(after, before), inParams).([]any)
		return c
	}
	return Change{Path: path, From: l.mask(from, inParams), To: l.mask(to, inParams)}
}

// without returns the items of a list that another list lacks. Repeated items count.
func without(list, other []any) (rest []any) {
	count := map[string]int{}
	for _, item := range other {
		count[compact(item)]++
	}
	for _, item := range list {
		text := compact(item)
		if count[text]--; count[text] < 0 {
			rest = append(rest, item)
		}
	}
	return rest
}

// mask hides the other texts in a policy's params, and the parts of a URL that can hold a credential.
func (l literals) mask(value any, inParams bool) any {
	switch v := value.(type) {
	case map[string]any:
		out := make(map[string]any, len(v))
		for key, item := range v {
			out[key] = l.mask(item, inParams || translate.IsParams(key))
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = l.mask(item, inParams)
		}
		return out
	case string:
		if inParams && !l.shows(v) {
			return masked
		}
		return maskURL(v)
	}
	return value
}

func maskURL(text string) string {
	scheme, rest, isURL := strings.Cut(text, "://")
	if !isURL {
		return text
	}
	if u, err := url.Parse(text); err != nil || u.User != nil {
		if at := strings.LastIndex(rest, "@"); at >= 0 {
			rest = masked + rest[at:]
		}
	}
	if address, _, ok := strings.Cut(rest, "?"); ok {
		rest = address + "?" + masked
	}
	return scheme + "://" + rest
}

// compact returns a JSON value on one line.
func compact(value any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(value) //nolint:errchkjson // The value came from JSON.
	return strings.TrimSuffix(b.String(), "\n")
}
