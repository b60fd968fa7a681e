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

// Package release gives tests the frozen copies of what earlier releases stored and accepted.
// hack/releases.txt lists the releases, oldest first. Each has a folder in test/testdata/releases,
// which holds only what the earlier folders lack, and never changes.
package release

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Paths in the repository.
const (
	listFile = "hack/releases.txt"
	folders  = "test/testdata/releases"
)

// Freezing returns the folder of the release that make freeze-release is recording, or ""
// in an ordinary test run.
func Freezing(t *testing.T) string {
	t.Helper()
	version := os.Getenv("FREEZE_RELEASE")
	if version == "" {
		return ""
	}
	all := releases(t)
	newest := all[len(all)-1]
	if filepath.Base(newest) != version {
		t.Fatalf("cannot freeze %s: the last release in %s is %s", version, listFile, filepath.Base(newest))
	}
	return newest
}

// Glob returns the paths that match a pattern in the folder of any release, oldest release first.
// The test fails if there is none.
func Glob(t *testing.T, pattern string) []string {
	t.Helper()
	paths := glob(t, releases(t), pattern)
	if len(paths) == 0 {
		t.Fatalf("no release in %s has %s", folders, pattern)
	}
	return paths
}

// Earlier returns the paths that match a pattern in the folders of all releases but the newest,
// which is the release that is being frozen.
func Earlier(t *testing.T, pattern string) []string {
	t.Helper()
	all := releases(t)
	return glob(t, all[:len(all)-1], pattern)
}

func glob(t *testing.T, dirs []string, pattern string) (paths []string) {
	t.Helper()
	for _, dir := range dirs {
		matches, err := filepath.Glob(filepath.Join(dir, pattern))
		if err != nil {
			t.Fatal(err)
		}
		paths = append(paths, matches...)
	}
	return paths
}

// releases returns the folders of all releases, oldest first.
func releases(t *testing.T) (dirs []string) {
	t.Helper()
	repository := root(t)
	all, err := versions(os.DirFS(repository))
	if err != nil {
		t.Fatal(err)
	}
	for _, version := range all {
		dirs = append(dirs, filepath.Join(repository, folders, version))
	}
	return dirs
}

// versions returns the listed versions. The list and the folders must agree, or the tests would
// skip a release without notice.
func versions(repository fs.FS) ([]string, error) {
	list, err := fs.ReadFile(repository, listFile)
	if err != nil {
		return nil, err
	}
	var listed []string
	for line := range strings.Lines(string(list)) {
		columns := strings.Fields(line)
		if len(columns) != 2 || slices.Contains(listed, columns[0]) {
			return nil, fmt.Errorf("%s: want a new version and its commit on each line, got %q", listFile, line)
		}
		version := columns[0]
		if _, err := fs.Stat(repository, folders+"/"+version); err != nil {
			return nil, fmt.Errorf("%s lists %s, which has no folder; run make freeze-release RELEASE=%s: %w", listFile, version, version, err)
		}
		listed = append(listed, version)
	}
	entries, err := fs.ReadDir(repository, folders)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if e.IsDir() && !slices.Contains(listed, e.Name()) {
			return nil, fmt.Errorf("%s does not list the folder %s/%s; add its version and commit, or delete the folder", listFile, folders, e.Name())
		}
	}
	return listed, nil
}

// root returns the repository's folder. Tests run in their package's folder, at any depth below it.
func root(t *testing.T) string {
	t.Helper()
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, listFile)); err == nil {
			return dir
		}
	}
	t.Fatalf("no folder above the working directory has %s", listFile)
	return ""
}
