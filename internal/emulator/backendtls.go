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
	"crypto/x509"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// tlsSettings are the tls block of an upstream definition, which gateways store as it was sent.
type tlsSettings struct {
	Identity       string   `json:"identity"`
	TrustedCAs     []string `json:"trustedCAs"`
	VerifyHostName *bool    `json:"verifyHostName"`
}

func (t tlsSettings) verifiesHostName() bool { return t.VerifyHostName == nil || *t.VerifyHostName }

func (d upstreamDefinition) tlsSettings() tlsSettings {
	settings := recast[tlsSettings](d.TLS)
	settings.Identity = strings.TrimSpace(settings.Identity)
	return settings
}

// upstreamTLS returns the settings of the definition that an upstream refers to.
func upstreamTLS(u upstream, definitions *[]upstreamDefinition) tlsSettings {
	for _, d := range value(definitions) {
		if d.Name == strings.TrimSpace(value(u.Ref)) {
			return d.tlsSettings()
		}
	}
	return tlsSettings{}
}

func tlsField(definition int) string {
	return fmt.Sprintf("spec.upstreamDefinitions[%d].tls", definition)
}

func (r *report) inlineTLS(field string, u upstream) {
	if u.TLS != nil {
		r.add(field+".tls", "only an upstream definition takes tls")
	}
}

// definitionsTLS validates the tls blocks of a REST API or an agent. Those of other kinds are stored unchecked.
func (r *report) definitionsTLS(definitions *[]upstreamDefinition, stored pool) {
	for i, d := range value(definitions) {
		if d.TLS == nil {
			continue
		}
		field := tlsField(i)
		settings := strictly[tlsSettings](r, field, *d.TLS)
		if name := strings.TrimSpace(settings.Identity); name != "" && len(stored.ofUsage(usageIdentity).named(name)) == 0 {
			r.add(field+".identity", "the gateway has no identity named %s", name)
		}
		if _, given := (*d.TLS)["trustedCAs"]; given && len(settings.TrustedCAs) == 0 {
			r.add(field+".trustedCAs", "trustedCAs must not be empty")
		}
		for j, name := range settings.TrustedCAs {
			if len(stored.ofUsage(usageUpstream).named(name)) == 0 {
				r.add(fmt.Sprintf("%s.trustedCAs[%d]", field, j), "the gateway has no certificate named %s with the usage upstream", name)
			}
		}
		for j, target := range d.Upstreams {
			if !strings.HasPrefix(strings.ToLower(target.URL), "https://") {
				r.add(fmt.Sprintf("spec.upstreamDefinitions[%d].upstreams[%d].url", i, j), "a definition with tls needs https:// targets")
			}
		}
	}
}

func (s *store) tlsWarnings(definitions *[]upstreamDefinition) (warnings []warning) {
	for i, d := range value(definitions) {
		settings := d.tlsSettings()
		if !settings.verifiesHostName() {
			warnings = append(warnings, warning{"TLS_VERIFY_HOSTNAME_DISABLED", tlsField(i) + ".verifyHostName", "the backend's host name is not verified"})
		}
		if chain, err := parseCertificates(s.trust.stored.named(settings.Identity).bundle()); err == nil && s.now().After(chain[0].NotAfter) {
			warnings = append(warnings, warning{"TLS_IDENTITY_EXPIRED", tlsField(i) + ".identity", "the identity has expired"})
		}
	}
	return warnings
}

// A Backend is the TLS side of an upstream. Certificates are PEM, and are verified at Options.Now.
type Backend struct {
	// Certificate is the backend's chain, leaf first. Empty stands for a certificate of a public CA.
	Certificate string
	// ClientCAs, if set, make the backend demand a client certificate that one of them has issued.
	ClientCAs string
}

// SetBackend makes the router verify the TLS handshake of each HTTPS call to a host. The host has a
// port if the upstream's URL has one. Other hosts accept every identity, and are always trusted.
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
	h := handshake{settings: settings, identity: loaded.ofRole(roleDefault), trusted: loaded.ofUsage(usageUpstream)}
	if settings.Identity != "" {
		h.identity = loaded.ofUsage(usageIdentity).named(settings.Identity)
	}
	if settings.TrustedCAs != nil {
		h.trusted = h.trusted.named(settings.TrustedCAs...)
	}
	backend, known := s.backends[to.Host]
	if err = h.loaded(); err == nil && known {
		err = h.verifyBackend(backend, to.Hostname(), s.now())
	}
	if err == nil && (!known || backend.ClientCAs != "") {
		a.Identity = h.identity.bundle()
		err = backend.verifyClient(a.Identity, s.now())
	}
	if err != nil {
		a.Status, a.TLSError, a.UpstreamURL, a.UpstreamHeader = http.StatusServiceUnavailable, err.Error(), "", nil
	}
	return err == nil
}

// A handshake has the router's certificates for one upstream.
type handshake struct {
	settings          tlsSettings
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

func (h handshake) verifyBackend(b Backend, host string, now time.Time) error {
	if b.Certificate == "" && h.settings.TrustedCAs == nil {
		return nil
	}
	leaf, err := verifyPeer(b.Certificate, h.trusted.bundle(), x509.ExtKeyUsageServerAuth, now)
	if err == nil && h.settings.verifiesHostName() {
		err = leaf.VerifyHostname(host)
	}
	if err != nil {
		return fmt.Errorf("the router does not trust the backend: %w", err)
	}
	return nil
}

func (b Backend) verifyClient(identity string, now time.Time) error {
	if b.ClientCAs == "" {
		return nil
	}
	if _, err := verifyPeer(identity, b.ClientCAs, x509.ExtKeyUsageClientAuth, now); err != nil {
		return fmt.Errorf("the backend refuses the router's identity: %w", err)
	}
	return nil
}
