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
	"slices"
	"strings"
)

var secretWords = regexp.MustCompile(`(?i)(password|passwd|passphrase|secret|token|credentials?|authorization|cookie|(api|access|private|secret|signing|subscription|functions)[-_]?key)$`)

// likelyWords are further names of a credential. In a header or query, so are sentWords: as the name of a param,
// key only says where callers put their key.
var (
	likelyWords = regexp.MustCompile(`(?i)(account|admin|app|application|auth|client|consumer|licen[cs]e|master|service|user)[-_]?key$`)
	sentWords   = regexp.MustCompile(`(?i)^(x-)?(key|code|sig|pass)$|(^|[-_])(auth|jwt|pwd|signature)$`)
)

// carriesCredential reports whether a header or query parameter is named like a credential.
func carriesCredential(name string) bool {
	return secretWords.MatchString(name) || likelyWords.MatchString(name) || sentWords.MatchString(name)
}

// A Param is a place in a policy's params, and the zero value is their root. The gateway does not mark
// secret params, so all code that keeps them out of a manifest descends with Field. The items of
// a list are at the list's place.
type Param struct {
	Name string
	// Secret is true if the names that lead here usually stand for a secret.
	Secret bool
	// certain is true for the fewer names under which the provider refuses a literal. More would break specs that work.
	certain bool
}

// Field returns the place of a field of the object at p. textOf returns the text in the object's fields.
func (p Param) Field(name string, textOf func(field string) string) Param {
	if name != "value" {
		certain := secretWords.MatchString(name)
		return Param{Name: name, certain: certain, Secret: certain || likelyWords.MatchString(name)}
	}
	// As in clientSecret: {value: …} and in {name: Authorization, value: …}.
	labels := []string{textOf("name"), textOf("header")}
	return Param{
		Name:    name,
		Secret:  p.Secret || slices.ContainsFunc(labels, carriesCredential),
		certain: p.certain || slices.ContainsFunc(labels, secretWords.MatchString),
	}
}

// BelongsInSecret reports whether a Secret can and should replace the text at p.
func (p Param) BelongsInSecret(text string) bool {
	return literalOnly(text) != "" && (p.Secret || WithoutURLCredentials(text) != text)
}

// mustBeInSecret is BelongsInSecret for the provider, which refuses the spec.
func (p Param) mustBeInSecret(text string) bool {
	return literalOnly(text) != "" && (p.certain || HasURLPassword(text))
}

// userinfo matches the user and password of a URL.
var userinfo = regexp.MustCompile(`://[^/?#\s]*@`)

// HasURLPassword reports whether text contains a URL with a literal password.
func HasURLPassword(text string) bool {
	for _, found := range userinfo.FindAllString(text, -1) {
		if strings.Count(found, ":") > 1 && !strings.Contains(found, ExpressionStart) {
			return true
		}
	}
	return false
}

// WithoutUserinfo removes the user and password of each URL in text.
func WithoutUserinfo(text string) string { return userinfo.ReplaceAllString(text, "://") }

// urlQuery matches a URL or a path up to its question mark, and its query. An expression may have spaces.
var urlQuery = regexp.MustCompile(`((?:://|^/|\}\})[^?#\s]*)\?((?:\{\{.*?\}\}|[^#\s])+)`)

// WithoutURLCredentials removes from each URL in text a literal user, who may be a token, the password, and
// the literal query parameters that are named like a credential.
func WithoutURLCredentials(text string) string {
	text = userinfo.ReplaceAllStringFunc(text, func(found string) string {
		if strings.Contains(found, ExpressionStart) {
			return found
		}
		return "://"
	})
	return withoutQueryLiterals(text, carriesCredential)
}

// HasQueryLiteral reports whether text contains a URL with a literal value in its query.
func HasQueryLiteral(text string) bool {
	return withoutQueryLiterals(text, func(string) bool { return true }) != text
}

func withoutQueryLiterals(text string, selects func(name string) bool) string {
	return urlQuery.ReplaceAllStringFunc(text, func(found string) string {
		address, query, _ := strings.Cut(found, "?")
		kept := slices.DeleteFunc(strings.Split(query, "&"), func(pair string) bool {
			name, value, _ := strings.Cut(pair, "=")
			return literalOnly(value) != "" && selects(name)
		})
		if len(kept) == 0 {
			return address
		}
		return address + "?" + strings.Join(kept, "&")
	})
}

// IsParams reports whether a field of a spec holds a policy's params.
func IsParams(field string) bool { return field == "params" || field == "policyParams" }
