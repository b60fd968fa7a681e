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

// Package clitest runs a command of the plugin in process.
package clitest

import (
	"os"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
)

// Options of a run. Without Cluster or a KUBECONFIG in Env, there is no cluster.
type Options struct {
	Cluster client.Reader
	Env     map[string]string
	Stdin   string
}

// A Result of a run.
type Result struct {
	Code           int
	Stdout, Stderr string
}

// Run runs the command whose kong struct is C. The arguments are those after the command's name.
func Run[C any](t testing.TB, o Options, args ...string) Result {
	t.Helper()
	var commands struct {
		Command C `cmd:""`
	}
	var stdout, stderr strings.Builder
	code := command.Run(t.Context(), &commands, command.Process{
		Version: "test", Args: append([]string{"command"}, args...), Cluster: o.Cluster,
		Stdin: strings.NewReader(o.Stdin), Stdout: &stdout, Stderr: &stderr,
		Getenv: func(name string) string {
			if name == "KUBECONFIG" && o.Env[name] == "" {
				return os.DevNull // Not the developer's own cluster.
			}
			return o.Env[name]
		},
	})
	return Result{Code: code, Stdout: stdout.String(), Stderr: stderr.String()}
}
