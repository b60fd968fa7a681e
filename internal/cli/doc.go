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

// Package cli is the kubectl plugin. Package connect makes its only clients, and their transports refuse
// every method but GET. The exceptions are the PATCH by which leaked annotates a resource or access edits a
// product, and the SelfSubjectReview by which access learns the user's name.
//
// Each command is a package below this one, with a kong struct that is listed in cli.go:
//
//	type Command struct {
//		connect.Flags `embed:""` // Only if the command reads a gateway.
//	}
//
//	func (*Command) Help() string { return "Details.\n\nExamples:\n\n\tkubectl apiplatform …" }
//
//	func (c *Command) Run(ctx context.Context, env *command.Env) error {
//		gw, err := c.Gateway(ctx, env)
//		…
//	}
//
// Run writes its result to env.Stdout and all else to env.Log. It returns nil, or
// command.ErrFindings for exit code 1, or an error, which is printed and gives exit code 2. The shell
// completes file names for a flag with type:"path", or with the placeholder FILE or PATH.
//
// The commands share these packages:
//
//	command    Env, the flags of kubectl, parsing and exit codes
//	terminal   warnings, progress, colours, and text that is safe to print
//	connect    read-only clients of the gateway and the cluster
//	inventory  all objects of a gateway, and the cluster's managed resources
//	credential a pasted token or key, and the resources that have it
//	input      users' files, as people save them
//	manifest   objects as YAML, and valid names
//	schema     the API server's validation of a manifest, without a cluster
//	clitest    runs a command in process, for tests
//
// Conversion and comparison are in internal/domain/translate, which the controllers use too. Package diff runs
// the controllers' own Observe.
package cli
