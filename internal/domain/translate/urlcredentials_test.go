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

package translate

import "testing"

// contract: E3
func TestWithoutURLCredentials(t *testing.T) {
	const same = ""
	for text, want := range map[string]string{
		"https://token@b/v1":                 "https://b/v1",
		"https://me:pw@b":                    "https://b",
		"https://b/v1?api_key=x":             "https://b/v1",
		"https://b?a=1&code=x&b=2#top":       "https://b?a=1&b=2#top",
		"https://b?sig=x&X-Amz-Signature=y":  "https://b",
		"/maps?key=x":                        "/maps",
		`https://{{ env "H" }}/v1?key=x`:     `https://{{ env "H" }}/v1`,
		`https://b?a={{ env "A" }}&key=x`:    `https://b?a={{ env "A" }}`,
		`https://b?key={{ secret "k" }}`:     same,
		"https://b/@me?country_code=de&key=": same,
		"^/books/?(.*)$":                     same,
	} {
		if want == same {
			want = text
		}
		if got := WithoutURLCredentials(text); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

// The provider accepted these specs before the plugin knew their names.
func TestLikelySecretsAreNotRefused(t *testing.T) {
	for field, text := range map[string]string{"value": "x", "clientKey": "x", "tokenEndpoint": "https://me@idp?code=x"} {
		at := Param{}.Field(field, func(string) string { return "X-Auth-Key" })
		if !at.BelongsInSecret(text) || at.mustBeInSecret(text) {
			t.Errorf("%s: want it left out of an export, and accepted in a spec", field)
		}
	}
}
