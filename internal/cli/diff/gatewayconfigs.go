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
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// newPool returns connections that have the endpoint of the provider configs, because the resources'
// records name it, and that reach each gateway at the address and with the credentials of the user.
func (p *preview) newPool() *connection.Pool {
	return connection.NewPool(connection.Options{
		Live: p.overlay, Cache: p.overlay, Metadata: p.overlay, UserAgent: p.gateway.Options.UserAgent, Snapshot: true,
		Enqueue: func(gateway.Kind, gatewaycache.Cause, []client.ObjectKey) {},
		Adjust: func(o *gateway.Options) {
			s := p.sites[o.Endpoint.String()]
			o.Transport, o.Authorizer, o.Secrets = s.transport, s.user.Options.Authorizer, s.user.Options.Secrets
		},
	})
}

// A forwarder sends the requests for one endpoint to another.
type forwarder struct {
	next     http.RoundTripper
	from, to string
}

// RoundTrip implements http.RoundTripper.
func (f forwarder) RoundTrip(r *http.Request) (*http.Response, error) {
	from, to := f.from, f.to
	if !strings.HasPrefix(r.URL.String(), from) || strings.HasSuffix(from, gateway.DefaultBasePath) && strings.HasSuffix(to, gateway.DefaultBasePath) {
		// The client looks for another version's path beside the endpoint's.
		from, to = rootOf(from), rootOf(to)
	}
	forwarded := r.Clone(r.Context())
	var err error
	if forwarded.URL, err = url.Parse(to + strings.TrimPrefix(r.URL.String(), from)); err != nil {
		return nil, err
	}
	forwarded.Host = ""
	return f.next.RoundTrip(forwarded)
}

func rootOf(endpoint string) string {
	root, _, _ := strings.Cut(endpoint, "/api/management/")
	return root
}

// chooseEndpoint returns the endpoint under which the cluster knows the gateway. An address that the
// cluster does not know is taken for a port-forward to the gateway of the first manifest.
func (p *preview) chooseEndpoint(ctx context.Context) string {
	address, first := p.gateway.Endpoint().String(), ""
	if c := p.gateway.Config; c != nil {
		return normalised(c.Settings.Endpoint)
	}
	for _, it := range p.items {
		if it.unknowns.opaque {
			continue
		}
		_, settings, err := p.readConfig(ctx, scheduling.ConfigOf(it.mg))
		endpoint := normalised(settings.Endpoint)
		if b, _ := record.ReadBaseline(it.mg); err != nil && b != nil {
			endpoint = b.Endpoint
		}
		if endpoint == address {
			return address
		}
		first = cmp.Or(first, endpoint)
	}
	if first != "" {
		p.env.Log.Infof("Taking %s for the gateway that the cluster reaches at %s", address, first)
	}
	return cmp.Or(first, address)
}

func normalised(endpoint string) string {
	e, _ := gateway.ParseEndpoint(endpoint) // An invalid endpoint equals no gateway's.
	return e.String()
}

// readConfig returns a provider config without its credentials and TLS settings, also after an error.
func (p *preview) readConfig(ctx context.Context, ref connection.Ref) (client.Object, *v1alpha1.ConnectionSettings, error) {
	key := client.ObjectKey{Namespace: ref.Namespace, Name: ref.Name}
	if ref.Kind == v1alpha1.ClusterProviderConfigKind {
		c := &v1alpha1.ClusterProviderConfig{}
		err := p.cluster.Get(ctx, key, c)
		c.Name, c.Spec.Credentials, c.Spec.TLS = ref.Name, v1alpha1.ClusterCredentials{Source: v1alpha1.CredentialsNone}, nil
		return c, &c.Spec.ConnectionSettings, err
	}
	c := &v1alpha1.ProviderConfig{}
	err := p.cluster.Get(ctx, key, c)
	c.Namespace, c.Name, c.Spec.Credentials, c.Spec.TLS = ref.Namespace, ref.Name, v1alpha1.Credentials{Source: v1alpha1.CredentialsNone}, nil
	return c, &c.Spec.ConnectionSettings, err
}

// connect sets an item's gateway, which is that of its provider config, and its connection.
func (p *preview) connect(ctx context.Context, it *item) (err error) {
	ref := scheduling.ConfigOf(it.mg)
	config, settings, err := p.readConfig(ctx, ref)
	switch {
	case err != nil && p.gateway.Config != nil:
		return fmt.Errorf("cannot read its %s: %w; create it, or name its gateway with --endpoint alone", ref, err)
	case err != nil:
		*settings = v1alpha1.ConnectionSettings{Endpoint: p.endpoint, Certificates: v1alpha1.CertificatesAllow}
		p.guessed.Insert(ref.Name)
	}
	if it.site = p.siteOf(ctx, ref, normalised(settings.Endpoint)); it.site.err != nil {
		return it.site.err
	}
	p.overlay.put(config)
	if p.overlay.Get(ctx, client.ObjectKey{Name: it.Namespace}, namespaceMetadata()) != nil {
		// The namespace is hidden from the user, so allowedNamespaces cannot be checked.
		it.connection, err = p.options.Gateways.ForConfig(ctx, ref)
	} else {
		it.connection, err = p.options.Gateways.For(ctx, ref, it.Namespace)
	}
	return err
}

// warnOfGuesses warns if the resources of several provider configs were compared with one gateway.
func (p *preview) warnOfGuesses() {
	if len(p.guessed) > 1 {
		p.env.Log.Warnf("the provider configs %s cannot be read, so all their resources are compared with %s; if they name different gateways, use a kubeconfig or separate runs",
			strings.Join(sets.List(p.guessed), ", "), p.gateway.Endpoint())
	}
}

func namespaceMetadata() *metav1.PartialObjectMetadata {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	return m
}

// findClusterID returns the ID that the provider puts into owner annotations. Without a record of it,
// it guesses the default of the Helm chart.
func (p *preview) findClusterID(ctx context.Context) (id string, known bool) {
	if p.stored == nil {
		return "", false
	}
	askedGateway := false
	for _, r := range p.stored.Resources {
		if !r.Owns {
			continue
		}
		owner := ""
		if b, _ := record.ReadBaseline(r); b != nil {
			owner = b.Owner
		}
		if key, ok := r.Managed.(*gatewayv1alpha1.ApiKey); ok && !askedGateway && r.Endpoint == p.endpoint {
			// The keys come last, and only the gateway has their owners.
			stored, _ := recordOfKey(ctx, p.gateway.Client, key.Status.AtProvider) // The key's own comparison reports a failure.
			owner, askedGateway = stored.Owner, stored.Owner != ""
		}
		if o, ok := record.ParseOwner(owner); ok && o.Namespace == r.GetNamespace() && o.Name == r.GetName() {
			return o.Cluster, true
		}
	}
	system := namespaceMetadata()
	_ = p.cluster.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, system) // The ID then stays empty.
	return string(system.UID), false
}
