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
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"time"

	"google.golang.org/grpc/test/bufconn"
)

// A Backend is the TLS side of an upstream. Certificates are PEM, and are verified at Options.Now.
type Backend struct {
	// Certificate is the backend's chain, leaf first, and PrivateKey the key of that leaf. Without
	// them, the backend has a certificate of a public CA.
	Certificate, PrivateKey string
	// ClientCAs, if set, make the backend demand a client certificate that one of them has issued.
	ClientCAs string
}

// SetBackend makes the router run a TLS handshake, in memory, for each HTTPS call to a host. The host
// has a port if the upstream's URL has one. Other hosts accept every identity, and are always trusted.
func (g *Gateway) SetBackend(host string, b Backend) {
	g.store.lock()
	defer g.store.mu.Unlock()
	g.store.backends[host] = b
}

// connect completes the answer for a call that goes to its upstream, and reports whether it arrives.
// The router's last resort, the certificate of its own listener, counts as no identity.
func (s *store) connect(a *Answer, settings tlsSettings) bool {
	to, err := url.Parse(a.UpstreamURL)
	if err != nil || to.Scheme != "https" {
		return true
	}
	loaded := s.trust.loaded
	h := handshake{settings: settings, host: to.Hostname(), now: s.now(), identity: loaded.ofRole(roleDefault), trusted: loaded.ofUsage(usageUpstream)}
	if settings.Identity != "" {
		h.identity = loaded.ofUsage(usageIdentity).named(settings.Identity)
	}
	if settings.TrustedCAs != nil {
		h.trusted = h.trusted.named(settings.TrustedCAs...)
	}
	backend, known := s.backends[to.Host]
	switch err = h.loaded(); {
	case err != nil:
	case known:
		a.Identity, err = h.run(backend)
	default:
		a.Identity = h.identity.bundle()
	}
	if err != nil {
		a.Status, a.TLSError, a.UpstreamURL, a.UpstreamHeader = http.StatusServiceUnavailable, err.Error(), "", nil
	}
	return err == nil
}

// A handshake has the router's certificates for one upstream.
type handshake struct {
	settings          tlsSettings
	host              string
	now               time.Time
	identity, trusted pool
}

// loaded fails if a route has outlasted a certificate that it names.
func (h handshake) loaded() error {
	if h.settings.Identity != "" && len(h.identity) == 0 {
		return fmt.Errorf("the router lacks the identity %s", h.settings.Identity)
	}
	for _, name := range h.settings.TrustedCAs {
		if len(h.trusted.named(name)) == 0 {
			return fmt.Errorf("the router lacks the CA %s", name)
		}
	}
	return nil
}

// run returns the chain that the router presented, if the backend asked for one.
func (h handshake) run(b Backend) (presented string, _ error) {
	router := &tls.Config{
		MinVersion: tls.VersionTLS13,
		// crypto/tls cannot leave out only the check of the host name, as verifyHostName does.
		InsecureSkipVerify: true, //nolint:gosec // VerifyConnection verifies the backend.
		VerifyConnection:   func(c tls.ConnectionState) error { return h.verifyBackend(b, c.PeerCertificates) },
		// Envoy presents its certificate whichever CAs the backend asks for.
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			if presented = h.identity.bundle(); presented == "" {
				return &tls.Certificate{}, nil
			}
			pair, err := tls.X509KeyPair([]byte(presented), []byte(h.identity[0].key))
			return &pair, err
		},
	}
	backend, err := b.config(h.now)
	if err != nil {
		return "", fmt.Errorf("the backend cannot start: %w", err)
	}
	switch routerErr, backendErr := shakeHands(router, backend); {
	case routerErr != nil:
		return presented, fmt.Errorf("the router does not trust the backend: %w", routerErr)
	case backendErr != nil:
		return presented, fmt.Errorf("the backend refuses the router's identity: %w", backendErr)
	}
	return presented, nil
}

func (h handshake) verifyBackend(b Backend, chain []*x509.Certificate) error {
	if b.Certificate == "" && h.settings.TrustedCAs == nil {
		return nil
	}
	options := x509.VerifyOptions{Roots: certPool(h.trusted.bundle()), Intermediates: certPool(encodeCertificates(chain[1:])), CurrentTime: h.now}
	if h.settings.verifiesHostName() {
		options.DNSName = h.host
	}
	_, err := chain[0].Verify(options)
	return err
}

func (b Backend) config(now time.Time) (*tls.Config, error) {
	pair, err := b.keyPair()
	c := &tls.Config{MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{pair}, SessionTicketsDisabled: true, Time: func() time.Time { return now }}
	if b.ClientCAs != "" {
		c.ClientAuth, c.ClientCAs = tls.RequireAndVerifyClientCert, certPool(b.ClientCAs)
	}
	return c, err
}

func (b Backend) keyPair() (tls.Certificate, error) {
	if b.Certificate != "" {
		return tls.X509KeyPair([]byte(b.Certificate), []byte(b.PrivateKey))
	}
	public, err := newAuthority()
	if err != nil {
		return tls.Certificate{}, err
	}
	return public.serverCertificate("localhost")
}

// shakeHands returns the result of each side. In TLS 1.3 the client is done before the server has
// judged its certificate, so a client's error is always about the server.
func shakeHands(client, server *tls.Config) (clientErr, serverErr error) {
	// Unlike net.Pipe it has a buffer, so that an alert never waits for the other side's write.
	listener := bufconn.Listen(1 << 16)
	defer func() { _ = listener.Close() }()
	shake := func(connect func() (net.Conn, error), wrap func(net.Conn, *tls.Config) *tls.Conn, c *tls.Config) error {
		conn, err := connect()
		if err != nil {
			return err
		}
		defer func() { _ = conn.Close() }()
		return wrap(conn, c).HandshakeContext(context.Background())
	}
	served := make(chan error)
	go func() { served <- shake(listener.Accept, tls.Server, server) }()
	return shake(listener.Dial, tls.Client, client), <-served
}
