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

// Package openapi is the command openapi, which makes a RestApi from an OpenAPI document.
//
//	command.go     flags, input and output
//	files.go       reads the document's files, and none outside its folder
//	references.go  resolves $refs
//	limits.go      checks how far $refs multiply and nest
//	document.go    reads a document's fields through $refs
//	paths.go       reads the operations
//	servers.go     reads the servers
//	security.go    reads the security schemes, and compares them with policies
//	names.go       decides name, displayName and version
//	upstream.go    decides the upstream
//	restapi.go     builds a new RestApi
//	into.go        edits the operations of an existing manifest
package openapi

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/atomicfile"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
)

// Command is kubectl apiplatform openapi.
type Command struct {
	Filename    string  `help:"OpenAPI document in YAML or JSON, or - for standard input." placeholder:"FILE" required:"" short:"f" type:"path"`
	Name        string  `help:"Name of the RestApi. Default: from the display name, or with --into the file's only RestApi." placeholder:"NAME"`
	DisplayName string  `help:"Display name, which with the version must be unique at a gateway. Default: from the title." placeholder:"TEXT" xor:"display"`
	APIVersion  string  `help:"Version of the API, such as v2 or 1.0.1. Default: from the document's version." name:"api-version" placeholder:"VERSION" xor:"version"`
	Upstream    string  `help:"URL of the backend, with its base path. Default: the document's production endpoint, or its server." placeholder:"URL" xor:"upstream"`
	ContextPath string  `help:"Path under which the gateway serves the API. Default: x-wso2-basePath, or a slash and the name." placeholder:"PATH" xor:"context"`
	Auth        *string `enum:"none,subscription,api-key" help:"What callers must present: none, subscription or api-key. Required if the document demands credentials."`
	Into        string  `help:"Replace the operations of the RestApi in this YAML file, and keep everything else." placeholder:"FILE" type:"path" xor:"upstream,context,display,version"`
	DryRun      bool    `help:"With --into, print the result and leave the file as it is."`
}

// Help is shown by --help.
func (*Command) Help() string {
	return `Reads OpenAPI 2.0, 3.0, 3.1 or 3.2. A relative $ref may lead to a file in or below the document's folder; other files and URLs are never read. The gateway does not enforce the document's security schemes, so a document that demands credentials needs --auth.

Examples:

	kubectl apiplatform openapi -f petstore.json --auth subscription > petstore.yaml
	kubectl apiplatform openapi -f petstore.json --auth none --upstream http://pets.shop:8080/v2 --context-path /pets
	kubectl apiplatform openapi -f v2/openapi.yaml --name pets-v2 --display-name Pets --api-version v2
	kubectl apiplatform openapi -f petstore.json --into petstore.yaml`
}

// Run converts the document.
func (c *Command) Run(ctx context.Context, env *command.Env) error {
	if c.Into != "" && ptr.Deref(c.Auth, authNone) != authNone {
		return errors.New("--into keeps the manifest's policies; leave out --auth, and edit the policies in the file")
	}
	if c.Into == input.Stdin {
		return errors.New("--into needs the path of a file; add --dry-run to print the result")
	}
	progress := env.Log.Progress("Reading", 0)
	d, err := readDocument(c.Filename, env.Stdin)
	progress.End()
	if err != nil {
		return err
	}
	for _, w := range d.warnings {
		env.Log.Warnf("%s", w)
	}
	for _, err := range d.errors {
		env.Log.Errorf("%s", err)
	}
	switch {
	case len(d.operations) == 0:
		return d.root.errorf("the document has no operation that the gateway can serve")
	case c.Into == "" && c.Auth == nil && d.secured():
		return d.root.errorf("the document demands credentials, but the gateway does not enforce its security schemes; " +
			"pass --auth subscription, --auth api-key or --auth none, which opens the API to everybody until you add a policy such as jwt-auth")
	case c.Into == "":
		err = c.print(ctx, env, d)
	case len(d.errors) > 0:
		return fmt.Errorf("%s is unchanged, because it would lose the operations that could not be read", c.Into)
	default:
		err = c.edit(ctx, env, d)
	}
	if err == nil && len(d.errors) > 0 {
		return command.ErrFindings
	}
	return err
}

// flagFor names the flag that sets a field, for a value that the CRD refuses.
var flagFor = map[string]string{
	"metadata.name": "check --name", "metadata.namespace": "check -n", "spec.forProvider.context": "check --context-path",
	"spec.forProvider.displayName": "check --display-name", "spec.forProvider.version": "check --api-version",
	"spec.forProvider.upstream.main.url": "check --upstream", "spec.forProvider.operations": "split the document into several APIs",
}

func (c *Command) print(ctx context.Context, env *command.Env, d *document) error {
	api, warnings, err := c.restAPI(d, env.Namespace)
	if err != nil {
		return err
	}
	if problems := schema.Check(ctx, api); len(problems) > 0 {
		for _, p := range problems {
			env.Log.Errorf("%s", d.root.errorf("the RestApi would be refused: %s", strings.TrimSuffix(p.String()+"; "+flagFor[p.Field], "; ")))
		}
		return command.ErrReported
	}
	for _, w := range append(warnings, mismatches(api, d)...) {
		env.Log.Warnf("%s", w)
	}
	warnOfSpec(env, api, d)
	var comments []string
	if open := openness(api, d, openOperations(api, 0)); open != "" {
		env.Log.Warnf("%s Pass --auth subscription or --auth api-key, or add an authentication policy.", open)
		comments = append(comments, open)
	}
	return manifest.Write(env.Stdout, api, comments...)
}

const byteOrderMark = "\ufeff"

func (c *Command) edit(ctx context.Context, env *command.Env, d *document) error {
	text, err := input.Text(c.Into, nil)
	if err != nil {
		return err
	}
	e, err := replaceOperations(ctx, c.Into, text, c.Name, d.operations)
	if err != nil {
		return err
	}
	added := e.api.Spec.ForProvider.Operations[e.kept:]
	if exposed := protectedByDocument(e.api, d, withoutAuthentication(e.api, added)); c.Auth == nil && len(exposed) > 0 {
		return exposed[0].at.errorf("%s is unchanged, because %d new operations need credentials in the document, but would be open at the gateway: %s; "+
			"give the API an authentication policy, or pass --auth none and give each of them one before you apply the file", c.Into, len(exposed), listOperations(exposed))
	}
	if c.DryRun {
		_, err = fmt.Fprint(env.Stdout, e.text)
	} else if e.text != text {
		err = save(c.Into, e.text)
	}
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", c.Into, err)
	}
	for _, w := range slices.Concat(e.dropped, otherVersion(d, e.api.Spec.ForProvider.Version), mismatches(e.api, d)) {
		env.Log.Warnf("%s", w)
	}
	warnOfSpec(env, e.api, d)
	env.Log.Infof("Operations of %s %q: %d kept, %d added, %d dropped.", v1alpha1.RestApiKind, e.api.Name, e.kept, e.added, len(e.dropped))
	open := openOperations(e.api, e.kept)
	if summary := openness(e.api, d, open); summary != "" {
		env.Log.Warnf("%s Add an authentication policy, such as subscription-validation, to %s.", summary, c.Into)
	}
	for _, w := range unprotectedOperations(e.api, d, open) {
		env.Log.Warnf("%s", w)
	}
	return nil
}

// save keeps the file's mode, line ends and UTF-8 byte order mark, so that a diff shows only the edit.
func save(path, text string) error {
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	old, err := os.ReadFile(path) //nolint:gosec // The user names the file.
	if err != nil {
		return err
	}
	if bytes.Contains(old, []byte("\r\n")) {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	if bytes.HasPrefix(old, []byte(byteOrderMark)) {
		text = byteOrderMark + text
	}
	return atomicfile.Replace(path, []byte(text), info.Mode().Perm())
}
