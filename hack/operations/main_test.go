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

package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestUpToDate(t *testing.T) {
	got, err := os.ReadFile(filepath.Join("..", "..", page))
	if err != nil {
		t.Fatal(err)
	}
	want, err := generate(string(got))
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, string(got)); diff != "" {
		t.Errorf("%s is out of date; run make generate. -want, +got:\n%s", page, diff)
	}
}

func TestReplaceTable(t *testing.T) {
	const before, after = "Text.\n\n| A |\n|---|\n", "\n| B |\n|---|\n| kept |\n"
	got, err := replaceTable(before+"| old |\n| older |\n"+after, []string{"A"}, [][]string{{"a | b"}})
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(before+"| a \\| b |\n"+after, got); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	if _, err := replaceTable(after, []string{"A"}, nil); err == nil {
		t.Error("a page without the table causes no error")
	}
}
