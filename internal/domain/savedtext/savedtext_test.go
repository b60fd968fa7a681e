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
	"encoding/base64"
	"strings"
	"testing"
)

// check compares a result with a value, or an error with a cause that it must name.
func check(t *testing.T, got string, err error, want, cause string) {
	t.Helper()
	if got != want || (err == nil) != (cause == "") || err != nil && !strings.Contains(err.Error(), cause) {
		t.Errorf("want %q, cause %q; got %q, %v", want, cause, got, err)
	}
}

// contract: S26, C1
func TestOneLine(t *testing.T) {
	cases := map[string]struct {
		raw, want, cause string
		// suspect is the cause for which Token refuses what Credential accepts.
		suspect string
	}{
		"Plain":            {raw: `a "b" ç'`, want: `a "b" ç'`},
		"Emoji":            {raw: "a\u2764\ufe0f", want: "a\u2764\ufe0f"},
		"Notepad":          {raw: "\ufeffabc\r\n", want: "abc"},
		"TwoMarks":         {raw: "\ufeff\ufeff abc", want: "abc"},
		"MisreadMark":      {raw: "ï»¿abc", cause: "damaged byte order mark"},
		"Pasted":           {raw: "\u200b\u00a0abc\u2060\u202c \n", want: "abc"},
		"UTF16LE":          {raw: "\xff\xfea\x00\xac\x20\r\x00\n\x00", want: "a€"},
		"UTF16BE":          {raw: "\xfe\xff\x00a\xd8\x3d\xde\x00", want: "a😀"},
		"UTF16LENoMark":    {raw: "a\x00\xe4\x00", cause: "without a byte order mark"},
		"UTF16BENoMark":    {raw: "\x00a\x00b", cause: "without a byte order mark"},
		"UTF16CutOff":      {raw: "\xff\xfea\x00b", cause: "UTF-16"},
		"UTF16Surrogate":   {raw: "\xff\xfe\x3d\xd8", cause: "UTF-16"},
		"UTF16Uncertain":   {raw: "a\x00\xac\x20", cause: "NUL"},
		"UTF32":            {raw: "\xff\xfe\x00\x00a\x00\x00\x00", cause: "NUL"},
		"NUL":              {raw: "abc\x00", cause: "NUL"},
		"Empty":            {cause: "blank"},
		"OnlyMark":         {raw: "\xff\xfe\r\x00\n\x00", cause: "blank"},
		"Lines":            {raw: "a\r\nb", cause: "several lines"},
		"Tab":              {raw: "a\tb", cause: "U+0009"},
		"Latin1":           {raw: "\xe4b\xe4\n", want: "\xe4b\xe4", suspect: "not UTF-8"},
		"InnerZeroWidth":   {raw: "a\u200bb", want: "a\u200bb", suspect: "U+200B"},
		"InnerNoBreak":     {raw: "a\u00a0b", want: "a\u00a0b", suspect: "U+00A0"},
		"InnerSeparator":   {raw: "a\u2028b", want: "a\u2028b", suspect: "several lines"},
		"InnerC1Control":   {raw: "a\u0093b", want: "a\u0093b", suspect: "U+0093"},
		"InnerReplacement": {raw: "a\ufffdb", want: "a\ufffdb", suspect: "U+FFFD"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got, err := Credential(tc.raw)
			check(t, got, err, tc.want, tc.cause)
			if tc.suspect != "" {
				tc.want, tc.cause = "", tc.suspect
			}
			got, err = Token(tc.raw)
			check(t, got, err, tc.want, tc.cause)
		})
	}
}

// contract: C1
func TestPEM(t *testing.T) {
	const (
		der   = "\x30\x03\x02\x01\x00"
		block = "-----BEGIN CERTIFICATE-----\nMAMC\nAQA=\n-----END CERTIFICATE-----\n"
	)
	lineEnds := func(end string) string { return strings.ReplaceAll(block, "\n", end) }
	cases := map[string]struct{ raw, want, cause string }{
		"Plain":         {raw: block, want: block},
		"CRLF":          {raw: lineEnds("\r\n"), want: block},
		"CR":            {raw: lineEnds("\r"), want: block},
		"Indented":      {raw: block + lineEnds("\n  "), cause: "indented"},
		"Joined":        {raw: strings.TrimSpace(block) + block, cause: "alone on its line"},
		"InnerMark":     {raw: block + "\ufeff" + block, want: block + block},
		"MisreadMark":   {raw: "ï»¿" + block, cause: "damaged byte order mark"},
		"Folded":        {raw: lineEnds(" "), cause: "alone on its line"},
		"Latin1Comment": {raw: "# Z\xfcrich\n" + block, want: "# Z\xfcrich\n" + block},
		"CommentedOut":  {raw: "# " + lineEnds(""), want: "# " + lineEnds("") + "\n"},
		"DER":           {raw: der, cause: "DER"},
		"Base64":        {raw: base64.StdEncoding.EncodeToString([]byte(block)), cause: "decode base64"},
		"NoMarkers":     {raw: base64.StdEncoding.EncodeToString([]byte(der)), cause: "a line -----BEGIN"},
		"Escaped":       {raw: lineEnds(`\n`), cause: "real line breaks"},
		"PartlyUTF16":   {raw: block + "-\x00-\x00", cause: "UTF-16"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got, err := PEM(tc.raw)
			check(t, got, err, tc.want, tc.cause)
		})
	}
}

// contract: C2
func TestEncryptedKey(t *testing.T) {
	for _, key := range []string{
		"-----BEGIN ENCRYPTED PRIVATE KEY-----\r\nAAAA\r\n-----END ENCRYPTED PRIVATE KEY-----",
		"-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAAA\n-----END RSA PRIVATE KEY-----",
	} {
		got, err := PrivateKey(key)
		check(t, got, err, "", "passphrase")
	}
}
