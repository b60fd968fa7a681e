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
	"regexp"
	"strings"
)

var secretWords = regexp.MustCompile(`(?i)(password|passwd|passphrase|secret|token|credentials?|authorization|cookie|(api|access|private|secret|signing|subscription|functions)[-_]?key)$`)

// A Param is a place in a policy's params, and the zero value is their root. The gateway does not mark
// secret params, so all code that keeps them out of a manifest descends with Field. The items of
// a list are at the list's place.
type Param struct {
	Name string
	// Secret is true if the names that lead here usually stand for a secret.
	Secret bool
}

// Field returns the place of a field of the object at p. textOf returns the text in the object's fields.
func (p Param) Field(name string, textOf func(field string) string) Param {
	// As in clientSecret: {value: …} and in {name: Authorization, value: …}.
	secretValue := name == "value" && (p.Secret || secretWords.MatchString(textOf("name")) || secretWords.MatchString(textOf("header")))
	return Param{Name: name, Secret: secretValue || secretWords.MatchString(name)}
}

// BelongsInSecret reports whether a Secret can and should replace the text at p.
func (p Param) BelongsInSecret(text string) bool {
	return text != "" && !strings.Contains(text, ExpressionStart) && (p.Secret || HasURLPassword(text))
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

// IsParams reports whether a field of a spec holds a policy's params.
func IsParams(field string) bool { return field == "params" || field == "policyParams" }
