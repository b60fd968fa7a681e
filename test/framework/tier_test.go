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

package framework

import (
	"os/exec"
	"strings"
	"testing"
)

// A library that reached the control plane would take all of its users out of make test.
func TestLibrariesNeedOnlyGo(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "go", "list", "-f", "{{.ImportPath}} {{.Deps}}", "./...").CombinedOutput()
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, out)
	}
	for line := range strings.Lines(string(out)) {
		if library, dependencies, _ := strings.Cut(line, " "); strings.Contains(dependencies, "internal/sandbox/controlplane") {
			t.Errorf("%s depends on internal/sandbox/controlplane; let the suite pass in the client or the binary", library)
		}
	}
}
