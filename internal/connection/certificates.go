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
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A trustStore is the list of a gateway's certificates, cached as one object. A Certificate owns
// several entries during a rotation, and the gateway cannot return a single entry anyway.
type trustStore struct{ bundles []gateway.Certificate }

// trustStoreID is the key of the collection's only object.
const trustStoreID = "all"

var trustStores = &collection[trustStore]{
	subscriber: gateway.KindCertificate,
	source: func(c *gateway.Client) gatewaycache.Source[trustStore] {
		return gatewaycache.Source[trustStore]{
			List: func(ctx context.Context) ([]trustStore, error) {
				bundles, err := c.ListCertificates(ctx)
				return []trustStore{{bundles}}, err
			},
			Get: func(ctx context.Context, _ string) (*trustStore, error) {
				bundles, err := c.ListCertificates(ctx)
				if err != nil {
					return nil, err
				}
				return &trustStore{bundles}, nil
			},
			ID: func(*trustStore) string { return trustStoreID },
		}
	},
}

// ObserveCertificates returns all certificates, from the cache if that is recent enough. The caller
// must not modify them.
func (g *Gateway) ObserveCertificates(ctx context.Context, l ReadOptions) ([]gateway.Certificate, error) {
	// A list from earlier in a burst may lack the late result of an unanswered upload.
	l.Since = time.Time{}
	store, err := trustStores.get(ctx, g, l, trustStoreID)
	if err != nil {
		return nil, err
	}
	return store.bundles, nil
}

// CreateCertificate uploads a bundle.
func (g *Gateway) CreateCertificate(ctx context.Context, w gateway.CertificateWrite) (*gateway.Certificate, error) {
	done := g.writingTrustStore()
	defer done()
	return g.Client.CreateCertificate(ctx, w)
}

// RenewIdentity replaces the chain and the private key of an identity.
func (g *Gateway) RenewIdentity(ctx context.Context, id, chain string, key gateway.Secret) (*gateway.Certificate, error) {
	done := g.writingTrustStore()
	defer done()
	return g.Client.RenewIdentity(ctx, id, chain, key)
}

// DeleteCertificate deletes a bundle.
func (g *Gateway) DeleteCertificate(ctx context.Context, id string) error {
	done := g.writingTrustStore()
	defer done()
	return g.Client.DeleteCertificate(ctx, id)
}

// writingTrustStore marks the cached list as stale. The gate would mark only the bundle's own ID.
func (g *Gateway) writingTrustStore() (done func()) {
	return g.gate.caches.writing(gateway.Call{Kind: gateway.KindCertificate, Verb: gateway.VerbUpdate, ID: trustStoreID})
}
