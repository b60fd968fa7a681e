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

// Package terminal writes for people: messages, progress and colours.
package terminal

import (
	"io"
	"os"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/term"
)

// Safe escapes every character that could end a line, move the cursor, or hide or reorder text.
// Text from a gateway or a file goes through Safe before it is printed.
func Safe(text string) string {
	var b strings.Builder
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		if unicode.IsGraphic(r) && (r != utf8.RuneError || size > 1) {
			b.WriteRune(r)
		} else {
			b.WriteString(strings.Trim(strconv.QuoteToASCII(text[:size]), `"`))
		}
		text = text[size:]
	}
	return b.String()
}

// Colors colours text if it is true, and otherwise returns the text unchanged.
type Colors bool

// ColorsFor turns colours on for a terminal, unless the environment asks for none.
func ColorsFor(w io.Writer, getenv func(string) string) Colors {
	return Colors(isTerminal(w, getenv) && getenv("NO_COLOR") == "")
}

func isTerminal(w io.Writer, getenv func(string) string) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd())) && getenv("TERM") != "dumb"
}

// Red is for errors and removals.
func (c Colors) Red(text string) string { return c.paint("31", text) }

// Green is for success and additions.
func (c Colors) Green(text string) string { return c.paint("32", text) }

// Yellow is for warnings and changes.
func (c Colors) Yellow(text string) string { return c.paint("33", text) }

// Bold is for headings.
func (c Colors) Bold(text string) string { return c.paint("1", text) }

func (c Colors) paint(code, text string) string {
	if !c {
		return text
	}
	return "\x1b[" + code + "m" + text + "\x1b[0m"
}
