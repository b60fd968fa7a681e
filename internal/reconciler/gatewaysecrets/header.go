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

package gatewaysecrets

import (
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

var (
	// bareScheme matches Bearer and DeepL-Auth-Key, but not key= or sk-, which need no space.
	bareScheme   = regexp.MustCompile(`^[A-Za-z-]*[A-Za-z]$`)
	commonScheme = regexp.MustCompile(`^(?i:bearer|basic|token) `)
)

// A header is the value that an auth sends. Field is the reference to its credential.
type header struct {
	field, prefix string
	// value is empty if the provider does not know it.
	value gateway.Secret
}

// mistake describes a header that is probably malformed, or returns "". It quotes nothing of the value.
func (h header) mistake() string {
	scheme, value := strings.ToLower(strings.TrimSpace(h.prefix)), strings.ToLower(h.value.Reveal())
	switch {
	case scheme == "":
		return ""
	case strings.HasPrefix(value, scheme+" ") || commonScheme.MatchString(value):
		return h.field + ": the value already begins with a scheme, and valuePrefix adds another; remove valuePrefix, or the scheme from the value"
	case bareScheme.MatchString(h.prefix) && !strings.HasPrefix(value, " "):
		return h.field + ": valuePrefix is joined to the value without a space; end valuePrefix with a space, inside quotes"
	default:
		return ""
	}
}

func (s *Set) notes() (notes []string) {
	for _, h := range s.headers {
		if note := h.mistake(); note != "" {
			notes = append(notes, note)
		}
	}
	for _, handle := range s.handles() {
		notes = append(notes, s.own[handle].value.Notes...)
	}
	return notes
}

// HasScheme reports whether the auth in a field sends a scheme before its credential. Call it after Attach.
func (s *Set) HasScheme(field string) bool {
	return slices.ContainsFunc(s.headers, func(h header) bool {
		return strings.HasPrefix(h.field, field+".") && (strings.HasSuffix(h.prefix, " ") || commonScheme.MatchString(h.value.Reveal()))
	})
}
