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

package gateway

import (
	"context"
	"fmt"
	"time"
)

// Certificate is a bundle in the gateway's trust store. The gateway never returns the PEM.
// Subject, Issuer and NotAfter are those of the bundle's first certificate.
type Certificate struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Subject string `json:"subject"`
	Issuer  string `json:"issuer"`
	// NotAfter is reported without a zone and read as UTC. Some databases return local time.
	NotAfter time.Time `json:"notAfter"`
	Count    int64     `json:"count"`
}

// CertificateWrite uploads a bundle. The gateway stores the PEM as it is, private keys included.
type CertificateWrite struct {
	Name string `json:"name"`
	PEM  string `json:"certificate"`
}

func (w CertificateWrite) wire(Endpoint) any { return w }

func (CertificateWrite) secrets() []Secret { return nil }

func certificates() resource[Certificate] {
	return resource[Certificate]{
		kind: KindCertificate, path: "certificates", list: "certificates",
		id:          func(c *Certificate) string { return c.ID },
		gatewayInfo: func(*Certificate) Outcome { return Outcome{} },
	}
}

// ListCertificates returns all bundles, newest first. The gateway cannot return a single bundle.
func (c *Client) ListCertificates(ctx context.Context) ([]Certificate, error) {
	return listAll(ctx, c, certificates(), nil)
}

// CreateCertificate uploads a bundle and reloads the trust store. A 500 can mean that the name is
// taken, or that the bundle is stored but not trusted yet.
func (c *Client) CreateCertificate(ctx context.Context, w CertificateWrite) (*Certificate, error) {
	return createOne(ctx, c, certificates(), w.Name, w, nil)
}

// DeleteCertificate deletes a bundle and reloads the trust store. The gateway also answers 404 if
// its database fails, and after a 500 the bundle can be deleted but still trusted.
func (c *Client) DeleteCertificate(ctx context.Context, id string) error {
	return deleteOne(ctx, c, certificates(), id)
}

// ReloadCertificates makes the gateway trust exactly the bundles that it has stored.
func (c *Client) ReloadCertificates(ctx context.Context) error {
	resp, err := c.do(ctx, request{call: Call{Kind: KindCertificate, Verb: VerbCreate}, collection: "certificates/reload"})
	if err == nil {
		_, err = decodeObject(resp.body)
		err = resp.finish(err, Outcome{})
	}
	if err != nil {
		return fmt.Errorf("cannot reload the gateway's trust store: %w", err)
	}
	return nil
}
