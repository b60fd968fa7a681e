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

package grant

import (
	"strings"
	"unicode/utf8"
)

// windows1252 has the characters that Windows means by the bytes 0x80 to 0x9F.
var windows1252 = []rune("€\ufffd‚ƒ„…†‡ˆ‰Š‹Œ\ufffdŽ\ufffd\ufffd‘’“”•–—˜™š›œ\ufffdžŸ")

// BreaksApply reports whether a server-side apply fails on a character. Clients send JSON, which leaves these
// characters unescaped, and the API server reads it as YAML, which forbids them:
// https://github.com/kubernetes/apiserver/blob/master/pkg/endpoints/handlers/patch.go
func BreaksApply(r rune) bool {
	const nextLine = 0x85 // YAML takes it for a line break.
	return r >= 0x7f && r <= 0x9f && r != nextLine || r == 0xfffe || r == 0xffff
}

// RepairText returns a team's or an owner's text in a form that a server-side apply leaves as it is. Most
// characters that it replaces are punctuation that was pasted from Windows, such as U+0092 for an apostrophe.
func RepairText(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 0x80 && r <= 0x9f:
			return windows1252[r-0x80]
		case BreaksApply(r):
			return utf8.RuneError
		}
		return r
	}, text)
}
