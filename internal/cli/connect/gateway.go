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

package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// DefaultConfig is the name of the ClusterProviderConfig of a resource without providerConfigRef.
const DefaultConfig = "default"

// Flags name a gateway.
type Flags struct {
	ProviderConfig string `help:"ProviderConfig in the namespace, or else ClusterProviderConfig, with the gateway's address and credentials. Default: default." placeholder:"NAME"`
	Endpoint       string `help:"Address of the gateway. With --provider-config it replaces only the address, as for a port-forward. Alone it takes credentials from APIPLATFORM_USERNAME and APIPLATFORM_PASSWORD, or APIPLATFORM_TOKEN, and CAs from APIPLATFORM_CA_FILE." placeholder:"URL"`

	// configKind is empty if either kind of provider config will do.
	configKind string
}

// FlagsFor names the gateway of a providerConfigRef. Without kind and name, it is that of the default.
func FlagsFor(kind, name string) Flags {
	return Flags{ProviderConfig: cmp.Or(name, DefaultConfig), configKind: cmp.Or(kind, v1alpha1.ClusterProviderConfigKind)}
}

// Named reports whether the user named a gateway, for commands that also work without one.
func (f Flags) Named() bool { return f != Flags{} }

// A Gateway is a client whose writes fail with ErrWrite before they are sent.
type Gateway struct {
	*gateway.Client

	// Config is nil if the gateway was named by --endpoint alone.
	Config *Config
	// Options are the client's. Their transport only reads.
	Options gateway.Options
}

// A Config is a ProviderConfig or a ClusterProviderConfig.
type Config struct {
	connection.Ref

	Settings v1alpha1.ConnectionSettings
	Status   v1alpha1.ProviderConfigStatus

	object client.Object
}

// Gateway returns a client for the gateway that the flags name. It does not call the gateway yet.
func (f Flags) Gateway(ctx context.Context, env *command.Env) (*Gateway, error) {
	var address gateway.Endpoint
	if f.Endpoint != "" {
		var err error
		if address, err = gateway.ParseEndpoint(f.Endpoint); err != nil {
			return nil, fmt.Errorf("--endpoint: %w", err)
		}
	}
	if f.ProviderConfig == "" && !address.IsZero() {
		o, err := optionsFromEnvironment(address, env.Getenv)
		if err != nil {
			return nil, err
		}
		return newGateway(env, o, nil), nil
	}
	cluster, err := Cluster(env)
	if errors.Is(err, ErrNoCluster) {
		return nil, fmt.Errorf("%w; set KUBECONFIG, or name the gateway with --endpoint alone", err)
	}
	if err != nil {
		return nil, err
	}
	config, err := findConfig(ctx, cluster, Namespace(env), f.configKind, cmp.Or(f.ProviderConfig, DefaultConfig))
	if err != nil {
		return nil, err
	}
	o, err := connection.StandaloneOptions(ctx, cluster, config.object, address)
	if err != nil {
		return nil, err
	}
	return newGateway(env, o, config), nil
}

func newGateway(env *command.Env, o gateway.Options, config *Config) *Gateway {
	o.Transport, o.UserAgent = readOnly{o.Transport}, userAgent(env)
	return &Gateway{Client: gateway.New(o), Config: config, Options: o}
}

func findConfig(ctx context.Context, cluster client.Reader, namespace, kind, name string) (*Config, error) {
	local, shared := &v1alpha1.ProviderConfig{}, &v1alpha1.ClusterProviderConfig{}
	ref := connection.Ref{Kind: v1alpha1.ProviderConfigKind, Namespace: namespace, Name: name}
	var err error
	if kind != v1alpha1.ClusterProviderConfigKind {
		if err = cluster.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, local); err == nil {
			return &Config{Ref: ref, Settings: local.Spec.ConnectionSettings, Status: local.Status, object: local}, nil
		}
	}
	if kind == v1alpha1.ClusterProviderConfigKind || kind == "" && kerrors.IsNotFound(err) {
		ref = connection.Ref{Kind: v1alpha1.ClusterProviderConfigKind, Name: name}
		err = cluster.Get(ctx, client.ObjectKey{Name: name}, shared)
	}
	const remedy = "name the gateway with --endpoint alone"
	switch {
	case err == nil:
		return &Config{Ref: ref, Settings: shared.Spec.ConnectionSettings, Status: shared.Status, object: shared}, nil
	case kerrors.IsNotFound(err) && kind != "":
		return nil, fmt.Errorf("there is no %s; create it, check spec.providerConfigRef, or %s", ref, remedy)
	case kerrors.IsNotFound(err):
		return nil, fmt.Errorf("there is no ProviderConfig %q in namespace %q, and no ClusterProviderConfig of that name; check --provider-config and -n, or %s", name, namespace, remedy)
	case meta.IsNoMatchError(err):
		return nil, fmt.Errorf("the cluster lacks the provider's CRDs; install the provider, or %s", remedy)
	default:
		return nil, fmt.Errorf("cannot read %s: %w; fix the access to the cluster, or %s", ref, err, remedy)
	}
}

// ConfigRef returns the providerConfigRef for manifests of this gateway, or nil for the default.
func (g *Gateway) ConfigRef() *xpv2.ProviderConfigReference {
	if g.Config == nil || g.Config.Kind == v1alpha1.ClusterProviderConfigKind && g.Config.Name == DefaultConfig {
		return nil
	}
	return &xpv2.ProviderConfigReference{Kind: g.Config.Kind, Name: g.Config.Name}
}

// IsAt reports whether an endpoint, as a status records it, is the client's or the provider config's.
func (g *Gateway) IsAt(endpoint string) bool {
	if endpoint == g.Endpoint().String() {
		return true
	}
	if g.Config == nil {
		return false
	}
	configured, err := gateway.ParseEndpoint(g.Config.Settings.Endpoint)
	return err == nil && endpoint == configured.String()
}
