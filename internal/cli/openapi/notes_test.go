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

package openapi

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSpecNotes(t *testing.T) {
	const note = "spec.forProvider.upstream.main.url has a path that ends in a slash"
	created := run(t, pets, "--upstream", "http://pets/v1/")
	if created.Code != 0 || !strings.Contains(created.Stderr, note) || !strings.Contains(created.Stdout, "http://pets/v1/\n") {
		t.Fatalf("got %+v", created)
	}
	file := filepath.Join(t.TempDir(), "api.yaml")
	if err := os.WriteFile(file, []byte(created.Stdout), 0o600); err != nil {
		t.Fatal(err)
	}
	if edited := run(t, pets, "--into", file); edited.Code != 0 || !strings.Contains(edited.Stderr, note) {
		t.Errorf("with --into: %+v", edited)
	}
}
