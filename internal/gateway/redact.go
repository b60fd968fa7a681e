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

package gateway

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"html"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// maxMessage is how many characters of a gateway's message are kept.
const maxMessage = 512

// shortSecret is the length in bytes below which a secret is redacted only as a whole word.
// Otherwise a one-letter token would erase every such letter.
const shortSecret = 4

// longSecret is the length in bytes from which parts of a token are redacted too. Half of such a
// token is too long to guess or to occur in another word.
const longSecret = 16

// longPart caps the length in bytes that a part of a token needs to be redacted.
const longPart = 64

// maxScanned is how many bytes of a server's text are searched for secrets. The rest is dropped.
const maxScanned = 16 << 10

// redactor removes secrets from text, in every encoding in which a server might echo them.
type redactor struct {
	forms []string // Longest first, so that no form leaves a part of a longer one.
	// longTokens are the tokens, in lower case, whose parts are redacted too. A part is kept if it
	// occurs in publicText, which is the request without its secrets.
	longTokens []string
	publicText string
}

// newRedactor returns a redactor for one request. Credentials are redacted only as a whole:
// otherwise a user who can make the gateway echo text could guess them piece by piece. Parts of the
// request's tokens are redacted too, except for text that occurs elsewhere in the request, which
// would allow the same guessing.
func newRedactor(credentials, tokens []string, request string) redactor {
	r := redactor{forms: formsOf(append(credentials, tokens...))}
	// Undo the JSON encoder's HTML escapes. Other escapes, such as those of quotes, remain.
	r.publicText = lowerASCII(r.redactWhole(strings.NewReplacer(`\u003c`, "<", `\u003e`, ">", `\u0026`, "&").Replace(request)))
	for _, t := range tokens {
		if t = strings.TrimSpace(t); len(t) >= longSecret {
			r.longTokens = append(r.longTokens, lowerASCII(t[:min(len(t), maxScanned)]))
		}
	}
	return r
}

// formsOf returns all encodings of the secrets, longest first.
func formsOf(secrets []string) []string {
	seen := map[string]bool{}
	for _, s := range secrets {
		for _, v := range []string{s, strings.TrimSpace(s)} {
			if v == "" {
				continue
			}
			for _, form := range encodings(v) {
				seen[form] = true
				// A server that quotes its input escapes it once more.
				seen[strings.Trim(strconv.Quote(form), `"`)] = true
			}
		}
	}
	delete(seen, "")
	delete(seen, redacted)
	return slices.SortedFunc(maps.Keys(seen), func(a, b string) int {
		return cmp.Or(cmp.Compare(len(b), len(a)), strings.Compare(a, b))
	})
}

// encodings returns a value as it is, with invalid UTF-8 replaced per byte or per run,
// JSON-escaped, URL-escaped, HTML-escaped, in base64, and as the hexadecimal SHA-256 under which
// gateways store tokens.
func encodings(v string) []string {
	forms := []string{v, string([]rune(v)), strings.ToValidUTF8(v, "\uFFFD"), url.QueryEscape(v), url.PathEscape(v), html.EscapeString(v)}
	if quoted, err := json.Marshal(v); err == nil {
		forms = append(forms, string(quoted[1:len(quoted)-1]))
	}
	for _, enc := range []*base64.Encoding{base64.StdEncoding, base64.RawStdEncoding, base64.URLEncoding, base64.RawURLEncoding} {
		forms = append(forms, enc.EncodeToString([]byte(v)))
	}
	sum := sha256.Sum256([]byte(v))
	lower := hex.EncodeToString(sum[:])
	return append(forms, lower, strings.ToUpper(lower))
}

func (r redactor) redact(text string) string { return r.redactParts(r.redactWhole(text)) }

func (r redactor) redactWhole(text string) string {
	for _, form := range r.forms {
		if len(form) >= shortSecret {
			text = strings.ReplaceAll(text, form, redacted)
			continue
		}
		text = replaceWord(text, form)
	}
	return text
}

// redactParts redacts any text that matches half of a token or more, ignoring case: a server may
// have truncated or altered the rest.
func (r redactor) redactParts(text string) string {
	folded := lowerASCII(text)
	// until[i] is the end of the longest match that begins at i.
	until := make([]int, len(text))
	for _, form := range r.longTokens {
		n := min(longPart, (len(form)+1)/2)
		parts := make(map[string]bool, len(form)-n+1)
		for i := range len(form) - n + 1 {
			parts[form[i:i+n]] = true
		}
		for i := range max(0, len(text)-n+1) {
			if part := folded[i : i+n]; parts[part] && !strings.Contains(r.publicText, part) {
				until[i] = max(until[i], i+n)
			}
		}
	}
	var out strings.Builder
	end := 0
	for i, c := range text {
		if until[i] > 0 && i >= end {
			out.WriteString(redacted)
		}
		if end = max(end, until[i]); i >= end {
			out.WriteRune(c)
		}
	}
	return out.String()
}

// lowerASCII lowers only ASCII letters, so that byte offsets do not change.
func lowerASCII(s string) string {
	b := []byte(s)
	for i, c := range b {
		if 'A' <= c && c <= 'Z' {
			b[i] = c + 'a' - 'A'
		}
	}
	return string(b)
}

// replaceWord redacts a short form where neither neighbour is a letter or digit.
func replaceWord(text, form string) string {
	var out strings.Builder
	last := rune(-1)
	for len(text) > 0 {
		if strings.HasPrefix(text, form) && !isWord(last) {
			next, _ := utf8.DecodeRuneInString(text[len(form):])
			if len(text) == len(form) || !isWord(next) {
				out.WriteString(redacted)
				text, last = text[len(form):], ']'
				continue
			}
		}
		r, size := utf8.DecodeRuneInString(text)
		out.WriteString(text[:size])
		text, last = text[size:], r
	}
	return out.String()
}

func isWord(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '_' }

// ephemeral matches text that differs between equal failures, or that names an object the caller
// should not learn of.
var ephemeral = []*regexp.Regexp{
	regexp.MustCompile(`(?i)\s*[\[({]?\b(?:correlation|request|trace)[-_ ]?id['"]?\s*[:= ]\s*['"]?[A-Za-z0-9._-]+['"]?[\])}]?`),
	regexp.MustCompile(`\s*\((?:ID|UUID): [^)]*\)`),
	regexp.MustCompile(`\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\.\d+(?:Z|[+-]\d\d:?\d\d)?(?: m=[+-]\S+)?`),
	regexp.MustCompile(`\b(?:\d{1,3}\.){3}\d{1,3}:\d+->`),
	regexp.MustCompile(`\[[0-9a-fA-F:]+\]:\d+->`),
}

// urlError matches the error of Go's url.Parse and all text after it. The error quotes the URL, and its reason can
// quote a part of the URL's password.
var urlError = regexp.MustCompile(`(?s)\bparse "(?:[^"\\]|\\.)*":.*`)

// clean prepares a server's text for a message: redacted, on one line, truncated, and the same for
// the same failure.
func (r redactor) clean(text string, volatile []*regexp.Regexp) string {
	text = urlError.ReplaceAllString(text[:min(len(text), maxScanned)], "check the URL's host and port, and percent-encode any password")
	text = r.redact(withoutTemplateSource(text))
	for _, re := range volatile {
		text = re.ReplaceAllString(text, "")
	}
	text = strings.Map(func(c rune) rune {
		if unicode.IsControl(c) || unicode.IsSpace(c) {
			return ' '
		}
		if !unicode.IsGraphic(c) {
			return -1
		}
		return c
	}, text)
	text = strings.Join(strings.Fields(text), " ")
	// Redact again: collapsing white space may have joined a secret that was split across lines.
	text = r.redact(text)
	if utf8.RuneCountInString(text) <= maxMessage {
		return text
	}
	return string([]rune(text)[:maxMessage-1]) + "…"
}
