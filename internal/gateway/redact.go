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

// maxMessage bounds, in characters, what of a gateway's message is kept.
const maxMessage = 512

// shortSecret is the length in bytes below which a secret is only redacted where
// it stands alone: a token of one letter would else erase every such letter.
const shortSecret = 4

// longSecret is the length in bytes from which a part of a token is redacted too: half of
// such a one is as good as unknown, and is in no other word.
const longSecret = 16

// longPart bounds, in bytes, what is compared of such a part.
const longPart = 64

// maxAnswer bounds, in bytes, what of an answer is looked through.
const maxAnswer = 16 << 10

// redactor removes secrets from text, in every form in which a server might
// give them back.
type redactor struct {
	forms []string // Longest first, so that no form leaves a part of a longer one.
	// partly are tokens in lower case of which parts are removed too, unless they are in
	// asked, which is what the request says apart from its secrets.
	partly []string
	asked  string
}

// newRedactor removes credentials as a whole only: who may have the gateway repeat what he
// wrote could guess them piece by piece otherwise. Of tokens, which came with the same
// request, parts are removed too, but not what it says elsewhere: that would do the same.
func newRedactor(credentials, tokens []string, request string) redactor {
	r := redactor{forms: formsOf(append(credentials, tokens...))}
	// As it was before it was written as JSON, but for quotes and the like.
	r.asked = fold(r.redactWhole(strings.NewReplacer(`\u003c`, "<", `\u003e`, ">", `\u0026`, "&").Replace(request)))
	for _, t := range tokens {
		if t = strings.TrimSpace(t); len(t) >= longSecret {
			r.partly = append(r.partly, fold(t[:min(len(t), maxAnswer)]))
		}
	}
	return r
}

// formsOf secrets, the longest first.
func formsOf(secrets []string) []string {
	seen := map[string]bool{}
	for _, s := range secrets {
		for _, v := range []string{s, strings.TrimSpace(s)} {
			if v == "" {
				continue
			}
			for _, form := range spellings(v) {
				seen[form] = true
				// A server that quotes what it got escapes it once more.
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

// spellings returns a value as it is, with what is no UTF-8 replaced byte by byte or
// run by run, JSON-escaped, URL-escaped, HTML-escaped, in base64, and as the hexadecimal
// SHA-256 under which gateways store tokens.
func spellings(v string) []string {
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

// redactParts redacts what is as long as half of a token, whatever its case: a server may
// have cut off the rest, or changed it.
func (r redactor) redactParts(text string) string {
	folded := fold(text)
	// until is where the longest part ends that begins at a place.
	until := make([]int, len(text))
	for _, form := range r.partly {
		n := min(longPart, (len(form)+1)/2)
		parts := make(map[string]bool, len(form)-n+1)
		for i := range len(form) - n + 1 {
			parts[form[i:i+n]] = true
		}
		for i := range max(0, len(text)-n+1) {
			if part := folded[i : i+n]; parts[part] && !strings.Contains(r.asked, part) {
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

// fold upper case where that does not change the length.
func fold(s string) string {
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

// ephemeral lists what differs between equal failures, or names an object that
// is none of the caller's business.
var ephemeral = []*regexp.Regexp{
	regexp.MustCompile(`(?i)\s*[\[({]?\b(?:correlation|request|trace)[-_ ]?id['"]?\s*[:= ]\s*['"]?[A-Za-z0-9._-]+['"]?[\])}]?`),
	regexp.MustCompile(`\s*\((?:ID|UUID): [^)]*\)`),
	regexp.MustCompile(`\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\.\d+(?:Z|[+-]\d\d:?\d\d)?(?: m=[+-]\S+)?`),
	regexp.MustCompile(`\b(?:\d{1,3}\.){3}\d{1,3}:\d+->`),
	regexp.MustCompile(`\[[0-9a-fA-F:]+\]:\d+->`),
}

// clean makes a server's text fit for a message: redacted, on one line, bounded,
// and equal between equal failures.
func (r redactor) clean(text string, volatile []*regexp.Regexp) string {
	text = r.redact(text[:min(len(text), maxAnswer)])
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
	// Once more: the folding may have completed a secret that held line breaks.
	text = r.redact(text)
	if utf8.RuneCountInString(text) <= maxMessage {
		return text
	}
	return string([]rune(text)[:maxMessage-1]) + "…"
}
