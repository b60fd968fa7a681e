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
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
)

// literals are the texts in policies' params that may be shown. Only the policy knows which of its
// params are secret, so any other text is masked, such as one that only the gateway has.
type literals struct{ plain, secret sets.Set[string] }

func (l literals) shows(text string) bool { return l.plain.Has(text) && !l.secret.Has(text) }

// literalsOf reads specs as JSON values. It takes whole specs and not their changes, because the
// header's name beside a value may be all that marks the value as secret.
func literalsOf(specs ...any) literals {
	l := literals{sets.New[string](), sets.New[string]()}
	for _, spec := range specs {
		l.add(spec, position{})
	}
	return l
}

// A position says what the fields around a value tell about it.
type position struct{ inKeyPolicy, inParams, secret bool }

func (l literals) add(value any, at position) {
	switch v := value.(type) {
	case fields:
		for key, item := range v {
			text, _ := item.(string)
			namesKeyPlace := at.inKeyPolicy && key == "key" && keyPlaceName.MatchString(text)
			l.add(item, position{
				inKeyPolicy: at.inKeyPolicy || !at.inParams && v["name"] == routing.PolicyKey,
				inParams:    at.inParams || translate.IsParams(key),
				secret:      at.inParams && (at.secret || holdsSecret(v, key) && !namesKeyPlace),
			})
		}
	case []any:
		for _, item := range v {
			l.add(item, at)
		}
	case string:
		switch {
		case !at.inParams:
		case at.secret && !headerName.MatchString(v), looksSecret(v):
			l.secret.Insert(v)
		default:
			l.plain.Insert(v)
		}
	}
}

// These patterns are wider than those of translate.Param: a needless mask costs little, and a comment
// on a pull request cannot be taken back.
const secretWords = `passw|passphrase|passcode|pwd|secret|token|credential|authoriz|bearer|cookie|session|signature|hmac|private|api[-_]?key`

var (
	secretName = regexp.MustCompile(`(?i)` + secretWords + `|(keys?|auth|pass|pin|salt|hash|jwt|dsn|code|sig)$`)
	// headerName matches the value in key: X-API-Key, which says where callers put their secret.
	headerName = regexp.MustCompile(`^(Authorization|(X-)?([A-Z][A-Za-z]{1,12}-){1,3}(Key|Token))$`)
	// keyPlaceName matches the other usual names of a header or a query parameter, such as api-key. A password can
	// look the same, so it counts only in api-key-auth. Even there, somebody may have taken key for the key's value.
	keyPlaceName = regexp.MustCompile(`(?i)^(x(-[a-z]{1,13}){1,4}|([a-z]{1,13}[-_]){0,3}[a-z]{0,13}(key|token|auth|authorization))$`)
	secretText   = regexp.MustCompile(`(?i)\b(bearer|basic) +\S|-----BEGIN|\b(sk|pk|rk|gh[a-z]|glpat|xox[a-z])[-_]\w|(` + secretWords + `|key|auth)[\w-]*["']?\s*[=:]\s*\S`)
	longWord     = regexp.MustCompile(`[A-Za-z0-9+=_-]{12,}`)
	// randomPart does not occur in words and numbers that are joined by hyphens, as in a host's name.
	randomPart = regexp.MustCompile(`[A-Za-z][0-9]+[A-Za-z]|[0-9][A-Za-z]+[0-9]|[0-9]{12}|[A-Za-z0-9]{20}|[A-Za-z0-9]=`)
)

// holdsSecret reports whether a field is named like a secret, or is the value in a pair such as
// {name: Authorization, value: …}.
func holdsSecret(object fields, field string) bool {
	if secretName.MatchString(field) {
		return true
	}
	if strings.Contains(strings.ToLower(field), "value") {
		for other, value := range object {
			if name, _ := value.(string); other != field && secretName.MatchString(name) {
				return true
			}
		}
	}
	return false
}

func looksSecret(text string) bool {
	return secretText.MatchString(text) || translate.WithoutUserinfo(text) != text || slices.ContainsFunc(longWord.FindAllString(text, -1), randomPart.MatchString)
}
