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

package input

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestLargeNumbersInJSON(t *testing.T) {
	for text, want := range map[string]any{
		"9223372036854775807":   int64(9223372036854775807),
		"18446744073709551615":  18446744073709551615.0,
		"-18446744073709551615": -18446744073709551615.0,
		"1E+3":                  int64(1000),
		"1.79769313486232E+308": "1.79769313486232E+308",
	} {
		root, err := new(Parts).Read(Stdin, strings.NewReader(`{"n": `+text+`}`))
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		if diff := cmp.Diff(want, Value(Field(root, "n"), YAML12)); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", text, diff)
		}
	}
}

func TestPartsShareTheLimits(t *testing.T) {
	for name, tc := range map[string]struct {
		read Parts
		text string
	}{
		"Bytes":   {Parts{written: size{bytes: MaxBytes - 10}}, "a: text"},
		"Values":  {Parts{written: size{values: MaxValues - 4}}, "[a, b, c]"},
		"Aliases": {Parts{aliased: size{values: MaxValues - 4}}, "[&a [b, c], *a]"},
	} {
		if _, err := tc.read.Read(Stdin, strings.NewReader(tc.text)); err != nil {
			t.Errorf("%s: the first file: %v", name, err)
		}
		_, err := tc.read.Read(Stdin, strings.NewReader(tc.text))
		if failure, ok := errors.AsType[*Error](err); !ok || !failure.IsLimit() {
			t.Errorf("%s: the second file: want a limit, got %v", name, err)
		}
	}
}
