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

package certificate

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A receipt records the last write of an identity that the gateway acknowledged. An identity keeps its name when it
// is renewed, so only the receipt says which certificate the gateway has. No field is derived from the private key.
type receipt struct {
	// fingerprint is the SHA-256 of the leaf certificate.
	fingerprint string
	// chain is the digest of all certificates. It is empty while a renewal is unacknowledged.
	chain string
	// summary and notAfter reveal that another client has replaced the certificate.
	summary  string
	notAfter time.Time
	// serverOnly is true if the leaf is not issued for client authentication.
	serverOnly bool
}

// receiptFor returns the receipt for the response to a write of the desired bundle. A CA needs none.
func (f facts) receiptFor(stored gateway.Certificate) receipt {
	if f.usage != gateway.UsageIdentity {
		return receipt{}
	}
	b := f.desired[0]
	return receipt{fingerprint: leafFingerprint(b), chain: digest(b.PEM()), summary: summaryOf(stored), notAfter: b[0].NotAfter, serverOnly: !b.IsForClients()}
}

// hasIdentityForClients reports whether the gateway has a valid identity of this resource that is issued for client authentication.
func (f facts) hasIdentityForClients() bool {
	r, validUntil := f.recorded.identity, f.published.ValidUntil
	// Receipts from earlier releases lack serverOnly. Compare the fingerprints too, or a server-only
	// certificate that is already at the gateway would count as a working identity.
	return !r.serverOnly && r.fingerprint != leafFingerprint(f.source.certificates) && r.notAfter.After(f.now) && (validUntil == nil || validUntil.After(f.now)) &&
		slices.ContainsFunc(f.owned(), func(c gateway.Certificate) bool { return f.fingerprint(c) != "" })
}

func leafFingerprint(b translate.Bundle) string { return fmt.Sprintf("%x", sha256.Sum256(b[0].Raw)) }

func summaryOf(c gateway.Certificate) string {
	return digest(fmt.Sprintf("%q %q %d", c.Subject, c.Issuer, c.Count))
}

func digest(text string) string { return fmt.Sprintf("%.16x", sha256.Sum256([]byte(text))) }

// keepsImported reports whether a bundle is the default identity that this Certificate has imported. It is renewed
// in place and keeps its name: the gateway takes no second default identity, and backends would get none between
// a deletion and an upload.
func (f facts) keepsImported(c gateway.Certificate) bool {
	return f.role == gateway.RoleDefault && f.fits(c) && f.isImported(c)
}

// fingerprint returns the leaf's fingerprint from the receipt if this Certificate uploaded the identity's
// current certificate, and "" otherwise. A tenant can forge a receipt in the baseline annotation, so the owner hash
// in the identity's name must confirm it, or status if the identity has kept its imported name.
func (f facts) fingerprint(c gateway.Certificate) string {
	r := f.recorded.identity
	confirmed := translate.BundleOwner(c.Name) == translate.BundleOwnerHash(f.owner) ||
		f.keepsImported(c) && f.published.ID == c.ID && f.published.Fingerprint == r.fingerprint
	if c.Usage != gateway.UsageIdentity || !confirmed || r.summary != summaryOf(c) || !translate.ExpiresAt(c, r.notAfter) {
		return ""
	}
	return r.fingerprint
}
