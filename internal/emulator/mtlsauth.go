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

package emulator

import (
	"cmp"
	"crypto/sha256"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// policyMTLS admits callers by their client certificate. The emulated router neither reads a
// certificate that a relay passes in a header, nor forwards a certificate to the upstream.
const policyMTLS = "mtls-auth"

// mtlsParams are the parameters of mtls-auth.
type mtlsParams struct {
	Accept              []map[string]any `json:"accept"`
	ForwardCertificate  bool             `json:"forwardCertificate"`
	OnFailureStatusCode int              `json:"onFailureStatusCode"`
	ErrorMessageFormat  string           `json:"errorMessageFormat"`
	ErrorMessage        string           `json:"errorMessage"`
}

// An accept admits the certificates of one CA, or some of them.
type accept struct {
	CA          string         `json:"ca"`
	Match       map[string]any `json:"match,omitempty"`
	Thumbprints []string       `json:"thumbprints,omitempty"`
}

// SANs narrow a CA to the certificates that have a subject alternative name from each given list.
type SANs struct {
	DNSSANs []string `json:"dnsSANs,omitempty"`
	URISANs []string `json:"uriSANs,omitempty"`
}

func acceptsOf(params map[string]any) []accept { return recast[[]accept](params["accept"]) }

// acceptAll returns the meaning of an absent accept.
func (p pool) acceptAll() (all []accept) {
	for _, c := range p.ofRole(roleClient) {
		all = append(all, accept{CA: c.Name})
	}
	return all
}

func plainThumbprint(s string) string {
	return strings.ReplaceAll(strings.TrimPrefix(strings.ToLower(strings.TrimSpace(s)), "sha256:"), ":", "")
}

// authenticate returns the status with which mtls-auth refuses the caller, or 0.
func (p *passage) authenticate(s step) int {
	accepts := acceptsOf(s.params)
	if accepts == nil {
		accepts = p.pool.acceptAll()
	}
	chain, err := parseCertificates(p.certificate)
	if err == nil && slices.ContainsFunc(accepts, func(a accept) bool { return p.verifies(chain, a.CA) && a.admits(chain[0]) }) {
		return 0
	}
	return cmp.Or(recast[mtlsParams](s.params).OnFailureStatusCode, http.StatusUnauthorized)
}

// verifies reports whether a caller's chain leads to any certificate of a client CA. The certificates
// of all client CAs serve as intermediates.
func (p *passage) verifies(chain []*x509.Certificate, ca string) bool {
	clientCAs := p.pool.ofRole(roleClient)
	_, err := chain[0].Verify(x509.VerifyOptions{
		Roots: certPool(clientCAs.named(ca).bundle()), Intermediates: certPool(p.certificate + "\n" + clientCAs.bundle()),
		CurrentTime: p.now, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	})
	return err == nil && !chain[0].IsCA
}

// asksForCertificate reports whether the HTTPS listener asks a connection for a client certificate.
// The listener decides in the handshake, so by the server name, and before it knows the request.
func (s *store) asksForCertificate(serverName string) bool {
	hasRelay := len(s.trust.loaded.ofRole(roleRelay)) > 0
	return len(s.router.routesWhere(func(o ownedRoute) bool {
		host := withoutPort(o.vhost)
		return o.owner.deployed && o.owner.kind == RestAPIs && o.runs(policyMTLS) && (hasRelay || !isServerName(host) || hostRank(host, serverName) != nil)
	})) > 0
}

// isServerName reports whether the listener can match a host with the server name of a handshake.
func isServerName(host string) bool {
	return net.ParseIP(host) == nil && !strings.HasSuffix(host, ".") && !strings.Contains(strings.TrimPrefix(host, "*."), "*")
}

func withoutPort(host string) string {
	if name, _, err := net.SplitHostPort(host); err == nil {
		return name
	}
	return host
}

func (a accept) admits(leaf *x509.Certificate) bool {
	anyOf := func(list []string, fits func(string) bool) bool {
		return list == nil || slices.ContainsFunc(list, fits)
	}
	match, thumbprint := recast[SANs](a.Match), fmt.Sprintf("%x", sha256.Sum256(leaf.Raw))
	return anyOf(a.Thumbprints, func(t string) bool { return plainThumbprint(t) == thumbprint }) &&
		anyOf(match.DNSSANs, func(name string) bool { return slices.Contains(leaf.DNSNames, name) }) &&
		anyOf(match.URISANs, func(uri string) bool {
			return slices.ContainsFunc(leaf.URIs, func(u *url.URL) bool { return u.String() == uri })
		})
}
