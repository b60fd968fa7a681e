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

package savedtext

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// ErrPlaceholder describes a value for which IsPlaceholder is true.
var ErrPlaceholder = errors.New("it is a placeholder that a tool has not filled in; check the tool that writes the Secret, or put the real value there")

// variables are what a deployment tool replaces.
var variables = strings.Join([]string{
	`\$\{[A-Za-z_][^{}]*\}`,     // Flux and envsubst
	`\$[A-Z]+`,                  // a shell
	`\$[A-Z][A-Z\d]*_[A-Z\d_]*`, // the same with digits, which need an underscore: $ECRET1 may be a password
	`\$\([A-Za-z_][\w.]*\)`,     // Kubernetes and Azure Pipelines
	`\$?\{\{[^{}]*\}\}`,         // a template that was not rendered
	`<path:[^<>#]+#[^<>]+>`,     // argocd-vault-plugin
	`ENC\[[^\]]*\]`,             // SOPS
}, "|")

// unfilled is what tools write if they have no value. Words such as "none" and "changeme" are not listed, because
// people type them on purpose.
var unfilled = strings.Join([]string{
	`<[A-Za-z][\w .-]*>`,    // Go's <no value> and <nil>, and a key of argocd-vault-plugin
	`%!\w\(<nil>\)`,         // printf in a Go template
	`null|undefined`,        // jq, yq and JavaScript
	`REDACTED|\[REDACTED\]`, // tools that hide secrets, such as kubectl config view
}, "|")

var (
	variable    = regexp.MustCompile(`^(?i:bearer +)?(?:` + variables + `)$`)
	placeholder = regexp.MustCompile(`^(?:(?i:bearer)|(?i:bearer +)?(?:` + variables + "|" + unfilled + `))$`)
)

// IsVariable reports whether a saved value is a placeholder that a deployment tool may yet replace.
func IsVariable(raw string) bool {
	text, _ := decode(raw) // Empty if unusable.
	return variable.MatchString(text)
}

// IsPlaceholder reports whether a tool has failed to fill in a text from Text, Credential or Token. Only the
// whole text counts, with or without the scheme Bearer, because a real credential may contain anything.
func IsPlaceholder(text string) bool { return placeholder.MatchString(text) }

// PlaceholderInUse returns the note for a resource whose value at the gateway is a placeholder already.
func PlaceholderInUse(secret, key string) string {
	return fmt.Sprintf("key %q of Secret %q looks like a placeholder that a tool has not filled in, and the gateway uses that text; put the real value there", key, secret)
}
