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

// Package whose is the command that names the owner of a token or key.
package whose

import (
	"context"
	"encoding/json"
	"fmt"
	"io"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
)

// Command is kubectl apiplatform whose.
type Command struct {
	Output string `default:"text" enum:"text,json" help:"Format: text or json." short:"o"`
}

// Help has the details for --help.
func (*Command) Help() string {
	return `Searches all namespaces or, if you may not, that of -n. Standard input is the value, or up to 64 KiB of the text in which it was found, such as a curl command, a URL, JSON or a Secret's base64. The value is never printed. The exit code is 1 if no owner is found.

Examples:

	kubectl apiplatform whose
	kubectl apiplatform whose -n shop -o json < token.txt`
}

// Run looks up the credential on standard input.
func (c *Command) Run(ctx context.Context, env *command.Env) error {
	cluster, err := connect.Cluster(env)
	if err != nil {
		return err
	}
	pasted, err := credential.Read(ctx, env)
	if err != nil {
		return err
	}
	found, err := credential.Find(ctx, cluster, connect.Namespace(env), pasted)
	if err != nil {
		return err
	}
	if c.Output == "json" {
		encoder := json.NewEncoder(env.Stdout)
		encoder.SetIndent("", "  ")
		if err := encoder.Encode(found); err != nil {
			return fmt.Errorf("cannot write the result: %w", err)
		}
	} else {
		for _, m := range found.Matches {
			write(env.Stdout, m)
		}
	}
	return found.Report(env.Log)
}

var leakStates = map[v1alpha1.LeakState]string{
	v1alpha1.LeakReported:  "reported, but the gateway may still accept the value",
	v1alpha1.LeakSuspended: "the gateway has the value, and has suspended it",
	v1alpha1.LeakRemoved:   "the gateway does not have the value for this resource",
}

func write(w io.Writer, m credential.Match) {
	value, access := string(m.Value.Role), ""
	if m.Value.Secret != "" {
		value += fmt.Sprintf(", in key %s of Secret %s", m.Value.Key, m.Value.Secret)
	}
	if m.Access != nil {
		access = m.Access.String()
	}
	fmt.Fprintln(w, terminal.Safe(m.String()))
	for _, line := range [][2]string{
		{"Access", access}, {"Product", m.Product}, {"API", m.API}, {"Plan", m.Plan}, {"State", m.State}, {"Value", value}, {"Leak", leakStates[m.Value.Leak]},
	} {
		if line[1] != "" {
			fmt.Fprintf(w, "  %-8s %s\n", line[0]+":", terminal.Safe(line[1]))
		}
	}
}
