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
	"regexp"
	"strings"
)

// FluxVariable is the pattern of ${NAME}, also with variables in its default, as in ${HOST:=${FALLBACK}}. A regular
// expression cannot count braces, so it follows eight levels.
var FluxVariable = strings.Repeat(`\$\{[A-Za-z_](?:`, 8) + `[^}]` + strings.Repeat(`|[^}])*\}`, 8)

// unknownValue matches an expression of the gateway, and what Flux, SOPS and Argo CD's Vault plugin replace.
var unknownValue = regexp.MustCompile(`\{\{.*?\}\}|` + FluxVariable + `|\$\{[^}]*\}|ENC\[[^\]]*\]|<(path:[^<>]*|[\w.-]+)>`)

// HasUnknownValue reports whether the gateway or a deployment tool has yet to replace a part of a text.
func HasUnknownValue(text string) bool { return unknownValue.MatchString(text) }

// WithoutUnknownValues replaces those parts with a digit, which is valid in a host, a port and a path.
func WithoutUnknownValues(text string) string { return unknownValue.ReplaceAllString(text, "0") }
