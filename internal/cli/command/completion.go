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

package command

import (
	"io"
	"strings"

	"github.com/alecthomas/kong"
	"github.com/spf13/cobra"
)

// kubectl completes the arguments of a plugin by cobra's protocol, so completion is left to a cobra
// command that mirrors the kong model.

// Completion is kubectl apiplatform completion.
type Completion struct {
	Shell string `arg:"" enum:"kubectl,bash,zsh,fish" help:"One of ${enum}."`
}

// Help is the text of --help.
func (*Completion) Help() string {
	return `The script for kubectl lets kubectl's own completion complete "kubectl apiplatform". The others complete "kubectl-apiplatform".

Examples:

	# For kubectl, in any shell. The folder must be on the PATH.
	kubectl apiplatform completion kubectl > ~/bin/kubectl_complete-apiplatform
	chmod +x ~/bin/kubectl_complete-apiplatform

	# For the binary's own name, in this shell.
	source <(kubectl-apiplatform completion bash)`
}

const program = "kubectl-apiplatform"

// Run prints the script.
func (c *Completion) Run(env *Env) error {
	root := &cobra.Command{Use: program}
	switch c.Shell {
	case "bash":
		return root.GenBashCompletionV2(env.Stdout, true)
	case "zsh":
		return root.GenZshCompletion(env.Stdout)
	case "fish":
		return root.GenFishCompletion(env.Stdout, true)
	default:
		_, err := io.WriteString(env.Stdout, "#!/bin/sh\nexec "+program+" "+cobra.ShellCompRequestCmd+" \"$@\"\n")
		return err
	}
}

func asksForCompletion(args []string) bool {
	return args[0] == cobra.ShellCompRequestCmd || args[0] == cobra.ShellCompNoDescRequestCmd
}

func complete(model *kong.Application, p Process) int {
	root := mirror(model.Node)
	root.Use, root.CompletionOptions.DisableDefaultCmd = program, true
	root.SetHelpCommand(&cobra.Command{Hidden: true})
	root.SetArgs(p.Args)
	root.SetOut(p.Stdout)
	root.SetErr(io.Discard)
	if root.Execute() != nil {
		return ExitFailure
	}
	return ExitOK
}

func mirror(node *kong.Node) *cobra.Command {
	c := &cobra.Command{Use: node.Name, Short: node.Help, Hidden: node.Hidden, Run: func(*cobra.Command, []string) {}, ValidArgsFunction: cobra.NoFileCompletions}
	for _, f := range node.Flags {
		short := ""
		if f.Short != 0 {
			short = string(f.Short)
		}
		help, _, _ := strings.Cut(f.Help, ". ")
		switch flags := c.PersistentFlags(); {
		case f.IsBool():
			flags.BoolP(f.Name, short, false, help)
		case f.IsCumulative():
			flags.StringArrayP(f.Name, short, nil, help)
		default:
			flags.StringP(f.Name, short, "", help)
		}
		_ = c.RegisterFlagCompletionFunc(f.Name, choices(f.Value)) // It fails only for an unknown or repeated flag.
	}
	if len(node.Positional) > 0 {
		c.ValidArgsFunction = choices(node.Positional[0])
	}
	for _, child := range node.Children {
		c.AddCommand(mirror(child))
	}
	return c
}

func choices(v *kong.Value) cobra.CompletionFunc {
	switch {
	case v.Enum != "":
		return cobra.FixedCompletions(v.EnumSlice(), cobra.ShellCompDirectiveNoFileComp)
	case v.Tag.Type == "path", v.Flag == nil, strings.Contains(v.Flag.PlaceHolder, "FILE"), v.Flag.PlaceHolder == "PATH":
		return cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault)
	default:
		return cobra.NoFileCompletions
	}
}
