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

// Package command parses the plugin's arguments, runs a command and turns its result into an exit code.
package command

import (
	"context"
	"errors"
	"io"

	"github.com/alecthomas/kong"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
)

// Exit codes, as kubectl diff has them.
const (
	ExitOK       = 0
	ExitFindings = 1
	ExitFailure  = 2
)

// ErrFindings means that a command ran to its end, and has already reported differences, findings
// or objects that it could not handle.
var ErrFindings = errors.New("the command reported findings")

// ErrReported means that a command failed, and has already said why.
var ErrReported = errors.New("the command reported a failure")

// A Process is everything that the plugin gets from the operating system.
type Process struct {
	Version        string
	Args           []string
	Getenv         func(name string) string
	Stdin          io.Reader
	Stdout, Stderr io.Writer

	// Cluster takes the place of the kubeconfig's cluster, if it is set.
	Cluster client.Reader
}

// KubeFlags are the flags that all commands share with kubectl.
type KubeFlags struct {
	Kubeconfig string   `help:"Path of the kubeconfig. Default: as for kubectl." placeholder:"FILE" type:"path"`
	Context    string   `help:"Context of the kubeconfig." placeholder:"NAME"`
	As         string   `help:"User to impersonate in the cluster." placeholder:"USER"`
	AsGroup    []string `help:"Group to impersonate in the cluster. Can be repeated." placeholder:"GROUP" sep:"none"`
	Namespace  string   `help:"Namespace of the managed resources or APIProducts, and of a ProviderConfig. Default: that of the context." placeholder:"NAME" short:"n"`
}

// An Env is what a command runs in.
type Env struct {
	Process
	KubeFlags

	// Log writes to standard error.
	Log *terminal.Log
	// Colors are for standard output.
	Colors terminal.Colors
}

type globalFlags struct {
	KubeFlags

	Version kong.VersionFlag `help:"Print the version."`
}

const description = `Export, convert and preview manifests for WSO2 API Platform gateways. No command writes to a gateway, and only leaked, access approve and access deny write to a cluster.`

// readsCredential reports whether an error is about the arguments of a command with the tag credential.
func readsCredential(err error) bool {
	var parse *kong.ParseError
	return errors.As(err, &parse) && parse.Context != nil && parse.Context.Selected() != nil && parse.Context.Selected().Tag.Has("credential")
}

// Run runs the command that the arguments select from a kong struct, and returns the exit code.
func Run[Commands any](ctx context.Context, commands *Commands, p Process) int {
	log := terminal.NewLog(p.Stderr, p.Getenv)
	var global globalFlags
	answered := false // By --help or --version.
	parser := kong.Must(commands,
		kong.Name("kubectl apiplatform"), kong.Description(description), kong.Embed(&global), kong.PostBuild(relaxLists),
		kong.Vars{"version": p.Version}, kong.Writers(p.Stdout, p.Stderr), kong.Exit(func(int) { answered = true }),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true, WrapUpperBound: 120}))

	if len(p.Args) == 0 {
		p.Args = []string{"--help"}
	}
	if asksForCompletion(p.Args) {
		return complete(parser.Model, p)
	}
	selected, err := parser.Parse(p.Args)
	switch {
	case answered:
		return ExitOK
	case readsCredential(err):
		log.Errorf("the arguments are not valid, and are not shown since one may be a token or key, which belongs on standard input; see --help")
		return ExitFailure
	case err != nil:
		log.Errorf("%s; see --help", err)
		return ExitFailure
	}
	selected.BindTo(ctx, (*context.Context)(nil))
	switch err := selected.Run(&Env{Process: p, KubeFlags: global.KubeFlags, Log: log, Colors: terminal.ColorsFor(p.Stdout, p.Getenv)}); {
	case err == nil:
		return ExitOK
	case errors.Is(err, ErrFindings):
		return ExitFindings
	case !errors.Is(err, ErrReported):
		log.Errorf("%s", err)
	}
	return ExitFailure
}
