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
// files from an overlay. Each package's tests are built once, with a switch for each mutant.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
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
	dir, err := os.MkdirTemp("", "mutants-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	tests := suite(dir)
	if err := tests.prepare(ctx, chosen); err != nil {
		return err
	}
	noticed := 0
	for _, m := range chosen {
		start := time.Now()
		test, err := tests.try(ctx, m)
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
		if _, err := mutate(os.DirFS(root), m); err != nil {
			errs = append(errs, fmt.Errorf("mutant %s: %w", m.name, err))
		}
		test, _, _ := strings.Cut(m.test, "/")
		if !slices.Contains(named[m.testPackage()+"."+test], m.promise) {
			errs = append(errs, fmt.Errorf("mutant %s: %s has no %s that names %s", m.name, m.testPackage(), test, m.promise))
		}
	}
	return errors.Join(errs...)
}
