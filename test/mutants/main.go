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

// Command mutants checks that the tests notice a missing guard. It disables one guard at a time,
// and expects a test to fail that names the broken promise.
//
//	go run ./test/mutants [--check] [name…]
//
// It first checks that the functions and tests in mutants.go exist, and that each mutant compiles;
// --check stops there. The working tree stays unchanged, because the compiler reads the mutated
// file from an overlay.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/test/promises"
)

func main() {
	checkOnly := flag.Bool("check", false, "only check that the mutants still apply to the code, and compile")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx, flag.Args(), *checkOnly)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, names []string, checkOnly bool) error {
	chosen, err := choose(mutants, names)
	if err != nil {
		return err
	}
	if err := check(".", chosen); err != nil {
		return err
	}
	if err := compile(ctx, ".", chosen); err != nil {
		return err
	}
	if checkOnly {
		fmt.Printf("%d mutants apply and compile\n", len(chosen))
		return nil
	}
	if err := passUnmutated(ctx, chosen); err != nil {
		return err
	}
	noticed := 0
	for _, m := range chosen {
		start := time.Now()
		test, err := m.try(ctx)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		took := time.Since(start).Round(time.Second)
		if err != nil {
			fmt.Printf("%-32s NOT NOTICED (%s): %s\n", m.name, took, err)
			continue
		}
		noticed++
		fmt.Printf("%-32s breaks %-3s noticed by %s (%s)\n", m.name, m.promise, test, took)
	}
	if noticed < len(chosen) {
		return fmt.Errorf("only %d of %d mutants were noticed", noticed, len(chosen))
	}
	fmt.Printf("%d mutants were noticed\n", noticed)
	return nil
}

// choose returns the named mutants, or all if there are no names.
func choose(all []mutant, names []string) ([]mutant, error) {
	if len(names) == 0 {
		return all, nil
	}
	var chosen []mutant
	for _, name := range names {
		i := slices.IndexFunc(all, func(m mutant) bool { return m.name == name })
		if i < 0 {
			return nil, fmt.Errorf("there is no mutant %q", name)
		}
		chosen = append(chosen, all[i])
	}
	return chosen, nil
}

// check reports, without compiling, each mutant that does not apply to the module at root, or
// whose test does not name its promise.
func check(root string, all []mutant) error {
	named, err := promises.ByTest(root)
	if err != nil {
		return err
	}
	var errs []error
	for _, m := range all {
		if _, _, err := m.apply(os.DirFS(root)); err != nil {
			errs = append(errs, fmt.Errorf("mutant %s: %w", m.name, err))
		}
		test, _, _ := strings.Cut(m.test, "/")
		if !slices.Contains(named[m.testPackage()+"."+test], m.promise) {
			errs = append(errs, fmt.Errorf("mutant %s: %s has no %s that names %s", m.name, m.testPackage(), test, m.promise))
		}
	}
	return errors.Join(errs...)
}

// passUnmutated runs the mutants' tests on the real code. A test that always fails would seem to
// notice every mutant.
func passUnmutated(ctx context.Context, all []mutant) error {
	patterns := map[string][]string{}
	for _, m := range all {
		patterns[m.testPackage()] = append(patterns[m.testPackage()], m.pattern())
	}
	for _, pkg := range slices.Sorted(maps.Keys(patterns)) {
		if out, err := goTest(ctx, pkg, strings.Join(patterns[pkg], "|")); err != nil {
			return fmt.Errorf("the tests of %s fail without a mutant: %w\n%s", pkg, err, out)
		}
	}
	return nil
}

// try runs the mutant's test on the mutated code, and returns the test or subtest that failed.
func (m mutant) try(ctx context.Context) (string, error) {
	file, source, err := m.apply(os.DirFS("."))
	if err != nil {
		return "", err
	}
	dir, err := os.MkdirTemp("", "mutant-")
	if err != nil {
		return "", err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	mutated, overlay := filepath.Join(dir, "mutated.go"), filepath.Join(dir, "overlay.json")
	replace, err := json.Marshal(map[string]map[string]string{"Replace": {file: mutated}})
	if err != nil {
		return "", err
	}
	if err := errors.Join(os.WriteFile(mutated, source, 0o600), os.WriteFile(overlay, replace, 0o600)); err != nil {
		return "", err
	}
	out, err := goTest(ctx, m.testPackage(), m.pattern(), "-overlay="+overlay)
	if err == nil {
		return "", fmt.Errorf("%s does not fail: %s", m.test, bytes.TrimSpace(out))
	}
	return failedTest(out)
}

var (
	failure = regexp.MustCompile(`(?m)^\s*--- FAIL: (\S+)`)
	crash   = regexp.MustCompile(`(?m)^(panic|fatal error): `)
)

// failedTest returns the last failed test in the output of go test. A build error, a panic or a
// timeout does not count, because it does not show that an assertion covers the guard.
func failedTest(out []byte) (string, error) {
	failures := failure.FindAllSubmatch(out, -1)
	if len(failures) == 0 || crash.Match(out) {
		return "", fmt.Errorf("the mutant does not build, or crashes the test:\n%s", out)
	}
	return string(failures[len(failures)-1][1]), nil
}

func goTest(ctx context.Context, pkg, pattern string, flags ...string) ([]byte, error) {
	args := append([]string{"test", "-vet=off", "-failfast", "-count=1", "-timeout=5m", "-run=" + pattern}, flags...)
	cmd := exec.CommandContext(ctx, "go", append(args, "./"+pkg)...) //nolint:gosec // The arguments come from mutants.go.
	// A property test must try the same cases in each run, and need not shrink or save a failure.
	cmd.Env = append(os.Environ(), "RAPID_SEED=1", "RAPID_SHRINKTIME=1s", "RAPID_NOFAILFILE=true")
	return cmd.CombinedOutput()
}
