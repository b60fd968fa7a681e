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
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"
)

// MutualTLSSince is the first gateway release with mutual TLS. Update level 1.2.0.9 has it too.
const MutualTLSSince = "2026.10.0"

// The usages of a certificate.
const (
	UsageUpstream   = "upstream"
	UsageDownstream = "downstream"
	UsageIdentity   = "identity"
)

// The roles of a certificate.
const (
	// roleClient is the role that the gateway gives a downstream CA by default.
	roleClient = "client"
	// RoleRelay is a downstream CA of load balancers, which pass a caller's certificate on in a header.
	RoleRelay = "relay"
	// RoleDefault is the one identity for the backends for which an API names none.
	RoleDefault = "default"
)

// SpecialRole returns a role unless it is the role that an upload without one gets, and else "".
func SpecialRole(role string) string {
	if role == roleClient {
		return ""
	}
	return role
}

// CertificateMatch limits a relay to the certificates with these subject alternative names.
type CertificateMatch struct {
	DNSSANs []string `json:"dnsSANs,omitempty"`
	URISANs []string `json:"uriSANs,omitempty"`
}

// Key returns a text that two matches share if they list the same names, in any order. It is empty for nil.
// The format is permanent, because the names of uploads have its hash.
func (m *CertificateMatch) Key() string {
	if m == nil {
		return ""
	}
	set := func(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }
	return fmt.Sprintf("%q%q", set(m.DNSSANs), set(m.URISANs))
}

// Certificate is a bundle in the gateway's trust store. The gateway never returns the PEM.
// Subject, Issuer and NotAfter are those of the bundle's first certificate, or of the lowest
// certificate in the chain of a downstream CA.
type Certificate struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Subject string `json:"subject"`
	Issuer  string `json:"issuer"`
	// NotAfter is reported without a zone and read as UTC. Some databases return local time.
	NotAfter time.Time `json:"notAfter"`
	Count    int64     `json:"count"`
	// Usage is empty on a gateway without mutual TLS.
	Usage string `json:"usage"`
	// Role is client or relay for a downstream CA, and default for the default identity.
	Role string `json:"role"`
	// Match is nil unless the bundle is a relay that was uploaded with one.
	Match *CertificateMatch `json:"match"`

	// Unknown has the paths of the fields that this client does not know.
	Unknown []string `json:"-"`
}

// EffectiveUsage returns the usage, which is upstream on a gateway without mutual TLS.
func (c Certificate) EffectiveUsage() string { return cmp.Or(c.Usage, UsageUpstream) }

// CertificateWrite uploads a bundle. A gateway without mutual TLS stores the PEM as it is, private
// keys included. It also ignores Usage, and trusts the bundle for backends: see SupportsMutualTLS.
type CertificateWrite struct {
	Name string
	PEM  string
	// Usage may be empty for upstream.
	Usage string
	// Role and Match cannot be changed after the upload.
	Role  string
	Match *CertificateMatch
	// PrivateKey is that of an identity, as PEM.
	PrivateKey Secret
}

func (w CertificateWrite) wire(Endpoint) any {
	return struct {
		Name       string            `json:"name,omitempty"`
		PEM        string            `json:"certificate"`
		Usage      string            `json:"usage,omitempty"`
		Role       string            `json:"role,omitempty"`
		Match      *CertificateMatch `json:"match,omitempty"`
		PrivateKey string            `json:"privateKey,omitempty"`
	}{w.Name, w.PEM, w.Usage, w.Role, w.Match, w.PrivateKey.Reveal()}
}

func (w CertificateWrite) secrets() []Secret { return []Secret{w.PrivateKey} }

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

// SupportsMutualTLS asks the gateway whether its certificates have usages. It changes nothing: it
// lists with an invalid filter, which an older gateway ignores. The answer is never cached, since a
// gateway can be rolled back.
func (c *Client) SupportsMutualTLS(ctx context.Context) (bool, error) {
	r := certificates()
	resp, err := c.do(ctx, request{
		call: Call{Kind: r.kind, Verb: VerbList}, collection: r.path, query: url.Values{"usage": {"probe"}}, expectsRefusal: true,
	})
	if isBadRequest(AsError(err)) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	// A proxy may have dropped the query.
	listed, err := decodeList[Certificate](resp.body, r.list)
	return slices.ContainsFunc(listed, func(c Certificate) bool { return c.Usage != "" }), resp.finish(err, Outcome{})
}

// isBadRequest reports whether the gateway itself answered 400.
func isBadRequest(e *Error) bool {
	return e != nil && e.Envelope && e.HTTPStatus == http.StatusBadRequest
}

// CreateCertificate uploads a bundle and reloads the trust store. A 500 can mean that the name is
// taken, or that the bundle is stored but not trusted yet.
func (c *Client) CreateCertificate(ctx context.Context, w CertificateWrite) (*Certificate, error) {
	return createOne(ctx, c, certificates(), w.Name, w, nil)
}

// RenewIdentity replaces the chain and the private key of an identity. Its ID and name stay.
func (c *Client) RenewIdentity(ctx context.Context, id, chain string, key Secret) (*Certificate, error) {
	return updateOne(ctx, c, certificates(), id, CertificateWrite{PEM: chain, PrivateKey: key})
}

// DeleteCertificate deletes a bundle and reloads the trust store. The gateway also answers 404 if
// its database fails, and after a 500 the bundle can be deleted but still trusted. ReasonInUse means
// that deployed APIs need the bundle; the field errors name them, in no fixed order.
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
