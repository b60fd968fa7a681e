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

package cli

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
)

func TestArguments(t *testing.T) {
	cases := map[string]struct {
		args           []string
		code           int
		stdout, stderr string
	}{
		"None":             {stdout: "Usage: kubectl apiplatform <command>"},
		"Version":          {args: []string{"--version"}, stdout: "v1.2.3\n"},
		"Examples":         {args: []string{"export", "--help"}, stdout: "Examples:"},
		"Typo":             {args: []string{"exprot"}, code: command.ExitFailure, stderr: `did you mean "export"`},
		"NoPasswordFlag":   {args: []string{"export", "--password=x"}, code: command.ExitFailure, stderr: "unknown flag --password"},
		"NoTokenArgument":  {args: []string{"whose", "s3cret"}, code: command.ExitFailure, stderr: "are not shown"},
		"NoTokenAfterName": {args: []string{"leaked", "gwsub/a", "s3cret"}, code: command.ExitFailure, stderr: "are not shown"},
		"CompleteCommand":  {args: []string{"__complete", "-n", "shop", "ex"}, stdout: "export\t"},
		"CompleteNested":   {args: []string{"__complete", "access", "ap"}, stdout: "approve\t"},
		"CompleteFlag":     {args: []string{"__complete", "export", "--man"}, stdout: "--manage\t"},
		"CompleteChoice":   {args: []string{"__complete", "completion", "z"}, stdout: "zsh\n"},
		"CompleteFile":     {args: []string{"__complete", "convert", "-f", ""}, stdout: ":0\n"},
		"ScriptForKubectl": {args: []string{"completion", "kubectl"}, stdout: `exec kubectl-apiplatform __complete "$@"`},
		"ScriptForBash":    {args: []string{"completion", "bash"}, stdout: "__start_kubectl-apiplatform"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			var stdout, stderr strings.Builder
			code := Run(t.Context(), command.Process{Version: "v1.2.3", Args: tc.args, Getenv: func(string) string { return "" }, Stdout: &stdout, Stderr: &stderr})
			if code != tc.code || !strings.Contains(stdout.String(), tc.stdout) || !strings.Contains(stderr.String(), tc.stderr) {
				t.Errorf("got %d, %q and %q, want %d, %q and %q", code, &stdout, &stderr, tc.code, tc.stdout, tc.stderr)
			}
		})
	}
}
