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
	"crypto/x509"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func byExpiry(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) }

func byStart(a, b *x509.Certificate) int { return a.NotBefore.Compare(b.NotBefore) }

func isValid(c *x509.Certificate, now time.Time) bool {
	return !c.NotBefore.After(now) && c.NotAfter.After(now)
}

// Expired returns the certificates whose validity has ended.
func (b Bundle) Expired(now time.Time) Bundle {
	return b.where(func(c *x509.Certificate) bool { return !c.NotAfter.After(now) })
}

// Unexpired returns the certificates that are valid now or later.
func (b Bundle) Unexpired(now time.Time) Bundle {
	return b.where(func(c *x509.Certificate) bool { return c.NotAfter.After(now) })
}

// Early returns the certificates that are valid only later.
func (b Bundle) Early(now time.Time) Bundle {
	return b.Unexpired(now).where(func(c *x509.Certificate) bool { return c.NotBefore.After(now) })
}

// A Validity says when calls that depend on a bundle pass.
type Validity struct {
	// Start is when the first call can pass.
	Start time.Time
	// Next is the next expiry that makes some calls fail, and at the latest that of Last.
	Next time.Time
	// Last is the certificate with whose expiry the bundle counts as expired.
	Last *x509.Certificate
}

// End is when the bundle counts as expired.
func (v Validity) End() time.Time { return v.Last.NotAfter.UTC() }

// Validity judges a bundle as a TLS peer does. An identity needs all of its chain but the root. Of
// CAs, any one will do, and a renewal with the same key stands in for the earlier certificate.
func (b Bundle) Validity(usage string, now time.Time) Validity {
	if usage == gateway.UsageIdentity {
		needed := b.Path(now).where(func(c *x509.Certificate) bool { return c == b[0] || !issued(c, c) })
		last := slices.MinFunc(needed, byExpiry)
		return Validity{Start: slices.MaxFunc(needed, byStart).NotBefore.UTC(), Next: last.NotAfter.UTC(), Last: last}
	}
	decisive := b
	if usage == gateway.UsageDownstream {
		// A valid root does not help the callers of an issuing CA that has expired.
		decisive = b.lowest()
	}
	v := Validity{Last: slices.MaxFunc(decisive, byExpiry)}
	if usable := decisive.Unexpired(now); len(usable) > 0 {
		v.Start = slices.MinFunc(usable, byStart).NotBefore.UTC()
	}
	v.Next = v.End()
	for _, ca := range b.Unexpired(now).Authorities() {
		if ca.NotAfter.Time.Before(v.Next) {
			v.Next = ca.NotAfter.Time
		}
	}
	return v
}

// IsForClients reports whether a peer that checks the extended key usage accepts an identity.
func (b Bundle) IsForClients() bool {
	usages := b[0].ExtKeyUsage
	return len(usages)+len(b[0].UnknownExtKeyUsage) == 0 || slices.Contains(usages, x509.ExtKeyUsageClientAuth) || slices.Contains(usages, x509.ExtKeyUsageAny)
}
