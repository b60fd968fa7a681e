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

package connection

import (
	"context"
	"crypto/tls"
	"math/rand/v2"
	"net/netip"
	"net/url"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// StandaloneOptions returns the options of a client for a ProviderConfig or ClusterProviderConfig,
// without a pool's caches and back-off. An address that is not zero replaces the endpoint. A loopback
// address is taken for a port-forward, so the certificate must still be for the endpoint's host.
func StandaloneOptions(ctx context.Context, secrets client.Reader, config client.Object, address gateway.Endpoint) (gateway.Options, error) {
	s, ok := settingsOf(config)
	if !ok {
		return gateway.Options{}, errors.Errorf("%T is no provider config", config)
	}
	m, tlsConfig, err := readClientConfig(ctx, secrets, s)
	if err != nil {
		return gateway.Options{}, err
	}
	var tokens *tokenSource
	if m.source == v1alpha1.CredentialsOAuth2ClientCredentials {
		tokens = newTokenSource(m, tokenTransport(m, tlsConfig), s.timeoutOrDefault(), time.Now, rand.Float64)
	}
	o := authorizedOptions(s, m, tokens)
	if !address.IsZero() {
		o.Endpoint = address
		forwardTo(address, m.endpoint, tlsConfig)
	}
	o.Transport = transportFor(tlsConfig)
	return o, nil
}

func forwardTo(address, endpoint gateway.Endpoint, config *tls.Config) {
	hostname := func(e gateway.Endpoint) string { return (&url.URL{Host: e.Host()}).Hostname() }
	if ip, err := netip.ParseAddr(hostname(address)); hostname(address) == "localhost" || err == nil && ip.IsLoopback() {
		config.ServerName = hostname(endpoint)
	}
}
