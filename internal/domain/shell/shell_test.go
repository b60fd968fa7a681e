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

package shell

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestOrdinaryValuesGetNoQuotes(t *testing.T) {
	got := Command(`curl -u %s '%s' "$ROUTER%s" --plan %s`, "ada@example.com", "http://gateway:9090/a", "/v1.0/a_b", "größer-2")
	if want := `curl -u ada@example.com 'http://gateway:9090/a' "$ROUTER/v1.0/a_b" --plan größer-2`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestShellsReadValuesAsText(t *testing.T) {
	// No value has a slash, so a redirection that is wrongly left unquoted stays in the test's folder.
	pieces := append(strings.Split("a1é \t\r\n!\"#$%&'()*+,-.:;<=>?@[\\]^_`{|}~", ""), "$(echo b)", "`echo b`", "$HOME", "{a,b}", "%s", `\'`)
	value := rapid.Map(rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 4), func(p []string) string { return strings.Join(p, "") })
	for _, name := range []string{"sh", "bash", "zsh", "fish"} {
		t.Run(name, func(t *testing.T) {
			program, err := exec.LookPath(name)
			if err != nil {
				t.Skip(err)
			}
			dir := t.TempDir()
			// An unquoted pattern shows only if a file matches it.
			if err := os.WriteFile(filepath.Join(dir, "a"), nil, 0o600); err != nil {
				t.Fatal(err)
			}
			rapid.Check(t, func(t *rapid.T) {
				script, want := `printf '%s\0'`, ""
				for _, v := range rapid.SliceOfN(value, 10, 20).Draw(t, "values") {
					script += Command(` %s --a=%s '"%s: %s' "'%s" %s`, v, v, v, v, v, v)
					want += strings.Join([]string{v, "--a=" + v, `"` + v + ": " + v, "'" + v, v, ""}, "\x00")
				}
				cmd := exec.CommandContext(t.Context(), program, "-c", script)
				cmd.Dir, cmd.Env = dir, []string{"HOME=" + dir, "PATH=" + dir}
				if got, err := cmd.Output(); err != nil || string(got) != want {
					t.Fatalf("%s\nprints %q (%v), want %q", script, got, err, want)
				}
			})
		})
	}
}
