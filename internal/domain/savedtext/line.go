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
	"strings"
	"unicode"
	"unicode/utf8"
)

// Credential returns a password, bearer token or client secret. It keeps characters that Suspect
// would report: they may be intended, and the server rejects the credential if not.
func Credential(raw string) (string, error) {
	text, err := decode(raw)
	if err != nil {
		return "", err
	}
	for _, r := range text {
		switch {
		case r == '\n' || r == '\r':
			return "", errors.New("it has several lines, with a line break in the middle; it must be one line")
		case r < ' ' || r == 0x7f:
			return "", controlCharacter(r)
		}
	}
	return text, nil
}

// Token returns a subscription token. It refuses characters that Suspect would report: the gateway
// accepts any token, so nothing would show that consumers send a different token.
func Token(raw string) (string, error) {
	text, err := Credential(raw)
	if err != nil {
		return "", err
	}
	if err := Suspect(text); err != nil {
		return "", err
	}
	return text, nil
}

// Suspect returns an error for the first character that was probably not typed on purpose, or nil.
func Suspect(text string) error {
	if !utf8.ValidString(text) {
		return errors.New("it is not UTF-8, but perhaps Latin-1 or binary; save it as UTF-8 text")
	}
	for _, r := range text {
		switch {
		case r == utf8.RuneError:
			return errors.New("it contains the replacement character U+FFFD, left by a wrong encoding; type the value again")
		case unicode.IsControl(r):
			return controlCharacter(r)
		case isInvisible(r):
			return fmt.Errorf("it contains the invisible character %U, such as a zero-width space or byte order mark; type the value again", r)
		case strings.ContainsRune("\u2028\u2029", r):
			return fmt.Errorf("it has several lines, separated by %U; keep only the line with the value", r)
		case unicode.IsSpace(r) && r != ' ':
			return fmt.Errorf("it contains the no-break or typographic space %U; type the value again", r)
		}
	}
	return nil
}

func controlCharacter(r rune) error {
	return fmt.Errorf("it contains the control character %U; remove that character", r)
}
