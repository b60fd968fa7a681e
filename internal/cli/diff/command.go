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

package diff

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Command is kubectl apiplatform diff.
type Command struct {
	Filename  []string `help:"File or folder with manifests, or - for standard input. Can be repeated." placeholder:"PATH" required:"" sep:"none" short:"f" type:"path" xor:"files"`
	Kustomize string   `help:"Folder with a kustomization to build, without remote bases and plugins." placeholder:"DIR" required:"" short:"k" type:"path" xor:"files"`
	Base      []string `help:"The files before the change: a file, a folder or a kustomization. What only they have counts as pruned. Can be repeated." placeholder:"PATH" sep:"none" type:"path"`
	FailOn    []Action `enum:"create,update,replace,delete,suspend,resume,open,conflict,refused,unknown" help:"Only these outcomes give exit code 1: ${enum}. Default: all." placeholder:"LIST"`
	Output    string   `default:"text" enum:"text,json,markdown" help:"Format: text, json, or markdown for a comment on a pull request." short:"o"`

	connect.Flags `embed:""`

	ClusterID string `help:"The provider's --cluster-id. Default: the ID in the records of the cluster's managed resources." placeholder:"ID"`
}

// Help has the details for --help.
func (*Command) Help() string {
	return `Each resource is compared with the gateway of its provider config; --provider-config and --endpoint say how to reach one of them. APIProducts, APIAccesses, Secrets and ConfigMaps among the manifests count too. The exit code is 0 if nothing would change, 1 if something would change or be refused, and 2 after an error.

Examples:

	kubectl apiplatform diff -f manifests/
	kubectl apiplatform diff -k overlays/prod -o json
	kubectl apiplatform diff -f production/ --base ../main/production/ --fail-on refused,conflict,delete,replace,suspend,open -o markdown
	kubectl apiplatform diff -f api.yaml --provider-config default --endpoint http://localhost:9090`
}

// Run compares the manifests with the gateway.
func (c *Command) Run(ctx context.Context, env *command.Env) error {
	paths := c.Filename
	if c.Kustomize != "" {
		file, err := input.Kustomization(c.Kustomize)
		if err != nil {
			return err
		}
		paths = []string{file}
	}
	if slices.Contains(paths, input.Stdin) && slices.Contains(c.Base, input.Stdin) {
		return errors.New("-f and --base cannot both read standard input; write one side to a file")
	}
	files := readChange(ctx, env, paths, c.Base)
	if files.isEmpty() {
		if env.Log.Errors() == 0 {
			return errors.New("the files have no managed resource of this provider; check -f")
		}
		if c.Output == "markdown" {
			fmt.Fprint(env.Stdout, Report{}.markdown(true))
		}
		return command.ErrReported
	}
	p, err := c.newPreview(ctx, env, files)
	if err != nil {
		return err
	}
	results, err := p.run(ctx)
	if err != nil {
		return err
	}
	p.markProblemsOfBase(ctx, results)
	r := newReport(results)
	if len(results) == 0 && !files.hasOurs() {
		env.Log.Warnf("nothing was compared: the files have no managed resource of this provider, and change no composite that controls one")
	}
	if !p.knowsClusterID && slices.ContainsFunc(results, mayNameAnOwner) {
		env.Log.Warnf("no managed resource shows the cluster's ID, so objects that the provider made earlier can count as conflicts; give the provider's --cluster-id")
	}
	if err := r.write(env, c.Output); err != nil {
		return err
	}
	switch {
	case env.Log.Errors() > 0 || r.failed():
		return command.ErrReported
	case r.has(c.FailOn):
		return command.ErrFindings
	}
	return nil
}

// mayNameAnOwner reports whether a result is a conflict of a kind whose objects carry the cluster's ID.
func mayNameAnOwner(r Result) bool {
	return r.Action == Conflict && r.Reason != "" && r.Reason != string(v1alpha1.ReasonRouteConflict) && r.Kind != string(gateway.KindSubscription) && r.Kind != string(gateway.KindSubscriptionPlan)
}

// firstConfig returns the provider config of the first manifest, with that manifest's namespace. An
// access has its product's.
func firstConfig(ctx context.Context, env *command.Env, leads []manifest) (connection.Ref, bool) {
	of := func(object fields, namespace string) connection.Ref {
		ref := fieldsAt(object, "spec", "providerConfigRef")
		return connection.Ref{Kind: textAt(ref, "kind"), Namespace: namespace, Name: textAt(ref, "name")}
	}
	if m := firstResource(leads); m != nil {
		return of(m.doc.Object(), m.key.Namespace), true
	}
	cluster, err := connect.Cluster(env)
	for _, m := range leads {
		if m.kind != kindAccess || err != nil {
			continue
		}
		product := &unstructured.Unstructured{Object: fields{"apiVersion": groupAccess + "/" + v1alpha1.Version, "kind": kindProduct}}
		if cluster.Get(ctx, productOf(m.doc.Object(), m.key.Namespace).key, product) == nil {
			return of(product.Object, product.GetNamespace()), true
		}
	}
	return connection.Ref{}, false
}

func (c *Command) newPreview(ctx context.Context, env *command.Env, files *change) (*preview, error) {
	flags, scoped := c.Flags, *env
	config, ok := firstConfig(ctx, env, files.leads)
	if !ok && !flags.Named() {
		config, ok = configOfComposed(ctx, env, files)
	}
	if ok {
		if scoped.Namespace = config.Namespace; !flags.Named() {
			flags = connect.FlagsFor(config.Kind, config.Name)
		}
	}
	gw, err := flags.Gateway(ctx, &scoped)
	if err != nil {
		return nil, err
	}
	if err := inventory.Probe(ctx, gw.Client); err != nil {
		return nil, err
	}
	cluster, err := connect.Cluster(&scoped)
	var stored *inventory.Cluster
	switch {
	case errors.Is(err, connect.ErrNoCluster):
		env.Log.Warnf("%s, so the manifests are compared as if the cluster were empty", err)
	case err != nil:
		return nil, err
	default:
		if stored, err = inventory.ReadCluster(ctx, &scoped, gw); err != nil {
			return nil, fmt.Errorf("%w; fix the access to the cluster, or compare without it by --endpoint alone and an empty --kubeconfig", err)
		}
	}
	p, err := newPreview(ctx, env, gw, newReadCache(cluster), stored)
	if err != nil {
		return nil, err
	}
	p.change = files
	p.applyChange(ctx)
	p.endpoint = p.chooseEndpoint(ctx)
	p.options.ClusterID, p.knowsClusterID = c.ClusterID, true
	if c.ClusterID == "" {
		p.options.ClusterID, p.knowsClusterID = p.findClusterID(ctx)
	}
	return p, nil
}
