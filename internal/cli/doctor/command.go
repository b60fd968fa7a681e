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

// Package doctor is the command that checks the cluster's resources and a gateway. command.go, failures.go,
// deleted.go, grants.go and installations.go gather the facts, report.go prints, and the other files turn facts into
// findings without any I/O.
package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Command is kubectl apiplatform doctor.
type Command struct {
	connect.Flags `embed:""`

	Output string   `default:"text" enum:"text,json" help:"Format: text or json." short:"o"`
	Strict bool     `help:"Exit with 1 for notes too."`
	Days   uint16   `default:"30" help:"Report what expires within this many days."`
	Skip   []string `enum:"resources,access,owners,policies,contexts,startup,capacity,expiry,plans,fields,permissions,approvals,specs,upgrade" help:"Checks to leave out: resources, access, owners, policies, contexts, startup, capacity, expiry, plans, fields, permissions, approvals, specs or upgrade." placeholder:"CHECK"`
}

// Help has the details for --help.
func (*Command) Help() string {
	return `The report begins with the resources that fail, grouped by cause. That part needs no gateway login. It covers the namespace of -n. Without -n, it covers all namespaces, or that of the context if you may not list all.

The exit code is 0 without findings, 1 with findings, and 2 if the gateway cannot be read. A note is about something that may be intended, and counts only with --strict. Checks that need a cluster or a role that you lack are listed, and do not change the exit code. A run without --provider-config and --endpoint can pass without a gateway login, so name the gateway in CI.

Examples:

	kubectl apiplatform doctor
	kubectl apiplatform doctor -n shop
	kubectl apiplatform doctor --provider-config default --endpoint http://localhost:9090
	kubectl apiplatform doctor --skip owners --days 7 -o json`
}

// facts are all that the checks know.
type facts struct {
	*inventory.Gateway
	// config is nil if the gateway was named by --endpoint alone.
	config *connect.Config
	// generation is the one that the gateway's responses show.
	generation gateway.Generation

	secrets   []gateway.ManagedSecret
	documents []gateway.Document
	// secretsErr is set if secrets or documents is incomplete.
	secretsErr error
	secretURL  func(handle string) string

	// cluster is nil if clusterErr is set.
	cluster    *inventory.Cluster
	clusterErr error

	// installations is incomplete if installationsErr is set.
	installations    installations
	installationsErr error

	// products is empty if productsErr is set.
	products    []unstructured.Unstructured
	productsErr error

	now, soon time.Time
}

// Run checks the cluster's resources, and then the gateway.
func (c *Command) Run(ctx context.Context, env *command.Env) error {
	r := &Report{Findings: []Finding{}, Notes: []Finding{}, NotChecked: []Gap{}}
	gw, noGateway := c.Gateway(ctx, env)
	readCluster := c.checkCluster(ctx, env, gw, r)
	// A run that names a gateway must check it. Otherwise a CI gate would pass once it loses the login.
	isTeamRun := !c.Named() && kerrors.IsForbidden(noGateway)
	switch {
	case noGateway == nil:
		c.checkGateway(ctx, env, gw, r)
	case isTeamRun && readCluster:
		// A team has no gateway login, and still gets the report on its own resources.
		findings{r, "access"}.skip("the gateway", "you may not read the provider config or its credentials", nil)
		c.checkOwnProducts(ctx, env, r)
	case isTeamRun && env.Namespace == "":
		return fmt.Errorf("%w; to check only your team's resources, name their namespace with -n", noGateway)
	case len(r.Findings) > 0:
		findings{r, "access"}.refused("the gateway", noGateway)
	default:
		return noGateway
	}

	switch err := r.write(env, c.Output); {
	case err != nil:
		return err
	case r.failed:
		return command.ErrReported
	case len(r.Findings) > 0, c.Strict && len(r.Notes) > 0:
		return command.ErrFindings
	}
	return nil
}

// checkCluster runs the check resources, and reports whether the user may list any resources. gw may be nil.
func (c *Command) checkCluster(ctx context.Context, env *command.Env, gw *connect.Gateway, r *Report) bool {
	in := scope{config: c.ProviderConfig}
	if c.ProviderConfig == "" && c.Endpoint != "" {
		if gw == nil {
			return false
		}
		in.isAt = gw.IsAt
	}
	if slices.Contains(c.Skip, "resources") {
		return false
	}
	out := findings{r, "resources"}
	state, err := readFailures(ctx, env, in, time.Now())
	checkResources(out, state)
	if err != nil && !errors.Is(err, connect.ErrNoCluster) {
		out.skip("the cluster's resources", err.Error(), nil)
	}
	return err == nil && state.listed
}

// checkOwnProducts runs the check approvals for a product's owner, who has no gateway login either.
func (c *Command) checkOwnProducts(ctx context.Context, env *command.Env, r *Report) {
	reader, err := connect.Cluster(env)
	if err != nil || slices.Contains(c.Skip, "approvals") {
		return
	}
	f := &facts{now: time.Now()}
	err = each(ctx, reader, productKind(), connect.Namespace(env), func(o *unstructured.Unstructured) { f.products = append(f.products, *o) })
	// The check resources has already said if the user may not list products.
	if !kerrors.IsForbidden(err) && !meta.IsNoMatchError(err) {
		f.productsErr = err
	}
	checkApprovals(findings{r, "approvals"}, f)
}

func (c *Command) checkGateway(ctx context.Context, env *command.Env, gw *connect.Gateway, r *Report) {
	r.Gateway.Endpoint = gw.Endpoint().String()
	f, err := c.gather(ctx, env, gw, &r.Gateway)
	if err != nil {
		r.unreachable(err, gw.Config)
		return
	}
	r.Gateway.Reachable, r.Gateway.Role = true, roleOf(f)
	for _, check := range checks() {
		if !slices.Contains(c.Skip, check.name) {
			check.run(findings{r, check.name}, f)
		}
	}
}

func (c *Command) gather(ctx context.Context, env *command.Env, gw *connect.Gateway, about *Gateway) (*facts, error) {
	seen, options := &responses{}, gw.Options
	options.Gate = seen
	client := gateway.New(options)
	// The values of secrets are of no use here, so they are not read.
	kinds := slices.DeleteFunc(gateway.ManagedKinds(), func(k gateway.Kind) bool { return k == gateway.KindManagedSecret })
	kinds = append(kinds, gateway.KindModelEndpoint, gateway.KindModel, gateway.KindBudget)
	objects, err := inventory.Read(ctx, client, env.Log, inventory.Options{Kinds: kinds})
	if err != nil {
		return nil, err
	}
	now := time.Now()
	f := &facts{Gateway: objects, config: gw.Config, generation: seen.generation, now: now, soon: now.AddDate(0, 0, int(c.Days))}
	about.ID, about.Generation, about.Version = seen.gatewayID, string(seen.generation), versionAt(client.Location())

	// Users are listed before secrets, so that a secret that was created for a new user is not missed.
	var documentsErr error
	f.documents, documentsErr = client.ListDocuments(ctx)
	f.secrets, f.secretsErr = client.ListManagedSecrets(ctx)
	f.secretsErr, f.secretURL = cmp.Or(f.secretsErr, documentsErr), client.ManagedSecretURL

	if f.cluster, f.clusterErr = inventory.ReadCluster(ctx, env, gw); f.clusterErr == nil && f.cluster.OnlyNamespace != "" {
		f.cluster, f.clusterErr = nil, errors.New("you may not list managed resources in all namespaces")
	}
	if !slices.Contains(c.Skip, "permissions") {
		f.installations, f.installationsErr = readInstallations(ctx, env)
	}
	if !slices.Contains(c.Skip, "approvals") {
		f.products, f.productsErr = readProducts(ctx, env)
	}
	return f, ctx.Err()
}

// responses is a gate that lets every call pass, and notes what the responses show of the gateway.
type responses struct {
	mu         sync.Mutex
	gatewayID  string
	generation gateway.Generation
}

// Enter implements gateway.Gate.
func (r *responses) Enter(context.Context, gateway.Call) (func(gateway.Outcome), error) {
	return func(o gateway.Outcome) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.gatewayID, r.generation = cmp.Or(r.gatewayID, o.GatewayID), cmp.Or(r.generation, o.Generation)
	}, nil
}
