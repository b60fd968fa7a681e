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
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A suite is a folder with the mutated files, and a test binary for each package of the mutants' tests.
type suite string

func (s suite) path(file string) string {
	return filepath.Join(string(s), strings.ReplaceAll(file, "/", "-"))
}

// prepare builds the test binaries, and runs the mutants' tests with no mutant switched on. A test that always fails
// would seem to notice every mutant.
func (s suite) prepare(ctx context.Context, all []mutant) error {
	overlay, err := s.writeOverlay(all)
	if err != nil {
		return err
	}
	patterns := map[string][]string{}
	for _, m := range all {
		patterns[m.testPackage()] = append(patterns[m.testPackage()], m.pattern())
	}
	for _, pkg := range slices.Sorted(maps.Keys(patterns)) {
		cmd := exec.CommandContext(ctx, "go", "test", "-c", "-vet=off", "-ldflags=-w", "-overlay="+overlay, "-o", s.path(pkg), "./"+pkg) //nolint:gosec // The arguments come from mutants.go.
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("cannot build the tests of %s: %w\n%s", pkg, err, out)
		}
		if out, err := s.test(ctx, pkg, strings.Join(patterns[pkg], "|"), ""); err != nil {
			return fmt.Errorf("the tests of %s fail without a mutant: %w\n%s", pkg, err, out)
		}
	}
	return nil
}

// writeOverlay returns the value of go's flag -overlay.
func (s suite) writeOverlay(all []mutant) (string, error) {
	mutated, err := mutate(os.DirFS("."), all...)
	if err != nil {
		return "", err
	}
	replace := map[string]string{}
	for file, source := range mutated {
		replace[file] = s.path(file)
		if err := os.WriteFile(replace[file], source, 0o600); err != nil {
			return "", err
		}
	}
	overlay, err := json.Marshal(struct{ Replace map[string]string }{replace})
	if err != nil {
		return "", err
	}
	return s.path("overlay.json"), os.WriteFile(s.path("overlay.json"), overlay, 0o600)
}

// try runs a mutant's test with that mutant switched on, and returns the test or subtest that failed.
func (s suite) try(ctx context.Context, m mutant) (string, error) {
	out, err := s.test(ctx, m.testPackage(), m.pattern(), m.name)
	if err == nil {
		return "", fmt.Errorf("%s does not fail: %s", m.test, bytes.TrimSpace(out))
	}
	return failedTest(out)
}

func (s suite) test(ctx context.Context, pkg, pattern, mutant string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, s.path(pkg), "-test.failfast", "-test.timeout=5m", "-test.run="+pattern) //nolint:gosec // The arguments come from mutants.go.
	cmd.Dir = pkg
	// A property test must try the same cases in each run, and need not shrink or save a failure.
	cmd.Env = append(cmd.Environ(), activeMutant+"="+mutant, "RAPID_SEED=1", "RAPID_SHRINKTIME=1s", "RAPID_NOFAILFILE=true")
	return cmd.CombinedOutput()
}

var (
	failure = regexp.MustCompile(`(?m)^\s*--- FAIL: (\S+)`)
	crash   = regexp.MustCompile(`(?m)^(panic|fatal error): `)
)

// failedTest returns the last failed test in the output of go test. A panic or a timeout does not count,
// because it does not show that an assertion covers the guard.
func failedTest(out []byte) (string, error) {
	failures := failure.FindAllSubmatch(out, -1)
	if len(failures) == 0 || crash.Match(out) {
		return "", fmt.Errorf("the mutant crashes the test:\n%s", out)
	}
	return string(failures[len(failures)-1][1]), nil
}
