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

// Package shell builds the commands that messages advise. People paste them into a shell, and their values may come
// from a tenant, a gateway or a file.
package shell

import (
	"strings"
	"unicode"
)

// Command returns a command, or a part of one such as a flag, with each %s of the format replaced by the next value.
// A POSIX shell reads each value as text. A value gets quotes only if it needs them, and a %s may stand inside the
// format's own quotes.
//
// The format is shell code without backslashes. Keep the sentence out of it, because an apostrophe would open a quote.
func Command(format string, values ...string) string {
	var (
		command strings.Builder
		open    rune
	)
	for _, value := range values {
		code, rest, found := strings.Cut(format, "%s")
		if !found {
			break
		}
		for _, r := range code {
			if r == open {
				open = 0
			} else if open == 0 && (r == '\'' || r == '"') {
				open = r
			}
		}
		command.WriteString(code + quote(value, open))
		format = rest
	}
	return command.String() + format
}

// Backslashes leave the quotes too, because fish reads \' inside them as an escape.
var inSingleQuotes = strings.NewReplacer(`'`, `'\''`, `\`, `'\\'`)

// quote writes a value for the place after the quotation mark open, which is zero outside quotes.
func quote(value string, open rune) string {
	if value != "" && !strings.ContainsFunc(value, needsQuotes) {
		return value
	}
	value = inSingleQuotes.Replace(value)
	switch open {
	case '\'':
		return value
	case '"':
		// No escape hides ! from an interactive bash inside double quotes.
		return `"'` + value + `'"`
	default:
		return "'" + value + "'"
	}
}

func needsQuotes(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-_./:@+,", r)
}
