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
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// runCI runs .ci/run with a shell script in place of make.
func runCI(t *testing.T, script string) (string, error) {
	t.Helper()
	bin := t.TempDir()
	// The other programs are here so that .ci/run installs nothing.
	for name, body := range map[string]string{"make": script, "git": "", "curl": "", "jq": "", "npm": "", "openssl": "", "micromamba": ""} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+body+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	out, err := exec.CommandContext(t.Context(), "../../../.ci/run").CombinedOutput()
	return string(out), err
}

func TestCIListsEachFailedCommand(t *testing.T) {
	out, err := runCI(t, "case $1 in test-race | test-e2e) exit 1 ;; esac")
	if err == nil || !strings.HasSuffix(out, "failed:\n  make test-race\n  make test-e2e\n") {
		t.Errorf("want a failure that ends with both commands, got %v after:\n%s", err, out)
	}
}

// Only targets with fixed cases run, so that a commit gets the same result on every day.
func TestCIRunsNoNightlyTarget(t *testing.T) {
	if out, err := runCI(t, "case $1 in lint | test | test-race | test-integration | test-e2e) ;; *) exit 1 ;; esac"); err != nil {
		t.Errorf("%v after:\n%s", err, out)
	}
}
