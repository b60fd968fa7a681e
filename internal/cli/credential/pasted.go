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

package credential

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"html"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
)

// maxMarks is how many punctuation marks and spaces a value may have, and still be found inside a line.
// Without a bound, the time of a search would grow with the square of the line's length.
const maxMarks = 32

// Pasted is a text that has a token or key somewhere in it.
type Pasted struct{ text string }

// Parse returns a pasted text. Its errors quote nothing of the text.
func Parse(raw string) (Pasted, error) {
	text, err := savedtext.Text(raw)
	if err != nil {
		return Pasted{}, fmt.Errorf("standard input has no token or key: %w", err)
	}
	return Pasted{text: text}, nil
}

// Is reports whether the text is the value with this fingerprint, and nothing else.
func (p Pasted) Is(fingerprint string) bool { return leak.Fingerprint(p.text) == fingerprint }

// Among returns those of the known fingerprints whose values are in the text. An own value may have any
// punctuation, so no syntax tells where it ends. Among tries every part that cuts no word in two.
func (p Pasted) Among(known []string) []string {
	sums := map[[sha256.Size]byte]string{}
	for _, fingerprint := range known {
		if sum, err := hex.DecodeString(fingerprint); err == nil && len(sum) == sha256.Size {
			sums[[sha256.Size]byte(sum)] = fingerprint
		}
	}
	found := map[string]bool{}
	try := func(part []byte) {
		if fingerprint, ok := sums[sha256.Sum256(part)]; ok {
			found[fingerprint] = true
		}
	}
	// Most stretches are the same in all readings, and are hashed only once.
	tried := map[string]bool{}
	for _, text := range readings(p.text) {
		line, edges := []byte(text), edgesOf(text)
		try(line)
		for i, before := range edges[:len(edges)-1] {
			ends := edges[i+1 : min(i+2+maxMarks, len(edges))]
			if stretch := text[before.end:ends[len(ends)-1].start]; !tried[stretch] {
				tried[stretch] = true
				for _, after := range ends {
					try(line[before.end:after.start])
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(found))
}

// An edge is where a value may begin or end: a punctuation mark, a space, or an end of the line.
type edge struct{ start, end int }

// edgesOf returns the edges of a line. A hyphen or underscore that follows a word belongs to the word, so
// that the value shop is not found in shop-v2.
func edgesOf(line string) []edge {
	edges, inWord := []edge{{}}, false
	for i, r := range line {
		_, size := utf8.DecodeRuneInString(line[i:]) // A percent escape may have left an invalid byte.
		if inWord = unicode.IsLetter(r) || unicode.IsDigit(r) || inWord && (r == '-' || r == '_'); !inWord {
			edges = append(edges, edge{i, i + size})
		}
	}
	return append(edges, edge{len(line), len(line)})
}

var (
	backslashEscape = regexp.MustCompile(`\\(?:u[[:xdigit:]]{4}|\n[ \t]*|.)`)
	percentEscape   = regexp.MustCompile(`%[[:xdigit:]]{2}`)
	base64Run       = regexp.MustCompile(`[A-Za-z0-9+/]{4,}`)
)

// readings returns the lines of a text as they are, and as each decoding changes them.
func readings(text string) []string {
	// Each decoding is tried by itself, because a value may have what looks like an escape of another.
	unpercented := func(s string) string { return percentEscape.ReplaceAllStringFunc(s, unpercent) }
	unescaped := backslashEscape.ReplaceAllStringFunc(strings.Map(dropInvisible, text), unescape)
	texts := []string{
		text, unescaped, html.UnescapeString(text), unpercented(text),
		unpercented(strings.ReplaceAll(unescaped, "+", " ")), // A query, which may be in JSON.
	}

	// The command base64 breaks its output into lines.
	unwrapped := strings.ReplaceAll(text, "\n", "")
	for _, run := range base64Run.FindAllString(strings.Join(texts, "\n")+"\n"+unwrapped, -1) {
		if raw, err := base64.RawStdEncoding.DecodeString(run); err == nil {
			decoded, _ := savedtext.Text(string(raw)) // Empty if the run was an ordinary word.
			texts = append(texts, decoded)
		}
	}
	lines := strings.Split(strings.Join(texts, "\n"), "\n")
	slices.Sort(lines)
	return slices.Compact(lines)
}

// dropInvisible removes what web pages and chats put into long words, such as soft hyphens.
func dropInvisible(r rune) rune {
	if unicode.Is(unicode.Cf, r) {
		return -1
	}
	return r
}

// unescape decodes a backslash escape of JSON, source code, a shell or a properties file.
func unescape(escape string) string {
	if escape[1] == '\n' {
		return "" // The line goes on.
	}
	if r, _, _, err := strconv.UnquoteChar(escape, 0); err == nil {
		return string(r)
	}
	return escape[1:]
}

func unpercent(escape string) string {
	b, _ := hex.DecodeString(escape[1:]) // The pattern admits only hex digits.
	return string(b)
}

// wrappers match what is copied along with a value. Their group is the rest.
var wrappers = []*regexp.Regexp{
	regexp.MustCompile(`^(?:[A-Za-z][\w-]*|["'][\w-]+["']) *:(.+)$`),
	regexp.MustCompile("^[\"'`“‘](.+)[\"'`”’][,;]?$"),
	regexp.MustCompile(`^(?:-H|--header|>) +(.+)$`),
	regexp.MustCompile(`^(?i:bearer) +(.+)$`),
	regexp.MustCompile(`^(?:export +)?[A-Za-z_][\w.-]*=([^=].*)$`),
	// zsh adds % to output without a final newline. This comes last, because a token may end in % too.
	regexp.MustCompile(`^(.+)%$`),
}

// Guesses is for a value that the cluster does not know, so that Among cannot find it. It returns the
// fingerprints of the text, and of the text without one wrapper after the other, because a value may itself
// look like a header. It returns none for a line of code or a URL, where any part may be the value.
func (p Pasted) Guesses() []string {
	text, err := savedtext.Token(strings.ReplaceAll(p.text, ":\t", ": "))
	if err != nil || strings.Contains(text, "://") {
		return nil
	}
	guesses := []string{leak.Fingerprint(text)}
	// The bound keeps a text with many colons from filling a resource's record of leaks.
	for range 6 {
		i := slices.IndexFunc(wrappers, func(w *regexp.Regexp) bool { return w.MatchString(text) })
		if i < 0 {
			break
		}
		text = strings.TrimSpace(wrappers[i].FindStringSubmatch(text)[1])
		guesses = append(guesses, leak.Fingerprint(text))
	}
	if strings.ContainsAny(text, ` "'`) {
		return nil
	}
	return guesses
}
