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

package life

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/leaked"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/whose"
)

// RunPlugin pipes a value into the command leaked or whose. The output of a command that has failed includes its errors.
func RunPlugin(ctx context.Context, kube client.Client, value string, args ...string) (code int, output string) {
	var commands struct {
		Leaked leaked.Command `cmd:""`
		Whose  whose.Command  `cmd:""`
	}
	var stdout, stderr strings.Builder
	code = command.Run(ctx, &commands, command.Process{
		Args: args, Cluster: kube, Stdin: strings.NewReader(value), Stdout: &stdout, Stderr: &stderr, Getenv: func(string) string { return "" },
	})
	if code > 1 {
		stdout.WriteString(stderr.String())
	}
	return code, stdout.String()
}
