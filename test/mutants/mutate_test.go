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
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// An edit that renames or removes a guard fails here, and not only in make mutants.
func TestMutantsApply(t *testing.T) {
	if err := check("../..", mutants); err != nil {
		t.Error(err)
	}
	names := map[string]bool{}
	for _, m := range mutants {
		if names[m.name] {
			t.Errorf("two mutants are called %s", m.name)
		}
		names[m.name] = true
	}
}

// An edit that renames what a mutant returns fails here.
func TestMutantsCompile(t *testing.T) {
	if err := compile(t.Context(), "../..", mutants); err != nil {
		t.Error(err)
	}
}

func TestCompileNamesBrokenMutant(t *testing.T) {
	for value, want := range map[string]string{"renamed": "undefined: renamed", "1": "cannot use 1", "(": "expected operand"} {
		err := compile(t.Context(), "../..", []mutant{{name: "broken", pkg: "test/mutants", fn: "uses", edit: returns(value)}})
		if got := fmt.Sprint(err); !strings.Contains(got, "mutant broken does not compile") || !strings.Contains(got, want) {
			t.Errorf("a mutant that returns %s: want an error with %q, got %v", value, want, err)
		}
	}
}

func TestCheckNeedsTestThatNamesPromise(t *testing.T) {
	otherPromise, otherTest := mutants[0], mutants[0]
	otherPromise.name, otherPromise.promise = "other-promise", "Z1"
	otherTest.name, otherTest.test = "other-test", "TestMissing"
	err := check("../..", []mutant{otherPromise, otherTest})
	for _, want := range []string{"that names Z1", "has no TestMissing"} {
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("check(...): want an error with %q, got %v", want, err)
		}
	}
}

const header = "// Licence.\npackage p\n"

// shorten leaves a mutated file's functions, with ON before a mutant's name.
var shorten = strings.NewReplacer("// Licence.\npackage p; import mutantos \"os\"\n", "", `mutantos.Getenv("MUTANT") == `, "ON")

func TestMutantsShareAFile(t *testing.T) {
	module := fstest.MapFS{"p/a.go": {Data: []byte(header + "func f() bool { return g() }; func g() bool { return h() }")}}
	mutated, err := mutate(module,
		mutant{name: "a", pkg: "p", fn: "f", edit: returns("true")},
		mutant{name: "b", pkg: "p", fn: "g", edit: forces("h", false)},
		mutant{name: "c", pkg: "p", fn: "f", edit: forces("g", true)},
	)
	const want = `func f() bool { if ON"a" { return true }; return (ON"c" || g()) }; func g() bool { return (!(ON"b") && h()) }`
	if got := shorten.Replace(string(mutated["p/a.go"])); err != nil || got != want {
		t.Errorf("mutate(...): want %s, got %s and error %v", want, got, err)
	}
}

func TestMutate(t *testing.T) {
	module := fstest.MapFS{
		"p/a_test.go": {Data: []byte(header + "func owns() {}")},
		"p/b.go":      {Data: []byte(header + "func owns(a, b int) (int, error) { return 0, nil }")},
		"p/c.go":      {Data: []byte(header + "func (s *set[K, V]) owns() bool { return !s.has(1) || has(2) && s.open }")},
	}
	type args struct {
		fn   string
		edit edit
	}
	type want struct{ Path, Source, Err string }
	cases := map[string]struct {
		reason string
		args   args
		want   want
	}{
		"Returns": {
			reason: "A function is found outside the test files, and can return a parameter.",
			args:   args{"owns", returns("$2", "nil")},
			want:   want{Path: "p/b.go", Source: `func owns(a, b int) (int, error) { if ON"m" { return b, nil }; return 0, nil }`},
		},
		"ForcesCalls": {
			reason: "A method is found by its receiver's type, and each call is forced.",
			args:   args{"set.owns", forces("has", true)},
			want:   want{Path: "p/c.go", Source: `func (s *set[K, V]) owns() bool { return !(ON"m" || s.has(1)) || (ON"m" || has(2)) && s.open }`},
		},
		"ForcesField": {
			reason: "A field is forced like a call.",
			args:   args{"set.owns", forces("open", false)},
			want:   want{Path: "p/c.go", Source: `func (s *set[K, V]) owns() bool { return !s.has(1) || has(2) && (!(ON"m") && s.open) }`},
		},
		"FunctionRenamed": {
			reason: "A missing function is an error that says what to do.",
			args:   args{"list.owns", returns("true")},
			want:   want{Err: "p has no function list.owns; if it was renamed, edit test/mutants/mutants.go"},
		},
		"CallRemoved": {
			reason: "A mutant that would change nothing is an error.",
			args:   args{"owns", forces("has", true)},
			want:   want{Err: "owns in p/b.go does not use has"},
		},
		"ResultAdded": {
			reason: "Another number of results is noticed without compiling.",
			args:   args{"owns", returns("0")},
			want:   want{Err: "owns in p/b.go has 2 results, not 1"},
		},
		"ParameterRemoved": {
			reason: "A missing parameter is noticed without compiling.",
			args:   args{"owns", returns("$3", "nil")},
			want:   want{Err: "owns in p/b.go has no parameter $3"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			mutated, err := mutate(module, mutant{name: "m", pkg: "p", fn: tc.args.fn, edit: tc.args.edit})
			var got want
			for path, source := range mutated {
				got = want{Path: path, Source: shorten.Replace(string(source))}
			}
			if err != nil {
				got.Err = err.Error()
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s\nmutate(...): -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

func TestFailedTest(t *testing.T) {
	cases := map[string]struct{ reason, out, want string }{
		"Assertion": {
			reason: "The failed subtest is reported.",
			out:    "--- FAIL: TestA (0.01s)\n    --- FAIL: TestA/Case (0.00s)\n        a_test.go:1: wrong\nFAIL\n",
			want:   "TestA/Case",
		},
		"Exit":  {reason: "An exit without a failed test is no assertion.", out: "cannot start etcd\n"},
		"Panic": {reason: "A panic is no assertion.", out: "--- FAIL: TestA (0.00s)\npanic: runtime error\n"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got, err := failedTest([]byte(tc.out))
			if got != tc.want || (err != nil) != (tc.want == "") {
				t.Errorf("%s\nfailedTest(...): want %q, got %q and error %v", tc.reason, tc.want, got, err)
			}
		})
	}
}
