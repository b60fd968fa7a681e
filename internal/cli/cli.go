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
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/access"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/diff"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/export"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/leaked"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/openapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/whose"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/why"
)

// commands are listed by --help in this order.
type commands struct {
	Export  export.Command  `cmd:"" help:"Write the objects of a gateway as manifests."`
	Convert convert.Command `cmd:"" help:"Convert the operator's objects, the gateway's files and ap files to manifests."`
	Diff    diff.Command    `cmd:"" help:"Show what applying manifests would do at the gateway."`
	OpenAPI openapi.Command `cmd:"" help:"Make a RestApi from an OpenAPI document." name:"openapi"`
	Doctor  doctor.Command  `cmd:"" help:"Check a gateway, and say how to fix each finding."`
	Whose   whose.Command   `cmd:"" credential:"" help:"Name the owner of the token or key on standard input."`
	Leaked  leaked.Command  `cmd:"" credential:"" help:"End a leaked token or key for good."`
	Why     why.Command     `cmd:"" credential:"" help:"Say what the gateway will do with a call, and how to fix a refusal."`
	Access  access.Command  `cmd:"" help:"List, approve and deny the accesses to your APIProducts."`

	Completion command.Completion `cmd:"" help:"Print a script for shell completion."`
}

// Run runs the plugin, and returns its exit code.
func Run(ctx context.Context, p command.Process) int {
	return command.Run(ctx, &commands{}, p)
}
