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

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Command is kubectl apiplatform diff.
type Command struct {
	Filename  []string `help:"File or folder with manifests, or - for standard input. Can be repeated." placeholder:"PATH" required:"" sep:"none" short:"f" type:"path" xor:"files"`
	Kustomize string   `help:"Folder with a kustomization to build, without remote bases and plugins." placeholder:"DIR" required:"" short:"k" type:"path" xor:"files"`
	Output    string   `default:"text" enum:"text,json" help:"Format: text or json." short:"o"`

	connect.Flags `embed:""`

	ClusterID string `help:"The provider's --cluster-id. Default: the ID in the records of the cluster's managed resources." placeholder:"ID"`
}

// Help has the details for --help.
func (*Command) Help() string {
	return `Each resource is compared with the gateway of its provider config; --provider-config and --endpoint say how to reach one of them. Secrets and ConfigMaps among the manifests count too. The exit code is 0 if nothing would change, 1 if something would change or be refused, and 2 after an error.

Examples:

	kubectl apiplatform diff -f manifests/
	kubectl apiplatform diff -k overlays/prod -o json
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
	given := readManifests(ctx, env, paths)
	if len(given) == 0 {
		if env.Log.Errors() > 0 {
			return command.ErrReported
		}
		return errors.New("the files have no managed resource of this provider; check -f")
	}
	p, err := c.newPreview(ctx, env, given)
	if err != nil {
		return err
	}
	results, err := p.run(ctx)
	if err != nil {
		return err
	}
	r := newReport(results)
	if !p.knowsClusterID && slices.ContainsFunc(results, mayNameAnOwner) {
		env.Log.Warnf("no managed resource shows the cluster's ID, so objects that the provider made earlier can count as conflicts; give the provider's --cluster-id")
	}
	if err := r.write(env, c.Output); err != nil {
		return err
	}
	switch {
	case env.Log.Errors() > 0 || r.failed():
		return command.ErrReported
	case r.Summary[Unchanged] < len(results):
		return command.ErrFindings
	}
	return nil
}

// mayNameAnOwner reports whether a result is a conflict of a kind whose objects carry the cluster's ID.
func mayNameAnOwner(r Result) bool {
	return r.Action == Conflict && r.Reason != string(v1alpha1.ReasonRouteConflict) && r.Kind != string(gateway.KindSubscription) && r.Kind != string(gateway.KindSubscriptionPlan)
}

func (c *Command) newPreview(ctx context.Context, env *command.Env, given []manifest) (*preview, error) {
	flags, scoped := c.Flags, *env
	if m := firstResource(given); m != nil {
		if scoped.Namespace = m.key.Namespace; !flags.Named() {
			flags = connect.FlagsFor(m.doc.Text("spec", "providerConfigRef", "kind"), m.doc.Text("spec", "providerConfigRef", "name"))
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
	p, err := newPreview(ctx, env, gw, cluster, stored)
	if err != nil {
		return nil, err
	}
	p.apply(ctx, given)
	p.endpoint = p.chooseEndpoint(ctx)
	p.options.ClusterID, p.knowsClusterID = c.ClusterID, true
	if c.ClusterID == "" {
		p.options.ClusterID, p.knowsClusterID = p.findClusterID(ctx)
	}
	return p, nil
}
