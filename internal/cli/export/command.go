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

// Package export writes the objects of a gateway as manifests that import them.
//
// Each manifest is checked before it is written: against the CRD's schema, and with the
// controllers' own comparison against the object it came from. A manifest that the API server would
// refuse, or that would differ from the gateway, is written as a comment.
package export

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// kindsOfAPI are the kinds that are read with --api.
var kindsOfAPI = []gateway.Kind{gateway.KindManagedSecret, gateway.KindSubscriptionPlan, gateway.KindRestAPI, gateway.KindSubscription, gateway.KindAPIKey}

// Command is kubectl apiplatform export.
type Command struct {
	connect.Flags `embed:""`

	API       string `help:"Export only this RestApi, with its plans, subscriptions, keys and secrets." name:"api" placeholder:"HANDLE"`
	Manage    bool   `help:"Let the resources update and delete their objects. Default: they only observe."`
	TakeOver  bool   `help:"Also export the objects whose owner is not in this cluster, as after the loss of a cluster. With --manage, they get adoptionPolicy: Takeover."`
	OutputDir string `help:"Write one file for each resource into this folder. Default: standard output." placeholder:"DIR" short:"d" type:"path"`
	Overwrite bool   `help:"Replace files in --output-dir that have other content."`
}

// Help is the text of --help.
func (*Command) Help() string {
	return `Values that look like secrets are left out, and a warning names the other literal values for a backend, except in a URL's path. Objects that already have an owner are skipped, unless you pass --take-over and the owner is not in this cluster. A soft-deleted API is always skipped, with its subscriptions and keys. A manifest that would be refused, or would differ from the gateway, is written as a comment with the reason, and the exit code is 1. No file is ever deleted; a warning names each manifest in --output-dir whose object the gateway no longer has.

Examples:

	# Observe everything on the gateway of the provider config "default".
	kubectl apiplatform export | kubectl apply -f -

	# Manage one API with its plans and subscriptions, from files in Git.
	kubectl apiplatform export --api orders-v1 --manage -n shop -d orders/

	# Export without a cluster.
	APIPLATFORM_USERNAME=admin APIPLATFORM_PASSWORD=… kubectl apiplatform export --endpoint http://localhost:9090`
}

// Run exports the gateway.
func (c *Command) Run(ctx context.Context, env *command.Env) error {
	if env.Namespace != "" && len(validation.IsDNS1123Label(env.Namespace)) > 0 {
		return fmt.Errorf("-n: %q cannot be the name of a namespace; use lower-case letters, digits and hyphens", env.Namespace)
	}
	gw, err := c.Gateway(ctx, env)
	if err != nil {
		return err
	}
	objects, err := c.read(ctx, env, gw)
	if err != nil {
		return err
	}
	cluster := readCluster(ctx, env, gw)

	e := &exporter{objects: objects, cluster: cluster, options: c.options(env, gw), progress: env.Log.Progress}
	result := e.run(ctx)
	if c.OutputDir == "" {
		err = writeStream(env.Stdout, result.drafts)
	} else {
		err = writeFolder(c.OutputDir, result.drafts, c.Overwrite)
	}
	if err != nil {
		return err
	}
	if c.OutputDir != "" {
		e.reportStale(env.Log, c.OutputDir, result.drafts)
	}
	e.reportFormerOwners(env.Log, result)
	reportLeftOut(env.Log, objects)
	report(env.Log, objects.Failed, result)
	if env.Log.Errors() > 0 {
		return command.ErrFindings
	}
	return nil
}

func (c *Command) read(ctx context.Context, env *command.Env, gw *connect.Gateway) (*inventory.Gateway, error) {
	if c.API == "" {
		return inventory.Read(ctx, gw.Client, env.Log, inventory.Options{})
	}
	api := gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: c.API}
	objects, err := inventory.Read(ctx, gw.Client, env.Log, inventory.Options{
		Kinds:   kindsOfAPI,
		Parents: func(p gateway.APIKeyParent) bool { return p == api },
	})
	switch {
	case err != nil:
		return nil, err
	case objects.Failed[gateway.KindRestAPI] != nil:
		return nil, objects.Failed[gateway.KindRestAPI]
	case !slices.ContainsFunc(objects.APIs, func(a gateway.RestAPI) bool { return a.Metadata.Name == c.API }):
		return nil, fmt.Errorf("the gateway has no RestApi with the handle %q; correct --api, or leave it out to export all APIs", c.API)
	case objects.SoftDeleted()[api]:
		return nil, fmt.Errorf("the RestApi %q is soft-deleted, so it gets no manifest; %s", c.API, remedy.RestoreSoftDeleted(api))
	}
	if slices.ContainsFunc(objects.APIs, func(a gateway.RestAPI) bool {
		return a.Metadata.Name == c.API && len(translate.CertificateNames(a.Spec)) > 0
	}) {
		objects.Certificates, err = gw.ListCertificates(ctx)
		// The order decides between certificates that resemble one name, and must be that of a whole export.
		slices.SortFunc(objects.Certificates, func(a, b gateway.Certificate) int { return cmp.Compare(a.Name, b.Name) })
	}
	return objects, err
}

// readCluster returns nil if the cluster cannot be read. Only the cluster knows the owners of plans
// and subscriptions.
func readCluster(ctx context.Context, env *command.Env, gw *connect.Gateway) *inventory.Cluster {
	const consequence = "plans and subscriptions that already have a managed resource"
	cluster, err := inventory.ReadCluster(ctx, env, gw)
	switch {
	case errors.Is(err, connect.ErrNoCluster):
		env.Log.Warnf("without a cluster, %s are exported too", consequence)
	case err != nil:
		env.Log.Warnf("%s are exported too: %s", consequence, err)
	case cluster.OnlyNamespace != "":
		env.Log.Warnf("you may list only namespace %q, so %s in another namespace are exported too", cluster.OnlyNamespace, consequence)
	}
	return cluster
}

func (c *Command) options(env *command.Env, gw *connect.Gateway) options {
	o := options{api: c.API, manage: c.Manage, takeOver: c.TakeOver, namespace: connect.Namespace(env), setNamespace: env.Namespace != "", config: gw.ConfigRef()}
	if config := gw.Config; config != nil {
		// A ProviderConfig serves only its own namespace.
		o.setNamespace = o.setNamespace || config.Kind == v1alpha1.ProviderConfigKind
		o.expressionsDenied = config.Settings.TemplateExpressions == v1alpha1.TemplateExpressionsDeny
		o.certificatesAllowed = config.Settings.Certificates == v1alpha1.CertificatesAllow
	}
	return o
}
