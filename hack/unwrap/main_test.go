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
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestUnwrap(t *testing.T) {
	for text, want := range map[string]string{
		"One line.":                               "One line.",
		"Two\nlines.":                             "Two lines.",
		"A first\nparagraph.\n\nA second\none.":   "A first paragraph.\n\nA second one.",
		"Either:\n- one\n  thing\n- another":      "Either:\n- one thing\n- another",
		"Steps:\n\n  1. one\n     step\n  2. two": "Steps:\n\n  1. one step\n  2. two",
	} {
		if got := unwrap(text); got != want {
			t.Errorf("unwrap(%q): got %q, want %q", text, got, want)
		}
	}
}

func TestOnlyDescriptionsChange(t *testing.T) {
	const before = "---\nproperties:\n  description:\n    default: |-\n      a\n      b\n    description: |-\n      c\n      d\n    maximum: 9007199254740992\n"
	const want = "---\nproperties:\n  description:\n    default: |-\n      a\n      b\n    description: c d\n    maximum: 9007199254740992\n"
	if got, err := unwrapCRD([]byte(before)); err != nil || string(got) != want {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestShippedCRDsSayHowToOrphan(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("..", "..", "package", "crds", "gateway.*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no CRDs: %v", err)
	}
	for _, f := range files {
		crd, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		text := strings.Join(strings.Fields(string(crd)), " ")
		if !strings.Contains(text, "no deletionPolicy") || !strings.Contains(text, "[Observe, Create, Update, LateInitialize]") || strings.Contains(text, "BETA FIELD") {
			t.Errorf("managementPolicies in %s does not say how to orphan", f)
		}
	}
}

func TestShippedCRDsAreUnwrapped(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("..", "..", "package", "crds", "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no CRDs: %v", err)
	}
	for _, f := range files {
		crd, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := unwrapCRD(crd); err != nil || !bytes.Equal(got, crd) {
			t.Errorf("%s has wrapped descriptions; run make generate: %v", f, err)
		}
	}
}
