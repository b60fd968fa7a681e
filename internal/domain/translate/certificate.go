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

package translate

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const pemCertificate = "CERTIFICATE"

// certificateMarker matches the first and the last line of a certificate, also in forms that the
// gateway would ignore, such as OpenSSL's TRUSTED CERTIFICATE.
var certificateMarker = regexp.MustCompile(`(?m)^-----(BEGIN|END) ([A-Z0-9]+ )?CERTIFICATE-----`)

// A Bundle is one or more certificates.
type Bundle []*x509.Certificate

// ParseBundle returns the certificates in PEM text as people save it, and drops everything else,
// such as private keys. An error starts with "it" for the text, and quotes none of the text.
func ParseBundle(raw string) (Bundle, error) {
	text, err := savedtext.PEM(raw)
	if err != nil {
		return nil, err
	}
	var b Bundle
	for block, rest := pem.Decode([]byte(text)); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != pemCertificate {
			continue
		}
		c, err := savedtext.Certificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("its CERTIFICATE block number %d %w", len(b)+1, err)
		}
		b = append(b, c)
	}
	// encoding/pem skips a damaged block, whose certificate would then silently lose its trust.
	if len(certificateMarker.FindAllString(text, -1)) != 2*len(b) {
		return nil, errors.New("it has a certificate that is cut off, damaged or not in a plain CERTIFICATE block; export the certificate again with openssl x509")
	}
	if len(b) == 0 {
		return nil, errors.New("it has no certificate; give PEM text with a line -----BEGIN CERTIFICATE-----, or " + savedtext.OtherFormats)
	}
	return b, nil
}

// PEM returns the certificates in a canonical form, so that the same certificates have the same text.
func (b Bundle) PEM() string {
	var out strings.Builder
	for _, c := range b {
		out.Write(pem.EncodeToMemory(&pem.Block{Type: pemCertificate, Bytes: c.Raw}))
	}
	return out.String()
}

// Principal returns the certificate by which the gateway describes a bundle with a usage: the lowest
// in the chain of a downstream CA, and otherwise the first.
func (b Bundle) Principal(usage string) *x509.Certificate {
	if usage == gateway.UsageDownstream {
		return b.lowest()[0]
	}
	return b[0]
}

// Resembles reports whether everything that the gateway shows of a bundle matches b.
func (b Bundle) Resembles(observed gateway.Certificate) bool {
	c := b.Principal(observed.Usage)
	return observed.Count == int64(len(b)) && observed.Subject == c.Subject.String() && observed.Issuer == c.Issuer.String() && ExpiresAt(observed, c.NotAfter)
}

// ExpiresAt reports whether a bundle can have an expiry. The gateway may report its local time,
// without the zone.
func ExpiresAt(observed gateway.Certificate, notAfter time.Time) bool {
	offset := observed.NotAfter.Sub(notAfter).Abs()
	return offset <= 14*time.Hour && offset%(15*time.Minute) == 0
}

// PrivateKey returns the key of the first certificate in PKCS #8, without anything else that the PEM
// text has. An error starts with "it" for the text, and quotes none of the text.
func (b Bundle) PrivateKey(raw string) (gateway.Secret, error) {
	text, err := savedtext.PrivateKey(raw)
	if err != nil {
		return "", err
	}
	pair, err := tls.X509KeyPair([]byte(b.PEM()), []byte(text))
	if err != nil {
		return "", errors.New("it is not the private key of the chain's first certificate; give the matching key in PEM format, and put the leaf first in the chain")
	}
	der, err := x509.MarshalPKCS8PrivateKey(pair.PrivateKey)
	if err != nil {
		return "", errors.New("it is of an unknown type; use an RSA, ECDSA or Ed25519 key")
	}
	return gateway.Secret(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})), nil
}

const (
	// maxBundleBase keeps a name within the 100 characters that gateway 2026.10.0 takes.
	maxBundleBase = 66
	// formerMaxBundleBase is the limit in the names that earlier releases of the provider uploaded.
	formerMaxBundleBase = 200
)

var (
	// bundleHashes matches the end of a name that BundleName returned.
	bundleHashes    = regexp.MustCompile(`-([0-9a-f]{16})-[0-9a-f]{16}$`)
	notInBundleName = regexp.MustCompile(`[^a-zA-Z0-9._-]`)
)

// BundleName returns the name of a bundle at the gateway. The owner is cluster/namespace/name, and the purpose
// is a usage or RelayPurpose. The name of an identity does not depend on its certificates, which the gateway can replace.
func BundleName(base, owner, purpose string, b Bundle) string {
	return bundlePrefix(base) + bundleSuffix(owner, purpose, b)
}

func bundlePrefix(base string) string {
	return fmt.Sprintf("%.*s", maxBundleBase, notInBundleName.ReplaceAllString(base, "-"))
}

// IsBundleName reports whether a name is that of BundleName, in this release or an earlier release.
// An identity keeps its name when the base changes.
func IsBundleName(name, base, owner, purpose string, b Bundle) bool {
	suffix := bundleSuffix(owner, purpose, b)
	if purpose == gateway.UsageIdentity {
		return strings.HasSuffix(name, suffix)
	}
	return name == BundleName(base, owner, purpose, b) || name == fmt.Sprintf("%.*s%s", formerMaxBundleBase, base, suffix)
}

// RelayPurpose returns the purpose of a relay. The gateway cannot change a match, so another match needs another name.
func RelayPurpose(match *gateway.CertificateMatch) string { return gateway.RoleRelay + match.Key() }

func bundleSuffix(owner, purpose string, b Bundle) string {
	content := purpose
	switch purpose {
	case gateway.UsageUpstream:
		content = b.PEM()
	case gateway.UsageIdentity:
	default:
		content += b.PEM()
	}
	return "-" + BundleOwnerHash(owner) + "-" + shortHash(content)
}

// BundleOwner returns the hash of the owner in a name, or "" if no Certificate uploaded the bundle.
func BundleOwner(name string) string {
	if m := bundleHashes.FindStringSubmatch(name); m != nil {
		return m[1]
	}
	return ""
}

// HasBundleBase reports whether a Certificate with a base name may have uploaded the bundle with a name.
func HasBundleBase(name, base string) bool {
	return BundleOwner(name) != "" && bundleHashes.ReplaceAllString(name, "") == bundlePrefix(base)
}

// BundleOwnerHash returns the hash that the names of an owner's bundles have.
func BundleOwnerHash(owner string) string { return shortHash(owner) }

func shortHash(s string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(s))) }
