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

package manifest

import (
	"bytes"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"
)

// contract: E3
func FuzzText(f *testing.F) {
	for _, text := range []string{
		"", "Gold Plan", "yes", "N", "on", "null", "~", "007", "1e3", "0x1F", "1_000", "12:30", "2025-06-18", "<<", "=", ".inf", "*a", "&a", "!tag",
		"a: b", "a #b", "- a", `{{ secret "x" }}`, " a ", "a\nb", "a\n", "\na", " a\nb", "a\n\n", "a \nb", "a\n---\nkind: Secret", "a\r\nb", "a\tb",
		"\x1b[2J", "a\u0085b", "a\u2028b", "a\u202eb", "\ufeffa", "../../etc", "日本語", "🙂", strings.Repeat("Long ", 80),
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, name := range []string{Name(text), HashedName(text, "id")} {
			if why := validation.IsDNS1123Subdomain(name); len(why) > 0 {
				t.Errorf("the name %q is invalid: %v", name, why)
			}
		}
		if !utf8.ValidString(text) {
			return // JSON has no such text.
		}
		var out bytes.Buffer
		want, got := &corev1.ConfigMap{Data: map[string]string{"key": text, text: "value"}}, &corev1.ConfigMap{}
		if err := Write(&out, want, text); err != nil {
			t.Fatal(err)
		}
		if err := yaml.UnmarshalStrict(out.Bytes(), got); err != nil {
			t.Fatalf("%v in\n%s", err, &out)
		}
		if diff := cmp.Diff(want, got); diff != "" || strings.ContainsFunc(out.String(), isHidden) {
			t.Errorf("%q is not the same visible text (-want, +got):\n%s", &out, diff)
		}
	})
}
