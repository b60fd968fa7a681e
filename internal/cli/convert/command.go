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

// Package convert is the command convert, which turns the gateway operator's objects, the gateway's
// own files and the ap CLI's files into managed resources.
//
//	command.go   flags, input and output, and report.go the messages
//	dialect.go   tells the kind and the dialect of a document
//	batch.go     converts all objects, each after the objects that it may refer to
//	object.go    name, metadata and management of one resource
//	kinds.go     the fields in which a kind differs from its source
//	identity.go  finds the IDs of plans and subscriptions, and sharedplan.go writes each plan once
//	certificatename.go  finds the names of certificates, and certificate.go converts them
//	outdated.go  finds the objects that the gateway lacks, or has in an older form
//	fields.go    copies all other fields along the CRD's schema
//	secrets.go   credentials, and params.go the parameters of policies
package convert

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/atomicfile"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Command is kubectl apiplatform convert.
type Command struct {
	Filename    []string `help:"File or folder to convert, or - for standard input. Can be repeated." placeholder:"PATH" required:"" sep:"none" short:"f" type:"path"`
	Manage      bool     `help:"Manage the existing objects fully. Default: only observe them." xor:"mode"`
	New         bool     `help:"The gateway does not have the objects yet, so the resources create them." xor:"mode"`
	SecretsFile string   `default:"converted-secrets.yaml" help:"File for Secrets with the literal secrets of the input. Default: ${default}." placeholder:"FILE" type:"path"`
	Overwrite   bool     `help:"Replace the secrets file if it exists."`

	connect.Flags `embed:""`
}

// Help is shown by --help.
func (*Command) Help() string {
	return `Reads the gateway operator's objects, the gateway's own files and the ap CLI's files, and prints managed resources. A plan or subscription without an ID is looked up at the gateway that --provider-config or --endpoint names, or else refused. A plan, subscription, key or certificate that this gateway lacks stays observe-only, also with --manage. The exit code is 1 if some objects were refused.

Examples:

	kubectl get restapis.gateway.api-platform.wso2.com -A -o yaml | kubectl apiplatform convert -f -
	kubectl apiplatform convert -f apis/ --provider-config default > observed.yaml
	kubectl apiplatform convert -f petstore.yaml --new -n shop | kubectl apply -f -`
}

// Run converts the files.
func (c *Command) Run(ctx context.Context, env *command.Env) error {
	b := newBatch(options{manage: c.Manage, create: c.New, namespace: env.Namespace})
	var gw *connect.Gateway
	if c.Named() {
		var err error
		if gw, err = c.Gateway(ctx, env); err != nil {
			return err
		}
		b.config = gw.ConfigRef()
		if gw.Config != nil && gw.Config.Namespace != "" {
			b.namespace = gw.Config.Namespace
		}
	}
	reading := env.Log.Progress("Reading", 0)
	warnOfEmpty := func(file string) {
		env.Log.Warnf("%s: the file is empty, or has only comments or an empty list; check -f, and the command that wrote the file", file)
	}
	for doc, err := range (input.Reader{Stdin: env.Stdin, Concerns: concernsConvert, OnEmpty: warnOfEmpty}).Read(c.Filename) {
		if err == nil {
			err = b.add(doc)
		}
		if err != nil {
			env.Log.Errorf("%s", err)
		}
	}
	reading.End()
	if err := readGateway(ctx, env.Log, gw, b); err != nil {
		return err
	}
	converting := env.Log.Progress("Converting", len(b.objects))
	err := b.convert(ctx, converting.Step)
	converting.End()
	if err != nil {
		return err
	}
	report(env.Log, b)
	if err := c.write(env, b.converted()); err != nil {
		return err
	}
	if n := env.Log.Errors(); n > 0 {
		// The errors come first, so a long report has scrolled them away.
		env.Log.Infof("The output is incomplete. Errors above: %d.", n)
		return command.ErrFindings
	}
	return nil
}

// readGateway gives the batch the IDs of the gateway, which may be nil.
func readGateway(ctx context.Context, log *terminal.Log, gw *connect.Gateway, b *batch) error {
	const risk = "a subscription or key that was deleted at the gateway would work again once it is managed"
	read := b.kindsToRead()
	if gw == nil || len(read) == 0 {
		if b.manage && b.mayRevive() {
			log.Warnf("%s; %s to check for those", risk, askGateway)
		}
		return nil
	}
	found, err := inventory.Read(ctx, gw.Client, log, inventory.Options{Kinds: read})
	if err == nil {
		err = errors.Join(found.Failed[gateway.KindSubscriptionPlan], found.Failed[gateway.KindSubscription])
	}
	switch {
	case err == nil:
		b.atGateway, err = newIndex(found), found.Failed[gateway.KindAPIKey]
	case b.needsLookup():
		return fmt.Errorf("cannot look up IDs at the gateway: %w", err)
	}
	// An input with all its IDs converts without the gateway, which often only the cluster can reach.
	if err != nil && ctx.Err() == nil && b.mayRevive() {
		log.Warnf("%s, and the check for those failed: %s; if only the cluster can reach the gateway, give the address of a kubectl port-forward with --endpoint", risk, err)
	}
	return ctx.Err()
}

// write stores the secrets first, so that a pipe to kubectl applies nothing if that fails.
func (c *Command) write(env *command.Env, objects []*object) error {
	if len(objects) == 0 {
		return errors.New("no object was converted")
	}
	var secrets bytes.Buffer
	for _, o := range objects {
		if o.secret != nil {
			if err := manifest.Write(&secrets, o.secret); err != nil {
				return err
			}
		}
	}
	if secrets.Len() > 0 {
		if err := c.writeSecrets(secrets.Bytes()); err != nil {
			return err
		}
		env.Log.Infof("The literal secrets are in %s. Apply that file first, and keep it out of Git.", c.SecretsFile)
	}
	out := bufio.NewWriter(env.Stdout)
	dialects := map[dialect]int{}
	for _, o := range objects {
		dialects[o.dialect]++
		for _, resource := range o.resources {
			if err := manifest.Write(out, resource); err != nil {
				return err
			}
		}
	}
	var parts []string
	for _, d := range slices.Sorted(maps.Keys(dialects)) {
		parts = append(parts, fmt.Sprintf("%d %s", dialects[d], d))
	}
	env.Log.Infof("Converted objects: %d (%s).", len(objects), strings.Join(parts, ", "))
	return out.Flush()
}

func (c *Command) writeSecrets(content []byte) error {
	const mode = 0o600
	write := atomicfile.Create
	if c.Overwrite || holds(c.SecretsFile, content) {
		write = atomicfile.Replace
	}
	switch err := write(c.SecretsFile, content, mode); {
	case errors.Is(err, fs.ErrExist):
		return fmt.Errorf("the input has literal secrets, and %s already exists; name another file with --secrets-file, or pass --overwrite", c.SecretsFile)
	case err != nil:
		return fmt.Errorf("cannot write %s: %w; name another file with --secrets-file", c.SecretsFile, err)
	}
	return nil
}

// holds reports whether a file already has the content, as it does when a command is repeated.
func holds(path string, content []byte) bool {
	if info, err := os.Stat(path); err != nil || info.Size() != int64(len(content)) {
		return false
	}
	existing, err := os.ReadFile(path) //nolint:gosec // The user names the file.
	return err == nil && bytes.Equal(existing, content)
}
