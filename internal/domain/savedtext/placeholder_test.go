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
	"testing"

	"pgregory.net/rapid"
)

var placeholders = []string{
	"<no value>", "<nil>", "<token>", "%!s(<nil>)", "null", "undefined", "${TOKEN}", "${token:=x}", "$API_TOKEN", "$OAUTH2_TOKEN", "$(TOKEN)",
	"{{ .token }}", "${{ secrets.TOKEN }}", "<path:secret/data/shop#token>", "ENC[AES256_GCM,data:Zm9v,iv:YmFy,tag:YmF6,type:str]",
}

// contract: S26
func TestIsPlaceholder(t *testing.T) {
	cases := map[string]bool{
		"Bearer": true, "bearer": true,
		"": false, "none": false, "Bearernull": false, "$2y$10$abc": false, "$ecret": false, "$ECRET1": false, "${A}:${B}": false, "<a>b</a>": false, `{"a":{"b":null}}`: false,
	}
	for _, p := range placeholders {
		cases[p], cases["Bearer "+p] = true, true
	}
	for text, want := range cases {
		if IsPlaceholder(text) != want {
			t.Errorf("IsPlaceholder(%q) = %t", text, !want)
		}
	}
}

// contract: S26
func TestRealValueIsNoPlaceholder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		value, p := rapid.StringMatching(`[0-9][\w+/=.~-]{7,64}`).Draw(t, "value"), rapid.SampledFrom(placeholders).Draw(t, "placeholder")
		for _, text := range []string{value, "Bearer " + value, value + p, p + value, p + value + p, p + "\n" + value} {
			if IsPlaceholder(text) {
				t.Fatalf("%q is taken for a placeholder", text)
			}
		}
	})
}
