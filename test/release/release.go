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

// Package release gives tests the frozen copies of what earlier releases stored and
// accepted. They are in test/testdata/releases, a folder for each release, and never change.
package release

import (
	"os"
	"path/filepath"
	"testing"
)

// Freezing returns the folder of the release that make freeze-release is recording, or ""
// in an ordinary test run.
func Freezing(t *testing.T) string {
	t.Helper()
	name := os.Getenv("FREEZE_RELEASE")
	if name == "" {
		return ""
	}
	return filepath.Join(folder(t), name)
}

// Glob returns the paths that match a pattern in the folder of any release. The test fails
// if there is none.
func Glob(t *testing.T, pattern string) []string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(folder(t), "*", pattern))
	if err != nil || len(paths) == 0 {
		t.Fatalf("no release in %s has %s: %v", folder(t), pattern, err)
	}
	return paths
}

// Each runs check on every release's copy of a file, in a subtest named after the release.
// While a release is being frozen, current supplies the content of its copy.
func Each(t *testing.T, file string, current func() []byte, check func(t *testing.T, frozen []byte)) {
	t.Helper()
	if dir := Freezing(t); dir != "" {
		if err := os.WriteFile(filepath.Join(dir, file), current(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, path := range Glob(t, file) {
		t.Run(filepath.Base(filepath.Dir(path)), func(t *testing.T) {
			frozen, err := os.ReadFile(path) //nolint:gosec // One of the repository's own files.
			if err != nil || len(frozen) == 0 {
				t.Fatalf("%s is empty or unreadable: %v", path, err)
			}
			check(t, frozen)
		})
	}
}

// folder holds all releases. Tests run in their package's folder, at any depth below it.
func folder(t *testing.T) string {
	t.Helper()
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		releases := filepath.Join(dir, "test", "testdata", "releases")
		if _, err := os.Stat(releases); err == nil {
			return releases
		}
	}
	t.Fatal("no folder above the working directory has test/testdata/releases")
	return ""
}
