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

// Package nightly tells what make test-all leaves to make test-nightly, which sets NIGHTLY=1: the
// repeats of a story on other versions and generations, and most random cases.
package nightly

import (
	"crypto/sha256"
	"maps"
	"os"
	"slices"
	"testing"
)

// On reports whether this is a nightly run.
func On() bool { return os.Getenv("NIGHTLY") == "1" }

// Only skips a test unless this is a nightly run. The reason names what make test-all runs in its
// place. Such a test does not count for a promise of the specification.
func Only(t *testing.T, reason string) {
	t.Helper()
	if !On() {
		t.Skipf("runs with NIGHTLY=1: %s", reason)
	}
}

// Else returns the first value in a nightly run, and the second in any other.
func Else[T any](nightly, otherwise T) T {
	if On() {
		return nightly
	}
	return otherwise
}

// OneOf returns all variants of a test in a nightly run, and one in any other. The test's name
// chooses it: each run makes the same choice, and the tests of a suite cover all variants.
func OneOf[T any](t *testing.T, variants map[string]T) map[string]T {
	if On() {
		return variants
	}
	names := slices.Sorted(maps.Keys(variants))
	name := names[int(sha256.Sum256([]byte(t.Name()))[0])%len(names)]
	return map[string]T{name: variants[name]}
}

// AllOr returns all variants of a test in a nightly run, and the named variants in any other.
func AllOr[T any](variants map[string]T, names ...string) map[string]T {
	named := map[string]T{}
	for _, name := range names {
		v, ok := variants[name]
		if !ok {
			panic("nightly: the test has no variant " + name)
		}
		named[name] = v
	}
	return Else(variants, named)
}
