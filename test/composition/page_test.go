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

package composition

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// withoutDocker defines the command crossplane for a shell. Its flags replace the containers that
// render and validate would use. The arguments are the CLI, core and the function's address.
const withoutDocker = `crossplane() {
  if [[ $2 == render ]]; then
    %[1]q "$@" --crossplane-binary %[2]q -a render.crossplane.io/runtime=Development -a render.crossplane.io/runtime-development-target=%[3]s
  else
    %[1]q "$@" --crossplane-image=
  fi
}
`

// TestPage runs the render commands of docs/compositions.md, with the files that they name.
func TestPage(t *testing.T) {
	all, err := page.All(shared.root)
	if err != nil {
		t.Fatal(err)
	}
	commands := func(mark string) string {
		for _, b := range all["docs/compositions.md"].Blocks {
			if text := strings.Join(b.Lines, "\n"); b.Info == "sh" && strings.Contains(text, mark) {
				return text
			}
		}
		t.Fatalf("the page has no commands with %s", mark)
		return ""
	}
	const patches, own = "function-patch-and-transform", "function-apiplatform"
	for name, tc := range map[string]struct {
		function, commands, want string
		fails                    bool
	}{
		"Bundle":       {function: patches, commands: commands("orders.yaml"), want: "0 missing schemas, 6 success cases, 0 failure cases"},
		"BrokenBundle": {function: patches, commands: strings.Replace(commands("orders.yaml"), "orders.yaml", "absent.yaml", 1), want: "absent.yaml", fails: true},
		"Access":       {function: own, commands: commands("--required-resources"), want: "\nkind: Subscription\n"},
	} {
		t.Run(name, func(t *testing.T) {
			cmd := exec.CommandContext(t.Context(), "bash", "-c", fmt.Sprintf(withoutDocker, shared.cli, shared.core, shared.addresses[tc.function])+tc.commands)
			cmd.Dir, cmd.Env = shared.root, append(os.Environ(), "HOME="+t.TempDir())
			out, err := cmd.CombinedOutput()
			if (err != nil) != tc.fails || !strings.Contains(string(out), tc.want) {
				t.Errorf("want %q, and a failure to be %t; got %v:\n%s", tc.want, tc.fails, err, out)
			}
		})
	}
}
