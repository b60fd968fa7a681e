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

package release

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Each runs check on every release's copy of a file whose lines are independent of each other, in a
// subtest named after the release. While a release is being frozen, current supplies the file's
// content. The release stores only the lines that no earlier release has, and no file if there are none.
func Each(t *testing.T, file string, current func() []byte, check func(t *testing.T, frozen []byte)) {
	t.Helper()
	freeze(t, file, current, lines)
	run(t, file, last, check)
}

// EachDocument is Each for a YAML file whose documents must stay whole.
func EachDocument(t *testing.T, file string, current func() []byte, check func(t *testing.T, frozen []byte)) {
	t.Helper()
	freeze(t, file, current, documents)
	run(t, file, last, check)
}

// EachMerged is Each for a check that needs all of a release's lines. The lines have the form
// "key: value", and check gets the latest line for each key in that release or an earlier one.
func EachMerged(t *testing.T, file string, current func() []byte, check func(t *testing.T, frozen []byte)) {
	t.Helper()
	freeze(t, file, current, lines)
	run(t, file, merged, check)
}

// freeze stores the new parts of a file, if a release is being frozen.
func freeze(t *testing.T, file string, current func() []byte, split func(string) []string) {
	t.Helper()
	dir := Freezing(t)
	if dir == "" {
		return
	}
	if added := newParts(string(current()), read(t, Earlier(t, file)), split); added != "" {
		if err := os.WriteFile(filepath.Join(dir, file), []byte(added), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// run checks each release that has a file. content gets the copies up to that release, oldest first.
func run(t *testing.T, file string, content func(copies []string) string, check func(t *testing.T, frozen []byte)) {
	t.Helper()
	paths := Glob(t, file)
	copies := read(t, paths)
	for i, path := range paths {
		t.Run(filepath.Base(filepath.Dir(path)), func(t *testing.T) { check(t, []byte(content(copies[:i+1]))) })
	}
}

func read(t *testing.T, paths []string) (contents []string) {
	t.Helper()
	for _, path := range paths {
		content, err := os.ReadFile(path) //nolint:gosec // One of the repository's own files.
		if err != nil || len(content) == 0 {
			t.Fatalf("%s is empty or unreadable: %v", path, err)
		}
		contents = append(contents, string(content))
	}
	return contents
}

// newParts returns the parts of the current content that no earlier copy has.
func newParts(current string, earlier []string, split func(string) []string) string {
	known := map[string]bool{}
	for _, content := range earlier {
		for _, part := range split(content) {
			known[part] = true
		}
	}
	return strings.Join(slices.DeleteFunc(split(current), func(part string) bool { return known[part] }), "")
}

func lines(content string) []string { return slices.Collect(strings.Lines(content)) }

// documents splits YAML before each separator.
func documents(content string) (all []string) {
	for line := range strings.Lines(content) {
		if len(all) == 0 || strings.HasPrefix(line, "---") {
			all = append(all, "")
		}
		all[len(all)-1] += line
	}
	return all
}

func last(copies []string) string { return copies[len(copies)-1] }

func merged(copies []string) string {
	latest := map[string]string{}
	for _, line := range lines(strings.Join(copies, "")) {
		key, _, _ := strings.Cut(line, ": ")
		latest[key] = line
	}
	return strings.Join(slices.Sorted(maps.Values(latest)), "")
}
