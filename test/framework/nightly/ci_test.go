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
	"regexp"
	"testing"
)

func TestCIListsEachFailedCommand(t *testing.T) {
	// Only the races and the slice fail. The other programs are here so that the script installs nothing.
	const program = "#!/bin/sh\ncase $1 in test-race | test-slice) exit 1 ;; esac\n"
	bin := t.TempDir()
	for _, name := range []string{"make", "git", "curl", "jq", "npm", "openssl", "micromamba"} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte(program), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))

	out, err := exec.CommandContext(t.Context(), "../../../.ci/run").CombinedOutput()
	if want := regexp.MustCompile(`failed:\n  make test-race\n  make test-slice SLICE=\d+\n$`); err == nil || !want.Match(out) {
		t.Errorf("want a failure that ends with both commands, got %v after:\n%s", err, out)
	}
}
