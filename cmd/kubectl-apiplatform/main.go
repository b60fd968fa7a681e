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

// The kubectl plugin exports, converts and previews manifests for WSO2 API Platform gateways.
package main

import (
	"context"
	"os"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/crossplane-contrib/provider-apiplatform/internal/buildinfo"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
)

// version is set by the linker.
var version string

func main() {
	// Without a logger, controller-runtime prints a stack trace once a command has run for 30 seconds.
	log.SetLogger(logr.Discard())
	os.Exit(cli.Run(context.Background(), command.Process{
		Version: buildinfo.Version(version), Args: os.Args[1:], Getenv: os.Getenv,
		Stdin: os.Stdin, Stdout: os.Stdout, Stderr: os.Stderr,
	}))
}
