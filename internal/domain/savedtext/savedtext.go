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

// Package savedtext reads files and the values of Secrets and ConfigMaps as editors and shells save
// them. It removes accidental additions, such as a trailing newline or a byte order mark, and
// reports damage that it cannot repair.
//
// Every error starts with "it" for the value, says what to do, and quotes nothing of the value.
package savedtext

import (
	"errors"
	"strings"
	"unicode"
	"unicode/utf8"

	encoding "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ErrBlank means that a value has nothing but white space and invisible characters.
var ErrBlank = errors.New("it is blank")

// bomMisread is a UTF-8 byte order mark that was read as Latin-1 and saved again.
const bomMisread = "ï»¿"

// Text returns a value that may have several lines, with LF between them.
func Text(raw string) (string, error) {
	text, err := decode(raw)
	if err != nil {
		return "", err
	}
	if !utf8.ValidString(text) {
		return "", Suspect(text)
	}
	return strings.ReplaceAll(text, "\r\n", "\n"), nil
}

// File returns the text of a file with LF line ends. Unlike Text it keeps the white space at both
// ends, on which line numbers and YAML depend. If the file is not UTF-8, File returns the text
// before the first bad byte with the error.
func File(raw string) (string, error) {
	text, err := toUTF8(raw)
	if err != nil {
		return "", err
	}
	text = withLF(strings.TrimLeftFunc(text, isInvisible))
	if utf8.ValidString(text) {
		return text, nil
	}
	end := 0
	for {
		r, size := utf8.DecodeRuneInString(text[end:])
		if r == utf8.RuneError && size == 1 {
			return text[:end], Suspect(text)
		}
		end += size
	}
}

// withLF gives every line the end LF. The last pair is for files that were joined with cat, each with its byte order mark.
func withLF(text string) string {
	for _, pair := range [][2]string{{"\r\r\n", "\n"}, {"\r\n", "\n"}, {"\r", "\n"}, {"\n\ufeff", "\n"}} {
		text = strings.ReplaceAll(text, pair[0], pair[1])
	}
	return text
}

// decode returns a value without the padding at its ends.
func decode(raw string) (string, error) {
	text, err := toUTF8(raw)
	if err != nil {
		return "", err
	}
	text = strings.TrimFunc(text, isPadding)
	if text == "" {
		return "", ErrBlank
	}
	return text, nil
}

// toUTF8 converts UTF-16 with a byte order mark. It leaves other bytes as they are, since a password need not be
// UTF-8. A damaged value is refused, because it would replace a working token or password at the gateway.
func toUTF8(raw string) (string, error) {
	text, _, err := transform.String(encoding.BOMOverride(transform.Nop), raw)
	switch {
	case err != nil, strings.Count(text, "\ufffd") > strings.Count(raw, "\ufffd"):
		return "", errors.New("it begins as UTF-16 but is cut off or mixed with another encoding; save it as UTF-8")
	case strings.ContainsRune(text, 0):
		return "", errors.New("it contains a NUL byte, so it is binary, UTF-32, or UTF-16 without a byte order mark; save it as UTF-8 text")
	case strings.HasPrefix(text, bomMisread):
		return "", errors.New("it begins with " + bomMisread + ", a damaged byte order mark; remove those three characters")
	}
	return text, nil
}

// isInvisible is true of byte order marks, zero-width characters, soft hyphens and direction marks.
func isInvisible(r rune) bool { return unicode.Is(unicode.Cf, r) }

func isPadding(r rune) bool { return unicode.IsSpace(r) || isInvisible(r) }
