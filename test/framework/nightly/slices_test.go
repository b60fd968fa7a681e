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

package nightly

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// patternsByPackage reads slices.txt. It refuses a line that would fail, or test nothing, in a later commit's CI run.
func patternsByPackage(t *testing.T) map[string][]string {
	t.Helper()
	text, err := os.ReadFile("slices.txt")
	if err != nil {
		t.Fatal(err)
	}
	patterns, wellFormed := map[string][]string{}, regexp.MustCompile(`^\S+( \.(/[\w-]+)+)+$`)
	for i, line := range strings.Split(string(text), "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		if !wellFormed.MatchString(line) {
			t.Fatalf("slices.txt:%d: want a line like %q, got %q", i+1, "^TestName$ ./test/name", line)
		}
		words := strings.Fields(line)
		top, sub, _ := strings.Cut(words[0], "/")
		for _, part := range []string{top, sub} {
			if _, err := regexp.Compile(part); err != nil {
				t.Fatalf("slices.txt:%d: %v", i+1, err)
			}
		}
		for _, pkg := range words[1:] {
			if !slices.ContainsFunc(testsOf(t, pkg), regexp.MustCompile(top).MatchString) {
				t.Errorf("slices.txt:%d: %s has no test that matches %s; correct or remove the line", i+1, pkg, top)
			}
			patterns[path.Clean(pkg)] = append(patterns[path.Clean(pkg)], words[0])
		}
	}
	return patterns
}

// testsOf returns the names of a package's tests, without compiling the package.
func testsOf(t *testing.T, pkg string) (names []string) {
	t.Helper()
	dir, declaration := os.DirFS(path.Join("../../..", pkg)), regexp.MustCompile(`\nfunc (Test\w+)`)
	files, err := fs.Glob(dir, "*_test.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		source, err := fs.ReadFile(dir, file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range declaration.FindAllSubmatch(source, -1) {
			names = append(names, string(match[1]))
		}
	}
	return names
}

// callersByPackage returns the names of the functions that call this package.
func callersByPackage(t *testing.T) map[string][]string {
	t.Helper()
	root, callers := os.DirFS("../../.."), map[string][]string{}
	call := regexp.MustCompile(`\bnightly\.[A-Z]\w*[(\[]`)
	for _, dir := range []string{"apis", "cmd", "hack", "internal", "test"} {
		if err := fs.WalkDir(root, dir, func(file string, _ fs.DirEntry, err error) error {
			if err != nil || path.Ext(file) != ".go" {
				return err
			}
			source, err := fs.ReadFile(root, file)
			parts := strings.Split(string(source), "\nfunc ")
			if !strings.Contains(parts[0], `/test/framework/nightly"`) {
				return err
			}
			for _, part := range parts {
				if name, _, _ := strings.Cut(part, "("); call.MatchString(part) {
					callers[path.Dir(file)] = append(callers[path.Dir(file)], name)
				}
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
	}
	return callers
}

func TestSlicesCoverTheTier(t *testing.T) {
	patterns, callers := patternsByPackage(t), callersByPackage(t)
	for pkg, functions := range callers {
		for _, name := range functions {
			// Any test may call a helper, and a pattern with a slash selects only some subtests.
			if !slices.ContainsFunc(patterns[pkg], func(p string) bool {
				return p == "." || strings.HasPrefix(name, "Test") && !strings.Contains(p, "/") && regexp.MustCompile(p).MatchString(name)
			}) {
				t.Errorf("no slice runs all nightly cases of %s in ./%s; add the test to slices.txt, or a line with the pattern . for the package", name, pkg)
			}
		}
	}
	for pkg := range patterns {
		if len(callers[pkg]) == 0 {
			t.Errorf("%s has no nightly cases; remove it from slices.txt", pkg)
		}
	}
}
